"""The window during a lesson: what it shows, its slider, and the way to all tools."""

from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QCursor
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QPushButton

from raftviz.core.session.selection import PickedServer
from raftviz.teaching.lessons.library.catalog import all_lessons
from raftviz.teaching.lessons.model.step_needs import tools_of
from raftviz.ui.lesson_check.step_height import WINDOW, find_long_steps
from raftviz.ui.shell.panel_table import PANELS
from raftviz.ui.teaching.lessons.cards.recap_card import RecapCard
from tests.teaching.lessons.sample_lessons import CRASH, PREDICTION, lesson
from tests.ui.answering import give_answer
from tests.ui.shell.lesson_layout import LONG, corner_of_main_button, file_with, view_of
from tests.ui.user import Person

slow = pytest.mark.slow
END = "\n# The end\n\nThat is all.\n"


@slow
def test_a_lesson_shows_no_menus_no_toolbar_and_no_other_panel(person: Person) -> None:
    view_of(person, "split-votes")
    assert person.open_panels() == {"lessons"}
    assert not person.window.menu_bar.isVisible()
    assert not person.window.toolbar.isVisible()


@slow
def test_the_first_step_of_the_course_has_no_badge_for_its_bug(person: Person) -> None:
    view_of(person, "why-agree")
    assert person.session.moment.variants
    assert not person.window.stage._state.backdrop.bug_words


@slow
def test_all_tools_appear_at_the_same_moment_and_a_button_leads_back(person: Person) -> None:
    view, window = view_of(person, "split-votes", 1), person.window
    moment = person.session.moment
    view.bar.tools.click()
    assert "lessons" in person.open_panels()
    assert window.menu_bar.isVisible()
    assert person.session.moment == moment
    back = window.panels["lessons"].view.hide_tools
    assert back.isVisible()
    back.click()
    assert person.open_panels() == {"lessons"}


@pytest.mark.long
@pytest.mark.parametrize("keys", [("Ctrl+3", "Esc", "Esc"), ("=", "=")])
def test_the_view_returns_after_a_presentation_or_a_comparison(
    person: Person, keys: tuple[str, ...]
) -> None:
    view_of(person, "split-votes")
    person.press("N")
    person.press(keys[0])
    assert person.window.layouts.is_focused is person.window.compare.showing
    for key in keys[1:]:
        person.press(key)
    assert person.open_panels() == {"lessons"}
    assert not person.window.menu_bar.isVisible()


@slow
def test_a_panel_that_the_student_opens_replaces_the_previous_one_and_leaves_the_stage_alone(
    person: Person,
) -> None:
    view_of(person, "split-votes")
    size = person.window.stage.size()
    for panel in ("inspector", "story"):
        person.window.context.show_panel(panel)
        assert person.open_panels() == {"lessons", panel}
    assert person.window.stage.size() == size


@slow
def test_the_students_selection_and_panel_end_with_the_step(person: Person) -> None:
    view_of(person, "split-votes")
    person.window.controller.select(PickedServer(2))
    person.window.context.show_panel("glossary")
    person.window.lessons.steps.begin_at(1)
    assert person.window.controller.selected is None
    assert person.open_panels() == {"lessons"}


@slow
def test_an_action_in_the_past_does_not_announce_its_branch(person: Person) -> None:
    view_of(person, "a-leader-falls", 2)
    branch = person.session.branch
    person.window.controller.step_back()
    person.window.controller.select(PickedServer(3))
    person.press("K")
    assert person.session.branch is not branch
    assert person.session.branch.name not in person.status


@slow
def test_a_click_and_the_arrow_keys_go_to_the_marks_of_the_slider(person: Person) -> None:
    view_of(person, "a-leader-falls", 3)
    slider = person.window.play_bar.slider
    x, first = slider.marks()[0]
    assert slider.sentence_at(QPointF(x, 10))
    QTest.mouseClick(slider, Qt.MouseButton.LeftButton, pos=QPoint(round(x), 10))
    assert person.session.count == first.number + 1
    _, second = slider.marks()[1]  # Which marks fit depends on the width that the slider has now.
    QTest.keyClick(slider, Qt.Key.Key_Right)
    assert person.session.count == second.number + 1


@slow
def test_the_slider_does_not_lead_past_an_open_question(person: Person, tmp_path: Path) -> None:
    view_of(person, file_with(tmp_path, CRASH + PREDICTION), 1)
    slider = person.window.play_bar.slider
    before = person.session.moment.time_us
    QTest.mouseClick(slider, Qt.MouseButton.LeftButton, pos=QPoint(slider.width() - 2, 10))
    assert person.session.moment.time_us == before


def test_a_step_gets_a_button_for_an_action_of_its_solution() -> None:
    parsed = lesson(CRASH.replace("\ncrash S1\n", "\ncrash S1\nheal\n"))
    assert tools_of(parsed, parsed.steps[0]) == ("heal",)


def test_a_membership_change_in_the_solution_gets_a_button_that_needs_no_selection() -> None:
    parsed = lesson(CRASH.replace("\ncrash S1\n", "\ncrash S1\nmembers S2 S3\n"))
    assert tools_of(parsed, parsed.steps[0]) == ("change-members",)


