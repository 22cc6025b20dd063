"""Tell the settings, and the state of the servers, the network and the clients at one moment."""

from collections import Counter
from collections.abc import Iterator

import attrs

from raftviz.core.explain.event_words.bug_text import bug_sentence
from raftviz.core.explain.event_words.event_text import (
    entry_content,
    message_description,
    timer_words,
)
from raftviz.core.explain.event_words.field_text import value_words
from raftviz.core.explain.event_words.setting_text import differences_at
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.server_fields import SERVER_FIELDS
from raftviz.core.sim.server_settings import client_timeout_us, setting_words, settings_of
from raftviz.core.sim.units import NEVER, duration_words, ms_words, span_words
from raftviz.raft.addresses import Naming
from raftviz.raft.cluster import Options
from raftviz.raft.log import Log
from raftviz.raft.messages import RequestVoteResponse
from raftviz.raft.server import Leader, PreCandidate
from raftviz.raft.state_machine import named_command
from raftviz.system.plurals import counted

_MOST_ENTRIES, _MOST_CLIENTS, _MOST_FLIGHTS = 10, 10, 10

_FIELDS = {
    "role": "{}",
    "current_term": "term {}",
    "voted_for": "voted for {}",
    "leader": "follows {}",
    "granted": "has {votes} {}",
    "refused": "refused by {}",
    "commit_index": "commit index {}",
    "machine": "state machine: {}",
    "leader_reads": "pending reads: {}",
    "reads": "pending reads: {}",
    "disk_full": "disk full: {}",
    "writes": "pending disk writes: {}",
}
"""The fields of a server that the text contains unless they are empty, each with its template."""


def setting_lines(moment: Moment) -> list[str]:
    """Return the settings and the bugs at a moment, without those that a recording lacks."""
    history, network, naming = moment.history, moment.network, moment.naming
    settings = history.settings
    own, usual = settings_of(settings, network), Options()
    untold = history.recording.untold if history.recording else frozenset()
    members = settings.configuration.members
    lines = [f"Servers: {naming.names(frozenset(moment.servers))}."]
    if len(members) < len(moment.servers):
        lines.append(f"Initial members: {naming.names(frozenset(members))}.")
    inside = " inside a site" if network.sites else ""
    timing = {
        "election_timeout_us": f"Election timeout: {span_words(own.election_timeout_us)}.",
        "heartbeat_us": f"Heartbeat interval: {ms_words(own.heartbeat_us)}.",
        "disk_us": f"Disk write: {span_words(own.disk_us)}.",
        "client_timeout_us": f"Client timeout: {ms_words(client_timeout_us(settings, network))}.",
        "latency_us": f"Network{inside} (including clients): {value_words('quality', network.quality, naming)}.",
    }
    lines += (
        line for name, line in timing.items() if name not in untold and not network.is_whiteboard
    )
    if load := network.load:
        lines.append(f"Load: {load.rate} writes per second, deadline {ms_words(load.deadline_us)}.")
    if settings.drift:
        lines.append(f"Clocks can run up to {settings.drift:.0%} fast or slow.")
    options = [
        setting_words(field.name, value)
        for field in attrs.fields(Options)
        if field.init
        and field.name != "no_op"
        and (value := getattr(own.options, field.name)) != getattr(usual, field.name)
    ]
    if options:
        lines.append(f"Options: {', '.join(options)}.")
    if not own.options.no_op:
        lines.append("A new leader doesn't append a no-op.")
    for server in moment.servers:
        if found := [it.words for it in differences_at(moment, server) if not it.is_bug]:
            lines.append(f"{naming.name(server)} is set up differently: {'; '.join(found)}.")
    if bugs := bug_sentence(moment):
        lines.append(bugs)
    elif not history.is_recording:
        lines.append("No bugs are enabled.")
    return lines


def state_lines(moment: Moment) -> list[str]:
    """Return the state of the servers, their logs, the network and the clients."""
    state = moment.state
    clients = sorted(state.own_clients.values(), key=lambda client: client.operation is None)
    known = [client for client in clients if "operation" not in client.unknown]
    return [
        *(_server_line(host, moment) for host in state.hosts.values()),
        *_log_lines(moment),
        *_network_lines(moment),
        *_limited([*_flight_lines(moment)], _MOST_FLIGHTS),
        *_limited([_client_line(client, moment) for client in known], _MOST_CLIENTS),
    ]


def _limited(lines: list[str], most: int) -> list[str]:
    if len(lines) <= most:
        return lines
    return [*lines[:most], f"({counted(len(lines) - most, 'similar line')} left out)"]


def _from_now(time_us: int, moment: Moment) -> str:
    return f"in {duration_words(time_us - moment.time_us)}"


