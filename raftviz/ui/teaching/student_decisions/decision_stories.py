"""Finds the story of a student's decision, and gives it to a player."""

import copy

import attrs

from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.teaching.lessons.running.open_questions import secrecy_after
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.teaching.rounds.other_answer import other_answer
from raftviz.tools.consequences.cause_text import cause_text
from raftviz.tools.consequences.consequence import Continuation, find_consequence
from raftviz.tools.consequences.future import Scene
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.stories.player import StoryPlayer, StorySearch
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.stories.story import SideStory, stopped_at_harm
from raftviz.ui.teaching.student_decisions.played_consequence import UNCOVERED, of_decision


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


def show_story(
    context: AppContext, decision: OpenDecision, start: Cursor, answer: int
) -> StoryPlayer:
    """Show the whole cluster at the decision, and then play its story. The caller must close the player."""
    home, player = context.controller.own_session, StoryPlayer(context, context.window)
    player.put_on_stage(_still_picture(home, decision, start))
    context.controller.show_given_caption(UNCOVERED)
    player.find(decision_story(home, decision, start, answer), lambda _: player.play())
    return player


def _still_picture(home: Session, decision: OpenDecision, start: Cursor) -> Session:
    """Return the cluster at a decision. ``home`` can contain Raft's answer, which the student has not given."""
    paused = Continuation((Scene(None, int(start.time_us)),), ("",), "")
    return ContinuationSession.of_continuation(home, start, paused, "", decision.server.id)


def play_mistake_story(player: StoryPlayer, run: LessonRun, mistake: Answer) -> None:
    """Play a wrong decision of a lesson up to its outcome."""
    assert mistake.decision is not None
    home = story_home(run, mistake)

    def begin(_: SideStory) -> None:
        player.show_stop(0)
        player.play()

    player.put_on_stage(_still_picture(home, mistake.decision, mistake.asked_at))
    player.find(_mistake_story(home, mistake), begin)


def story_home(run: LessonRun, mistake: Answer) -> Session:
    """Return a copy of the lesson's session that has the secrets of the story.

    An open question hides what the story must show, such as commits. Only Raft's answer stays secret.
    """
    home = copy.copy(run.session)
    secrecy = secrecy_after(mistake, run.current, run.lesson.servers, home.spoilers.details)
    home.spoilers = attrs.evolve(home.spoilers, of_story=lambda: secrecy)
    home.history = copy.copy(home.history)
    home.history.hides_right_answers = run.current.question is mistake.question
    return home


def told_as_mistake(story: SideStory, home: Session) -> SideStory:
    """Stop a story at its harm. While its ``story_home`` hides Raft's answer, it lacks Raft's ending."""
    if story.endings and home.history.hides_right_answers:
        story = attrs.evolve(story, endings=story.endings[:1])
    return stopped_at_harm(story)


def _mistake_story(home: Session, mistake: Answer) -> StorySearch:
    decision, start, answer = mistake.decision, mistake.asked_at, int(mistake.value)
    assert decision is not None
    found = yield from find_consequence(home.checker, start, decision, answer)
    story = attrs.evolve(
        of_decision(home, start, decision, found),
        outcome=found.outcome or found.yours.ending,
        cause=(mistake.question.cause or cause_text(decision, answer)) if found.outcome else "",
    )
    return told_as_mistake(story if story.has_premise else attrs.evolve(story, opening=""), home)
