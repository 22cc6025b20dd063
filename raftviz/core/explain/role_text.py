"""Explain in one sentence why a server has its role, and who voted for whom."""

from collections.abc import Set

from raftviz.core.explain.causes.fact_index import EventFacts
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host, Status
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Naming
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Reason
from raftviz.raft.sentences import Text, paragraph, say
from raftviz.raft.server import Candidate, Follower, Leader, PreCandidate, Server, role_name

_CAUSES: dict[Reason, Text] = {
    why.START_ELECTION: "its election timer expired",
    extensions.ASK_PRE_VOTES: "its election timer expired",
    extensions.START_AFTER_PRE_VOTES: "a majority of the servers would vote for it",
    extensions.TAKE_OVER: "the leader told it to take over the leadership",
    extensions.LOSE_QUORUM: "it received no responses from a majority",
    why.STEP_DOWN: say("it received a message with this higher <term>"),
}
"""Why a server became a follower, a candidate or a pre-candidate, by the reason of the event."""


def role_event(past: EventFacts, moment: Moment, server: int) -> int | None:
    """Return the event that explains the role of a server, or None if no event explains it.

    For a server that is not running, this is its crash or pause. For a follower, it is the event in
    which the follower recognized the leader, or in which the leader stopped.
    """
    hosts, fact = moment.state.hosts, "role"
    leader = hosts.get(hosts[server].server.leader_id)
    if not hosts[server].is_up:
        fact = "status"
    elif leader is not None and not leader.is_up:
        fact, server = "status", leader.id
    elif leader is not None and leader.id != server:
        fact = "follows"
    found = past.facts.last((fact, server), moment.count)
    return None if found is None else found[0]


def role_sentence(past: EventFacts, moment: Moment, server: int) -> Text:
    """Explain why a server has its role. For a crashed server, say which role it had."""
    host, me = (
        moment.history.host_at(moment.branch, server, moment.count),
        moment.naming.mention(server),
    )
    if host.refuses:
        return host.refuses
    if host.status is not Status.CRASHED:
        pause = say("{me} is paused.", me=me) if host.status is Status.PAUSED else ""
        if "role" in host.unknown:
            return paragraph(say("The recording does not say which role {me} has.", me=me), pause)
        return paragraph(say("{role}.", role=_why_role(past, moment, host)), pause)
    crash = role_event(past, moment, server)
    before = None if crash is None else moment.branch[crash].before
    if crash is None or not isinstance(before, Host) or "role" in before.unknown:
        return say("{me} has crashed.", me=me)
    return say("{me} crashed while it was {role}.", me=me, role=_role(past, moment, before, crash))


def _why_role(past: EventFacts, moment: Moment, host: Host) -> Text:
    me, role = moment.naming.mention(host.id), host.server.role
    record = _role_record(past, moment, host.id, moment.count)
    told = () if record is None else record.because
    if isinstance(role, Leader):
        for because in told:
            # For example, the leader is the only server, or a bug made it the leader.
            if because.reason is why.WIN_ELECTION and because.template != because.reason.sentence:
                return because.title.clause
        voters = _voters(past, moment, host.server, moment.count)
        cause = (
            say("{voters} voted for it", voters=moment.naming.mentions(voters)) if voters else ""
        )
        return _because(say("{me} is the leader{term}", me=me, term=_term(host, "of")), cause)
    cause = next(
        (_CAUSES[explanation.reason] for explanation in told if explanation.reason in _CAUSES), ""
    )
    if isinstance(role, Follower):
        return say("{me} is {why_follower}", me=me, why_follower=_why_follower(moment, host, cause))
    return _because(
        say("{me} is {role}", me=me, role=_role(past, moment, host, moment.count)), cause
    )


def _because(sentence: Text, cause: Text) -> Text:
    return say("{sentence}, because {cause}", sentence=sentence, cause=cause) if cause else sentence


