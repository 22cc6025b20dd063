"""Creates a teacher's lessons and opens them in the editor, and the dialog *My lessons*."""

from collections.abc import Callable
from pathlib import Path

from PySide6.QtWidgets import QPushButton

from raftviz.system.atomic_write import write_atomically
from raftviz.system.platforms.keyboard import native_keys
from raftviz.teaching.lessons.authoring import templates
from raftviz.teaching.lessons.library import catalog
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.writing.editor import editor_of

FROM_THE_RUN = native_keys(
    "The lesson starts with your cluster. Edit the text, then press Ctrl+S to see the result."
)
STANDARD_CLUSTER = "A lesson can't replay this run, so yours starts with a standard cluster."


def write_lesson(context: AppContext) -> None:
    """Edit the open lesson. If no lesson is open, create a lesson from the shown cluster."""
    lessons = context.get(LessonController)
    source = None if lessons.series else lessons.source
    if source is None or (lessons.hides_solutions and not catalog.own_file(source)):
        new_lesson(context)
    elif path := catalog.own_file(source):
        editor_of(context).edit(path)
    else:
        context.get(DocumentController).ask(
            "Edit a copy of this lesson?",
            "Built-in lessons can't be changed. You can edit a copy, or write a new lesson that starts with "
            "the current cluster.",
            (
                "copy",
                "Edit a copy",
                lambda: _create(
                    context, lambda folder: (templates.copy_lesson(source, folder), "")
                ),
            ),
            ("new", "New lesson", lambda: new_lesson(context)),
            ("cancel", "Cancel", lambda: None),
        )


def new_lesson(context: AppContext, start: str | None = None, actions: str = "") -> None:
    """Create a lesson and edit it. By default, the lesson begins with the shown cluster.

    ``templates.lesson_from`` describes ``start`` and ``actions``.
    """
    start = templates.start_of(context.controller.session) if start is None else start

    def write(folder: Path) -> tuple[Path, str]:
        path = templates.free_path(folder, "my-lesson")
        title = path.stem.replace("-", " ").capitalize()
        text = templates.lesson_from(start, actions, title)
        written = text or "\n".join(filter(None, (templates.example_lesson(title), actions)))
        write_atomically(path, written.encode())
        return path, FROM_THE_RUN if text else STANDARD_CLUSTER

    _create(context, write)


def _create(context: AppContext, write: Callable[[Path], tuple[Path, str]]) -> None:
    """Call ``write`` with the folder of the user's lessons. It returns the file to edit, and a note about it."""
    try:
        path, note = write(context.preferences.folder_for_own_files())
    except OSError as error:
        context.controller.show_status(
            f"Couldn't create the lesson ({error.strerror or error}). Choose another folder in Edit › Settings…"
        )
    else:
        edit_lesson(context, path, note)


def edit_lesson(context: AppContext, path: Path, note: str = "") -> None:
    """Open a lesson and its editor. If the lesson has an error, open only the editor."""

    def open_both() -> None:
        context.get(LessonController).open(str(path))
        editor = editor_of(context)
        editor.edit(path, lambda: editor.say(note))

    context.get(DocumentController).keep_before(open_both)


class MyLessonsDialog(ScrollingDialog):
    """Explains the folder of the user's own lessons, and offers to write or edit a lesson."""

    def __init__(self, context: AppContext) -> None:
        super().__init__("My lessons", context.window, width=520)

        def button(text: str, run: Callable[[], object]) -> QPushButton:
            def close_and_run() -> None:
                self.accept()
                run()

            return push_button(text, close_and_run)

        folder = context.preferences.lesson_folder
        files = [*catalog.lessons_in(Path(folder))] if folder else []
        self.files = ComboBox("Lesson to edit", [(path.name, str(path)) for path in files])
        self.write = button("Write a lesson", lambda: new_lesson(context))
        self.edit = button(
            "Edit lesson", lambda: edit_lesson(context, Path(self.files.currentData()))
        )
        self.choose = button("Choose lessons folder…", context.actions["own-lessons"].trigger)
        where = (
            f"Folder: {folder}"
            if folder
            else (
                "When you write your first lesson, raftviz creates a “raftviz lessons” folder in your documents."
            )
        )
        self.fill(
            text_label("My lessons", scale=1.3, bold=True),
            text_label(
                "You can write your own lessons, starting from the cluster on screen. Each one is a text file "
                "you can give to your students. Every lesson in your folder appears in the lesson list."
            ),
            text_label(where, tone="muted"),
            row_layout(None, (self.files, 1), self.edit),
            foot=(self.write, self.choose, None, push_button("Close", self.reject)),
        )
        self.write.setDefault(True)
        for widget in (self.files, self.edit):
            widget.setVisible(bool(files))
