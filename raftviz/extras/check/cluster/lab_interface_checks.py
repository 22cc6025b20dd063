"""Use a lab as the course's tests and the next lab do: read ``applyCh``, and call Start and GetState.

The service reads slowly, and calls leaders, candidates and followers. Calls also come from the
goroutine that reads ``applyCh``, from several goroutines at once, and while a leader steps down.
"""

from collections.abc import Callable, Sequence
from functools import partial

import attrs

from raftviz.extras.check.case import CheckCase
from raftviz.extras.check.cluster.apply_watcher import (
    ApplyError,
    DivergenceError,
    ServerMistakeError,
    value_text,
)
from raftviz.extras.check.cluster.cluster_transcript import message_in
from raftviz.extras.check.cluster.lab_cluster import (
    WAIT_LIMIT_S,
    LabCluster,
    MessageTreatment,
    run_script,
)
from raftviz.extras.check.go_lab.service import Service, Started, StateReturned
from raftviz.extras.check.program import Ability, Envelope, Program
from raftviz.extras.check.report import LabPart, Severity
from raftviz.extras.check.situations.catalog import all_situations
from raftviz.extras.check.situations.outcome import NotReachedError
from raftviz.extras.check.situations.steps import RaftPart
from raftviz.extras.check.transcript import Event, EventKind
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest

_CALM_S = 0.4
_START_S = 0.4
"""A call of ``Start`` that takes longer waits for the other servers."""
_ATTEMPTS = 8

_RULES_OF_ROLES = ("step-down", "follow-leader", "refuse-old-leader")
_RULES_OF_ENTRIES = ("follower-commits", "store-entries", "send-entries")
_RULES_OF_CONFLICTS = ("entries-match", "replace-entries", "up-to-date", "commit", "count-copies")


@attrs.frozen
class _Leadership:
    """A leader as its messages show it, and the number of messages before it was first seen."""

    leader: int
    term: int
    followers: tuple[int, ...]
    since: int

    def lasts(self, cluster: LabCluster) -> bool:
        """Return whether no message has shown a later term."""
        sent = (
            envelope
            for envelope in cluster.sent[self.since :]
            if envelope.sender in cluster.connected
        )
        return all(message_in(cluster.dialect, envelope).term <= self.term for envelope in sent)


def _stable_leadership(cluster: LabCluster) -> _Leadership:
    """Wait until only one server sends requests, to all connected servers. GetState is not trusted here."""
    end_s = cluster.group.time_s + WAIT_LIMIT_S
    while cluster.group.time_s < end_s:
        since = len(cluster.sent)
        cluster.run(_CALM_S)
        sent = [
            envelope for envelope in cluster.sent[since:] if envelope.sender in cluster.connected
        ]
        read = [(envelope, message_in(cluster.dialect, envelope)) for envelope in sent]
        requests = [
            (envelope, it.term) for envelope, it in read if isinstance(it, AppendEntriesRequest)
        ]
        leaders = {(envelope.sender, term) for envelope, term in requests}
        if len(leaders) == 1 and not any(isinstance(it, RequestVoteRequest) for _, it in read):
            [(leader, term)] = leaders
            followers = tuple(server for server in cluster.connected if server != leader)
            answered = {envelope.reply_to for envelope in sent}
            reached = {
                envelope.receiver
                for envelope, _ in requests
                if envelope.id is None or envelope.id in answered
            }
            current = _Leadership(leader, term, followers, since)
            if reached >= set(followers) and current.lasts(cluster):
                return current
    for server in cluster.connected:
        cluster.state(server)  # If a deadlock is the cause, this call runs into it.
    raise NotReachedError("didn't keep a stable leader when run as a cluster")


def _wrong_result(
    cluster: LabCluster, server: int, result: str, fact: str, *, stands_alone: bool = True
) -> ServerMistakeError:
    cluster.events.append(Event(EventKind.CALL, server, cluster.group.time_s, text=result))
    mistake = ServerMistakeError(server, f"S{server} {result}, but {fact}.")
    mistake.stands_alone = stands_alone
    return mistake


# The results of GetState and Start


def _check_roles(cluster: LabCluster, *, starts: bool) -> _Leadership:
    """Call each server while one leads. An election directly afterwards can explain any result."""
    for _ in range(_ATTEMPTS):
        current = _stable_leadership(cluster)
        call = cluster.start if starts else cluster.state
        results = [call(server) for server in cluster.connected]
        cluster.run(_CALM_S / 2)
        if not current.lasts(cluster):
            continue
        for returned in results:
            leads = returned.server == current.leader
            if returned.is_leader != leads or (
                returned.term != current.term and (leads or not starts)
            ):
                method = "Start" if starts else "GetState"
                result = f"returned term {returned.term} and isLeader={str(returned.is_leader).lower()} from {method}"
                fact = f"it was {'the leader' if leads else 'a follower'} in term {current.term}"
                raise _wrong_result(cluster, returned.server, result, fact, stands_alone=False)
        return current
    raise NotReachedError("didn't keep a stable leader when run as a cluster")


