"""The actions on the whole cluster: options, members and leadership."""

import attrs

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.actions.action import (
    Action,
    ActionContext,
    Learners,
    NoEffect,
    OptionName,
    OptionValue,
    Target,
    Targets,
)
from raftviz.core.sim.actions.moves import timed_option_obstacle
from raftviz.core.sim.actions.servers import ServerAction
from raftviz.core.sim.actions.settings import FOR, chosen_server, for_server, network_with
from raftviz.core.sim.actions.sites import PlaceServer
from raftviz.core.sim.actions.targets import leader_of, resolve
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import NETWORK
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.world import World
from raftviz.raft import inputs
from raftviz.raft.addresses import name
from raftviz.raft.cluster import READS
from raftviz.raft.reasons import Explanation

MAX_GROWN_SERVERS = 9
"""The size up to which new servers can be created during a run."""

_TO = {"after": "to", "said_after": "through"}
"""The metadata of the field ``server``, which names the leader that receives a change of the members."""


def asked_leader(context: ActionContext, chosen: Target | None) -> Host:
    """Return the chosen leader, or else the leader with the highest term. Raise NoEffect without one."""
    if chosen is None:
        hosts, fault = context.hosts, "the cluster has no leader right now"
    else:
        server = resolve(context, chosen)
        hosts, fault = {server: context.hosts[server]}, f"{name(server)} isn't an active leader"
    leader = leader_of(hosts)
    if leader is None:
        raise NoEffect(f"this action needs a leader, but {fault}")
    return leader


@attrs.frozen
class CreateServer(Action):
    """Start a new server with an empty disk and the next number, such as S6 in a cluster of five.

    It isn't a member until you list it in “members”. During a partition, it can't reach any other server.
    It goes to the first of the sites that have the fewest servers, but at least one.
    """

    word = "new-server"
    phrase = "start a new server"
    activity = "start new servers"
    creates_server = True

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if the cluster cannot grow."""
        if len(context.hosts) >= MAX_GROWN_SERVERS:
            raise NoEffect(
                f"this cluster already has {len(context.hosts)} servers, and the limit is {MAX_GROWN_SERVERS}"
            )

    def perform(self, world: World) -> None:
        """Create the server."""
        self.check(world)
        cause, server = len(world.branch), world.create_server(ActionPerformed(self)).part
        if site := world.network.sites.site_of(server):
            placed = attrs.evolve(
                world.network, sites=world.network.sites.with_server_in(server, site)
            )
            event = ActionPerformed(PlaceServer(server, site), is_part=True)
            world.record(event, cause, NETWORK, placed, ())


@attrs.frozen
class ChangeMembers(Action):
    """Ask the leader to make these servers the cluster's voting members.

    If there's more than one leader, pick one with “to”.
    """

    voters: Targets
    server: Target | None = attrs.field(default=None, metadata=_TO)

    word = "members"
    phrase = "set the voting members to {voters}{server}"
    activity = "change the membership"

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if there is no leader to ask."""
        asked_leader(context, self.server)

    def perform(self, world: World) -> None:
        """Ask the leader."""
        voters = tuple(resolve(world, voter) for voter in self.voters)
        leader = asked_leader(world, self.server)
        world.deliver_input(ActionPerformed(self), -1, leader, inputs.ChangeVoters(voters))


@attrs.frozen
class SetLearners(Action):
    """Ask the leader to make exactly these servers learners, which receive the log but can't vote.

    They stay learners until you list them in “members”. “learners none” removes all learners.
    """

    learners: Learners
    server: Target | None = attrs.field(default=None, metadata=_TO)

    word = "learners"
    phrase = "set the learners to {learners}{server}"
    activity = "change the learners"

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if there is no leader to ask."""
        asked_leader(context, self.server)

    def perform(self, world: World) -> None:
        """Ask the leader."""
        learners = tuple(resolve(world, learner) for learner in self.learners)
        leader = asked_leader(world, self.server)
        world.deliver_input(ActionPerformed(self), -1, leader, inputs.ChangeLearners(learners))


@attrs.frozen
class TransferLeadership(ServerAction):
    """Ask the leader to transfer leadership to this server.

    If there's more than one leader, pick one with “from”.
    """

    server: Target | None = attrs.field(default=None, metadata={"after": "from"})

    word = "transfer"
    phrase = "transfer leadership{server} to {target}"
    activity = "choose the next leader"
    statuses = tuple(Status)

    def host(self, context: ActionContext) -> Host:
        """Return the host of the next leader. Raise NoEffect if it already leads, or without a leader."""
        host = ServerAction.host(self, context)
        if asked_leader(context, self.server).id == host.id:
            raise NoEffect(f"{name(host.id)} is already the leader")
        return host

    def _change(self, world: World, host: Host) -> None:
        leader = asked_leader(world, self.server)
        world.deliver_input(ActionPerformed(self), -1, leader, inputs.StartTransfer(host.id))


CHANGEABLE: dict[str, tuple[bool | int | str, ...]] = {
    "pre_vote": (False, True),
    "check_quorum": (False, True),
    "reads": READS,
    "sessions": (0, 1, 4),
    "campaign": (False, True),
    "parallel_write": (False, True),
}
"""The options that users can change during a simulation, with the possible values.

``sessions`` can be any number. The numbers here are examples.
"""


@attrs.frozen
class SetOption(Action):
    """Change an option.

    The options are pre_vote, check_quorum, campaign, and parallel_write (on or off), reads (log, index,
    lease, or local), and sessions (a number or off).
    """

    name: OptionName
    value: OptionValue
    server: Target | None = attrs.field(default=None, metadata=FOR)

    word = "option"
    phrase = "set {name}{server}"
    activity = "change options"

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if the server does not exist now, or if it cannot have its own value."""
        if chosen_server(self, context) and self.name == "sessions":
            raise NoEffect("the session limit is replicated, so it's the same on every server")
        obstacle = timed_option_obstacle(self.name, self.value)
        if obstacle and context.network.is_whiteboard:
            raise NoEffect(obstacle)

    def perform(self, world: World) -> None:
        """Change the option."""
        self.check(world)
        server = chosen_server(self, world)
        after = network_with(world.settings, world.network, server, self.name, self.value)
        if after is None:
            raise NoEffect(f"the “{self.name}” option already has that value")
        because = Explanation(faults.SET_OPTION, {"option": self.name, **for_server(server)})
        world.record(ActionPerformed(self), -1, NETWORK, after, (because,))
