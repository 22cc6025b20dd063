"""What can happen to a server that a student names, played on to its outcome."""

from collections.abc import Iterator
from functools import partial

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Moment
from raftviz.raft.server import Leader
from raftviz.teaching.lessons.slides.what_if.incidents import Incident, crash_leader, serve
from raftviz.teaching.lessons.slides.what_if.recovery import Recovery


def server_incidents(now: Moment, server: int) -> Iterator[Incident]:
    """Yield the incidents that the status and the role of a server allow."""
    state, name = now.state, now.naming.name(server)
    host = state.hosts[server]
    election = acts.Elect(server) if now.network.is_whiteboard else acts.Timeout(server)
    can_campaign = not (isinstance(host.server.role, Leader) or election.why_not(state))
    for is_possible, deed, script, keywords in (
        (host.is_up, "crashes", _crash, "too"),
        (not acts.Restart(server).why_not(state), "restarts", _restart, "wakes"),
        (can_campaign, "times out first", _time_out, "election candidate runs wins becomes leader"),
        (host.is_up and len(state.hosts) > 1, "is cut off", _cut_off, "alone"),
    ):
        if is_possible:
            yield Incident(f"{name} {deed}", f"{name} {deed}", partial(script, server), keywords)


def _crash(server: int, run: Recovery) -> str:
    if server == run.leader:
        return crash_leader(run)
    run.play(f"{run.name(server)} crashes", acts.Crash(server))
    serve(run)
    return ""


def _restart(server: int, run: Recovery) -> str:
    run.play(f"{run.name(server)} restarts with the data on its disk", acts.Restart(server))
    run.settle()
    return f"{run.name(server)} restarted as a follower."


def _time_out(server: int, run: Recovery) -> str:
    name = run.name(server)
    is_behind = any(run.term(peer) > run.term(server) for peer in run.peers(server))
    run.campaign(server)
    run.play(f"{name} times out, and asks for votes")
    if is_behind and not run.has_role(server, Leader):
        run.campaign(server)
        run.play(f"its term was too old, so {name} tries again")
    if not run.is_whiteboard:
        term = run.term(server)
        run.wait(lambda: run.working_leader or run.term(server) > term, 0.6)
    has_won = run.has_role(server, Leader)
    run.settle()
    return f"{name} won its election." if has_won else f"{name} got too few votes."


def _cut_off(server: int, run: Recovery) -> str:
    groups = (tuple(at for at in group if at != server) for group in run.world.network.groups)
    partition = acts.Partition(((server,), *filter(None, groups)))
    if not partition.why_not(run.world):
        run.play(f"a partition separates {run.name(server)} from the others", partition)
    serve(run)
    return ""
