"""The window in which a teacher edits a lesson, beside the panel that shows the lesson.

The editor is a window and not a panel, because a small screen has no room for another large panel. It
keeps its file and its text when another lesson opens. ``LessonDrafts`` protects unsaved text from a crash.
"""

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeySequence, QShortcut, QShowEvent, QTextCursor
from PySide6.QtWidgets import QListWidget, QListWidgetItem, QPushButton

from raftviz.core.reference.panel_titles import PanelId
from raftviz.system.atomic_write import write_atomically
from raftviz.system.input_errors import ScriptError
from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.plurals import counted
from raftviz.system.text_file import MAX_SIZE, decode_text
from raftviz.teaching.lessons.authoring import templates
from raftviz.teaching.lessons.authoring.remarks import Remarks, send_remarks
from raftviz.teaching.slides.needed_files import FileCopy, copies_for_text
from raftviz.tools.search.search_process import SearchFailed, SearchProcess
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.qt.file_watcher import FileWatcher
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.background_job import BackgroundJob
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import Answer, ConfirmDialog, Dialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.numbered_text import ERROR, WARNING
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.writing.copy_question import confirm_copies, copied_text
from raftviz.ui.teaching.lessons.writing.drafts import NO_COPIES, LessonDrafts, checksum
from raftviz.ui.teaching.lessons.writing.editor_place import EditorPlace
from raftviz.ui.teaching.lessons.writing.lesson_text import LessonTextEdit

CHANGED_ELSEWHERE = "Another program changed this file. Your text here hasn't been saved yet."
RESTORED = "Your text has been restored, but it isn't saved yet."
CHECK_FAILED = "The check stopped unexpectedly. Save the lesson to check it again."


