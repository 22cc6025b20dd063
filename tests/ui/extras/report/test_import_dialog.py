"""Tests of the dialog in which people describe the lines of their own logs."""

from pathlib import Path

import pytest
from PySide6.QtWidgets import QApplication, QTextBrowser

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.extras.report.patterns.log_facts import EVENTS, FACTS
from raftviz.extras.report.window.controller import LogController
from raftviz.extras.report.window.import_dialog import ImportDialog
from tests.extras.report.sample_logs import write_etcd_logs
from tests.ui.user import Person, SharedWindow

OWN = """\
12 srv 0 epoch 1 timer fired, now CANDIDATE
14 srv 0 epoch 1 wins
40 srv 1 epoch 2 timer fired, now CANDIDATE
43 srv 1 epoch 2 wins
"""

WINS = "[[line]]\nexpression = 'srv (?P<server>\\d) epoch (?P<term>\\d) wins'\nrole = \"leader\"\n"


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings()))


@pytest.fixture
def dialog(person: Person, tmp_path: Path) -> ImportDialog:
    """Return the dialog that opens if no pattern recognizes a log."""
    (tmp_path / "own.log").write_text(OWN)
    assert person.drop(tmp_path / "own.log")
    return shown(person)


def shown(person: Person) -> ImportDialog:
    QApplication.processEvents()
    (dialog,) = (
        dialog for dialog in person.window.findChildren(ImportDialog) if dialog.isVisible()
    )
    return dialog


def colored(dialog: ImportDialog) -> set[str]:
    """Return the colored parts of the lines."""
    found, block = set(), dialog.lines.document().begin()
    while block.isValid():
        for span in block.textFormats():
            if span.format.toolTip():
                found.add(block.text()[span.start : span.start + span.length])
        block = block.next()
    return found


@pytest.mark.slow
def test_each_group_and_event_is_explained(dialog: ImportDialog) -> None:
    text = dialog.findChild(QTextBrowser).toPlainText()
    assert [meaning for meaning in (*FACTS.values(), *EVENTS.values()) if meaning not in text] == []


@pytest.mark.slow
def test_the_draft_recognizes_the_time_and_the_server(dialog: ImportDialog) -> None:
    assert {"12", "0", "CANDIDATE"} <= colored(dialog)


@pytest.mark.slow
def test_an_unknown_log_gets_the_list_of_known_programs(dialog: ImportDialog) -> None:
    assert dialog.hint.isVisible()
    assert "etcd" in dialog.hint.text()


@pytest.mark.slow
def test_the_logs_open_with_the_changed_pattern(person: Person, dialog: ImportDialog) -> None:
    text = dialog.editor.toPlainText()
    dialog.editor.setPlainText(text.replace("[[line]]", f"{WINS}\n[[line]]", 1))
    dialog.open_button.click()
    person.window.controller.end()
    assert person.leader().server.current_term == 2


@pytest.mark.slow
def test_a_mistake_is_shown_with_its_line(dialog: ImportDialog) -> None:
    dialog.editor.setPlainText("[[line]]\n\nexpression = '(?P<trem>x)'\n")
    dialog.check()
    assert "line 3" in dialog.fault.text()
    assert not dialog.open_button.isEnabled()


def test_an_endless_expression_is_stopped(dialog: ImportDialog) -> None:
    # The expression can match each character in several ways, and it tries all of them for each line.
    expression = r"^(.|\S|\S\S?|[^#]|[^%]|[^&])+\d$"
    dialog.editor.setPlainText(f"[[line]]\nexpression = '{expression}'\n")
    dialog.check()
    assert expression in dialog.fault.text()


def test_recognized_lines_are_counted(dialog: ImportDialog) -> None:
    dialog.editor.setPlainText(WINS)
    dialog.check()
    QApplication.processEvents()
    assert dialog.count.text().startswith("2 of 4")


def test_a_line_can_be_added_to_the_pattern(dialog: ImportDialog) -> None:
    cursor = dialog.lines.textCursor()
    cursor.movePosition(cursor.MoveOperation.Down)
    dialog.lines.setTextCursor(cursor)
    dialog.add_line()
    dialog.check()
    assert "wins" in dialog.editor.toPlainText()
    assert dialog.pattern is not None


def test_a_saved_pattern_can_be_opened_again(dialog: ImportDialog, tmp_path: Path) -> None:
    dialog.editor.setPlainText(WINS)
    dialog.save_pattern(tmp_path / "own.toml")
    dialog.editor.clear()
    dialog.open_pattern(str(tmp_path / "own.toml"))
    assert dialog.editor.toPlainText() == WINS


@pytest.mark.slow
def test_a_closed_dialog_keeps_the_text(person: Person, dialog: ImportDialog) -> None:
    dialog.editor.setPlainText(WINS)
    names = dialog.names
    dialog.reject()
    person.window.context.get(LogController).ask_for_pattern(names)
    assert shown(person).editor.toPlainText() == WINS


def test_the_pattern_of_a_known_program_is_chosen(person: Person, tmp_path: Path) -> None:
    person.window.context.get(LogController).ask_for_pattern([str(write_etcd_logs(tmp_path)[0])])
    assert shown(person).kinds.currentData() == "etcd"


def test_html_in_a_log_is_shown_as_text(person: Person, tmp_path: Path) -> None:
    line = "<b>srv 0</b> & <img src='x'>"
    (tmp_path / "own.log").write_text(line)
    person.window.context.get(LogController).ask_for_pattern([str(tmp_path / "own.log")])
    assert shown(person).lines.toPlainText() == line


@pytest.mark.usefixtures("dialog")
def test_an_unknown_format_opens_no_second_dialog(person: Person) -> None:
    assert not person.is_asked()


@pytest.mark.slow
def test_the_text_outlives_the_window(person: Person, dialog: ImportDialog) -> None:
    dialog.editor.setPlainText(WINS)
    names = dialog.names
    dialog.reject()
    person.window.context.open_dialog(ImportDialog(person.window.context, "", names, print))
    assert shown(person).editor.toPlainText() == WINS
