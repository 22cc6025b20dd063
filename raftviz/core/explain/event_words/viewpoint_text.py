"""The tooltips and the texts for screen readers, for a moment that ``as_seen`` has reduced."""

from raftviz.core.explain.findings.vote_states import votes_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.members import role_in_cluster
from raftviz.core.sim.moment_counts import counts_at
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.core.sim.secrecy.viewpoint import (
    LAST,
    PREVIOUS,
    asked_flight,
    has_confirmed,
    is_without_logs,
)
from raftviz.raft.messages import entries_of


def seen_server_text(moment: Moment, number: int) -> str:
    """Return what the deciding server knows about a server. The first line names the server."""
    host, naming = moment.state.hosts[number], moment.naming
    server, name = host.server, naming.name(number)
    if not host.unknown:
        word = role_in_cluster(server, moment.history.settings.configuration)
        lines = [f"{name} (you), {word}, term {server.current_term}"]
        if moment.secrecy.shows_votes:
            vote = (
                f"voted for {naming.name(server.voted_for)}"
                if server.voted_for
                else "haven't voted"
            )
            lines.append(f"You {vote} in this term.")
            lines += [
                f"You have {what.value}s from {naming.names(count.agreed)}."
                for what, count in counts_at(moment, host).items()
                if votes_of(server) and count.agreed
            ]
        if not is_without_logs(moment.secrecy):
            lines.append(f"Your last index is {server.log.last_index}.")
        if moment.secrecy.shows_own_commits:
            lines.append(f"Your commit index is {server.commit_index}.")
        return "\n".join(lines)
    lines = []
    if "current_term" not in host.unknown:
        lines.append(f"Its message is from term {server.current_term}.")
    if has_confirmed(host):
        lines.append(f"It has acknowledged your log up to entry {server.log.last_index}.")
    return "\n".join((name, *(lines or ["You don't know its state."])))


def seen_entry_text(moment: Moment, number: int, index: int) -> str:
    """Say how the deciding server knows about an index of a log. The text can be empty."""
    host, flight = moment.state.hosts[number], asked_flight(moment)
    log = host.server.log
    if index > log.last_index:
        coming = entries_of(flight.message) if flight and not host.unknown else ()
        terms = [entry.term for entry in coming if entry.index == index]
        return f"The request carries entry {index} from term {terms[0]}." if terms else ""
    if not host.unknown or index <= log.snapshot_index or log[index].command is UNKNOWN_COMMAND:
        return ""
    command = log[index].command
    if command is LAST or command is PREVIOUS:
        return f"The request says this is the {'last' if command is LAST else 'previous'} entry."
    if has_confirmed(host):
        return f"{moment.naming.name(number)} has acknowledged this entry."
    return "The request contains this entry."
