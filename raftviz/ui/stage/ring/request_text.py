"""The texts of the field in which the user types a request."""

from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.partition import partition_sides
from raftviz.core.sim.links.side_certainty import is_certain
from raftviz.core.sim.members import cluster_at, role_in_cluster
from raftviz.core.sim.moment_counts import known_variants
from raftviz.raft.sentences import Text, joined, say
from raftviz.raft.server import Leader

BOTH_SIDES = "Clients can reach the servers on both sides of the partition."

FINDS_LEADER = "In a real cluster, the client finds the leader on its own."


def suggested_target(moment: Moment, selected: int | None) -> int:
    """Return the selected server if it runs. Otherwise return the leader or the first running server."""
    hosts, leader = moment.state.hosts, leader_of(moment.state.hosts)
    if selected is not None and hosts[selected].is_up:
        return selected
    if leader is not None and leader.id not in moment.secrecy.unmarked_servers:
        return leader.id
    return next((host.id for host in hosts.values() if host.is_up), min(hosts))


def role_word(moment: Moment, host: Host) -> str:
    """Return the role of a running server, or the status of another server, such as ``crashed``."""
    initial = moment.history.settings.configuration
    return role_in_cluster(host.server, initial) if host.is_up else host.status.value


def target_note(moment: Moment, server: int) -> str:
    """Return sentences about the server that will receive a request, and about a partition."""
    sides = partition_sides(
        moment.state.hosts,
        moment.state.network,
        cluster_at(moment),
        known_variants(moment),
        limits_protection=moment.history.settings.limits_protection,
    )
    sentences = [_about_server(moment, moment.state.hosts[server])]
    if sides:
        sentences.append(BOTH_SIDES)
    for side in () if moment.secrecy.hides_conclusions else sides:
        hosts = {other_server: moment.state.hosts[other_server] for other_server in side.servers}
        running = [host for host in hosts.values() if host.is_up]
        may_elect = side.can_commit and leader_of(hosts) is None
        if may_elect and is_certain(moment, moment.network, running, can_commit=True):
            names = moment.naming.mentions(side.servers)
            sentences.append(
                say(
                    "The side with {names} doesn't have a leader yet. Press ▶ to let it elect one.",
                    names=names,
                )
            )
    return shown_text(joined(" ", sentences), moment)


def _about_server(moment: Moment, host: Host) -> Text:
    name = moment.naming.mention(host.id)
    if not host.is_up:
        return say("{name} isn't running, so it can't respond.", name=name)
    if isinstance(host.server.role, Leader):
        return say(
            "{name} is the leader[ of <term> {term}].", name=name, term=host.server.current_term
        )
    return say("{name} isn't a leader. To write, the client has to find the leader.", name=name)
