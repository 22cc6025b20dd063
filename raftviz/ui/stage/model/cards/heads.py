"""What the beginning of a row says about its server: name, role, term and vote."""

import msgspec

from raftviz.core.explain.relevance import has_had_leader, is_contested
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.secrecy.viewpoint import asked_flight, named_index
from raftviz.raft.messages import InstallSnapshotRequest
from raftviz.ui.stage.model.detail_words import vote_words
from raftviz.ui.stage.model.state import StageState


class RowHead(msgspec.Struct, frozen=True, gc=False):
    """A server in words. Hidden values are empty, and a value that a recording lacks says so.

    ``role`` is the status of a server that does not run. The bar has the color of ``term``, and is gray for 0.
    """

    name: str
    role: str = ""
    term: int = 0
    term_text: str = ""
    vote: str = ""
    label: str = ""
    is_crashed: bool = False
    is_broken: bool = False
    is_leader: bool = False
    side: int = 0

    @property
    def stored(self) -> str:
        """The term and the vote, such as “term 3 · voted S1”."""
        return self.stored_wordings[0]

    @property
    def stored_wordings(self) -> tuple[str, ...]:
        """The term and the vote, and then shorter wordings."""
        if not self.term_text:
            return (self.vote,)
        term, vote = self.term_text, self.vote and f" · {self.vote}"
        return f"term {term}{vote}", f"t{term}{vote}", f"term {term}", f"t{term}"


def head_of(state: StageState, host: Host) -> RowHead:
    """Return the beginning of the row of a server. It agrees with the server on the ring."""
    moment, shown = state.moment, state.servers[host.id - 1]
    if moment.secrecy.hides_cluster and host.unknown:
        return _seen_head(state, host)
    recording = moment.history.recording
    is_own = host.id in (moment.staging.own_server, recording and recording.own_server)
    you = "you" if is_own or moment.secrecy.hides_cluster else ""
    return RowHead(
        shown.name,
        shown.word or (shown.role if "roles" in state.details else ""),
        0 if shown.term_text == "?" else shown.term,
        shown.term_text,
        shown_vote(state, host),
        ", ".join(filter(None, (you, shown.label))),
        host.status is CRASHED,
        host.id in state.harm.servers,
        is_leader=shown.role == "leader" and not shown.word and "roles" in state.details,
        side=state.setting.side_number(host.id),
    )


def _seen_head(state: StageState, host: Host) -> RowHead:
    """Return the head of another server's row. It tells only the term of the message that this server sent."""
    name, flight = state.moment.naming.name(host.id), asked_flight(state.moment)
    label = state.moment.staging.label_of(host.id)
    if flight is None or flight.source != host.id:
        return RowHead(name, label=label)
    term = host.server.current_term
    if named_index(flight) is None and not isinstance(flight.message, InstallSnapshotRequest):
        return RowHead(name, "responds", term, str(term), label=label)
    return RowHead("The request", "", term, str(term), f"from {name}")


def shown_vote(state: StageState, host: Host) -> str:
    """Return the vote of a server, unless its term has had a leader and nothing refers to the vote."""
    vote, secrecy = vote_words(state.moment, host, state.details), state.moment.secrecy
    if not vote:
        return ""
    hosts, term = state.cluster.hosts, state.servers[host.id - 1].term
    recording = state.moment.history.recording
    is_needed = (
        "voted_for" in state.details
        or secrecy.hides_cluster
        or state.moment.staging.own_server
        or (recording and recording.own_server)
        or state.harm.servers
        or (secrecy.hides_conclusions and is_contested(hosts, term))
        or state.kept.has(("vote", host.id))
    )
    return vote if is_needed or not has_had_leader(state.moment, hosts, term) else ""
