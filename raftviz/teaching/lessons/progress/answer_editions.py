"""Find the lesson and the edition to which a stored answer belongs.

An answer counts even if its lesson no longer asks the question.
"""

from collections.abc import Mapping
from typing import TYPE_CHECKING

from raftviz.compat.answers import archived_question
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.progress.asked_question import AskedQuestion

if TYPE_CHECKING:  # The first frame of the window imports this module.
    from raftviz.teaching.lessons.model.lesson import Lesson
    from raftviz.teaching.lessons.model.questions import Question

# ruff: noqa: PLC0415 - slow to import

CURRENT = "current edition"


def asked_question(lesson: "Lesson", question: "Question") -> AskedQuestion:
    """Return what the progress keeps about a question of a lesson."""
    from raftviz.teaching.lessons.running.answers import stored_words

    options = enumerate(question.options)
    beliefs = {stored_words(question, at): option.belief for at, option in options if option.belief}
    length = len(lesson.ids.questions) if lesson.is_test else 0
    edition = edition_of(lesson.data)
    return AskedQuestion(edition, question.question, beliefs, question.lesson, length)


def asked_questions(lesson: "Lesson") -> dict[str, AskedQuestion]:
    """Return ``asked_question`` for each question of a lesson, by their ids."""
    questions = (question for step in lesson.steps for question in step.predictions)
    return {question.id: asked_question(lesson, question) for question in questions}


def edition_of_answer(
    lesson: "Lesson", questions: Mapping[str, AskedQuestion], id_: str, stored: AskedQuestion
) -> tuple[str, AskedQuestion]:
    """Return the name of an answer's edition, and all that is known about its question.

    ``questions`` is the result of ``asked_questions``.
    """
    archive, archived = archived_question(lesson.ids, id_, stored.edition)
    current = questions.get(id_, AskedQuestion())
    edition = stored.edition or archived.edition or current.edition
    if edition == edition_of(lesson.data):
        return CURRENT, stored.completed(current)
    name = f"{archive} edition" if archive else f"earlier edition {edition[:6]}".rstrip()
    return name, stored.completed(archived)


def belongs_to(lesson: LessonIds, stored_name: str, question: str) -> bool:
    """Return whether an answer under this name of a lesson counts for it. A split lesson has several heirs."""
    if question in lesson.questions or not lesson.former_names or stored_name == lesson.name:
        return True
    heirs = [summary for summary in shipped_summaries() if stored_name in summary.ids.former_names]
    if len(heirs) == 1 or lesson.name not in (heir.name for heir in heirs):
        return True
    from raftviz.teaching.lessons.library.source import LessonText

    askers = [
        heir for heir in heirs if question in LessonText.read(heir.path).parse().ids.questions
    ]
    askers += [heir for heir in heirs if archived_question(heir.ids, question, "")[0]]
    return (askers or heirs)[0].name == lesson.name
