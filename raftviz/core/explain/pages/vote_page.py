"""Build the explanation page of a vote or a pre-vote: the request, the decision and its effect."""

from collections.abc import Iterable, Iterator

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.event_causes import causes_of
from raftviz.core.explain.pages.message_page import endings_of, links_from
from raftviz.core.explain.pages.page import ExplanationPage, PageLink, ReasonText, link_to_event
from raftviz.core.explain.vote_states import vote_title
from raftviz.core.session.selection import PickedServer, PickedVote
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import Flight
from raftviz.raft import messages
from raftviz.raft.extensions.reasons import IGNORE_VOTE_REQUEST
from raftviz.raft.sentences import Text, say


def vote_page(
    causality: CausalityIndex, moment: Moment, vote: PickedVote
) -> ExplanationPage | None:
    """Build the explanation page of a vote or a pre-vote.

    If the candidate did not ask for votes in this term, return None.
    """
    began = _candidacy(causality, moment, vote)
    if began is None:
        return None
    if vote.voter == vote.candidate:
        return _own_vote(causality, moment, vote, began)
    events = _VoteEvents(causality, moment, vote, began)
    decided = events.decided
    event = max(events.ends(events.asked), default=began) if decided is None else decided
    told = moment.branch[decided].because if decided is not None else ()
    return ExplanationPage(
        vote,
        say(
            "{vote_title}[ in <term> {term}]",
            vote_title=vote_title(vote, moment.naming),
            term=vote.term,
        ),
        events.about(),
        tuple(ReasonText.of(because) for because in told),
        tuple(events.causes()),
        tuple(events.effects()),
        event,
        frozenset({vote, PickedServer(vote.candidate), PickedServer(vote.voter)}),
    )


def _candidacy(causality: CausalityIndex, moment: Moment, vote: PickedVote) -> int | None:
    """Return the event in which the candidate started the election.

    For a pre-vote, return the last event in which the server asked for pre-votes.
    """
    # A server can ask for pre-votes several times in the same term. So for a pre-vote, ignore
    # events after the displayed time. A server enters each term only once, so for a vote, search
    # the whole branch.
    key, end = ("pre_asked", moment.count) if vote.is_pre_vote else ("term", len(moment.branch))
    for event, term in causality.facts.backwards((key, vote.candidate), end):
        if term == vote.term:
            return event
    return None


def _own_vote(
    causality: CausalityIndex, moment: Moment, vote: PickedVote, began: int
) -> ExplanationPage:
    record = moment.branch[began]
    return ExplanationPage(
        vote,
        say(
            "{vote_title}[ in <term> {term}]",
            vote_title=vote_title(vote, moment.naming),
            term=vote.term,
        ),
        f"A {'server' if vote.is_pre_vote else 'candidate'} always votes for itself.",
        tuple(ReasonText.of(because) for because in record.because),
        (link_to_event(moment.branch, began, history=moment.history),),
        tuple(
            link_to_event(moment.branch, event, "", moment.count, history=moment.history)
            for event in causality.effects(began)
            if moment.branch[event].part == vote.voter
        ),
        began,
        frozenset({vote, PickedServer(vote.voter)}),
    )


