"""Open the document that the app starts with: a scenario, session, recording or new cluster."""

from typing import TYPE_CHECKING

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.files.scenario_files import UnreadableError, read_text
from raftviz.raft.cluster import Options
from raftviz.system.input_errors import ScriptError
from raftviz.system.progress_bar import run_with_progress

if TYPE_CHECKING:
    from raftviz.files.session_file import SessionLoader

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

FIRST_CLUSTER = Settings(
    seed=4,
    disk_us=(0, 0),
    interrupts_writes=True,
    options=Options(machine="seats"),
    answers_only_asked=True,
)
"""The window's new clusters: five servers that sell seats, and no client until the user sends a request.

The disks save at once, so a server changes and responds in the same event.
"""


def open_session(scenario: str | None) -> Session:
    """Open a scenario, a session or a recording, or create a cluster. Raises UnreadableError."""
    return open_document(scenario)[0]


def open_document(name: str | None) -> "tuple[Session, SessionLoader | None]":
    """Open a file or a scenario, or create a new cluster. Return the session.

    Also return the ``SessionLoader`` that opened the session. For recordings, pages and new
    clusters, it is None.
    """
    if name is None:
        return Session.of_settings(FIRST_CLUSTER), None
    if kind_of_file(name) is DocumentKind.RECORDING:
        from raftviz.files.trace_files import open_recording

        return open_recording(name), None
    if kind_of_file(name) is DocumentKind.PAGE:
        from raftviz.files.page_file import PageOpening

        page = PageOpening(name)
        run_with_progress("Opening", page)
        return page.session, None
    opening = open_file(name)
    return opening.session, opening


def open_file(name: str) -> "SessionLoader":
    """Open a session or scenario. If this takes long, show a progress bar in the terminal.

    Raises UnreadableError.
    """
    from raftviz.files.session_file import SessionLoader

    opening = SessionLoader(read_text(name))
    try:
        run_with_progress("Opening", opening)
    except ScriptError as error:
        raise UnreadableError(f"{name}: {error}") from error
    return opening
