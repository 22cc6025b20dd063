"""Check Leader Completeness (Figure 3): each leader has the entries that are committed in lower terms.

The election can come before or after the commit, so both events are checked. A leader is judged by its log at
its election, even if it has since crashed or stepped down.
"""

from collections.abc import Iterator, Sequence

from raftviz.core.properties.branch_facts import BranchFacts, Fact
from raftviz.core.properties.check_context import CheckContext, CheckFailure, note_election
from raftviz.core.properties.commit_terms import DIVERGED, commits_at
from raftviz.core.sim.commit_history import are_rivals
from raftviz.raft.sentences import say
from raftviz.raft.server import Server


def leader_completeness(context: CheckContext) -> CheckFailure | None:
    """If an entry is committed in a term, it is in the log of every leader of a higher term.

    This function checks a new leader. It need not have the entries that only newer leaders have committed.
    """
    note_election(context.facts, context.new, context.number)
    missing = list(_missing_commits(context.facts, context.new))[::-1]
    return _failure(context, context.new, missing, missing[-1].event) if missing else None


def earlier_leaders_complete(context: CheckContext) -> CheckFailure | None:
    """Check the property ``leader_completeness`` when the commit term of entries is first set or falls.

    If several leaders violate it, name the one that lacks the most entries.
    """
    worst = None
    for leader, event in _leaders_above(context, context.commits[0].value[0]):
        missing = [commit for commit in context.commits if _lacks(leader, commit)]
        if len(missing) > (len(worst.lost) if worst else 0):
            worst = _failure(context, leader, missing, event)
    return worst


def _missing_commits(facts: BranchFacts, leader: Server) -> Iterator[Fact]:
    """Yield the commits of lower terms whose entries a leader lacks, the last index first."""
    has_diverged = facts.find(DIVERGED) is not None
    for index in range(facts.committed(), leader.log.snapshot_index, -1):
        if not (commits := commits_at(facts, index)):
            return  # A recording does not contain the earlier entries.
        for commit in commits:
            if commit.value[0] >= leader.current_term:
                continue
            if _lacks(leader, commit):
                yield commit
            elif not has_diverged:
                return  # By Log Matching, the leader also has all earlier entries.


def _leaders_above(context: CheckContext, term: int) -> list[tuple[Server, int]]:
    """Return the leaders of higher terms, the newest first, with the events of their elections."""
    facts, leaders = context.facts, []
    election = facts.latest("election")
    while election is not None and election.highest_term > term:
        if election.leader.current_term > term:
            leaders.append((election.leader, election.event))
        election = election.previous
    if facts.history.is_recording:  # The log of a leader can become known after its election.
        for host in context.leaders():
            if host.server.current_term > term:
                elected = facts.find(("leader", host.server.current_term))
                leaders.append((host.server, elected.event if elected else -1))
    return leaders


def _lacks(leader: Server, commit: Fact) -> bool:
    log, entry = leader.log, commit.value[1]
    if entry.index <= log.snapshot_index:
        return False
    return entry.index > log.last_index or are_rivals(log[entry.index], entry)


def _failure(
    context: CheckContext, leader: Server, missing: Sequence[Fact], earlier: int
) -> CheckFailure:
    """Describe a leader that lacks the ``missing`` committed entries. The text names the last of them."""
    commit = missing[-1]
    term, entry = commit.value
    still_leads = leader is context.new or any(
        (host.id, host.server.current_term) == (leader.id, leader.current_term)
        for host in context.leaders()
    )
    return CheckFailure(
        say(
            "{leader} {verb} the <leader>[ in <term> {term}], but its log {verb} missing {index:entry}, which "
            "is committed. {server} knew[ in <term> {value}] that this entry was <committed>.",
            leader=context.naming.mention(leader.id),
            verb="is" if still_leads else "was",
            term=leader.current_term,
            index=entry.index,
            server=context.naming.mention(commit.server),
            value=term,
        ),
        frozenset({leader.id, commit.server}),
        earlier,
        entry.index,
        lost=tuple([commit.value[1] for commit in missing]),
        violator=leader.id,
    )
