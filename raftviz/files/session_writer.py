"""Write a session as the text of a ``.raft`` file.

The text contains the actions, but not the other events. To open the file, raftviz performs the actions
again, and the same events happen. Each action has its time (``at``). If other events happen at the same
time, ``after`` says how many of them happen before the action. Each branch ends with fingerprints, which
are hashes of its events. They show whether another version of raftviz simulates the same events.

The file contains one branch after the other, as in the tree of branches: each branch begins where its
line in the tree begins. An *outline* lists the branches and bookmarks. It stays valid while the
simulation continues, because it is a copy of all data that can change.

``SessionWriter`` keeps the lines that it has written. So it is fast to save a session again.
"""

from collections.abc import Iterable, Iterator

import attrs

from raftviz.core.scenario.action_grammar import act_from_text, act_to_text
from raftviz.core.scenario.cluster_grammar import cluster_lines
from raftviz.core.scenario.fingerprint import Fingerprint
from raftviz.core.scenario.parser import VERSION, parse_scenario
from raftviz.core.scenario.runner import MAX_SAVED_EVENTS
from raftviz.core.scenario.statement_grammar import FIRST_BRANCH, MAX_BRANCHES
from raftviz.core.scenario.tokens import in_quotes
from raftviz.core.scenario.variant_codes import with_codes
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.branch_tree import BranchTree, branch_tree_of
from raftviz.core.session.later_actions import has_left_steps
from raftviz.core.session.session import Session
from raftviz.core.session.stop_marks import as_bookmarks
from raftviz.core.session.undo import Cursor, free_name
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, BranchLabel, History, Record
from raftviz.core.sim.lineage import lineage_of
from raftviz.core.sim.next_event_time import NextEventTime
from raftviz.core.sim.units import instant_text
from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.system.text_file import MAX_SIZE
from raftviz.system.text_rules import LONGEST_NAME, without_control_characters

_ANY_TRACE = f"trace 1 events {0:016}"
"""A line by which the parser recognizes a saved session."""


class UnwritableError(ValueError):
    """A session that cannot be written as a file. The message says why."""


@attrs.define(eq=False)
class BranchOutline:
    """A branch in the file, with its events from ``start`` to ``length - 1`` and its end time.

    The branch begins after the first ``start`` events of ``parent``, at the time ``start_us``. The
    first branch in the file has no parent.
    """

    branch: Branch
    label: BranchLabel
    length: int
    end_us: int
    parent: "BranchOutline | None" = None
    start: int = 0
    start_us: int = 0
    marks: list[Bookmark] = attrs.field(factory=list)
    """The bookmarks, and the captions, which have no names."""
    former_places: dict[str, str] = attrs.field(factory=dict)
    """The words that say where a bookmark was moved from, by its name."""

    def place_at(self, count: int, time_us: float) -> int:
        """Return the time nearest to ``time_us`` at which exactly ``count`` events have happened.

        If this position is at the end of the branch, make the branch long enough for it.
        """
        time_us = max(time_us, self.branch.time_at(count))
        if count < self.length:
            return int(min(time_us, self.branch.latest_us(count)))
        self.end_us = max(self.end_us, int(time_us))
        return int(time_us)


@attrs.frozen
class Outline:
    """The contents of a session's file, except the actions. ``lines`` are the branches."""

    title: str
    lines: tuple[BranchOutline, ...]
    look: tuple[BranchOutline, int, int]
    """The position that the window shows: the branch, the number of events before this position,
    and the time in µs.
    """
    compared: BranchOutline | None = None
    """If the window compares two branches, this is the branch beside the branch of ``look``.
    Otherwise, it is None.
    """
    is_right: bool = False
    """Whether the branch of ``look`` is the right one of two compared branches."""


