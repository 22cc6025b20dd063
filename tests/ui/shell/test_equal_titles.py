"""An activity is known by its files, and not by its title."""

import pytest

from raftviz.ui.base.activities import Activity
from tests.teaching.lessons.sample_lessons import CRASH, HEAD
from tests.ui.shell.occupations import USES

pytestmark = pytest.mark.slow

PLAN = "---\ntitle: Class\n---\n\n- 3 min: Welcome\n- 1 min: The end\n"
FILES = {
    Activity.CLASS: ("own.plan.md", PLAN),
    Activity.LESSON: ("own.md", HEAD + CRASH),
    Activity.LOGS: ("a1.log", "raft2024/05/01 10:00:01 INFO: a1 became leader at term 2\n"),
}


@pytest.fixture
def open_in(person, shared_window, tmp_path):
    def open_file(folder, activity):
        name, text = FILES[activity]
        path = tmp_path / folder / name
        path.parent.mkdir(exist_ok=True)
        path.write_text(text, encoding="utf-8")
        person.window.opener.open_path(str(path))
        assert person.window.activities.current is activity
        return path

    yield open_file
    shared_window.end_class()


def waiting(person, activity):
    USES["summary"].from_home(person)
    suspended = person.window.activities.suspended
    return [left for left in suspended if left.occupation.activity is activity]


@pytest.mark.parametrize("activity", FILES)
def test_each_file_has_one_way_back(person, open_in, activity):
    for folder in ("first", "second", "first"):
        open_in(folder, activity)
    assert len(waiting(person, activity)) == 2


def test_the_way_back_leads_to_the_first_plan(person, open_in):
    first = open_in("first", Activity.CLASS)
    open_in("second", Activity.CLASS)
    person.window.activities.return_to(waiting(person, Activity.CLASS)[-1])
    assert person.window.class_plans.path == first


def test_a_plan_is_known_by_the_file_in_which_it_was_saved(person, open_in, tmp_path):
    open_in("first", Activity.CLASS)
    person.window.class_plans.save_as(tmp_path / "copy.plan.md")
    person.window.opener.open_path(str(tmp_path / "copy.plan.md"))
    assert len(waiting(person, Activity.CLASS)) == 1


def test_a_lesson_with_a_changed_title_stays_one_activity(person, open_in):
    path = open_in("first", Activity.LESSON)
    path.write_text(HEAD.replace("A test", "Another title") + CRASH, encoding="utf-8")
    person.window.opener.open_path(str(path))
    assert len(waiting(person, Activity.LESSON)) == 1
