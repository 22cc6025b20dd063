"""The choices that a shared page offers: the branches of a run, and faults that raftviz adds.

A page cannot simulate, so raftviz simulates each choice in advance. It does so in a copy of the history,
which shares the existing events. The user's session gets no new branch and no new event.

A short branch continues until the choice has had its effects, even past the end of a part. If its author has
set a bookmark after the choice, it already shows them, and ends where the author has ended it.
Isolating a server keeps an existing partition. If the branches exceed the limits, the page offers those
that fit. The run that raftviz opens from the page lacks the added choices.
"""

import copy
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

import attrs

from raftviz.core.explain.event_words.action_text import event_words
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.notability import is_notable
from raftviz.core.session.session import Session
from raftviz.core.session.stretch import Stretch
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.types import Action, Crash, Partition, VariantAction
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, Record, State
from raftviz.core.sim.units import NEVER, ms_text
from raftviz.raft.sentences import capitalized
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.sharing.shared_run import (
    MAX_SHARED_EVENTS,
    Fork,
    Prediction,
    ReaderChoice,
    SharedRun,
    ShareError,
)

MAX_CHOICES = 40
"""The maximum number of other branches that a page can play. Together, they have ``MAX_SHARED_EVENTS``."""

UNCHANGED = "Change nothing"

_TIMEOUTS = 5
"""After a choice, the run continues for at most this many election timeouts, and at least for one."""

_MOST_ADDED = MAX_SHARED_EVENTS // MAX_CHOICES - 1
"""The maximum number of events that raftviz simulates for one choice."""


def with_choices(run: SharedRun, faults_at: Cursor | None = None) -> SharedRun:
    """Return a run that offers its branches, if it is a whole run. Raises ShareError.

    At the position ``faults_at``, readers can also crash or isolate each server.
    """
    stretch = run.stretches[0]
    if faults_at is not None:
        _check_faults(run, faults_at)
    others = [
        branch
        for branch in stretch.history.visible
        if run.is_whole and branch is not stretch.branch
    ]
    if len(run.stretches) > 1 or not (others or faults_at):
        return run
    tree = _ChoiceTree(stretch.cursor, stretch.start)
    ends = [Cursor(branch, len(branch), stretch.cursor.end_of(branch)) for branch in others]
    if faults_at is not None:
        ends = [*tree.faults(faults_at, [stretch.branch, *others]), *ends]
        stretch = tree.continued(stretch.start, stretch.end, faults_at.time_us)
    last_us = max(
        (divergence[1] for end in ends if (divergence := _divergence(stretch, end))), default=-NEVER
    )
    if stretch.end.time_us - last_us < stretch.history.settings.election_timeout_us[1]:
        stretch = tree.continued(stretch.start, stretch.end, last_us)
    passages = tuple(
        attrs.evolve(passage, known=attrs.evolve(passage.known, branch=stretch.branch))
        if isinstance(passage, Prediction)
        else passage
        for passage in run.passages
    )
    played = ReaderChoice("", stretch, tuple(tree.forks(stretch, ends)))
    return attrs.evolve(run, passages=passages, played=played, omitted_choices=tree.omitted)


def omission_text(runs: Iterable[SharedRun]) -> str:
    """Return sentences that say how many choices a page lacks, or an empty text if it lacks none."""
    if not (omitted := sum(run.omitted_choices for run in runs)):
        return ""
    return (
        f"The page will leave out {counted(omitted, 'choice')}. It only has room for {MAX_CHOICES} choices and "
        f"{MAX_SHARED_EVENTS:,} events in total. To control which ones it keeps, delete some branches."
    )


def position_at(run: SharedRun, time_us: int) -> Cursor:
    """Return the position of a run at a time, before the actions at this time."""
    branch = run.stretches[0].branch
    count = branch.count_at(time_us)
    acts = branch.act_numbers(branch.count_at(time_us - 1), count)
    return Cursor(branch, min(acts, default=count), time_us)


