"""Shows the pages of an exam as they will be printed, with a button that replaces each question."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QWidget

from raftviz.teaching.exams.exam import MOST_QUESTIONS
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.teaching.exams.pages import PAPERS, ExamSheet

_GAP = 10
"""The space between two pages, in the pixels of the paper."""
_POINTS_WIDTH = 70
"""The room for the points at the end of a question's heading."""


class ExamPreview(QWidget):
    """The pages of one sheet below each other. ``replace`` receives the number of a question."""

    def __init__(self, replace: Callable[[int], object]) -> None:
        super().__init__()
        self.sheet: ExamSheet | None = None
        self.setAccessibleName("Exam preview")
        self.buttons = []
        tip = "Give every group a new question on this topic. It may test a different rule."
        for number in range(1, MOST_QUESTIONS + 1):
            button = small_button(f"replace-{number}", "Replace", partial(replace, number), tip)
            button.setAccessibleName(f"Replace question {number}")
            button.setAutoDefault(False)
            button.setParent(self)
            self.buttons.append(button)
        self.show_sheet(None)

    def show_sheet(self, sheet: ExamSheet | None) -> None:
        """Show a sheet, or nothing."""
        self.sheet = sheet
        for index, button in enumerate(self.buttons):
            button.setVisible(sheet is not None and index < len(sheet.exam.questions))
        self._arrange()
        self.update()

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._arrange()

    def _pages(self, sheet: ExamSheet) -> tuple[float, list[QRectF]]:
        """Return the scale of the pages, and their areas before scaling."""
        size = PAPERS[sheet.paper]
        tops = (page * (size.height() + _GAP) for page in range(len(sheet.pages)))
        return self.width() / size.width(), [QRectF(QPointF(0, top), size) for top in tops]

    def _arrange(self) -> None:
        if self.sheet is None:
            self.setMinimumHeight(0)
            return
        scale, pages = self._pages(self.sheet)
        self.setMinimumHeight(round(pages[-1].bottom() * scale))
        for page, area in enumerate(pages):
            for index, box in self.sheet.question_boxes(page).items():
                button = self.buttons[index]
                button.adjustSize()
                corner = QPointF(box.right() - _POINTS_WIDTH, area.top() + box.top() + 21) * scale
                button.move(round(corner.x()) - button.width(), round(corner.y()) - button.height())

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        if self.sheet is None:
            return
        scale, pages = self._pages(self.sheet)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for page, area in enumerate(pages):
                painter.resetTransform()
                painter.scale(scale, scale)
                if painter.transform().mapRect(area).intersects(event.rect()):
                    painter.fillRect(area, Qt.GlobalColor.white)
                    painter.translate(area.topLeft())
                    self.sheet.paint(painter, page)
