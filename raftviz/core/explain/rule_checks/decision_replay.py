"""Repeat a server's decision, to find out which rules it used, with which arguments and results.

The history does not store these calls, because that would make each simulation slower and larger. But
``step`` is a pure function, so it makes the same calls again for the same server and input. A replay counts
only if it has the recorded result. So nothing is claimed about a program that follows other rules.

The same repetition with Raft's rules shows whether a bug has acted in an event.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, cast

import attrs
import msgspec

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.algorithm_inputs import input_of
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.disks.disk_writer import separate_part, write_at_once
from raftviz.core.sim.events import ActionPerformed, Applied, Delivered, TimedOut, Woke, Wrote
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.members import cluster_at
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.timeouts import Timeouts
from raftviz.raft import inputs, messages
from raftviz.raft.addresses import Address
from raftviz.raft.algorithm import step
from raftviz.raft.messages import VOTE_REQUESTS, Message
from raftviz.raft.reasons import Explanation
from raftviz.raft.rules import RULES, ChangedRule, Rules
from raftviz.raft.server import Candidate, Leader, Persistent, PreCandidate, Server

if TYPE_CHECKING:
    from raftviz.raft.variants import Variant

_NEEDED = frozenset({"role", "current_term", "voted_for", "log", "entries", "commit_index"})
"""The fields of a server that a recording must contain for a replay."""

_NEEDED_IN_ROLE: dict[type, frozenset[str]] = {
    Leader: _NEEDED | {"next_index", "match_index"},
    Candidate: _NEEDED | {"votes"},
    PreCandidate: _NEEDED | {"votes"},
}

_UNRECORDED = frozenset(
    {"keeps_leading", "confirmed_round", "lease_is_valid", "has_caught_up", "execute"}
)
"""The rules whose arguments a recording can lack, such as the leader's clock or the state machine."""


class RuleCall(msgspec.Struct, frozen=True, gc=False):
    """A call of the function ``name`` in ``Rules``. ``expected`` is the result of the correct rule.

    If a written condition has decided, ``values`` are the values of the names that it contains.
    """

    name: str
    arguments: tuple[Any, ...]
    result: Any
    expected: Any
    values: Mapping[str, int] | None = None


@attrs.frozen
class DecisionReplay:
    """The rules that ``server`` used in an event, in order, and the reasons for what it did.

    ``server`` is the state before the event. ``happened`` is its input, or None for a restart.
    """

    server: Server
    happened: inputs.Input | None
    calls: tuple[RuleCall, ...]
    because: tuple[Explanation, ...]


@attrs.frozen
class RaftComparison:
    """Raft's reasons for the state and the input of an event, and the changed rules that decided otherwise."""

    because: tuple[Explanation, ...]
    wrong_functions: frozenset[str] = frozenset()


@attrs.frozen
class _Result:
    """What a server does with an input. If a wrong rule saves in two writes, ``saved`` has both states."""

    server: Server
    sent: tuple[tuple[Address, Message], ...]
    saved: tuple[Persistent | None, Persistent]
    because: tuple[Explanation, ...] = attrs.field(eq=False)


class _RecordingRules:
    """Stands in for ``Rules``, and notes each call. ``bugs`` are the names of the enabled bugs."""

    def __init__(self, bugs: tuple[str, ...]) -> None:
        self.calls: list[RuleCall] = []
        self._rules = RULES
        self._changes: dict[str, Variant] = {}
        if bugs:
            from raftviz.raft.variants import rules_with, variant_named  # noqa: PLC0415 - slow to import

            variants = map(variant_named, bugs)
            self._rules = rules_with(bugs)
            self._changes = {rule: bug for bug in variants for rule in bug.changed_rules}

    def __getattr__(self, name: str) -> Callable[..., Any]:
        rule = getattr(self._rules, name)
        if isinstance(rule, ChangedRule):
            return ChangedRule(partial(self._call_changed, name, rule), rule.needs_state)
        return partial(self._call, name)

    def _call(self, name: str, *arguments: Any) -> Any:
        rule, correct = getattr(self._rules, name), getattr(RULES, name)
        result = expected = rule(*arguments)
        if (rule is correct) == (name in self._changes):
            # A written condition overrules this result, or this safety check is disabled with each bug.
            return result
        if rule is not correct:
            expected = _result_or(result, correct, arguments)
        self.calls.append(RuleCall(name, arguments, result, expected))
        return result

    def _call_changed(self, name: str, rule: ChangedRule, *given: Any) -> Any:
        condition = self._changes[name].condition
        result, values = condition.decide_with_values(*given) if condition else (rule(*given), None)
        arguments = given[2:] if rule.needs_state else given
        self.calls.append(
            RuleCall(name, arguments, result, getattr(RULES, name)(*arguments), values)
        )
        return result


def _result_or(otherwise: object, rule: Callable[..., Any], arguments: tuple[Any, ...]) -> object:
    try:
        return rule(*arguments)
    except ValueError:  # a bug can lead to a state that the correct rule rejects
        return otherwise


