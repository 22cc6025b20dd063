"""Say why a cluster with a written condition is stuck: what the condition last refused, unlike Raft's rule."""

from raftviz.core.explain.decision_replay import RuleCall, replay_decision
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import name
from raftviz.raft.server import Server
from raftviz.system.plurals import counted


def last_refusal(end: Moment) -> str:
    """Return a sentence about the last such refusal before a moment, or an empty text."""
    for count in range(end.count, 0, -1):
        moment = Moment(end.history, end.branch, count, end.branch.time_at(count))
        if decision := replay_decision(moment):
            for call in decision.calls:
                if call.values is not None and call.result < call.expected:
                    hosts = moment.state.hosts
                    return _sentence(call, hosts[decision.server.id].server, len(hosts))
    return ""


def _sentence(call: RuleCall, server: Server, servers: int) -> str:
    me, log = name(server.id), server.log
    match call.name, call.arguments:
        case "log_is_up_to_date", (_, index, term):
            return (
                f"The changed rule makes {me} refuse a candidate with {_log_words(index, term)}, while "
                f"{me} has {_log_words(log.last_index, log.last_term)}."
            )
        case "accepts_leader", (_, term):
            return f"The changed rule makes {me} reject the leader of its own term {term}."
        case "entries_match", (_, index, _):
            where = (
                f"after entry {index}, up to which the logs match" if index else "from index 1 on"
            )
            return f"The changed rule makes {me} reject the leader's entries {where}."
        case "leader_commit_index", _:
            copies = sum(index >= call.expected for index in server.as_leader.match_index.values())
            return (
                f"Entry {call.expected} is on {copies} of {servers} servers, but the changed rule does not "
                f"let {me} commit it."
            )
    votes = len(call.arguments[0])
    return f"{me} gets {votes} of {servers} votes, but the changed rule does not let it win."


def _log_words(last_index: int, last_term: int) -> str:
    if not last_index:
        return "an empty log"
    return f"{counted(last_index, 'entry')} up to term {last_term}"
