"""The draft of a page skips silences, and nothing else."""

import pytest

from raftviz.core.session.branch_index import Indexes
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.scenario_files import read_scenario
from raftviz.ui.stage.diagram.events.recent import RecentDraft
from raftviz.ui.stage.diagram.events.silences import TimedDraft
from raftviz.ui.stage.diagram.layout.pages import DiagramPage, PageIndex
from tests.work_counter import work_of


def scope_of(session):
    index, page = Indexes(PageIndex).of(session.branch), DiagramPage(range(session.count))
    return index.scope_of(page, session.moment, session.violations)


def scope_after(time_ms):
    session = Session.of_settings(Settings(seed=4))
    session.advance_to(ms(time_ms))
    return scope_of(session)


def drawn(draft):
    arrows = [(arrow.flight.id, arrow.fate) for arrow in draft.arrows]
    return [mark for mark in draft.marks if not mark.covered], arrows


@pytest.mark.parametrize(("time_ms", "gaps"), [(300, 0), (1_000, 1)])
def test_only_a_long_silence_is_a_gap(time_ms, gaps):
    assert sum(bool(mark.covered) for mark in RecentDraft(scope_after(time_ms)).marks) == gaps


@pytest.mark.slow
def test_a_longer_silence_costs_no_more():
    short, long = scope_after(1_000), scope_after(10_000)
    assert work_of(lambda: RecentDraft(long)) < 1.5 * work_of(lambda: RecentDraft(short))


@pytest.mark.slow
def test_skipping_silences_omits_no_mark_and_no_arrow():
    session = Session.of_scenario(read_scenario("figure-8"))
    session.go_to_end()
    session.advance_to(session.time_us + ms(1_000))
    scope = scope_of(session)
    assert drawn(RecentDraft(scope)) == drawn(TimedDraft(scope))
