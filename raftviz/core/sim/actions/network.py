"""The actions on the network: partitions, cut links and link quality."""

from typing import Any, ClassVar

import attrs
from msgspec.structs import replace

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.actions import action
from raftviz.core.sim.actions.action import Action, ActionContext, NoEffect, Target
from raftviz.core.sim.actions.settings import FOR
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import NETWORK
from raftviz.core.sim.links.network import Flight, HeldFlight, Network
from raftviz.core.sim.links.routes import CUT_PLACE
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.reasons import EXCEPTION, Explanation

NO_CUT_LINK = "no links are cut"


@attrs.frozen
class NetworkAction(Action):
    """An action that replaces the state of the network."""

    def _network_after(self, context: ActionContext) -> Network:
        """Return the network after the action. Raise NoEffect if it does not change."""
        raise NotImplementedError

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if the action would not change the network."""
        self._network_after(context)

    def perform(self, world: World) -> None:
        """Change the network. Then check whether each message in flight can still reach its receiver."""
        before, network = world.network, self._network_after(world)
        if not world.settings.inherits_links:
            network = attrs.evolve(network, later_links={})
        if network.cuts is not before.cuts or network.groups is not before.groups:
            for flight in tuple(world.flights.values()):
                cut = network.is_cut(flight.source, flight.target)
                changed = _flight_after_change(flight, world.time_us, cut=cut)
                if changed is not flight:
                    world.schedule_flight(changed)
        world.record(ActionPerformed(self), -1, NETWORK, network, self._because())

    def _because(self) -> tuple[Explanation, ...]:
        return ()


def _flight_after_change(flight: Flight, now_us: int, *, cut: bool) -> Flight:
    """If the link is now cut, mark the message as lost. If the link works again, undo this."""
    # While a message is held, it does not move. So it can be lost only after its release.
    if isinstance(flight, HeldFlight):
        caught = _flight_after_change(flight.caught, flight.since_us, cut=cut)
        return flight if caught is flight.caught else replace(flight, caught=caught)
    if cut and flight.lost_us is None and flight.position(now_us) < CUT_PLACE:
        stops = max(now_us, flight.time_of(CUT_PLACE))
        return replace(flight, lost_us=stops, lost_why="cut")
    if not cut and flight.lost_why == "cut":
        return replace(flight, lost_us=None, lost_why="")
    return flight


def _directions(
    context: ActionContext, link: tuple[Target, Target], *, both: bool = True
) -> set[tuple[int, int]]:
    source, target = (resolve(context, end) for end in link)
    if source == target:
        raise NoEffect("a server has no link to itself")
    return {(source, target), (target, source)} if both else {(source, target)}


@attrs.frozen
class SplitAction(NetworkAction):
    """An action that partitions the network."""

    def _because(self) -> tuple[Explanation, ...]:
        return (Explanation(faults.PARTITION, {}),)


@attrs.frozen
class Partition(SplitAction):
    """Split the servers into groups that can't reach each other.

    Any servers you leave out form one more group.
    """

    groups: action.Groups
    one_way: bool = False
    """Whether only messages from the first group to the second group are lost."""

    word = "partition"
    phrase = "{groups}"
    activity = "partition the network"

    def _network_after(self, context: ActionContext) -> Network:
        groups = [frozenset(resolve(context, t) for t in group) for group in self.groups]
        named = [server for group in groups for server in group]
        if len(named) != len(set(named)):
            raise NoEffect("a server can't be on two sides of a partition")
        if not self.one_way:
            groups.append(frozenset(context.hosts) - frozenset(named))
        sides = tuple(group for group in groups if group)
        if len(sides) < 2:
            raise NoEffect("that would put every server on the same side of the partition")
        return context.network.split(sides, one_way=self.one_way)

    def _because(self) -> tuple[Explanation, ...]:
        return (Explanation(faults.PARTITION, EXCEPTION if self.one_way else {}),)


@attrs.frozen
class Isolate(SplitAction):
    """Cut a server off from all other servers. Clients can still reach it, and an earlier partition stays."""

    target: Target

    word = "isolate"
    activity = "isolate servers"

    def _network_after(self, context: ActionContext) -> Network:
        network, server = context.network, resolve(context, self.target)
        groups = network.groups or (frozenset(context.hosts),)
        if not any(server in group and len(group) > 1 for group in groups):
            raise NoEffect(f"{name(server)} is already cut off from all other servers")
        return network.split(network.groups_apart((server,), context.hosts))


@attrs.frozen
class Heal(NetworkAction):
    """End the partition, reconnect isolated servers and sites, and restore all cut links."""

    word = "heal"
    phrase = "heal the network"
    activity = "heal the network"

    def _network_after(self, context: ActionContext) -> Network:
        if not context.network.groups and not context.network.cuts:
            raise NoEffect(NO_CUT_LINK)
        return attrs.evolve(context.network, groups=(), cuts=frozenset(), isolated=frozenset())

    def _because(self) -> tuple[Explanation, ...]:
        return (Explanation(faults.HEAL, {}),)


@attrs.frozen
class Cut(NetworkAction):
    """Cut the link between two servers. All messages on a cut link are lost."""

    source: Target
    target: Target
    both: bool = False

    word = "cut"
    phrase = "cut the link {source}"
    activity = "cut links"

    def _network_after(self, context: ActionContext) -> Network:
        cuts = _directions(context, (self.source, self.target), both=self.both)
        return attrs.evolve(context.network, cuts=context.network.cuts | cuts)


@attrs.frozen
class Restore(NetworkAction):
    """Restore a cut link."""

    source: Target
    target: Target
    both: bool = False

    word = "restore"
    phrase = "restore the link {source}"
    activity = "restore links"

    def _network_after(self, context: ActionContext) -> Network:
        cuts = context.network.cuts
        left = cuts - _directions(context, (self.source, self.target), both=self.both)
        if left == cuts:
            raise NoEffect("this link isn't cut")
        return attrs.evolve(context.network, cuts=left)


def with_quality(
    context: ActionContext, link: action.Link | None, server: Target | None, **changes: Any
) -> Network:
    """Return the network with another quality of one link, of the links of one server, or of all links."""
    network = context.network
    later = dict(network.later_links)
    if server is not None:
        me = resolve(context, server)
        ends: list[tuple[Target, Target]] = [(me, other) for other in context.hosts if other != me]
        changed = {
            direction for pair in (*ends, link) if pair for direction in _directions(context, pair)
        }
        quality = network.quality
        later[me] = attrs.evolve(later.get(me, quality), **changes)
    elif link is None:
        changed, quality = {*network.links}, attrs.evolve(network.quality, **changes)
        later = {owner: attrs.evolve(own, **changes) for owner, own in later.items()}
    else:
        changed, quality = _directions(context, link), network.quality
    links = {link: attrs.evolve(network.quality_of(*link), **changes) for link in changed}
    if link is None and server is None and "latency_us" in changes:
        usual = attrs.evolve(network, quality=quality).usual_latency_us
        links = {link: attrs.evolve(own, latency_us=usual(*link)) for link, own in links.items()}
    return attrs.evolve(
        network, quality=quality, links={**network.links, **links}, later_links=later
    )


@attrs.frozen
class _SetPercentage(NetworkAction):
    """Set the probability that something happens to a message, on all links, one link or the links of a server."""

    probability: action.Probability
    link: action.Link | None = attrs.field(default=None, metadata={"after": "on"})
    server: Target | None = attrs.field(default=None, metadata=FOR)

    field: ClassVar[str]
    """The field of ``LinkQuality`` that contains the probability."""

    def _network_after(self, context: ActionContext) -> Network:
        return with_quality(context, self.link, self.server, **{self.field: self.probability})


@attrs.frozen
class SetLoss(_SetPercentage):
    """Set the percentage of messages that are lost on all links, one link, or one server's links."""

    word = "loss"
    phrase = "set the message loss rate{link} to {probability}{server}"
    activity = "change the message loss rate"
    field = "loss"


@attrs.frozen
class SetDuplication(_SetPercentage):
    """Set the percentage of messages that arrive twice."""

    word = "duplication"
    phrase = "set the message duplication rate{link} to {probability}{server}"
    activity = "change the message duplication rate"
    field = "duplicate"


@attrs.frozen
class SetReorder(_SetPercentage):
    """Set the percentage of messages that are delayed so later ones arrive first."""

    word = "reordering"
    phrase = "set the message reordering rate{link} to {probability}{server}"
    activity = "change the message reordering rate"
    field = "reorder"


@attrs.frozen
class SetLatency(NetworkAction):
    """Set how long messages take to arrive (one way). Without “on” or “for”, round trips between sites stay."""

    latency_us: action.LatencyRange
    link: action.Link | None = attrs.field(default=None, metadata={"after": "on"})
    server: Target | None = attrs.field(default=None, metadata=FOR)

    word = "latency"
    phrase = "set the one-way latency{link} to {latency_us}{server}"
    activity = "change the latency"

    def _network_after(self, context: ActionContext) -> Network:
        return with_quality(context, self.link, self.server, latency_us=self.latency_us)