class LessonEditor(Dialog):
    """Edits the file of a lesson. After each save, lists the errors and warnings of the checker."""

    def __init__(self, context: AppContext) -> None:
        super().__init__("[*]", context.window, width=640, height=560)
        self._context, self._lessons = context, context.get(LessonController)
        self.path = Path()
        self._data = b""
        """The contents of the file when the editor last read or wrote it."""
        self._is_placed, self._place = False, EditorPlace(self, context.window)
        self.text = LessonTextEdit()
        self.text.modificationChanged.connect(self.setWindowModified)
        self.note = text_label(tone="accent")
        self.summary = text_label()
        self.remarks = QListWidget()
        self.remarks.setAccessibleName("Errors and warnings")
        self.remarks.setWordWrap(True)
        self.remarks.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.remarks.itemClicked.connect(self._go_to_remark)
        self.remarks.itemActivated.connect(self._go_to_remark)
        self.job = BackgroundJob(partial(SearchProcess, work=send_remarks))
        self.job.setParent(self)
        self.job.ended.connect(self._show_remarks)
        self._watcher = FileWatcher(self)
        self._watcher.changed.connect(self._file_changed)
        QShortcut(QKeySequence.StandardKey.Save, self).activated.connect(self.save)
        context.window.installEventFilter(self)
        self._drafts = context.window.findChild(LessonDrafts)
        if self._drafts is not None:
            self._drafts.failed.connect(self._warn_of_no_copies)
        for signal in (self.text.textChanged, self.text.modificationChanged):
            signal.connect(self._update_draft)
        self._lay_out()

    def _lay_out(self) -> None:
        def button(name: str, text: str, run: Callable[[], object], tip: str) -> QPushButton:
            made = push_button(text, run, tip=tip)
            made.setObjectName(name)
            made.setAutoDefault(False)
            return made

        def add_task() -> None:
            insert(templates.task_for(self._context.controller.session))

        def add_question() -> None:
            insert(templates.question_for(self._context.controller.session))

        def add_decision() -> None:
            insert(templates.decision_for(self._context.controller.session))

        def add_point() -> None:
            insert(templates.POINT)

        def add_step() -> None:
            number = self.text.source.count("\n# ") + 1
            insert(templates.STEP.format(title=f"Step {number}"))

        insert, record = self.text.insert_part, self._context.actions["record-acts"]
        top = row_layout(
            None,
            button("step", "Add step", add_step, "Add a step after the one you're editing."),
            button("task", "Add task", add_task, "Add a task to the step you're editing."),
            button("record", "Record actions", record.trigger, record.statusTip()),
            None,
        )  # fmt: skip
        questions = row_layout(
            None,
            button("question", "Add question", add_question, "Add a question to the step you're editing."),
            button("decision", "Add decision", add_decision, "Have the student make a server's decision in "
            "the step you're editing."),
            button("point", "Add click question", add_point, "Add a question that students answer by clicking "
            "in the picture."),
            None,
        )  # fmt: skip
        foot = row_layout(
            None,
            (self.summary, 1),
            button("save-as", "Save as…", self._ask_for_file, "Save the text to another file."),
            button(
                "save",
                "Save",
                self.save,
                native_keys("Save, preview and check the lesson.   Ctrl+S"),
            ),
        )
        parts = top, questions, self.note, (self.text, 1), self.remarks, foot
        column_layout(self, *parts, margins=12, spacing=8)

    # Open and save

    @property
    def is_modified(self) -> bool:
        """Whether the text has unsaved changes."""
        return self.text.document().isModified()

    def edit(self, path: Path, then: Callable[[], object] = lambda: None) -> None:
        """Show a file, and call ``then``. If another file has unsaved changes, first ask the user."""

        def load() -> None:
            if self._load(path):
                self.bring_up()
                then()
                if self._drafts is not None:
                    self._drafts.offer_for(path)

        if self.is_modified and path.resolve() == self.path.resolve():
            self.bring_up()
            then()
        else:
            self.after_saving(load)

    def after_saving(self, then: Callable[[], object]) -> None:
        """Call ``then``. If the text has unsaved changes, first ask the user."""
        self._ask_to_save(then) if self.is_modified else then()

    def restore(self, path: Path, base: str, text: str) -> None:
        """Show a draft as unsaved text. ``base`` is the checksum that the file had when the draft began."""
        if not self._load(path):
            self._use_file(path, b"")
        self._replace_text(text)
        is_outdated = base != checksum(self._data) and path.is_file()
        if is_outdated:
            self._data = b""  # so that ``save`` asks before it replaces the file
        self.bring_up()
        self.say(CHANGED_ELSEWHERE if is_outdated else RESTORED)

    def _update_draft(self) -> None:
        if self._drafts is not None and self.is_modified:
            self._drafts.keep(lambda: (self.path, self._data, self.text.source))
        elif self._drafts is not None:
            self._drafts.drop()

    def _warn_of_no_copies(self) -> None:
        self.say(self.note.text() if self.note.text() == CHANGED_ELSEWHERE else NO_COPIES)

    def bring_up(self) -> None:
        """Show the editor in front of the main window."""
        self.show()
        self.raise_()
        self.activateWindow()
        self.text.setFocus()

    def say(self, sentence: str) -> None:
        """Show a sentence above the text until the next save."""
        self.note.setText(sentence)
        self.note.setVisible(bool(sentence))

    def _load(self, path: Path) -> bool:
        """Replace the text by the text of a file. If this fails, say why and return False."""
        try:
            data = _read(path)
            text = decode_text(data, kind="lesson")
        except (OSError, ScriptError) as error:
            reason = error.message if isinstance(error, ScriptError) else error.strerror or error
            say = self.say if self.isVisible() else self._context.controller.show_open_failure
            say(with_full_stop(f"Can't edit {path.name}: {reason}"))
            return False
        if path == self.path:
            self._replace_text(text)
        else:
            self.text.setPlainText(text)
        self._use_file(path, data)
        return True

    def _replace_text(self, text: str) -> None:
        """Replace the text, and keep the position. With Ctrl+Z, the user gets the previous text back."""
        cursor, line = self.text.textCursor(), self.text.textCursor().blockNumber() + 1
        cursor.select(QTextCursor.SelectionType.Document)
        cursor.insertText(text)
        self.text.setTextCursor(self.text.cursor_at(line))

    def _use_file(self, path: Path, data: bytes) -> None:
        """Note that the text is the same as in this file, and start to check the file."""
        self.path, self._data = path, data
        self.setWindowTitle(f"{path.name.replace('[*]', '[*][*]')}[*] — Lesson editor")
        self.text.document().setModified(False)
        self._watcher.watch(path)
        self.say("")
        self.summary.setText("Checking the lesson…")
        self.remarks.clear()
        self.text.show_marks([])
        self.job.begin(path)

    def _is_changed_elsewhere(self) -> bool:
        try:
            return _read(self.path) != self._data[: MAX_SIZE + 1]
        except OSError:
            return False

    @guarded
    def _file_changed(self) -> None:
        if self._is_changed_elsewhere():
            self.say(CHANGED_ELSEWHERE) if self.is_modified else self._load(self.path)

    def save(self, then: Callable[[], object] | None = None) -> None:
        """Save the text. If this works, call ``then``, which by default shows the lesson."""
        if not self._is_changed_elsewhere():
            self._write(self.path, then)
            return
        self._ask(
            f"Another program changed {self.path.name}. Which version do you want to keep?",
            "To keep both, save yours to another file.",
            ("save-as", "Save as…", self._ask_for_file),
            ("mine", "Keep mine", lambda: self._write(self.path, then)),
            ("theirs", "Reload the file", lambda: self._load(self.path)),
        )

    def _ask_for_file(self) -> None:
        name = str(templates.free_path(self.path.parent, self.path.stem))
        self._context.ask_for_new_file("Save lesson", "Lessons (*.md)", name, self._save_as)

    def _save_as(self, path: Path) -> None:
        """Save the text in another file, with the pictures that it shows."""
        copies = copies_for_text(self.text.source, self.path.parent, path.parent)
        confirm_copies(copies, self._ask, lambda chosen: self._write(path, None, chosen))

    def _write(
        self, path: Path, then: Callable[[], object] | None = None, copies: Sequence[FileCopy] = ()
    ) -> None:
        data = self.text.source.replace("\n", "\r\n" if b"\r\n" in self._data else "\n").encode()
        try:
            for copy in copies:
                copy.write()
            write_atomically(path, data)
        except OSError as error:
            reason = error.strerror or error
            self.say(
                f"Couldn't save {path.name} ({reason}). Use “Save as…” to choose another folder."
            )
            return
        self._use_file(path, data)
        self.say(copied_text(copies))
        if then is not None:
            then()
        elif self._lessons.path is None or self._lessons.path.resolve() != path.resolve():
            preview = partial(self._lessons.open, str(path))  # an open lesson reloads by itself
            self._context.get(DocumentController).keep_before(preview)

    def _ask_to_save(self, then: Callable[[], object]) -> None:
        def discard() -> None:
            self.text.document().setModified(False)
            then()

        self._ask(
            f"Save your changes to {self.path.name}?",
            "Your changes will be lost if you discard them.",
            ("save", "Save", lambda: self.save(then)),
            ("discard", "Discard", discard),
        )

    def _ask(self, question: str, details: str, *answers: Answer) -> None:
        if not any(dialog.isVisible() for dialog in self.findChildren(ConfirmDialog)):
            self.bring_up()
            ConfirmDialog(
                question, details, (*answers, ("cancel", "Cancel", lambda: None)), self
            ).open()

    # Show the remarks of the checker

    def _show_remarks(self, remarks: Remarks | SearchFailed) -> None:
        if isinstance(remarks, SearchFailed):
            self.summary.setText(CHECK_FAILED)
            return
        errors, warnings = remarks
        symbol, noun = (ERROR, "error") if errors else (WARNING, "warning")
        found = errors or warnings
        self.remarks.addItems([f"{symbol}  Line {max(f.line, 1)}: {f.sentence}" for f in found])
        self.remarks.setVisible(bool(found))
        self.text.show_marks([(self.text.cursor_at(fault.line), symbol) for fault in found])
        total = counted(len(found), noun)
        if errors:
            self.summary.setText(f"The lesson has {total}.")
        elif found:
            self.summary.setText(f"The lesson works but has {total}.")
        else:
            self.summary.setText("The lesson works.")

    def _go_to_remark(self, item: QListWidgetItem) -> None:
        self.text.go_to(self.text.marks[self.remarks.row(item)][0])

    # Show and close the window

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        """The first time, place the editor so that it covers neither the cluster nor the lesson."""
        self._apply_theme()
        if self._is_placed or event.spontaneous():
            return
        self._is_placed = True
        self._context.arrangement.open(PanelId.LESSON)
        self._place.place()

    def _apply_theme(self) -> None:
        self.text.set_theme(getattr(self._context.window, "theme", LIGHT))
        self.remarks.setFixedHeight(self.fontMetrics().lineSpacing() * 5)

    @guarded
    def reject(self) -> None:
        """Close the editor. If the text has unsaved changes, first ask the user."""
        if self.is_modified:
            self._ask_to_save(self.reject)
            return
        self.job.stop()
        self._watcher.watch(None)
        super().reject()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Follow the main window: use its theme, and ask about unsaved changes before it closes."""
        if event.type() == QEvent.Type.StyleChange:
            self._apply_theme()
        elif event.type() == QEvent.Type.Close:
            if self.is_modified:
                event.ignore()
                self._ask_to_save(self._context.window.close)
                return True
            self.reject()
        return super().eventFilter(watched, event)


def _read(path: Path) -> bytes:
    """Return the contents of a file, up to ``MAX_SIZE`` + 1 bytes. Raises OSError."""
    if not path.is_file():
        raise OSError("the file doesn't exist")
    with path.open("rb") as file:
        return file.read(MAX_SIZE + 1)


def editor_of(context: AppContext) -> LessonEditor:
    """Return the editor of the main window. The first call creates the editor."""
    return context.window.findChild(LessonEditor) or LessonEditor(context)
