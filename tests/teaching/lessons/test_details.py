"""Lessons and slides add details to the user's level of detail, or remove them."""

import re

import pytest

from raftviz.core.sim.details import DETAIL_TITLES, LEVELS, USUAL_DETAILS
from raftviz.core.sim.staging import Staging
from raftviz.files.startup_document import open_session
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.sharing.picture_pages import shown_page
from raftviz.teaching.lessons.sharing.shared_run import shared_session, shared_step
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.stop_pages import stop_pages
from tests.teaching.lessons.lesson_steps import result

BASIC, NORMAL, FULL = LEVELS


def lesson_with(head: str, watch: str):
    return read_lesson(f"---\ntitle: T\n{head}\n---\n# Step\n```{{watch}}\n{watch}\n```\n", "t")


def slide_with(settings: str):
    moment = f"```{{moment}}\nscenario: new-leader\nto: 10 ms\n{settings}\n```"
    plan = read_plan(f"---\ntitle: T\n---\n- 1 min: **Slide**\n{moment}\n".encode())
    return result(preparing(plan.slides[0], None, ()))


def test_each_detail_has_a_title():
    assert DETAIL_TITLES.keys() == FULL | {"memory", "rpc_names"}


@pytest.mark.parametrize(
    ("level", "head", "watch", "details"),
    [
        (BASIC, "", "", USUAL_DETAILS),
        (FULL, "", "", FULL),
        (NORMAL, "show: [disks]", "show: Indexes", NORMAL | {"disks", "indexes"}),
        (NORMAL, "show: disks", "hide: disks, conclusions", NORMAL),
        (FULL, "hide: votes, disks", "show: disks", FULL - {"votes"}),
        (BASIC, "hide: roles, timers", "show: roles", NORMAL - {"timers"}),
        (FULL, "", "hide: terms", NORMAL - {"terms", "values"}),
    ],
)
def test_a_step_combines_the_level_with_its_lesson(level, head, watch, details):
    session = LessonRun(lesson_with(head, watch)).session
    session.spoilers.level = level
    assert session.moment.secrecy.details == details


@pytest.mark.parametrize(
    ("head", "watch", "line", "named"),
    [
        ("show: disk", "", 3, "“disks”"),
        ("", "show: conclusions", 7, "commit_index"),
        ("", "show: votes\nhide: votes", 8, "“votes”"),
    ],
)
def test_a_wrong_name_is_an_error_in_its_line(head, watch, line, named):
    with pytest.raises(ScriptError, match=named) as error:
        lesson_with(head, watch)
    assert error.value.line == line


def test_the_page_of_a_step_has_its_details_also_at_an_open_question():
    shared = shared_step(lesson_with("", "show: disks"), 0)
    assert shared.secrecy.with_open_question.details == NORMAL - {"commits", "values"} | {"disks"}


def test_the_page_of_a_session_has_its_level():
    session = open_session("new-leader")
    session.spoilers.level = FULL
    assert shared_session([session], "").secrecy.details == FULL


def test_the_sentence_of_the_first_level_names_no_term():
    session = open_session("new-leader")
    session.seek(553_000)
    assert re.search(r"term \d", shown_page(session)[0].sentence)
    session.spoilers.level = BASIC
    assert not re.search(r"term \d", shown_page(session)[0].sentence)


def test_the_first_level_tells_a_commit_without_its_reason():
    session = open_session("new-leader")
    session.spoilers.staged = lambda: Staging(is_lesson=True)
    session.seek(612_000)
    happened, _ = shown_page(session)[0].sentence.split(". That entry is from")
    session.spoilers.level = BASIC
    assert shown_page(session)[0].sentence == f"{happened}."


def test_a_slide_changes_the_details_of_its_window_and_its_page():
    slide = slide_with("show: disks\nhide: votes")
    (shared,) = slide.shared_runs("")
    details = BASIC | {"terms", "commits", "values", "disks"}
    assert slide.session.moment.secrecy.details == shared.secrecy.details == details


def test_the_pictures_of_a_slide_can_show_only_the_logs():
    assert {page.picture for page in result(stop_pages("", slide_with("picture: logs")))} == {
        "logs"
    }


@pytest.mark.parametrize("setting", ["show: disk", "picture: ring"])
def test_a_slide_with_a_wrong_name_is_an_error(setting):
    with pytest.raises(SlideError, match=setting.partition(":")[0]):
        slide_with(setting)
