"""The dialog in which a teacher sets homework. It saves a page for the students, and a plan to keep."""

import secrets
from collections.abc import Callable, Generator
from contextlib import suppress
from functools import partial
from pathlib import Path

import attrs
from PySide6.QtCore import Signal
from PySide6.QtWidgets import (
    QDialog,
    QFileDialog,
    QHeaderView,
    QTreeWidget,
    QTreeWidgetItem,
)

from raftviz.files.scenario_files import file_name_for
from raftviz.files.session_file import CHANGED_MEANWHILE
from raftviz.system.atomic_write import write_atomically
from raftviz.system.input_errors import ScriptError
from raftviz.system.plurals import counted
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.corrections import Correction, correction_of
from raftviz.teaching.homework.own_question import WrittenQuestion, question_lesson, question_of
from raftviz.teaching.homework.packing import drawing_pools, packed, slides_with_copies
from raftviz.teaching.lessons.final_test.links import is_test_link, read_link
from raftviz.teaching.lessons.parsing.outline import LONGEST_TITLE
from raftviz.teaching.slides.class_plan import (
    ENDING,
    MAX_POINTS,
    ClassPlan,
    Slide,
    editable_bytes,
    points_text,
    read_plan,
    read_plan_bytes,
)
from raftviz.teaching.slides.needed_files import FileCopy, copies_for_pictures, names_text
from raftviz.ui.base.files.controller import nothing
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import Answer, ConfirmDialog, Dialog
from raftviz.ui.base.widgets.input_guard import LimitedField, check_fields
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.number_input import SpinBox
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.base.widgets.save_dialog import SaveDialog
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.homework_choices import NEEDS_WINDOW, HomeworkChoices, target_of
from raftviz.ui.teaching.slides.own_question_dialog import OwnQuestionDialog
from raftviz.ui.teaching.slides.page_choice import PageChoice, is_edited, page_beside, save_page
from raftviz.ui.teaching.slides.quiz_dialog import QuizDialog
from raftviz.ui.teaching.slides.step_preview import StepPreview

_KINDS = f"Assignments and class plans (*{ENDING})"
_NEW = ClassPlan("Homework", (), is_page=True)


def _listed_title(slide: Slide) -> str:
    if is_test_link(slide.activity):
        with suppress(ValueError):
            chosen = read_link(slide.activity).chosen
            return f"{slide.title} ({counted(chosen.questions, chosen.question_noun)})"
    return slide.title


