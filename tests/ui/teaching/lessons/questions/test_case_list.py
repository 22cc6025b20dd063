"""The list of a case's moves in a low column."""

from types import SimpleNamespace

from PySide6.QtCore import QSize

from raftviz.ui.teaching.lessons.questions.case_card import CaseMoveList


def test_the_list_ends_with_a_whole_row(qtbot):
    moves = CaseMoveList(SimpleNamespace(moves=[SimpleNamespace(title="S1 crashes")] * 14))
    qtbot.addWidget(moves)
    moves.fit(QSize(900, 0))
    row, frame = moves.rows[0].sizeHint(1).height(), 2 * moves.frameWidth()
    moves.fit(QSize(900, frame + 7 * row + row // 2))
    assert moves.height() == frame + 7 * row
