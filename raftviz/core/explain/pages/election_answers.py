"""The questions about leaders, elections and timeouts.

The answers are in ``leader_answers``, ``vote_answers`` and ``timeout_answers``.
"""

from collections.abc import Callable, Iterator
from functools import partial
from itertools import islice

import attrs

from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages import leader_answers, timeout_answers, vote_answers
from raftviz.core.explain.pages.answer import QuestionGroup as Group
from raftviz.core.explain.pages.answer import WhyAnswer, WhyQuestion
from raftviz.core.explain.pages.election_failures import refused_elections
from raftviz.core.session.selection import PickedQuestion
from raftviz.core.session.selection import QuestionKind as Kind
from raftviz.core.sim.events import Lost
from raftviz.core.sim.fault_reasons import RESTART
from raftviz.core.sim.host import Host
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.server import Candidate, Follower, Leader, PreCandidate

_MOST_LOSSES = 20

_COUNTS = why.COUNT_VOTE, why.NOTE_REFUSAL, extensions.COUNT_PRE_VOTE, extensions.NOTE_PRE_REFUSAL


@attrs.frozen
class _Offer:
    """A question with the template of its title, and the function that answers it."""

    subject: PickedQuestion
    title: str
    answer: Callable[[], WhyAnswer | None]
    group: Group = Group.ROLE
    about: tuple[int, ...] = ()
    is_urgent: bool = False


def questions(past: RunPast) -> Iterator[WhyQuestion]:
    """Yield the questions about elections that apply at the moment."""
    for subject, offer in {each.subject: each for each in _offers(past)}.items():
        event = subject.event if subject.event >= 0 else past.last_change("role", subject.who)
        title = past.say(offer.title, me=subject.who, term=subject.term)
        about = frozenset(offer.about or [subject.who])
        yield WhyQuestion(subject, title, offer.group, event, about, offer.is_urgent)


def answer(past: RunPast, picked: PickedQuestion) -> WhyAnswer | None:
    """Answer a question about an election. Return None for another question, or if it does not apply."""
    offer = _of_event(past, picked.event) if 0 <= picked.event < past.moment.known_count else None
    if offer is None or offer.subject != picked:
        offer = next((each for each in _offers(past) if each.subject == picked), None)
    if offer is None or (found := offer.answer()) is None:
        return None
    title = past.say(offer.title, me=picked.who, term=picked.term)
    event = found.event if found.event >= 0 else past.moment.count - 1
    return attrs.evolve(found, question=title, event=picked.event if picked.event >= 0 else event)


def about_event(past: RunPast, number: int) -> PickedQuestion | None:
    """Return the question about a win, a counted vote, an election, a step down or a restart."""
    offer = _of_event(past, number)
    return offer.subject if offer else None


def _of_event(past: RunPast, number: int) -> _Offer | None:
    """Return the question about what an event did to a server's role or votes, or None."""
    record = past.record(number)
    before, after = record.before, record.after
    if not (isinstance(before, Host) and isinstance(after, Host) and after.is_up):
        return None
    old, new, term = before.server.role, after.server.role, after.server.current_term
    is_new = type(old) is not type(new) or before.server.current_term != term
    answer: Callable[[], WhyAnswer | None]
    if record.has(RESTART) and isinstance(new, Follower):
        kind, title = Kind.RETURNED, "Why did {me} come back as a <follower>?"
        answer = partial(leader_answers.returned, past, number)
    elif is_new and isinstance(new, Leader) and not isinstance(old, Leader):
        kind, title = Kind.LEADS, "Why did {me} become the <leader>[ in <term> {term}]?"
        if record.has(why.WIN_ELECTION):
            title = "Why did {me} win the[ <term> {term}] <election>?"
        answer = partial(vote_answers.won, past, number)
    elif before.is_up and isinstance(old, Leader) and isinstance(new, Follower):
        kind, title = Kind.STEPPED_DOWN, "Why did {me} step down?"
        answer = partial(leader_answers.stepped_down, past, number)
    elif (is_new and isinstance(new, Candidate)) or record.has(extensions.ASK_PRE_VOTES):
        kind, title = Kind.TIMED_OUT, "Why did {me} start an <election>[ for <term> {term}]?"
        if isinstance(new, PreCandidate):
            title = "Why did {me} time out and ask for pre-<votes>?"
        answer = partial(timeout_answers.timed_out, past, number)
    elif record.has(*_COUNTS) and isinstance(new, Candidate | PreCandidate):
        noun = "<votes>" if isinstance(new, Candidate) else "pre-<votes>"
        then = past.as_of(number)
        verb = "did" if then.is_over else "does"
        kind, title = Kind.NOT_WON, f"Why {verb} {{me}} need more {noun}?"
        answer = partial(vote_answers.not_won, then, after.id, 0)
    else:
        return None
    return _Offer(PickedQuestion(kind, after.id, term=term, event=number), title, answer)


