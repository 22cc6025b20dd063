"""The tooltips of the cluster diagram, for servers, clients, messages, votes and links."""

from collections.abc import Iterator

from raftviz.core.explain.bug_text import servers_with, title_of
from raftviz.core.explain.event_text import (
    field_name,
    flight_title,
    is_unused_field,
    lost_words,
    message_field_text,
    message_fields,
)
from raftviz.core.explain.field_text import log_size
from raftviz.core.explain.hidden_ideas import shown_text
from raftviz.core.explain.setting_text import differences_at
from raftviz.core.explain.unknown_values import UNKNOWN, value_or_unknown
from raftviz.core.explain.vote_states import VOTE_STATES, Votes, vote_title, votes_for
from raftviz.core.session import selection
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Lost
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Flight, HeldFlight, Network
from raftviz.core.sim.members import role_in_cluster
from raftviz.core.sim.partial_state import OF_HOST
from raftviz.core.sim.units import NEVER
from raftviz.raft import messages
from raftviz.raft.addresses import Naming
from raftviz.raft.quorum import Configuration
from raftviz.raft.sentences import Phrase, Text, joined, say
from raftviz.raft.server import Leader, role_name
from raftviz.raft.state_machine import command_words, named_command
from raftviz.system.plurals import counted

HIDDEN_BUG = "A bug is enabled. The lesson explains it later."


def item_lines(moment: Moment, time_us: float, picked: selection.Picked) -> str:
    """Return the tooltip of an item. If the item no longer exists, the tooltip is empty."""
    if moment.secrecy.viewpoint:
        return str(_seen_lines(moment, picked))
    return shown_text(_all_lines(moment, time_us, picked), moment)


def _all_lines(moment: Moment, time_us: float, picked: selection.Picked) -> Text:
    state = moment.state
    match picked:
        case selection.PickedServer(id=number) if number in state.hosts:
            initial = moment.history.settings.configuration
            lines = server_lines(state.hosts[number], time_us, initial, moment.naming)
            return joined(
                "\n", (*lines, *(difference.words for difference in differences_at(moment, number)))
            )
        case selection.PickedClient(id=address) if address in state.clients:
            return joined("\n", _client_lines(state.clients[address], moment.naming))
        case selection.PickedMessage(flight_id=number):
            return joined("\n", _flight_lines(moment, number, time_us))
        case selection.PickedLink(source=source, target=target):
            return joined("\n", _link_lines(state.network, source, target, moment.naming))
        case selection.PickedVote():
            return joined(": ", vote_parts(moment, picked))
    return ""


def _seen_lines(moment: Moment, picked: selection.Picked) -> Text:
    from raftviz.core.explain.viewpoint_text import seen_server_text  # noqa: PLC0415 - only needed for decisions

    if isinstance(picked, selection.PickedMessage):
        flight = moment.state.flights.get(picked.flight_id)
        return joined("\n", _message_lines(flight, moment.naming)) if flight else ""
    server = selection.server_of(picked)
    return seen_server_text(moment, server) if server else ""


def vote_parts(moment: Moment, vote: selection.PickedVote) -> list[Text]:
    """Return the title of a vote and, during its election, its state."""
    state = moment.state
    candidate = state.hosts[vote.candidate]
    title = say(
        "{vote_title}[ in <term> {term}]",
        vote_title=vote_title(vote, moment.naming),
        term=vote.term,
    )
    if vote not in votes_for(candidate.server, moment.history.settings.cluster):
        return [title]
    return [title, VOTE_STATES[Votes.of(state).of_voter(candidate, vote.voter)]]


def rules_lines(moment: Moment) -> Iterator[str]:
    """Yield the lines of the tooltip that lists the enabled bugs."""
    on = moment.named_variants
    if moment.hides_bug:
        yield HIDDEN_BUG
        return
    if on and moment.network.server_variants:
        yield "Enabled bugs:"
        yield from (f"{title_of(variant)} (on {servers_with(moment, variant)})" for variant in on)
        return
    yield "Enabled bugs, on all servers:" if on else "No bug is enabled"
    yield from map(title_of, on)


def server_lines(
    host: Host, time_us: float, initial: Configuration, naming: Naming
) -> Iterator[Text]:
    """Yield the lines of a server's tooltip: its role, term, log, timer and unfinished writes."""
    server, disk = host.server, host.disk.durable
    if host.unknown:
        yield from _partly_known(host, naming)
        return
    if host.status is Status.CRASHED:
        yield say("{server}, crashed", server=naming.mention(host.id))
        yield say(
            "on disk: {log_size}[, <term> {term}]",
            log_size=log_size(disk.log),
            term=disk.current_term,
        )
        return
    paused = ", paused" if host.status is Status.PAUSED else ""
    yield (
        say(
            "{server}, {role_in_cluster}{paused}[, <term> {term}], commitIndex {commit_index}",
            server=naming.mention(host.id),
            role_in_cluster=role_in_cluster(server, initial),
            paused=paused,
            term=server.current_term,
            commit_index=server.commit_index,
        )
    )
    voted = (
        say("voted for {voted_for}", voted_for=naming.mention(server.voted_for))
        if server.voted_for
        else "has not voted"
    )
    yield say(
        "log: {log_size}, {voted}[ in this <term>]", log_size=log_size(server.log), voted=voted
    )
    if host.is_up and host.timer_us < NEVER:
        what = "next heartbeat" if isinstance(server.role, Leader) else "election timeout"
        yield f"{what} in {_ms_text(host.timer_us - time_us)}"
    if host.backlog:
        wait = "waits" if len(host.backlog) == 1 else "wait"
        yield f"{counted(len(host.backlog), 'message')} {wait} until the server resumes"
    if host.disk.writes:
        yield "a disk write is not finished"


