"""Shows a teacher the text, the tasks and the questions of a step, before the teacher chooses it."""

from collections.abc import Callable, Iterator, Sequence
from html import escape

from PySide6.QtWidgets import QListWidget, QWidget

from raftviz.teaching.lessons.model.blocks import PlayedAction, Prose, Task
from raftviz.teaching.lessons.model.cases import CaseQuestion, brief_rule
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.preparation import lesson_slide
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import Dialog
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.markdown import rich_text
from raftviz.ui.base.widgets.safe_html import PageBrowser


class StepPreview(PageBrowser):
    """Shows steps of a lesson as students read them, without the answers."""

    def __init__(self, theme: Theme) -> None:
        super().__init__("Preview", margin=8)
        self._theme = theme
        self.setPlaceholderText("Click a lesson or step to preview it here.")

    def show_steps(self, lesson: Lesson, steps: Sequence[LessonStep]) -> None:
        """Show these steps of a lesson."""
        self.setHtml("".join(part for step in steps for part in self._html(lesson, step)))

    def _html(self, lesson: Lesson, step: LessonStep) -> Iterator[str]:
        yield f"<h3>{escape(step.title)}</h3>"
        for block in step.blocks:
            if isinstance(block, Prose):
                yield rich_text(block.text, self._theme, {}, is_link=lambda _: False)
            elif isinstance(block, PlayedAction):
                yield f"<p>{escape(block.sentence)}</p>"
            elif isinstance(block, Task) and block.sentence:
                yield f"<p><b>Task:</b> {escape(block.sentence)}</p>"
            elif isinstance(block, Question):
                yield f"<p><b>Question: {escape(block.question)}</b></p>"
                answers = (
                    map(brief_rule, block.rules)
                    if isinstance(block, CaseQuestion)
                    else block.choices(lesson.servers).values()
                )
                yield f"<ul>{''.join(f'<li>{escape(answer)}</li>' for answer in answers)}</ul>"


class StepDialog(Dialog):
    """Lists the steps of a lesson beside a preview, and calls ``add`` with a slide for one step or all."""

    def __init__(
        self, parent: QWidget, lesson: Lesson, theme: Theme, add: Callable[[Slide], object]
    ) -> None:
        super().__init__(f"Add a step from “{lesson.title}”", parent, width=780, height=460)
        steps = lesson.steps
        self.list, self.preview = QListWidget(), StepPreview(theme)
        self.list.setAccessibleName("Steps")
        self.list.setWordWrap(True)
        self.list.addItems([f"{number}. {step.title}" for number, step in enumerate(steps, 1)])
        self.list.currentRowChanged.connect(lambda at: self.preview.show_steps(lesson, [steps[at]]))
        self.list.setCurrentRow(0)
        self.list.itemDoubleClicked.connect(self.accept)
        self.accepted.connect(lambda: add(lesson_slide(lesson, steps[self.list.currentRow()])))
        self.whole = push_button("Add the whole lesson", self.close)
        self.whole.clicked.connect(lambda: add(lesson_slide(lesson)))
        self.adding = push_button("Add this step", self.accept)
        self.adding.setProperty("primary", "true")
        column_layout(
            self,
            (row_layout(None, (self.list, 1), (self.preview, 2), spacing=14), 1),
            row_layout(None, self.whole, None, push_button("Cancel", self.reject), self.adding),
            margins=18,
            spacing=10,
        )
        self.adding.setDefault(True)
