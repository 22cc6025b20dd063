"""The election that the rows show: who has answered the candidate, and whether it can still win."""

from collections.abc import Iterator, Mapping
from enum import Enum, auto
from functools import partial

import attrs

from raftviz.core.analysis import defeats
from raftviz.core.analysis.election_rules import ElectionRules
from raftviz.core.session.moves import moves_until
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import reachable
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment, Record, State
from raftviz.core.sim.host import Host
from raftviz.raft import reasons as why
from raftviz.raft.extensions.reasons import IGNORE_VOTE_REQUEST
from raftviz.raft.messages import RequestVoteRequest, RequestVoteResponse
from raftviz.raft.server import Candidate, Leader, Server

_IGNORING = IGNORE_VOTE_REQUEST, why.STAY_LEADER

_ANSWERING = (
    why.GRANT_VOTE, why.REFUSE_VOTE_STALE_TERM, why.REFUSE_VOTE_ALREADY_VOTED,
    why.REFUSE_VOTE_LOG_BEHIND, why.REFUSE_VOTE_GOOD_LOG,
)  # fmt: skip


class Prospect(Enum):
    """What can still become of an election."""

    OPEN = auto()
    WON = auto()
    NEXT_TERM = auto()
    """Too many servers have refused, but a higher term can change this."""
    LOG_BEHIND = auto()
    """Too many servers have refused because of the log, so no term helps."""
    UNREACHABLE = auto()
    """The candidate reaches too few servers."""
    UNKNOWN = auto()
    """Too few voters are left, but a changed rule, a crash or a late message may still let the candidate win."""
    REPLACED = auto()
    """The candidate has started another election."""


@attrs.frozen
class VoteAnswer:
    """The answer that a server gave in the event ``number``. ``voter`` is its state before.

    ``explanation`` is the recorded reason. It can be None if a user has decided for the server.
    """

    number: int
    voter: Server
    request: RequestVoteRequest
    is_granted: bool
    explanation: why.Explanation | None
    rules: ElectionRules = attrs.field(eq=False)

    @property
    def reason(self) -> why.Reason | None:
        """The rule that decided."""
        return self.explanation.reason if self.explanation else None

    @property
    def is_ignored(self) -> bool:
        """Whether the server sent no response."""
        return self.reason in _IGNORING

    @property
    def has_better_log(self) -> bool:
        """Whether the log of the candidate is not good enough for the voter."""
        return not self._accepts_log(self.voter)

    def _accepts_log(self, voter: Server) -> bool:
        request = self.request
        return self.rules.accepts_log(voter, request.last_log_index, request.last_log_term)

    @property
    def other_vote(self) -> int:
        """The other candidate for which the server had voted in this term, or 0."""
        return other_vote(self.voter, self.request.candidate_id, self.request.term)

    def is_lost_by(self, voter: Server) -> bool:
        """Whether the voter, in a later state, has lost the vote or the entries that decided this answer."""
        request = self.request
        if self.is_granted or self.reason is why.REFUSE_VOTE_ALREADY_VOTED:
            term = voter.current_term
            return term < request.term or (term == request.term and not voter.voted_for)
        return self.has_better_log and self._accepts_log(voter)


def other_vote(voter: Server, candidate: int, term: int) -> int:
    """Return the other candidate for which a server has voted in a term, or 0."""
    return voter.voted_for if voter.current_term == term and voter.voted_for != candidate else 0


@attrs.frozen
class ShownElection:
    """An election. The request can still reach the servers in ``unasked``, whose answers the candidate lacks."""

    candidate: int
    term: int
    answers: Mapping[int, VoteAnswer]
    prospect: Prospect
    unasked: tuple[int, ...] = ()

    @property
    def is_going_on(self) -> bool:
        """Whether the candidate has a next move."""
        return self.prospect not in (Prospect.WON, Prospect.LOG_BEHIND, Prospect.UNREACHABLE)


def shown_election(moment: Moment) -> ShownElection | None:
    """Return the election of the last move, or else an election whose result is still open."""
    hosts = moment.state.hosts
    led = [host.server.current_term for host in hosts.values() if host.server.leader_id == host.id]
    candidates = {
        (host.id, host.server.current_term)
        for host in hosts.values()
        if isinstance(host.server.role, Candidate)
        and (host.server.current_term > max(led, default=0) or _has_votes_left(moment, host.server))
    }
    for age, move in enumerate(moves_until(moment)):
        for _, record in move.records:
            if (found := _election_of(record)) and (not age or found in candidates):
                return election_at(moment, *found)
        if not candidates:
            return None
    return election_at(moment, *min(candidates)) if candidates else None


def clock_election(moment: Moment, state: State, number: int) -> ShownElection | None:
    """Return the election that the event ``number`` is part of, or else that of the newest candidate.

    ``state`` is that of the moment. A recording has none, because it can lack the values that decide a vote.
    """
    if moment.history.recording:
        return None
    found = _election_of(moment.branch[number]) if 0 <= number < moment.count else None
    hosts = state.hosts.values()
    for host in () if found else hosts:
        term = host.server.current_term
        is_running = type(host.server.role) is Candidate and host.is_up
        if is_running and all(other.server.current_term <= term for other in hosts):
            return election_at(moment, host.id, term)
    return election_at(moment, *found) if found and found[0] in moment.state.hosts else None


def _has_votes_left(moment: Moment, candidate: Server) -> bool:
    """Whether enough servers can still vote for a candidate. After lost votes, a leader does not rule this out."""
    rules, term = ElectionRules.at(moment), candidate.current_term
    hosts = moment.state.hosts.values()
    voters = {host.id for host in hosts if rules.is_free(host.server, candidate.id, term)}
    return rules.can_win(candidate, voters | defeats.votes_in_flight(moment, candidate))