def _check_candidate(cluster: LabCluster, current: _Leadership, *, starts: bool) -> None:
    server, since = current.followers[0], len(cluster.sent)
    cluster.isolated = {server}
    if not cluster.run(WAIT_LIMIT_S, lambda: _requests(cluster, server, since)):
        raise NotReachedError("didn't start an election after losing its leader")
    cluster.run(0.005)
    result = cluster.start(server) if starts else cluster.state(server)
    if result.is_leader and AppendEntriesRequest not in _requests(cluster, server, since):
        text = f"returned isLeader=true from {'Start' if starts else 'GetState'}"
        raise _wrong_result(cluster, server, text, "it was a candidate with only its own vote")
    cluster.heal()


def _requests(cluster: LabCluster, server: int, since: int) -> set[type]:
    own = (
        envelope
        for envelope in cluster.sent[since:]
        if envelope.sender == server and envelope.reply_to is None
    )
    return {type(message_in(cluster.dialect, envelope)) for envelope in own}


def _results(cluster: LabCluster, *, starts: bool) -> None:
    """Ask the followers, the leader, a candidate and a deposed leader."""
    _check_candidate(cluster, _check_roles(cluster, starts=starts), starts=starts)
    current = _stable_leadership(cluster)
    cluster.begin()
    cluster.isolated = {current.leader}
    if starts:
        cluster.start(current.leader)
    _check_roles(cluster, starts=starts)
    cluster.heal()
    _check_roles(cluster, starts=starts)
    if starts:
        cluster.commit()


def _start_without_majority(cluster: LabCluster) -> None:
    leader = _stable_leadership(cluster).leader
    cluster.begin()
    cluster.isolated = {leader}
    value = cluster.write(leader)
    if not cluster.run(_START_S, lambda: value in cluster.applied.started):
        count = len(cluster.events)
        cluster.run(WAIT_LIMIT_S / 2)  # If a deadlock is the cause, the driver names it.
        del cluster.events[count:]
        text = (
            f"didn't return from Start within {_START_S} s while it was cut off from its followers"
        )
        raise _wrong_result(cluster, leader, text, "Start must return without waiting for a commit")
    first = cluster.applied.started.pop(value)
    again = cluster.start(leader, value)
    if again.is_leader and again == first:
        text = f"returned index {again.index} from two Start calls for {value_text(value)}"
        raise _wrong_result(cluster, leader, text, "each call needs its own entry")


# The entries on applyCh


def _expect_everywhere(cluster: LabCluster, current: _Leadership, values: Sequence[int]) -> None:
    """While the leader stays, all servers learn what is committed, without a further command."""

    def missing() -> list[tuple[int, int]]:
        pairs = ((server, value) for value in values for server in cluster.servers)
        return [pair for pair in pairs if not cluster.applied.has(*pair)]

    if not cluster.run(WAIT_LIMIT_S, lambda: not missing()) and current.lasts(cluster):
        server, value = missing()[0]
        if other := next(
            (server for server in cluster.servers if cluster.applied.has(server, value)), 0
        ):
            raise DivergenceError(
                server,
                f"S{server} didn't send {value_text(value)} on applyCh, even though S{other} had applied it "
                f"and the servers stayed connected for {WAIT_LIMIT_S:.0f} s.",
            )
    cluster.commit()


def _slow_reader(cluster: LabCluster) -> None:
    """New entries are committed while earlier ones wait. One follower has a quick reader, for comparison."""
    cluster.commit()
    for delay_s, counts in ((0.15, (6, 3, 3)), (1.1, (4, 2))):
        current = _stable_leadership(cluster)
        cluster.begin()
        cluster.serve(Service(delay_s), current.leader, current.followers[0])
        values = []
        for count in counts:
            values += [cluster.write(current.leader) for _ in range(count)]
            cluster.run(0.22)
        cluster.run(delay_s)
        cluster.serve(Service())
        cluster.run(delay_s)
        _expect_everywhere(cluster, current, _accepted(cluster, values))


def _accepted(cluster: LabCluster, values: Sequence[int]) -> list[int]:
    started = cluster.applied.started
    if not cluster.run(WAIT_LIMIT_S, lambda: all(value in started for value in values)):
        raise NotReachedError("didn't return from Start")
    return [value for value in values if started[value].is_leader]


def _concurrent_starts(cluster: LabCluster) -> None:
    for _ in range(2):
        current = _stable_leadership(cluster)
        cluster.begin()
        values = _accepted(cluster, cluster.write_together(current.leader, 6))
        promised: dict[tuple[int, int], int] = {}
        for started_entry in (cluster.applied.started[value] for value in values):
            if (
                first := promised.setdefault(
                    (started_entry.term, started_entry.index), started_entry.value
                )
            ) != started_entry.value:
                result = f"returned index {started_entry.index} from Start for {value_text(started_entry.value)}"
                fact = (
                    f"it had already returned that index for {value_text(first)} in the same term"
                )
                raise _wrong_result(cluster, started_entry.server, result, fact)
        _expect_everywhere(cluster, current, values)


