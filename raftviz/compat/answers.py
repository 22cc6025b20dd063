"""Find the question of an answer that progress before version 13 has stored without its details.

For each archived edition of a lesson, ``compat/archive/questions.json`` has a row with the name of the archive,
the hash, and the text and the beliefs of each question. The oldest edition comes first. The file never changes.
"""

import json
from functools import cache
from typing import Any

from raftviz.compat import ARCHIVE
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.progress.asked_question import AskedQuestion


def archived_question(lesson: LessonIds, id_: str, edition: str) -> tuple[str, AskedQuestion]:
    """Return the name of the archive with this edition of a lesson, and the question. Both can be empty.

    Answers before version 10 name no edition. They belong to the oldest one that asks the question.
    """
    names = (name for name in (lesson.name, *lesson.former_names) if name in _editions())
    for archive, archived, questions in _editions().get(next(names, ""), ()):
        if archived == edition or (not edition and id_ in questions):
            return archive, AskedQuestion(archived, *questions.get(id_, ()))
    return "", AskedQuestion()


@cache
def _editions() -> dict[str, list[Any]]:
    return dict(json.loads((ARCHIVE / "questions.json").read_bytes()))
