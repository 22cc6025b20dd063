"""Finds the story of a student's decision, and gives it to a player."""

import attrs

from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.teaching.rounds.other_answer import other_answer
from raftviz.tools.consequences.consequence import Continuation, find_consequence
from raftviz.tools.consequences.future import Scene
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.stories.player import StoryPlayer, StorySearch
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.teaching.decisions.played_consequence import UNCOVERED, of_decision


def decision_story(
    home: Session, decision: OpenDecision, start: Cursor, answer: int
) -> StorySearch:
    """Find what an answer to the decision at ``start`` causes.

    After a right answer, the story shows only the endings, for the most tempting wrong answer.
    """
    is_right = decision.is_right(answer)
    wrong = other_answer(decision) if is_right else answer
    assert wrong is not None
    found = yield from find_consequence(home.checker, start, decision, wrong)
    name = "the other answer" if is_right else "your answer"
    return attrs.evolve(of_decision(home, start, decision, found, name), skips_moves=is_right)


def show_review(
    context: AppContext, decision: OpenDecision, start: Cursor, answer: int
) -> StoryPlayer:
    """Show the whole cluster at the decision, and then play its story. The caller must close the player."""
    home, player = context.controller.own_session, StoryPlayer(context, context.window)
    # The open session can already contain Raft's answer, which the student has not given.
    paused = Continuation((Scene(None, int(start.time_us)),), ("",), "")
    me = decision.server.id
    player.put_on_stage(ContinuationSession.of_continuation(home, start, paused, "", me))
    context.controller.show_caption(UNCOVERED)
    player.find(decision_story(home, decision, start, answer), lambda _: player.play())
    return player
