"""The home page in the window."""

from pathlib import Path

import pytest
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.files.scenario_files import shipped_scenarios
from raftviz.ui.base.files.autosave import AutosaveController
from raftviz.ui.home.controller import STAYING
from raftviz.ui.home.entrances import ENTRANCES
from raftviz.ui.home.job_sheets import SCENARIOS, WHITEBOARDS
from raftviz.ui.home.pictures import MOTIFS
from raftviz.ui.home.teacher_sheets import PLANS
from raftviz.ui.home.tiles import Tile
from raftviz.ui.panels.cluster_settings.new_cluster_dialog import NewCluster
from raftviz.ui.shell.command_table import COMMANDS
from raftviz.ui.teaching.slides.assignment_dialog import AssignmentDialog
from raftviz.ui.teaching.slides.slide_forms import TextSlideDialog
from tests.teaching.lessons.sample_lessons import complete_steps
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


def type_key(person: Person, key: str) -> None:
    QTest.keySequence(person.window.focusWidget(), key)


def test_the_page_names_only_existing_commands_and_all_scenarios() -> None:
    offered = {
        id_ for entrance in ENTRANCES.values() for ids in entrance.sections.values() for id_ in ids
    }
    assert offered | STAYING <= {command.id for command in COMMANDS}
    assert SCENARIOS.keys() | WHITEBOARDS.keys() == shipped_scenarios().keys()


@pytest.mark.long
@pytest.mark.parametrize("name", PLANS)
def test_a_tile_opens_a_shipped_class_plan(person: Person, name: str) -> None:
    person.home("classes")[name].click()
    assert person.window.class_plans.path.name == f"{name}.plan.md"
    assert not person.window.home.is_shown


def test_each_command_of_an_entrance_has_a_picture() -> None:
    sections = (ids for entrance in ENTRANCES.values() for ids in entrance.sections.values())
    assert {id_ for ids in sections for id_ in ids} <= MOTIFS.keys()


def test_teach_shows_five_jobs(person: Person) -> None:
    tiles = [button for button in person.home("teach").values() if isinstance(button, Tile)]
    titles = ["Teach a class…", "Prepare a demo", "Assign homework…", "Grade…", "Print an exam…"]
    assert [tile.title.text() for tile in tiles] == titles


@pytest.mark.parametrize(("button", "sheet"), [("class-plans", "classes"), ("more", "more")])
def test_teach_leads_to_a_sheet_and_esc_leads_back(person: Person, button: str, sheet: str) -> None:
    person.home("teach")[button].click()
    assert person.window.home.page.sheet.id == sheet
    type_key(person, "Esc")
    assert person.window.home.page.sheet.id == "teach"


def test_a_new_plan_begins_with_its_first_slide(person: Person, tmp_path: Path, qtbot) -> None:
    person.window.context.preferences.lesson_folder = str(tmp_path)
    person.home("classes")["figure-8"].click()
    person.home("classes")["new-plan"].click()
    dialog = person.window.findChild(TextSlideDialog)
    dialog.title.setText("Welcome")
    dialog.submit()
    qtbot.waitUntil(lambda: not person.window.home.is_shown)
    plans = person.window.class_plans
    assert ([slide.title for slide in plans.plan.slides], plans.path.parent) == (
        ["Welcome"],
        tmp_path,
    )


def test_an_opened_plan_is_among_the_recent_files_and_own_plans(
    person: Person, tmp_path: Path
) -> None:
    (path := tmp_path / "week.plan.md").write_text(
        "---\ntitle: Week\n---\n\n- 2 min: Welcome\n", encoding="utf-8"
    )
    person.window.class_plans.open(str(path))
    assert person.home("teach")["recent"].toolTip() == str(path)
    assert person.home("classes")[path.name].title.text() == "Week"


def test_teach_lists_no_recent_scenario(person: Person, tmp_path: Path) -> None:
    (path := tmp_path / "run.raft").touch()
    person.window.context.preferences.add_recent(str(path))
    assert "recent" not in person.home("teach")