def replay_decision(moment: Moment) -> DecisionReplay | None:
    """Repeat the decision of the last event before a moment.

    Return None if no server decided anything, or if the decision cannot be repeated. Rules that the user
    wrote never run here, because this is the process of the window.
    """
    record = moment.last
    if record is None or moment.history.needs_own_rules:
        return None
    before, after = record.before, record.after
    if not isinstance(before, Host) or not isinstance(after, Host):
        return None
    if not before.unknown.isdisjoint(_NEEDED_IN_ROLE.get(type(before.server.role), _NEEDED)):
        return None
    if isinstance(record.event, ActionPerformed) and isinstance(record.event.act, acts.Restart):
        return _replay_restart(moment, record, before)
    replays = (
        _replay(moment, record, server_input)
        for server_input in _inputs(moment, record, before, after)
    )
    try:
        return next(filter(None, replays), None)
    except (AssertionError, LookupError, TypeError, ValueError):
        if not moment.history.is_recording:
            raise
        return None  # another program can be in a state that this algorithm never has


def _inputs(moment: Moment, record: Record, before: Host, after: Host) -> Iterator[inputs.Input]:
    """Yield the input that the server received in an event. If a recording leaves it open, yield each."""
    match record.event:
        case Delivered(flight=flight, waits=False) if not flight.unknown:
            for heard in _heard_recently(moment, record, before, flight):
                yield inputs.Received(flight.source, flight.message, heard)
        case TimedOut():
            yield inputs.TimerFired()
        case Wrote(failed=False):
            written = before.disk.writes[0].persistent if before.disk.writes else after.disk.durable
            yield inputs.Persisted(written.current_term, written.log.last_index)
        case Woke() | ActionPerformed(act=acts.SendBatch()):
            yield inputs.BatchDue()
        case Applied() | ActionPerformed(act=acts.FinishApply()) if before.applies:
            yield inputs.ApplyDue(before.applies[0].index)
        case ActionPerformed(act=acts.Timeout() | acts.Compact() | acts.ExchangeMove() as own):
            yield input_of(own)
        case ActionPerformed(
            act=acts.ChangeMembers() | acts.SetLearners() | acts.TransferLeadership() as act
        ) if record.because:
            yield _request_to_leader(moment, act)


def _request_to_leader(moment: Moment, act: acts.Action) -> inputs.Input:
    state = moment.history.state_at(moment.branch, moment.count - 1)
    return input_of(act.with_targets(lambda target: resolve(state, target)))


def _heard_recently(moment: Moment, record: Record, host: Host, flight: Flight) -> tuple[bool, ...]:
    """Return the possible values of ``Received.heard_recently``."""
    if type(flight.message) not in VOTE_REQUESTS:
        return (False,)
    if moment.history.is_recording:
        return False, True
    settings = moment.grown_settings
    timeouts = Timeouts(settings, KeyedRandom(settings.seed), moment.network)
    earlier = moment.branch.records_before(moment.count - 1)
    return (timeouts.believes_in_leader(host, flight.message, record.time_us, earlier),)


def _replay(moment: Moment, record: Record, happened: inputs.Input) -> DecisionReplay | None:
    """Pass an input to the server again. Return None if the result differs from the record."""
    history, before, after = moment.history, record.before, record.after
    assert isinstance(before, Host)
    assert isinstance(after, Host)
    rules = _RecordingRules(settings_of(history.settings, moment.network, before.id).variants)
    result = _decide(moment, record, happened, cast("Rules", rules))
    if result is None:
        if not record.has(faults.PANIC):
            return None
        return DecisionReplay(before.server, happened, tuple(rules.calls), record.because)
    calls = tuple(rules.calls)
    if record.because and _reasons(record.because) != _reasons(result.because):
        return None
    if history.is_recording:
        if not _has_state(after, result.server) or not _has_sent(record, result.sent):
            return None
        calls = tuple(call for call in calls if call.name not in _UNRECORDED)
    elif not record.because:  # an action that had no effect
        return None
    return DecisionReplay(before.server, happened, calls, result.because)


def _decide(moment: Moment, record: Record, happened: inputs.Input, rules: Rules) -> _Result | None:
    """Return what the server of an event does with these rules, or None if it stops with an error."""
    before, after = record.before, record.after
    assert isinstance(before, Host)
    assert isinstance(after, Host)
    has_latency = settings_of(moment.history.settings, moment.network, before.id).disk_us[1]
    cluster, disk = attrs.evolve(cluster_at(moment, before.id), rules=rules), before.disk
    sent: list[tuple[Address, Message]] = []
    try:
        transition = step(cluster, before.server, happened)
        persist = transition.persist
        part = None if persist is None else separate_part(cluster, disk, persist)
        if persist is None or has_latency or after.disk.writes:
            sent += transition.messages
        else:
            written, transition = write_at_once(
                before, transition, persist, cluster, lambda _, new: sent.extend(new)
            )
            persist = written.durable
    except ValueError:
        return None
    saved = persist or (disk.writes[-1].persistent if disk.writes else disk.durable)
    return _Result(transition.server, tuple(sent), (part, saved), transition.because)