def _calls_during_step_down(cluster: LabCluster) -> None:
    """The first request of the next leader arrives between any two locks of Start and GetState."""
    old = _stable_leadership(cluster)
    cluster.isolated = {old.leader}
    new = _stable_leadership(cluster)
    cluster.begin()
    cluster.isolated = set()

    def route(envelope: Envelope) -> MessageTreatment:
        if old.leader not in (envelope.sender, envelope.receiver):
            return MessageTreatment.DELIVER
        if (envelope.sender, envelope.reply_to) == (new.leader, None):
            return MessageTreatment.HOLD
        return MessageTreatment.DROP

    cluster.route = route
    if not cluster.run(WAIT_LIMIT_S, lambda: cluster.held):
        raise NotReachedError("didn't keep a stable leader when run as a cluster")
    count = len(cluster.seen)
    values = cluster.write_together(old.leader, 1)
    cluster.deliver(cluster.held[0])
    _accepted(cluster, values)
    for event in cluster.seen[count:]:
        if (
            isinstance(event, Started | StateReturned)
            and event.is_leader
            and event.term == new.term
        ):
            method = "Start" if isinstance(event, Started) else "GetState"
            result = (
                f"returned term {event.term} and isLeader=true from {method} while stepping down"
            )
            raise _wrong_result(
                cluster, event.server, result, f"S{new.leader} was the leader in that term"
            )
    for request in cluster.held:
        cluster.deliver(request)
    cluster.heal()
    cluster.commit()


def _calls_from_reader(cluster: LabCluster) -> None:
    current = _stable_leadership(cluster)
    cluster.begin()
    for server in cluster.servers:
        writes = tuple(cluster.new_value() for _ in range(3))
        cluster.serve(Service(0.002, gets_state=True, writes=writes), server)
    values = [cluster.write(current.leader) for _ in range(5)]
    _expect_everywhere(cluster, current, _accepted(cluster, values))


def _restart(cluster: LabCluster) -> None:
    """Without a snapshot, a service needs all entries again."""
    cluster.commit(3)
    cluster.begin()
    for server in cluster.servers:
        cluster.restart(server)
    cluster.commit()


def _run_as_service(script: Callable[[LabCluster], None], cluster: LabCluster) -> None:
    try:
        script(cluster)
    except ApplyError as error:
        error.rule = error.rule or "apply"
        raise


def _case(
    id_: str, title: str, rule: str, script: Callable[[LabCluster], None], *explanations: str
) -> CheckCase:
    """Return a case. A fault in one of the rules ``explanations`` can be the cause of its failure."""
    faults = (
        situation for situation in all_situations() if situation.severity is not Severity.NOTE
    )
    return CheckCase(
        id_,
        title,
        rule,
        Severity.SAFETY,
        LabPart.LOG,
        partial(run_script, partial(_run_as_service, script)),
        frozenset({*RaftPart, Ability.EXACT_TIME}),
        waits=4,
        relies_on=[
            situation.id
            for situation in faults
            if situation.rule in explanations and not situation.harmless_without
        ],
    )


def service_cases(program: Program) -> list[CheckCase]:
    """Return the cases, or none if raftviz cannot play the program's service."""
    return [*_call_cases(), *_reader_cases()] if Ability.SERVICE in program.abilities else []


def _call_cases() -> list[CheckCase]:
    get_state = _case(
        "get-state",
        "GetState is called in each role",
        "current-term",
        partial(_results, starts=False),
        *_RULES_OF_ROLES,
    )
    start = _case(
        "start-results",
        "Start is called in each role",
        "take-command",
        partial(_results, starts=True),
        *_RULES_OF_ROLES,
        *_RULES_OF_ENTRIES,
        *_RULES_OF_CONFLICTS,
    )
    alone = _case(
        "start-without-majority",
        "Start is called on a leader that can't reach its followers",
        "take-command",
        _start_without_majority,
    )
    return [
        attrs.evolve(get_state, part=LabPart.ELECTIONS, needs=get_state.needs - {RaftPart.ENTRIES}),
        start,
        attrs.evolve(alone, severity=Severity.LIVENESS),
        _case(
            "concurrent-starts",
            "Several goroutines call Start at once",
            "take-command",
            _concurrent_starts,
            *_RULES_OF_ENTRIES,
        ),
        _case(
            "calls-during-step-down",
            "Start and GetState are called while the leader is stepping down",
            "take-command",
            _calls_during_step_down,
            *_RULES_OF_ROLES,
            *_RULES_OF_ENTRIES,
            *_RULES_OF_CONFLICTS,
        ),
    ]


def _reader_cases() -> list[CheckCase]:
    restart = _case(
        "apply-after-restart",
        "The service restarts along with its server",
        "apply",
        _restart,
        "persist-first",
    )
    return [
        _case(
            "slow-reader",
            "The service reads applyCh slowly",
            "apply",
            _slow_reader,
            *_RULES_OF_ENTRIES,
        ),
        _case(
            "calls-from-reader",
            "The applyCh reader calls GetState and Start",
            "apply",
            _calls_from_reader,
            *_RULES_OF_ENTRIES,
        ),
        attrs.evolve(restart, part=LabPart.PERSISTENCE),
    ]
