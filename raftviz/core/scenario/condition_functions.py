"""The functions that a condition can call, such as ``crashed(S1)``."""

from collections.abc import Callable, Mapping

import attrs

from raftviz.core.properties.properties import PROPERTIES
from raftviz.core.scenario import raft_facts as facts
from raftviz.core.scenario.condition_names import is_violated, votes_of
from raftviz.core.scenario.tokens import MESSAGE_KINDS
from raftviz.core.scenario.value_types import (
    COMMAND,
    ENTRY,
    NUMBER,
    SERVER,
    SWITCH,
    TEXT,
    ValueType,
    one_of,
)
from raftviz.core.sim.actions.targets import is_of_kind, leader_of
from raftviz.core.sim.actions.types import BY_WORD, CHANGEABLE
from raftviz.core.sim.branch_statistics import BranchStatisticsCache
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.server_fields import SERVER_FIELDS
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.state_view import StateView, Value
from raftviz.core.sim.units import in_ms
from raftviz.raft.cluster import READS
from raftviz.raft.messages import entries_of
from raftviz.raft.variants import VARIANTS


def _status_is(status: Status) -> Callable[[StateView, Host | None], Value]:
    return lambda _, host: (
        host is not None and host.status is status and "status" not in host.unknown
    )


def _committed(scene: StateView, command: Value) -> Value:
    branch, count = scene.place
    return branch.committed(count).has_command(str(command))


def _holders(cache: BranchStatisticsCache, scene: StateView, command: Value) -> Value:
    return sum(cache.logs(scene).contains(host, str(command)) for host in scene.hosts.values())


def _act_times(cache: BranchStatisticsCache, scene: StateView, word: Value) -> list[int]:
    """Return the times at which an action was performed. ``word`` is its first word, such as ``crash``."""
    return cache.statistics(scene).acts.get(str(word), [])


def _was_done(cache: BranchStatisticsCache, scene: StateView, word: Value) -> Value:
    return len(_act_times(cache, scene, word))


def _time_since(cache: BranchStatisticsCache, scene: StateView, word: Value) -> Value:
    times = _act_times(cache, scene, word)
    return in_ms(scene.time_us - times[-1]) if times else None


def _in_flight(scene: StateView, kind: Value) -> Value:
    return sum(is_of_kind(flight.message, str(kind)) for flight in scene.flights.values())


def _requests_with_entries(scene: StateView, host: Host | None) -> Value:
    if host is None:
        return None
    messages = (flight.message for flight in scene.flights.values() if flight.target == host.id)
    return len({entries[0].index for entries in map(entries_of, messages) if entries})


def _has(
    cache: BranchStatisticsCache, scene: StateView, host: Host | None, command: Value
) -> Value:
    return host is not None and cache.logs(scene).contains(host, str(command))


def _holds_value(_: StateView, host: Host | None, key: Value) -> Value:
    if host is None or not host.is_up:
        return None
    return host.server.replica.machine.values.get(str(key))


def _log_term(_: StateView, host: Host | None, index: Value) -> Value:
    if host is None or not isinstance(index, int) or index < 1:
        return None
    log = host.server.log
    return log.term_at(index) if index <= log.last_index else None


def _voted(_: StateView, voter: Host | None, candidate: Host | None) -> Value:
    return voter is not None and candidate is not None and voter.server.voted_for == candidate.id


def _refusals(cache: BranchStatisticsCache, scene: StateView, host: Host | None) -> Value:
    return cache.statistics(scene).refusals[host.id] if host else None


def _seen_by_leader(which: str) -> Callable[[StateView, Host | None], Value]:
    def ask(scene: StateView, host: Host | None) -> Value:
        leader = leader_of(scene.hosts)
        if host is None or leader is None:
            return None
        found: Value = SERVER_FIELDS[which].value_in(leader).get(host.id)
        return found

    return ask


def _prev_index(scene: StateView, host: Host | None) -> Value:
    following = _seen_by_leader("next_index")(scene, host)
    return following - 1 if isinstance(following, int) else None


def _acknowledged(scene: StateView, index: Value) -> Value:
    """Return how many followers have confirmed to the leader that they store the entry at ``index``."""
    leader = leader_of(scene.hosts)
    if leader is None or not isinstance(index, int):
        return None
    known = SERVER_FIELDS["match_index"].value_in(leader)
    return sum(matched >= index for server, matched in known.items() if server != leader.id)


