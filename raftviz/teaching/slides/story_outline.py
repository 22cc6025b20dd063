"""Choose the events that tell a played story: each action of the user, and what came of it.

Between two actions, a cluster can repeat an election or a request a hundred times. So an attempt belongs to
the outline only if it explains a result, or if it shows why there is none.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import groupby

from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.session.milestones import Milestone, MilestoneKind
from raftviz.core.sim.events import ActionPerformed, Delivered
from raftviz.core.sim.history import Branch, Record

_RESULTS = (
    MilestoneKind.ACTION,
    MilestoneKind.WIN,
    MilestoneKind.STEP_DOWN,
    MilestoneKind.RESPONSE,
    MilestoneKind.OVERWRITE,
)
_ELECTION_ATTEMPTS = (MilestoneKind.CAMPAIGN, MilestoneKind.LOG_BEHIND, MilestoneKind.TIE)
_COPIES = (MilestoneKind.FIRST_COPY, MilestoneKind.COPY, MilestoneKind.MAJORITY)


def user_actions(branch: Branch, first: int, last: int) -> list[int]:
    """Return the numbers of the user's actions among the events from ``first`` to ``last - 1``."""
    return [
        number
        for number in sorted(branch.act_numbers(first, last))
        if isinstance(event := branch[number].event, ActionPerformed) and not event.note
    ]


def steps_down(record: Record) -> bool:
    """Return whether a message deposes a leader. The event's milestone can be another one, such as an overwrite."""
    return isinstance(record.event, Delivered) and ChangeKind.STEP_DOWN in kinds_of(record)


def outcomes(branch: Branch, milestones: Sequence[Milestone], actions: Sequence[int]) -> set[int]:
    """Return the numbers of the milestones that tell what came of the actions."""
    faults = [told.number for told in milestones if told.kind is MilestoneKind.ACTION]
    found = [*_writes(milestones)]
    for part in _split(milestones, actions):
        found += _results(branch, part)
    for part in _split(milestones, sorted({*faults} & {*actions})):
        found += [*_failed_election(part), *_failed_requests(part, found)]
    return {told.number for told in found}


def _split(milestones: Sequence[Milestone], starts: Sequence[int]) -> Iterator[list[Milestone]]:
    for _, part in groupby(milestones, lambda told: bisect_right(starts, told.number)):
        yield [*part]


def _results(branch: Branch, part: Sequence[Milestone]) -> Iterator[Milestone]:
    """Yield the results between two actions. Of a result that repeats, yield only the first and the last."""
    alike = defaultdict[object, list[Milestone]](list)
    caught_up = {}
    for told in part:
        record = branch[told.number]
        if told.kind is not MilestoneKind.STEP_DOWN and steps_down(record):
            alike[MilestoneKind.STEP_DOWN, None].append(told)
        if told.kind is MilestoneKind.VIOLATION:
            yield told
        elif told.kind is MilestoneKind.CATCH_UP:
            caught_up[record.part] = told
        elif told.kind is MilestoneKind.OTHER:
            reasons = (because.reason for because in record.because)
            alike.setdefault(frozenset(reason.id for reason in reasons if reason.notable), [told])
        elif told.kind in _RESULTS:
            alike[told.kind, told.request].append(told)
    yield from caught_up.values()
    for repeated in alike.values():
        yield from (repeated[0], repeated[-1])


def _writes(milestones: Sequence[Milestone]) -> Iterator[Milestone]:
    """Yield how each own command reaches a leader and is committed, once for each term.

    Of the commands that clients send regularly, yield the first commit of each term.
    """
    seen = set[object]()
    retries: dict[int | None, Milestone] = {}
    for told in milestones:
        if told.kind is MilestoneKind.RETRY:
            retries[told.request] = told
        is_append = told.kind is MilestoneKind.APPEND and told.is_own
        has_command = any(entry.command for entry in told.entries)
        if not (is_append or (told.kind is MilestoneKind.COMMIT and has_command)):
            continue
        if (key := (told.kind, told.request, told.entries[-1].term)) not in seen:
            seen.add(key)
            yield told
            if is_append and told.request in retries:
                yield retries.pop(told.request)


def _failed_election(part: Sequence[Milestone]) -> list[Milestone]:
    """If no server wins between two faults, return the first attempt and its obstacles."""
    first = {told.kind: told for told in reversed(part)}
    if MilestoneKind.WIN in first:
        return []
    return [first[kind] for kind in _ELECTION_ATTEMPTS if kind in first]


def _failed_requests(part: Sequence[Milestone], found: Sequence[Milestone]) -> list[Milestone]:
    """Return how far each request has come that fails between two faults: its last copy, or its first obstacle."""
    appends = [told for told in found if told.kind is MilestoneKind.APPEND]
    entries = {entry for told in appends for entry in told.entries}
    sent = {told.request for told in part if told.kind is MilestoneKind.REQUEST}
    copies, obstacles = {}, dict[int | None, Milestone]()
    for told in part:
        if told.kind in _COPIES and told.entries[-1] in entries:
            copies[told.entries[-1]] = told
        elif told.kind is MilestoneKind.COMMIT:
            copies = {entry: copy for entry, copy in copies.items() if entry not in told.entries}
        elif told.kind is MilestoneKind.DETOUR:
            obstacles.setdefault(told.request, told)
        elif told.kind in (MilestoneKind.APPEND, MilestoneKind.RESPONSE):
            sent.discard(told.request)
    return [*copies.values(), *(told for told in obstacles.values() if told.request in sent)]
