"""Explanations call an action “yours” only if the user performed it."""

from raftviz.core.explain.causes.blames import action_words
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
    return [str(action_words(past, number, has_times=False)) for number in numbers]


def test_only_an_action_after_those_of_the_scenario_is_the_users():
    session = opened(SCENARIO)
    session.dispatch(Crash(3))
    assert actions_of(session) == ["S1's crash", "S2's crash", "S3's crash"]


def test_an_action_in_the_past_of_a_scenario_is_the_users():
    session = opened(SCENARIO)
    session.seek_event(0)
    session.dispatch(Crash(3))
    assert actions_of(session) == ["S1's crash", "S3's crash"]


def test_the_actions_of_a_saved_run_stay_the_users():
    assert actions_of(opened(as_saved(SCENARIO))) == ["S1's crash", "S2's crash"]