def _durable(_: StateView, host: Host | None) -> Value:
    if host is None:
        return False
    disk, server = host.disk.durable, host.server
    return (
        disk.current_term == server.current_term
        and disk.voted_for == server.voted_for
        and disk.log == server.log
    )


def _overwritten(cache: BranchStatisticsCache, scene: StateView, disks: Value) -> Value:
    if not isinstance(disks, int) or disks < 1:
        return None
    return cache.statistics(scene).overwritten[disks]


def _reaches(scene: StateView, host: Host | None, other: Host | None) -> Value:
    return host is not None and other is not None and not scene.network.is_cut(host.id, other.id)


def _servers_in(scene: StateView, typed: Value) -> Value:
    sites = scene.network.sites
    site = sites.find(str(typed))
    return len(sites.servers_in(site)) if site else None


def _disk_time(scene: StateView, host: Host | None) -> Value:
    return host and in_ms(settings_of(scene.settings, scene.network, host.id).disk_us[1])


def _clock_speed(scene: StateView, host: Host | None) -> Value:
    return host and round(100 * settings_of(scene.settings, scene.network, host.id).clock, 6)


def _option(scene: StateView, option: Value) -> Value:
    """Return the current value of an option of the cluster."""
    value: Value = getattr(scene.network.current_options(scene.settings.options), str(option))
    return value


@attrs.frozen
class Function:
    """A function that conditions can call, such as ``crashed(S1)``, with a description.

    ``result`` and ``arguments`` are the types of its result and its arguments. None means any type. If
    ``takes`` contains words, the argument must be one of these words. Quotation marks around the word
    are optional. ``results`` contains the words for which the result has another type.
    If ``needs_cache`` is True, the first parameter of ``call`` is a ``BranchStatisticsCache``.
    """

    call: Callable[..., Value]
    example: str
    meaning: str
    result: ValueType = NUMBER
    arguments: tuple[ValueType | None, ...] = (SERVER,)
    takes: tuple[str, ...] = ()
    results: Mapping[str, ValueType] = attrs.field(factory=dict)
    needs_cache: bool = False