def outline_of(session: Session) -> Outline:
    """List the branches and bookmarks that the file would contain if the session was saved now."""
    tree = branch_tree_of(session.history)
    tracks = {track.branch: track for track in tree.tracks}
    lines: dict[Branch, BranchOutline] = {}
    names: set[str] = set()
    for branch in session.history.visible:
        name = without_control_characters(branch.name)[:LONGEST_NAME]
        if not name or name in names:
            name = free_name(name or "branch", names)
        names.add(name)
        label = attrs.evolve(branch.label, name=name)
        line = BranchOutline(branch, label, len(branch), session.end_of(branch))
        track = tracks[branch]
        if track.parent >= 0:
            line.parent, line.start = lines[tree.tracks[track.parent].branch], track.count
            forks = (
                part.end_us for part in reversed(lineage_of(branch)) if part.count == line.start
            )
            start_us = line.place_at(line.start, next(forks, 0))
            line.start_us = line.parent.place_at(line.start, start_us)
        lines[branch] = line
    if session.bookmarks:
        _mark_repeat_offers(session, lines.values())
    marks = *session.bookmarks, *as_bookmarks(session.stop_marks), *session.narration.written
    for mark in sorted(marks, key=lambda mark: (mark.count, mark.time_us)):
        if found := _find_place(mark.place, tree, lines):
            home, _, time_us = found
            home.marks.append(attrs.evolve(mark, time_us=time_us))
            former = filter(None, (_find_place(at, tree, lines) for at in mark.former_places))
            home.former_places[mark.name] = "".join(_from(*place) for place in former)
    cursor, every = session.cursor, tuple(lines.values())
    shown = _nearest(cursor.branch, every)
    count = min(cursor.count, shown.branch.shared_with(cursor.branch))
    look = (shown, count, shown.place_at(count, cursor.time_us))
    compared = None
    if session.compared is not None and len(every) > 1:
        others = tuple(line for line in every if line is not shown)
        compared = _nearest(session.compared.branch, others)
    return Outline(
        without_control_characters(session.title), every, look, compared, session.is_right
    )


def _mark_repeat_offers(session: Session, lines: Iterable[BranchOutline]) -> None:
    """Put a reserved bookmark after the first action of each branch that can repeat later actions."""
    for number, line in enumerate(lines):
        branch, count = line.branch, line.start + 1
        if (
            line.parent
            and count <= line.length
            and has_left_steps(session, branch, line.parent.branch)
        ):
            line.marks.append(
                Bookmark(branch, count, branch.time_at(count), f"raftviz repeat {number}")
            )


def _find_place(
    place: Cursor, tree: BranchTree, lines: dict[Branch, BranchOutline]
) -> tuple[BranchOutline, int, int] | None:
    """Return the branch, the count and the time of a position in the file, or None if its branch was deleted."""
    owner = tree.owner(place.branch, place.count, int(place.time_us))
    if owner is None:
        return None
    home = lines[owner]
    while home.parent and (place.count, place.time_us) <= (home.start, home.start_us):
        home = home.parent  # The start of a branch belongs to its parent.
    return home, place.count, home.place_at(place.count, place.time_us)


def _nearest(of: Branch, lines: tuple[BranchOutline, ...]) -> BranchOutline:
    """Return the branch of the file that corresponds to the branch ``of``.

    If ``of`` is not in the file, return the branch that shares the most events with ``of``.
    """
    return max(lines, key=lambda line: (line.branch is of, line.branch.shared_with(of)))


