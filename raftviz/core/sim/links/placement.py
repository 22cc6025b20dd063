"""Two answers that need no simulation: which sites a cluster can lose, and how long a write takes.

Both follow the members, rules, settings and faults of a moment. A time is a ``Span`` that holds for every draw
of the latencies and disk writes, as long as the ``assumptions`` do.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping

import attrs

from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment, hosts_at
from raftviz.core.sim.members import members_at
from raftviz.core.sim.moment_counts import known_cluster
from raftviz.core.sim.quorum_counts import Counted, would_suffice
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.units import span_words
from raftviz.raft.quorum import Configuration

Span = tuple[int, int]
"""The shortest and the longest time, in µs."""

ONE_AT_A_TIME = "clients know the leader and send one write at a time (overlapping ones can take another round trip)"
FAULTS_STAY = "the current faults stay"
MEMBERS_STAY = "the membership change stays unfinished, so it takes an old and a new majority"
NO_BAD_LUCK = "no message is lost or reordered by chance"
LOGS_ARE_CURRENT = "the next leader's log is up to date, and no server disrupts it"
SESSION_IS_OPEN = "clients already have a session"
TIMEOUTS_SUFFICE = "the election timeout lets a leader win and stay"
CLIENTS_STAY = "a crashed site's clients keep running"
NO_JITTER = "links between sites have no jitter or pauses (real ones do, and then short timeouts cause needless elections)"


@attrs.frozen
class SiteLoss:
    """What's left if a site's servers fail: the working ``voters``, and whether they can elect and commit.

    ``leaders`` has the present leader if it can stay, and otherwise each server that can take over. ``write_us``
    covers all of them, and all clients that reach them. It's None if there are none.
    """

    site: str
    voters: tuple[int, ...]
    leaders: tuple[int, ...]
    write_us: Span | None

    @property
    def survives(self) -> bool:
        """Whether the cluster can still commit."""
        return bool(self.leaders)


@attrs.frozen
class LeaderPlace:
    """How long a write takes while the leader is in a site.

    - ``servers``: the site's servers that can lead. The spans cover all of them.
    - ``commit_us``: from the request's arrival at the leader to its commit. None if no server here can lead.
    - ``write_us``: from a client's request to its response, for each site with clients. None if these
      clients are cut off from the leader.
    """

    site: str
    servers: tuple[int, ...]
    commit_us: Span | None
    write_us: Mapping[str, Span | None]


@attrs.frozen
class PlacementAnswers:
    """Both answers. Each site has one of the ``losses``, and each site with servers one of the ``leaders``."""

    members: Configuration
    losses: tuple[SiteLoss, ...]
    leaders: tuple[LeaderPlace, ...]
    assumptions: tuple[str, ...]

    @property
    def can_commit(self) -> bool:
        """Whether the cluster can commit before it loses anything more."""
        return any(place.servers for place in self.leaders)


def placement_answers(moment: Moment) -> PlacementAnswers:
    """Return the answers for the cluster as it is at a moment."""
    cluster, sites = _PlacedCluster(moment), moment.network.sites
    return PlacementAnswers(
        cluster.members,
        tuple(map(cluster.loss_of, sites.names)),
        tuple(cluster.leader_in(site.name) for site in sites if site.servers),
        (*cluster.assumptions(), *cluster_assumptions(moment)),
    )


def cluster_assumptions(moment: Moment, varied: str = "") -> Iterator[str]:
    """Yield what every figure about a cluster assumes, except about the setting with the key ``varied``."""
    network = moment.network
    servers = [settings_of(moment.history.settings, network, it) for it in moment.servers]
    disk_us = _covering([own.disk_us for own in servers])
    if disk_us and varied != "disk":
        yield f"a disk write takes {span_words(disk_us) if disk_us[1] else 'no time'}"
    if varied != "pre_vote" and not any(own.options.pre_vote for own in servers):
        yield "PreVote is off"
    if network.sites:
        yield CLIENTS_STAY
        is_steady = all(link.latency_us[0] == link.latency_us[1] for link in network.own_qualities)
        if (
            is_steady
            and varied != "reorder"
            and not any(it.reorder for it in network.all_qualities)
        ):
            yield NO_JITTER


def assumptions_sentence(assumptions: Iterable[str]) -> str:
    """Join assumptions so that nobody takes them for findings. Without any, return ""."""
    clauses = "; ".join(assumptions)
    return f"These figures assume that {clauses}." if clauses else ""


class _PlacedCluster:
    def __init__(self, moment: Moment) -> None:
        self._moment = moment
        self._network = network = moment.network
        self._hosts = hosts_at(moment)
        self._settings = {
            server: settings_of(moment.history.settings, network, server) for server in self._hosts
        }
        self.members = members_at(moment).configuration
        self._working = self.members.voters_among(
            [server for server, host in self._hosts.items() if host.can_write]
        )
        leader = leader_of(self._hosts)
        self._leader = leader.id if leader else 0

    def loss_of(self, site: str) -> SiteLoss:
        sites = self._network.sites
        lost = sites.servers_in(site)
        left = self._working.difference(lost)
        able = [it for it in self._hosts if it not in lost and self._can_lead(it, left)]
        leaders = [self._leader] if self._leader in able else able
        writes = (
            self._write_us(home, sites.site_of(leader), self._answer_us(leader, left))
            for leader in leaders
            for home in sites.client_sites
        )
        return SiteLoss(
            site, tuple(sorted(left)), tuple(leaders), _covering([*filter(None, writes)])
        )

    def leader_in(self, site: str) -> LeaderPlace:
        sites, working = self._network.sites, self._working
        servers = [
            it for it in sites.servers_in(site) if it in self._hosts and self._can_lead(it, working)
        ]
        answer_us = _covering([self._answer_us(server, working) for server in servers])
        writes = {home: self._write_us(home, site, answer_us) for home in sites.client_sites}
        commit_us = _covering([self._commit_us(server, working) for server in servers])
        return LeaderPlace(site, tuple(servers), commit_us, writes)

    def _can_lead(self, server: int, working: Collection[int]) -> bool:
        """Return whether a server can commit with these voters, after an election unless it leads now."""
        options, reached = self._settings[server].options, self._reached(server, working)
        if not self._suffice(server, Counted.COPIES, reached):
            return False
        if server == self._leader:
            can_send = self._hosts[server].can_write or options.parallel_write
            is_heard = not options.check_quorum or self._suffice(server, Counted.CONTACTS, reached)
            return can_send and is_heard
        return (
            server in working and options.campaign and self._suffice(server, Counted.VOTES, reached)
        )

    def _reached(self, server: int, voters: Collection[int]) -> list[int]:
        loses_all = self._network.loses_all
        return [
            voter
            for voter in voters
            if voter == server or not (loses_all(server, voter) or loses_all(voter, server))
        ]

    def _suffice(self, server: int, what: Counted, voters: Collection[int]) -> bool:
        cluster = known_cluster(self._moment, server)
        return would_suffice(cluster, self._hosts[server].server, what, voters, self.members)

    def _answer_us(self, leader: int, working: Collection[int]) -> Span:
        return _sum(self._commit_us(leader, working), (self._settings[leader].apply_us,) * 2)

    def _commit_us(self, leader: int, working: Collection[int]) -> Span:
        copies = {at: self._copy_us(leader, at) for at in self._reached(leader, working)}

        def enough_us(end: int) -> int:
            order = sorted(copies, key=lambda voter: copies[voter][end])
            return next(
                copies[voter][end]
                for count, voter in enumerate(order, 1)
                if self._suffice(leader, Counted.COPIES, order[:count])
            )

        return enough_us(0), enough_us(1)

    def _copy_us(self, leader: int, voter: int) -> Span:
        """Return how long it takes until a leader knows that a voter has stored a new entry."""
        own = self._settings[leader]
        if voter == leader:
            return own.disk_us
        earliest_us, latest_us = (0, 0) if own.options.parallel_write else own.disk_us
        if (
            own.options.batch > 1
        ):  # The next heartbeat sends the batch too, and it can be due at once.
            wait_us = min(self._moment.history.settings.batch_us, own.heartbeat_us)
            latest_us = max(latest_us, own.real_us(wait_us))
        there, back = (
            self._network.quality_of(*link) for link in ((leader, voter), (voter, leader))
        )
        saving_us = self._settings[voter].disk_us
        return _sum((earliest_us, latest_us), there.latency_us, saving_us, back.latency_us)

    def _write_us(self, home: str, site: str, answer_us: Span | None) -> Span | None:
        network = self._network
        if answer_us is None or network.are_apart(home, site) or network.quality.loss >= 1:
            return None
        one_way_us = network.latency_between(home, site)
        return _sum(one_way_us, answer_us, one_way_us)

    def assumptions(self) -> Iterator[str]:
        network, options = self._network, [own.options for own in self._settings.values()]
        yield ONE_AT_A_TIME
        yield TIMEOUTS_SUFFICE
        if network.groups or network.cuts or not all(it.can_write for it in self._hosts.values()):
            yield FAULTS_STAY
        if self.members.outgoing:
            yield MEMBERS_STAY
        if any(0 < link.loss < 1 or link.reorder for link in network.all_qualities):
            yield NO_BAD_LUCK
        has_dead_link = network.cuts or any(link.loss >= 1 for link in network.own_qualities)
        if has_dead_link or not all(own.campaign for own in options):
            yield LOGS_ARE_CURRENT
        if any(own.sessions for own in options):
            yield SESSION_IS_OPEN


def _sum(*spans: tuple[int, ...]) -> Span:
    return sum(span[0] for span in spans), sum(span[1] for span in spans)


def _covering(spans: Collection[Span]) -> Span | None:
    return (min(low for low, _ in spans), max(high for _, high in spans)) if spans else None
