"""What stays, and what is forgotten, when the window suspends an activity."""

import pytest

from raftviz.core.reference.questions import raft_questions
from raftviz.core.session.lesson_hooks import NO_LESSON
from raftviz.core.session.stop_context import StopContext
from raftviz.core.sim.settings import Settings
from raftviz.ui.base.activities import Activity
from raftviz.ui.shell.hidden_answers import is_question_open
from raftviz.ui.shell.palette.answer_runs import watch_answer
from tests.ui.shell.occupations import USES, command, crash

pytestmark = pytest.mark.slow


@pytest.fixture
def use(person, shared_window):
    def begin(*names):
        for name in names:
            USES[name].from_home(person)
        return person.window

    yield begin
    shared_window.end_class()


def test_help_within_a_case_keeps_its_secrets(use, person):
    window = use("case")
    command("guides")(person)
    assert window.activities.current is Activity.LESSON
    assert is_question_open(window.context)


def test_an_answer_plays_after_a_lesson_with_a_hidden_bug(use):
    window = use("case", "summary")
    question = next(
        it for it in raft_questions().values() if it.link and it.link.file.endswith(".md")
    )
    watch_answer(window.context, question, lambda: None)
    assert window.controller.session is not window.controller.own_session


def test_the_next_student_cannot_return_to_a_suspended_lesson(use):
    window = use("lesson", "summary")
    window.students.choose("Kim")
    assert not window.activities.can_resume(Activity.LESSON)


def test_a_reopened_lesson_replaces_its_suspended_run(use):
    assert not use("lesson", "summary", "lesson").activities.can_resume(Activity.LESSON)


def test_two_occupations_with_one_activity_both_wait(use):
    suspended = use("lesson", "case", "summary").activities.suspended
    assert [left.occupation.activity for left in suspended] == [Activity.LESSON] * 2


def test_a_new_activity_does_not_inherit_the_focus(use, person):
    person.window.play_bar.slider.setFocus()
    window = use("cluster")
    assert window.focusWidget() is window.canvas


def test_a_run_without_an_automatic_copy_stays_below_a_page(use, person):
    crash(person)
    run = person.session
    assert use("summary").controller.session is run


def test_closing_a_lesson_removes_it_from_its_session(use, person):
    use("lesson").lessons.close()
    assert person.session.lesson is NO_LESSON


def test_the_slide_of_a_lesson_has_its_context_at_the_second_visit(use, person):
    show = use("class").class_plans.show
    first, second, *_ = (at for at, slide in enumerate(show.slides) if slide.lesson)
    show.open(first)
    person.window.lessons.close()
    show.open(second)
    show.open(first)
    assert person.session.lesson.stop_context is not StopContext


def test_a_cluster_for_a_new_story_opens_beside_the_slides(use, person):
    window, asked = use("class"), []
    plan = window.class_plans.plan
    window.opener.settings_wanted.connect(lambda _, create: asked.append(create))
    window.class_plans.start_cluster()
    asked[0](Settings(servers=7))
    assert (window.class_plans.plan, len(person.state.hosts)) == (plan, 7)


def test_esc_returns_from_a_scenario_to_the_talk(use, person):
    window = use("class")
    command("next-part")(person)
    window.presenter.toggle()
    USES["cluster"].directly(person)
    assert window.class_plans.show is None
    window.context.modes.leave()
    assert (window.presenter.showing, window.class_plans.show.number) == (True, 1)


def test_a_lesson_from_the_search_ends_the_talk(use, person):
    window = use("class")
    window.presenter.toggle()
    USES["lesson"].directly(person)
    assert not window.presenter.showing
