"""The window of the strip: the selected step in large, the texts of the slide, and the row of all steps."""

from collections.abc import Callable, Mapping
from functools import partial
from itertools import pairwise

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import (
    QFormLayout,
    QHBoxLayout,
    QMenu,
    QPlainTextEdit,
    QPushButton,
)

from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.slides.class_plan import LONGEST_SLIDE_TITLE, Slide
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.slide_runs import question_directive
from raftviz.teaching.slides.story import Story, StoryChange, starting_story
from raftviz.teaching.slides.story_backup import SaveLocation, StoryBackup
from raftviz.teaching.slides.story_draft import Drafting, StoryDraft
from raftviz.teaching.slides.story_lesson import saving_lesson
from raftviz.ui.base.files.controller import DocumentController, Then, nothing
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import CheckBox, push_button
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import ConfirmDialog, Dialog
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.input_guard import LimitedField, check_fields
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.number_input import SpinBox
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.polls.question_chooser import QuestionChooser
from raftviz.ui.teaching.slides.assignment_dialog import AssignmentDialog
from raftviz.ui.teaching.slides.editor.decision_preview import DecisionPreview
from raftviz.ui.teaching.slides.editor.edits import StoryEdit, StoryEdits
from raftviz.ui.teaching.slides.editor.options import choice_edit, fill_options
from raftviz.ui.teaching.slides.editor.stop_card import ScaledPicture, StopCard
from raftviz.ui.teaching.slides.editor.stop_row import StopRow
from raftviz.ui.teaching.slides.slide_forms import StepQuestionDialog

PLAYED = "What you played"
VOTE_REMOVED = "That change removed a poll. Click Undo to bring it back."
NO_POINTS = "To use it as homework, add a question and save the lesson again."


