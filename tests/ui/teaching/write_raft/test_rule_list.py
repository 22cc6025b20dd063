"""Tests of the list of exercises."""

import pytest
from pytestqt.qtbot import QtBot

from raftviz.teaching.write_raft.exercises import MARKS, UNTRIED
from raftviz.ui.teaching.write_raft.model import RuleRow
from raftviz.ui.teaching.write_raft.rule_list import RuleList


@pytest.mark.parametrize("state", [state for state in MARKS if state != UNTRIED])
def test_the_selected_row_shows_its_result_with_each_mark(qtbot: QtBot, state: str) -> None:
    """Some marks come from another font, whose lines are higher."""
    rules, pictures = RuleList(), []
    qtbot.addWidget(rules)
    for text in ("one result", "another result"):
        rules.show_rows([RuleRow(rule="quorum", title="quorum", state=state, text=text)])
        pictures.append(rules.grab().toImage())
    assert pictures[0] != pictures[1]
