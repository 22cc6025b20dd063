"""The settings of a simulated cluster: size, seed, latencies, timeouts and initial state."""

from collections.abc import Iterable, Mapping
from functools import lru_cache

import attrs

from raftviz.core.sim.links.network import LinkQuality, Network
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.quorum import Configuration
from raftviz.raft.server import Persistent

MAX_SERVERS = 51
"""The maximum number of servers in a cluster. Most clusters have five or seven."""


@lru_cache(maxsize=MAX_SERVERS)
def _first_servers(count: int) -> Configuration:
    return Configuration(tuple(range(1, count + 1)))


@attrs.frozen
class Settings:
    """The settings of a cluster. All times are in µs, and ranges include both ends.

    The paper recommends election timeouts of 150–300 ms (§9.3). The heartbeat interval is a third
    of the shortest election timeout. The latency of 10–15 ms is higher than in most networks, so
    that users can see the messages move. Disk writes take 1–2 ms, as on a solid-state disk.

    The guide to scenarios contains the following descriptions.

    - ``members``: The number of servers that are members at the start. With 3, the members are S1, S2
      and S3. The other servers can join later. By default, all servers are members.
    - ``seed``: The number on which all random events depend. The same seed always gives the same run.
    - ``latency_us``: The time that a message needs to reach its receiver.
    - ``election_timeout_us``: The range of election timeouts. Each server chooses a random time in this
      range.
    - ``heartbeat_us``: The time between two heartbeats of a leader. If it is not shorter than the election
      timeout, followers start elections although the leader works.
    - ``disk_us``: The time that a server needs to write to its disk.
    - ``loss``: The percentage of messages that are lost.
    - ``duplicate``: The percentage of messages that arrive twice.
    - ``reorder``: The percentage of messages that are delayed, so that later messages can arrive first.
    - ``requests_us``: The time between two requests of a client that sends requests regularly. With
      “off”, clients send only the requests in the scenario.
    - ``client_timeout_us``: How long a client waits for a response before it sends its request to another
      server.
    - ``retries_in_turn``: Whether a client without a response tries all servers in turn. With “off”, it
      tries the server after the one that it asked last, so it may never find the leader. In a saved
      run without this setting, the value is “off”.
    - ``rechecks``: Whether a server that a wrong decision kept from committing or leading checks its
      majority again at the next response. With “off”, it waits for a new copy or vote. In a saved
      run without this setting, the value is “off”.
    - ``remembers_leader``: Whether a follower that grants a late vote still knows when it last heard from
      its leader. With “off”, it can then help to elect another leader during a lease. In a saved run
      without this setting, the value is “off”.
    - ``inherits_links``: Whether an action such as “latency 80ms for S1” also applies to the links between
      S1 and servers that are created later. In a saved run without this setting, the value is “off”.
    - ``limits_protection``: Whether servers stop ignoring vote requests if their leader no longer works. A
      leader stops if no majority has responded for an election timeout. A follower stops if the candidate
      has an entry of a later term. With “off”, a deposed leader can prevent elections forever. In a saved
      run without this setting, the value is “off”.
    - ``ignores_removed``: Whether a leader to which no majority responds still ignores the vote requests of
      a removed server whose log is no newer. With “off”, this server can depose a leader whose followers
      are slow. In a saved run without this setting, the value is “off”.
    - ``answers_only_asked``: Whether a server answers only the requests that it has received since its last
      start. With “off”, a leader sends a result for each command that it applies, even if the client has
      asked another server.
    - ``interrupts_writes``: Whether a move or a wrong decision can interrupt a disk write that needs no
      time. With “off”, a move can hold a write only on a disk with a delay.
    - ``batch_us``: The longest time for which a leader collects commands before it sends them together.
    - ``drift``: The maximum clock error. With 5%, a clock can be up to 5% too fast or too slow.
    """

    servers: int = 5
    members: int = 0
    seed: int = 1
    latency_us: tuple[int, int] = (ms(10), ms(15))
    election_timeout_us: tuple[int, int] = (ms(150), ms(300))
    heartbeat_us: int = ms(50)
    disk_us: tuple[int, int] = (ms(1), ms(2))
    loss: float = 0.0
    duplicate: float = 0.0
    reorder: float = 0.0
    requests_us: int = 0
    client_timeout_us: int = ms(300)
    retries_in_turn: bool = True
    rechecks: bool = True
    remembers_leader: bool = True
    inherits_links: bool = True
    limits_protection: bool = True
    ignores_removed: bool = True
    answers_only_asked: bool = False
    interrupts_writes: bool = False
    batch_us: int = ms(5)
    drift: float = 0.0
    options: Options = attrs.field(factory=Options)
    variants: tuple[str, ...] = ()
    """The names of the deliberate bugs that are enabled at the start."""
    start: Mapping[int, Persistent] = attrs.field(factory=dict)
    """The data on the disks at the start, by server id. Servers without data have an empty disk."""

    def grown_to(self, servers: int) -> "Settings":
        """Return the settings for a run that has grown to this size. The initial members stay the same."""
        if servers <= self.servers:
            return self
        return attrs.evolve(self, servers=servers, members=self.members or self.servers)

    @property
    def configuration(self) -> Configuration:
        """The members at the start."""
        return _first_servers(self.members or self.servers)

    @property
    def cluster(self) -> Cluster:
        """The cluster with its initial members and options, and without deliberate bugs."""
        shortest, drift = self.election_timeout_us[0], self.options.clock_drift
        # a recording can contain a heartbeat interval of 0
        heartbeat_us = max(1, self.heartbeat_us)
        slowest_beat = heartbeat_us * (1 + drift)
        return Cluster(
            self.configuration,
            self.options,
            timeout_beats=max(1, self.quorum_timeout_us // heartbeat_us),
            lease_beats=int(shortest * (1 - drift) / slowest_beat),
        )

    @property
    def quorum_timeout_us(self) -> int:
        """The time after which a leader steps down if a majority does not respond (CheckQuorum).

        This is the shortest election timeout, or longer if disks or links are very slow.
        """
        response_us = 2 * self.latency_us[1] + 3 * self.disk_us[1]
        return max(self.election_timeout_us[0], response_us, self.heartbeat_us)

    @property
    def quality(self) -> LinkQuality:
        """The initial quality of all links."""
        return LinkQuality(self.latency_us, self.loss, self.duplicate, self.reorder)

    @property
    def network(self) -> Network:
        """The network at the start."""
        return Network(self.quality, variants=self.variants)


CORRECTIONS = (
    "retries_in_turn",
    "rechecks",
    "remembers_leader",
    "limits_protection",
    "inherits_links",
    "ignores_removed",
)
"""The switches that correct the simulator, oldest first. Stored work replays without the ones it didn't have."""


def without_corrections(settings: Settings, names: Iterable[str] = CORRECTIONS) -> Settings:
    """Return the settings with these corrections turned off."""
    return attrs.evolve(settings, **dict.fromkeys(names, False))  # type: ignore[arg-type]
