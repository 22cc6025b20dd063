"""Tests of the texts with which a teacher's lesson begins."""

from pathlib import Path

import pytest

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.files.scenario_files import shipped_scenarios
from raftviz.teaching.lessons.authoring import templates
from raftviz.teaching.lessons.authoring.remarks import remarks_on
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.runner import LessonRun

RUNS = {name: path.read_text(encoding="utf-8") for name, path in shipped_scenarios().items()} | {
    "no events": "raft 1\ncluster 5\n",
    "no running server": "raft 1\ncluster 1\nrun 1s\ncrash S1\n",
}


def session_of(name: str) -> Session:
    session = Session.of_scenario(parse_scenario(RUNS[name]))
    session.advance_to(session.end_of(session.branch))
    return session


@pytest.mark.slow
@pytest.mark.parametrize("name", RUNS)
def test_a_lesson_begins_with_the_servers_of_the_run(name: str) -> None:
    session = session_of(name)
    run = LessonRun(read_lesson(templates.lesson_from(templates.start_of(session)), "mine"))
    before, after = (session.moment.state.hosts.values() for session in (session, run.session))
    assert [host.server for host in after] == [host.server for host in before]


@pytest.mark.long
@pytest.mark.parametrize("name", RUNS)
def test_a_lesson_from_a_run_has_no_errors_and_no_warnings(name: str, tmp_path: Path) -> None:
    path = tmp_path / "mine.md"
    path.write_text(templates.lesson_from(templates.start_of(session_of(name))), encoding="utf-8")
    assert remarks_on(path) == ([], [])


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        templates.example_lesson("A"),
        templates.example_lesson("A", is_challenge=True),
        templates.lesson_from("servers: 3\nseed: 1", "```{do}\ncrash S1\n```\n"),
    ],
    ids=["lesson", "challenge", "recorded actions"],
)
def test_an_example_has_no_errors_and_no_warnings(text: str, tmp_path: Path) -> None:
    (tmp_path / "mine.md").write_text(text, encoding="utf-8")
    assert remarks_on(tmp_path / "mine.md") == ([], [])


def test_a_lesson_does_not_reveal_a_hidden_bug() -> None:
    session = Session.of_settings(Settings())
    session.history.hidden_variants = frozenset({"no_log_check"})
    assert templates.start_of(session) == ""


def test_a_start_that_does_not_run_gives_no_lesson() -> None:
    assert templates.lesson_from("cluster: requests=1ms\nstart: |\n  run 24h") == ""


def test_a_new_lesson_does_not_get_the_name_of_a_numbered_file(tmp_path: Path) -> None:
    (tmp_path / "01-mine.md").touch()
    assert templates.free_path(tmp_path, "mine").name == "mine-2.md"


def test_a_copy_does_not_share_the_progress_of_its_original(tmp_path: Path) -> None:
    copy = templates.copy_lesson(catalog.find_lesson("late-copies"), tmp_path)
    assert catalog.read_file(copy).former_names == ()


@pytest.mark.slow
def test_a_copy_has_no_errors(tmp_path: Path) -> None:
    errors, _ = remarks_on(templates.copy_lesson(catalog.find_lesson("split-votes"), tmp_path))
    assert errors == []


@pytest.mark.parametrize("is_challenge", [False, True])
def test_a_new_lesson_has_no_no_ops(is_challenge: bool) -> None:
    lesson = read_lesson(templates.example_lesson("Mine", is_challenge=is_challenge), "mine")
    assert not lesson.settings.options.no_op