def test_a_recent_assignment_opens_for_editing(person: Person, tmp_path: Path) -> None:
    path = tmp_path / "week.plan.md"
    path.write_text(
        "---\ntitle: Week\n---\n\n- 4 points: [Election](lesson:a-leader-falls)\n", encoding="utf-8"
    )
    person.window.context.preferences.add_recent(str(path))
    person.home("teach")["recent"].click()
    assert person.window.findChild(AssignmentDialog).path == path


def test_enter_continues_the_begun_lesson(person: Person) -> None:
    complete_steps(person.window.lessons.progress.store, "a-leader-falls", 2)
    person.home()
    type_key(person, "Return")
    run = person.window.lessons.run
    assert (run.lesson.name, run.number, person.window.home.is_shown) == (
        "a-leader-falls",
        2,
        False,
    )


@pytest.mark.long
@pytest.mark.parametrize("button", ["main", "way-back"])
def test_the_open_lesson_keeps_its_run(person: Person, button: str) -> None:
    person.window.lessons.open("a-leader-falls")
    run = person.window.lessons.run
    person.home()[button].click()
    assert person.window.lessons.run is run
    assert not person.window.home.is_shown


def test_the_button_in_the_toolbar_pauses_the_playback(person: Person) -> None:
    person.window.controller.play()
    person.click_button("home-page")
    assert person.window.home.is_shown
    assert not person.session.playback.playing


def test_esc_leads_to_the_overview_and_then_to_the_cluster(person: Person) -> None:
    person.elect()
    session, home = person.session, person.window.home
    person.home("teach")
    type_key(person, "Esc")
    assert (home.is_shown, person.window.focusWidget().objectName()) == (True, "teach")
    type_key(person, "Esc")
    assert (home.is_shown, person.session) == (False, session)


def test_keys_for_the_cluster_do_nothing(person: Person) -> None:
    person.home()
    for key in ("C", "Right", "Ctrl+D", "Alt+F"):
        type_key(person, key)
    assert (person.session.count, person.window.home.is_shown) == (0, True)
    assert QApplication.activePopupWidget() is None


def test_keys_for_dialogs_work(person: Person) -> None:
    person.home()
    type_key(person, "Ctrl+N")
    assert person.window.findChild(NewCluster).isVisible()


def test_tab_visits_all_buttons_and_stays_on_the_page(person: Person) -> None:
    buttons, visited = {button for button in person.home().values() if button.isVisible()}, set()
    for _ in buttons:
        type_key(person, "Tab")
        visited.add(person.window.focusWidget())
    assert visited == buttons


def test_one_click_starts_seven_servers(person: Person) -> None:
    person.home("explore")["servers-7"].click()
    assert (len(person.state.hosts), person.window.home.is_shown) == (7, False)
    assert person.session.playback.playing


def test_a_command_that_shows_a_panel_leaves_the_page(person: Person) -> None:
    person.home("logs")["what-happened"].click()
    assert not person.window.home.is_shown


def test_a_missing_recent_file_is_reported_on_the_page(person: Person, tmp_path: Path) -> None:
    person.window.context.preferences.add_recent(str(tmp_path / "gone.raft"))
    person.home()["recent"].click()
    message = person.window.home.page.message
    assert message.isVisible()
    assert "gone.raft" in message.text()


def test_an_unsaved_session_is_offered(person: Person, tmp_path: Path) -> None:
    window = person.window
    window.filing.autosave = AutosaveController(
        window.context, window.filing, window.opener, tmp_path
    )
    person.press("2")
    person.press("K")
    person.home("explore")["servers-3"].click()
    person.home()["unsaved"].click()
    assert not person.state.hosts[2].is_up


@pytest.mark.parametrize(
    ("sheet", "tile"),
    [("", "variants"), ("", "try-a-setting"), ("explore", "find"), ("", "write-raft")],
)
def test_a_page_does_not_open_inside_the_last_lesson(person: Person, sheet: str, tile: str) -> None:
    assert person.window.lessons.open("three-split-votes")
    person.home(sheet)[tile].click()
    assert person.window.lessons.run is None
    assert person.window.context.is_panel_shown("rules" if tile in ("variants", "find") else tile)