def _check_faults(run: SharedRun, position: Cursor) -> None:
    stretch = run.stretches[0]
    if len(run.stretches) > 1:
        raise ShareError(
            "a page that shows a comparison can't offer choices; share a single branch instead"
        )
    if stretch.history.is_recording:
        raise ShareError("raftviz can't add choices to a recording; share a simulation instead")
    if 2 * len(stretch.moment(stretch.end.count).servers) > MAX_CHOICES:
        raise ShareError(
            f"raftviz can only add choices for up to {MAX_CHOICES // 2} servers; use a smaller cluster"
        )
    first_us, last_us = int(stretch.start.time_us), int(stretch.end.time_us)
    if not first_us <= int(position.time_us) <= last_us:
        times = f"{ms_text(first_us, 0)} ms and {ms_text(last_us, 0)} ms"
        raise ShareError(
            f"the choices fall outside the page's time range; choose a time between {times}"
        )


class _ChoiceTree:
    """Finds where branches differ, and simulates what they lack in a copy of the history."""

    def __init__(self, cursor: HistoryCursor, start: Cursor) -> None:
        history = self._history = copy.copy(cursor.history)
        history.branches = [*history.branches]
        spare = history.open_branch(start.branch, start.count, int(start.time_us))
        checker = cursor.checker.on_detached_branch(spare)
        checker.violations += cursor.checker.violations
        self._copy = Session(history, checker)
        self._bookmarks = cursor.bookmarks if isinstance(cursor, Session) else ()
        self._choices_left, self._events_left = MAX_CHOICES, MAX_SHARED_EVENTS
        self.omitted = 0
        """The number of branches for which ``forks`` has found no room."""

    def faults(self, position: Cursor, branches: Sequence[Branch]) -> Iterator[Cursor]:
        """Yield the end of a new branch for each possible fault that none of ``branches`` has."""
        count, time_us = position.count, int(position.time_us)
        state = self._history.state_at(position.branch, count, time_us)
        near = [branch for branch in branches if branch.shared_with(position.branch) >= count]
        known = [_action_at(branch, count, time_us) for branch in near]
        for server in sorted(state.hosts):
            for act in (Crash(server), _isolation(state, server)):
                if act is not None and act not in known and not act.why_not(state):
                    self._open(position)
                    self._copy.dispatch(act)
                    yield self._copy.cursor

    def continued(self, start: Cursor, end: Cursor, chosen_us: float) -> Stretch:
        """Return a stretch that is long enough to show the effects of a choice at ``chosen_us``."""
        history = self._history
        timeout_us = history.settings.election_timeout_us[1]
        until_us = int(chosen_us) + _TIMEOUTS * timeout_us
        is_told = any(
            bookmark.time_us > chosen_us and bookmark.is_on(end.branch)
            for bookmark in self._bookmarks
        )
        if end.time_us < until_us and not (history.is_recording or is_told):
            self._open(end).label = end.branch.label
            room = MAX_SHARED_EVENTS - (end.count - start.count)
            self._copy.advance_to(until_us, min(_MOST_ADDED, room))
            end = self._quiet_from(max(end.time_us, chosen_us + timeout_us))
        cursor = self._copy.second_cursor()
        cursor.branch = end.branch
        return Stretch(cursor, attrs.evolve(start, branch=end.branch), end)

    def _quiet_from(self, earliest_us: float) -> Cursor:
        """Return the position in the copy after which only routine follows, but none before ``earliest_us``."""
        end = self._copy.cursor
        records = end.branch.records(end.branch.count_at(int(earliest_us)), end.count)
        last_us = max((record.time_us for record in records if is_notable(record)), default=0)
        time_us = int(max(earliest_us, last_us) + 2 * self._history.settings.heartbeat_us)
        if time_us >= end.time_us:
            return end
        return Cursor(end.branch, end.branch.count_at(time_us), time_us)

    def _open(self, position: Cursor) -> Branch:
        branch = self._history.open_branch(position.branch, position.count, int(position.time_us))
        self._copy.restore_cursor(attrs.evolve(position, branch=branch))
        return branch

    def forks(self, stretch: Stretch, ends: Sequence[Cursor]) -> Iterator[Fork]:
        """Yield, in order, the positions at which the branches with these ends leave a stretch.

        If the limits of a page do not allow all branches, prefer the first ones.
        """
        places: dict[tuple[int, int], dict[Action | None, list[Cursor]]] = defaultdict(dict)
        for end in ends:
            if place := _divergence(stretch, end):
                places[place].setdefault(_action_at(end.branch, *place), []).append(end)
        choices = {
            place: [choice for group in groups.values() if (choice := self._choice(place, group))]
            for place, groups in places.items()
        }
        for place in sorted(filter(choices.get, choices)):
            position = Cursor(stretch.branch, *place)
            yield Fork(position, self._label(position), tuple(choices[place]))

    def _choice(self, place: tuple[int, int], ends: Sequence[Cursor]) -> ReaderChoice | None:
        """Return the choice for branches that begin alike, or None if the page has no room for it."""
        if not self._choices_left:
            self.omitted += len(ends)
            return None
        end = max(ends, key=lambda cursor: cursor.time_us)
        stretch = self.continued(Cursor(end.branch, *place), end, place[1])
        if len(stretch) > self._events_left:
            self.omitted += len(ends)
            return None
        self._choices_left -= 1
        self._events_left -= len(stretch)
        forks = self.forks(stretch, [cursor for cursor in ends if cursor is not end])
        return ReaderChoice(self._label(stretch.start), stretch, tuple(forks))

    def _label(self, position: Cursor) -> str:
        """Return the text of the button that continues a branch at a position."""
        branch, count, time_us = position.branch, position.count, int(position.time_us)
        state = self._history.state_at(branch, count, time_us)
        match _action_at(branch, count, time_us):
            case None:
                return UNCHANGED
            case Partition(groups=(*_, (int(server),))) as act if act == _isolation(state, server):
                return f"Isolate {self._history.naming.name(server)}"
            case VariantAction(variant=variant) if variant in self._history.hidden_variants:
                return "Turn a bug on or off"
            case act:
                words = event_words(
                    ActionPerformed(act), branch[count].part, naming=self._history.naming_in(branch)
                )
                return str(capitalized(words))


