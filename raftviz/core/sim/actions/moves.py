"""The switch of the whiteboard, and the moves that exist only there."""

from typing import ClassVar, Self

import attrs
from msgspec.structs import replace

from raftviz.core.sim.actions import action
from raftviz.core.sim.actions.action import Action, ActionContext, NoEffect, Target
from raftviz.core.sim.actions.servers import ServerAction
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.events import ActionPerformed, UnexplainedChange
from raftviz.core.sim.fault_reasons import APPOINTED, CLOCK_RUNS
from raftviz.core.sim.history import NETWORK, Moment
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.links.reach import OF_CANDIDATE, OF_LEADER, OF_RESULT, Mishap, Reach
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.whiteboard import with_released_writes
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.inputs import Input, ResendDue, TimerFired
from raftviz.raft.leader import become_leader
from raftviz.raft.messages import ClientResponse
from raftviz.raft.reasons import Explanation, explain
from raftviz.raft.server import Candidate, Follower, Leader

_TIMED_OPTIONS = {
    ("pre_vote", True): "PreVote",
    ("check_quorum", True): "CheckQuorum",
    ("reads", "lease"): "a lease",
}
"""The options with which servers measure how long they have received no message."""


def timed_option_obstacle(option: str, chosen: object) -> str:
    """If the whiteboard is impossible with this value of an option, return why. Otherwise return ""."""
    title = _TIMED_OPTIONS.get((option, chosen))
    return f"{title} depends on time, but the whiteboard has no clock" if title else ""


def whiteboard_obstacle(settings: Settings, network: Network) -> str:
    """Return why a cluster with these options cannot go to the whiteboard, or an empty text."""
    for server in (*range(1, settings.servers + 1), *network.overrides):
        options = network.current_options(settings.options, server)
        for (option, _), title in _TIMED_OPTIONS.items():
            if obstacle := timed_option_obstacle(option, getattr(options, option)):
                remedy = "Choose another way to read" if option == "reads" else f"Turn off {title}"
                return f"{obstacle}. {remedy} first"
    return ""


