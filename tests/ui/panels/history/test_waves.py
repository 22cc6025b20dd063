"""In free play, *History* has one line for a wave, which leads to its stop and to *Why?*."""

import pytest

from raftviz.core.session.waves import ends_wave
from raftviz.ui.panels.history.rows import HistoryRowKind
from tests.core.session.sample_runs import ELECTED, played
from tests.ui.panels.history.listed import click_row, history, row_with, rows
from tests.ui.panels.why.opened import why_page

pytestmark = pytest.mark.long

HEALED = ELECTED + (
    "partition S1 S2\nrequest x=1 to S1 wait\ntimeout S3\nrun 100ms\nheal\nrun 150ms\n"
    "request y=2 to S3\nrun 100ms"
)


@pytest.fixture
def person(shared_window):
    return shared_window.open(played(HEALED))


def test_each_step_marks_the_only_line_of_its_wave(person):
    session, listed = person.session, history(person).list
    end = rows(person, HistoryRowKind.EVENT)[-1].number
    person.window.controller.seek(0)
    while session.count < end:
        person.window.controller.travel(session.step_whole)
        numbers = session.wave_of(session.moment).numbers
        own = [row for row in listed.rows if row.is_line and row.number in numbers]
        assert own == [listed.rows[listed.present_row]]


def test_a_line_leads_to_the_stop_of_its_wave(person):
    click_row(person, row_with(person, "voted for S3"))
    assert ends_wave(person.session.moment)
    assert person.state.hosts[3].server.leader_id != 3


def test_a_line_and_its_caption_have_the_same_answer(person):
    click_row(person, row_with(person, "voted for S3"), "why")
    answer = why_page(person).answer
    person.press("Esc")
    person.press("Q")
    assert why_page(person).answer == answer
    assert all(voter in str(answer.question) for voter in ("S4", "S5"))


def test_a_deposed_leader_has_a_line(person):
    assert row_with(person, "S1 stepped down").kind is HistoryRowKind.EVENT
