"""The trace of one server in the latest step."""

from collections.abc import Iterator, Sequence

import attrs

from raftviz.core.explain.trace import values
from raftviz.core.explain.trace.event_lines import event_lines, has_run, rule_of_reason
from raftviz.core.explain.trace.hidden_lines import hides_trace, shown_lines
from raftviz.core.explain.trace.line import Mark, TraceLine
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.moves import last_move
from raftviz.core.session.waves import Wave, only_saves, wave_reach
from raftviz.core.sim.all_reasons import ALL_REASONS
from raftviz.core.sim.events import Wrote
from raftviz.core.sim.history import Moment, Record
from raftviz.raft.addresses import Naming

_MOST_EVENTS = 12
"""A trace has this many events of a step, not counting disk writes. The earlier ones are left out."""

_FARTHEST = 5_000
"""The last event of a server that isn't part of the step is looked for among this many events."""

_RANKS = {reason.id: rank for rank, reason in enumerate(ALL_REASONS)}

_INSTEAD_OF = {"back-off": "skip-term"}
"""For the rule of a reason, the line that does its work if it runs."""

DEFINED_BY = {
    "currentTerm": "current-term", "votedFor": "voted-for", "last entry": "log",
    "commitIndex": "commit-index", "lastApplied": "last-applied", "nextIndex": "next-index",
    "matchIndex": "match-index", "lastIncludedIndex": "snapshot",
}  # fmt: skip
"""The line that defines each variable."""


@attrs.frozen
class StepTrace:
    """The lines that ``server`` has run, in one group for each message or timeout. It can also be a client.

    ``servers`` have all run lines in the step. If this one hasn't, the lines are its latest, from ``earlier_us``.
    """

    server: int
    groups: tuple[tuple[TraceLine, ...], ...]
    deciding: TraceLine | None
    servers: tuple[int, ...]
    earlier_us: int | None = None
    omitted: int = 0
    """The number of earlier events of this step that the trace leaves out."""
    state: str = ""
    """The server's present variables, without its role and its log."""

    @property
    def lines(self) -> list[TraceLine]:
        """The lines of all groups."""
        return [line for group in self.groups for line in group]

    @property
    def main_group(self) -> int:
        """The position of the group with the deciding line, or else of the last one."""
        deciding = (at for at, group in enumerate(self.groups) if self.deciding in group)
        return next(deciding, len(self.groups) - 1)

    def lights(self, naming: Naming) -> dict[str, str]:
        """Return the values of the main group for each line of the page, by its id.

        The lines that define a variable or a message light up with it.
        """
        lines, lit = self.groups[self.main_group], {}
        for line in lines:
            for text, name in _assignments(line, naming):
                if name in DEFINED_BY:
                    lit[DEFINED_BY[name]] = text
            for message in line.messages:
                if message.rule:
                    lit[message.rule] = message.summary(naming)
                for field in message.fields:
                    if field.is_extra and field.name == values.MATCH:
                        lit["response-index"] = f"{field.name} = {field.value}"
        return lit | {line.rule: line.summary(naming) for line in lines if line.rule}


def _assignments(line: TraceLine, naming: Naming) -> Iterator[tuple[str, str]]:
    for name in dict.fromkeys(name for name, _ in line.sets):
        sets = {key: value for key, value in line.sets.items() if key[0] == name}
        yield ", ".join(TraceLine("", sets=sets).assignments(naming)), name


def step_trace(
    shown: Moment, told: int, wave: Wave | None, selected: int = 0, *, looks_back: bool = False
) -> StepTrace | None:
    """Return the trace of the step that contains the event ``told``, or None if there's nothing to show.

    The step is the ``wave``, or a move on the whiteboard. The trace is that of the ``selected`` server if this
    server takes part in the step, or if the trace ``looks_back``. Otherwise, it follows the server of the event.
    """
    if hides_trace(shown) or not 0 <= told < shown.count:
        return None
    move, branch = last_move(shown), shown.branch
    numbers = range(move.first, shown.count) if move else wave.numbers if wave else (told,)
    events = [number for number in numbers if has_run(branch[number])]
    servers = tuple(sorted({branch[number].part for number in events if branch[number].part > 0}))
    server = branch[told].part if told in events or not events else branch[events[-1]].part
    if selected and (looks_back or selected in servers):
        server = selected
    own = [number for number in events if branch[number].part == server]
    is_earlier = not own and looks_back and server == selected
    own = _with_writes([*_latest_event(shown, server)] if is_earlier else own, shown)
    starts = [number for number in own if not _continues(branch[number], own)]
    omitted = max(0, len(starts) - _MOST_EVENTS)
    groups = _groups([at for at in own if at >= starts[omitted]], shown)
    if not groups:
        return None
    return StepTrace(
        server,
        tuple(tuple(group.lines) for group in groups),
        _deciding_line(groups, -1 if move else told),
        servers,
        branch[own[-1]].time_us if is_earlier else None,
        omitted,
        _state(shown, server) if server > 0 else "",
    )


