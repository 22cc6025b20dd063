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
    acts.Elect: "You need an election next. Which server should time out, and who would vote for it?",
    acts.ReachVoters: "An election is still going on. Which servers should get the vote request?",
    acts.Wake: "A client is still waiting for its result. Which server should it retry with?",
    acts.Request: "You need a command from a client next. Which server should get it?",
    acts.Crash: "A server that crashes loses its role and everything that isn't on disk. Where would that help?",
    acts.ChangeMembers: "You need a membership change next. Which servers should be voters afterward?",
    acts.Compact: "You need a snapshot next. Which server should replace its applied entries with a snapshot?",
    acts.Restart: "You need one of the crashed servers back.",
    acts.Release: "A message is still being held. What would change if it arrived now?",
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
        return f"{name(leader)} missed an election. What happens if its request reaches another server?"
    if any(missing_indexes(state, leader, receiver) for receiver in receivers):
        return f"The leader, {name(leader)}, has entries that other servers are missing. Which servers need them?"
    return f"Even without new entries, a heartbeat can tell {name(leader)} and its followers something new."
