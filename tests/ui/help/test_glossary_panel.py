"""The glossary panel, and the links to it from other texts."""

import pytest
from PySide6.QtCore import QEvent, QPoint, QPointF, Qt, QUrl
from PySide6.QtGui import QEnterEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.reference.rulebook import RULES
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.theme.theme import DARK, contrast
from raftviz.ui.base.widgets.glossary_label import GlossaryLabel, with_words
from raftviz.ui.help.glossary_panel import NOTHING_FOUND, GlossaryView
from raftviz.ui.panels.rules.panel import RulesView
from tests.ui.panels.why.opened import why_page
from tests.ui.user import Person, SharedWindow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


@pytest.fixture
def view(person: Person) -> GlossaryView:
    person.press("Shift+F1")
    found = person.window.panels["glossary"].view
    assert isinstance(found, GlossaryView)
    found.line.clear()  # another test may have searched in the same window
    return found


@pytest.mark.slow
def test_the_key_opens_the_glossary_with_the_focus_in_the_search(
    person: Person, view: GlossaryView
) -> None:
    assert person.window.focusWidget() is view.line
    QTest.keyClicks(view.line, "split v")
    words = view.page.toPlainText()
    assert words.lstrip().startswith("split vote")
    assert "InstallSnapshot" not in words


@pytest.mark.slow
def test_a_search_without_results_says_what_to_do(view: GlossaryView) -> None:
    QTest.keyClicks(view.line, "qqq")
    assert NOTHING_FOUND in view.page.toPlainText()


@pytest.mark.slow
def test_a_link_leads_to_its_entry(view: GlossaryView) -> None:
    QTest.keyClicks(view.line, "candidate")
    view.page.anchorClicked.emit(QUrl("word:up-to-date"))
    assert view.line.text() == ""
    assert view.page.verticalScrollBar().value() > 0


@pytest.mark.slow
def test_other_links_are_ignored(view: GlossaryView) -> None:
    before = view.page.toPlainText()
    view.page.anchorClicked.emit(QUrl("https://example.com/"))
    view.page.anchorClicked.emit(QUrl("word:no such word"))
    assert view.page.toPlainText() == before


def test_words_in_other_texts_link_to_the_glossary(person: Person) -> None:
    assert 'href="word:term"' in with_words("in term 3 & <b>")
    assert "&amp; &lt;b&gt;" in with_words("in term 3 & <b>")
    person.window.context.show_in_panel("glossary", "majority")
    assert person.window.context.is_panel_shown("glossary")


@pytest.mark.slow
def test_the_glossary_uses_the_theme_of_the_window(person: Person, view: GlossaryView) -> None:
    person.press("Alt+3")
    assert DARK.muted.lower() in view.page.toHtml().lower()
    assert contrast(DARK.muted, DARK.surface) > 4.5


class TestLinks:
    """Words of the glossary are links wherever they appear."""

    def point_at(self, label: GlossaryLabel, link: str) -> QPoint:
        """Move the mouse over a text until it is over this word."""
        middle = QPointF(label.rect().center())
        QApplication.sendEvent(label, QEnterEvent(middle, middle, middle))
        for y in range(4, label.height(), 6):
            for x in range(2, label.width(), 6):
                QTest.mouseMove(label, QPoint(x, y))
                if label.over == link:
                    return QPoint(x, y)
        raise AssertionError(f"{link} is not in “{label.words}”")

    def is_looked_up(self, person: Person) -> bool:
        return person.window.context.is_panel_shown("glossary")

    @pytest.mark.slow
    def test_a_glossary_link_in_the_reason_band_does_not_open_the_explanation(
        self, person: Person
    ) -> None:
        asked: list[bool] = []
        band = person.window.caption_widget
        band.asked.connect(asked.append)
        [reason] = [
            label for label in band.findChildren(GlossaryLabel) if "heartbeat" in label.words
        ]
        at = self.point_at(reason, "word:leader")
        assert reason.toolTip().startswith("leader: ")
        QTest.mouseClick(reason, Qt.MouseButton.LeftButton, pos=at)
        assert self.is_looked_up(person)
        assert not asked

    def test_text_without_the_pointer_over_it_is_plain(self, person: Person) -> None:
        for label in person.window.caption_widget.findChildren(GlossaryLabel):
            QApplication.sendEvent(label, QEvent(QEvent.Type.Leave))
            assert label.textFormat() is Qt.TextFormat.PlainText
            assert label.text() == label.words

    def test_a_field_in_the_inspector_links_to_the_glossary(self, person: Person) -> None:
        person.click_server(1)
        labels = person.inspector.findChildren(GlossaryLabel)
        [field] = [label for label in labels if label.words == "commitIndex"]
        at = self.point_at(field, "word:commit index")
        QTest.mouseClick(field, Qt.MouseButton.LeftButton, pos=at)
        assert self.is_looked_up(person)

    @pytest.mark.slow
    def test_a_rule_links_to_the_glossary(self, person: Person) -> None:
        person.press("F2")
        view = person.window.panels["rules"].view
        assert isinstance(view, RulesView)
        view.look_at(next(rule.id for rule in RULES.values() if "candidate" in rule.text))
        assert 'href="word:candidate"' in view.card.article.toHtml()
        view.card.article.anchorClicked.emit(QUrl("word:candidate"))
        assert self.is_looked_up(person)

    @pytest.mark.slow
    def test_an_explanation_links_to_the_glossary(self, person: Person) -> None:
        person.press("Alt+Shift+Right")
        person.press("Q")
        told = why_page(person).sentences[0].label
        told.linkActivated.emit("word:candidate")
        assert self.is_looked_up(person)
