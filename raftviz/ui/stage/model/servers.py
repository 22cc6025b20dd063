"""What the stage shows of one server: its role, its status, its term and its timer."""

from collections.abc import Mapping

import msgspec
from msgspec.structs import replace

from raftviz.core.explain.harms.harm import Harm
from raftviz.core.sim.details import Details
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host, Status
from raftviz.core.sim.members import ClusterRole, cluster_at, role_in_cluster
from raftviz.core.sim.units import NEVER
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.server import Follower, Leader

Timer = tuple[int, int]
"""The times at which a timer has started, and at which it expires."""


class ServerState(msgspec.Struct, frozen=True, gc=False):
    """All that the stage shows of a server, except its timer and its log.

    - ``term``: the current term. For a crashed server, this is the term on its disk. If roles and terms
      are hidden, it is 1, so that all servers have the same color.
    - ``term_text``: the term as a text, "?" if it is unknown, or "" if terms are hidden.
    - ``word``: the role or the status, such as "crashed". Followers and leaders need no word.
    - ``is_seen``: False if a student decides for another server, and does not know the role of this one.
    - ``label``: what an author calls the server, such as "the voter".
    - ``has_role``: False if the server looks like a follower only because its role is hidden or unknown.
    """

    id: int
    name: str
    term: int
    term_text: str
    role: ClusterRole
    status: Status
    word: str = ""
    is_broken: bool = False
    is_seen: bool = True
    label: str = ""
    has_role: bool = True

    @property
    def words(self) -> str:
        """The label, the role or the status, and the term, such as “leader, term 2”."""
        if not self.is_seen:
            return ", ".join(filter(None, (self.label, "state unknown")))
        role = self.role if self.has_role and self.word in {"", Status.PAUSED.value} else ""
        term = f"term {self.term_text}" if self.term_text else ""
        return ", ".join(filter(None, (self.label, role, self.word, term)))


class Surroundings(msgspec.Struct, frozen=True, gc=False):
    """What the appearance of the servers depends on, besides their own state.

    ``badges`` say how a server differs from the others.
    """

    details: Details
    cluster: Cluster
    options: Mapping[int, Options]
    badges: Mapping[int, tuple[str, ...]]
    harm: Harm


def server_state(moment: Moment, host: Host, around: Surroundings) -> ServerState:
    """Return what the stage shows of a server."""
    server, unknown, details = host.server, host.unknown, around.details
    is_crashed = host.status is CRASHED
    on_disk = is_crashed and "durable" not in unknown
    term = host.disk.durable.current_term if on_disk else server.current_term
    number = "?" if "current_term" in unknown and not on_disk else str(term)
    has_role = "roles" in details and not is_crashed
    role = role_in_cluster(server, around.cluster.configuration) if has_role else "follower"
    return ServerState(
        server.id,
        moment.naming.name(server.id),
        term if "roles" in details or "terms" in details else 1,
        number if "terms" in details else "",
        role,
        host.status,
        _word(host, role),
        server.id in around.harm.servers,
        label=moment.staging.label_of(server.id),
        has_role=has_role and "role" not in unknown,
    )


def seen_state(moment: Moment, shown: ServerState) -> ServerState:
    """Return a server as the deciding server sees it."""
    if moment.state.hosts[shown.id].unknown:
        return replace(shown, term=0, term_text="?", role="follower", word="", is_seen=False)
    return shown


def timer_of(moment: Moment, host: Host, around: Surroundings) -> Timer | None:
    """Return a server's election timer, or a leader's timer of CheckQuorum, if the stage shows it."""
    if not (host.is_up and host.timer_us < NEVER and "timers" in around.details):
        return None
    role = host.server.role
    if type(role) is not Leader:
        return host.timer_from_us, host.timer_us
    if host.unknown or not around.options[host.id].check_quorum:
        return None
    # A leader has only the timer of its heartbeats, and checks after a fixed number of them.
    beats, beat_us = cluster_at(moment, host.id).timeout_beats, host.timer_us - host.timer_from_us
    start_us = host.timer_from_us - role.tasks.beats % beats * beat_us
    return start_us, start_us + beats * beat_us


def is_candidate(host: Host) -> bool:
    """Return whether a server is running, and asks for votes or pre-votes."""
    kind = type(host.server.role)
    return kind is not Follower and kind is not Leader and host.is_up


def _word(host: Host, role: ClusterRole) -> str:
    if "status" in host.unknown:
        return "state unknown"
    if not host.is_up:
        return host.status_word
    if "role" in host.unknown:
        return "role unknown"
    return "" if role in {"follower", "leader"} else role
