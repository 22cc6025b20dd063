"""Creates the PDF files of an exam."""

from PySide6.QtCore import QBuffer, QIODevice, QMarginsF
from PySide6.QtGui import QPageSize, QPainter, QPdfWriter

from raftviz.teaching.exams.exam import Exam
from raftviz.ui.teaching.exams.pages import ExamSheet


def exam_pdf(exam: Exam, title: str, paper: str, *, is_key: bool) -> bytes:
    """Return the sheets of all groups, or their keys, as one PDF file."""
    buffer = QBuffer()
    buffer.open(QIODevice.OpenModeFlag.WriteOnly)
    writer = QPdfWriter(buffer)
    writer.setTitle(f"Answer key: {title}" if is_key else title)
    writer.setResolution(96)
    writer.setPageSize(QPageSize(QPageSize.PageSizeId[paper]))
    writer.setPageMargins(QMarginsF())
    with QPainter(writer) as painter:
        for group in range(exam.choices.groups):
            sheet = ExamSheet(exam, title, paper, group, is_key)
            for page in range(len(sheet.pages)):
                if group or page:
                    writer.newPage()
                sheet.paint(painter, page)
    return bytes(buffer.data().data())
