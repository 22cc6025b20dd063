"""Tests of following a simulation event by event: steps, messages, responses, and the cost of reading."""

import copy
import dataclasses
import json
import pickle

import msgspec
import pytest

import raftviz
from raftviz import Error, Simulation
from tests.work_counter import work_of


def after(lines, **settings):
    sim = Simulation(3, seed=7, **settings)
    sim.do(lines)
    return sim


def test_a_step_runs_and_returns_the_next_event():
    sim = Simulation(3, seed=7)
    assert [sim.step() for _ in range(20)] == after("step 20").events


def test_a_step_without_a_next_event_returns_none():
    assert after("crash S1\ncrash S2\ncrash S3").step() is None


def test_messages_are_those_in_flight():
    sim = after("timeout S2\nrun 5ms\nrequest x=1 to S3")
    assert [*map(dataclasses.astuple, sim.messages)] == [
        ("RequestVote", "S2", "S1", 1),
        ("RequestVote", "S2", "S3", 1),
        ("ClientRequest", "C1", "S3", None),
    ]


@pytest.mark.parametrize(
    "settings", [{}, {"sessions": 2}, {"duplication": "100%"}, {"reads": "index"}]
)
def test_each_command_has_one_response(settings):
    sim = after("until leader\nrequest y=7\nrun 1s", **settings)
    earlier = sim.responses
    sim.do("request get y\nuntil answered == 2")
    answered_ms = sim.time_ms
    sim.run(200)
    assert [entry.command for entry in earlier] == ["y=7"]
    assert [*map(dataclasses.astuple, sim.responses[1:])] == [("C1", "get y", "7", answered_ms)]


def test_a_recording_has_the_same_responses_and_messages(tmp_path):
    sim = after("until leader\nrequest y=7\nuntil answered == 1\nrequest get y")
    sim.save(tmp_path / "run.jsonl")
    opened = raftviz.open(tmp_path / "run.jsonl")
    assert (opened.responses, opened.messages) == (sim.responses, sim.messages)


READINGS = {
    "events": lambda sim: (sim.events[-1], len(sim.events), sim.events[-3:]),
    "reversed": lambda sim: next(reversed(sim.events)),
    "responses": lambda sim: sim.responses[-1],
    "messages": lambda sim: sim.messages,
    "servers": lambda sim: sim.servers["S1"].log[-1],
}


@pytest.mark.long
@pytest.mark.parametrize("read", READINGS.values(), ids=READINGS)
def test_reading_the_end_costs_the_same_in_a_long_run(read):
    def work(duration):
        sim = after(f"run {duration}\nrequests off\nrun 1s\ncrash S2", requests=60)
        return work_of(lambda: read(sim))

    assert work("10s") < 2 * work("1s") + 100


USES = {
    "json": json.dumps,
    "repr": repr,
    "add": lambda rows: ([1] + rows, rows + rows, 2 * rows),  # noqa: RUF005
    "copy": lambda rows: (copy.copy(rows), rows.copy()),
    "pickle": lambda rows: pickle.loads(pickle.dumps(rows)),
    "change": lambda rows: (rows.pop(), rows.sort(key=str), rows[0], len(rows)),
    "msgspec": lambda rows: msgspec.convert(rows, list),
}


@pytest.mark.parametrize("use", USES.values(), ids=USES)
def test_events_are_an_independent_list(use):
    sim = after("step 9")
    events, complete = sim.events, [*sim.events]
    sim.do("step")
    assert use(events) == use(complete)
    assert sim.events == after("step 10").events


def test_the_lists_are_plain_lists():
    sim = after("step")
    lists = sim.events, sim.responses, sim.violations, sim.servers["S1"].log
    assert {*map(type, lists)} == {list}


def test_a_log_that_was_read_before_loses_its_replaced_entries():
    sim = after("timeout S1\nuntil leader\npartition S1 | S2 S3\nrequest x=1 to S1\nrun 50ms")
    earlier = sim.servers["S1"].log
    sim.do("run 1s\nrequest y=2\nrun 1s\nheal\nrun 1s")
    assert earlier[-1] not in sim.servers["S1"].log
    assert sim.servers["S1"].log == sim.servers["S2"].log


def test_a_pickled_simulation_has_the_same_future():
    sim = after('until leader\ncrash leader as "old"\nrun 70ms', loss=0.1)
    other = pickle.loads(pickle.dumps(sim))
    for simulation in (sim, other):
        simulation.do('restart "old"\nrun 500ms')
    assert other.events == sim.events


def test_pickling_a_recording_is_an_error(tmp_path):
    after("step").save(tmp_path / "run.jsonl")
    with pytest.raises(Error):
        pickle.dumps(raftviz.open(tmp_path / "run.jsonl"))