def _offers(past: RunPast) -> Iterator[_Offer]:
    """Yield the questions about the number of leaders, each server's role, and the last refused election."""
    leaders, servers = leader_answers.leaders(past), past.moment.servers
    if not leaders and not any("role" in past.host(server).unknown for server in servers):
        answer = partial(vote_answers.no_leader, past)
        about = tuple(vote_answers.candidates(past) or servers)
        yield _Offer(
            PickedQuestion(Kind.NO_LEADER), "Why is there no <leader>?", answer, Group.ODD, about
        )
    if leaders[1:]:
        number = "several" if leaders[2:] else "two"
        title = f"Why do {number} <servers> think they're the <leader>?"
        answer = partial(leader_answers.two_leaders, past, *leaders[-2:])
        yield _Offer(PickedQuestion(Kind.TWO_LEADERS), title, answer, Group.ODD, tuple(leaders))
    for server in servers:
        host = past.host(server)
        if server in leaders:
            yield from _of_leader(past, server)
        elif host.is_up and isinstance(host.server.role, Follower):
            yield from _of_follower(past, server)
        elif host.is_up:
            yield from _of_candidate(past, server)
        yield from _of_earlier_roles(past, server)
    for loser, term in islice(refused_elections(past), 1):
        is_running = loser in vote_answers.candidates(past)
        state, offer = past.host(loser).server, _of_lost_election(past, loser, term)
        if is_running and isinstance(state.role, Candidate) and state.current_term == term:
            offer = next(_of_candidate(past, loser))
        yield attrs.evolve(offer, is_urgent=True)


def _of_lost_election(past: RunPast, me: int, term: int, group: Group = Group.ROLE) -> _Offer:
    title = "Why didn't {me} win the[ <term> {term}] <election>?"
    answer = partial(vote_answers.not_won, past, me, term)
    return _Offer(PickedQuestion(Kind.NOT_WON, me, term=term), title, answer, group)


def _of_leader(past: RunPast, me: int) -> Iterator[_Offer]:
    win, term = past.leader_since(me), past.host(me).server.current_term
    subject = PickedQuestion(Kind.LEADS, me)
    threats = leader_answers.successor, leader_answers.challenger, leader_answers.is_cut_off
    if any(threat(past, me) for threat in threats):
        answer = partial(leader_answers.stays_leader, past, me)
        yield _Offer(subject, "Why is {me} still the <leader>?", answer, Group.ODD)
        if win >= 0 and (offer := _of_event(past, win)):
            yield attrs.evolve(offer, group=Group.ON_REQUEST)
        return
    if win >= 0:
        group = Group.ROLE if term > 1 else Group.LEADER
        yield _Offer(
            subject, "Why is {me} the <leader>?", partial(vote_answers.won, past, win), group
        )
    links = [link for other in past.moment.servers for link in ((me, other), (other, me))]
    loss = max(_last_cut(past, *link, win) for link in links)
    if loss > win and leader_answers.is_cut_off(then := past.as_of(loss), me):
        answer = partial(leader_answers.stays_leader, then, me)
        yield _Offer(attrs.evolve(subject, event=loss), "Why did {me} stay the <leader>?", answer)