def _partly_known(host: Host, naming: Naming) -> Iterator[Text]:
    """Yield what a recording contains about a server, and which fields are unknown."""
    server, unknown = host.server, host.unknown
    standing = "" if host.is_up else f", {host.status_word}"
    yield say(
        "{server}, {role}{standing}",
        server=naming.mention(host.id),
        role=value_or_unknown(host, "role", role_name(server)),
        standing=standing,
    )
    told: dict[str, Text] = {
        "current_term": say("<term> {term}", term=server.current_term),
        "voted_for": say("voted for {voted_for}", voted_for=naming.mention(server.voted_for))
        if server.voted_for
        else say("has not voted[ in this <term>]"),
        "log": f"log up to entry {server.log.last_index}",
        "commit_index": f"commitIndex {server.commit_index}",
    }
    if words := [said for field, said in told.items() if field not in unknown]:
        yield joined(", ", words)
    if fields := [field for field in OF_HOST if field in unknown]:
        yield f"unknown: {', '.join(fields)}"


def _client_lines(client: Client, naming: Naming) -> Iterator[Text]:
    operation = client.operation
    if "operation" in client.unknown:
        yield say("{client}, a client with an unknown command", client=naming.mention(client.id))
    elif operation is None:
        yield say("{client}, a client without a current command", client=naming.mention(client.id))
    else:
        request = named_command(operation.command.text)
        yield say(
            "{client} sent {request} to {asked}",
            client=naming.mention(client.id),
            request=request,
            asked=naming.mention(operation.asked),
        )
        if operation.attempts > 1:
            yield f"attempt {operation.attempts}"
    if client.answered:
        yield f"{counted(client.answered, 'request')} completed"


def _flight_lines(moment: Moment, number: int, time_us: float) -> Iterator[Text]:
    flight = moment.branch.flights(moment.count).get(number)
    if flight is not None:
        yield from _message_lines(flight, moment.naming)
        if isinstance(flight, HeldFlight):
            yield "held until you release, deliver or drop the message"
        else:
            yield _arrival_words(moment, flight, time_us)
        return
    ending = moment.branch.ending_of(number)
    event = moment.branch[ending].event if ending is not None else None
    if isinstance(event, Lost):
        yield from _message_lines(event.flight, moment.naming)
        yield lost_words(event.flight, event.why, moment.naming)


def _arrival_words(moment: Moment, flight: Flight, time_us: float) -> str:
    """If it is known when a message in flight arrives, return a text with this time."""
    if flight.lost_why == "untold":
        return "the recording does not say whether the message arrives"
    if flight.lost_us is not None and not moment.secrecy.hides_conclusions:
        return f"is lost in {_ms_text(flight.lost_us - time_us)}"
    return f"arrives in {_ms_text(flight.arrives_us - time_us)}"


def _message_lines(flight: Flight, naming: Naming) -> Iterator[Text]:
    message, unknown = flight.message, flight.unknown
    yield flight_title(flight, naming)
    if isinstance(message, messages.ClientRequest):
        yield f"command {value_or_unknown(flight, 'command', command_words(message.command.text))}"
        return
    for field in message_fields(message):
        if field in unknown:
            yield f"{field} {UNKNOWN}"
        elif not is_unused_field(message, field):
            yield Phrase((field_name(field), " ", _value(field, getattr(message, field), naming)))


def _value(field: str, value: object, naming: Naming) -> str:
    if isinstance(value, tuple):
        return f"{len(value)} ({value[0].index}–{value[-1].index})" if value else "none"
    return message_field_text(field, value, naming)


def _link_lines(network: Network, source: int, target: int, naming: Naming) -> Iterator[Text]:
    yield say(
        "Link {source} – {target}", source=naming.mention(source), target=naming.mention(target)
    )
    for sender, other in ((source, target), (target, source)):
        if network.is_cut(sender, other):
            yield say(
                "cut from {sender} to {other}",
                sender=naming.mention(sender),
                other=naming.mention(other),
            )
    if "quality" in network.unknown and (source, target) not in network.links:
        yield "latency unknown"
        return
    low, high = network.quality_of(source, target).latency_us
    yield f"latency {low / 1000:g} to {high / 1000:g} ms"
    if loss := network.quality_of(source, target).loss:
        yield f"loses {loss:.0%} of the messages"


def _ms_text(us: float) -> str:
    return f"{max(0.0, us) / 1000:.1f} ms"
