"""The dialog in which a teacher changes one student's points for one item."""

from PySide6.QtWidgets import QLineEdit, QWidget

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.gradebook import GradeRow
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.homework.grading_job import GradingJob


class PointsDialog(ScrollingDialog):
    """Asks for the points and a remark, and saves them. ``at`` is the index of the item."""

    def __init__(self, parent: QWidget, job: GradingJob, row: GradeRow, at: int) -> None:
        super().__init__("Change points", parent, width=480)
        self._job, self._row, self._at = job, row, at
        item, points, change = job.assignment.items[at], row.points[at], row.changes[at]
        self.points = QLineEdit("" if points is None else f"{points:g}")
        self.points.setFixedWidth(self.fontMetrics().horizontalAdvance("0" * 10))
        remark = change.remark if change and not change.is_best_result else ""
        self.remark = QLineEdit(remark)
        self.remark.setPlaceholderText("Your reason (the student can see it in Moodle)")
        self.fault = text_label(tone="broken")
        self.fault.hide()
        self.saving = push_button("Save", self._save)
        self.saving.setProperty("primary", "true")
        self.saving.setDefault(True)
        self.fill(
            text_label(f"{row.name}: {item.title}", bold=True),
            row_layout(
                None,
                field_label("Points", self.points),
                self.points,
                text_label(f"of {item.points}", wraps=False),
                None,
            ),
            field_label("Remark", self.remark),
            self.remark,
            text_label("Your change is saved in a file next to the assignment.", tone="muted"),
            self.fault,
            foot=(None, push_button("Cancel", self.reject), self.saving),
        )
        self.points.selectAll()
        self.points.setFocus()

    def _save(self) -> None:
        try:
            points = round(float(self.points.text().replace(",", ".")), 2) + 0  # -0 becomes 0
            self._job.change(self._row, self._at, points, self.remark.text().strip())
        except ScriptError as error:
            self._fail(as_sentence(str(error)))
        except ValueError:
            self._fail(f"Enter a number from 0 to {self._job.assignment.items[self._at].points}.")
        else:
            self.accept()

    def _fail(self, sentence: str) -> None:
        self.fault.setText(sentence)
        self.fault.show()
        self.points.setFocus()
