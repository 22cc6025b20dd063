"""The boxes in a lesson step, except for questions: tasks, code, and the rules of a challenge."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QIcon, QPainter, QPen, QPixmap, QResizeEvent
from PySide6.QtWidgets import QFrame, QLabel, QSizePolicy, QWidget

from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.markup.escapes import unescaped
from raftviz.teaching.lessons.markup.pointer_marks import POINTER
from raftviz.teaching.lessons.model.blocks import (
    Bugfix,
    PlayedAction,
    SliderTask,
    Task,
    WritingTask,
)
from raftviz.teaching.lessons.model.lesson import ChallengeRules
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.answers import answer_prose, todays_words
from raftviz.teaching.lessons.running.challenge import ActionCount, action_names
from raftviz.teaching.lessons.running.step_progress import Answer, Departure
from raftviz.teaching.write_raft.exercises import ERROR, NOT_WRITTEN, SURVIVED, exercise_of
from raftviz.teaching.write_raft.starting_code import signature_of
from raftviz.ui.base.qt.accessibility import ANNOUNCED
from raftviz.ui.base.qt.announcements import UNSPOKEN
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme import icons
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import link_button, push_button
from raftviz.ui.base.widgets.code_comparison import comparison_html, fits_side_by_side
from raftviz.ui.base.widgets.labels import EXPLANATION_SCALE, PROSE_SCALE, TASK_SCALE, text_label
from raftviz.ui.base.widgets.layouts import (
    Item,
    StretchedItem,
    add_items,
    column_layout,
    row_layout,
)
from raftviz.ui.base.widgets.markdown import EMPHASIS, pointing_html, rich_sentences
from raftviz.ui.base.widgets.plain_text import set_html, with_full_stop
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.control.homework_step import first_tries, question_note
from raftviz.ui.teaching.lessons.pointers.pointer_outline import PointingLabel

MARK = "mark"
"""The name of the labels that show whether a task is done."""

_MARK_PX = 20


REPAIR = "The code you're given has a bug. Find it and fix it."
"""The text for tasks in which students repair a rule."""

LARGE_EXPLANATION = "large-explanation"
"""The name of the labels whose text may shrink if the column has too little room."""


def mark_icon(theme: Theme, *, right: bool | None) -> QIcon:
    """Return the icon of a correct or a wrong answer. For None, return the icon of an unfinished task.

    The icon keeps its colors on disabled buttons.
    """
    pixmap = QPixmap(2 * _MARK_PX, 2 * _MARK_PX)
    pixmap.setDevicePixelRatio(2)
    pixmap.fill(Qt.GlobalColor.transparent)
    with QPainter(pixmap) as p:
        p.setRenderHint(QPainter.RenderHint.Antialiasing)
        p.scale(_MARK_PX, _MARK_PX)
        if right is None:
            p.setPen(QPen(QColor(theme.muted), 0.08))
        else:
            p.setPen(Qt.PenStyle.NoPen)
            p.setBrush(QColor(theme.good if right else theme.broken))
        p.drawEllipse(QRectF(0.1, 0.1, 0.8, 0.8))
        p.setPen(QPen(QColor(theme.surface), 0.1))
        if right:
            p.drawPolyline([QPointF(0.32, 0.52), QPointF(0.45, 0.64), QPointF(0.68, 0.37)])
        elif right is not None:
            p.drawLine(QPointF(0.36, 0.36), QPointF(0.64, 0.64))
            p.drawLine(QPointF(0.64, 0.36), QPointF(0.36, 0.64))
    icon = QIcon(pixmap)
    icon.addPixmap(pixmap, QIcon.Mode.Disabled)
    return icon


def linked_label(lessons: LessonController, *, scale: float = 1.0) -> QLabel:
    """Return a label for HTML with links to other parts of raftviz."""
    label = PointingLabel(lessons.outline.point_at)
    if scale != 1.0:
        label.setFont(changed_font(label.font(), scale))
    label.setTextInteractionFlags(Qt.TextInteractionFlag.TextBrowserInteraction)
    label.linkActivated.connect(lessons.follow_link)
    return label


def sentence_label(
    text: str, lessons: LessonController, theme: Theme, *, scale: float = 1.0, bold: bool = True
) -> QLabel:
    """Return a label for a task or a question, which is plain text except for pointers and emphasis."""
    if not (POINTER.search(text) or EMPHASIS.search(text)):
        return text_label(native_keys(unescaped(text)), scale=scale, bold=bold)
    label = linked_label(lessons)
    label.setFont(changed_font(label.font(), scale, bold=bold))
    set_html(label, pointing_html(native_keys(text), theme))
    has_links = "href=" in label.text()
    label.setFocusPolicy(Qt.FocusPolicy.TabFocus if has_links else Qt.FocusPolicy.NoFocus)
    return label


def explanation_label(
    text: str, lessons: LessonController, theme: Theme, *, scale: float = 1.0, tone: str = ""
) -> QLabel:
    """Return a label for the explanation of an answer, which is written in Markdown."""
    label = linked_label(lessons, scale=scale)
    label.setProperty("tone", tone)
    if scale == EXPLANATION_SCALE:
        label.setObjectName(LARGE_EXPLANATION)
    set_html(label, rich_sentences(text, theme, on_slide=lessons.audience.sees_slide))
    if "href=" not in label.text():
        label.setTextInteractionFlags(Qt.TextInteractionFlag.NoTextInteraction)
        label.setFocusPolicy(Qt.FocusPolicy.NoFocus)
    return label


class StepCard(QFrame):
    """A box with a title and other widgets in a lesson step."""

    def __init__(self, title: str, *parts: Item | StretchedItem, asks: bool = False) -> None:
        super().__init__()
        self.setProperty(ANNOUNCED, "true")
        self.setProperty("block", "question" if asks else "plain")
        self.setAccessibleName(title)
        self.column = column_layout(self, margins=(14, 10, 14, 12), spacing=8)
        if title:
            self.add(text_label(title, tone="accent" if asks else "muted", wraps=False))
        self.add(*parts)

    def remove_box(self) -> None:
        """Let the card stand in the text, as a task does."""
        self.setProperty("block", "")
        self.column.setContentsMargins(0, 6, 0, 6)

    def add(self, *parts: Item | StretchedItem) -> None:
        """Add widgets or layouts at the bottom of the box."""
        add_items(self.column, *parts)


class QuestionCard(StepCard):
    """A box with a question. The panel keeps the open question, or the result of an answer, in view."""

    def __init__(self, title: str, *parts: Item | StretchedItem) -> None:
        super().__init__(title, *parts, asks=True)
        self.is_finished = False
        self.departure: Departure | None = None
        self.marked: list[QWidget] = []
        """The widgets that show the student's answer and the correct answer."""
        self.verdict: QLabel | None = None
        """Says what the student must do, or whether the answer is correct."""

    def add_note(self, lessons: LessonController, question: Question, answer: Answer | None) -> str:
        """In homework, say what counts, if this is not the answer on the screen. Return this text."""
        if lessons.run is None or not lessons.is_homework:
            return ""
        shown = answer_prose(question, answer.value) if answer and answer.is_own else ""
        if first := first_tries(lessons.progress.store, lessons.run.lesson).get(question.id):
            first = first._replace(chosen=todays_words(question, first.chosen))
        if note := question_note(first, shown):
            self.add(text_label(note, tone="accent"))
        return note


