"""The tooltips of the cluster diagram, for servers, clients, messages, votes and links. They hide what it hides."""

from collections.abc import Iterator

from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.event_words.bug_text import are_figure_2, servers_with, title_of
from raftviz.core.explain.event_words.event_text import (
    ID_FIELDS,
    field_name,
    flight_title,
    is_unused_field,
    lost_words,
    message_field_text,
    message_fields,
    message_title,
)
from raftviz.core.explain.event_words.field_text import log_size
from raftviz.core.explain.event_words.setting_text import differences_at
from raftviz.core.explain.event_words.unknown_values import UNKNOWN, value_or_unknown
from raftviz.core.explain.findings.vote_states import VOTE_STATES, Votes, vote_title, votes_for
from raftviz.core.session import selection
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import Lost
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Flight, HeldFlight, Network
from raftviz.core.sim.partial_state import OF_HOST
from raftviz.core.sim.units import NEVER
from raftviz.raft import messages
from raftviz.raft.addresses import Naming
from raftviz.raft.sentences import Phrase, Text, as_phrase, joined, say
from raftviz.raft.server import Leader
from raftviz.raft.state_machine import command_words, named_command
from raftviz.system.plurals import counted
from raftviz.ui.stage.model.cards.known_commits import known_commit
from raftviz.ui.stage.model.cards.waits import shows_saving
from raftviz.ui.stage.model.servers import timer_of
from raftviz.ui.stage.model.state import StageState

HIDDEN_BUG = "A bug is turned on. The lesson will explain it later."

FIELDS_HINT, DROP_HINT = "Click to see its fields", "Drag it off its path to drop it"


def item_lines(state: StageState, time_us: float, picked: selection.Picked) -> str:
    """Return the tooltip of an item. If the item no longer exists, the tooltip is empty."""
    if state.moment.secrecy.hides_cluster:
        return str(_seen_lines(state.moment, picked))
    return visible_text(_all_lines(state, time_us, picked), state)


def message_tip(state: StageState, time_us: float, flight: Flight, *, can_drop: bool) -> str:
    """Return the tooltip of a message that the user can select. It leaves the fields to *Selection*."""
    moment = state.moment
    title = flight_title(flight, moment.naming, is_plain=moment.secrecy.precedes_terms)
    facts = title, _arrival_words(moment, flight, time_us)
    hints = (FIELDS_HINT, DROP_HINT) if can_drop else (FIELDS_HINT,)
    return "\n".join((visible_text(joined("\n", facts), state), *hints))


def item_details(state: StageState, time_us: float, picked: selection.Picked) -> list[str]:
    """Return what a screen reader adds to the painted words of an item, because it cannot open the tooltip."""
    lines = item_lines(state, time_us, picked).splitlines()
    if isinstance(picked, selection.PickedMessage):
        flight, name = state.cluster.flights[picked.flight_id], state.moment.naming.name
        ends = f"from {name(flight.source)} to {name(flight.target)}"
        shows_term = "terms" in state.details and "term" not in flight.unknown
        if shows_term and isinstance(flight.message, messages.ServerMessage):
            ends += f", term {flight.message.term}"
        title = message_title(flight.message, is_plain=state.moment.secrecy.precedes_terms)
        return [f"{title} {ends}", *lines[1:]]
    return lines[1:] if isinstance(picked, selection.PickedServer) else lines


def visible_text(text: Text, state: StageState) -> str:
    """Return a text without the parts that need hidden terms, roles or servers."""
    phrase = as_phrase(text)
    if "terms" not in state.details:
        phrase = phrase.without("terms")
    if "roles" not in state.details:
        phrase = phrase.without("roles")
    return shown_text(phrase, state.moment)


def _all_lines(state: StageState, time_us: float, picked: selection.Picked) -> Text:
    moment, cluster = state.moment, state.cluster
    match picked:
        case selection.PickedServer(id=number) if number in cluster.hosts:
            lines = _server_lines(state, cluster.hosts[number], time_us)
            return joined(
                "\n", (*lines, *(difference.words for difference in differences_at(moment, number)))
            )
        case selection.PickedClient(id=address) if (
            address in cluster.clients and not moment.secrecy.hides_clients
        ):
            return joined("\n", _client_lines(cluster.clients[address], moment.naming))
        case selection.PickedMessage(flight_id=number):
            return joined("\n", _flight_lines(moment, number, time_us))
        case selection.PickedLink(source=source, target=target):
            return joined("\n", _link_lines(cluster.network, source, target, moment.naming))
        case selection.PickedVote():
            return joined(": ", vote_parts(moment, picked))
    return ""


def _seen_lines(moment: Moment, picked: selection.Picked) -> Text:
    from raftviz.core.explain.event_words.viewpoint_text import seen_server_text  # noqa: PLC0415 - only needed for decisions

    if isinstance(picked, selection.PickedMessage):
        flight = moment.state.flights.get(picked.flight_id)
        return joined("\n", _message_lines(flight, moment)) if flight else ""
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
    heading = "Rules from Figure 2" if on and are_figure_2(on) else "Active bugs"
    if on and moment.network.server_variants:
        yield f"{heading}:"
        yield from (f"{title_of(variant)} (on {servers_with(moment, variant)})" for variant in on)
        return
    yield f"{heading} on all servers:" if on else "No bugs are active"
    yield from map(title_of, on)