@attrs.frozen
class Whiteboard(Action):
    """Stop all timers and hold all messages in flight, so only moves change the cluster.

    With “off”, the timers start over and the held messages are released.
    """

    is_on: action.Switch

    word = "whiteboard"
    phrase = "turn the whiteboard {is_on}"
    activity = "switch to the whiteboard"

    @property
    def reach(self) -> Reach:
        """Messages that still wait for a disk write are held, like those in flight."""
        return Reach(holds_all=True)

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if the switch already has this position."""
        if context.network.is_whiteboard == self.is_on:
            raise NoEffect(f"the whiteboard is already {'on' if self.is_on else 'off'}")

    def perform(self, world: World) -> None:
        """Switch. Each server and client whose timer changes gets a record of its own."""
        self.check(world)
        if self.is_on and (obstacle := whiteboard_obstacle(world.settings, world.network)):
            raise NoEffect(obstacle)
        cause, now = len(world.branch), world.time_us
        for _, flight in sorted(world.flights.items()):
            world.schedule_flight(flight.hold(now) if self.is_on else flight.release(now))
        network = attrs.evolve(world.network, is_whiteboard=self.is_on)
        if network.load:
            network = attrs.evolve(network, load=attrs.evolve(network.load, since_us=now))
        because = () if self.is_on else (Explanation(CLOCK_RUNS, {}),)
        world.record(ActionPerformed(self), -1, NETWORK, network, because)
        world.find_move()
        # On the whiteboard, ``record`` removes the timers that are set here.
        text = "its timer stopped" if self.is_on else "its timer began again"
        for host in [host for host in world.hosts.values() if host.status is not CRASHED]:
            world.record(
                UnexplainedChange(host.id, text), cause, host.id, _with_timer(world, host), ()
            )
            world.queue.add_host(world.hosts[host.id])
        for address, client in sorted(world.clients.items(), reverse=True):
            if client.operation or client.every_us:
                wake_us = (
                    now + world.current_settings.client_timeout_us if client.retries else NEVER
                )
                next_us = now + client.every_us if client.every_us else NEVER
                after = replace(client, wake_us=wake_us, next_us=next_us)
                world.record(UnexplainedChange(address, text), cause, address, after, ())


def _with_timer(world: World, host: Host) -> Host:
    now, timeouts = world.time_us, world.timeouts
    is_leader = isinstance(host.server.role, Leader)
    takes_us = timeouts.heartbeat_us[host.id] if is_leader else timeouts.draw(host.id, now)
    return replace(
        with_released_writes(host, now),
        timer_us=now + takes_us,
        timer_from_us=now,
        timer_cause=len(world.branch),
    )


@attrs.frozen
class Appoint(ServerAction):
    """On the whiteboard, make a server the leader of its current term before the first move.

    Use this to set up an exercise that starts after the election.
    """

    word = "appoint"
    phrase = "begin with {target} as leader"
    activity = "appoint leaders"

    def _obstacle(self, host: Host) -> str:
        if host.server.current_term and isinstance(host.server.role, Follower):
            return ""
        return f"{name(host.id)} has to be a follower in term 1 or later"

    def _change(self, world: World, host: Host) -> None:
        has_begun = any(
            not isinstance(record.event, ActionPerformed | UnexplainedChange)
            for record in world.branch.records()
        )
        if has_begun or not world.network.is_whiteboard:
            raise NoEffect("you can only appoint a leader on the whiteboard, before the first move")
        cluster = world.cluster_of(host.id)
        cluster = attrs.evolve(cluster, options=attrs.evolve(cluster.options, no_op=False))
        because = explain(APPOINTED, host.id, term=host.server.current_term)
        world.apply_transition(
            ActionPerformed(self), -1, host, become_leader(cluster, host.server, because)
        )


@attrs.frozen
class ExchangeMove(Action):
    """A move in which the requests of one server reach other servers, which respond by the rules of Raft."""

    sender: Target

    roles: ClassVar[tuple[type, ...]]
    """The roles in which the sender can make the move."""
    wrong_role: ClassVar[str]
    """What is wrong with a sender that has another role."""
    server_input: ClassVar[Input] = ResendDue()

    @property
    def reach(self) -> Reach:
        """The requests that arrive. The action must be ``resolved``."""
        raise NotImplementedError

    def _reach(self, requests: tuple[type, ...], mishap: Mishap | None) -> Reach:
        sender, *receivers = map(int, self.targets)
        return Reach(sender, tuple(receivers), requests, mishap=mishap)

    def resolved(self, context: ActionContext) -> Self:
        """Return the move with numbers instead of roles, if a server has each of these roles."""
        try:
            return self.with_targets(lambda target: resolve(context, target))
        except NoEffect:
            return self

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if the sender cannot make this move, or if it cannot reach a receiver."""
        if not context.network.is_whiteboard:
            raise NoEffect(f"“{self.word}” is a whiteboard move, so it needs “whiteboard on” first")
        sender, *receivers = (context.hosts[resolve(context, target)] for target in self.targets)
        for host in (sender, *receivers):
            check_running(host)
        if not isinstance(sender.server.role, self.roles):
            raise NoEffect(f"{name(sender.id)} {self.wrong_role}")
        for host in receivers:
            if host is sender:
                raise NoEffect(f"{name(host.id)} doesn't send requests to itself")
            if context.network.is_cut(sender.id, host.id):
                raise NoEffect(f"the link from {name(sender.id)} to {name(host.id)} is cut")
            self._check_receiver(sender, host.id)

    def _check_receiver(self, sender: Host, receiver: int) -> None:
        """Raise NoEffect if the sender has no request for this server."""

    def perform(self, world: World) -> None:
        """Let the sender send its requests. They arrive in the next events."""
        self.check(world)
        for server in self.reach.receivers if self.reach.mishap == Mishap.HOLD_WRITE else ():
            has_delay = settings_of(world.settings, world.network, server).disk_us[1] > 0
            if not (has_delay or world.settings.interrupts_writes):
                raise NoEffect(
                    f"{name(server)}'s disk writes are instant, so there's no write to hold"
                )
        if obstacle := self.result_obstacle(world.moment):
            raise NoEffect(obstacle)
        self._begin(world)

    def result_obstacle(self, moment: Moment) -> str:
        """If a resolved move is to lose or hold a result, but has none, say so. Only a trial shows this."""
        if self.reach.mishap not in OF_RESULT:
            return ""
        world = World.aside(moment)
        self._begin(world)
        world.finish_move()
        flights = (
            flight for record in world.branch.records(moment.count) for flight in record.flights
        )
        if any(isinstance(flight.message, ClientResponse) for flight in flights):
            return ""
        return (
            "no client gets a result in this move. A leader only responds when it commits a command that the "
            "client sent to it"
        )

    def _begin(self, world: World) -> None:
        world.begin_move(self.reach)
        world.deliver_input(
            ActionPerformed(self), -1, world.hosts[self.reach.sender], self.server_input
        )


