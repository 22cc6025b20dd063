"""Search for moves that continue a whiteboard run and show the harm of changed rules."""

from collections.abc import Generator, Iterable

import attrs

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.session.moves import actions_until
from raftviz.core.session.positions import play_moves
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.clients import with_own_client
from raftviz.core.sim.history import Moment
from raftviz.raft.server import Leader
from raftviz.tools.search.verdict.exploration import Moves
from raftviz.tools.search.verdict.harm_search import harm_from
from raftviz.tools.search.verdict.model import Safety, Verdict
from raftviz.tools.search.verdict.story import StoryScript, harm_story, stuck_story
from raftviz.tools.search.verdict.stuck_search import suspicions_from
from raftviz.tools.search.verdict.trial_run import TrialRun

_MOST_SLICES = 200
"""The search gives up after yielding this many times, because a class is waiting for it."""


def continued_verdict(
    verdict: Verdict, end: Moment
) -> Generator[None, None, tuple[Verdict, int] | None]:
    """Return the verdict with a story that continues the run at ``end``, or None.

    Also return the number of moves after ``end``. The run is replayed with the changed rules from
    its start, because they can affect what the servers have saved or confirmed before ``end``.
    """
    actions = [act for _, act in actions_until(end)]
    if actions[:1] != [acts.Whiteboard(is_on=True)] or not end.network.is_whiteboard:
        return None
    if end.variants or end.network.is_overruled:
        return None
    session = Session.of_settings(attrs.evolve(end.history.settings, variants=verdict.changes))
    play_moves(session, actions)
    start, answer = TrialRun.of(session), verdict.main_answer
    if _logs(start.end) != _logs(end):
        return None
    is_unsafe = answer.safety is Safety.UNSAFE
    ways = (yield from _ways_to_harm(start)) if is_unsafe else suspicions_from(start)
    for moves in ways:
        yield
        run = start
        for move in moves:
            run = run.after([with_own_client(move, run.world)])
        statements = tuple(map(act_to_text, (*actions[1:], *run.moves)))
        tell = harm_story if is_unsafe else stuck_story
        if told := tell(verdict.changes, StoryScript(end.history.settings, statements)):
            own = attrs.evolve(answer, story=told.story, ending=f"{told.ending}.")
            return attrs.evolve(verdict, basic=own, extensions=()), len(run.moves)
    return None


def _ways_to_harm(start: TrialRun) -> Generator[None, None, Iterable[Moves]]:
    # The search begins by restarting all servers, which would needlessly change the question's story.
    running = [host for host in start.world.hosts.values() if host.is_up]
    for leader in (host.id for host in running if isinstance(host.server.role, Leader)):
        followers = tuple(host.id for host in running if host.id != leader)
        if followers and (run := start.after([acts.Copy(leader, followers)])).harm:
            return (run.moves,)
    search = harm_from(start)
    try:
        for _ in range(_MOST_SLICES):
            yield next(search)
    except StopIteration as stop:
        return () if stop.value is None else (stop.value,)
    return ()


def _logs(moment: Moment) -> object:
    hosts = moment.state.hosts.values()
    return [(host.status, host.server.current_term, [*host.server.log]) for host in hosts]