def _server_lines(state: StageState, host: Host, time_us: float) -> Iterator[Text]:
    """Yield the lines of a server's tooltip: its role, term, log, timer and unfinished writes."""
    shown = state.servers[host.id - 1]
    yield ", ".join(filter(None, (shown.name, shown.words)))
    if not state.moment.secrecy.hides_cards:
        yield joined(", ", _stored_values(state, host))
    if host.unknown:
        if fields := [field for field in OF_HOST if field in host.unknown]:
            yield f"unknown: {', '.join(fields)}"
        return
    if host.is_up and host.timer_us < NEVER and "timers" in state.details:
        if not isinstance(host.server.role, Leader):
            yield f"election timeout in {_ms_text(host.timer_us - time_us)}"
        elif state.details >= {"heartbeats", "roles"}:
            yield f"next heartbeat in {_ms_text(host.timer_us - time_us)}"
            if timer := timer_of(state.moment, host, state.backdrop.around):
                yield f"next majority check in {_ms_text(timer[1] - time_us)}"
    if host.backlog:
        yield f"{counted(len(host.backlog), 'message')} waiting for the server to resume"
    if host.disk.writes and shows_saving(state, host):
        yield "disk write in progress"


def _stored_values(state: StageState, host: Host) -> Iterator[Text]:
    """Yield the log, the commit index and the vote of a server, unless they are hidden or not recorded."""
    server, unknown = host.server, host.unknown
    if host.status is Status.CRASHED and not unknown:
        yield say("on disk: {size}", size=log_size(host.disk.durable.log))
        return
    if not unknown:
        yield say("log: {size}", size=log_size(server.log))
    elif "log" not in unknown:
        yield f"log up to entry {server.log.last_index}"
    if known_commit(state, host) is not None:
        yield f"commitIndex {server.commit_index}"
    if state.moment.secrecy.shows_votes and "voted_for" not in unknown:
        voted = "voted for {candidate}" if server.voted_for else "hasn't voted"
        yield say(
            voted + "[ in this <term>]", candidate=state.moment.naming.mention(server.voted_for)
        )


def _client_lines(client: Client, naming: Naming) -> Iterator[Text]:
    operation = client.operation
    if "operation" in client.unknown:
        yield say("{client}, a client whose command is unknown", client=naming.mention(client.id))
    elif operation is None:
        yield say(
            "{client}, a client with no command in progress", client=naming.mention(client.id)
        )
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
        yield from _message_lines(flight, moment)
        yield _arrival_words(moment, flight, time_us)
        return
    ending = moment.branch.ending_of(number)
    event = moment.branch[ending].event if ending is not None else None
    if isinstance(event, Lost):
        yield from _message_lines(event.flight, moment)
        yield lost_words(event.flight, event.why, moment.naming)


def _arrival_words(moment: Moment, flight: Flight, time_us: float) -> str:
    """If it is known when a message in flight arrives, return a text with this time."""
    if isinstance(flight, HeldFlight):
        return "held until you release, deliver, or drop it"
    if flight.lost_why == "untold":
        return "the recording doesn't show whether it arrives"
    if flight.lost_us is not None and not moment.secrecy.hides_conclusions:
        return f"will be lost in {_ms_text(flight.lost_us - time_us)}"
    return f"arrives in {_ms_text(flight.arrives_us - time_us)}"


def _message_lines(flight: Flight, moment: Moment) -> Iterator[Text]:
    from raftviz.core.reference.rulebook import differences  # noqa: PLC0415 - not needed at the start

    message, unknown, naming = flight.message, flight.unknown, moment.naming
    yield flight_title(flight, naming, is_plain=moment.secrecy.precedes_terms)
    if isinstance(message, messages.ClientRequest):
        yield f"command {value_or_unknown(flight, 'command', command_words(message.command.text))}"
        return
    for field in message_fields(message):
        if _is_hidden(field, moment):
            continue
        if field in unknown:
            yield f"{field} {UNKNOWN}"
        elif not is_unused_field(message, field):
            value = _value(field, getattr(message, field), naming)
            is_marked = field in differences.EXTRA_FIELDS and not moment.secrecy.precedes_terms
            mark = f" ({differences.EXTRA_MARK})" if is_marked else ""
            yield Phrase((field_name(field), " ", value, mark))


def _is_hidden(field: str, moment: Moment) -> bool:
    """Return whether a field of a message would tell a role, a commit or a comparison that an author hides."""
    if field.startswith(("leader", "candidate")) and not moment.secrecy.shows("roles"):
        return True
    if field in ID_FIELDS and moment.secrecy.precedes_terms:
        return True
    if field.startswith(("prev_log", "last_log")):
        return not moment.secrecy.may_add("log_checks")
    return field == "leader_commit" and not moment.secrecy.shows_sent_commits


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
    yield f"one-way latency {low / 1000:g} to {high / 1000:g} ms"
    if loss := network.quality_of(source, target).loss:
        yield f"loses {loss:.0%} of messages"


def _ms_text(us: float) -> str:
    return f"{max(0.0, us) / 1000:.1f} ms"