def _last_cut(past: RunPast, source: int, target: int, since: int) -> int:
    """Return the last event after ``since`` in which a cut link lost a message from ``source`` to ``target``.

    If there is none, return the last event in which such a message was dropped, or else -1.
    """
    latest = islice(
        past.index.facts.backwards(("lost", source, target), past.moment.count), _MOST_LOSSES
    )
    causes: dict[str, int] = {}
    for loss, _ in latest:
        if loss > since and isinstance(event := past.record(loss).event, Lost):
            causes.setdefault(event.why, loss)
    return causes.get("cut", causes.get("dropped", -1))


def _of_follower(past: RunPast, me: int) -> Iterator[_Offer]:
    leader, network = timeout_answers.awaited_leader(past, me), past.moment.network
    is_cut = leader and (network.is_cut(leader, me) or network.is_cut(me, leader))
    group = Group.ODD if is_cut and not network.is_whiteboard else Group.ON_REQUEST
    subject, answer = (
        PickedQuestion(Kind.NO_TIMEOUT, me),
        partial(timeout_answers.no_timeout, past, me),
    )
    article = "another" if timeout_answers.attempts(past, me) else "an"
    yield _Offer(subject, f"Why doesn't {{me}} start {article} <election>?", answer, group)
    since = max(past.last_change(fact, me) for fact in ("role", "status", "follows"))
    if (loss := _last_cut(past, leader, me, since)) >= 0:
        heard = timeout_answers.end_of_gap(past, leader, me, loss)
        is_timed = heard >= 0 and timeout_answers.has_timer(past.before(heard), me)
        if (
            is_timed
            and past.before(heard).host(me).timer_cause < loss
            and past.as_of(heard).host(me).server.leader_id
        ):
            title = "Why didn't {me} time out when it missed <heartbeats>?"
            answer = partial(timeout_answers.survived_gap, past, me, heard)
            yield _Offer(attrs.evolve(subject, event=heard), title, answer)


def _of_candidate(past: RunPast, me: int) -> Iterator[_Offer]:
    title = "Why hasn't {me} won the <election>?"
    if isinstance(past.host(me).server.role, PreCandidate):
        title = "Why hasn't {me} won the pre-<vote>?"
    answer = partial(vote_answers.not_won, past, me, 0)
    yield _Offer(PickedQuestion(Kind.NOT_WON, me), title, answer, Group.ODD)
    began = past.last_change("role", me)
    roles = (then.host(me).server.role for then in (past, past.before(began)))
    if began >= 0 and all(isinstance(role, Candidate) for role in roles):
        title = "Why does {me}'s <term> keep rising?"
        yield _Offer(
            PickedQuestion(Kind.RISING_TERM, me),
            title,
            partial(vote_answers.rising_term, past, me),
            Group.ODD,
        )


def _of_earlier_roles(past: RunPast, me: int) -> Iterator[_Offer]:
    """Yield the questions about a server's last election, vote, step down and restart."""
    state, attempts = past.host(me).server, timeout_answers.attempts(past, me)
    has_won = bool(attempts) and past.leader_since(me) > attempts[0]
    for event in (*attempts[-1:], past.leader_until(me), past.last_change("status", me)):
        if event >= 0 and (offer := _of_event(past, event)):
            is_told = has_won and offer.subject.kind is Kind.TIMED_OUT
            yield attrs.evolve(offer, group=Group.ON_REQUEST) if is_told else offer
    if not isinstance(state.role, Follower):
        return
    ran = past.as_of(attempts[0]).host(me).server if attempts else state
    if isinstance(ran.role, Candidate) and not has_won:
        group = Group.ROLE if ran.current_term == state.current_term else Group.ON_REQUEST
        yield _of_lost_election(past, me, ran.current_term, group)
    _, leader = past.index.facts.last(("Leader", state.current_term), past.moment.count) or (0, 0)
    vote = past.last_change("vote", me)
    is_cast = vote >= 0 and (vote in attempts or past.record(vote).has(why.GRANT_VOTE))
    if is_cast and leader and state.voted_for not in (0, leader):
        whom = "itself" if state.voted_for == me else "another server"
        title = f"Why did {{me}} <vote> for {whom} instead of the <leader>?"
        yield _Offer(
            PickedQuestion(Kind.OTHER_VOTE, me),
            title,
            partial(vote_answers.other_vote, past, me, leader),
        )
