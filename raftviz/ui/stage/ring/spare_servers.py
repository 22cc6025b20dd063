"""The command *Add a server*, which lets a spare server or a new one join the open cluster."""

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.members import cluster_at, members_at, wanted_voters_at
from raftviz.core.sim.server_cluster import with_rules
from raftviz.raft.extensions.membership import change_members
from raftviz.raft.server import Server
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import requires

NO_LEADER = "Only a leader can add a server, so let the cluster elect one first."
STILL_JOINING = "Servers join one at a time, and the leader must first copy its log to {}."


def spare_server(moment: Moment) -> int | None:
    """Return a running server that is not a member, or None."""
    hosts, members = moment.state.hosts, members_at(moment).configuration.members
    return next((server for server in hosts if server not in members and hosts[server].is_up), None)


@requires("The cluster of this lesson or slide has no spare server.")
def can_add_server(context: AppContext) -> bool:
    """Return whether a server may join. The questions of a lesson know only the servers that it plans."""
    spoilers, moment = context.session.own_session.spoilers, context.session.session.moment
    is_prepared = spoilers.of_lesson is not None or spoilers.is_slide
    is_planned = len(moment.servers) < moment.history.planned_servers
    return not is_prepared or is_planned or spare_server(moment) is not None


def add_server(context: AppContext) -> None:
    """Ask the leader to add a spare server. Without one, create a server first."""
    controller = context.session
    if controller.session.is_on_whiteboard:
        controller.finish_move()
    moment = controller.session.moment
    leader, spare = leader_of(moment.state.hosts), spare_server(moment)
    voters = (*wanted_voters_at(moment), spare or len(moment.servers) + 1)
    if leader is None:
        controller.show_status(NO_LEADER)
    elif refusal := _refusal(moment, leader.server, voters):
        controller.show_status(refusal)
    else:
        creation = () if spare else _creation(moment, leader.id, voters[-1])
        controller.dispatch(acts.ChangeMembers(voters), after=creation)


def _refusal(moment: Moment, leader: Server, voters: tuple[int, ...]) -> str:
    """Return why the leader cannot add a server now, so that none is created in vain."""
    cluster = with_rules(cluster_at(moment, leader.id), moment.network.variants_of(leader.id), {})
    if joining := cluster.configuration_of(leader).joining:
        return STILL_JOINING.format(moment.naming.name(joining[0]))
    transition = change_members(cluster, leader, voters)
    return transition.because[-1].sentence if transition.server is leader else ""


def _creation(moment: Moment, leader: int, server: int) -> tuple[acts.Action, ...]:
    """Return the actions that start a server. During a partition, it joins the leader's side."""
    groups = (group | {server} if leader in group else group for group in moment.network.groups)
    sides = tuple(tuple(sorted(group)) for group in groups)
    return (acts.CreateServer(), acts.Partition(sides)) if sides else (acts.CreateServer(),)