class SessionWriter:
    """Writes a session as text. Lines from the last save are reused, so that the next save is fast."""

    def __init__(self, history: History) -> None:
        self._history = history
        self._next_event = NextEventTime(history)
        self._head: list[str] = []
        self._acts: dict[int, str] = {}
        """The line of each action, by the id of its record. The history never deletes a record."""
        self._fingerprints: dict[tuple[int, int], Fingerprint] = {}
        self.text = ""
        """The text of the session when it was last written."""

    def write(self, outline: Outline) -> str:
        """Return the text of a session. Raises UnwritableError."""
        for _ in self.writing(outline):
            pass
        return self.text

    def writing(self, outline: Outline) -> Iterator[None]:
        """Write the session into ``text`` in small steps. Raises UnwritableError."""
        _check_limit(len(outline.lines), MAX_BRANCHES, "branch")
        names = [mark.name for line in outline.lines for mark in line.marks if mark.name]
        _check_limit(len(names), MAX_BRANCHES, "bookmark")
        events = sum(line.length - line.start for line in outline.lines)
        _check_limit(events, MAX_SAVED_EVENTS, "event")
        text = list(self._heading(outline))
        # The line that begins with “look” stores the position that the window shows. A file with
        # this line must end with the line “end”. If “end” is missing, the file is incomplete.
        look = f"look {in_quotes(outline.look[0].label.name)} {_at(*outline.look)}"
        if outline.compared is not None:
            side = "right" if outline.is_right else "left"
            look += f" {side} of {in_quotes(outline.compared.label.name)}"
        text.insert(1, look)
        for number, line in enumerate(outline.lines):
            text.append("")
            for words in self._branch_lines(number, line):
                text.append(words)
                yield
            text.append(self.position(line.branch, line.length, line.end_us))
            fingerprint = self._fingerprint(line)
            while fingerprint.events != line.length - line.start:
                yield from fingerprint.taking(line.length - line.start)
                # Another save can run between two steps of this save. If it has added later events to
                # this fingerprint, start a new fingerprint.
                fingerprint = self._fingerprint(line)
            marks = {mark.events: mark.fingerprint for mark in fingerprint.marks}
            if fingerprint.events:
                marks[fingerprint.events] = fingerprint.mark().fingerprint
            text += [f"trace {events} events {found}" for events, found in marks.items()]
        self.text = self._without_hidden_names([*text, "", "end", ""])
        _check_limit(len(self.text.encode()), MAX_SIZE, "byte")

    def actions_text(self, outline: Outline) -> str:
        """Return the text of everything that users can change: title, branches, bookmarks and actions.

        If this text is the same as at the last save, the session has no unsaved changes.
        """
        text = list(self._heading(outline))  # for a recording, this raises UnwritableError at once
        for number, line in enumerate(outline.lines):
            text += self._branch_lines(number, line)
        return self._without_hidden_names(text)

    def _without_hidden_names(self, lines: list[str]) -> str:
        """Join the lines of a session file. If a lesson hides the names of bugs, replace the names by codes."""
        return with_codes("\n".join(lines), self._history.hidden_variants)

    def _heading(self, outline: Outline) -> Iterator[str]:
        """Yield the first lines of the file. Raises UnwritableError."""
        if self._history.is_recording:
            raise UnwritableError(
                "a recording can't be saved as a .raft file. Use “Export recording…” instead"
            )
        if not self._history.is_repeatable:
            raise UnwritableError(
                "this cluster runs your own code, so it can't be saved as a .raft file. Export it as a "
                "recording instead"
            )
        yield f"raft {VERSION}"
        if outline.title:
            yield f"title {in_quotes(outline.title)}"
        self._head = self._head or self._cluster_lines()
        yield from self._head

    def _cluster_lines(self) -> list[str]:
        settings = self._history.settings
        lines = list(cluster_lines(settings))
        empty_session = (
            f"raft {VERSION}",
            f'look "{FIRST_BRANCH}" at 0ms',
            *lines,
            _ANY_TRACE,
            "end",
        )
        try:
            same = parse_scenario("\n".join(empty_session)).settings == settings
        except ScriptError:
            same = False
        if not same:
            raise UnwritableError(
                "a .raft file can't store this cluster's settings. Use “Export recording…” instead"
            )
        return lines

    def _branch_lines(self, number: int, line: BranchOutline) -> Iterator[str]:
        """Yield the label, the captions, the bookmarks and the actions of a branch."""
        start = _from(line.parent, line.start, line.start_us) if line.parent else ""
        yield f"branch {in_quotes(line.label.name)}{start}"
        if line.label.color != number:
            yield f"colour {line.label.color}"
        yield from description_lines(line.label)
        # At the same position, bookmarks come before actions.
        items: list[tuple[int, int, Bookmark | Record]] = [(m.count, 0, m) for m in line.marks]
        numbers = line.branch.act_numbers(line.start, line.length)
        items += [(number, 1, line.branch[number]) for number in numbers]
        for at, _, item in sorted(items, key=lambda item: item[:2]):
            if isinstance(item, Record):
                yield self._action_line(line.branch, at, item)
                continue
            words = self.position(line.branch, at, item.time_us)
            if item.name:
                words += f" bookmark {in_quotes(item.name)}{line.former_places.get(item.name, '')}"
            yield words
            yield from description_lines(item)

    def _action_line(self, branch: Branch, number: int, record: Record) -> str:
        """Return the time and the text of an action.

        If raftviz would read a different action from this text, raise UnwritableError.
        """
        known = self._acts.get(id(record))
        if known is not None:
            return known
        assert isinstance(record.event, ActionPerformed)
        act = record.event.act
        if isinstance(act, acts.MessageAction):
            act = attrs.evolve(act, choice=attrs.evolve(act.choice, id=None))
        words = act_to_text(act)
        try:
            same = act_from_text(words, self._history.most_servers) == act
        except ScriptError:
            same = False
        if not same:
            at = instant_text(record.time_us)
            raise UnwritableError(
                f"a .raft file can't store the action at {at}. Use “Export recording…” instead"
            )
        line = f"{self.position(branch, number, record.time_us)} {words}"
        self._acts[id(record)] = line
        return line

    def position(self, branch: Branch, count: int, time_us: int) -> str:
        """Return the time of a position in a branch as text, such as ``at 20ms``.

        If the next event has the same time, add ``after`` and the number of events with this time
        that happen before the position.
        """
        is_last = self._next_event.after(branch, count) > time_us
        return _time_text(branch, count, time_us, is_last=is_last)

    def _fingerprint(self, line: BranchOutline) -> Fingerprint:
        key = line.branch.number, line.start
        known = self._fingerprints.get(key)
        if known is None or known.events > line.length - line.start:
            known = Fingerprint(self._history, line.branch, line.start)
            self._fingerprints[key] = known
        return known


