"""Answer why a leader is still the leader, and why it has stepped down."""

import attrs

from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages.answer import RollCall, WhyAnswer
from raftviz.core.explain.pages.election_words import UNSAID, changed_rule, page, tell
from raftviz.core.explain.pages.roll_calls import (
    contacts_roll_call,
    election_roll_call,
    heartbeat_roll_call,
)
from raftviz.core.explain.pages.roll_words import WhyFragment, sum_up
from raftviz.core.explain.pages.timeout_answers import attempts, first_timeout, removal
from raftviz.core.reason_words.table import reason_title
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.fault_reasons import RESTART
from raftviz.core.sim.members import cluster_at
from raftviz.core.sim.moment_counts import known_cluster
from raftviz.core.sim.quorum_counts import Counted, would_suffice
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.messages import RequestVoteRequest
from raftviz.raft.sentences import NOTHING_SAID
from raftviz.raft.server import Candidate, Leader


def leaders(past: RunPast) -> list[int]:
    """Return the running leaders, ordered by term from the lowest to the highest."""
    hosts = past.moment.state.hosts.values()
    found = (host for host in hosts if host.is_up and isinstance(host.server.role, Leader))
    ranks = {host.id: (host.server.current_term, past.leader_since(host.id)) for host in found}
    return sorted(ranks, key=ranks.__getitem__)


def successor(past: RunPast, leader: int) -> int:
    """Return the running leader with the highest term. Return 0 if its term is not higher than that of ``leader``."""
    terms = {server: past.host(server).server.current_term for server in leaders(past)}
    latest = max(terms, key=terms.__getitem__, default=0)
    return latest if latest and terms[latest] > past.host(leader).server.current_term else 0


def challenger(past: RunPast, leader: int) -> int:
    """Return a running candidate with a higher term than this leader's, or else 0."""
    term = past.host(leader).server.current_term
    running = (host.server for host in past.moment.state.hosts.values() if host.is_up)
    return next(
        (it.id for it in running if isinstance(it.role, Candidate) and it.current_term > term), 0
    )


def is_cut_off(past: RunPast, leader: int) -> bool:
    """Return whether the running servers that can exchange messages with a leader are too few for a majority."""
    is_cut = past.moment.network.is_cut
    running = (server for server in past.moment.servers if past.host(server).is_up)
    linked = [
        at for at in running if at == leader or not (is_cut(leader, at) or is_cut(at, leader))
    ]
    cluster = known_cluster(past.moment, leader)
    return not would_suffice(cluster, past.host(leader).server, Counted.CONTACTS, linked)


def two_leaders(past: RunPast, old: int, new: int) -> WhyAnswer:
    """Say why ``old`` is still a leader, although ``new`` has been elected since."""
    state, term = past.host(old).server, past.host(new).server.current_term
    if state.current_term == term:
        return _same_term(past, old, new, term)
    win, roll_call = past.leader_since(new), heartbeat_roll_call(past, new, old)
    template = (
        "{old} hasn't heard that {me} won <term> {term}, and a <leader> keeps leading until it sees a higher "
        "term"
    )
    bug, began = UNSAID, attempts(past, new)
    if roll_call.lines[0].fate in (Fate.IGNORED, Fate.ARRIVED, Fate.REFUSED):
        template, bug = (
            "{old} hasn't accepted that {me} won <term> {term}",
            changed_rule(past, old),
        )
    elif (
        began
        and past.before(began[-1]).host(new).server.leader_id == old
        and not past.moment.network.is_whiteboard
    ):
        template = "{me} replaced {old} in <term> {term}, but {old} keeps leading until it sees that higher term"
    name = past.moment.naming.mention(old)
    behind = [
        at for at in past.moment.servers if past.host(at).server.current_term <= state.current_term
    ]
    is_powerless = not past.moment.variants and not would_suffice(
        known_cluster(past.moment, old), state, Counted.COPIES, behind
    )
    return page(
        tell(past, template, win, old=name, me=new, term=term),
        bug,
        sum_up(past, roll_call, 18),
        tell(past, "{me} can't <commit> new entries", me=old) if is_powerless else UNSAID,
        rule=why.STEP_DOWN,
        roll_call=roll_call,
        what_follows=NOTHING_SAID
        if past.moment.variants
        else past.say(
            "{me} will step down when it gets a <heartbeat> from {leader}.", me=old, leader=new
        ),
    )


def _same_term(past: RunPast, old: int, new: int, term: int) -> WhyAnswer:
    first, second = (election_roll_call(past, server, term) for server in (old, new))
    votes = [{*each.count.agreed} if each and each.count else set() for each in (first, second)]
    naming, shared = past.moment.naming, votes[0] & votes[1]
    wins = past.leader_since(new), past.leader_since(old)
    template = "{both} are both leaders in <term> {term}, which Raft doesn't allow"
    cause = UNSAID
    if shared:
        cause = tell(past, "both counted a <vote> from {voters}", voters=naming.mentions(shared))
    elif all(votes):
        cause = tell(past, "they won without a single voter in common")
    return page(
        tell(past, template, *wins, both=naming.mentions((old, new)), term=term),
        cause,
        changed_rule(past, min(shared, default=new)) or changed_rule(past, new),
        rule=why.WIN_ELECTION,
        roll_call=second,
    )


