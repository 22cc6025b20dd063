"""Open recordings, and export a history as a recording or for ShiViz.

``.jsonl`` files are recordings; ``docs/sessions-and-recordings.md`` describes them. ``.shiviz`` files are logs
for the program ShiViz, and raftviz cannot open them. Large files take seconds, so the work is done in
small steps and the caller can show progress or cancel.
"""

from collections.abc import Callable, Generator, Iterable, Iterator, Mapping
from io import BytesIO
from itertools import chain
from pathlib import Path
from typing import NamedTuple

from raftviz.core.properties.checker import Checker
from raftviz.core.recordings.bookmarks import RecordedBookmark, bookmark_lines
from raftviz.core.recordings.json_lines import check_size
from raftviz.core.recordings.reader import RecordingReader
from raftviz.core.recordings.schema import MAX_LINE
from raftviz.core.recordings.shiviz import shiviz_event_count, shiviz_lines
from raftviz.core.recordings.writer import event_count, recording_lines
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.session import Session
from raftviz.core.sim.history import History
from raftviz.files.export_marks import ByteMark
from raftviz.files.output_file import OutputKind
from raftviz.files.private_notes import without_notes
from raftviz.files.scenario_files import UnreadableError, path_exists
from raftviz.system.atomic_write import atomic_file
from raftviz.system.input_errors import ScriptError
from raftviz.system.progress_bar import run_with_progress
from raftviz.system.text_file import encoded_lines

_AT_A_TIME = 200
"""The number of lines to write before the window can respond again. This takes a few milliseconds.
"""


class ExportFormat(NamedTuple):
    """How a history is written to a file: its lines, their number, and the file's kind and mark."""

    lines: Callable[[History, str], Iterator[str]]
    event_count: Callable[[History], int]
    lines_per_event: int
    kind: OutputKind
    mark: ByteMark


FORMATS: Mapping[str, ExportFormat] = {
    "jsonl": ExportFormat(
        recording_lines, event_count, 1, OutputKind.RECORDING, ByteMark.RECORDING
    ),
    "shiviz": ExportFormat(
        lambda history, _: shiviz_lines(history),
        shiviz_event_count,
        3,
        OutputKind.SHIVIZ,
        ByteMark.SHIVIZ,
    ),
}
"""The export formats. The name of a format is also the ending of its files."""


def format_of(path: Path) -> str | None:
    """Return the export format for the ending of a file name, or None."""
    suffix = path.suffix.lower().removeprefix(".")
    return suffix if suffix in FORMATS else None


def _recorded(mark: Bookmark) -> RecordedBookmark:
    return RecordedBookmark(
        mark.branch, mark.count, mark.time_us, mark.name, mark.note, mark.caption
    )


class Export:
    """Exports the events of a session to a file, in small steps. With ``is_marked``, a command may replace it later.

    The file has no private notes, unless ``keeps_notes`` says that it's the user's own copy. Only that
    copy has the ``bookmarks``, and only if it's a recording.
    """

    def __init__(
        self,
        history: History,
        title: str,
        path: Path,
        form: str,
        *,
        is_marked: bool = False,
        keeps_notes: bool = False,
        bookmarks: Iterable[Bookmark] = (),
    ) -> None:
        self.path = path
        self.progress = 0.0
        """How much of the file is already written, from 0 to 1."""
        self.event_count = FORMATS[form].event_count(history)
        """The number of events in the file."""
        self._mark = FORMATS[form].mark if is_marked else None
        lines = FORMATS[form].lines(history, title)
        if keeps_notes and form == "jsonl":
            lines = chain(lines, bookmark_lines(history, map(_recorded, bookmarks)))
        self._lines = lines if keeps_notes else without_notes(lines, is_recording=True)
        self._expected = self.event_count * FORMATS[form].lines_per_event + 1

    def working(self) -> Generator[None, None, None]:
        """Write the file in steps of a few milliseconds. Raises OSError.

        An existing file is replaced only at the end, so it is unchanged if the export is canceled.
        """
        with atomic_file(self.path) as file:
            unmarked = BytesIO()
            target = unmarked if self._mark else file
            for at, line in enumerate(self._lines):
                target.write(f"{line}\n".encode())
                if at % _AT_A_TIME == 0:
                    self.progress = min(0.99, at / self._expected)
                    yield
            if self._mark:
                file.write(self._mark.add_to(unmarked.getvalue()))
        self.progress = 1.0


class RecordingOpening:
    """Opens a recording as a session. Run the generator ``working`` until it ends."""

    session: Session

    def __init__(self, name: str, text: str = "", *, keeps_times: bool = False) -> None:
        """Open the file ``name``.

        If ``text`` is not empty, read the recording from ``text`` instead. ``RecordingReader``
        describes ``keeps_times``.
        """
        self.name = name
        self._text, self._keeps_times = text, keeps_times
        self.progress = 0.0
        """How much of the recording is already read, from 0 to 1."""

    def working(self) -> Generator[None, None, None]:
        """Read the recording in small steps and check all properties. Raises UnreadableError."""
        path = Path(self.name)
        if not self._text and not path_exists(self.name):
            raise UnreadableError(f"there's no file named “{self.name}”")
        checkers: list[Checker] = []

        def watch(history: History) -> Checker:
            checkers.append(Checker(history))
            return checkers[0]

        data = self._text.encode()
        reader = RecordingReader(
            lambda: data.splitlines(keepends=True) if data else encoded_lines(path, MAX_LINE),
            watch,
            keeps_times=self._keeps_times,
        )
        try:
            size = len(data) or max(1, path.stat().st_size)
            check_size(size)
            for read in reader.read():
                self.progress = min(0.99, read / (reader.looks * size))
                yield
        except OSError as error:
            reason = error.strerror or str(error)
            raise UnreadableError(f"can't read {self.name}: {reason}") from error
        except ScriptError as error:
            raise UnreadableError(f"{self.name}: {error}") from error
        title = reader.title or path.stem
        self.session = Session(reader.history, checkers[0], title)
        self.session.notice = reader.notice
        for mark in reader.bookmarks.values():
            self.session.take_bookmark(Bookmark(*mark))
        self.progress = 1.0


def open_recording(name: str) -> Session:
    """Open a recording. If this takes long, show a progress bar in the terminal. Raises UnreadableError."""
    opening = RecordingOpening(name)
    run_with_progress("Opening", opening)
    return opening.session
