"""Code and lessons call a panel by its title, and files keep its id."""

import pytest

from raftviz.compat.panels import with_todays_controls
from raftviz.core.reference.panel_titles import PanelId, panel_title
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.model.panel_names import panel_id
from raftviz.teaching.lessons.model.step_needs import panels_of, uses_panel
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.sharing.lesson_parts import PagePart, parts_of_step
from tests.teaching.lessons.sample_lessons import HEAD

RELEASED_NAMES = {
    "cluster": "Cluster",
    "story": "History, Story, Moves, Branches",
    "inspector": "Selection, Inspector, Answers, Decisions, Next, next-events",
    "lessons": "Lesson",
    "what-happened": "What happened",
    "why": "Why",
    "rules": "Rules, Bugs, Variants, Counterexamples, Find, counterexample-search",
    "deciding-rule": "Deciding rule",
    "try-a-setting": "Try a setting",
    "futures": "Outcomes, Futures, election-timeouts, Election timeouts",
    "write-raft": "Write Raft",
    "guides": "Guides",
    "ten-pictures": "Raft in ten pictures",
    "glossary": "Glossary",
    "legend": "Symbols, Legend",
    "logs": "Logs",
    "state-machines": "State machines, State machine",
    "diagram": "Diagram",
    "timeline": "Timeline",
    "clients": "Clients",
    "plots": "Plots",
}


@pytest.mark.parametrize(("panel", "names"), RELEASED_NAMES.items())
def test_every_released_name_is_read_as_todays_id(panel: str, names: str) -> None:
    assert {panel_id(name) for name in (panel, *names.split(", "))} == {panel}


@pytest.mark.parametrize("panel", PanelId)
def test_no_other_panel_takes_an_id_or_a_title(panel: PanelId) -> None:
    assert panel_id(panel) == panel_id(panel_title(panel)) == panel


def test_an_unknown_title_belongs_to_no_panel() -> None:
    assert panel_id("state machine 2") is None


def lesson_with(panels: str) -> Lesson:
    return read_lesson(f"{HEAD}\n# A step\n\n```{{watch}}\npanels: {panels}\n```\n", "x")


def test_a_lesson_with_former_ids_gets_todays_panels() -> None:
    assert panels_of(lesson_with("moves, next-events").steps[0]) == {"story", "inspector"}


@pytest.mark.parametrize("hides_bug", [False, True])
@pytest.mark.parametrize("name", ["variants", "rules"])
def test_the_panel_with_the_rules_gives_no_bug_away_on_a_page(name: str, hides_bug: bool) -> None:
    parts = parts_of_step(lesson_with(name), 0, hides_bug=hides_bug)
    assert PagePart.BUGS not in parts


@pytest.mark.parametrize(("name", "stored"), [("history", "story"), ("selection", "inspector")])
def test_a_title_is_read_as_the_stored_id(name: str, stored: str) -> None:
    assert panel_id(name) == panel_id(stored) == stored


@pytest.mark.parametrize("name", ["selection", "inspector"])
def test_a_step_uses_a_linked_panel_under_each_name(name: str) -> None:
    step = LessonStep("Step", 1, (Prose(text=f"Open [it](view:{name}).", line=2),), "step")
    assert uses_panel(step, PanelId.SELECTION)


@pytest.mark.parametrize(
    ("stored", "shown"),
    [
        ("In the panel Futures, click Simulate.", "In the panel Outcomes, click Simulate."),
        (
            "Click Start in the *Election timeouts* panel.",
            "Click Simulate in the *Outcomes* panel.",
        ),
        ("Start with short Election timeouts.", "Start with short Election timeouts."),
    ],
)
def test_a_stored_task_names_todays_controls(stored: str, shown: str) -> None:
    assert with_todays_controls(stored) == shown
