"""Find the milestones of a branch quickly, and decide which of them the sentence below the stage tells."""

from bisect import bisect_left
from collections.abc import Sequence
from functools import partial
from itertools import islice
from operator import attrgetter

from raftviz.core.changes.detection import HEARTBEAT_IDS
from raftviz.core.compare.write_counts import BranchWrites
from raftviz.core.properties.checker import Checker
from raftviz.core.session.branch_index import BranchIndex, Indexes
from raftviz.core.session.milestones import Milestone, MilestoneKind, Priority, milestone_at
from raftviz.core.session.own_commands import own_request
from raftviz.core.sim.history import Branch, History, Moment, Record
from raftviz.raft.addresses import Address
from raftviz.raft.messages import carries_data

QUIET_HEARTBEATS = 4
"""After a milestone, background traffic is not told for this number of heartbeat intervals."""

MOST_QUIET_US = 500_000
"""Even with rare heartbeats, background traffic is told again after this time."""

READ_AT_ONCE = 4_000
"""The number of events that the window reads at once. This takes about 40 ms."""

MOST_STOPS = 40
"""If a presentation would stop more often in a row, it skips the lighter milestones."""

_REPLICATION = frozenset(
    {MilestoneKind.APPEND, MilestoneKind.FIRST_COPY, MilestoneKind.COPY, MilestoneKind.MAJORITY, MilestoneKind.COMMIT, MilestoneKind.CATCH_UP, MilestoneKind.REPAIR}
)  # fmt: skip

_number = attrgetter("number")


class _Index(BranchIndex):
    """The milestones of a branch, including those that it shares with its parent."""

    def __init__(self, history: History, branch: Branch, parent: "_Index | None") -> None:
        super().__init__(branch, parent)
        self._history = history
        self._quiet_us = QUIET_HEARTBEATS * history.settings.heartbeat_us
        self.all: list[Milestone] = []
        self.told: list[Milestone] = []
        self.minor: list[int] = []
        """The events that are neither milestones nor part of a routine heartbeat."""
        self._waiting: set[Address] = set()
        """The clients that wait for the response to an own command."""
        self._foreground: Milestone | None = None
        """The last milestone that was told and is not background traffic."""
        if parent is not None:
            self._take_over(parent)

    def _take_over(self, parent: "_Index") -> None:
        branch, fork = self.branch, self.branch.fork
        self.all, self.told = _between(parent.all, 0, fork), _between(parent.told, 0, fork)
        self.minor = parent.minor[: bisect_left(parent.minor, fork)]
        self._waiting = {
            part for part in branch.parts(fork) if own_request(branch, fork, part) is not None
        }
        self._foreground = next(
            (milestone for milestone in reversed(self.told) if milestone.priority), None
        )

    def _note(self, number: int, record: Record) -> None:
        milestone = milestone_at(self._history, self.branch, number)
        if milestone is None:
            is_routine = len(record.because) == 1 and record.because[0].reason.id in HEARTBEAT_IDS
            if not is_routine or any(carries_data(flight.message) for flight in record.flights):
                self.minor.append(number)
            return
        self.all.append(milestone)
        if milestone.kind is MilestoneKind.REQUEST:
            self._waiting.add(record.part)
        elif milestone.kind is MilestoneKind.RESPONSE:
            self._waiting.discard(record.part)
        if self._is_told(milestone, record.time_us):
            self.told.append(milestone)
            if milestone.priority:
                self._foreground = milestone

    def _is_told(self, milestone: Milestone, time_us: int) -> bool:
        """Return False if a milestone would talk over an own command, or over a recent key moment."""
        last = self._foreground
        age_us = time_us - self.branch[last.number].time_us if last else 0
        recent = last if age_us < self._quiet_us else None
        if milestone.priority is Priority.BACKGROUND:
            return not self._waiting and (recent is None or age_us >= MOST_QUIET_US)
        if (
            milestone.kind is MilestoneKind.VOTE
        ):  # Votes no longer matter when the election is decided.
            return recent is None or recent.kind not in (
                MilestoneKind.TIE,
                MilestoneKind.WIN,
                MilestoneKind.OVERWRITE,
            )
        if milestone.kind not in _REPLICATION:
            return True
        if recent is not None and recent.kind is MilestoneKind.OVERWRITE:
            # Only the overwritten command itself, or a command that was sent later, can follow.
            request = milestone.request
            return request is not None and (request == recent.request or request > recent.number)
        is_answer_recent = recent is not None and recent.kind is MilestoneKind.RESPONSE
        return milestone.is_own or not (self._waiting or is_answer_recent)


def _between(milestones: Sequence[Milestone], first: int, last: int) -> list[Milestone]:
    low, high = (bisect_left(milestones, end, key=_number) for end in (first, last))
    return [*milestones[low:high]]


