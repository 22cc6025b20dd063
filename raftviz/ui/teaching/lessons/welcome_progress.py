"""The chapters of the lessons on the welcome page, with the student's progress."""

from collections.abc import Callable, Sequence
from itertools import groupby

from PySide6.QtWidgets import QMenu, QWidget

from raftviz.system.plurals import counted
from raftviz.teaching.lessons.parsing.outline import LessonSummary, lesson_numbers
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.plain_text import literal


class WelcomeProgress(QWidget):
    """A button for each chapter. A click shows the lessons of the chapter.

    If the user chooses a lesson, call ``open_lesson`` with the path of the lesson's file.
    """

    def __init__(
        self,
        lessons: Sequence[LessonSummary],
        progress: ProgressStore,
        open_lesson: Callable[[str], object],
    ) -> None:
        super().__init__()
        self._progress, self._open_lesson = progress, open_lesson
        self._numbers = lesson_numbers()
        parts = groupby(lessons, lambda lesson: lesson.part)
        self.chapters = {part: self._chapter(part, [*group]) for part, group in parts}
        column_layout(
            self,
            text_label("Lessons", tone="accent", wraps=False),
            *self.chapters.values(),
            *([text_label(progress.problem, tone="broken")] if progress.problem else []),
            margins=0,
            spacing=6,
        )

    def _chapter(self, part: str, lessons: list[LessonSummary]) -> OptionButton:
        chapter, finished = OptionButton(), 0
        menu = QMenu(chapter)
        for lesson in lessons:
            done = len(self._progress.standing(lesson.ids).steps)
            is_finished = done >= lesson.steps
            finished += is_finished
            state = " ✓" if is_finished else f" ({done} of {lesson.steps} steps)" if done else ""
            title = f"{self._numbers[lesson.name]}. {lesson.title}{state}"
            action = menu.addAction(literal(title))
            action.setObjectName(lesson.name)
            path = str(lesson.path)
            action.triggered.connect(lambda _=False, path=path: self._open_lesson(path))
        count = counted(len(lessons), "lesson")
        chapter.setText(f"{part}: {f'{finished} of ' if finished else ''}{count}")
        chapter.setProperty("choice", "true")
        chapter.setMenu(menu)
        return chapter
