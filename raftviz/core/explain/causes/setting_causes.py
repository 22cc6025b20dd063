"""Find out whether an event happened, or happened at this time, because one server differs from the others."""

from collections.abc import Iterator
from itertools import islice

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.event_words.setting_text import differences_at
from raftviz.core.explain.rule_checks.decision_replay import replay_decision
from raftviz.core.sim.clients.client import DONE
from raftviz.core.sim.events import Applied, Delivered, Lost, TimedOut, Wrote
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.server_settings import SettingDifference
from raftviz.raft import messages
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.sentences import Phrase, say
from raftviz.raft.server import Leader

_RESULTS = {why.WIN_ELECTION, why.LEADER_COMMITS, DONE}
"""These events wait for a series of messages and writes. For other events, only the direct cause counts."""

_MOST_STEPS = 10
"""The maximum length of such a series."""

_Suspect = tuple[int, tuple[str, ...], int]
"""A server, the settings that would have influenced an event, and the event in which they applied."""

_BY_REASON = {
    extensions.ASK_PRE_VOTES: "pre_vote",
    why.START_ELECTION: "pre_vote",
    extensions.LOSE_QUORUM: "check_quorum",
    extensions.READ_WITH_LEASE: "reads",
    extensions.CONFIRM_LEADER: "reads",
    extensions.QUEUE_READ: "reads",
    extensions.DOES_NOT_CAMPAIGN: "campaign",
    why.LEADER_APPENDS: "parallel_write",
}
"""For some reasons, the option that leads to the reason."""


def setting_causes(past: CausalityIndex, number: int) -> list[tuple[Phrase, int]]:
    """Return a sentence for each setting in which a server differs from the others, if it influenced an event.

    Each sentence comes with the action that caused the difference, or with -1.
    """
    history, found = past.history, {}
    for server, settings, event in _suspects(past, number):
        for difference in _differences_before(past, event, server) if server > 0 else ():
            if difference.setting in settings and (server, difference) not in found:
                words = say(
                    "{server} is set up differently: {words}.",
                    server=history.naming.mention(server),
                    words=difference.words,
                )
                found[server, difference] = words, _origin(past, server, difference, event)
    return list(found.values())


def _suspects(past: CausalityIndex, number: int) -> Iterator[_Suspect]:
    record = past.branch[number]
    before, after, me = record.before, record.after, record.part
    if isinstance(before, Host) and isinstance(after, Host):
        options = (_BY_REASON.get(because.reason, "") for because in record.because)
        yield me, (*options, *effective_bugs(past, number)), number
        if isinstance(record.event, TimedOut) and not isinstance(before.server.role, Leader):
            yield from _silent_leader(past, number, before)
    if isinstance(record.event, Lost):
        if record.event.why == "loss":
            flight = record.event.flight
            yield from ((end, ("loss",), flight.cause) for end in (flight.source, flight.target))
        return
    reasons = {because.reason for because in record.because}
    for step in islice(_chain(past, number), _MOST_STEPS if reasons & _RESULTS else 2):
        earlier = past.branch[step]
        # A timer explains who wins an election, but not everything that the leader does afterwards.
        if step == number or why.WIN_ELECTION in reasons or type(earlier.event) is not TimedOut:
            yield from _delays(earlier)


def _chain(past: CausalityIndex, number: int) -> Iterator[int]:
    """Yield an event and its direct causes, back to the timer or the request with which they began."""
    while True:
        record = past.branch[number]
        yield number
        event = record.event
        is_request = isinstance(event, Delivered) and isinstance(
            event.flight.message, messages.ClientRequest
        )
        if record.cause < 0 or is_request or isinstance(event, TimedOut):
            return
        number = record.cause


def _delays(record: Record) -> Iterator[_Suspect]:
    """Yield the settings that determined the time between the direct cause of an event and this event."""
    before, began = record.before, max(0, record.cause)
    match record.event:
        case Wrote(server=server):
            yield server, ("disk_us",), began
        case Applied(server=server):
            yield server, ("apply_us",), began
        case Delivered(flight=flight) if min(flight.source, flight.target) > 0:
            yield from ((end, ("latency_us",), began) for end in (flight.source, flight.target))
        case TimedOut(server=server) if isinstance(before, Host):
            leads = isinstance(before.server.role, Leader)
            yield server, ("heartbeat_us" if leads else "election_timeout_us", "clock"), began + 1


def _silent_leader(past: CausalityIndex, number: int, follower: Host) -> Iterator[_Suspect]:
    """If a running leader sent no heartbeat in time, yield the settings that can be the reason."""
    leader = follower.server.leader_id
    if leader in past.history.servers_at(past.branch, number):
        host = past.history.host_at(past.branch, leader, number)
        if host.is_up and isinstance(host.server.role, Leader):
            if host.timer_from_us <= follower.timer_from_us:
                yield leader, ("heartbeat_us", "clock"), number
            else:
                yield from ((end, ("latency_us", "loss"), number) for end in (leader, follower.id))


def effective_bugs(past: CausalityIndex, number: int) -> list[str]:
    """Return the bugs that would change a decision of this event, if the server has them."""
    moment = Moment(past.history, past.branch, number + 1, past.branch[number].time_us)
    replay = replay_decision(moment) if moment.variants else None
    if replay is None:
        return []
    from raftviz.raft.variants import variant_named  # noqa: PLC0415 - slow to import, and rarely needed

    changed = {call.name for call in replay.calls if call.result != call.expected}
    return [name for name in moment.variants if variant_named(name).changed_rules & changed]


def _differences_before(
    past: CausalityIndex, event: int, server: int
) -> tuple[SettingDifference, ...]:
    moment = Moment(past.history, past.branch, event, past.branch.time_at(max(0, event)))
    return differences_at(moment, server)


def _origin(past: CausalityIndex, server: int, difference: SettingDifference, before: int) -> int:
    """Return the action since which a server has a difference, or -1."""
    for event, _ in past.facts.backwards("network", before):
        if difference not in _differences_before(past, event, server):
            return event
    return -1
