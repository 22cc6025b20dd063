"""The numbers of steps and slides that the release 0ecc9d418 accepted still choose a step or slide."""

import pytest
from click.testing import CliRunner

import raftviz
from raftviz.cli.commands import main
from raftviz.compat.archived_lessons import archived_ids
from raftviz.teaching.classes.class_plan import read_plan
from raftviz.teaching.lessons.library.catalog import shipped_folder
from raftviz.teaching.lessons.parsing.editions import todays_number
from tests.course import shipped_lessons

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

LESSONS = {found.name: found.lesson for found in shipped_lessons()}
SLIDES = {"class-of-45-minutes": 14, "second-class": 14, "third-class": 14}


def test_each_former_number_chooses_a_step():
    lost = [
        (former.name, number)
        for former in archived_ids("twelfth")
        for number in range(1, len(former.steps) + 1)
        if todays_number(LESSONS[former.name], number) > len(LESSONS[former.name].steps)
    ]
    assert lost == []


def test_a_number_that_a_lesson_still_has_counts_todays_steps():
    assert todays_number(LESSONS["election-timeouts"], 2) == 2


def test_a_higher_number_chooses_the_step_that_had_it():
    lesson = LESSONS["election-timeouts"]
    assert lesson.steps[todays_number(lesson, 7) - 1].title == "Choose the timeouts"


def test_a_number_that_no_edition_had_is_refused():
    with pytest.raises(raftviz.Error, match="has no step 40"):
        raftviz.open("election-timeouts", step=40)


def test_python_accepts_a_former_number():
    former, last = raftviz.open("split-votes", step=8), raftviz.open("split-votes")
    assert former.time_ms == last.time_ms


@pytest.mark.parametrize(
    "command",
    [
        "export split-votes {folder}/step.html --step 8",
        "screenshot {folder}/step.png --lesson split-votes --step 8",
        "lessons check split-votes --pictures {folder} --step 8",
    ],
)
def test_a_command_accepts_a_former_number(qapp, tmp_path, command):
    result = CliRunner().invoke(main, [word.format(folder=tmp_path) for word in command.split()])
    assert (result.exit_code, any(tmp_path.iterdir())) == (0, True), result.output


@pytest.mark.parametrize(("name", "count"), SLIDES.items())
def test_a_ready_class_has_a_slide_for_each_former_number(name, count):
    plan = read_plan((shipped_folder() / f"{name}.plan.md").read_bytes())
    assert len(plan.slides) >= count
