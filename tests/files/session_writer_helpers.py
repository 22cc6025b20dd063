"""Helpers and samples that `test_session_writer.py` shares with other tests."""

from raftviz.core.session.session import Session
from raftviz.files.session_writer import SessionWriter, outline_of


def written(session: Session) -> str:
    return SessionWriter(session.history).write(outline_of(session))
