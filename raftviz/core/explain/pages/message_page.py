"""The explanation page of a message: its purpose, its cause and its effect."""

from collections.abc import Iterator

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.message_causes import act_words
from raftviz.core.explain.event_text import message_title, message_words
from raftviz.core.explain.outcomes import outcome
from raftviz.core.explain.pages import page
from raftviz.core.session.selection import PickedMessage
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Branch, Moment
from raftviz.core.sim.links.network import Flight
from raftviz.raft import messages
from raftviz.raft.addresses import Naming
from raftviz.raft.phrases import entries_text
from raftviz.raft.sentences import Text, about_message, as_phrase, paragraph, say
from raftviz.raft.state_machine import command_words

_MEANING: dict[type[messages.Message], page.ReasonText] = {
    messages.RequestVoteRequest: page.ReasonText(
        say(
            "A candidate asks for a vote. The request contains the index and the <term> of the "
            "candidate's last log entry, so that the voter can compare the logs."
        ),
        "start-election",
    ),
    messages.RequestVoteResponse: page.ReasonText(
        "A server grants or rejects a candidate's vote request.", "count-votes"
    ),
    messages.PreVoteRequest: page.ReasonText(
        "Before an election, a server asks the other servers whether they would vote for it. If it cannot "
        "win, it starts no election, so it does not disturb a working leader.",
        "ask-pre-votes",
    ),
    messages.PreVoteResponse: page.ReasonText(
        "A server answers whether it would vote for another server. This is not a vote yet.",
        "answer-pre-votes",
    ),
    messages.TimeoutNowRequest: page.ReasonText(
        "A leader hands the leadership to another server. The other server starts an election as soon as "
        "it receives this message.",
        "timeout-now",
    ),
    messages.ReadIndexRequest: page.ReasonText(
        "Before a follower answers a client's read request, it asks the leader for the index of the last "
        "committed entry.",
        "follower-read",
    ),
    messages.ReadIndexResponse: page.ReasonText(
        "The leader sends the index of the last committed entry. When the follower has applied this "
        "entry, it can answer the client's read request.",
        "follower-read",
    ),
    messages.AppendEntriesRequest: page.ReasonText(
        say(
            "A leader sends the log entries that a follower does not have yet. The request also contains "
            "the index and the <term> of the entry before the sent entries."
        ),
        "send-entries",
    ),
    messages.AppendEntriesResponse: page.ReasonText(
        "A follower confirms up to which entry its log matches the leader's log, or it rejects the "
        "request.",
        "count-copies",
    ),
    messages.InstallSnapshotRequest: page.ReasonText(
        "A leader sends a part of its snapshot, because its log no longer contains the entries that "
        "the follower needs.",
        "send-chunks",
    ),
    messages.InstallSnapshotResponse: page.ReasonText(
        "A follower confirms how much of the snapshot it has received.", "store-chunk"
    ),
    messages.ClientRequest: page.ReasonText(
        "A client asks the cluster to execute a command.", "ask-leader"
    ),
    messages.ClientResponse: page.ReasonText(
        "The leader tells the client that its command is committed and executed. The response contains the "
        "result of the command.",
        "answer-committed",
    ),
    messages.NotLeader: page.ReasonText(
        "The server is not the leader. If the server knows the leader, the response names it.",
        "name-leader",
    ),
}

_HEARTBEAT = page.ReasonText(
    "A leader sends heartbeats, so that no other server starts an election.", "heartbeat"
)


_REQUESTS: dict[type[messages.Message], str] = {
    messages.RequestVoteRequest: "asks {target} to vote for {source}[ in <term> {term}]",
    messages.PreVoteRequest: "asks whether {target} would vote for {source}[ in <term> {term}]",
    messages.TimeoutNowRequest: "asks {target} to start an election at once",
    messages.AppendEntriesRequest: "tells {target} that {source} is still the leader",
}
"""What a server asks for with these messages."""


NOT_SENT = "At the selected time, this message has not been sent yet."


def flight_of(branch: Branch, flight_id: int) -> Flight | None:
    """Return the message with this id, without later changes such as a delay.

    If the branch has no message with this id, return None.
    """
    number = flight_id // FLIGHTS_PER_EVENT
    if not 0 <= number < len(branch):
        return None
    return next((f for f in branch[number].flights if f.id == flight_id), None)


def endings_of(causality: CausalityIndex, flight: Flight) -> list[int]:
    """Return the events in which a message arrived or was lost.

    A message to a paused server has two such events: the message arrives and waits, and the server
    receives it after the pause.
    """
    branch = causality.branch
    return [n for n in causality.effects(flight.cause) if branch[n].ended == flight.id]


