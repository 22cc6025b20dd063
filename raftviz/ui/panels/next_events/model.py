"""The events that can happen next, and the action that runs each event.

In a real cluster, any of these events can happen first: the network can delay messages, clocks run
at different speeds, and disks can be slow.
"""

from collections.abc import Callable

import attrs

from raftviz.core.explain.event_text import flight_title, message_words
from raftviz.core.explain.hidden_ideas import shown_text
from raftviz.core.session.selection import Picked, PickedClient, PickedMessage, PickedServer
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import Moment, State
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.members import cluster_at
from raftviz.core.sim.pending_events import PendingEvent, PendingEventKind, pending_events
from raftviz.core.sim.units import NEVER, in_ms
from raftviz.raft.addresses import STANDARD_NAMING, name
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions.rules import may_start_election
from raftviz.raft.sentences import Text, capitalized, say
from raftviz.raft.server import Candidate, Leader
from raftviz.raft.state_machine import command_words
from raftviz.system.immutable import value
from raftviz.system.plurals import counted

NEXT_REQUEST = "{} sends its next request."

WRITE_FAILS = "A disk write of {0} fails. {0} tries again."


@value(eq=False)
class Next:
    """All events that can happen next, sorted by time.

    ``cluster`` contains the initial members and the current options of the cluster.
    """

    state: State
    rows: tuple[PendingEvent, ...]
    cluster: Cluster
    moment: Moment

    def __len__(self) -> int:
        return len(self.rows)

    def only(self, address: int) -> "Next":
        """Return the events that concern one server or client."""
        rows = tuple(row for row in self.rows if row.concerns(address))
        return Next(self.state, rows, self.cluster, self.moment)

    def first(self) -> PendingEvent | None:
        """Return the event that happens next if the user does not choose an event.

        If no event is due, return None.
        """
        return self.rows[0] if self.rows and self.rows[0].due_us < NEVER else None


def what_is_next(moment: Moment) -> Next:
    """Return all events that can happen next at this point of the simulation."""
    state = moment.state
    return Next(state, tuple(pending_events(state)), cluster_at(moment), moment)


# Describe events


def sentence(following: Next, row: PendingEvent) -> str:
    """Describe in one sentence what happens if this event happens now."""
    state = following.state
    if row.flight is not None:
        return _arrival(state, row.flight)
    if row.address < 0:
        return _client(state.clients[row.address])
    options = state.network.current_options(following.cluster.options, row.address)
    cluster = attrs.evolve(following.cluster, options=options)
    words = _KINDS[row.kind].sentence(state.hosts[row.address], cluster)
    return shown_text(words, following.moment)


def _arrival(state: State, flight: Flight) -> str:
    words, source, target = message_words(flight.message), name(flight.source), name(flight.target)
    status = state.hosts[flight.target].status if flight.target > 0 else Status.UP
    if status is Status.CRASHED:
        return f"{capitalized(words)} from {source} is lost because {target} has crashed."
    if status is Status.PAUSED:
        return f"{capitalized(words)} from {source} arrives at {target}. {target} is paused, so it processes the message later."
    return f"{target} receives {words} from {source}."


def _timer(host: Host, cluster: Cluster) -> Text:
    server, term = host.server, host.server.current_term + 1
    if isinstance(server.role, Leader):
        return f"{name(host.id)}'s heartbeat timer expires. {name(host.id)} sends heartbeats."
    if not may_start_election(server, cluster.configuration_of(server)):
        return (
            f"{name(host.id)} times out, but starts no election, because it is not a voting member."
        )
    if not cluster.options.campaign:
        return f"{name(host.id)} times out, but starts no election, because its option “campaign” is off."
    if cluster.options.pre_vote:
        return say(
            "{server} times out and asks who would vote for it[ in <term> {term}].",
            server=name(host.id),
            term=term,
        )
    article = "a new" if isinstance(server.role, Candidate) else "an"
    return say(
        "{server} times out and starts {article} election[ for <term> {term}].",
        server=name(host.id),
        article=article,
        term=term,
    )


def _batch(host: Host, _: Cluster) -> str:
    return f"{name(host.id)} sends its followers the commands that it has collected from clients."


def _apply(host: Host, _: Cluster) -> str:
    return f"{name(host.id)} applies the committed entries up to entry {host.applies[0].index}."


def _write(host: Host, _: Cluster) -> str:
    if host.disk.fails:
        return WRITE_FAILS.format(name(host.id))
    waiting = len(host.disk.writes[0].messages)
    if not waiting:
        return f"{name(host.id)}'s disk finishes a write."
    messages = counted(waiting, "message")
    return f"{name(host.id)}'s disk finishes a write. {name(host.id)} then sends {messages}."


@value(eq=False)
class _Kind:
    """A kind of event on a server: its name, its description and the action that runs it."""

    name: str
    sentence: Callable[[Host, Cluster], Text]
    action: Callable[[int], acts.Action]


_KINDS = {
    PendingEventKind.TIMER: _Kind("timer", _timer, acts.Timeout),
    PendingEventKind.WRITE: _Kind("disk write", _write, acts.FinishWrite),
    PendingEventKind.BATCH: _Kind("batch", _batch, acts.SendBatch),
    PendingEventKind.APPLY: _Kind("state machine", _apply, acts.FinishApply),
}


def _client(client: Client) -> str:
    if client.wake_us > client.next_us:
        return NEXT_REQUEST.format(name(client.id))
    operation = client.operation
    command = f"“{command_words(operation.command.text)}”" if operation else "its request"
    return f"{name(client.id)} has received no response and sends {command} again."


def due_words(row: PendingEvent, time_us: float) -> str:
    """Return a text that says when an event happens, such as “in 3.2 ms” or “now”."""
    if isinstance(row.flight, HeldFlight):
        return "held"
    if row.due_us >= NEVER:
        return "not scheduled"
    left = row.due_us - time_us
    words = "now" if left <= 0 else f"in {in_ms(round(left)):,.1f} ms"
    lost = row.flight is not None and row.flight.lost_us is not None
    return f"lost {words}" if lost else words


def about(row: PendingEvent, *, hides_terms: bool = False) -> str:
    """Return a technical description of an event, such as “RequestVote S1 → S3, term 2”."""
    flight = row.flight
    if flight is not None:
        term = 0 if hides_terms else getattr(flight.message, "term", 0)
        return f"{flight_title(flight, STANDARD_NAMING)}{f', term {term}' if term else ''}"
    kind = f"{_KINDS[row.kind].name} of" if row.address > 0 else "client"
    return f"{kind} {name(row.address)}"


# Actions


def picked(row: PendingEvent) -> Picked:
    """Return the message, server or client that is selected in the diagram when the user selects this event."""
    if row.flight is not None:
        return PickedMessage(row.flight.id)
    return PickedServer(row.address) if row.address > 0 else PickedClient(row.address)


def highlighted_objects(row: PendingEvent) -> frozenset[Picked]:
    """Return the objects to highlight for an event, such as a message and its receiver."""
    if row.flight is None:
        return frozenset({picked(row)})
    target = row.flight.target
    return frozenset({picked(row), PickedServer(target) if target > 0 else PickedClient(target)})


def action_to_run(row: PendingEvent) -> acts.Action:
    """Return the action that makes an event happen now."""
    if row.flight is not None:
        return acts.Deliver(selector_of(row.flight))
    return _KINDS[row.kind].action(row.address) if row.address > 0 else acts.Wake(-row.address)
