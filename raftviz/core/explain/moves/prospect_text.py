"""The sentence about an election that a move has not won. It predicts a defeat only if this is certain."""

from raftviz.core.analysis.defeats import votes_in_flight
from raftviz.core.analysis.election_rules import ElectionRules
from raftviz.core.explain.findings.election import (
    Prospect,
    ShownElection,
    missing_voters,
    other_vote,
)
from raftviz.core.session.moves import PlayedMove
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Moment
from raftviz.core.sim.quorum_counts import QuorumCount
from raftviz.raft.sentences import Text, say
from raftviz.raft.server import Candidate, Server
from raftviz.system.plurals import counted


def prospect_sentence(move: PlayedMove, election: ShownElection) -> Text:
    """Say how many votes a candidate has after a move, or why it cannot win."""
    moment, answers = move.end, election.answers
    hosts, names, rules = moment.state.hosts, moment.naming.mentions, ElectionRules.at(moment)
    server = hosts[election.candidate].server
    granted = server.role.granted if isinstance(server.role, Candidate) else ()
    refusing = [voter for voter, answer in answers.items() if not answer.is_granted]
    better = [voter for voter in refusing if answers[voter].has_better_log]
    absent, unwilling = missing_voters(moment, election)
    against = {voter: hosts[voter].server for voter in sorted({*refusing, *unwilling})}
    spent = [voter for voter in against if other_vote(against[voter], server.id, election.term)]
    others = [voter for voter in against if voter not in (*(spent or refusing), *absent)]
    late = sorted(votes_in_flight(moment, server) - {*granted, *election.unasked})
    by_changed_rule = not all(map(rules.votes_like_raft, (server, *(against[v] for v in better))))
    if not isinstance(server.role, Candidate):
        template = "{me} gave up its <election> when it saw a higher <term> ({now})."
    elif election.prospect is Prospect.OPEN and not answers:
        template = "{me} timed out and is asking for <votes>[ in <term> {term}]."
        if not (moment.staging.hides_moves or moment.staging.is_slide):
            template += " Choose which servers get its request."
    elif election.prospect is Prospect.NEXT_TERM:
        template = "{me} can't win <term> {term}" + (" without {absent}" if absent else "")
        reason = "{spent} already <voted> in that term" if spent else "{refusing} voted no"
        template += f" because {reason}."
        template += " It can't get a vote from {others} either." if others else ""
    elif election.prospect is not Prospect.OPEN and better and by_changed_rule:
        template = "{me} wasn't elected. Under the changed rule, {better} won't <vote> for a server with that log."
    elif election.is_going_on:
        template = "{me} has {votes}[ in <term> {term}], but it takes {needed} to win."
        if late:
            template += " The votes from {late} are" if late[1:] else " {late}'s vote is"
            template += " still in flight."
        elif refusing and election.prospect is Prospect.UNKNOWN:
            template += " It didn't get a vote from {refusing}."
    else:
        template = _attempt(move, election) + _hopeless_template(election, server, rules, better)
    count = rules.count(server, {*granted, *answers, *election.unasked})
    return say(
        template,
        me=moment.naming.mention(server.id),
        term=election.term,
        now=server.current_term,
        votes=counted(len(rules.count(server, granted).agreed), "vote"),
        needed=rules.needed_text(server),
        refusing=names(refusing),
        better=names(better),
        absent=names(absent),
        spent=names(spent),
        others=names(others),
        late=names(late),
        of_voters=_lacking_group(moment, count),
    )


def _attempt(move: PlayedMove, election: ShownElection) -> str:
    """Return the template for what a hopeless candidate has done. A slide has no list of moves that says it."""
    if not move.end.staging.is_slide:
        return ""
    if isinstance(move.act, acts.Elect) and not election.answers:
        return "{me} timed out and is asking for <votes>[ in <term> {term}]. "
    is_asking = isinstance(move.act, acts.ReachVoters)
    return "{me} has {votes}[ in <term> {term}]. " if is_asking else ""


def _hopeless_template(
    election: ShownElection, candidate: Server, rules: ElectionRules, better: list[int]
) -> str:
    """Say why no later term helps a candidate. The ``better`` servers have refused because of its log."""
    if None in rules.count(candidate).missing:
        return "{me} can't win. Under the changed rule, no number of <votes> is enough."
    behind = "less up-to-date than " + ("the logs on {better}" if better[1:] else "{better}'s")
    if election.prospect is Prospect.LOG_BEHIND:
        return f"{{me}} can't win because its log is {behind}."
    if better:
        return f"{{me}} can't win right now. Its log is {behind}, and too few other servers can respond."
    if rules.count(candidate).needs_majority:
        return "{me} can't reach a <majority>{of_voters}, so it can't win right now."
    return "{me} can't get {needed} <votes>, so it can't win right now."


def _lacking_group(moment: Moment, count: QuorumCount) -> Text:
    """In joint consensus, name the first group of voters in which a count is too low."""
    for age, group in zip(("old", "new"), count.groups, strict=False):
        if count.members.outgoing and group.missing:
            voters = moment.naming.mentions(group.voters)
            return say(" of the {age} members ({voters})", age=age, voters=voters)
    return ""
