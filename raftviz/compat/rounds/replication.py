"""The recipes for rounds about entries, commits and disks."""

from raftviz.compat.rounds.round_builder import RoundBuilder
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.decisions.decision import ACCEPT, COMMIT, DELETE, SAVE, OpenDecision
from raftviz.raft.messages import AppendEntriesResponse, entries_of


def _new_entry(s: RoundBuilder, leader: int, *without: int) -> int:
    """Let a leader send a new entry, for which it needs ``me``. Return its held request."""
    s.side(leader, s.me, without=without)
    s.request(leader)
    return s.catch("AppendEntries", leader, where=entries_of, beats=leader)


def _with_own_entries(s: RoundBuilder) -> None:
    """``me`` has entries from its time as a leader, which no other server has. ``a`` leads now."""
    s.begin(s.me)
    s.write(s.me, times=s.chance.randint(1, 2))
    s.forget_role(s.me)
    s.elect(s.a, s.b)


def stale_leader(s: RoundBuilder) -> OpenDecision:
    """A leader of an old term sends an entry for an index that the new leader has committed."""
    s.begin(s.a)
    s.elect(s.b, s.me)
    s.write(s.b, s.me)
    return s.ask(ACCEPT, _new_entry(s, s.a))


def fitting_entry(s: RoundBuilder, *, is_new_leader: bool, decision: str = ACCEPT) -> OpenDecision:
    """An entry follows the last entry of the server. The server may have missed the election."""
    s.begin(s.b if is_new_leader else s.a)
    if is_new_leader:
        s.elect(s.a, s.b)
    return s.ask(decision, _new_entry(s, s.a))


def missing_entry(s: RoundBuilder) -> OpenDecision:
    """A new leader sends an entry, but the server lacks the committed entry before it."""
    s.begin(s.b)
    s.write(s.b, s.a)
    s.elect(s.a, s.b)
    return s.ask(ACCEPT, _new_entry(s, s.a))


def different_entry(s: RoundBuilder) -> OpenDecision:
    """A new leader sends an entry, but the server has another entry before it."""
    _with_own_entries(s)
    s.write(s.a, s.b)
    s.elect(s.b, s.a)
    return s.ask(ACCEPT, _new_entry(s, s.b))


def conflicting_entry(s: RoundBuilder, decision: str = DELETE) -> OpenDecision:
    """A new leader sends an entry for an index at which the server has an old one."""
    _with_own_entries(s)
    return s.ask(decision, _new_entry(s, s.a))


def late_request(s: RoundBuilder, decision: str = DELETE) -> OpenDecision:
    """A request arrives again, after the server has confirmed later entries."""
    s.begin(s.a)
    request = s.copy(_new_entry(s, s.a))
    s.write(s.a, s.me)
    return s.ask(decision, request)


def heartbeat(s: RoundBuilder) -> OpenDecision:
    """A heartbeat of the known leader arrives."""
    s.begin(s.a)
    return s.ask(SAVE, s.catch("Heartbeat", s.a, beats=s.a))


def uncommitted_entry(s: RoundBuilder, *, has_news: bool) -> OpenDecision:
    """The server gets an entry that only two of five servers have. The entry before it may be news, too."""
    s.begin(s.a)
    if has_news:
        s.write(s.a, s.me, s.b)
    return s.ask(COMMIT, _new_entry(s, s.a, s.twins[s.a]))


def unchecked_entries(s: RoundBuilder) -> OpenDecision:
    """The leader has committed more than its heartbeat compares, and the server has old entries there."""
    _with_own_entries(s)
    s.write(s.a, s.b)
    s.side(s.a, s.me)
    return s.ask(COMMIT, s.catch("Heartbeat", s.a, beats=s.a))


def _confirmation(s: RoundBuilder, *, later: int = 0) -> int:
    """Return the held response of ``a`` for the leader's last entry. ``later`` entries stay on the leader."""
    last = s.server(s.me).log.last_index
    response = s.catch(
        "AppendEntriesResponse",
        s.a,
        where=lambda sent: isinstance(sent, AppendEntriesResponse) and sent.match_index == last,
        beats=s.me,
    )
    s.run()
    for follower in (s.a, *s.twins.values()) if later else ():
        s.do(acts.Cut(s.me, follower, both=False))
    for _ in range(later):
        s.request(s.me)
    return response


def copies(s: RoundBuilder, *, are_enough: bool) -> OpenDecision:
    """A follower confirms an entry of the leader's term. The leader can have a later entry."""
    s.begin(s.me)
    s.side(s.me, s.a, without=() if are_enough else (s.twins[s.a],))
    s.request(s.me)
    return s.ask(COMMIT, _confirmation(s, later=s.chance.randint(0, 1)))


def figure_8(s: RoundBuilder, *, has_own_entry: bool) -> OpenDecision:
    """A majority stores an entry of an earlier term, and another server has a newer entry at its index."""
    s.begin(s.me)
    s.write(s.me)
    s.elect(s.b, s.a)
    s.write(s.b)
    s.side(s.me, s.a)
    s.forget_role(s.b)
    s.heartbeat(s.me)  # It learns of the term of ``b``, and steps down.
    s.do(acts.Timeout(s.me))
    if has_own_entry:
        s.run(lambda _: s.server(s.me).leader_id == s.me)
        s.request(s.me)
    return s.ask(COMMIT, _confirmation(s))
