"""Store runs in a shared page, which is an HTML file, and open them again.

A page contains each run as the text of a session or a recording, and a page of homework contains the text of
its assignment. raftviz reads only these texts. It never runs the script of a page.
"""

import json
import re
from collections.abc import Generator, Iterable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

import attrs
import msgspec
from msgspec.structs import replace

from raftviz.core.recordings.writer import recorded_branches, recording_lines
from raftviz.core.session.session import Session
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.actions.types import VariantAction
from raftviz.core.sim.events import ActionPerformed, UnexplainedChange
from raftviz.core.sim.history import History, Record, Recording
from raftviz.core.sim.history_tail import HistoryTail
from raftviz.core.sim.links.network import NOTHING, Network
from raftviz.files.document_kind import ASSIGNMENT_ELEMENT
from raftviz.files.private_notes import without_notes
from raftviz.files.scenario_files import UnreadableError
from raftviz.files.session_file import SessionLoader
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.files.trace_files import RecordingOpening
from raftviz.system.input_errors import ScriptError
from raftviz.system.packed_files import pack_base64, unpack_base64
from raftviz.system.text_file import MAX_SIZE, read_start, searchable_text

VERSION = 1
"""The version of the format in which a page contains its runs or its assignment."""

VERSION_WITH_EDITIONS = 2
"""The version of an assignment that records its editions. A program that ignores them could cost points."""

MAX_RUNS = 256 << 20
"""The maximum size of a page, and of its runs after they are unpacked, in bytes."""

_RUNS = re.compile(r"""<script\b[^<>]{0,200}\bid=["']?raftviz-runs\b[^<>]{0,200}>([^<]*)<""")
_HOMEWORK = re.compile(rf"(?is)\s*<[!h].*(?:{ASSIGNMENT_ELEMENT}|\nconst HandIn =)")

_COMPRESSION = 4
"""The level of zlib. The default level takes three times as long, and saves only a tenth of the size."""

_AT_A_TIME = 200
"""The number of events to write before the window can respond again."""

Run = dict[str, Any]
"""A run in a page: the ``text`` of a session or a recording. For a recording, ``shown`` contains the
numbers of the branches that the page shows.
"""


def packed(data: object) -> str:
    """Return data as compressed JSON in Base64. So no text in the data can end its HTML element."""
    try:
        text = msgspec.json.encode(data, enc_hook=float)  # the hook converts NumPy's numbers
    except (
        UnicodeEncodeError
    ):  # A file name that is not UTF-8 needs escapes, which only json writes.
        text = json.dumps(data, separators=(",", ":")).encode()
    return pack_base64(text, _COMPRESSION)


def unpacked(text: str, max_size: int = MAX_RUNS) -> Any:
    """Return the data that ``packed`` has encoded, if it has at most ``max_size`` bytes. Raises ValueError."""
    try:
        return json.loads(unpack_base64(text, max_size))
    except RecursionError as error:
        raise ValueError(error) from error


def assignment_in(path: Path, max_size: int) -> bytes:
    """Return the assignment in a page of homework, as the bytes of a class plan. Raises OSError.

    JSON and Base64 make a text longer, so this reads and unpacks a small multiple of ``max_size``.
    """
    data = read_start(path, 3 * max_size)
    found = re.search(f"{ASSIGNMENT_ELEMENT}([^<]*)", searchable_text(data))
    with suppress(ValueError):
        match found and unpacked(found[1], 2 * max_size):
            case {"version": int(version)} if version > VERSION_WITH_EDITIONS:
                raise OSError("this homework needs a newer version of raftviz")
            case {"text": str(text)}:
                return text.encode()
    raise OSError("the assignment in this page is damaged or incomplete. Download the page again")


def whole_runs(stretches: Sequence[Stretch]) -> Generator[None, None, list[Run]]:
    """Return the sessions of the stretches with all their branches, but without private notes.

    Raises OSError or UnwritableError.
    """
    runs: list[Run] = []
    for session in (stretch.cursor for stretch in stretches if isinstance(stretch.cursor, Session)):
        history = session.history
        if history.is_repeatable:
            writer = SessionWriter(history)
            yield from writer.writing(outline_of(session))
            text = yield from _shared_text(writer.text.splitlines(), is_recording=False)
            runs.append({"text": text})
        else:
            numbers = {branch.branch: branch.number for branch in recorded_branches(history)}
            shown = [numbers[stretch.branch] for stretch in stretches if stretch.history is history]
            text = yield from _shared_text(
                recording_lines(history, session.title), is_recording=True
            )
            runs.append({"text": text, "shown": shown})
    return runs


def excerpts(stretches: Iterable[Stretch], title: str) -> Generator[None, None, list[Run]]:
    """Return recordings that contain only the events of the stretches. Raises OSError."""
    runs: list[Run] = []
    for stretch in stretches:
        excerpt = _Excerpt(stretch)
        for done in range(0, len(stretch), _AT_A_TIME):
            excerpt.copy(min(_AT_A_TIME, len(stretch) - done), lambda *_: None)
            yield
        text = yield from _shared_text(recording_lines(excerpt.history, title), is_recording=True)
        runs.append({"text": text, "shown": [0]})
    return runs


def _shared_text(lines: Iterable[str], *, is_recording: bool) -> Generator[None, None, str]:
    found = []
    for line in without_notes(lines, is_recording=is_recording):
        found.append(f"{line}\n")
        if len(found) % _AT_A_TIME == 0:
            yield
    return "".join(found)


