"""The folder of the stored files, and functions that write sessions and abandon backups."""

from pathlib import Path

from raftviz.core.session.session import Session
from raftviz.files.backups import SessionBackup
from raftviz.files.session_writer import SessionWriter, outline_of

FILES = Path(__file__).resolve().parent.parent / "data"


def abandon(folder: Path, text: str, origin: Path | None = None) -> None:
    """Leave a copy as a crash of the app does."""
    copies = SessionBackup(folder)
    copies.keep(text, origin)
    copies.release()


def written(session: Session) -> str:
    return SessionWriter(session.history).write(outline_of(session))