class Milestones:
    """The milestones of all branches of a history. Each event is read once, when it is first needed."""

    def __init__(self, history: History, checker: Checker) -> None:
        self.history = history
        self.checker = checker
        self.writes = BranchWrites()
        """Under a load, captions tell these counts instead of single writes."""
        self._indexes: Indexes[_Index] = Indexes(partial(_Index, history))

    def is_near(self, branch: Branch, count: int) -> bool:
        """Return whether a question about ``count`` events needs to read only a few more of them."""
        return self._indexes.unread(branch, count) <= READ_AT_ONCE

    def is_read(self, branch: Branch, count: int) -> bool:
        """Return whether the first ``count`` events have been read."""
        return not self._indexes.unread(branch, count)

    def read_on(self, branch: Branch) -> None:
        """Read the next part of a long branch."""
        self._indexes.read_on(branch, READ_AT_ONCE)

    def at(self, branch: Branch, number: int) -> Milestone | None:
        """Return ``milestone_at`` for an event. This is faster if the event has already been read."""
        index = self._indexes.read_on(branch, 0, number + 1)
        if index is None:
            return milestone_at(self.history, branch, number)
        at = bisect_left(index.all, number, key=_number)
        return index.all[at] if at < len(index.all) and index.all[at].number == number else None

    def between(self, branch: Branch, first: int, last: int) -> list[Milestone]:
        """Return the milestones from the event ``first`` to ``last - 1``, in order.

        Of the violations, only the first one of each property is a milestone.
        """
        found = _between(self._indexes.of(branch, last).all, first, last)
        return self._with_violations(found, branch, first, last)

    def told_between(self, branch: Branch, first: int, last: int) -> list[Milestone]:
        """Return the milestones from the event ``first`` to ``last - 1`` that the sentence tells."""
        found = _between(self._indexes.of(branch, last).told, first, last)
        return self._with_violations(found, branch, first, last)

    def minor_between(self, branch: Branch, first: int, last: int) -> list[int]:
        """Return the events from ``first`` to ``last - 1``, without milestones and routine heartbeats."""
        minor = self._indexes.of(branch, last).minor
        return minor[bisect_left(minor, first) : bisect_left(minor, last)]

    def _with_violations(
        self, found: list[Milestone], branch: Branch, first: int, last: int
    ) -> list[Milestone]:
        violations = [
            milestone for milestone in self._violations(branch, last) if milestone.number >= first
        ]
        if not violations:
            return found
        return sorted(
            {milestone.number: milestone for milestone in (*found, *violations)}.values(),
            key=_number,
        )

    def _violations(self, branch: Branch, count: int) -> list[Milestone]:
        """Return the first violation of each property. A safe difference from Raft has a lower priority."""
        events = {
            (violation.property, violation.is_difference): violation.event
            for violation in reversed(self.checker.violations_at(branch, count))
        }
        harms = {event for (_, is_difference), event in events.items() if not is_difference}
        return [
            Milestone(
                event,
                MilestoneKind.VIOLATION,
                Priority.VIOLATION if event in harms else Priority.TURN,
            )
            for event in events.values()
            if event >= 0
        ]

    def told(self, branch: Branch, count: int) -> Milestone | None:
        """Return the milestone that the sentence tells after ``count`` events, or None if there is none."""
        return self._last_of(self._indexes.of(branch, count).told, branch, count)

    def newest(self, branch: Branch, count: int) -> Milestone | None:
        """Return the last milestone among the first ``count`` events, even if playback does not tell it."""
        return self._last_of(self._indexes.of(branch, count).all, branch, count)

    def _last_of(self, found: list[Milestone], branch: Branch, count: int) -> Milestone | None:
        at = bisect_left(found, count, key=_number)
        return max(
            [*self._violations(branch, count), *found[max(0, at - 1) : at]],
            key=_number,
            default=None,
        )

    def told_moment(self, moment: Moment) -> Moment:
        """Return the moment after the event that the sentence tells at a paused moment."""
        if moment.secrecy.hides_cluster or moment.network.is_whiteboard:
            return moment
        told, branch, count = self.told(moment.branch, moment.count), moment.branch, moment.count
        if moment.secrecy.hides_explanations:
            facts = (
                milestone
                for milestone in reversed(self.told_between(branch, 0, count))
                if milestone.is_fact
            )
            return moment_after(moment, next((milestone.number + 1 for milestone in facts), count))
        # A presentation that stops at an event tells this event.
        if count and moment.time_us == branch.time_at(count) and self.is_stop(branch, count - 1):
            return moment
        return moment_after(moment, told.number + 1 if told else 0)

    def is_stop(self, branch: Branch, number: int) -> bool:
        """Return whether a presentation can stop after an event."""
        return bool(self._stops(branch, number, number + 1))

    def _stops(self, branch: Branch, first: int, last: int) -> list[Milestone]:
        told = {milestone.number for milestone in self.told_between(branch, first, last)}
        return [
            milestone
            for milestone in self.between(branch, first, last)
            if milestone.is_stop
            and (milestone.number in told or milestone.priority >= Priority.NORMAL)
        ]

    def stops(self, branch: Branch, first: int, last: int) -> list[int]:
        """Return the positions between two positions at which a presentation stops, as numbers of events.

        It stops only once for each time: after the last of the milestones with the highest priority.
        """
        stops, found = self._stops(branch, first, last), dict[int, int]()
        stops.sort(key=attrgetter("priority"))
        for least in Priority:
            found = {
                branch[milestone.number].time_us: milestone.number + 1
                for milestone in stops
                if milestone.priority >= least
            }
            if len(found) <= MOST_STOPS:
                break
        return sorted(found.values())

    def last_stop(self, branch: Branch, count: int) -> int | None:
        """Return the last event among the first ``count`` at which a presentation can stop, or None."""
        known = self._indexes.of(branch, count).all
        numbers = (
            known[at].number for at in reversed(range(bisect_left(known, count, key=_number)))
        )
        stops = (number for number in numbers if self.is_stop(branch, number))
        violations = [milestone.number for milestone in self._violations(branch, count)]
        return max([*violations, *islice(stops, 1)], default=None)


def moment_after(moment: Moment, count: int) -> Moment:
    """Return the moment after the first ``count`` events of the same branch."""
    if count == moment.count:
        return moment
    time_us = moment.branch.time_at(count)
    return Moment(moment.history, moment.branch, count, time_us, moment.secrecy, moment.staging)