def message_page(
    causality: CausalityIndex, moment: Moment, picked: PickedMessage
) -> page.ExplanationPage | None:
    """Build the explanation page of a message: why it was sent, and which effects it had."""
    branch = moment.branch
    flight = flight_of(branch, picked.flight_id)
    if flight is None:
        return None
    endings, message = endings_of(causality, flight), flight.message
    is_heartbeat = (
        isinstance(message, messages.AppendEntriesRequest)
        and not message.entries
        and "entries" not in flight.unknown
    )
    return page.ExplanationPage(
        picked,
        message_title(flight, moment.naming),
        _state(moment, flight, endings),
        (_HEARTBEAT if is_heartbeat else _MEANING[type(message)],),
        tuple(_causes(causality, moment, flight)),
        tuple(links_from(causality, moment, endings, "The message has not arrived yet")),
        flight.cause,
        frozenset({picked, page.part_picked(flight.source), page.part_picked(flight.target)}),
        answer=_answer(moment, flight, endings),
    )


def _state(moment: Moment, flight: Flight, endings: list[int]) -> Text:
    if flight.cause >= moment.count:
        return NOT_SENT
    past = [event for event in endings if event < moment.count]
    event = moment.branch[past[-1]].event if past else None
    if isinstance(event, Lost):
        return "This message was lost."
    if isinstance(event, Delivered) and not event.waits:
        return "This message has arrived."
    if isinstance(event, Delivered):
        receiver = moment.naming.mention(flight.target)
        return say(
            "At the selected time, this message waits, because {receiver} is paused.",
            receiver=receiver,
        )
    return "At the selected time, this message is in flight."


def _answer(moment: Moment, flight: Flight, endings: list[int]) -> Text:
    """Return what the message asks for or says, and its effect at the selected time."""
    past = [event for event in endings if event < moment.count]
    came = (
        outcome(moment.branch[past[-1]], moment.naming)
        if past
        else "The message has not arrived yet"
    )
    if as_phrase(came).subject == flight.source:  # This only repeats what the message says.
        came = "The message has arrived"
    return paragraph(_content(flight, moment.naming), say("{effect}.", effect=came))


def _content(flight: Flight, naming: Naming) -> Text:
    """Return what a message asks for or says, as a sentence with the names of both servers."""
    message, source, target = (
        flight.message,
        naming.mention(flight.source),
        naming.mention(flight.target),
    )
    template = _REQUESTS.get(type(message), "")
    words = say(template, source=source, target=target, term=getattr(message, "term", 0))
    match message:
        case (
            messages.RequestVoteResponse(vote_granted=granted)
            | messages.PreVoteResponse(vote_granted=granted)
        ):
            kind = "vote" if isinstance(message, messages.RequestVoteResponse) else "pre-vote"
            words = say(
                "answers the {kind} request of {target} with “{answer}”",
                kind=kind,
                target=target,
                answer="yes" if granted else "no",
            )
        case messages.AppendEntriesRequest(entries=entries) if entries:
            words = say(
                "asks {target} to store {entries}",
                target=target,
                entries=entries_text(entries[0].index, entries[-1].index),
            )
        case messages.AppendEntriesResponse(success=True, match_index=index) if index:
            words = say(
                "confirms that its log matches the log of {target} up to entry {index}",
                target=target,
                index=index,
            )
        case messages.ClientRequest(command=command):
            words = say(
                "asks {target} to execute “{command}”",
                target=target,
                command=command_words(command.text),
            )
    if flight.unknown or not words:
        words = say(
            "sent {message} to {target}",
            message=message_words(message, flight.unknown),
            target=target,
        )
    return say("{source} {words}.", source=source, words=about_message(words, flight.id))


def _causes(causality: CausalityIndex, moment: Moment, flight: Flight) -> Iterator[page.PageLink]:
    branch = moment.branch
    sent = say(
        "{source} sent {message}",
        source=moment.naming.mention(flight.source),
        message=message_words(flight.message),
    )
    yield page.link_to_event(branch, flight.cause, sent, history=moment.history)
    changes = list(causality.facts.backwards(("changed in flight", flight.id), len(branch)))
    for event, _ in reversed(changes):
        yield page.link_to_event(
            branch, event, act_words(branch[event], flight, moment.naming), history=moment.history
        )


def links_from(
    causality: CausalityIndex, moment: Moment, endings: list[int], if_none: str
) -> Iterator[page.PageLink]:
    """Yield links to the events in which messages arrived or were lost, and to the effects of these events.

    If the list ``endings`` is empty, yield only the text ``if_none``.
    """
    branch = moment.branch
    if not endings:
        yield page.PageLink(if_none)
    for event in endings:
        yield page.link_to_event(branch, event, "", moment.count, history=moment.history)
    for event in endings:
        for further in causality.effects(event):
            if not page.is_only_action(branch[further]):
                yield page.link_to_event(branch, further, "", moment.count, history=moment.history)
