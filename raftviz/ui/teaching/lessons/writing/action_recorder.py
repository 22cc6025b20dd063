"""Records the actions of a teacher, and inserts them into the text of a lesson."""

from typing import TYPE_CHECKING

from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QPlainTextEdit

from raftviz.system.plurals import counted
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.theme.fonts import mono_font
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import Dialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.lessons.control.controller import LessonController

if TYPE_CHECKING:
    from raftviz.teaching.lessons.authoring.recorded_actions import RecordedActions
    from raftviz.teaching.lessons.running.challenge import Part
    from raftviz.ui.teaching.lessons.writing.editor import LessonEditor

# Modules that are needed only to record actions are imported inside functions, so that raftviz
# starts faster.
# ruff: noqa: PLC0415


ENDED = "Another run was opened, so your actions are no longer being recorded."
NOTHING_DONE = "Nothing was recorded. Try crashing a server or writing a value while you record."
BEGUN = "Do whatever you want your lesson to replay, such as crashing a server. Then press Esc."

_PURPOSES = {
    "do": "The lesson plays these actions while students watch",
    "solution": "These actions solve a task, and “Show me” plays them",
}
"""For each directive that can contain the actions, what the lesson does with them."""


class ActionRecorder:
    """Records actions for a lesson. The status bar shows the number of recorded actions."""

    def __init__(self, context: AppContext, lessons: LessonController) -> None:
        self._context = context
        self._controller = context.controller
        self._lessons = lessons
        self._record: RecordedActions | None = None
        self._start = ""
        """The front matter of a lesson that begins where the recording begins."""
        self._step = ""
        """The title of the lesson's step in which the recording began."""
        self._editor: LessonEditor | None = None
        """The editor, while it is hidden so that the user can reach the cluster."""
        self._light = text_label(tone="accent", wraps=False)
        self._light.hide()
        context.window.statusBar().addPermanentWidget(self._light)
        self._controller.session_changed.connect(self._give_up)
        self._controller.state_changed.connect(self._count)

    @property
    def recording(self) -> bool:
        """Whether actions are being recorded."""
        return self._record is not None

    @property
    def title(self) -> str:
        """The title of the command that starts or stops the recording."""
        return "Stop recording actions" if self.recording else "Record actions"

    def toggle(self) -> None:
        """Start to record actions, or stop and show the recorded actions."""
        (self._stop if self.recording else self._begin)()

    def _begin(self) -> None:
        from raftviz.teaching.lessons.authoring.recorded_actions import RecordedActions
        from raftviz.teaching.lessons.authoring.templates import start_of
        from raftviz.ui.teaching.lessons.writing.editor import LessonEditor

        if self._controller.session.is_recording:
            self._controller.show_status(
                "This file is a recording, so you can't perform actions in it."
            )
            return
        run = self._lessons.run
        self._step = run.current.step.title if run else ""
        self._start = start_of(self._controller.session)
        editor = self._context.window.findChild(LessonEditor)
        if editor is not None and editor.isVisible():
            self._editor = editor
            editor.hide()
            self._context.window.activateWindow()
        self._record = RecordedActions(self._controller.session)
        self._light.show()
        if self._lessons.active.view.is_focused:
            self._context.window.statusBar().show()
        self._context.modes.enter(
            Mode("Stop recording", lambda: self.recording, self._stop), has_hint=True
        )
        self._count()
        self._controller.show_status(BEGUN)

    def _count(self) -> None:
        if self._record is not None:
            acts = self._record.count(self._lesson_events)
            self._light.setText(
                f"● {counted(acts, 'action')} recorded for a lesson. Press Esc to stop.  "
            )

    @property
    def _lesson_events(self) -> "list[Part]":
        run = self._lessons.run
        return run.blocks.lesson_events if run is not None else []

    def _give_up(self) -> None:
        if self._record is not None:
            self._end()
            self._controller.show_status(ENDED)

    def _end(self) -> None:
        self._record = None
        self._light.hide()
        if self._lessons.active.view.is_focused:
            self._context.window.statusBar().hide()
        editor, self._editor = self._editor, None
        if editor is not None:
            editor.show()

    def _stop(self) -> None:
        from raftviz.teaching.lessons.authoring.recorded_actions import RecordError
        from raftviz.teaching.lessons.parsing.directive import directive_text

        record, own = self._record, self._lesson_events
        assert record is not None
        self._controller.pause()
        try:
            texts = {
                name: directive_text(name, record.lines(own, to_the_end=name == "solution"))
                for name in _PURPOSES
            }
        except RecordError as error:
            message = with_full_stop(f"You can't stop recording right now: {error}")
            self._controller.show_status(message)
            return
        self._end()
        if record.count(own):
            dialog = RecordedActionsDialog(self._context, texts, self._start, self._step)
            self._context.open_dialog(dialog)
        else:
            self._controller.show_status(NOTHING_DONE)


class RecordedActionsDialog(Dialog):
    """Shows the recorded actions. The user can copy them, or add them to the open or to a new lesson.

    ``texts`` contains the actions as text for a lesson, for each directive in ``_PURPOSES``. A new
    lesson begins with the front matter ``start``. In an open lesson, ``step`` is the title of the step
    that gets the actions.
    """

    def __init__(self, context: AppContext, texts: dict[str, str], start: str, step: str) -> None:
        from raftviz.teaching.lessons.library.catalog import own_file

        super().__init__("Recorded actions", context.window, width=560)
        self._context, self._start, self._step = context, start, step
        self._path = own_file(context.get(LessonController).source)
        purposes = [(_PURPOSES[name], text) for name, text in texts.items()]
        self.kind = ComboBox("How the lesson uses these actions", purposes)
        self.text = QPlainTextEdit(self.kind.currentData())
        self.kind.currentIndexChanged.connect(
            lambda _: self.text.setPlainText(self.kind.currentData())
        )
        self.text.setReadOnly(True)
        self.text.setFont(mono_font(10))
        self.text.setAccessibleName("Your actions as lesson text")
        self.text.setMinimumHeight(self.fontMetrics().lineSpacing() * 10)
        if self._path is None:
            title = "Start a new lesson"
            words = "The new lesson will start with the cluster as it was before these actions."
        else:
            title = "Insert into lesson"
            words = (
                f"This text will be added to the end of the step “{step}” and shown in the editor."
            )
        self.about = text_label(words, tone="muted")
        self.copy = push_button("Copy", self._copy)
        self.write = push_button(title, self._write)
        foot = row_layout(None, self.write, self.copy, None, push_button("Close", self.reject))
        heading = text_label("A lesson can replay what you did. Choose how to use your actions:")
        parts = heading, self.kind, (self.text, 1), self.about, foot
        column_layout(self, *parts, margins=(20, 18, 20, 18), spacing=10)
        self.write.setDefault(True)

    def _copy(self) -> None:
        QGuiApplication.clipboard().setText(self.kind.currentData())
        self._context.controller.show_status("Copied the actions to the clipboard.")
        self.accept()

    def _write(self) -> None:
        """Add the recorded actions to a lesson. If its text has unsaved changes, do not save it."""
        from raftviz.ui.teaching.lessons.writing.editor import editor_of
        from raftviz.ui.teaching.lessons.writing.own_lessons import new_lesson

        part, step = self.kind.currentData(), self._step
        self.accept()
        if self._path is None:
            new_lesson(self._context, self._start, part)
            return
        editor = editor_of(self._context)

        def insert() -> None:
            was_saved = not editor.is_modified
            editor.text.insert_part(part, step)
            if was_saved:
                editor.save()

        editor.edit(self._path, insert)
