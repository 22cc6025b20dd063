"""The recipes for rounds about terms, votes, majorities and stepping down."""

from raftviz.compat.rounds.round_builder import RoundBuilder
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.decisions.decision import LEAD, SAVE, STEP_DOWN, VOTE, OpenDecision


def _vote_request(s: RoundBuilder, candidate: int) -> int:
    """Let a server start an election in which it needs the vote of ``me``. Return its held request."""
    s.side(candidate, s.me)
    s.forget_role(candidate)
    s.do(acts.Timeout(candidate))
    return s.catch("RequestVote", candidate)


def _without_leader(s: RoundBuilder) -> None:
    leader = s.chance.choice((s.me, s.a, s.b))
    s.begin(leader)
    s.forget_role(leader)


def _after_voting_for_a(s: RoundBuilder) -> None:
    """``a`` leads with the vote of ``me``, and ``b`` is still in the term before."""
    _without_leader(s)
    s.elect(s.a, s.me)


def stale_candidate(s: RoundBuilder) -> OpenDecision:
    """A candidate asks for a vote in a term that has a leader and is over."""
    _after_voting_for_a(s)
    s.side(s.me)
    for _ in range(s.chance.randint(1, 2)):
        s.do(acts.Timeout(s.me))
        s.run()
    return s.ask(VOTE, _vote_request(s, s.b))


def second_candidate(s: RoundBuilder, decision: str = VOTE) -> OpenDecision:
    """A second candidate of the same term asks for a vote."""
    _after_voting_for_a(s)
    return s.ask(decision, _vote_request(s, s.b))


def next_term(s: RoundBuilder) -> OpenDecision:
    """A candidate asks for a vote in a new term. The server has voted only in the term before."""
    _without_leader(s)
    s.elect(s.a, s.me, s.b)
    return s.ask(VOTE, _vote_request(s, s.b))


def first_vote(s: RoundBuilder) -> OpenDecision:
    """The server votes, while another server has not heard of the new term."""
    _without_leader(s)
    return s.ask(SAVE, _vote_request(s, s.a))


def repeated_request(s: RoundBuilder) -> OpenDecision:
    """The response with a vote is lost, and the request arrives again."""
    _without_leader(s)
    request = _vote_request(s, s.a)
    s.on(acts.Duplicate, request)
    s.on(acts.Drop, s.catch("RequestVoteResponse", s.me, s.a))
    return s.ask(VOTE, request)


def same_last_term(s: RoundBuilder, *, longer: int) -> OpenDecision:
    """Both logs end in the same term. The candidate's log is longer (1), equal (0) or shorter (-1)."""
    s.begin(s.a)
    s.write(s.a, *{1: (s.b,), 0: (s.b, s.me), -1: (s.me,)}[longer], times=s.chance.randint(1, 2))
    return s.ask(VOTE, _vote_request(s, s.b))


def other_last_term(s: RoundBuilder, *, longer: int, is_newer: bool) -> OpenDecision:
    """The candidate's last entry has a higher or a lower term, and its log can have any length."""
    old, new = (s.me, s.b) if is_newer else (s.b, s.me)
    extra = longer * (-1 if is_newer else 1)  # the entries that the old log has more
    s.begin(old)
    s.write(old, times=1 + max(0, extra))
    s.forget_role(old)
    s.elect(s.a, new)
    s.write(s.a, new, times=1 + max(0, -extra))
    if not is_newer:
        s.side(s.b)
        s.do(acts.Timeout(s.b))  # It must ask in a term in which the server has not voted.
        s.run()
    return s.ask(VOTE, _vote_request(s, s.b))


def _response(s: RoundBuilder, voter: int) -> int:
    s.do(acts.Timeout(s.me))
    return s.catch("RequestVoteResponse", voter)


def deciding_vote(s: RoundBuilder) -> OpenDecision:
    """The last vote of a majority arrives."""
    _without_leader(s)
    s.side(s.me, s.a)
    return s.ask(LEAD, _response(s, s.a))


def too_few_votes(s: RoundBuilder, *, is_repeated: bool = False) -> OpenDecision:
    """The second of five votes arrives, or arrives again. Another server has won the term."""
    _without_leader(s)
    s.elect(s.b, s.a, without=(s.a,))
    s.side(s.me, s.a, without=(s.twins[s.a],))
    vote = _response(s, s.a)
    return s.ask(LEAD, s.copy(vote) if is_repeated else vote)


def stale_vote(s: RoundBuilder) -> OpenDecision:
    """A vote from the server's previous election would complete a majority."""
    _without_leader(s)
    s.side(s.me, s.a)
    vote = _response(s, s.a)
    s.run()
    twin = s.twins[s.a]
    s.side(s.me, twin)
    s.do(acts.Timeout(s.me))
    s.run()
    s.elect(s.b, s.a, without=(twin,))
    s.side(s.me, s.a, without=(twin,))
    return s.ask(LEAD, vote)


def higher_term(s: RoundBuilder, *, kind: str) -> OpenDecision:
    """A leader receives a message of this kind from the next term, which has a leader."""
    s.begin(s.me)
    if kind == "RequestVote":
        s.do(acts.Timeout(s.a))
        message = s.catch(kind, s.a)
        s.side(s.a, s.b)
        s.run()
    else:
        s.elect(s.a, s.b)
        s.side(s.me, s.a)
        message = s.catch(kind, s.a, beats=s.a if kind == "AppendEntries" else s.me)
        s.side(s.me)
    s.run()
    s.side(s.me, s.a)
    return s.ask(STEP_DOWN, message)


def no_higher_term(s: RoundBuilder, *, kind: str) -> OpenDecision:
    """A leader receives a vote request of its term, a request of an old leader, or a rejection."""
    s.begin(s.b if kind == "AppendEntries" else s.a)
    if kind == "AppendEntriesResponse":
        s.write(s.a, s.me)
    s.elect(s.me, s.a)
    s.side(s.me, s.a, s.b)
    if kind == "RequestVote":
        s.do(acts.Timeout(s.b))
    beats = s.b if kind == "AppendEntries" else s.me
    message = s.catch(kind, s.b, beats=beats)
    return s.ask(STEP_DOWN, message)
