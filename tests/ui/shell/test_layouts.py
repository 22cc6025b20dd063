"""Tests of the places of the panels, and of the layouts Explore, Lesson and Presenter."""

import pytest
from PySide6.QtCore import QPoint, QRect
from PySide6.QtWidgets import QApplication, QWidget

from raftviz.core.reference.panel_titles import PANEL_TITLES
from raftviz.ui.base.session.arrangement import Place
from tests.ui.user import Person, quiet_session

pytestmark = pytest.mark.slow


USUAL = {"inspector", "story"}


def box_of(widget: QWidget) -> QRect:
    QApplication.processEvents()
    return QRect(widget.mapTo(widget.window(), QPoint()), widget.size())


def test_at_first_the_selection_is_above_the_history_and_the_drawer_is_closed(person: Person):
    assert person.open_panels() == USUAL
    selection, history = (box_of(person.window.panels[panel]) for panel in ("inspector", "story"))
    assert box_of(person.window.stage).right() < selection.left() == history.left()
    assert selection.bottom() < history.top()


@pytest.mark.long
@pytest.mark.usefixtures("shared_plots")
@pytest.mark.parametrize("panel", PANEL_TITLES)
def test_every_id_opens_a_place(person: Person, panel: str) -> None:
    context = person.window.context
    context.show_panel(panel)
    assert (context.stage_parts | context.panel_widgets)[panel].isVisible()


@pytest.mark.long
@pytest.mark.parametrize("panel", ["rules", "glossary", "futures"])
def test_esc_closes_a_wide_page_and_gives_the_focus_to_the_stage(person: Person, panel: str):
    before = box_of(person.window.stage)
    person.window.context.show_panel(panel)
    assert person.open_panels() == ({panel} if panel == "rules" else USUAL | {panel})
    assert person.window.logs.isVisible() is (panel == "futures")
    person.press("Esc")
    assert person.open_panels() == USUAL
    assert box_of(person.window.stage) == before
    assert person.window.canvas.hasFocus()


@pytest.mark.parametrize("panel", ["glossary", "write-raft", "clients", "timeline"])
def test_closing_a_focused_panel_selects_no_server(person: Person, panel: str) -> None:
    person.window.context.show_panel(panel)
    person.window.context.hide_panel(panel)
    assert person.window.controller.selected is None


@pytest.mark.parametrize("command", ["partition", "partition-one-way"])
def test_planning_a_partition_closes_a_page_that_covers_the_stage(person: Person, command: str):
    person.window.context.show_panel("rules")
    person.window.command_actions[command].trigger()
    assert person.window.canvas.isVisible()
    assert person.window.canvas.planner.is_active


@pytest.mark.parametrize("panel", ["rules", "glossary"])
def test_a_new_run_closes_a_page_that_covers_the_stage(person: Person, panel: str) -> None:
    person.window.context.show_panel(panel)
    person.window.controller.open(quiet_session())
    assert person.window.stage.isVisible()


def test_a_page_has_tabs_and_a_close_button(person: Person) -> None:
    person.window.context.show_panel("glossary")
    person.click_tab("legend")
    assert person.open_panels() == USUAL | {"legend"}
    person.window.places.frame_of("legend").close_button.click()
    assert person.open_panels() == USUAL
    assert person.window.context.modes.innermost is None


def test_esc_leads_from_a_page_back_to_what_it_covered(person: Person) -> None:
    panels = ["timeline", "futures", "glossary"]
    for panel in panels:
        person.window.context.show_panel(panel)
    for panel in reversed(panels):
        assert person.open_panels() == USUAL | {panel}
        person.press("Esc")


def test_write_raft_takes_the_column_until_it_is_closed(person: Person) -> None:
    person.window.context.show_panel("write-raft")
    assert person.open_panels() == {"write-raft"}
    person.window.context.show_panel("inspector")
    assert person.open_panels() == {"write-raft", "inspector"}
    person.window.places.frame_of("write-raft").close_button.click()
    assert person.open_panels() == USUAL


def test_the_lesson_panel_has_the_full_height_of_the_column(person: Person) -> None:
    person.press("Ctrl+2")
    assert person.window.layouts.name == "lesson"
    assert person.open_panels() == {"lessons"}


@pytest.mark.long
def test_the_drawer_is_open_again_after_a_lesson(person: Person) -> None:
    person.window.context.show_panel("clients")
    assert person.window.lessons.open("why-agree")
    assert "clients" not in person.open_panels()
    person.press("Ctrl+Shift+W")
    assert person.window.layouts.name == "explore"
    assert person.open_panels() == USUAL | {"clients"}