class _VoteEvents:
    """Finds the events of one vote: the requests, the decision of the voter and the responses."""

    def __init__(
        self, causality: CausalityIndex, moment: Moment, vote: PickedVote, began: int
    ) -> None:
        self.causality, self.moment, self.vote, self.began = causality, moment, vote, began
        self.request = "pre-vote request" if vote.is_pre_vote else "vote request"
        candidate, voter = vote.candidate, vote.voter
        kind = messages.PreVoteRequest if vote.is_pre_vote else messages.RequestVoteRequest
        asked = self._sent_after(began, kind, candidate, voter)
        self.asked = [flight for flight in asked if getattr(flight.message, "term", 0) == vote.term]
        self.decided = self._decision()
        self.answers: list[Flight] = []
        if self.decided is not None:
            response = (
                messages.PreVoteResponse if vote.is_pre_vote else messages.RequestVoteResponse
            )
            self.answers = self._sent_after(self.decided, response, voter, candidate)
        # The voter can also ignore a request, because it believes that a leader is working (§6).
        self.is_ignored = self.decided is not None and any(
            because.reason is IGNORE_VOTE_REQUEST for because in moment.branch[self.decided].because
        )

    def _sent_after(self, event: int, kind: type, source: int, target: int) -> list[Flight]:
        """Return the messages that a server sent in an event or because of it.

        A server sends requests and responses only after its own vote is on its disk, in a later event.
        """
        return [
            flight
            for sent in (event, *self.causality.effects(event))
            for flight in self.causality.branch[sent].flights
            if isinstance(flight.message, kind)
            and (flight.source, flight.target) == (source, target)
        ]

    def _decision(self) -> int | None:
        """Return the event in which the voter granted or rejected the vote, or None."""
        for event in self.ends(self.asked):
            ended = self.causality.branch[event].event
            if isinstance(ended, Delivered) and not ended.waits:
                return event
        return None

    def ends(self, flights: Iterable[Flight]) -> list[int]:
        """Return the events in which these messages arrived or were lost."""
        return [event for flight in flights for event in endings_of(self.causality, flight)]

    def _is_lost(self, flights: Iterable[Flight]) -> list[bool]:
        """For each message that has arrived or was lost at the selected time, return whether it was lost."""
        branch, count = self.moment.branch, self.moment.count
        return [isinstance(branch[e].event, Lost) for e in self.ends(flights) if e < count]

    def about(self) -> Text:
        """Return the state of the vote in one or two sentences."""
        voter, request = self.moment.naming.mention(self.vote.voter), self.request
        if self.decided is None or self.decided >= self.moment.count:
            if any(self._is_lost(self.asked)):
                return f"The {request} was lost."
            return say(
                "At the selected time, {voter} has not responded to the {request}.",
                voter=voter,
                request=request,
            )
        if self.is_ignored:
            return say(
                "{voter} ignored the {request}, so it sent no response.",
                voter=voter,
                request=request,
            )
        granted = bool(self.answers) and getattr(self.answers[0].message, "vote_granted", False)
        ends = self._is_lost(self.answers)
        state = "has not arrived yet"
        if ends:
            state = "was lost" if ends[0] else "has arrived"
        return say(
            "{voter} {granted} the {request}. The response {state}.",
            voter=voter,
            granted="granted" if granted else "rejected",
            request=request,
            state=state,
        )

    def causes(self) -> Iterator[PageLink]:
        """Yield links to the start of the election, to the request and to the causes of the decision."""
        branch, decided, count = self.moment.branch, self.decided, self.moment.count
        did = "asked for pre-votes" if self.vote.is_pre_vote else "started the election"
        yield link_to_event(
            branch,
            self.began,
            say(
                "{candidate} {did}",
                candidate=self.moment.naming.mention(self.vote.candidate),
                did=did,
            ),
            history=self.moment.history,
        )
        if decided is not None:
            for link in causes_of(self.causality, decided, branch[decided]):
                if link.event >= 0 and link.event not in (self.began, self.asked[0].cause):
                    yield link_to_event(branch, link.event, link.words, history=self.moment.history)
            received = say(
                "{voter} received the {request}",
                voter=self.moment.naming.mention(self.vote.voter),
                request=self.request,
            )
            yield link_to_event(branch, decided, received, count, history=self.moment.history)
        for event in sorted({*self.ends(self.asked)} - {decided}):
            yield link_to_event(branch, event, "", count, history=self.moment.history)

    def effects(self) -> Iterator[PageLink]:
        """Yield links to the arrival of the response and its effects."""
        if self.decided is not None and not self.is_ignored:
            ends, if_none = self.ends(self.answers), "The response has not arrived yet"
            yield from links_from(self.causality, self.moment, ends, if_none)
