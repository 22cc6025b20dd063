"""What a simulated user does on the page *Figure 2*."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QMenu

from raftviz.core.reference.rulebook.alternatives import choice_of
from raftviz.ui.panels.rules.alternatives import ChoiceView
from raftviz.ui.panels.rules.line import LineView
from raftviz.ui.panels.rules.panel import RulesView
from tests.ui.user import Person


def page(person: Person) -> RulesView:
    """Open the page, and return it."""
    if not person.window.context.is_panel_shown("rules"):
        person.window.context.show_panel("rules")
        QApplication.processEvents()
    return person.window.panels["rules"].view


def click(button: QAbstractButton) -> None:
    assert button.isVisible()
    QTest.mouseClick(button, Qt.MouseButton.LeftButton)


def open_line(person: Person, rule: str) -> LineView:
    """Open the line with this id, and return it. Unfold the fifth box if necessary."""
    sheet = page(person).sheet
    if rule not in sheet.lines or sheet.lines[rule].isHidden():
        click(sheet.beyond.fold)
    line = sheet.lines[rule]
    if not line.isChecked():
        line.click()
    return line


def choice_view(person: Person, change: str) -> ChoiceView:
    """Open the line of a change, and return the group of buttons that has the change."""
    choice = choice_of(change)
    return next(view for view in open_line(person, choice.rule).choices if view.choice is choice)


def menu_entries() -> dict[str, QAction]:
    """Return the entries of the open menu by their texts."""
    menu = QApplication.activePopupWidget()
    assert isinstance(menu, QMenu)
    return {action.text(): action for action in menu.actions()}


def pick(person: Person, words: str) -> None:
    """Choose the entry of the open menu that has these words."""
    (action,) = (act for text, act in menu_entries().items() if text.partition("\t")[0] == words)
    QApplication.activePopupWidget().close()
    person.window.activateWindow()
    action.trigger()
    QApplication.processEvents()


def choose(person: Person, change: str) -> None:
    choice_view(person, change).buttons[change].click()
    QApplication.processEvents()


def write(person: Person, rule: str, text: str) -> ChoiceView:
    """Replace the condition of a rule by typing. The page has no time to calculate a verdict."""
    view = choice_view(person, f"{rule}:")
    if not view.is_writing:
        view.write.click()
    view.field.line.selectAll()
    QTest.keyClicks(view.field.line, text)
    return view


def verdict_text(view: RulesView) -> str:
    """Return the visible words of the right card."""
    labels = [label.text() for label in view.card.findChildren(QLabel) if label.isVisible()]
    return " ".join([*labels, view.card.article.toPlainText()])