def _check_limit(count: int, most: int, noun: str) -> None:
    """Raise UnwritableError if a file has too many branches, for example, so that raftviz could not open it."""
    if count > most:
        raise UnwritableError(
            f"the run is too long to save. The file would have {counted(count, noun)}, but the limit is {most:,}"
        )


def description_lines(described: Bookmark | BranchLabel) -> Iterator[str]:
    """Yield the caption and the note of a bookmark or a branch as lines of a ``.raft`` file."""
    yield from _text_lines("caption", described.caption)
    yield from _text_lines("note", described.note)


def _text_lines(word: str, text: str) -> Iterator[str]:
    for line in text.strip().splitlines():
        yield f"{word} {without_control_characters(line)}".rstrip()


def _from(line: BranchOutline, count: int, time_us: int) -> str:
    return f" from {in_quotes(line.label.name)} {_at(line, count, time_us)}"


def _at(line: BranchOutline, count: int, time_us: int) -> str:
    """Return the time of a position in a branch that is already in the file."""
    is_last = count == min(line.length, line.branch.count_at(time_us))
    return _time_text(line.branch, count, time_us, is_last=is_last)


def _time_text(branch: Branch, count: int, time_us: int, *, is_last: bool) -> str:
    """Return a time as text, such as ``at 20ms``.

    If more events with the same time follow, add ``after`` and the number of events with this time
    that happen before the position.
    """
    at = f"at {instant_text(time_us)}"
    return at if is_last else f"{at} after {count - min(count, branch.count_at(time_us - 1))}"