def stays_leader(past: RunPast, me: int) -> WhyAnswer:
    """Say why a server is still a leader, although it was replaced or gets too few responses."""
    if new := successor(past, me):
        return two_leaders(past, me, new)
    if (rival := challenger(past, me)) and not is_cut_off(past, me):
        asked, term = election_roll_call(past, rival), past.host(rival).server.current_term
        lines = (line for line in (asked.lines if asked else ()) if line.server == me)
        own = RollCall(tuple(attrs.evolve(line, decides=True) for line in lines))
        template = (
            "{me} hasn't seen {other}'s <term> ({term}), and a <leader> keeps leading until it sees a higher "
            "term"
        )
        fact = tell(past, template, past.last_change("role", rival), me=me, other=rival, term=term)
        causes = sum_up(past, own, 24), changed_rule(past, me)
        return page(fact, *causes, rule=why.STEP_DOWN, roll_call=own if own.lines else None)
    sent = heartbeat_roll_call(past, me)
    roll_call = heartbeat_roll_call(past, me, with_responses=True)
    network = past.moment.network
    reached = [
        line.server
        for line in sent.lines
        if line.fate is Fate.ARRIVED
        and past.host(line.server).is_up
        and not network.is_cut(me, line.server)
    ]
    template = "{me} {has}n't seen a higher <term>"
    if reached and len(reached) == len(sent.lines):
        template = "{me}'s <heartbeats> still {reach} {servers} and reset their election <timers>"
    has, reach = ("had", "reached") if past.is_over else ("has", "reach")
    servers = past.moment.naming.mentions(reached)
    fact = tell(past, template, me=me, has=has, reach=reach, servers=servers)
    rule, lesson = why.STEP_DOWN, "a <leader> doesn't step down just because it gets no responses"
    if cluster_at(past.moment, me).options.check_quorum:
        rule = extensions.LOSE_QUORUM
        lesson = "CheckQuorum only acts after a full <timeout> without responses from a <majority>"
    is_missed = any(line.fate is not Fate.COUNTED for line in roll_call.lines)
    missed = sum_up(past, roll_call, 25) if is_missed else UNSAID
    return page(fact, missed, tell(past, lesson), rule=rule, roll_call=roll_call)


def stepped_down(past: RunPast, event: int) -> WhyAnswer:
    """Say what has ended a leadership, and where a higher term came from."""
    record, then = past.record(event), past.as_of(event)
    me, term = record.part, then.host(record.part).server.current_term
    if because := record.find(extensions.LOSE_QUORUM):
        roll_call = contacts_roll_call(then, me)
        template = "{me} got too few responses for a full election <timeout>, so CheckQuorum made it step down"
        missed = sum_up(past.before(event), roll_call) if roll_call else UNSAID
        return page(
            tell(past, template, event, me=me), missed, rule=because.reason, roll_call=roll_call
        )
    if because := record.find(extensions.LEAVE_CLUSTER, why.STEP_DOWN_IN_TERM, why.RETURN_TO_TERM):
        cause = removal(then, me, me) or changed_rule(then, me)
        return page(WhyFragment(reason_title(because), (event,)), cause, rule=because.reason)
    if (
        not isinstance(record.event, Delivered)
        or term <= past.before(event).host(me).server.current_term
    ):
        template = "the recording doesn't show why {me} stepped down"
        return page(tell(past, template, event, me=me), rule=why.STEP_DOWN)
    flight = record.event.flight
    kind = "<vote> request" if isinstance(flight.message, RequestVoteRequest) else "message"
    template = f"{{other}}'s {kind} had a higher <term> ({{term}}), and any <leader> that sees one steps down"
    starts = {who: at for at, who in past.index.facts.backwards(("Candidate", term), event)}
    origin = UNSAID
    if starts:
        starter = flight.source if flight.source in starts else min(starts, key=starts.__getitem__)
        origin = first_timeout(past.as_of(starts[starter]), starter)
        origin = tell(past, "{origin}", starts[starter], origin=origin)
    return page(
        tell(past, template, event, other=flight.source, term=term), origin, rule=why.STEP_DOWN
    )


def returned(past: RunPast, event: int) -> WhyAnswer:
    """Say why a restarted server is a follower, and what it has kept."""
    me = past.record(event).part
    host, naming = past.as_of(event).host(me), past.moment.naming
    template = "a server's role isn't saved to disk, so every server restarts as a <follower>"
    fact = tell(past, template, event)
    template = "{me} reloaded its log[, its <term> ({term})] and its <vote> for {whom} from disk"
    if not (vote := host.server.voted_for):
        template = (
            "{me} reloaded its log[ and its <term> ({term})] from disk, but it had no <vote> saved"
        )
    whom = "itself" if vote == me else naming.mention(vote)
    kept = tell(past, template, me=me, term=host.server.current_term, whom=whom)
    heard, later = past.first_after(("follows", me), event), UNSAID
    if heard >= 0:
        leader = past.as_of(heard).host(me).server.leader_id
        template = "it then heard from the <leader> ({leader}){when}"
        later = tell(past, template, heard, leader=leader, when=past.when(heard))
    return page(fact, UNSAID if host.unknown else kept, later, rule=RESTART)