def _why_follower(moment: Moment, host: Host, cause: Text) -> Text:
    """Explain why a server is a follower. ``cause`` says why it stopped being the leader, if known."""
    server, unknown, follower = host.server, host.unknown, say("a follower{term}", term=_term(host))
    voted = "" if "voted_for" in unknown else _vote(server, moment.naming)
    leader = moment.state.hosts.get(0 if "leader" in unknown else server.leader_id)
    if leader is None:
        if voted and server.voted_for != host.id:
            cause = say("it voted for {voted}", voted=voted)
        elif not moment.history.is_recording:
            cause = cause or "every server starts as a follower"
        return _because(follower, cause)
    if not leader.is_up:
        did = f"has {leader.status_word}" if leader.status is Status.CRASHED else "is paused"
        return say(
            "still a follower, because it waits for a heartbeat from {leader}, which {did}",
            leader=moment.naming.mention(leader.id),
            did=did,
        )
    lead = leader.server
    leads = isinstance(lead.role, Leader) and lead.current_term == server.current_term
    because = say(
        "{lead} {verb} the leader{term}",
        lead=moment.naming.mention(lead.id),
        verb="is" if leads else "was",
        term=_term(host, "of"),
    )
    if "voted_for" not in unknown:
        joint = "but" if voted and server.voted_for != lead.id else "and"
        vote = say("voted for {voted}", voted=voted) if voted else "did not vote"
        because = say(
            "{because}, {joint} {server} {vote}",
            because=because,
            joint=joint,
            server=moment.naming.mention(host.id),
            vote=vote,
        )
    return say("a follower, because {because}", because=because)


def _role(past: EventFacts, moment: Moment, host: Host, count: int) -> Text:
    """Return the role that a server had after ``count`` events, with its votes."""
    server, role = host.server, host.server.role
    votes: Text = ""
    if isinstance(role, Leader):
        voters = _voters(past, moment, server, count)
        votes = (
            say(" with the votes of {voters}", voters=moment.naming.mentions(voters))
            if voters
            else ""
        )
        return say("the leader{term}{votes}", term=_term(host, "of"), votes=votes)
    if isinstance(role, Candidate | PreCandidate) and "votes" not in host.unknown:
        kind = "vote" if isinstance(role, Candidate) else "pre-vote"
        has_others = role.granted - {host.id}
        votes = (
            say("the {kind}s of {granted}", kind=kind, granted=moment.naming.mentions(role.granted))
            if has_others
            else f"only its own {kind}"
        )
        votes = say(" with {votes}", votes=votes)
    elif isinstance(role, Follower) and "voted_for" not in host.unknown and server.voted_for:
        votes = say(" that had voted for {vote}", vote=_vote(server, moment.naming))
    return say(
        "a {role_name}{term}{votes}", role_name=role_name(server), term=_term(host), votes=votes
    )


def _vote(server: Server, naming: Naming) -> Text:
    """Return for whom a server voted, or an empty text."""
    if not server.voted_for:
        return ""
    return "itself" if server.voted_for == server.id else naming.mention(server.voted_for)


def _term(host: Host, preposition: str = "in") -> Text:
    term = host.server.current_term
    return (
        say("[ {preposition} <term> {term}]", preposition=preposition, term=term)
        if term and "current_term" not in host.unknown
        else ""
    )


def _role_record(past: EventFacts, moment: Moment, server: int, count: int) -> Record | None:
    found = past.facts.last(("role", server), count)
    return None if found is None else moment.branch[found[0]]


def _voters(past: EventFacts, moment: Moment, leader: Server, count: int) -> Set[int]:
    """Return the other servers whose votes made a server the leader."""
    found = past.facts.last(("role", leader.id), count)
    if found is None:
        return frozenset()
    for because in moment.branch[found[0]].because:
        granted = because.values.get("granted")
        if because.reason is why.WIN_ELECTION and isinstance(granted, frozenset):
            return granted - {leader.id}
    # The recording does not contain the votes that the leader received. Find servers that sent a vote.
    history, branch = moment.history, moment.branch
    hosts = [history.host_at(branch, server, found[0] + 1) for server in history.start.hosts]
    vote = (leader.id, leader.current_term)
    return {
        host.id
        for host in hosts
        if (host.server.voted_for, host.server.current_term) == vote
        and host.id != leader.id
        and "voted_for" not in host.unknown
    }
