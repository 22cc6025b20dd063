"""Say why a cluster with a written condition is stuck: what the condition last refused, unlike Raft's rule."""

from raftviz.core.explain.rule_checks.decision_replay import RuleCall, replay_decision
from raftviz.core.sim.history import Moment
from raftviz.core.sim.moment_counts import known_cluster
from raftviz.core.sim.quorum_counts import Counted, QuorumCount, count_quorum
from raftviz.raft.addresses import name
from raftviz.raft.cluster import Cluster
from raftviz.raft.server import Server
from raftviz.system.plurals import counted


def last_refusal(end: Moment) -> str:
    """Return a sentence about the last such refusal before a moment, or an empty text."""
    for count in range(end.count, 0, -1):
        moment = Moment(end.history, end.branch, count, end.branch.time_at(count))
        if decision := replay_decision(moment):
            for call in decision.calls:
                if call.values is not None and call.result < call.expected:
                    server = moment.state.hosts[decision.server.id].server
                    return _sentence(call, server, known_cluster(moment, server.id))
    return ""


def _sentence(call: RuleCall, server: Server, cluster: Cluster) -> str:
    me, log = name(server.id), server.log
    match call.name, call.arguments:
        case "log_is_up_to_date", (_, index, term):
            return (
                f"{me} has {_log_words(log.last_index, log.last_term)}, and the changed rule makes it refuse a "
                f"candidate with {_log_words(index, term)}."
            )
        case "accepts_leader", (_, term):
            return f"The changed rule makes {me} reject the leader of its current term ({term})."
        case "entries_match", (_, index, _):
            where = (
                f"after entry {index}, even though the logs match up to there"
                if index
                else "starting at index 1"
            )
            return f"The changed rule makes {me} reject the leader's entries {where}."
        case "leader_commit_index", _:
            copies = count_quorum(cluster, server, Counted.COPIES, call.expected)
            return (
                f"Entry {call.expected} is on {_share(copies)} servers, but the changed rule won't let {me} "
                "commit it."
            )
    votes = count_quorum(cluster, server, Counted.VOTES, agreed=call.arguments[0])
    return f"{me} gets {_share(votes)} votes, but the changed rule won't let it win."


def _share(count: QuorumCount) -> str:
    return f"{len(count.agreed)} of {len(count.voters)}"


def _log_words(last_index: int, last_term: int) -> str:
    if not last_index:
        return "an empty log"
    return f"{counted(last_index, 'entry')} up to term {last_term}"