class TaskCard(StepCard):
    """Shows tasks for the student. Finished tasks have a check mark."""

    def __init__(self, theme: Theme, title: str, scale: float = TASK_SCALE) -> None:
        super().__init__("")
        self.setAccessibleName(title)
        self.remove_box()
        self._theme, self._scale = theme, scale
        self.is_finished = True
        self._stopwatches: dict[QLabel, Callable[[], str]] = {}

    def add_stopwatch(self, text: Callable[[], str]) -> None:
        """Add a line for the time that the last task limits. Without a text, it is hidden."""
        label = text_label(tone="accent")
        label.setProperty(UNSPOKEN, "true")
        self._stopwatches[label] = text
        self.add(label)
        self.show_time()

    def show_time(self) -> None:
        """Update the stopwatches."""
        for label, text in self._stopwatches.items():
            label.setText(text())
            label.setVisible(bool(label.text()))

    def add_task(
        self,
        task: Task | PlayedAction,
        lessons: LessonController,
        *,
        done: bool,
        only_watches: bool = False,
    ) -> None:
        """Add a task at the bottom.

        If the student only watches, it has the sign of *Play* until it has happened, and then no mark.
        """
        self.is_finished &= done
        self._last_mark = mark = QLabel()
        mark.setObjectName(MARK)
        self.mark_last_task(done=done)
        # The pointers of a task name what was drawn before it.
        sentence = task.sentence if done else task.linked_text or task.sentence
        # Thinner letters can need fewer lines, which would move the sliders below them.
        bold = not (done or only_watches) or isinstance(task, SliderTask)
        scale = self._scale if bold else min(self._scale, PROSE_SCALE)
        words = sentence_label(sentence, lessons, self._theme, scale=scale, bold=bold)
        mark.setFixedSize(_MARK_PX, max(_MARK_PX, words.fontMetrics().height()))
        self.add(row_layout(None, (mark, 0, Qt.AlignmentFlag.AlignTop), (words, 1), spacing=10))
        if only_watches:
            mark.setAccessibleName("after Play")
            mark.setPixmap(icons.icon("play", self._theme.muted).pixmap(2 * _MARK_PX // 3))
            mark.setHidden(done)

    def mark_last_task(self, *, done: bool) -> None:
        """Show a tick or an empty circle beside the task at the bottom."""
        self._last_mark.setAccessibleName("done" if done else "to do")
        self._last_mark.setPixmap(mark_icon(self._theme, right=done or None).pixmap(_MARK_PX))


class CodeComparison(QLabel):
    """Shows code with a bug and the correct code, side by side if the panel is wide enough."""

    def __init__(self, code: Bugfix, theme: Theme, *, on_slide: bool = False) -> None:
        super().__init__()
        self._code, self._theme, self._on_slide = code, theme, on_slide
        self.setWordWrap(True)
        self.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        # Ignore the height that Qt suggests, because the panel calculates the height from the
        # width.
        policy = self.sizePolicy()
        policy.setVerticalPolicy(QSizePolicy.Policy.Ignored)
        self.setSizePolicy(policy)
        self._show(wide=False)

    def _show(self, *, wide: bool) -> None:
        self.is_wide = wide
        bug, correct = self._code.bug, self._code.correct
        html = comparison_html(bug, correct, self._theme, wide=wide, on_slide=self._on_slide)
        set_html(self, html)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Arrange the code for the new width."""
        super().resizeEvent(event)
        wide = fits_side_by_side(self._code.bug, self._code.correct, self.width())
        if wide is not self.is_wide and not self._on_slide:
            self._show(wide=wide)


class RulesCard(StepCard):
    """Shows the rules of a challenge."""

    def __init__(self, rules: ChallengeRules) -> None:
        about = "Reach the goal in as few actions as you can. Waiting doesn't count as an action."
        for word, actions in (("Allowed", rules.allowed), ("Not allowed", rules.forbidden)):
            about += f" {word}: {', '.join(action_names(actions))}." if actions else ""
        about += " If you undo an action, it doesn't count."
        super().__init__("Rules", text_label(native_keys(about)))


class ActionCounter(QWidget):
    """Shows the number of actions in a challenge. It stays visible when the page scrolls."""

    def __init__(self) -> None:
        super().__init__()
        self.count = text_label(tone="strong")
        column_layout(self, self.count, margins=0, spacing=2)

    def show_account(self, account: ActionCount, rules: ChallengeRules, best: int) -> None:
        """Show the student's count and best result. A list of moves replaces a count without a limit."""
        of = f" (limit {rules.most})" if rules.most else ""
        is_listed = rules.lists_moves and not rules.most
        used = "" if is_listed else f"{rules.unit.capitalize()}s: {account.acts}{of}."
        record = f"Your best solution: {counted(best, rules.unit)}." if best else ""
        self.count.setText(f"{used} {record}".strip())
        self.setVisible(bool(used or record))


class WritingCard(StepCard):
    """Shows what a rule of Raft must do, and whether the rule that the student wrote is correct."""

    def __init__(self, task: WritingTask, theme: Theme, lessons: LessonController) -> None:
        from raftviz.ui.base.widgets.python_code import code_block  # noqa: PLC0415 - few lessons need it

        exercise, signature = exercise_of(task.rule), text_label()
        set_html(signature, code_block(signature_of(task.rule), theme))
        texts = map(text_label, exercise.task.split("\n\n"))
        super().__init__("Write Raft", text_label(exercise.title, bold=True), *texts, signature)
        if task.variant:
            self.add(text_label(REPAIR))
        self._rule, self._lab = task.rule, lessons.lab
        self.write = push_button(
            f"{'Fix' if task.variant else 'Write'} this rule",
            partial(self._lab.open_exercise, task.rule, task.variant),
            tip="Open this function in Write Raft. You can come back to the lesson from there.",
        )
        self.result = text_label()
        self.add(self.result, row_layout(None, self.write, None))
        self._lab.changed.connect(self.refresh)
        self.refresh()

    def refresh(self) -> None:
        """Show whether the student's rule is correct."""
        lab, result = self._lab, self._lab.results.get(self._rule)
        if lab.file and lab.file.fault:
            text = f"✗  {with_full_stop(lab.file.fault)}"
        elif result is None:
            is_tried = lab.file and self._rule in lab.file.rules
            text = "Testing your rule…" if is_tried else "This task is optional."
        elif result.message == NOT_WRITTEN:
            text = "This task is optional."
        else:
            mark = "✓" if result.verdict == SURVIVED else "✗"
            line = f"Line {result.line}: " if result.verdict == ERROR else ""
            text = f"{mark}  {line}{with_full_stop(result.harm or result.message)}"
        self.result.setText(text)


class WritingLink(QWidget):
    """A link that opens the exercise of a ``{write}`` in a step's footnotes."""

    def __init__(self, task: WritingTask, lessons: LessonController) -> None:
        super().__init__()
        self.link = link_button(
            f"{'Fix' if task.variant else 'Write'} the rule in Python",
            partial(lessons.lab.open_exercise, task.rule, task.variant),
            tip=exercise_of(task.rule).title,
        )
        self.link.setProperty("accent", "true")
        row_layout(self, self.link, None, margins=0)
