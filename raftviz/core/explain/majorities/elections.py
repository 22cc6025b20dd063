"""The two groups of servers in a failed election, and the majorities that a lesson shows."""

from collections import Counter
from collections.abc import Collection

from raftviz.core.analysis.defeats import may_gain_by_messages, may_win_anyway, may_win_term
from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.findings.election import election_at, granting_voters
from raftviz.core.explain.findings.guarantees import guarantees_hold
from raftviz.core.explain.majorities.argument import (
    POSSIBLE_MAJORITY,
    MajorityArgument,
    ServerGroup,
    log_end,
    may_argue,
    newer_log_clause,
    premises_of,
)
from raftviz.core.explain.majorities.members import member_majorities
from raftviz.core.reason_words.table import words_for
from raftviz.core.session.milestones import Milestone, MilestoneKind
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.proven_rules import quorums_at
from raftviz.core.sim.units import NEVER
from raftviz.raft import reasons as why
from raftviz.raft.log import Entry, Log
from raftviz.raft.quorum import majority
from raftviz.raft.sentences import say
from raftviz.raft.server import Candidate, Leader, Server


def holders_group(moment: Moment, entry: Entry) -> ServerGroup:
    """Return the servers that have an entry in their logs or snapshots."""
    is_committed = moment.committed.event_of(entry.index, entry.term) is not None
    servers = frozenset(
        server
        for server, host in moment.state.hosts.items()
        if _has_entry(shown_log(host), entry)
        or (is_committed and entry.index < shown_log(host).snapshot_index)
    )
    return ServerGroup(servers, f"have {entries_words((entry,))}", entry.term, entry.index)


def _has_entry(log: Log, entry: Entry) -> bool:
    """Compare the commands too, because a bug can give one term two leaders."""
    if log.term_at(entry.index) != entry.term:
        return False
    own = log[entry.index].command if entry.index > log.snapshot_index else None
    return own is None or entry.command in (None, own)


def refusal_argument(moment: Moment, milestone: Milestone | None) -> MajorityArgument | None:
    """If the last event is only a refusal of a vote, return why its candidate cannot win.

    With the clock, only slides and the detail ``majorities`` ask for this argument.
    """
    record, secrecy = moment.last, moment.secrecy
    is_wanted = moment.staging.is_slide or secrecy.shows("majorities")
    if not (is_wanted or moment.network.is_whiteboard):
        return None
    if record is None or not isinstance(record.event, Delivered):
        return None
    if milestone and milestone.kind not in (MilestoneKind.VOTE, MilestoneKind.LOG_BEHIND):
        return None
    flight = record.event.flight
    if record.has(why.REFUSE_VOTE_LOG_BEHIND, why.REFUSE_VOTE_ALREADY_VOTED):
        return defeat_argument(moment, flight.source, (flight.target,))
    if record.has(why.NOTE_REFUSAL):
        return defeat_argument(moment, flight.target, (flight.source,))
    return None


def defeat_argument(
    moment: Moment, candidate: int, refusing: Collection[int] = ()
) -> MajorityArgument | None:
    """Return why each majority has a server that must refuse a candidate, or None if this is not so.

    The witness is the first fitting server of those that were ``refusing``, if possible one that the author has
    labeled. Without them, imagine an election in a new term.
    The majority consists of the servers that have answered, as far as possible.
    """
    if not (may_argue(moment) and guarantees_hold(moment)):
        return None
    if refusing and moment.staging.is_lesson and not moment.secrecy.shows("majorities"):
        return None  # The author decides when students are ready for this argument.
    hosts, name = moment.state.hosts, moment.naming.mention
    own = hosts[candidate].server
    members = moment.history.settings.cluster.configuration_of(own)
    if members.outgoing or (refusing and not isinstance(own.role, Candidate)):
        return None  # During joint consensus, one majority does not decide.
    if refusing and may_win_term(moment, own):
        return None
    term, voters = own.current_term if refusing else NEVER, frozenset(members.voters)
    newer, spent = _refusers([hosts[voter] for voter in voters], own, term)
    answers = election_at(moment, candidate, term).answers if refusing else {}
    # A server can have both reasons to refuse. It is a witness only for the one that it has recorded.
    records = {voter: moment.branch[answer.number] for voter, answer in answers.items()}
    by_log, by_vote = (
        {voter for voter in group if voter not in records or records[voter].has(reason)}
        for group, reason in (
            (newer, why.REFUSE_VOTE_LOG_BEHIND),
            (spent, why.REFUSE_VOTE_ALREADY_VOTED),
        )
    )
    causes = (newer, by_log), (spent, by_vote), (newer | spent, by_log | by_vote)
    asked = refusing or sorted(voters)
    witnessed = ((group, [voter for voter in asked if voter in fit]) for group, fit in causes)
    blocking = [(group, by) for group, by in witnessed if by and 2 * len(group) >= len(voters)]
    if not blocking:
        return None
    against, witnesses = blocking[0]
    witnesses = [voter for voter in witnesses if moment.staging.label_of(voter)] or witnesses
    voter = min((hosts[s].server for s in witnesses), key=lambda voter: voter.voted_for == voter.id)
    reason = newer_log_clause(moment, voter.log, own.log, name(candidate))
    if against is not newer and voter.id in by_vote:
        whom = "itself" if voter.voted_for == voter.id else name(voter.voted_for)
        reason = say(words_for(why.REFUSE_VOTE_ALREADY_VOTED).cases["witness"], whom=whom)
    if against is newer:
        trait, group = "whose log is more up-to-date", _newer_group(moment, newer)
    elif against is spent:
        first, *others = {hosts[server].server.voted_for for server in spent}
        trait = "that has already voted in this term"
        group = ServerGroup(spent, f"voted for {'others' if others else name(first)}")
    else:
        trait, group = "that has to vote no", ServerGroup(against, "must vote no")
    template = _verdict(moment, candidate, is_imagined=not refusing, is_by_logs=against is newer)
    template += f" because every <majority> includes a server {trait}. "
    template += "{voter}, for example, {refuses} because {reason}."
    me, refuses = name(candidate), "votes no" if refusing else "would vote no"
    phrase = say(template, me=me, term=term, voter=name(voter.id), refuses=refuses, reason=reason)
    reached = {candidate, *answers}
    best = sorted(
        voters, key=lambda s: (s not in (candidate, voter.id), s not in reached, s in against, s)
    )
    asked = frozenset(best[: majority(len(voters))])
    groups = group, ServerGroup(asked, POSSIBLE_MAJORITY)
    section = "§5.4.1" if against is newer else "§5.2"
    return MajorityArgument(groups, voter.id, phrase, section, premises_of(moment.state))