def test_selecting_a_layout_closes_the_comparison_and_shows_the_cluster(
    person: Person,
) -> None:
    person.press("N")
    person.press("=")
    assert not person.window.canvas.isVisible()
    person.press("Ctrl+2")
    assert not person.window.compare.showing
    assert person.window.canvas.isVisible()
    person.press("Ctrl+1")
    assert person.window.canvas.isVisible()


@pytest.mark.long
def test_a_comparison_stays_open_after_presenter_mode(person: Person) -> None:
    window = person.window
    before = person.open_panels()
    window.presenter.toggle()
    person.press("N")
    person.press("=")
    window.presenter.toggle()
    assert window.compare.showing
    assert not window.canvas.isVisible()
    person.press("=")
    assert window.canvas.isVisible()
    assert person.open_panels() == before


def test_closing_a_comparison_in_presenter_mode_shows_the_cluster_at_every_height(
    person: Person,
) -> None:
    window = person.window
    person.press("N")
    person.press("=")
    window.resize(1280, 720)
    window.presenter.toggle()
    person.press("=")
    assert window.canvas.isVisible()
    window.resize(1600, 1000)
    assert window.canvas.isVisible()


@pytest.mark.long
def test_the_cluster_stays_visible_at_the_text_size_of_an_earlier_comparison(
    person: Person,
) -> None:
    window = person.window
    window.resize(1280, 720)
    person.press("N")
    person.press("=")
    person.press("Ctrl+=")
    person.press("=")
    person.press("Ctrl+0")
    assert window.canvas.isVisible()


def test_panels_fit_a_text_size_that_changed_during_a_comparison(person: Person) -> None:
    window = person.window
    window.resize(1280, 720)
    person.press("N")
    QApplication.processEvents()
    before = window.places.frame_of("story").width()
    person.press("=")
    window.looks.choose_text_scale(1.5)
    person.press("=")
    QApplication.processEvents()
    assert window.places.frame_of("story").width() == pytest.approx(1.5 * before, abs=1)


@pytest.mark.long
@pytest.mark.parametrize("key", ["Ctrl+1", "Ctrl+2"])
def test_pressing_the_shortcut_of_the_current_layout_resets_the_layout(
    person: Person, key: str
) -> None:
    person.press(key)
    person.window.context.show_panel("timeline")
    person.press(key)
    assert "timeline" not in person.open_panels()


@pytest.mark.long
def test_the_presenter_layout_starts_presenter_mode(person: Person) -> None:
    person.press("Ctrl+3")
    assert person.window.isFullScreen()
    assert person.window.layouts.name == "presenter"
    person.press("Ctrl+1")
    assert person.window.layouts.name == "explore"
    assert person.window.menu_bar.isVisible()


@pytest.mark.long
@pytest.mark.parametrize(
    "panels", [("clients",), ("state-machines", "inspector"), ("story", "logs"), ("futures",)]
)
@pytest.mark.parametrize("has_tools", [False, True])
def test_the_panels_of_a_step_appear_beside_the_lesson_and_end_with_the_step(
    person: Person, panels: tuple[str, ...], has_tools: bool
) -> None:
    window = person.window
    assert window.lessons.open("off-by-one")
    if has_tools:
        window.layouts.toggle_tools()
    window.layouts.show_for_step(panels)
    assert person.open_panels() >= {"lessons", panels[-1]} - {"logs"}
    assert window.stage.isVisible()
    window.layouts.show_for_step(())
    assert person.open_panels() == {"lessons"}


def test_a_frame_with_a_header_does_not_repeat_its_title(person: Person) -> None:
    window = person.window
    assert window.panels["story"].view.heading.isVisible()
    window.lessons.open("a-leader-falls")
    window.context.show_panel("story")
    assert window.places.frame_of("story").title.isVisible()
    assert not window.panels["story"].view.heading.isVisible()


@pytest.mark.long
@pytest.mark.usefixtures("shared_plots")
@pytest.mark.parametrize("place", [Place.DRAWER, Place.WHAT_IF, Place.HELP])
def test_a_click_on_a_tab_does_not_move_the_tabs(person: Person, place: Place) -> None:
    context, tabs = person.window.context, person.window.places.frames[place].tabs
    panels = [panel for panel, at in context.arrangement.places.items() if at is place]
    context.show_panel(panels[-1])
    before = box_of(tabs)
    for panel in panels:
        person.click_tab(panel)
        assert box_of(tabs) == before, panel


def test_the_lower_edge_of_what_if_follows_the_mouse(person: Person) -> None:
    person.window.context.show_panel("futures")
    frame = person.window.places.frame_of("futures")
    before = box_of(frame).bottom()
    person.drag_splitter(person.window.places.beside_column, -20)
    assert box_of(frame).bottom() == before - 20
