"""Check a lesson in a separate process, so that the window does not freeze."""

import signal
from multiprocessing.connection import Connection
from pathlib import Path

from raftviz.teaching.lessons.authoring.checker import check_file
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.authoring.lesson_warnings import find_warnings
from raftviz.teaching.lessons.library import catalog

Remarks = tuple[list[LessonFault], list[LessonFault]]
"""The errors and the warnings of a lesson."""


def remarks_on(path: Path) -> Remarks:
    """Check a lesson's file. Only a lesson without errors gets warnings."""
    errors = check_file(path, catalog.linkable_names(catalog.lessons_in(path.parent)))
    lesson = None if errors else catalog.read_listed_file(path).lesson
    return errors, find_warnings(lesson, [path.parent]) if lesson else []


def send_remarks(connection: Connection, path: Path) -> None:
    """Check a lesson's file and send the result. This function runs in the separate process."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the parent process handles Ctrl+C
    connection.send(remarks_on(path))