class StoryStrip(Dialog):
    """Edits a story, and calls ``save`` with its slides as arguments.

    If ``save`` returns a refusal, the strip stays open.
    ``sources`` has what a new slide can show, by description. For an existing slide, it is empty.
    """

    def __init__(
        self,
        context: AppContext,
        draft: Story,
        save: Callable[..., str],
        sources: Mapping[str, Callable[[], Drafting]],
        location: SaveLocation,
        *,
        is_restored: bool = False,
    ) -> None:
        title = "Save this story" if sources else "Edit slide"
        super().__init__(title, context.window, width=1188, height=700)
        self._context, self._save, self._sources = context, save, sources
        self._saved, self._lesson_name, self._news = draft, "", ""
        self._location, self._unedited = location, None if is_restored else draft
        self._filing = context.get(DocumentController)
        self.edits = StoryEdits(draft, context.controller.clock, self)
        self.picture, self.row = ScaledPicture(), StopRow(context, draft, self)
        self.message = text_label()
        self.message.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        self.buttons: dict[str, QPushButton] = {}
        above = row_layout(None, (self.picture, 3), (self._form(), 2), spacing=16)
        parts = (above, 1), self._step_buttons(), self.row, self._foot()
        column_layout(self, *parts, margins=16, spacing=10)
        self._connect()
        self._show_draft("")
        self.row.select(draft.kept[-1 if sources and draft.parts[0].can_ask else 0])
        self.title.selectAll()
        self.title.setFocus()
        self._filing.draft = self

    def _form(self) -> QFormLayout:
        self.contents = ComboBox("Contents", [(text, text) for text in self._sources])
        self.title = LimitedField(LONGEST_SLIDE_TITLE, self.edits.draft.slide.title)
        self.minutes = SpinBox(0, 999, 0)
        self.note = QPlainTextEdit(
            tabChangesFocus=True, placeholderText="Only you can see these notes."
        )
        self.note.setMinimumHeight(2 * self.fontMetrics().lineSpacing())
        self.note.setMaximumHeight(6 * self.fontMetrics().lineSpacing())
        self.other_answer = CheckBox("Play the wrong answer after the right one")
        self.preview = DecisionPreview()
        self._known_texts = self._texts
        form = QFormLayout()
        form.addRow("Contents", self.contents)
        if len(self._sources) <= 1:  # The row has no parent yet, so showing it would open windows.
            form.setRowVisible(self.contents, False)  # noqa: FBT003 - Qt takes no keyword
        form.addRow("Title", self.title)
        form.addRow("Minutes", self.minutes)
        form.addRow("Notes", self.note)
        form.addRow("", column_layout(None, self.other_answer, self.preview))
        return form

    def _button(
        self, name: str, text: str, run: Callable[[], object], tip: str = ""
    ) -> QPushButton:
        button = self.buttons[name] = push_button(text, run, tip=tip)
        button.setObjectName(name)
        return button

    def _menu_button(self, name: str, text: str, fill: Callable[[QMenu], object]) -> QPushButton:
        button, menu = self._button(name, text, nothing), QMenu(self)
        menu.aboutToShow.connect(menu.clear)
        menu.aboutToShow.connect(lambda: fill(menu))
        button.setMenu(menu)
        return button

    def _step_buttons(self) -> FlowRow:
        begin = partial(self._change_step, Story.beginning_at)
        end = partial(self._change_step, Story.ending_at)
        return FlowRow(
            self._button("begin", "Start here", begin, "Start the story at the selected step."),
            self._button("end", "End here", end, "End the story at the selected step."),
            self._button(
                "leave-out", "", self._toggle_step, "Choose whether the slide pauses at this step."
            ),
            self._button("question", "", self._choose_question, "Choose or write a question."),
            self._menu_button("run-on", "Keep running", self._fill_endings),
            self._menu_button(
                "options",
                "Options",
                lambda menu: fill_options(menu, self.edits.draft.parts[0], self.apply),
            ),
        )

    def _foot(self) -> QHBoxLayout:
        tip = "Save the story as a lesson that you can assign as homework."
        foot = row_layout(
            None,
            self._button("undo", "Undo", partial(self.apply, self.edits.undone)),
            self._button("redo", "Redo", partial(self.apply, self.edits.redone)),
            (self.message, 1),
            self._button("cancel", "Cancel", self.reject),
            self._button("lesson", "Save as lesson", partial(self.apply, self._saving_lesson), tip),
            self._button("homework", "Assign as homework…", self._set_homework),
            self._button("save", "Add slide" if self._sources else "Save", self.submit),
            spacing=8,
        )
        self.buttons["save"].setProperty("primary", "true")
        # Equal widths keep the buttons in their places when their texts change.
        for name in ("cancel", "lesson", "homework", "save"):
            self.buttons[name].setMinimumWidth(self.fontMetrics().horizontalAdvance("0" * 19))
        return foot

    def _connect(self) -> None:
        row, edits, keys = self.row, self.edits, QKeySequence.StandardKey
        self.buttons["save"].setDefault(True)
        for signal in (edits.begun, self.finished):
            signal.connect(row.pause)
        edits.begun.connect(lambda: self.setCursor(Qt.CursorShape.BusyCursor))
        edits.ended.connect(self._show_draft)
        self.finished.connect(edits.stop)
        self.finished.connect(self._forget_draft)
        self.destroyed.connect(partial(StoryStrip._forget_draft, self))
        self.finished.connect(self.preview.search.stop)
        row.current_changed.connect(self._show_current)
        self.note.textChanged.connect(lambda: self.buttons["undo"].setEnabled(True))
        row.asked.connect(self._toggle_vote)
        for signal in (row.typed, self.title.editingFinished, self.minutes.editingFinished):
            signal.connect(self.apply)
        skips = self._saved.parts[0].choices.skips_to_ending
        self.other_answer.clicked.connect(
            lambda on: self.apply(choice_edit(shows_other_answer=on, skips_to_ending=skips))
        )
        self.contents.textActivated.connect(lambda text: self.apply(partial(self._showing, text)))
        QShortcut(keys.Undo, self, partial(self.apply, edits.undone))
        QShortcut(keys.Redo, self, partial(self.apply, edits.redone))
        QShortcut(keys.Save, self, self.submit)
        delete = QShortcut(keys.Delete, row, self._toggle_step)
        delete.setContext(Qt.ShortcutContext.WidgetWithChildrenShortcut)

    # Show the story

    @property
    def _texts(self) -> tuple[str, int, str]:
        return self.title.text().strip(), self.minutes.value(), self.note.toPlainText()

    def _show_draft(self, fault: str) -> None:
        if self.result():
            return
        draft, buttons = self.edits.draft, self.buttons
        slide = draft.slide
        self.unsetCursor()
        if self._texts == self._known_texts != (slide.title, slide.minutes, slide.note):
            self.title.setText(slide.title)
            self.minutes.setValue(slide.minutes)
            self.note.setPlainText(slide.note)
            self._known_texts = self._texts
        self.contents.setCurrentText(description_of(slide))
        self.row.show_draft(draft)
        self.other_answer.setVisible(draft.parts[0].asked is not None)
        self.other_answer.setChecked(draft.parts[0].choices.shows_other_answer)
        buttons["undo"].setEnabled(bool(self.edits.earlier))
        buttons["redo"].setEnabled(bool(self.edits.later))
        buttons["question"].setVisible(draft.parts[0].can_ask)
        buttons["run-on"].setVisible(draft.parts[0].can_ask)
        buttons["run-on"].setEnabled(bool(draft.parts[-1].endings()))
        is_lesson = bool(self._lesson_name) and draft is self._saved
        buttons["homework"].setVisible(is_lesson)
        buttons["homework"].setEnabled(draft.parts[0].asked is not None)
        buttons["lesson"].setHidden(is_lesson)
        if self._sources:
            buttons["save"].setText("Add slides" if draft.parts[1:] else "Add slide")
        buttons["cancel"].setText("Close" if is_lesson else "Cancel")
        news, self._news = fault or self._news, ""
        if any(len(before.votes) > len(draft.votes) for before in self.edits.earlier[-1:]):
            news = news or VOTE_REMOVED
        self.message.setText(news or _unused_sentences(draft.parts[0]) or _hint(draft))
        set_style_property(self.message, "tone", "broken" if fault else "muted")
        if news:
            announce(self, news)

    def _show_current(self) -> None:
        card, buttons = self.row.card, self.buttons
        self.preview.show_slide_run(self.row.step.part.prepared.slide_run)
        self.picture.show_picture(card.picture.picture, is_pale=not card.is_kept)
        buttons["leave-out"].setText("Leave out" if card.is_kept else "Put back")
        buttons["question"].setText("Change question…" if card.is_vote else "Add question…")
        for first, second in pairwise((buttons["options"], card, card.sentence, card.ask)):
            self.setTabOrder(first, second)

    # Change the story

    def apply(self, *edits: StoryEdit) -> None:
        """Take what the teacher has typed, and then make these changes."""
        typed = [
            _at_step(card, partial(Story.rewording, text=text))
            for card in self.row.cards.values()
            if (text := card.sentence.take_typed()) is not None
        ]
        if self._texts != self._known_texts:
            title, minutes, note = self._known_texts = self._texts
            typed.insert(0, lambda draft: draft.described(title, minutes, note))
        self.edits.apply(*edits, typed=typed)

    def _showing(self, contents: str, draft: Story) -> StoryChange:
        """Start over with other contents, but keep the texts that the teacher has typed."""
        story = yield from starting_story(self._sources[contents]())
        title = draft.slide.title if self.title.isModified() else ""
        return story.described(title, story.slide.minutes, draft.slide.note or story.slide.note)

    def _change_step(self, edit: Callable[[Story, int], StoryChange]) -> None:
        self.apply(_at_step(self.row.card, edit))

    def _toggle_step(self) -> None:
        self._change_step(partial(Story.leaving_out, is_left_out=self.row.card.is_kept))

    def _toggle_vote(self, card: StopCard) -> None:
        self._ask(card, None if card.is_vote else card.decisions[0])

    def _ask(self, card: StopCard, question: Question | None) -> None:
        self.apply(_at_step(card, partial(Story.asking, question=question)))

    def _choose_question(self) -> None:
        draft, at, card = self.row.step.part, self.row.step.index, self.row.card
        current = draft.question if card.is_vote else None
        # A vote on a decision stands before the step that contains this decision.
        deciding = at + 1 if isinstance(current, DecisionQuestion) else at
        others = draft.decisions(deciding)
        if isinstance(current, DecisionQuestion):
            asked = question_directive(current).lines
            others = [other for other in others if question_directive(other).lines != asked]
        chooser = QuestionChooser(draft.moment_at(at), current, others)
        dialog = StepQuestionDialog(self, chooser, current)
        dialog.chosen.connect(partial(self._ask, card))
        self.edits.ended.connect(dialog.finish)
        self._context.open_dialog(dialog)

    def _fill_endings(self, menu: QMenu) -> None:
        for title, value in self.edits.draft.parts[-1].endings().items():
            menu.addAction(title, partial(self._run_on, value))

    def _run_on(self, value: str) -> None:
        self.row.select(self.edits.draft.kept[-1])
        self.apply(lambda draft: draft.running_on(value))

    # Save the story

    def submit(self) -> None:
        """Save the slide and close the strip, or say what is wrong."""
        self.apply(self._saving_slide)

    def _saving_slide(self, draft: Story, then: Then = nothing) -> StoryChange:
        if not self.result() and check_fields(self):  # A double click saves one slide.
            slides = yield from draft.finishing()
            self._forget_draft()  # Saving can close the run, whose copy must not keep the draft.
            try:
                refusal = self._save(*slides)
            finally:
                self._filing.draft = self
            if refusal:
                raise SlideError(refusal)
            self.accept()
            if not self._filing.is_asking:  # A question says that the plan was not written.
                QTimer.singleShot(0, self._filing, then)
        return draft

    def _saving_lesson(self, draft: Story) -> StoryChange:
        try:
            folder = self._context.preferences.folder_for_own_files()
        except OSError as error:
            reason = error.strerror or error
            raise SlideError(f"couldn't write to your lessons folder: {reason}") from error
        path = yield from saving_lesson(draft, folder)
        self._saved, self._lesson_name = draft, path.stem
        self._news = f"Saved the lesson to {path}."
        if draft.parts[0].asked is None:
            self._news += f" {NO_POINTS}"
        self._context.get(LessonController).changed.emit()
        return draft

    def _set_homework(self) -> None:
        dialog = AssignmentDialog(self._context)
        dialog.setParent(self, dialog.windowFlags())
        if entry := dialog.choices.entries.get(self._lesson_name):
            entry.setCheckState(0, Qt.CheckState.Checked)
        self._context.open_dialog(dialog)

    @guarded
    def reject(self) -> None:
        """Close the strip. If it has unsaved changes, ask first."""
        self.close_before(nothing)

    def close_before(self, then: Then) -> None:
        """Close the strip, and call ``then``. If the strip has unsaved changes, ask first."""

        def close() -> None:
            self.done(self.DialogCode.Rejected)
            then()

        self.apply()
        if not self.unsaved_text():
            close()
            return
        if any(question.isVisible() for question in self.findChildren(ConfirmDialog)):
            return
        saving = partial(self._saving_slide, then=then)
        answers = (
            ("save", self.buttons["save"].text(), partial(self.apply, saving)),
            ("discard", "Discard changes", close),
            ("cancel", "Keep editing", nothing),
        )
        details = "Discarding them won't affect your cluster or your class plan."
        if self._lesson_name:
            details = f"The lesson is saved, but these changes aren't on a slide yet. {details}"
        ConfirmDialog("Save your changes to this story?", details, answers, self).open()

    def unsaved_text(self) -> str:
        """Return the automatic copy of the story, with unfinished texts. Without changes, it is empty."""
        story, cards = self.edits.draft, self.row.cards.values()
        typed = {card.name: card.sentence.toPlainText() for card in cards if card.sentence.is_typed}
        if self._texts != self._known_texts:
            story = story.described(*self._texts)
        if story is self._unedited and not (typed or self.edits.is_busy):
            return ""
        return StoryBackup.of(story, self._location, typed).text

    def _forget_draft(self, *_: object) -> None:
        if self._filing.draft is self:
            self._filing.draft = None


