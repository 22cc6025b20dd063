"""Decides whether a search result or a verdict could answer something that the student works on."""

from raftviz.core.reference.catalogue import place_of
from raftviz.teaching.lessons.running.hidden_variants import explained_variants
from raftviz.teaching.lessons.running.open_questions import open_questions
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.panels.rules.choice import changes_in
from raftviz.ui.teaching.home.controller import HomeController
from raftviz.ui.teaching.homework.controller import HomeworkController
from raftviz.ui.teaching.lessons.control.controller import LessonController


def _is_challenge_open(context: AppContext) -> bool:
    """Return whether the student looks for moves that the story of a wrong rule would show."""
    run = context.get(LessonController).run
    if run is None or run.is_slide or context.get(HomeController).is_shown:
        return False
    return run.lesson.lists_moves and not run.is_finished


def is_question_open(context: AppContext) -> bool:
    """Return whether the student works on something that the text of a result could answer."""
    lessons, session = context.get(LessonController), context.controller.session
    run = lessons.run
    if lessons.hides_solutions or _is_challenge_open(context):
        return True
    if not session.spoilers.secrecy.hides_conclusions:
        return False
    if run is not None and run.lesson.is_test:
        return True
    if context.get(HomeController).is_shown:
        return False
    if run is None or session.spoilers.viewpoint or session.moment.hides_bug:
        return True
    # A step can hide conclusions on the stage even after its last answer.
    return bool(open_questions(run.current))


def why_verdict_waits(context: AppContext, changes: tuple[str, ...]) -> str:
    """Return why the page *Rules* must not show the verdict on these changes now, or an empty text."""
    moment = context.controller.session.moment
    if moment.hides_bug or moment.history.is_bug_hunt:
        return "Find the hidden bug first. A verdict could reveal it."
    if _is_challenge_open(context):
        return "Solve or close the challenge first. A verdict could reveal its solution."
    if is_question_open(context):
        return "Answer the question first. A verdict could reveal the answer."
    unsolved = context.get(HomeworkController).unsolved_lessons() if changes else []
    asked = {*explained_variants(unsolved), *(bug for one in unsolved for bug in one.candidates)}
    # Another change of the same clause, such as a written condition, can imitate a bug.
    clauses = [place[0] for bug in asked if (place := place_of(bug))]
    if any(changes_in(clause, changes) for clause in clauses):
        return "Finish your homework first. It asks about this rule."
    return ""
