"""A run that plays unattended pauses at a limit."""

import weakref
from fractions import Fraction

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.core.sim.units import ms
from raftviz.resources import docs_path
from raftviz.ui.base.files.autosave import AutosaveController
from raftviz.ui.shell import run_limit
from raftviz.ui.shell.run_limit import EVENT_LIMIT
from tests.ui.shell.occupations import USES, compare, crash

LIMIT = 200


@pytest.fixture(autouse=True)
def _low_limit(monkeypatch):
    monkeypatch.setattr(run_limit, "EVENT_LIMIT", LIMIT)


def leave_playing(person):
    """Play until the run pauses, but for at most ten seconds."""
    person.session.playback.speed = Fraction(1)
    person.window.controller.play()
    person.wait(10, frames=40)


def test_the_guide_states_the_limit():
    guide = docs_path("sessions-and-recordings.md").read_text(encoding="utf-8")
    assert f"{EVENT_LIMIT:,}" in guide


def test_a_run_pauses_at_the_limit(person):
    leave_playing(person)
    person.answer("close")
    assert not person.session.playback.playing
    assert person.session.count // LIMIT == 1


@pytest.mark.slow
def test_a_continued_run_pauses_at_the_next_multiple(person):
    leave_playing(person)
    person.answer("continue")
    person.wait(10, frames=40)
    assert person.is_asked()
    assert person.session.count // LIMIT == 2


@pytest.mark.long
def test_existing_events_play_without_a_question(person):
    person.window.controller.travel(lambda: person.session.advance_to(ms(12_000)))
    person.window.controller.home()
    leave_playing(person)
    assert person.session.count > LIMIT
    assert not person.is_asked()


@pytest.mark.long
@pytest.mark.parametrize("other", ["branch", "file"])
def test_both_sides_of_a_comparison_count(person, tmp_path, other):
    if other == "branch":
        compare(person)
    else:
        (tmp_path / "a.raft").write_text("raft 1\ncluster 5\n", encoding="utf-8")
        person.window.compare.compare_with_file(str(tmp_path / "a.raft"))
    leave_playing(person)
    assert person.is_asked()
    assert person.session.count < LIMIT


@pytest.mark.slow
def test_a_new_run_plays_with_the_same_settings(person, session):
    leave_playing(person)
    person.answer("restart")
    assert person.session is not session
    assert person.session.history.settings == session.history.settings
    assert person.session.playback.playing


@pytest.mark.long
def test_a_new_run_keeps_the_actions_of_the_old_one_in_a_copy(person, tmp_path):
    window = person.window
    copies = AutosaveController(window.context, window.filing, window.opener, tmp_path)
    window.filing.autosave = copies
    crash(person)
    leave_playing(person)
    person.answer("restart")
    (copy,) = copies.unsaved_sessions()
    assert "crash S2" in copy.path.read_text(encoding="utf-8")


@pytest.mark.long
def test_a_new_run_frees_the_old_one(person):
    leave_playing(person)
    person.answer("restart")  # The fixture keeps the first run.
    old = weakref.ref(person.session.history)
    leave_playing(person)
    person.answer("restart")
    QApplication.processEvents()
    assert old() is None


@pytest.mark.long
@pytest.mark.parametrize("name", ["lesson with all tools", "exercise", "class"])
def test_beginning_again_stays_in_the_activity(person_with_own_window, name):
    person, use = person_with_own_window, USES[name]
    use.directly(person)
    use.work(person)
    if name == "exercise":
        person.window.lab.cluster.show()
    leave_playing(person)
    count = person.session.count
    person.answer("restart")
    assert person.window.activities.current is use.activity
    assert person.session.count < count
