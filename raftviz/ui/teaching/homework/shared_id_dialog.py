"""The dialog in which a teacher says whose files share an id."""

import attrs
from PySide6.QtWidgets import QGridLayout, QLineEdit, QWidget

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.gradebook import SharedId
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.homework.grading_job import GradingJob

_ADVICE = (
    "If these are different students, correct the wrong ID. If they're the same student, make the names "
    "match. To undo a correction, enter what the student typed."
)


class SharedIdDialog(ScrollingDialog):
    """Has a name and an id to correct for each author, and saves them."""

    def __init__(self, parent: QWidget, job: GradingJob, shared: SharedId) -> None:
        super().__init__("Whose files are these?", parent, width=560)
        self._job, self._authors = job, shared.authors
        self.names = [QLineEdit(author.name) for author in shared.authors]
        self.ids = [QLineEdit(author.student_id) for author in shared.authors]
        grid = QGridLayout()
        for column, title in enumerate(("What the student typed", "Name", "Student ID")):
            grid.addWidget(text_label(title, bold=True, wraps=False), 0, column)
        for at, author in enumerate(shared.authors):
            self.names[at].setAccessibleName(f"Name for {author.typed_name}")
            self.ids[at].setAccessibleName(f"Student ID for {author.typed_name}")
            typed = text_label(f"{author.typed_name} ({author.typed_id})")
            for column, widget in enumerate((typed, self.names[at], self.ids[at])):
                grid.addWidget(widget, at + 1, column)
        self.fault = text_label(tone="broken")
        self.fault.hide()
        self.saving = push_button("Save", self._save)
        self.saving.setProperty("primary", "true")
        self.saving.setDefault(True)
        self.fill(
            text_label(as_sentence(shared.sentence)),
            grid,
            text_label(_ADVICE, tone="muted"),
            self.fault,
            foot=(None, push_button("Cancel", self.reject), self.saving),
        )

    def _save(self) -> None:
        authors = [
            attrs.evolve(author, name=name.text().strip(), student_id=student_id.text().strip())
            for author, name, student_id in zip(self._authors, self.names, self.ids, strict=True)
        ]
        try:
            self._job.correct_authors(authors)
        except ScriptError as error:
            self.fault.setText(as_sentence(str(error)))
            self.fault.show()
        else:
            self.accept()
