"""Explanations say that “you” did something only if the user did it."""

from raftviz.core.explain.causes.blames import cause_words
from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.sim.actions.types import Crash
from raftviz.files.session_file import SessionLoader, as_saved

SCENARIO = "raft 1\ncluster 3\ncrash S1\nrun 10ms\ncrash S2\nrun 10ms\n"


def opened(text):
    loader = SessionLoader(text)
    for _ in loader.working():
        pass
    loader.session.go_to_end()
    return loader.session


def actions_of(session):
    moment = session.moment
    past = RunPast(causality_indexes(moment.history).of(moment.branch), moment)
    numbers = sorted(moment.branch.act_numbers(0, moment.count))
    return [str(cause_words(past, number, has_times=False)) for number in numbers]


def test_only_an_action_after_those_of_the_scenario_is_the_users():
    session = opened(SCENARIO)
    session.dispatch(Crash(3))
    assert actions_of(session) == [
        "because S1 crashed",
        "because S2 crashed",
        "because you crashed S3",
    ]


def test_an_action_in_the_past_of_a_scenario_is_the_users():
    session = opened(SCENARIO)
    session.seek_event(0)
    session.dispatch(Crash(3))
    assert actions_of(session) == ["because S1 crashed", "because you crashed S3"]


def test_the_actions_of_a_saved_run_stay_the_users():
    assert actions_of(opened(as_saved(SCENARIO))) == [
        "because you crashed S1",
        "because you crashed S2",
    ]