def test_a_read_in_the_solution_gets_a_button_that_needs_no_typing() -> None:
    parsed = lesson(CRASH.replace("\ncrash S1\n", "\ncrash S1\nrequest get x to S2\n"))
    assert tools_of(parsed, parsed.steps[0]) == ("read-from",)


@slow
def test_the_tools_of_a_challenge_do_not_depend_on_its_solution() -> None:
    challenges = [
        lesson_file.lesson
        for lesson_file in all_lessons()
        if lesson_file.lesson and lesson_file.lesson.is_challenge
    ]
    assert all(
        (tool in tools_of(parsed, parsed.steps[0])) == parsed.rules.allows(tool)
        for parsed in challenges
        for tool in ("partition", "heal")
    )


@slow
def test_a_long_step_opens_at_its_top_with_its_task_in_view(person: Person, tmp_path: Path) -> None:
    view_of(person, file_with(tmp_path, LONG))
    page = person.window.panels["lessons"].view._page
    assert page.verticalScrollBar().maximum() > 0
    assert page.verticalScrollBar().value() == 0
    assert page.pinned.geometry().bottom() < page.viewport().height()


def test_the_check_reports_only_the_step_that_needs_scrolling() -> None:
    parsed = lesson(LONG + PREDICTION)
    assert [fault.line for fault in find_long_steps(parsed)] == [parsed.steps[0].line]


@pytest.mark.long
def test_the_end_of_a_lesson_names_a_mistake_and_leads_back(person: Person, tmp_path: Path) -> None:
    view_of(person, file_with(tmp_path, CRASH + PREDICTION + END))
    lessons, panel = person.window.lessons, person.window.panels["lessons"].view
    person.window.controller.select(PickedServer(1))
    person.press("K")
    lessons.steps.next()
    give_answer(panel, "Yes")
    while not lessons.run.current.is_done:
        person.wait(5)
    lessons.steps.next()
    panel.buttons.on.click()
    recap = panel._page.widget().findChild(RecapCard)
    assert lessons.run.lesson.steps[1].title in [
        label.text() for label in recap.findChildren(QLabel)
    ]
    recap.findChild(QPushButton, "back-to-step").click()
    assert lessons.run.number == 1


@slow
def test_a_step_without_the_chart_gives_its_room_to_the_stage(person: Person, tmp_path: Path):
    view_of(person, file_with(tmp_path, CRASH + END + "\n```{watch}\npanels: futures\n```\n"))
    assert person.window.stage.height() > WINDOW[1] / 2


@slow
def test_the_glossary_does_not_cover_the_clicked_paragraph(person: Person, tmp_path: Path) -> None:
    body = "\n# Words\n\n" + "A paragraph.\n\n" * 40 + "A [term](word:term).\n"
    view_of(person, file_with(tmp_path, body + END))
    page = person.window.panels["lessons"].view._page
    page.verticalScrollBar().setValue(page.verticalScrollBar().maximum())
    label = next(label for label in page.findChildren(QLabel) if "word:term" in label.text())
    QCursor.setPos(label.mapToGlobal(label.rect().bottomLeft()))
    label.linkActivated.emit("word:term")
    assert "glossary" in person.open_panels()
    assert label.mapTo(page.viewport(), label.rect().bottomLeft()).y() <= page.viewport().height()


@pytest.mark.long
@pytest.mark.usefixtures("shared_plots")
@pytest.mark.parametrize("panel", [row.id for row in PANELS])
def test_a_lesson_keeps_its_text_and_its_buttons_beside_every_panel(person: Person, panel: str):
    view_of(person, "split-votes")
    corner = corner_of_main_button(person.window)
    person.window.context.show_panel(panel)
    assert person.open_panels() == {"lessons", panel}
    assert corner_of_main_button(person.window) == corner


@slow
def test_each_step_of_a_lesson_has_the_step_buttons(person: Person, tmp_path: Path) -> None:
    view_of(person, file_with(tmp_path, CRASH), 1)
    assert all(button.isVisible() for button in person.window.play_bar.buttons.values())


@pytest.mark.long
def test_read_asks_for_a_server_if_none_is_selected(person: Person) -> None:
    view_of(person, "reads-with-read-index", 9)
    person.window.context.actions["read-from"].trigger()
    menu = QApplication.activePopupWidget()
    menu.actions()[1].trigger()
    menu.close()
    branch = person.session.branch
    request = branch[next(branch.act_numbers(0, len(branch)))].event.act
    assert (request.command, request.target) == ("get", 2)


@pytest.mark.long
def test_the_result_leads_back_to_a_mistake_in_the_last_step(person: Person, tmp_path: Path):
    view_of(person, file_with(tmp_path, CRASH + PREDICTION))
    lessons, panel = person.window.lessons, person.window.panels["lessons"].view
    person.window.controller.select(PickedServer(1))
    person.press("K")
    lessons.steps.next()
    give_answer(panel, "Yes")
    while not lessons.run.current.is_done:
        person.wait(5)
    panel.buttons.on.click()
    panel._page.widget().findChild(QPushButton, "back-to-step").click()
    assert (lessons.run.number, lessons.is_closing) == (1, False)