def _isolation(state: State, server: int) -> Partition | None:
    """Return the action that separates a server from all others, or None if it is already separated.

    A partition replaces the existing one, so the action repeats the other groups.
    """
    network, others = state.network, state.hosts.keys() - {server}
    if all(network.is_cut(server, other) and network.is_cut(other, server) for other in others):
        return None
    kept = (tuple(sorted(group - {server})) for group in network.groups)
    return Partition((*filter(None, kept), (server,)))


def _action_at(branch: Branch, count: int, time_us: int) -> Action | None:
    """Return the action that follows the first ``count`` events at this time, if there is one."""
    if branch.latest_us(count) != time_us:
        return None
    event = branch[count].event
    return event.act if isinstance(event, ActionPerformed) else None


def _divergence(stretch: Stretch, end: Cursor) -> tuple[int, int] | None:
    """Return the count and the time of the first action that only one of two branches has.

    Return None if a branch ends before this action.
    """
    ends = stretch.end, end
    count = max(stretch.start.count, min(stretch.branch.shared_with(end.branch), stretch.end.count))
    last = min(cursor.count for cursor in ends)
    while count < last and _outline(stretch.branch[count]) == _outline(end.branch[count]):
        count += 1
    records = [cursor.branch[count] for cursor in ends if count < cursor.count]
    time_us = min(
        (record.time_us for record in records if isinstance(record.event, ActionPerformed)),
        default=NEVER,
    )
    return (count, time_us) if time_us <= min(cursor.time_us for cursor in ends) else None


def _outline(record: Record) -> object:
    """Return what tells two events apart if all events before them are the same."""
    event = record.event
    return (
        record.time_us,
        record.part,
        event.act if isinstance(event, ActionPerformed) else type(event),
    )