def compare_with_raft(moment: Moment) -> RaftComparison | None:
    """Give Raft the state and the input of the last event of a simulation. Return None if no server decided.

    Raft decides differently if the server's new state, its messages or what it saves differ. A changed rule
    with the same effect, or with only another reason, is no difference.
    """
    from raftviz.raft.variants import rules_with, variant_named  # noqa: PLC0415 - slow to import

    record = moment.last
    before, after = (record.before, record.after) if record else (None, None)
    if record is None or not isinstance(before, Host) or not isinstance(after, Host):
        return None
    bugs = settings_of(moment.history.settings, moment.network, before.id).variants
    changed = frozenset(rule for bug in bugs for rule in variant_named(bug).changed_rules)
    # Both sides lack the safety check that each bug disables, because it is no rule of Raft.
    correct: dict[str, Any] = {rule: getattr(RULES, rule) for rule in changed}
    own, raft = rules_with(bugs), attrs.evolve(rules_with(bugs), **correct)
    if isinstance(record.event, ActionPerformed) and isinstance(
        record.event.act, acts.Crash | acts.Restart
    ):
        # The simulator removes what a wrong rule does not recover as soon as the server crashes.
        is_damaged = record.has(faults.REFUSE_START, faults.START_EMPTY)
        found = None if is_damaged else before.disk.durable
        is_same = own.recovered(found) == raft.recovered(found)
        return RaftComparison(record.because, frozenset(() if is_same else ("recovered",)))
    happened = next(_inputs(moment, record, before, after), None)
    if happened is None or not record.because:
        return None
    calls = _RecordingRules(bugs)
    result = _decide(moment, record, happened, cast("Rules", calls))
    expected = _decide(moment, record, happened, raft)
    because = expected.because if expected else ()
    if result == expected:
        return RaftComparison(because)
    wrong = frozenset(call.name for call in calls.calls if call.result != call.expected)
    return RaftComparison(because, wrong or changed)


def _reasons(because: tuple[Explanation, ...]) -> list[str]:
    return [explanation.reason.id for explanation in because]


def _has_state(recorded: Host, server: Server) -> bool:
    """Return whether a recording confirms the state of a server after a replay."""
    return recorded.unknown.isdisjoint(_NEEDED) and _compared(recorded.server) == _compared(server)


def _compared(server: Server) -> tuple[object, ...]:
    role, log = server.role, server.log
    of_role = role.granted if isinstance(role, Candidate) else None
    copies = {**role.match_index, server.id: 0} if isinstance(role, Leader) else None
    terms = server.current_term, server.voted_for, log.last_term
    return type(role), of_role, copies, terms, log.last_index, server.commit_index


def _has_sent(record: Record, sent: Sequence[tuple[Address, Message]]) -> bool:
    """Return whether a recording confirms the messages of a replay.

    A message can wait for the disk, and is then part of a later event. Without a message, only recorded
    reasons can confirm the decision.
    """
    for target, message in sent:
        flights = [
            flight
            for flight in record.flights
            if flight.target == target and type(flight.message) is type(message)
        ]
        is_confirmed = any(_has_content(flight, message) for flight in flights)
        if not is_confirmed and (flights or not record.because):
            return False
    return bool(sent or record.because or not record.flights)


def _has_content(flight: Flight, message: Message) -> bool:
    differences = _decided_fields(flight.message) - _decided_fields(message)
    return all(field in flight.unknown for field, _ in differences)


def _decided_fields(message: Message) -> set[tuple[str, int]]:
    """Return the fields of a message that depend on the sender's decision, as pairs of name and value."""
    fields = {("term", messages.term_of(message))}
    match message:
        case messages.RequestVoteResponse() | messages.PreVoteResponse():
            fields.add(("vote_granted", message.vote_granted))
        case messages.InstallSnapshotResponse():
            fields.add(("installed", message.installed))
        case messages.AppendEntriesResponse(success=ok, conflict_index=index, conflict_term=term):
            fields |= {("success", ok), ("conflict_index", index), ("conflict_term", term)}
    return fields


def _replay_restart(moment: Moment, record: Record, before: Host) -> DecisionReplay | None:
    """Repeat the decision whether a server can start with the data that it has read from its disk."""
    if moment.history.is_recording or not record.because:
        return None
    is_damaged = record.because[0].reason in (faults.REFUSE_START, faults.START_EMPTY)
    rules = _RecordingRules(moment.network.variants_of(before.id))
    rules.recovered(None if is_damaged else before.disk.durable)
    return DecisionReplay(before.server, None, tuple(rules.calls), record.because)