FUNCTIONS: dict[str, Function] = {
    "crashed": Function(
        _status_is(Status.CRASHED), "crashed(S1)", "whether S1 is down after a crash", SWITCH
    ),
    "paused": Function(_status_is(Status.PAUSED), "paused(S1)", "whether S1 is paused", SWITCH),
    "up": Function(_status_is(Status.UP), "up(S1)", "whether S1 is running", SWITCH),
    "votes": Function(votes_of, "votes(S3)", "how many votes S3 has received as a candidate"),
    "refusals": Function(
        _refusals,
        "refusals(S3)",
        "how many “no” votes S3 has received because of its log (in a lesson, during this step)",
        needs_cache=True,
    ),
    "voted": Function(
        _voted,
        "voted(S2, S3)",
        "whether S2 voted for S3 in its current term",
        SWITCH,
        (SERVER, SERVER),
    ),
    "up_to_date": Function(
        facts.is_up_to_date,
        "up_to_date(S2, S3)",
        "whether S2's log is at least as up-to-date as S3's",
        SWITCH,
        (SERVER, SERVER),
    ),
    "would_vote": Function(
        facts.would_vote,
        "would_vote(S2, S3)",
        "whether S2 would vote for S3 in a new term (both must be running and able to reach each other)",
        SWITCH,
        (SERVER, SERVER),
    ),
    "can_win": Function(
        facts.can_win, "can_win(S3)", "whether a majority would vote for S3 in a new term", SWITCH
    ),
    "reaches_majority": Function(
        facts.reaches_majority,
        "reaches_majority(S1)",
        "whether S1 and the running servers it can reach form a majority",
        SWITCH,
    ),
    "can_commit": Function(
        facts.can_commit,
        "can_commit(S1)",
        "whether S1 is a leader and a majority would accept its entries",
        SWITCH,
    ),
    "entry": Function(
        facts.entry_at,
        "entry(S2, 3)",
        "entry 3 in S2's log, if there is one",
        ENTRY,
        (SERVER, NUMBER),
    ),
    "committed": Function(
        _committed,
        'committed("x=1")',
        "whether an entry with this command is committed",
        SWITCH,
        (COMMAND,),
    ),
    "copies": Function(
        _holders,
        'copies("x=1")',
        "how many servers have this command in their log",
        arguments=(COMMAND,),
        needs_cache=True,
    ),
    "has": Function(
        _has,
        'has(S2, "x=1")',
        "whether this command is in S2's log",
        SWITCH,
        (SERVER, COMMAND),
        needs_cache=True,
    ),
    "term_at": Function(
        _log_term,
        "term_at(S2, 3)",
        "the term of entry 3 in S2's log",
        arguments=(SERVER, NUMBER),
    ),
    "value": Function(
        _holds_value,
        'value(S2, "x")',
        'the value of x in S2\'s state machine, as text such as "1"',
        TEXT,
        (SERVER, None),
    ),
    "received": Function(
        lambda scene, text: any(
            client.last_result == str(text) for client in scene.clients.values()
        ),
        'received("15")',
        "whether any client's most recent result is this text",
        SWITCH,
        (None,),
    ),
    "next_index": Function(
        _seen_by_leader("next_index"),
        "next_index(S2)",
        "the index of the next entry the leader will send to S2",
    ),
    "prev_index": Function(
        _prev_index,
        "prev_index(S2)",
        "the index of the previous entry in the leader's next request to S2",
    ),
    "match_index": Function(
        _seen_by_leader("match_index"),
        "match_index(S2)",
        "the highest index where the leader knows S2's log matches its own",
    ),
    "acknowledged": Function(
        _acknowledged,
        "acknowledged(3)",
        "how many followers have acknowledged entry 3 to the leader",
        arguments=(NUMBER,),
    ),
    "durable": Function(
        _durable, "durable(S1)", "whether S1's term, vote, and log are on disk", SWITCH
    ),
    "disk_time": Function(
        _disk_time, "disk_time(S1)", "the maximum time for a write to S1's disk, in ms"
    ),
    "clock_speed": Function(
        _clock_speed,
        "clock_speed(S1)",
        "S1's clock speed as a percentage, not counting drift",
    ),
    "overwritten": Function(
        _overwritten,
        "overwritten(3)",
        "how many commands were once on at least 3 disks at the same time but are now on fewer",
        arguments=(NUMBER,),
        needs_cache=True,
    ),
    "reaches": Function(
        _reaches,
        "reaches(S1, S2)",
        "whether the network can deliver messages from S1 to S2",
        SWITCH,
        (SERVER, SERVER),
    ),
    "servers_in": Function(
        _servers_in,
        'servers_in("Oslo")',
        "how many servers are in this site, including crashed ones",
        arguments=(TEXT,),
    ),
    "in_flight": Function(
        _in_flight,
        "in_flight(RequestVote)",
        "how many messages of this type are in flight",
        takes=MESSAGE_KINDS,
    ),
    "requests_with_entries": Function(
        _requests_with_entries,
        "requests_with_entries(S2)",
        "how many AppendEntries requests are in flight to S2, not counting heartbeats, retries, or duplicates",
    ),
    "did": Function(
        _was_done,
        "did(crash)",
        "how many times this action has happened (in a lesson, during this step)",
        takes=tuple(BY_WORD),
        needs_cache=True,
    ),
    "time_since": Function(
        _time_since,
        "time_since(crash)",
        "the time since this action last happened, in ms",
        takes=tuple(BY_WORD),
        needs_cache=True,
    ),
    "violated": Function(
        is_violated,
        "violated(election_safety)",
        "whether this property has been violated (in a lesson, during this step)",
        SWITCH,
        takes=tuple(raft_property.name for raft_property in PROPERTIES),
    ),
    "plays": Function(
        lambda scene, variant: variant in scene.network.all_variants,
        "plays(no_sessions)",
        "whether at least one server is running with this bug",
        SWITCH,
        takes=tuple(VARIANTS),
    ),
    "option": Function(
        _option,
        "option(pre_vote)",
        'this option\'s current value for all servers, such as True, or "lease" for reads',
        takes=tuple(CHANGEABLE),
        results={
            "pre_vote": SWITCH,
            "check_quorum": SWITCH,
            "campaign": SWITCH,
            "reads": one_of(*READS),
        },
    ),
}
"""The functions that a condition can call, such as ``crashed(S1)``."""