def _verdict(moment: Moment, candidate: int, *, is_imagined: bool, is_by_logs: bool) -> str:
    """Return the template for the widest defeat that is certain."""
    if is_imagined and may_win_anyway(moment, candidate):
        return "With these logs, {me} would lose a new <election>"
    if is_by_logs and not may_gain_by_messages(moment, candidate):
        return "{me} can't win"
    return "{me} can't win <term> {term}"


def _refusers(voters: list[Host], candidate: Server, term: int) -> tuple[frozenset[int], ...]:
    """Return the voters with a newer log, and those that have voted for another server. Both survive a crash."""
    newer, spent = set(), set()
    for host in voters:
        voter, disk = host.server, host.disk.durable
        if voter.current_term > term or (voter.current_term, voter.voted_for) == (
            term,
            candidate.id,
        ):
            continue  # It may have voted for the candidate.
        if min(log_end(voter.log), log_end(disk.log)) > log_end(candidate.log):
            newer.add(host.id)
        if disk.current_term == term and disk.voted_for:
            spent.add(host.id)
    return frozenset(newer), frozenset(spent)


def _newer_group(moment: Moment, servers: frozenset[int]) -> ServerGroup:
    """Name the servers with a newer log after an entry, if exactly these servers have it."""
    log = min((moment.state.hosts[server].server.log for server in servers), key=log_end)
    groups = (holders_group(moment, entry) for entry in log.slice(log.last_index, log.last_index))
    unnamed = ServerGroup(servers, "have a newer log", log.last_term)
    return next((group for group in groups if group.servers == servers), unnamed)


def shown_majorities(moment: Moment) -> MajorityArgument | None:
    """If a lesson wants them, return the last majority that stored an entry, and the voters of later leaders.

    Of more than two such groups, it returns the oldest and the newest one. While the members change, it
    returns an old and a new majority instead.
    """
    if not (moment.secrecy.shows("majorities") and may_argue(moment)) or quorums_at(moment):
        return None
    if argument := member_majorities(moment):
        return argument
    entry, name = _last_majority_entry(moment), moment.naming.mention
    found = [holders_group(moment, entry)] if entry else []
    servers = (host.server for host in moment.state.hosts.values() if host.is_up)
    leaders = sorted((s.current_term, s.id) for s in servers if isinstance(s.role, Leader))
    for term, leader in leaders:
        if not entry or entry.term < term:
            voters = granting_voters(moment, leader, term)
            found.append(ServerGroup(voters, f"voted for {name(leader)}", term))
    groups = [group for group in found if len(group.servers) > 1]
    if not groups:
        return None
    del groups[1:-1]
    shared = groups[0].servers & groups[1].servers if groups[1:] else ()
    witness = min(shared, key=lambda server: (server == leaders[-1][1], server), default=0)
    phrase = say("")
    if entry and witness in holders_group(moment, entry).servers:
        template = "{witness} has {entry} and also cast one of the <votes>."
        phrase = say(template, witness=name(witness), entry=entries_words((entry,)))
    return MajorityArgument((*groups,), witness, phrase, "§5.4.1", premises_of(moment.state))


def _last_majority_entry(moment: Moment) -> Entry | None:
    """Return the last entry that is committed, or that most servers store."""
    last = moment.committed.last_index
    logs = [shown_log(host) for host in moment.state.hosts.values()]
    copies = Counter(entry for log in logs for entry in log.slice(last + 1, log.last_index))
    stored = [entry for entry, count in copies.items() if count >= majority(len(logs))]
    committed = moment.committed.first_entry_at(last) if last else None
    return max(stored, key=lambda entry: entry.index, default=committed)
