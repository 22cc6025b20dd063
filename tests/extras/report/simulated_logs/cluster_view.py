"""The simulated cluster as its operator sees it: names, processes and connections."""

import uuid

import attrs

from raftviz.core.sim.host import CRASHED, PAUSED

SECOND = 1_000_000

_NAMES = (
    ("n1", "n2", "n3", "n4", "n5", "n6"),
    ("db-0", "db-1", "db-2", "db-3", "db-4", "db-5"),
    ("ada", "birch", "cedar", "dune", "elm", "fjord"),
)


@attrs.frozen
class Identity:
    """All names of one server."""

    name: str
    number: int
    uuid: str
    address: str

    @property
    def hex(self):
        return f"{self.number:x}"

    @property
    def aliases(self):
        return self.name, self.hex, str(self.number), self.uuid, self.address


def random_identities(chance, count):
    """Return the names of the servers 1 to ``count``. They share one host, or one port."""
    names = chance.sample(chance.choice(_NAMES)[:count], count)
    address = chance.choice(("127.0.0.1:2470{}", "192.0.2.1{}:8300"))
    return {
        server: Identity(
            name,
            chance.randrange(2**56, 2**64),
            str(uuid.UUID(int=chance.getrandbits(128))),
            address.format(server),
        )
        for server, name in enumerate(names, 1)
    }


@attrs.define
class ClusterView:
    """A simulated cluster, and the facts about it that the simulator does not model."""

    world: object
    identities: dict
    sides: dict = attrs.Factory(dict)
    """During a partition, the side of each server."""
    resets: bool = False
    """Whether the partition closes connections, as a proxy does. Otherwise, they time out."""
    powerless: set = attrs.Factory(set)
    """The crashed servers whose machines are off, so that nothing closes their connections."""
    expelled: set = attrs.Factory(set)
    """Pairs of servers: the first one knows that the second one was removed, and rejects it."""

    @property
    def now(self):
        return self.world.time_us

    def server(self, server):
        return self.world.hosts[server].server

    def running(self):
        """Return the servers that are neither crashed nor paused."""
        return [server for server, host in self.world.hosts.items() if host.is_up]

    def configuration(self, server):
        return self.world.cluster.configuration_of(self.server(server))

    def obstacle(self, source, target):
        """Return why a server cannot reach another: "removed", "timeout", "closed" or "refused". Otherwise ""."""
        status = self.world.hosts[target].status
        if (source, target) in self.expelled:
            return "removed"
        if self.sides.get(source) != self.sides.get(target):
            return "closed" if self.resets else "timeout"
        if status is PAUSED or target in self.powerless:
            return "timeout"
        if status is CRASHED:
            return "refused"
        return "removed" if (target, source) in self.expelled else ""
