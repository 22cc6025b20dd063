"""Find out how a student can finish the open tasks on the whiteboard, or why no way is left."""

from collections.abc import Generator

import attrs

from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.moves.titles import move_title
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import missing_indexes
from raftviz.core.sim.history import State
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.teaching.lessons.running.lost_goals import why_impossible
from raftviz.teaching.lessons.running.move_search import MoveSearch
from raftviz.teaching.lessons.running.step_progress import StepProgress
from raftviz.teaching.lessons.running.trials import Plan, StepTrial, action_of, solution_of

_IDEAS: dict[type, str] = {
    acts.Elect: "The next step is an election. Which server should time out, and which would vote for it?",
    acts.ReachVoters: "An election is still open. Which servers should receive the vote request?",
    acts.Wake: "A client is still waiting for its result. Which server should it ask again?",
    acts.Request: "The next step is a command of a client. Which server should receive it?",
    acts.Crash: "A crash ends a server's role, and only its disk remains. Where would that help?",
    acts.ChangeMembers: "The next step is a change of the members. Which servers should vote afterwards?",
    acts.Compact: "The next step is a snapshot. Which server should replace its applied entries?",
    acts.Restart: "You need a server that has crashed.",
    acts.Release: "A message is still waiting. What would it change now?",
}


@attrs.frozen
class NextMove:
    """The first move of a way to the goal. The ``idea`` leads to it, and the ``title`` names it."""

    move: acts.Action
    idea: str
    title: str


@attrs.frozen
class NoWay:
    """No moves were found that finish the tasks. ``proof`` is a clause that says why none exist, or ""."""

    proof: str = ""


class WayFinder:
    """Remembers the last way, so that one hint after another leads to the goal."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self._tasks_began: Cursor | None = None
        self._way: Plan = ()
        self._found: dict[tuple[object, ...], NextMove | NoWay | None] = {}

    def finding(
        self, step: StepProgress, at: Cursor, *, explores: bool = True
    ) -> Generator[None, None, NextMove | NoWay | None]:
        """Judge the position after the running move. Return None if the tasks need no further move.

        Unless it ``explores``, the search tries only the known ways, which takes almost no time.
        """
        if step.position is not self._tasks_began:
            self._tasks_began, self._way, self._found = step.position, (), {}
        trial = StepTrial(self._session, at, step)
        trial.finish_move()
        if not trial.open:
            return None
        last_action = next(at.branch.act_numbers(0, at.count), None)
        key = at.branch, last_action, *trial.open
        if key in self._found:
            return self._found[key]
        conditions, solution = [task.condition for task in trial.open.values()], solution_of(step)
        search = MoveSearch(trial, (self._way, solution))
        way = yield from search.adapting()
        proof = "" if way else why_impossible(conditions, trial.world, solution)
        if not (way or proof):
            if not explores:
                return NoWay()
            way = yield from search.exploring()
        self._found[key] = self._first_move(way, trial.world) if way else NoWay(proof)
        return self._found[key]

    def _first_move(self, way: Plan, world: World) -> NextMove | None:
        self._way = way
        move = next(filter(None, map(action_of, way)), None)
        if move is None or move.why_not(world):
            return None
        move, state = move.resolved(world), world.history.state_at(*world.place)
        return NextMove(move, _idea(move, state), f"{self._title_of(move, state)}.")

    def _title_of(self, move: acts.Action, before: State) -> str:
        """Return a move in the words of the whiteboard, without the ideas that the lesson still hides."""
        moment = self._session.moment
        return shown_text(move_title(move, before, moment.naming), moment)


def _idea(move: acts.Action, state: State) -> str:
    if not isinstance(move, acts.Copy):
        return _IDEAS.get(type(move), f"Remember that you can {move.activity}.")
    leader, receivers = move.reach.sender, move.reach.receivers
    terms = {server: host.server.current_term for server, host in state.hosts.items()}
    if any(terms[receiver] > terms[leader] for receiver in receivers):
        return f"{name(leader)} has missed an election. What happens if its request reaches another server?"
    if any(missing_indexes(state, leader, receiver) for receiver in receivers):
        return (
            f"The leader {name(leader)} has entries that other logs lack. Which servers need them?"
        )
    return f"Even without new entries, {name(leader)} and its followers learn from a heartbeat."
