"""Reading the guides in the window."""

import re
from pathlib import Path

import pytest
from PySide6.QtCore import Qt, QUrl
from PySide6.QtGui import QDesktopServices
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

from raftviz.core.reference.questions import raft_questions
from raftviz.resources import docs_path
from raftviz.ui.base.theme.theme import DARK, LIGHT
from raftviz.ui.base.widgets.markdown import rich_text
from raftviz.ui.help import guide_reader, guides_panel
from raftviz.ui.help.guide_reader import anchor
from raftviz.ui.help.guides_panel import GuidesView, guides_by_reader
from tests.ui.user import Person, SharedWindow, quiet_session

GUIDES = [guide for guides in guides_by_reader().values() for guide in guides]

PUBLISHED_LINKS = {
    "writing-lessons": """writing-lessons writing-in-the-window writing-in-another-editor
        front-matter steps links-and-images tasks questions if-students-do-something-else
        wrong-answers wrong-answers-that-imply-a-bug actions-of-the-lesson panels-and-speed code-with-a-bug
        rules-that-students-write bugs-that-students-must-find hints-solutions-and-notes
        changing-a-lesson-that-students-have-started challenges what-the-checker-reports limits ids-of-rules""",
    "scenario-language": """scenario-language actions changing-the-members other-lines settings-of-the-cluster
        conditions properties limits""",
    "debug-your-raft": """check-your-program read-the-report violations-of-raft servers-clusters-and-clocks
        wrapped-lines-and-their-times limits complete-recordings""",
    "sessions-and-recordings": """sessions-and-recordings sessions recordings recording-your-own-cluster
        header events messages state-of-a-server explanations branches limits""",
}
"""Headings that links outside raftviz may name, by guide."""


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(quiet_session())


@pytest.fixture
def view(person: Person) -> GuidesView:
    person.window.command_actions["guides"].trigger()
    view = person.window.panels["guides"].view
    view.show_section(GUIDES[0], "")
    return view


@pytest.mark.slow
def test_no_guide_shows_the_markup_of_a_comment() -> None:
    for guide in GUIDES:
        html = rich_text(docs_path(f"{guide}.md").read_text("utf-8"), LIGHT, {})
        assert not re.findall(r".*: # \(.*", html), guide


@pytest.mark.long
def test_an_answer_about_placement_links_to_sites(person: Person, view: GuidesView) -> None:
    view.show_section("questions", "")
    link = view.page.document().find("Open Sites").charFormat().anchorHref()
    view.page.anchorClicked.emit(QUrl(link))
    assert "sites" in person.open_panels()


def test_help_begins_with_getting_started(qtbot: QtBot) -> None:
    view = GuidesView()
    qtbot.addWidget(view)
    assert view.guide == "getting-started"


def test_the_first_guide_is_converted_once(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> None:
    themes = []
    monkeypatch.setattr(guides_panel.GuidePage, "show_guide", lambda *call: themes.append(call[2]))
    view = GuidesView()
    qtbot.addWidget(view)
    view.set_theme(DARK)
    assert themes == [DARK]


@pytest.mark.slow
def test_a_late_section_of_a_long_guide_is_drawn(qtbot: QtBot) -> None:
    view = GuidesView()
    qtbot.addWidget(view)
    view.set_theme(LIGHT)
    view.show()
    view.show_section("questions", [*raft_questions()][30])
    assert view.page.textCursor().block().layout().lineCount() > 0


def test_every_guide_is_listed() -> None:
    assert {f"{guide}.md" for guide in GUIDES} == {p.name for p in docs_path().glob("*.md")}


@pytest.mark.long
@pytest.mark.parametrize("guide", GUIDES)
def test_every_guide_is_shown_with_its_title(view: GuidesView, guide: str) -> None:
    click(view, f"{guide}.md")
    assert view.page.toPlainText().startswith(view.list.currentItem().text())


@pytest.mark.slow
def test_each_reader_has_a_heading_that_cannot_be_selected(view: GuidesView) -> None:
    items = map(view.list.item, range(view.list.count()))
    headings = [item.text() for item in items if not item.flags() & Qt.ItemFlag.ItemIsSelectable]
    assert headings == list(guides_by_reader())


@pytest.mark.long
def test_the_down_key_shows_each_guide_and_skips_the_headings(view: GuidesView) -> None:
    shown = [view.guide]
    for _ in GUIDES[1:]:
        QTest.keyClick(view.list, Qt.Key.Key_Down)
        shown.append(view.guide)
    assert shown == GUIDES


def click(view: GuidesView, link: str) -> tuple[str, str]:
    """Follow a link, and return the guide and the heading that it leads to."""
    view.page.anchorClicked.emit(QUrl(link))
    return view.guide, anchor(view.page.textCursor().block().text())


def links_in(view: GuidesView) -> set[str]:
    return set(re.findall(r'<a href="([^"]+)"', view.page.toHtml()))


def test_a_new_file_is_listed_and_links_lead_to_it(
    qtbot: QtBot, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "commands.md").write_text("# Commands\n\n[a](added.md#b) [c](gone.md) [d](../d.py)")
    (tmp_path / "added.md").write_text("# Added\n\n## B")
    for module in (guide_reader, guides_panel):
        monkeypatch.setattr(module, "docs_path", tmp_path.joinpath)
    view = GuidesView()
    qtbot.addWidget(view)
    view.set_theme(LIGHT)
    assert links_in(view) == {"added.md#b"}
    assert click(view, "added.md#b") == ("added", "b")


@pytest.mark.long
@pytest.mark.parametrize("guide", PUBLISHED_LINKS)
def test_published_links_lead_to_their_section(view: GuidesView, guide: str) -> None:
    for heading in PUBLISHED_LINKS[guide].split():
        assert click(view, f"{guide}.md#{heading}") == (guide, heading)


@pytest.mark.long
@pytest.mark.parametrize("guide", GUIDES)
def test_each_link_to_a_heading_leads_to_it(view: GuidesView, guide: str) -> None:
    click(view, f"{guide}.md")
    # Links to the guide's own headings start with "#", so they come before those that leave it.
    for link in sorted(links_in(view)):
        file, _, heading = link.partition("#")
        if heading and not link.startswith("https:"):
            assert click(view, link) == (file.removesuffix(".md") or guide, heading)


@pytest.mark.slow
def test_a_guide_can_link_to_its_own_headings(view: GuidesView) -> None:
    click(view, "writing-lessons.md")
    assert "#questions" in links_in(view)


@pytest.mark.slow
def test_an_open_guide_follows_the_theme(person: Person, view: GuidesView) -> None:
    person.window.looks.wear(DARK)
    html = view.page.toHtml().lower()
    assert DARK.accent.lower() in html
    assert LIGHT.accent.lower() not in html


@pytest.mark.slow
def test_a_link_to_the_web_opens_the_browser(
    view: GuidesView, monkeypatch: pytest.MonkeyPatch
) -> None:
    opened: list[str] = []
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda url: opened.append(url.toString()))
    view.page.anchorClicked.emit(QUrl("https://distributed.dask.org"))
    assert opened == ["https://distributed.dask.org"]
