"""Rows that are used again equal those that are created anew."""

from random import Random

import pytest

from raftviz.core.explain.events.subject import subject_of
from raftviz.ui.stage.model.cards.table import RowBuilder, logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.worlds import led_by
from tests.ui.stage.logs.tables import moments
from tests.ui.stage.random_runs import random_run, random_sale


@pytest.mark.long
@pytest.mark.parametrize("seed", range(4))
def test_a_table_does_not_depend_on_the_earlier_ones(seed):
    random, builder = Random(seed), RowBuilder()
    for moment in moments(random_sale(random) if seed % 2 else random_run(5, random)):
        state, subject = stage_state(moment), subject_of(moment)
        assert logs_table(state, subject, builder=builder) == logs_table(state, subject)


def test_the_rows_of_unchanged_servers_are_used_again():
    builder, states = RowBuilder(), map(stage_state, moments(led_by())[-2:])
    before, after = (logs_table(state, builder=builder).rows for state in states)
    assert sum(old is not new for old, new in zip(before, after, strict=True)) <= 1


def test_a_note_stops_telling_the_needed_votes_when_a_bug_hunt_begins():
    builder, states = RowBuilder(), map(stage_state, moments(led_by()))
    state = next(it for it in states if any(server.role == "candidate" for server in it.servers))
    before = logs_table(state, builder=builder)
    state.moment.history.is_bug_hunt = True
    assert logs_table(state, builder=builder) == logs_table(state) != before
