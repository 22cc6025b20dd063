"""What a simulated user does on the page *Rules*."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QMenu

from raftviz.core.reference.catalogue import SECTIONS, place_of
from raftviz.ui.panels.rules.clause import WRITE, ClauseView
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


def clause_of(person: Person, change: str) -> ClauseView:
    """Return the view of a change's clause. If its section has never been shown, unfold it."""
    sheet, clause = page(person).sheet, place_of(change)[0]
    if not any(view.clause is clause for view in sheet.clauses):
        sheet.folds[next(part.title for part in SECTIONS if clause in part.clauses)].click()
    return next(view for view in sheet.clauses if view.clause is clause)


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


def open_menu(person: Person, change: str) -> None:
    """Open the menu of the slot to which a change belongs."""
    clause, slot = place_of(change)
    clause_of(person, change).buttons[clause.slots.index(slot)].click()


def choose(person: Person, change: str) -> None:
    open_menu(person, change)
    pick(person, place_of(change)[1].wording_with([change]))


def write(person: Person, rule: str, text: str) -> ClauseView:
    """Replace the condition of a rule by typing. The page has no time to calculate a verdict."""
    view = clause_of(person, f"{rule}:")
    if not view.is_writing:
        view.buttons[0].click()
        pick(person, WRITE)
    view.field.line.selectAll()
    QTest.keyClicks(view.field.line, text)
    return view


def verdict_text(view: RulesView) -> str:
    """Return the visible words of the right card."""
    labels = [label.text() for label in view.card.findChildren(QLabel) if label.isVisible()]
    return " ".join([*labels, view.card.article.toPlainText()])
