"""Prepare the situation of a round with ordinary actions, and write them down as statements of a scenario.

A recipe needs only three parts: ``me``, who decides, and the other servers ``a`` and ``b``. The cluster has
five servers, so ``a`` and ``b`` each have a twin that stays on their side. Any two parts are a majority.
"""

from collections.abc import Callable, Iterable
from random import Random

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.targets import is_of_kind, selector_of
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.units import NEVER, duration_text, ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.messages import Message
from raftviz.raft.server import Leader, Server
from raftviz.teaching.rounds.situation import UnfitError

CLUSTER = (
    "latency=12ms disk=8ms heartbeat=400ms election_timeout=3s..5s no_op=off client_timeout=60s"
)
"""The settings of every round. The timers are long, so that only the actions change the cluster."""

TIMING = ("latency 12ms", "disk 8ms", "election-timeout 3s..5s", "heartbeat 400ms")
"""The actions that give another cluster the times of ``CLUSTER``. Its messages then have other ids."""

HALF_WAY_US = ms(6)

_ATTEMPTS = 4
"""How often a recipe repeats an election or a heartbeat before it gives up."""


def _is_quiet(world: World) -> bool:
    moves = any(flight.due_us < NEVER for flight in world.flights.values())
    return not moves and not any(host.disk.writes for host in world.hosts.values())


class RoundBuilder:
    """A simulated cluster, and the ``statements`` that have led to its state."""

    def __init__(self, chance: Random, servers: int, seed: int) -> None:
        self.chance, self.statements = chance, list[str]()
        history = new_history(
            parse_scenario(f"raft 1\ncluster {servers} seed={seed} {CLUSTER}").settings
        )
        self.world = World.at(history)
        self.me, self.a, self.b, *twins = chance.sample(range(1, servers + 1), servers)
        self.twins = dict(zip((self.a, self.b), twins, strict=True))
        self._values = chance.sample(range(1, 10), 9)

    def server(self, server: int) -> Server:
        """Return the state of a server."""
        return self.world.hosts[server].server

    def do(self, act: acts.Action) -> None:
        """Perform an action if it has an effect, and let no time pass."""
        if not act.why_not(self.world):
            event = perform(self.world, act).event
            assert isinstance(event, ActionPerformed)
            self.statements.append(act_to_text(without_message_id(event.act)))

    def run(self, until: Callable[[World], object] = _is_quiet) -> None:
        """Simulate until a condition is true, or until the cluster is quiet."""
        world, start_us = self.world, self.world.time_us
        while not (until(world) or _is_quiet(world)):
            world.run_until(world.next_us())
        if world.time_us > start_us:
            self.statements.append(f"run {duration_text(world.time_us - start_us)}")

    def side(self, *parts: int, without: Iterable[int] = ()) -> set[int]:
        """Let only these parts reach each other, without some twins. Return their servers."""
        group = {*parts, *(self.twins[part] for part in parts if part in self.twins)} - {*without}
        if len(group) == len(self.world.hosts):
            self.do(acts.Heal())
        elif frozenset(group) not in self.world.network.groups:
            self.do(acts.Partition(((*sorted(group),),)))
        return group

    def elect(self, leader: int, *voters: int, without: Iterable[int] = ()) -> None:
        """Make a server the leader of a new term. Only the parts ``voters`` take part."""
        self.side(leader, *voters, without=without)
        self.forget_role(leader)
        for _ in range(_ATTEMPTS):
            self.do(acts.Timeout(leader))
            self.run()
            if isinstance(self.server(leader).role, Leader):
                return
        raise UnfitError

    def forget_role(self, server: int) -> None:
        """Make a leader a follower in its own term."""
        if isinstance(self.server(server).role, Leader):
            self.do(acts.Crash(server))
            self.do(acts.Restart(server))

    def request(self, leader: int) -> None:
        """Let a client send a command that no other entry has, and wait until the leader has it."""
        number = self._values.pop()
        last = self.server(leader).log.last_index
        self.do(acts.Request(f"{self.chance.choice('xy')}={number}", leader))
        self.run(lambda _: self.server(leader).log.last_index > last)

    def write(self, leader: int, *followers: int, times: int = 1) -> None:
        """Let a leader replicate commands to the parts ``followers``, and to no others."""
        group = self.side(leader, *followers)
        for _ in range(times):
            self.request(leader)
            self.run()
        for _ in range(_ATTEMPTS):
            logs = [self.server(server).log for server in group]
            if len({(log.last_index, log.last_term) for log in logs}) == 1:
                return
            self.heartbeat(leader)
        raise UnfitError

    def heartbeat(self, leader: int) -> None:
        """Let a leader send heartbeats."""
        self.do(acts.Timeout(leader))
        self.run()

    def begin(self, leader: int) -> None:
        """Give the cluster a random past, after which all servers have the same log and follow a leader."""
        everyone = self.me, self.a, self.b
        earlier = [self.chance.choice(everyone) for _ in range(self.chance.randint(0, 2))]
        writers = [len(earlier), self.chance.randint(0, 2 * len(earlier) + 1)]
        for turn, server in enumerate((*earlier, leader)):
            self.elect(server, *everyone)
            self.write(server, *everyone, times=writers.count(turn))
        self.heartbeat(leader)

    def catch(
        self,
        kind: str,
        source: int,
        target: int = 0,
        *,
        where: Callable[[Message], object] = lambda _: True,
        beats: int = 0,
    ) -> int:
        """Wait for a message, by default to ``me``, and hold it. Return its id.

        If none comes, the leader ``beats`` sends heartbeats.
        """

        def found(world: World) -> list[Flight]:
            return [
                flight
                for flight in world.flights.values()
                if (flight.source, flight.target, flight.lost_us)
                == (source, target or self.me, None)
                and not isinstance(flight, HeldFlight)
                and is_of_kind(flight.message, kind)
                and where(flight.message)
            ]

        for _ in range(_ATTEMPTS):
            self.run(found)
            if flights := found(self.world):
                self.on(acts.Hold, flights[0].id)
                return flights[0].id
            if beats:
                self.do(acts.Timeout(beats))
        raise UnfitError

    def on(self, kind: type[acts.MessageAction], flight: int) -> None:
        """Perform an action on the message with this id."""
        self.do(kind(selector_of(self.world.flights[flight])))

    def copy(self, flight: int) -> int:
        """Let a copy of a held message arrive, so that the message itself is a repetition."""
        self.on(acts.Duplicate, flight)
        self.run()
        return flight

    def ask(self, decision: str, flight: int) -> OpenDecision:
        """Let everything else happen, and then move a held message half way. Return its decision."""
        self.run()
        self.on(acts.Release, flight)
        self.world.run_until(self.world.time_us + HALF_WAY_US)
        self.statements.append(f"run {duration_text(HALF_WAY_US)}")
        message = self.world.flights.get(flight)
        found = open_decisions(self.world, message) if message and message.lost_us is None else {}
        if decision not in found:
            raise UnfitError
        return found[decision]