def description_of(slide: Slide) -> str:
    """Return the name of a slide in the list *Contents*."""
    if not slide.lesson:
        return PLAYED
    return "This step of the lesson" if "#" in slide.lesson else "The whole lesson"


def _at_step(card: StopCard, edit: Callable[[Story, int], StoryChange]) -> StoryEdit:
    """Return an edit that finds the card's step by name, because a waiting change can move the step."""

    def editing(draft: Story) -> StoryChange | Story:
        names = [stop.name for stop in draft.steps]
        return edit(draft, names.index(card.name)) if card.name in names else draft

    return editing


def _hint(draft: Story) -> str:
    first, last = draft.kept[0] + 1, draft.kept[-1] + 1
    steps = f"steps {first} to {last}" if first < last else f"step {first}"
    if len(draft.kept) <= last - first:
        steps = f"{len(draft.kept)} steps between {first} and {last}"
    slides = f"{len(draft.parts)} slides show" if draft.parts[1:] else "The slide shows"
    return f"{slides} {steps}. Click a caption to edit it."


def _unused_sentences(draft: StoryDraft) -> str:
    """Return the sentences whose stops are gone, so that the teacher can copy them."""
    names, sentences = {stop.name for stop in draft.steps}, draft.choices.sentences
    lines = [f"{name}: {text}" for name, text in sentences.items() if name not in names]
    heading = "These stops no longer exist, but their captions are still in the plan file:"
    return " ".join((heading, *lines)) if lines and draft.prepared.unknown_stops else ""
