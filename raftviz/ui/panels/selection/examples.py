"""The stories behind *Show me*: how the logs can occur, how a server wins, and what can become of an entry."""

import attrs

from raftviz.core.analysis import demonstration
from raftviz.core.analysis.answers import PositionAnswers
from raftviz.core.explain.moves.story_text import move_text
from raftviz.core.session.positions import ORIGIN_TITLE, play_moves
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor, free_name
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.types import Action, Whiteboard
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.world import World
from raftviz.tools.consequences.scene_text import OPENINGS
from raftviz.ui.stories.session import ContinuationSession, side_checker
from raftviz.ui.stories.story import SideStory


@attrs.frozen
class AnswerExample:
    """Moves from the displayed position of ``home``. The ``claim`` completes “These moves show how …”."""

    home: Session
    moves: list[Action]
    branch_name: str
    claim: str

    def story(self, secrecy: Secrecy) -> SideStory:
        """Return the moves with their sentences. The run of ``home`` does not change."""
        home = self.home
        checker = side_checker(home, home.cursor, self.branch_name)
        world = World.at(
            checker.history,
            home.branch,
            count=home.count,
            time_us=home.time_us,
            new_branch=self.branch_name,
            watcher=checker,
        )
        moments, texts = [world.moment], []
        for number, move in enumerate(self.moves, 1):
            play_move(world, move)
            opening, is_last = OPENINGS.get(type(move), ""), number == len(self.moves)
            texts.append(move_text(moments[-1], world.moment, is_decisive=is_last, opening=opening))
            moments.append(world.moment)
        stops = [Cursor(world.branch, moment.count, moment.time_us) for moment in moments]
        run = ContinuationSession(checker, stops, texts, secrecy)
        run.title = home.title
        run.harms += tuple(violation.property for violation in checker.violations)
        return SideStory(run, f"These moves show how {self.claim}.")

    def open_branch(self) -> None:
        """Make the moves in a new branch of ``home``."""
        self.home.open_branch(free_name(self.branch_name, self.home.branch_names()))
        play_moves(self.home, self.moves)


def find_example(
    session: Session, answers: PositionAnswers, kind: str, number: int
) -> AnswerExample:
    """Return the example for a link such as ``elect:3``. Raises DemonstrationError."""
    if kind == "origin":
        settings, moves = demonstration.moves_to_position(answers)
        empty = Session.of_settings(settings, ORIGIN_TITLE)
        if isinstance(moves[0], Whiteboard):
            play_moves(empty, [moves.pop(0)])
        return AnswerExample(empty, moves, "example", "a cluster can end up with these logs")
    if kind == "elect":
        moves = demonstration.moves_to_elect(session.moment, answers, number)
        return AnswerExample(session, moves, f"S{number} wins", f"S{number} can win")
    fate = answers.fates[number]
    entry = f"entry {fate.index} from term {fate.entry[-1]}"
    if kind == "lose":
        moves = demonstration.moves_to_lose(session.moment, answers, fate)
        return AnswerExample(session, moves, f"lose {entry}", f"{entry} can be lost")
    moves = demonstration.moves_to_commit(session.moment, answers, fate)
    return AnswerExample(session, moves, f"commit {entry}", f"{entry} can be committed")