class AssignmentDialog(Dialog):
    """Shows what students can do at the left, and the assignment with its points at the right."""

    saved = Signal(Path)
    """Emitted when the assignment has been written to this file."""

    def __init__(self, context: AppContext) -> None:
        """Create the tree of choices, its preview, and the list of an empty assignment."""
        super().__init__("Assign homework", context.window, width=920, height=660)
        self._context, self._opened, self._opened_data = context, _NEW, b""
        self.path: Path | None = None
        """The file that was opened or saved last."""
        self.slides: list[Slide] = []
        self.title = LimitedField(LONGEST_TITLE, _NEW.title)
        self.choices = HomeworkChoices(context.get(LessonController).known_lessons())
        self.choices.ticked.connect(self._tick)
        self.preview = StepPreview(getattr(context.window, "theme", LIGHT))
        self.choices.currentItemChanged.connect(self._show_preview)
        self.list = QTreeWidget()
        self.list.setRootIsDecorated(False)
        self.list.setHeaderLabels(["Item", "Points"])
        self.list.header().setStretchLastSection(False)
        self.list.header().setSectionResizeMode(0, QHeaderView.ResizeMode.Stretch)
        self.list.header().setSectionResizeMode(1, QHeaderView.ResizeMode.ResizeToContents)
        self.list.currentItemChanged.connect(self._show_state)
        self.list.itemDoubleClicked.connect(self.edit)
        self.page = PageChoice(lambda plan: self._packed(plan, self._opened.slides))
        self.total, self.fault = text_label(tone="muted"), text_label(tone="broken")
        self._editing = push_button(
            "Edit…",
            self.edit,
            tip="Edit a question you wrote, or change the topics of a test or practice rounds.",
        )
        self._up = push_button("Move up", self.move_up)
        self._remove = push_button("Remove", self.remove)
        self._save_as = push_button("Save as…", self.ask_to_save)
        self._save = push_button("Save…", self.save_changes)
        self._save.setProperty("primary", "true")
        write = push_button("Write a question…", self.write_question)
        tip = (
            "Fix an assignment, even after students have handed it in, or start from a class plan."
        )
        opening = push_button("Open an assignment…", self.ask_to_open, tip=tip)
        cancel = push_button("Cancel", self.reject)
        left = column_layout(
            None,
            field_label("Choose what to assign", self.choices),
            (self.choices, 3),
            (self.preview, 2),
            row_layout(None, write, None),
        )
        right = column_layout(
            None,
            field_label("Set the points", self.list),
            (self.list, 1),
            row_layout(None, self._editing, self._up, self._remove, None),
        )
        column_layout(
            self,
            row_layout(None, field_label("Title", self.title), (self.title, 1)),
            self.page,
            (row_layout(None, (left, 1), (right, 1), spacing=14), 1),
            self.fault,
            row_layout(None, opening, (self.total, 1), cancel, self._save_as, self._save),
            margins=18,
            spacing=10,
        )
        for button in (write, opening, self._editing, self._up, self._remove, self._save_as):
            button.setAutoDefault(False)
        self._save.setDefault(True)
        self._show_slides(-1)
        self.title.selectAll()
        self.title.setFocus()

    # Show and change the items

    @property
    def _row(self) -> int:
        return self.list.currentIndex().row()

    def _show_preview(self, entry: QTreeWidgetItem) -> None:
        if contents := self.choices.contents.get(entry):
            self.preview.show_steps(*contents)
        else:
            self.preview.clear()

    def _show_slides(self, current: int) -> None:
        self.list.clear()
        for number, slide in enumerate(self.slides):
            entry = QTreeWidgetItem(self.list, [_listed_title(slide)])
            if slide.points or target_of(slide) or question_of(slide):
                points = SpinBox(
                    0, MAX_POINTS, slide.points, "An item with 0 points isn't part of the homework."
                )
                points.setAccessibleName(f"Points for {slide.title}")
                points.valueChanged.connect(partial(self._set_points, number))
                self.list.setItemWidget(entry, 1, points)
                entry.setSizeHint(1, points.sizeHint())
            if number == current:
                self.list.setCurrentItem(entry)
        self.choices.show_ticks({*map(target_of, self.slides)})
        self.fault.hide()
        self._show_state()

    def _show_state(self) -> None:
        for number, listed in enumerate(self.slides):
            if entry := self.list.topLevelItem(number):
                mark = f"{NEEDS_WINDOW}: " if self.page.window_need(listed) else ""
                entry.setText(0, mark + _listed_title(listed))
        self.page.show_for(self.slides)
        given = [slide.points for slide in self.slides if slide.points]
        self.total.setText(f"{counted(len(given), 'item')}, {points_text(sum(given))}")
        slide = self.slides[self._row] if 0 <= self._row < len(self.slides) else None
        self._editing.setEnabled(
            slide is not None and bool(is_test_link(slide.activity) or WrittenQuestion.of(slide))
        )
        self._up.setEnabled(self._row > 0)
        self._remove.setEnabled(slide is not None)
        for button in (self._save, self._save_as):
            button.setEnabled(any(slide.points for slide in self.slides))
        self._save_as.setVisible(self._opened.has_points)
        self._save.setText("Save changes…" if self._opened.has_points else "Save…")

    def _set_points(self, number: int, points: int) -> None:
        self.slides[number] = attrs.evolve(self.slides[number], points=points, source="")
        self._show_state()

    def _put(self, number: int, slide: Slide) -> None:
        self.slides[number : number + 1] = [slide]
        self._show_slides(number)

    def _tick(self, slide: Slide, is_ticked: bool) -> None:  # noqa: FBT001 - a slot
        if is_ticked and is_test_link(slide.activity):
            self._ask_for_test(len(self.slides), slide)
        elif is_ticked:
            self._put(len(self.slides), slide)
        else:
            self.slides = [
                other_slide
                for other_slide in self.slides
                if target_of(other_slide) != target_of(slide)
            ]
            self._show_slides(-1)

    def move_up(self) -> None:
        """Move the selected item before the previous one."""
        row = self._row
        self.slides.insert(row - 1, self.slides.pop(row))
        self._show_slides(row - 1)

    def remove(self) -> None:
        """Remove the selected item."""
        row = self._row
        del self.slides[row]
        self._show_slides(min(row, len(self.slides) - 1))

    def write_question(self) -> None:
        """Ask for a new question."""
        self._ask_for_question(len(self.slides), Slide(0, "", points=1), WrittenQuestion())

    def edit(self) -> None:
        """If the selected item is a test or a question with a marked answer, let the teacher change it."""
        if self._row < 0:
            return
        slide = self.slides[self._row]
        if is_test_link(slide.activity):
            self._ask_for_test(self._row, slide)
        elif old := WrittenQuestion.of(slide):
            self._ask_for_question(self._row, slide, old)

    def _ask_for_test(self, number: int, slide: Slide) -> None:
        try:
            dialog = QuizDialog(self, slide, partial(self._put, number))
        except ScriptError as error:
            self._fail(f"“{slide.title}” has an error: {error.message}")
            return
        dialog.rejected.connect(lambda: self._show_slides(self._row))  # This removes a new tick.
        self._context.open_dialog(dialog)

    def _ask_for_question(self, number: int, slide: Slide, old: WrittenQuestion) -> None:
        self._context.open_dialog(OwnQuestionDialog(self, slide, old, partial(self._put, number)))

    # Open and save

    def ask_to_open(self) -> None:
        """Ask for an assignment or a class plan, and show its slides."""

        def ask() -> None:
            dialog = QFileDialog(self, "Open assignment or class plan", str(self._folder), _KINDS)
            dialog.setFileMode(QFileDialog.FileMode.ExistingFile)
            dialog.fileSelected.connect(lambda name: self.load(Path(name)))
            self._context.open_dialog(dialog)

        self._after_discarding(ask)

    def save_changes(self) -> None:
        """Save an opened assignment in its file. For a new one, ask for the name of a file."""
        if self.path is None or not self._opened.has_points:
            self.ask_to_save()
        elif self._is_changed_elsewhere(self.path):
            answers = (
                ("save-elsewhere", "Save as…", self.ask_to_save),
                ("replace", "Replace", partial(self.save, self.path)),
                ("keep", "Keep editing", nothing),
            )
            ConfirmDialog(f"Replace {self.path.name}?", CHANGED_MEANWHILE, answers, self).open()
        else:
            self.save(self.path)

    def _is_changed_elsewhere(self, path: Path) -> bool:
        with suppress(OSError):  # Saving reports the error, or creates a missing file.
            return read_plan_bytes(path) != self._opened_data
        return False

    def ask_to_save(self) -> None:
        """Ask for the name of the file, and save the assignment."""
        if not check_fields(self):
            return
        name = file_name_for(self._title) + ("-homework" if self._is_from_lecture else "") + ENDING
        is_same = self._opened.has_points and self._title == self._opened.title
        title = "Save your file (the students' page is saved next to it)"
        dialog = SaveDialog(self, title, {_KINDS: self.save}, needs_suffix=True)
        dialog.open(self._folder / (self.path.name if self.path and is_same else name))

    @property
    def _folder(self) -> Path:
        folder = self.path.parent if self.path else self._context.preferences.lesson_folder
        return Path(folder or Path.cwd())

    @property
    def _title(self) -> str:
        return self.title.text().strip() or _NEW.title

    @property
    def _is_from_lecture(self) -> bool:
        return self.path is not None and not self._opened.has_points

    def load(self, path: Path) -> None:
        """Show the slides of an assignment or a class plan. If the file has an error, say so."""
        try:
            plan = read_plan(data := editable_bytes(path))
        except (OSError, ScriptError) as error:
            self._fail(f"Couldn't open {path.name}: {getattr(error, 'strerror', None) or error}")
            return
        self.page.is_wanted = plan.is_page or not plan.has_points
        plan = attrs.evolve(plan, is_page=self.page.is_wanted)
        self._opened, self.path, self.slides = plan, path.absolute(), [*plan.slides]
        self._opened_data = data
        self.setWindowTitle(f"Edit {path.name}" if plan.has_points else "Assign homework")
        self.title.setText(plan.title)
        self._show_slides(0)

    def save(self, path: Path) -> None:
        """Check the assignment, write it and close the dialog. If this fails, say why.

        If students can have another version, first say what happens to their files.
        """
        if not path.name.lower().endswith(ENDING):
            path = path.with_name(path.name.removesuffix(".md").removesuffix(".plan") + ENDING)
            if path.exists():  # The file dialog has not asked about this name.
                self._fail(f"{path.name} already exists. To replace it, enter its full name")
                return
        found: list[Correction] = []
        finished = [0.0]
        self._context.run_task(
            "Saving the assignment…",
            self._checking(path, found.append, finished.append),
            done=lambda: self._confirm(path, found[0]),
            failed=self._report,
            failures=(OSError, ScriptError),
            progress=lambda: finished[-1],
        )

    def _packed(self, plan: ClassPlan, earlier: tuple[Slide, ...]) -> ClassPlan:
        folder = self.path.parent if self.path else None
        if not self._opened.id:  # This dialog has never saved the file.
            earlier = slides_with_copies(earlier)
        return packed(plan, folder, self._context.preferences.lesson_folders, earlier)

    def _checking(
        self, path: Path, take: Callable[[Correction], None], report: Callable[[float], None]
    ) -> Generator[None, None, None]:
        old = self._opened
        # With another title in another file, an old assignment is only the model for a new one.
        is_same = old.has_points and (self._title == old.title or path.absolute() == self.path)
        own_id = old.assignment_id if is_same else secrets.token_hex(6)
        is_page = self.page.box.isChecked()
        plan = ClassPlan(self._title, tuple(self.slides), id=own_id, is_page=is_page)
        plan = plan.with_attacks_after(old if is_same else None)
        plan = plan.with_comments_of(old) if is_same else plan
        earlier = old.slides if is_same else ()
        plan = self._packed(plan, earlier)
        for slide in plan.slides:
            yield
            if slide.points and not target_of(slide):
                try:
                    question_lesson(slide)
                except ScriptError as error:
                    raise ScriptError(f"“{slide.title}”: {error.message}") from error
        plan = yield from drawing_pools(plan, earlier, report)
        data = plan.text.encode()
        replaced = read_plan_bytes(path) if path.is_file() else b""
        take(correction_of(self._opened_data if is_same else replaced, data))

    def _confirm(self, path: Path, correction: Correction) -> None:
        write = partial(self._write, path)
        if not correction.sentences:
            write(correction.data)
            return
        answers: list[Answer] = [("save", "Save", partial(write, correction.data))]
        if correction.reworded is not None:
            answers.append(("reword", "Save as rewording", partial(write, correction.reworded)))
        answers.append(("keep", "Keep editing", nothing))
        details = "\n\n".join(correction.sentences)
        ConfirmDialog(f"Save your changes to {path.name}?", details, answers, self).open()

    def _write(self, path: Path, data: bytes) -> None:
        """Write the page first, because this can fail or be cancelled."""
        assignment = read_assignment(data)
        copies = copies_for_pictures(self.slides, (self.path or path).parent, path.parent)
        if taken := [copy for copy in copies if copy.replaces]:
            self._fail(
                f"This folder already has a different file named {names_text(taken)}. Choose another folder"
            )
            return
        page = page_beside(path, assignment)
        finish = partial(self._write_plan, path, page.path, assignment, copies)
        save = partial(save_page, self._context, assignment, page, finish, self._report)
        if is_edited(page):
            details = (
                "The students' page may have been edited outside raftviz. If you replace it, those edits "
                "will be lost."
            )
            answers = ("replace", "Replace", save), ("keep", "Cancel", nothing)
            ConfirmDialog(f"Replace {page.path.name}?", details, answers, self).open()
        else:
            save()

    def _write_plan(
        self, path: Path, page: Path, assignment: Assignment, copies: list[FileCopy]
    ) -> None:
        try:
            for copy in copies:
                copy.write()
            write_atomically(path, assignment.data)
        except OSError as error:
            self._report(error)
            return
        self.path = path.absolute()
        self._context.preferences.add_recent(str(self.path))

        def close() -> None:
            self.accept()
            self._context.controller.show_saved_file(page)
            self.saved.emit(path)

        where = "in a browser or in raftviz" if assignment.is_page else "in raftviz"
        details = (
            f"Students open it {where}.\n\nDon't share {path.name}, because it contains the answers. You'll "
            f"need it to grade or edit the homework.\n\nBoth files are in {self.path.parent}"
        )
        advice = f"Only give your students {page.name}"
        ConfirmDialog(advice, details, [("done", "Close", close)], self).open()

    def _report(self, error: Exception) -> None:
        reason = getattr(error, "strerror", None) or getattr(error, "message", error)
        self._fail(f"Couldn't save the assignment: {reason}")

    def _fail(self, words: str) -> None:
        self.fault.setText(with_full_stop(words))
        self.fault.show()

    @guarded
    def reject(self) -> None:
        """Close the dialog. If the assignment has unsaved changes, ask first."""
        self._after_discarding(partial(self.done, QDialog.DialogCode.Rejected))

    def _after_discarding(self, go_on: Callable[[], object]) -> None:
        shown = self._title, tuple(self.slides), self.page.is_wanted
        if shown == (self._opened.title, self._opened.slides, self._opened.is_page):
            go_on()
            return
        answers = ("discard", "Discard changes", go_on), ("keep", "Keep editing", nothing)
        ConfirmDialog(
            "Discard your changes?", "The assignment hasn't been saved.", answers, self
        ).open()
