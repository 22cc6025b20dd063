"""The strip for a run's chapters: a list of the chapters, and the steps of the selected one."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QSignalBlocker, Qt
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QFormLayout, QLineEdit, QListWidget
from shiboken6 import isValid

from raftviz.core.session.undo import EditError
from raftviz.system.generators import result_of
from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.plurals import counted
from raftviz.teaching.slides.chapter_draft import ChapterStory, TalkDraft
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import CheckBox, push_button
from raftviz.ui.base.widgets.dialog import ConfirmDialog, Dialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.slides.editor.stop_card import ScaledPicture, SentenceField
from raftviz.ui.teaching.slides.editor.stop_row import StopRow

_HINT = "Click a caption to edit it. Your changes are part of the run."


class ChapterStrip(Dialog):
    """Edits the chapters of the open run. It shares the run's undo stack, so closing it loses nothing."""

    def __init__(self, context: AppContext, talk: TalkDraft) -> None:
        super().__init__("Edit slides", context.window, width=1188, height=700)
        self._context, self._talk, self._edits = context, talk, context.controller.edits
        self._first_edit = self._last_edit = self._edits.undo_stack.index()
        self._number, self._draft = 0, talk.draft(0)
        self._whole, self._is_title_refused = talk.whole(), False
        self._shown = {*self._draft.kept}
        """The steps that have had a card since the chapter was selected. One that's left out stays in its place."""
        self.chapters, self.title = QListWidget(), QLineEdit()
        self.note = SentenceField(self.chapters)
        self.note.setPlaceholderText("Only you can see these notes.")
        self.all_steps, self.message = CheckBox(""), text_label()
        self.picture, self.row = ScaledPicture(), StopRow(context, self._story(), self)
        tip = "Choose whether the slide pauses at this step."
        save_tip = native_keys("Save the run with its slides (Ctrl+S).")
        self.buttons = buttons = {
            "leave-out": push_button("", self._toggle_step, tip=tip),
            "undo": push_button("Undo", self._undo),
            "redo": push_button("Redo", self._redo),
            "done": push_button("Done", self.accept),
            "save": push_button("Save", self._save, tip=save_tip),
            "present": push_button("Present", self._present),
        }
        for name, button in buttons.items():
            button.setObjectName(name)
            button.setAutoDefault(False)
        leave_out, undo, redo, done, save, present = buttons.values()
        present.setProperty("primary", "true")
        form = QFormLayout()
        form.addRow("Chapters", self.chapters)
        form.addRow("Title", self.title)
        form.addRow("Notes", self.note)
        above = row_layout(None, (self.picture, 3), (form, 2), spacing=16)
        steps = row_layout(None, leave_out, self.all_steps, None, spacing=16)
        foot = row_layout(None, undo, redo, (self.message, 1), done, save, present, spacing=8)
        column_layout(self, (above, 1), steps, self.row, foot, margins=16, spacing=10)
        self._connect()
        self._show_chapter()
        self.title.selectAll()
        self.title.setFocus()

    def _connect(self) -> None:
        keys = QKeySequence.StandardKey
        self.finished.connect(self.row.pause)
        self.row.current_changed.connect(self._show_current)
        for signal in (self.row.typed, self.note.finished, self.title.editingFinished):
            signal.connect(self._take_typed)
        self.chapters.currentRowChanged.connect(self._select_chapter)
        self.all_steps.clicked.connect(lambda: self._select_chapter(self._number))
        self.finished.connect(self._context.window.activateWindow)
        QShortcut(keys.Save, self, self._save)
        QShortcut(keys.Undo, self, self._undo)
        QShortcut(keys.Redo, self, self._redo)
        delete = QShortcut(keys.Delete, self.row, self._toggle_step)
        delete.setContext(Qt.ShortcutContext.WidgetWithChildrenShortcut)

    # Show a chapter

    def _story(self) -> ChapterStory:
        self._shown |= {*self._draft.kept}
        shown = range(len(self._draft.steps)) if self.all_steps.isChecked() else sorted(self._shown)
        return ChapterStory(
            (self._draft,), self._number, tuple(shown), self._whole, self._talk.marks[self._number]
        )

    def _select_chapter(self, number: int) -> None:
        if self._take_typed() and number >= 0:
            self._number, self._shown = number, set()
            self._show_chapter()
            self.row.select(0)
        with QSignalBlocker(self.chapters):
            self.chapters.setCurrentRow(self._number)

    def _show_chapter(self) -> None:
        talk, number = self._talk, self._number
        self.row.pause()
        self._draft = draft = talk.draft(number)
        with QSignalBlocker(self.chapters):
            for at, (chapter, marks) in enumerate(zip(talk.chapters, talk.marks, strict=True)):
                if at == self.chapters.count():
                    self.chapters.addItem("")
                stops = counted(len([mark for mark in marks if not mark or mark.is_kept]), "stop")
                self.chapters.item(at).setText(f"{at + 1}. {chapter.title} · {stops}")
            self.chapters.setCurrentRow(number)
        if not self._is_title_refused:
            self.title.setText(draft.slide.title)
        self.note.show_text(talk.chapters[number].bookmark.note)
        self.all_steps.setText(f"Show left-out steps ({len(draft.steps) - len(draft.kept)})")
        self.row.show_draft(self._story())
        edit = self._edits.undo_stack.index()
        self.buttons["undo"].setEnabled(edit > self._first_edit)
        self.buttons["redo"].setEnabled(edit < self._last_edit)
        self._say("")

    def _show_current(self) -> None:
        card, button = self.row.card, self.buttons["leave-out"]
        self.picture.show_picture(card.picture.picture, is_pale=not card.is_kept)
        button.setText("Leave out" if card.is_kept else "Put back")

    def _say(self, fault: str) -> None:
        self.message.setText(fault or _HINT)
        set_style_property(self.message, "tone", "broken" if fault else "muted")
        if fault:
            announce(self, fault)

    # Change the run

    def _apply(self, *changes: Callable[[], object]) -> bool:
        """Make these changes. If one is refused, say why and return False."""
        fault = ""
        for change in changes:
            try:
                change()
            except EditError as error:
                fault = as_sentence(str(error))
        self._last_edit = self._edits.undo_stack.index()
        self._context.controller.refresh()
        self._whole = self._talk.whole()
        self._show_chapter()
        self._say(fault)
        return not fault

    def _take_typed(self) -> bool:
        """Store what the teacher has typed, and return whether it was accepted. A refused text stays in its field."""
        talk, number, steps = self._talk, self._number, self._story().steps
        changes: list[Callable[[], object]] = [
            partial(card.sentence.store, partial(talk.reword, number, steps[at].index))
            for at, card in self.row.cards.items()
            if card.sentence.is_typed
        ]
        if self.note.is_typed:
            changes.append(partial(self.note.store, partial(talk.annotate, number)))
        self._is_title_refused = False
        if (title := self.title.text().strip()) and title != self._draft.slide.title:
            changes.append(partial(self._rename, title))
        if not changes:
            self._say("")
        return not changes or self._apply(*changes)

    def _rename(self, title: str) -> None:
        try:
            self._talk.rename(self._number, title)
        except EditError:
            self._is_title_refused = True
            raise

    def _toggle_step(self) -> None:
        if self._take_typed():
            index, is_kept = self.row.step.index, not self.row.card.is_kept
            self._apply(partial(self._talk.keep, self._number, index, is_kept=is_kept))

    def _undo(self) -> None:
        if self._take_typed() and self._edits.undo_stack.index() > self._first_edit:
            self._turn(self._edits.undo)

    def _redo(self) -> None:
        if self._take_typed() and self._edits.undo_stack.index() < self._last_edit:
            self._turn(self._edits.redo)

    def _turn(self, turn: Callable[[], None]) -> None:
        """Undo or redo an edit, and show the chapter that it changes."""
        before = self._talk.versions
        turn()
        result_of(self._talk.reading())
        self._whole = self._talk.whole()
        pairs = enumerate(zip(before, self._talk.versions, strict=True))
        number = next((at for at, (old, new) in pairs if old != new), self._number)
        if number != self._number:
            self._number, self._shown = number, set()
        self._show_chapter()

    @guarded
    def accept(self) -> None:
        """Keep the stops as they're shown, and close the strip."""
        if self._take_typed() and self._apply(self._talk.accept):
            super().accept()

    @guarded
    def reject(self) -> None:
        """Close the strip. Without any change, the run doesn't get the proposed stops."""
        close = super().reject
        if self._take_typed():
            close()
        else:
            answers = ("discard", "Discard text", close), ("cancel", "Keep editing", nothing)
            ConfirmDialog("Close without this text?", self.message.text(), answers, self).open()

    def close_with_run(self) -> None:
        """Close the strip without a question, because its run is closing."""
        self._take_typed()
        super().reject()

    def _save(self) -> None:
        if self._take_typed() and self._apply(self._talk.accept):
            self._context.get(DocumentController).save(self._show_saved)

    def _show_saved(self) -> None:
        if isValid(self):  # Writing a long run takes a while.
            self.message.setText("Saved.")
            self.activateWindow()

    def _present(self) -> None:
        self.accept()
        if self.result():
            self._context.actions["present"].trigger()
