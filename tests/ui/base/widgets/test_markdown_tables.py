"""Tests of tables in Markdown texts."""

from PySide6.QtGui import QTextDocument

from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.markdown import rich_text


def test_the_lines_of_a_cell_leave_space_for_underscores(qapp):
    document = QTextDocument()
    document.setHtml(rich_text("| name |\n|---|\n| `voted_for` |\n", LIGHT, {}))

    assert document.find("voted_for").blockFormat().lineHeight() > 100
