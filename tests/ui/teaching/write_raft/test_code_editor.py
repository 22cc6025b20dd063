"""Tests of typing in the editor for a student's function."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

from raftviz.ui.teaching.write_raft.code_editor import CodeEditor

Key = Qt.Key


@pytest.fixture
def editor(qtbot: QtBot) -> CodeEditor:
    editor = CodeEditor()
    qtbot.addWidget(editor)
    return editor


@pytest.mark.parametrize(
    ("before", "key", "after"),
    [
        ("if a:  # why", Key.Key_Return, "if a:  # why\n    "),
        ("    a = 1", Key.Key_Return, "    a = 1\n    "),
        ("    return a", Key.Key_Return, "    return a\n"),
        ("  ", Key.Key_Tab, "    "),
        ("        ", Key.Key_Backspace, "    "),
        ("    a", Key.Key_Backspace, "    "),
        ("      a", Key.Key_Backtab, "  a"),
    ],
)
def test_keys_indent(editor: CodeEditor, before: str, key: Key, after: str) -> None:
    editor.insertPlainText(before)
    QTest.keyClick(editor, key)
    assert editor.source == after


def test_tab_indents_all_selected_lines(editor: CodeEditor) -> None:
    editor.insertPlainText("a\nb")
    editor.selectAll()
    QTest.keyClick(editor, Key.Key_Tab)
    assert editor.source == "    a\n    b"


def test_code_from_outside_can_be_undone(editor: CodeEditor) -> None:
    editor.insertPlainText("mine")
    editor.show_code("theirs")
    editor.undo()
    assert editor.source == "mine"