def missing_voters(moment: Moment, election: ShownElection) -> tuple[list[int], list[int]]:
    """Return two lists of servers whose votes the candidate lacks.

    The first are crashed or unreachable, and their votes would still be enough. The second have not
    answered, and would refuse.
    """
    candidate = moment.state.hosts[election.candidate].server
    if not isinstance(candidate.role, Candidate):
        return [], []
    members = moment.history.settings.cluster.configuration_of(candidate)
    voters = {*filter(members.has_vote, moment.state.hosts)}
    refusing = {voter for voter, answer in election.answers.items() if not answer.is_granted}
    possible = defeats.possible_voters(moment, candidate)
    near = {*reachable(moment.state, acts.ReachVoters, candidate.id)}
    absent = (voters & possible) - defeats.possible_voters(moment, candidate, near)
    can_win = ElectionRules.at(moment).can_win(candidate, possible)
    return sorted(absent if can_win else ()), sorted(voters - possible - refusing)


def _election_of(record: Record) -> tuple[int, int] | None:
    """If an event is part of an election, return the candidate and the term."""
    event, before, after = record.event, record.before, record.after
    if not isinstance(before, Host) or not isinstance(after, Host):
        return None
    message = event.flight.message if isinstance(event, Delivered) else None
    if isinstance(message, RequestVoteRequest):
        return message.candidate_id, message.term
    if isinstance(message, RequestVoteResponse) and isinstance(before.server.role, Candidate):
        return before.id, before.server.current_term
    if record.has(why.START_ELECTION, why.RESEND_VOTE_REQUESTS):
        return after.id, after.server.current_term
    return None


def election_at(moment: Moment, candidate: int, term: int) -> ShownElection:
    """Return the state of the election that a server has started in a term."""
    state = moment.state
    answers = {
        voter: answer
        for voter, answer in dict(_answers(moment, candidate, term)).items()
        if voter in state.hosts and not answer.is_lost_by(state.hosts[voter].server)
    }
    server = state.hosts[candidate].server
    role, members = server.role, moment.history.settings.cluster.configuration_of(server)
    if isinstance(role, Leader) and server.current_term == term:
        return ShownElection(candidate, term, answers, Prospect.WON)
    refusing = {voter for voter, answer in answers.items() if not answer.is_granted}
    for_ever = {voter for voter in refusing if answers[voter].has_better_log}
    if not isinstance(role, Candidate):
        return ShownElection(candidate, term, answers, Prospect.NEXT_TERM)
    if server.current_term != term:
        return ShownElection(candidate, term, answers, Prospect.REPLACED)
    near = {*reachable(state, acts.ReachVoters, candidate)}
    unasked = tuple(sorted(filter(members.has_vote, near - role.granted - refusing)))
    can_win = partial(ElectionRules.at(moment).can_win, server)
    if can_win({*role.granted, *unasked, *defeats.votes_in_flight(moment, server)}, refusing):
        prospect = Prospect.OPEN
    elif not defeats.may_predict_defeat(moment) or defeats.may_win_term(moment, server, near):
        prospect = Prospect.UNKNOWN
    elif can_win({candidate, *near} - for_ever):
        prospect = Prospect.NEXT_TERM
    elif defeats.may_gain_by_messages(moment, candidate):
        prospect = Prospect.UNKNOWN
    elif can_win(state.hosts.keys() - for_ever) or defeats.may_win_term(moment, server):
        prospect = Prospect.UNREACHABLE
    else:
        prospect = Prospect.LOG_BEHIND
    return ShownElection(candidate, term, answers, prospect, unasked)


def granting_voters(moment: Moment, candidate: int, term: int) -> frozenset[int]:
    """Return the servers that have voted for a candidate in a term, even if they have lost this vote since."""
    voters = {voter for voter, answer in _answers(moment, candidate, term) if answer.is_granted}
    return frozenset({candidate, *voters} & moment.state.hosts.keys())


def _answers(moment: Moment, candidate: int, term: int) -> Iterator[tuple[int, VoteAnswer]]:
    """Yield the answers to the requests of an election, oldest first, even from before the switch."""
    branch, first, rules = moment.branch, moment.count, ElectionRules.at(moment)
    granting: set[int] = set()
    while first and moment.count - first < _MOST_EVENTS:
        first -= 1
        before = branch[first].before
        if (
            isinstance(before, Host)
            and before.id == candidate
            and before.server.current_term < term
        ):
            break
    for number, record in enumerate(branch.records(first, moment.count), first):
        event, before, after = record.event, record.before, record.after
        if not (isinstance(event, Delivered) and _election_of(record) == (candidate, term)):
            continue
        assert isinstance(before, Host)
        assert isinstance(after, Host)
        if isinstance(request := event.flight.message, RequestVoteRequest) and not event.waits:
            found = record.find(*_ANSWERING) or record.find(*_IGNORING)
            has_voted = (after.server.current_term, after.server.voted_for) == (term, candidate)
            is_granted = found.reason is why.GRANT_VOTE if found else has_voted
            if is_granted:
                granting.add(after.id)
            elif has_voted and after.id in granting:
                continue  # The refusal of a repeated request takes no vote back.
            yield after.id, VoteAnswer(number, before.server, request, is_granted, found, rules)


_MOST_EVENTS = 2_000
"""Answers that are more than this number of events ago are not shown."""
