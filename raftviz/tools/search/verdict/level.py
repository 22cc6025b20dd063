"""A level of *Break it yourself*: whether the user's moves have done harm, and which move helps next."""

from collections.abc import Generator, Sequence
from enum import Enum, auto

import attrs

from raftviz.core.explain.harms.visible_harm import concluding_harm, visible_harm
from raftviz.core.properties.properties import Violation
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.moves import actions_until, moves_until
from raftviz.core.session.positions import play_moves
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.clients import with_own_client
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.history import Moment, State
from raftviz.core.sim.world import World
from raftviz.tools.search.verdict.harm_search import harm_from
from raftviz.tools.search.verdict.model import HarmStory
from raftviz.tools.search.verdict.trial_run import TrialRun

_MOVES = (
    acts.ExchangeMove, acts.Request, acts.Wake, acts.Timeout, acts.MessageAction, acts.FinishWrite,
    acts.Crash, acts.Restart, acts.Pause, acts.Resume, acts.Compact,
    acts.Partition, acts.Heal, acts.Cut, acts.Restore,
)  # fmt: skip
"""The actions that count in each level. Raft survives all of them."""


class Standing(Enum):
    """What the moves of a user have reached."""

    OPEN = auto()
    SOLVED = auto()
    UNFAIR = auto()
    """An action was no move, or the same moves also do harm with Raft's rules."""


class Level:
    """Judges the positions of a whiteboard that begins with the setup of a story."""

    def __init__(self, story: HarmStory) -> None:
        solution = _end_of(story.scenario)
        end = solution.moment
        harm = concluding_harm(end, solution.violations)
        assert harm is not None
        self.goal = harm.kind.value
        *played, _switch = moves_until(end)
        # A story can continue after the move that tears a ticket.
        ends = (move.end for move in reversed(played))
        self.par = move_count(
            next((at for at in ends if visible_harm(at, solution.violations)), end)
        )
        self._allowed = (*_MOVES, *(type(move.act) for move in played))
        moves = [without_message_id(move.act) for move in reversed(played)]
        self._known = _way(TrialRun.of(_end_of(story.setup)), moves)
        """Positions from which a way to harm is known, each with its next move. Those near the harm come first."""
        self._known += [(_position(move.before), without_message_id(move.act)) for move in played]

    def standing(self, moment: Moment, violations: Sequence[Violation]) -> Standing:
        """Return what the moves up to a moment have reached. Each kind of visible harm solves the level."""
        actions = [act for _, act in actions_until(moment)][1:]  # The first starts the whiteboard.
        if not all(isinstance(act, self._allowed) for act in actions):
            return Standing.UNFAIR
        if not visible_harm(moment, violations):
            return Standing.OPEN
        raft = Session.of_settings(attrs.evolve(moment.history.settings, variants=()))
        play_moves(raft, [acts.Whiteboard(is_on=True), *actions])
        return Standing.UNFAIR if visible_harm(raft.moment, raft.violations) else Standing.SOLVED

    def hint(self, session: Session) -> Generator[None, None, acts.Action | None]:
        """Return the next move on a way to harm, or None if the search finds no way."""
        position = _position(session.moment.state)
        if all(known != position for known, _ in self._known):
            run = TrialRun.of(session)
            # Keep the whole way, because a search from its next position could begin another one.
            moves = yield from harm_from(run)
            self._known += _way(run, moves or ())
        return next((move for known, move in self._known if known == position), None)


def _end_of(scenario: str) -> Session:
    session = Session.of_scenario(parse_scenario(scenario))
    session.go_to_end()
    return session


def _way(run: TrialRun, moves: Sequence[acts.Action]) -> list[tuple[object, acts.Action]]:
    """Return each position with its move, the last first. As in the window, each passenger gets a client."""
    way = []
    for planned in moves:
        move = with_own_client(planned, run.world)
        if isinstance(move, acts.Wake) and move.why_not(run.world):
            move = run.retry
        way.append((_position(run.world), without_message_id(move)))
        run = run.after((move,))
    return way[::-1]


def move_count(moment: Moment) -> int:
    """Return the number of moves so far, as the slider and *History* count them."""
    return sum(not isinstance(move.act, acts.Whiteboard) for move in moves_until(moment))


def _position(cluster: State | World) -> object:
    """Return a cluster without its times, so that other moves can lead to the same position."""
    return (
        [
            (host.server, host.status, host.disk.durable, host.disk.bad_bits)
            for host in cluster.hosts.values()
        ],
        [(flight.source, flight.target, flight.message) for flight in cluster.flights.values()],
        {client.operation.command for client in cluster.clients.values() if client.operation},
        cluster.network,
    )
