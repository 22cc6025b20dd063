"""Tests of terms that are as large as in real systems."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.session.int_columns import Columns
from raftviz.core.session.selection import PickedEvent
from raftviz.core.sim.history import Moment
from raftviz.system.input_errors import ScriptError
from raftviz.ui.base.theme.short_terms import short_terms
from raftviz.ui.panels.plots.data_series import Steps, origin_of, stairs
from tests.as_text import as_text
from tests.core.explain.answer_texts import ask_why
from tests.core.recordings.recording_builder import (
    assert_same_histories,
    read_history,
    write_recording,
)
from tests.core.sim.worlds import played

TERMS = [2**32, 2**63 - 1, 2**64 - 1]


def run_from(term):
    return played(
        f"cluster 3 snapshot_every=2 pre_vote=on\nserver S1 term={term} log=1,{term}\n"
        f"server S2 term={term} log=1,{term - 1},{term - 1}\ncrash S3\ntimeout S1\n"
        f"until leader.term == {term + 1} within 1s\nrun 100ms\nrestart S3\nrun 200ms\n"
    ).world


@pytest.mark.parametrize("term", TERMS)
def test_a_recording_keeps_each_digit_of_a_term(term):
    world = run_from(term)
    assert world.hosts[3].server.current_term == term + 1
    assert_same_histories(read_history(write_recording(world.history)), world.history)


@pytest.mark.parametrize("term", TERMS)
def test_each_event_can_be_explained(term):
    world = run_from(term)
    causality = CausalityIndex(world.history, world.branch)
    now = Moment(world.history, world.branch, len(world.branch), world.time_us)
    assert all(as_text(ask_why(causality, now, PickedEvent(number))) for number in range(now.count))


def test_a_term_with_more_than_64_bits_is_an_error():
    with pytest.raises(ScriptError):
        played(f"cluster 3\nserver S1 term={2**64}\n")


@pytest.mark.parametrize("term", TERMS)
def test_a_plot_shows_the_step_to_the_next_term(term):
    table = Columns("time", "term")
    table.append(0, 1)
    assert table.value(0, "term") == 1
    table.append(1, term)
    table.append(2, term + 1)
    steps = Steps(table.column("time"), table.column("term"))
    assert steps.values.tolist() == [1, term, term + 1]
    heights = stairs(steps, 3, origin_of(steps))[1]
    assert heights[-1] - heights[2] == 1


def test_symbols_show_the_digits_in_which_nearby_terms_differ():
    assert short_terms("t9999") == "t9999"
    assert short_terms(f"t{2**64}").endswith("616")
    assert len(short_terms(f"t{2**64}")) == len("t9999")