def _server_line(host: Host, moment: Moment) -> str:
    naming, server = moment.naming, host.server
    parts = [] if host.is_up or "status" in host.unknown else [host.status_word]
    names, votes = [*_FIELDS], "pre-votes" if isinstance(server.role, PreCandidate) else "votes"
    if host.status is CRASHED:
        parts.append("lost everything that wasn't on disk")
        names = []
        if "durable" not in host.unknown:
            disk = host.disk.durable
            parts.append(f"term {disk.current_term}")
            parts += [f"voted for {naming.name(disk.voted_for)}"] if disk.voted_for else []
    for name in names:
        field = SERVER_FIELDS[name]
        value = field.value_in(host)
        if field.is_known(host) and (value or name == "commit_index"):
            parts.append(_FIELDS[name].format(value_words(name, value, naming), votes=votes))
    if (
        host.is_up
        and isinstance(server.role, Leader)
        and SERVER_FIELDS["match_index"].is_known(host)
    ):
        matches = sorted(server.role.match_index.items())
        parts += (
            [f"matchIndex {' '.join(f'{naming.name(to)}={index}' for to, index in matches)}"]
            if matches
            else []
        )
    has_timer = host.is_up and "timer" not in host.unknown and not moment.network.is_whiteboard
    if has_timer and moment.time_us <= host.timer_us < NEVER:
        age = duration_words(moment.time_us - host.timer_from_us)
        parts.append(
            f"{timer_words(host)} set {age} ago, expires {_from_now(host.timer_us, moment)}"
        )
    return f"{naming.name(host.id)}: {', '.join(parts) or 'unknown'}."


def _log_lines(moment: Moment) -> Iterator[str]:
    owners: dict[str, set[int]] = {}
    for host in moment.state.hosts.values():
        is_crashed = host.status is CRASHED
        if host.unknown.isdisjoint(("durable" if is_crashed else "log", "entries")):
            log = host.disk.durable.log if is_crashed else host.server.log
            owners.setdefault(_log_words(log, moment.naming), set()).add(host.id)
    for words, servers in owners.items():
        yield f"Log on {moment.naming.names(frozenset(servers))}: {words}."


def _log_words(log: Log, naming: Naming) -> str:
    first = max(log.snapshot_index, log.last_index - _MOST_ENTRIES) + 1
    parts = [f"snapshot up to entry {log.snapshot_index}"] if log.snapshot_index else []
    if first > log.snapshot_index + 1:
        parts.append(f"entries up to {first - 1} left out")
    parts += (
        f"#{entry.index} {entry_content(entry, naming)} (term {entry.term})"
        for entry in log.slice(first, log.last_index)
    )
    return ", ".join(parts) or "empty"


def _network_lines(moment: Moment) -> Iterator[str]:
    network, naming = moment.network, moment.naming
    for site in network.sites:
        state = ", isolated with its clients" if site.name in network.isolated else ""
        yield f"Servers in the site {site.name}{state}: {naming.names(site.servers)}."
    for trip in network.sites.round_trips:
        yield f"Round trip between {trip.one} and {trip.other}: {ms_words(trip.time_us)}."
    if network.groups:
        yield f"Partition: {value_words('groups', network.groups, naming)}."
    targets: dict[int, set[int]] = {}
    for source, target in sorted(network.cuts):
        targets.setdefault(source, set()).add(target)
    for source, cut in targets.items():
        yield f"Cut: from {naming.name(source)} to {naming.names(frozenset(cut))}."
    if not (network.groups or network.cuts or moment.history.is_recording):
        yield "No links are cut."


def _flight_lines(moment: Moment) -> Iterator[str]:
    """Yield the messages in flight. Their fate is not told, because it lies in the future."""
    naming = moment.naming
    targets: dict[str, list[str]] = {}
    for flight in moment.state.flights.values():
        words = message_description(flight.message, flight.unknown)
        if isinstance(flight.message, RequestVoteResponse) and "term" not in flight.unknown:
            words = f"{words} (term {flight.message.term})"
        state = "Held" if isinstance(flight, HeldFlight) else "In flight"
        start = f"{state}: {words} from {naming.name(flight.source)}"
        targets.setdefault(start, []).append(naming.name(flight.target))
    for start, names in targets.items():
        counts = sorted(Counter(names).items())
        receivers = (f"{name} ({times} times)" if times > 1 else name for name, times in counts)
        yield f"{start} to {', '.join(receivers)}."


def _client_line(client: Client, moment: Moment) -> str:
    name, operation = moment.naming.name(client.id), client.operation
    if operation is None:
        result = f" The last response was “{client.last_result}”." if client.last_result else ""
        return f"{name} isn't waiting for anything.{result}"
    request, server = named_command(operation.command.text), moment.naming.name(operation.asked)
    line = f"{name} is waiting for the result of {request}, last sent to {server}."
    if moment.history.is_recording:
        return line
    if operation.waits or client.wake_us >= NEVER:
        return f"{line} {name} won't retry until I say so."
    return f"{line} If there's no response, {name} will retry {_from_now(client.wake_us, moment)}."
