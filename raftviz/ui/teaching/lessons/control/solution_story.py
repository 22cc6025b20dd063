"""Turns the stored solution of a challenge into a story. This module needs no Qt.

The solution is a complete session, so it also plays after the challenge has changed.
"""

import attrs

from raftviz.core.explain.harms.visible_harm import visible_harm
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.secrecy.sources import of_story
from raftviz.core.sim.staging import ONLY_WATCHING, WATCHED_STORY
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.model.lesson import ChallengeRules
from raftviz.teaching.lessons.running.challenge import ActionCount, counted_events
from raftviz.teaching.lessons.running.move_list import move_lines
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.puzzles.move_count import in_played_order
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.stories.story import SideStory

_STAGING = attrs.evolve(WATCHED_STORY, permissions=attrs.evolve(ONLY_WATCHING, is_strict=True))


def story_of_solution(challenge: LessonRun, solution: Session, best: int) -> SideStory:
    """Tell a solution that stands at the start of its challenge. ``best`` is its stored count."""
    rules, branch = challenge.lesson.rules, solution.branch
    assert rules is not None
    moves = _moves(solution, rules)
    start = solution.cursor
    solution.restore_cursor(Cursor(branch, len(branch), solution.end_of(branch)))
    solution.finish_move()  # A win can come in the middle of a move.
    end, moment = solution.cursor, solution.moment
    lines = [*move_lines(ActionCount(moves=moves), moment)]
    rests = (_before(solution, events[0]) for events in in_played_order(moves)[1:])
    run = ContinuationSession(
        solution.checker,
        [start, *rests, end],
        [line.text for line in lines] or [""],
        of_story(challenge.session.spoilers.secrecy).with_results,
    )
    run.title = challenge.session.title
    run.harms += tuple(
        found.property for found in solution.violations if visible_harm(moment, [found])
    )
    run.spoilers.staged = lambda: _STAGING
    # A session does not say which actions the lesson has made. With those, numbers would contradict the count.
    numbers = tuple(
        f"{line.number}." if line.number and len(moves) == best else "•" for line in lines
    )
    return SideStory(run, "", f"Solved in {counted(best, rules.unit)}.", numbers=numbers)


def _moves(solution: Session, rules: ChallengeRules) -> tuple[tuple[int, ...], ...]:
    """Return the indexes of the events with the actions of each move."""
    branch = solution.branch
    actions = {
        number: event.act
        for number in sorted(branch.act_numbers(solution.count, len(branch)))
        if isinstance(event := branch[number].event, ActionPerformed) and not event.note
    }
    return counted_events(actions, rules)


def _before(solution: Session, number: int) -> Cursor:
    return Cursor(solution.branch, number, solution.branch[number].time_us)
