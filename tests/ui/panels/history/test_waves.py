"""In free play, *History* has one line for a wave, which opens to its events."""

import pytest

from raftviz.core.session.waves import ends_wave
from raftviz.ui.panels.history.rows import Kind
from tests.core.session.sample_runs import ELECTED, played
from tests.ui.panels.history.listed import click_row, explanation, history, row_with, rows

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
    end = rows(person, Kind.EVENT)[-1].number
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


def test_each_event_of_an_open_wave_has_its_explanation(person):
    click_row(person, row_with(person, "voted for S3"), "arrow")
    events = rows(person, Kind.WAVE_EVENT)
    assert {person.session.branch[row.number].part for row in events} == {4, 5}
    for row in events:
        click_row(person, row, "link")
        assert explanation(person).page.event == row.number


def test_why_on_the_caption_opens_the_wave(person):
    click_row(person, row_with(person, "voted for S3"))
    person.window.caption.asked.emit(False)
    assert len(rows(person, Kind.WAVE_EVENT)) == 2


def test_a_deposed_leader_has_a_line(person):
    assert row_with(person, "S1 stepped down").kind is Kind.EVENT