def check_running(host: Host) -> None:
    """Raise NoEffect if a server cannot take part in a move."""
    if not host.is_up:
        state = "has crashed" if host.status is CRASHED else "is paused"
        raise NoEffect(f"{name(host.id)} {state}")


_BUT = {"after": "but"}


@attrs.frozen
class Elect(ExchangeMove):
    """On the whiteboard, make a server time out once.

    Its vote requests only reach the servers listed after “with”.
    """

    receivers: action.Receivers | None = attrs.field(
        default=None, metadata={"after": "with", "said_after": "and reach"}
    )
    mishap: Mishap | None = attrs.field(default=None, metadata=_BUT)

    word = "elect"
    phrase = "let {sender} time out{receivers}{mishap}"
    activity = "hold elections on the whiteboard"
    roles = (Follower, Candidate)
    wrong_role = "is a leader, and leaders don't start elections"
    server_input = TimerFired(early=True)

    @property
    def reach(self) -> Reach:
        """The vote requests that arrive."""
        return self._reach(OF_CANDIDATE, self.mishap)


@attrs.frozen
class ReachVoters(ExchangeMove):
    """On the whiteboard, deliver a candidate's vote request to more servers in the same term."""

    receivers: action.Receivers = attrs.field(metadata={"after": "->", "said_after": "reach"})
    mishap: Mishap | None = attrs.field(default=None, metadata=_BUT)

    word = "reach"
    phrase = "let {sender}'s vote request {receivers}{mishap}"
    activity = "deliver vote requests on the whiteboard"
    roles = (Candidate,)
    wrong_role = "isn't a candidate"

    @property
    def reach(self) -> Reach:
        """The vote requests that arrive."""
        return self._reach(OF_CANDIDATE, self.mishap)


@attrs.frozen
class Copy(ExchangeMove):
    """On the whiteboard, deliver a leader's AppendEntries requests to these servers, including retries.

    If the leader has no new entries, it sends a heartbeat.
    """

    receivers: action.Receivers = attrs.field(metadata={"after": "->", "said_after": "to"})
    up_to: action.LastIndex | None = attrs.field(default=None, metadata={"after": "up"})
    mishap: Mishap | None = attrs.field(default=None, metadata=_BUT)

    word = "copy"
    phrase = "copy {sender}'s log {receivers}{up_to}{mishap}"
    activity = "copy entries on the whiteboard"
    roles = (Leader,)
    wrong_role = "isn't a leader, and only leaders send entries"

    @property
    def reach(self) -> Reach:
        """The requests with entries that arrive."""
        reach = self._reach(OF_LEADER, self.mishap)
        return reach if self.up_to is None else attrs.evolve(reach, up_to=self.up_to)

    def _check_receiver(self, sender: Host, receiver: int) -> None:
        compacted = sender.server.log.snapshot_index
        if receiver not in sender.server.as_leader.next_index:
            raise NoEffect(f"{name(receiver)} isn't a member of the cluster")
        if self.up_to is not None and self.up_to < compacted:
            raise NoEffect(
                f"{name(sender.id)} can only send its whole snapshot, up to entry {compacted}"
            )