def _latest_event(shown: Moment, server: int) -> Iterator[int]:
    for number in reversed(range(max(0, shown.count - _FARTHEST), shown.count)):
        record = shown.branch[number]
        if record.part == server and has_run(record):
            yield number
            return


def _continues(record: Record, numbers: Sequence[int]) -> bool:
    return isinstance(record.event, Wrote) and record.cause in numbers


def _with_writes(numbers: list[int], shown: Moment) -> list[int]:
    """Add the disk writes that these events have begun and that have ended, and the events that began theirs."""
    if not numbers:
        return []
    branch, found = shown.branch, {*numbers}
    first = branch[numbers[0]]
    if only_saves(first) and first.cause >= 0 and branch[first.cause].part == first.part:
        found.add(first.cause)
    for number in range(numbers[0], min(shown.count, numbers[-1] + 2 * wave_reach(shown))):
        record = branch[number]
        if isinstance(record.event, Wrote) and record.part == first.part and record.cause in found:
            found.add(number)
    return sorted(found)


@attrs.define
class _EventGroup:
    """An event and the end of its disk write, by their numbers, with their lines."""

    records: dict[int, Record] = attrs.field(factory=dict)
    lines: list[TraceLine] = attrs.field(factory=list)

    @property
    def deciding(self) -> TraceLine | None:
        """The line of the most important reason. A changed rule that made a difference matters more."""
        acting = [line for line in self.lines if line.mark is not Mark.IDLE]
        by_rule = {line.rule: line for line in sorted(acting, key=lambda line: bool(line.sets))}
        ranked = [
            (_RANKS.get(because.reason.id, 0) if rule == because.reason.rule else len(_RANKS), rule)
            for record in self.records.values()
            for because in record.because
            if (rule := rule_of_reason(because, record)) not in ("", "persist-first")
        ]
        wanted = [it for _, rule in sorted(ranked) for it in (_INSTEAD_OF.get(rule, rule), rule)]
        wanted += ["send-entries"] if ranked else []
        differing = (line for line in self.lines if line.in_raft)
        return next(differing, None) or next(filter(None, map(by_rule.get, wanted)), None)


def _groups(numbers: Sequence[int], shown: Moment) -> list[_EventGroup]:
    """Return the lines of events. A disk write completes the lines of the event that began it."""
    groups: dict[int, _EventGroup] = {}
    for number in numbers:
        record = shown.branch[number]
        is_later = _continues(record, numbers) and record.cause in groups
        group = groups.setdefault(record.cause if is_later else number, _EventGroup())
        if record.event == Wrote(record.part):
            group.lines = [line for line in group.lines if not line.waits]
        group.lines += shown_lines(event_lines(moment_after(shown, number + 1)), shown.secrecy)
        group.records[number] = record
    return [group for group in groups.values() if group.lines]


def _deciding_line(groups: list[_EventGroup], told: int) -> TraceLine | None:
    """Return the line that decided the event ``told``, or else the latest event in which one did."""
    ordered = *(group for group in groups if told in group.records), *reversed(groups)
    return next(filter(None, (group.deciding for group in ordered)), None)


def _state(shown: Moment, server: int) -> str:
    found = values.variables(shown.history.host_at(shown.branch, server, shown.count), shown.naming)
    on_stage = values.ROLE, values.VOTES, values.LOG, values.SNAPSHOT
    line = TraceLine("", sets={key: value for key, value in found.items() if key not in on_stage})
    return ", ".join(next(shown_lines([line], shown.secrecy)).assignments(shown.naming))