class _Excerpt(HistoryTail):
    """Copies the events of a stretch. The copy does not say which bug a lesson hides, not even by a code."""

    def __init__(self, stretch: Stretch) -> None:
        super().__init__(stretch.history, stretch.start.count, stretch.branch)
        self._hidden = stretch.history.hidden_variants
        copy = self.history
        self.history = History(
            attrs.evolve(copy.settings, variants=self._named(copy.settings.variants)),
            attrs.evolve(copy.start, network=self._network(copy.start.network)),
            copy.recording or Recording({}, NOTHING, complete=not self.first),
        )
        self.history.root.label.name = stretch.branch.name

    def _named(self, variants: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(variant for variant in variants if variant not in self._hidden)

    def _network(self, network: Network) -> Network:
        is_named = self._hidden.isdisjoint(network.all_variants)
        return network if is_named else network.with_variants(self._named)

    def _copy_of(self, record: Record) -> Record:
        act = record.event.act if isinstance(record.event, ActionPerformed) else None
        if isinstance(act, VariantAction) and act.variant in self._hidden:
            host = self._parts[1]
            note = UnexplainedChange(1, "The lesson turned a bug on or off.")
            return Record(record.time_us, note, -1, 1, host, host, ())
        if isinstance(record.after, Network):
            record = replace(record, after=self._network(record.after))
        return super()._copy_of(record)


class RunsOpening:
    """Opens a run as a session, and a second run beside it. Run the generator ``working`` until it ends.

    Each run consists of the text of a session, or the text of a recording and the branches to show.
    """

    session: Session
    notice = ""
    """A sentence that says why the events are not those that the text describes, or an empty text."""

    def __init__(
        self, name: str, runs: Sequence[tuple[str, list[int]]] = (), *, is_for_class: bool = False
    ) -> None:
        self.name, self._runs, self._is_for_class = name, runs, is_for_class
        self._opening: SessionLoader | RecordingOpening | None = None

    @property
    def progress(self) -> float:
        """How much of the run is already open, from 0 to 1."""
        return self._opening.progress if self._opening else 0.0

    def working(self) -> Generator[None, None, None]:
        """Open the run in small steps. Raises UnreadableError."""
        sessions = []
        for text, shown in self._runs:
            if not shown and len(text) > MAX_SIZE:
                raise UnreadableError(f"{self.name}: the run is too large")
            self._opening = (
                RecordingOpening(self.name, text, keeps_times=self._is_for_class)
                if shown
                else SessionLoader(text, is_for_class=self._is_for_class)
            )
            try:
                yield from self._opening.working()
            except ScriptError as error:
                raise UnreadableError(f"the run in {self.name} has an error: {error}") from error
            if isinstance(self._opening, SessionLoader):
                self.notice = self.notice or self._opening.notice
            sessions.append(_showing(self._opening.session, shown))
        self.session = sessions[0]
        self.session.notice = self.session.notice or self.notice
        if len(sessions) > 1:
            self.session.compared, self.session.is_right = sessions[1], False


class PageOpening(RunsOpening):
    """Opens the run in a shared page. Of a page with several slides, it opens the first slide."""

    def working(self) -> Generator[None, None, None]:
        """Read the file, and open its run in small steps. Raises UnreadableError."""
        self._runs = self.read_runs()
        yield from super().working()

    def read_runs(self) -> list[tuple[str, list[int]]]:
        """Return the text and the shown branches of the first run, and of the run that it is compared with."""
        try:
            with Path(self.name).open("rb") as file:
                data = file.read(MAX_RUNS)
        except OSError as error:
            reason = error.strerror or error
            raise UnreadableError(f"can't read {self.name}: {reason}") from error
        html = searchable_text(data)
        found = _RUNS.search(html)
        if found is None and _HOMEWORK.match(html):
            raise UnreadableError(
                f"{self.name} is homework for a browser and doesn't include the assignment file. In raftviz, "
                "open the .plan.md file instead"
            )
        if found is None:
            raise UnreadableError(
                f"{self.name} doesn't contain a run. raftviz can only open complete pages saved with “File › Export…”"
            )
        try:
            match unpacked(found[1]):
                case {"version": int(version)} if version > VERSION:
                    fault = "needs a newer version of raftviz"
                case {"runs": [_, *_] as runs}:
                    return [_checked(run) for run in runs[:2]]
                case _:
                    fault = "is damaged"
        except ValueError:
            fault = "is damaged"
        raise UnreadableError(f"the run in {self.name} {fault}")


def _checked(run: object) -> tuple[str, list[int]]:
    match run:
        case {"text": str(text), "shown": [int(), *_] | [] as shown} if text.encode():
            return text, [number for number in shown if isinstance(number, int)]
        case {"text": str(text)} if text.encode():
            return text, []
    raise ValueError(run)


def _showing(session: Session, shown: list[int]) -> Session:
    """Let a recording show the branches with these numbers."""
    branches = [branch for branch in session.history.visible if branch.number in shown]
    branches.sort(key=lambda branch: shown.index(branch.number))
    if branches:
        session.switch_to_branch(branches[0])
    if len(branches) > 1:
        session.compared = session.second_cursor()
        session.compared.switch_to_branch(branches[1])
    return session
