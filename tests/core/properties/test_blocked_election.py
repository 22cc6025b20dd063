"""raftviz says so if followers protect a leader that reaches no majority."""

import attrs
import pytest

from raftviz.core.explain.events.outcomes import protection_note
from raftviz.core.properties.blocked_election import blocked_election
from raftviz.core.scenario.report import as_json, summary
from tests.core.properties.sticky_follower import CUTS, sticky_run

each_protection = pytest.mark.parametrize("settings", ["members=4", "reads=lease", "pre_vote=on"])


@each_protection
def test_the_note_names_the_follower_and_its_leader(settings):
    assert blocked_election(sticky_run(settings).end).servers == {1, 2}


def test_the_note_names_all_followers_of_a_leader_that_receives_nothing():
    faults = "crash S5; cut S2 -> S1; cut S3 -> S1; cut S1 <-> S4"
    assert blocked_election(sticky_run(faults=faults).end).servers == {1, 2, 3}


@each_protection
def test_check_quorum_ends_the_blockade(settings):
    then = "expect answered == 0; option check_quorum on; run 3s; expect answered == 1"
    assert not sticky_run(settings, then=then).failures


@pytest.mark.parametrize(
    "then",
    [
        "heal",
        "option check_quorum on",
        "option reads log",
        "restart S5",
        "cut S1 <-> S5; restart S5",
        "crash S1",
        "crash S4; cut S2 -> S1",
        "cut S1 -> S2",
    ],
)
def test_the_note_ends_when_the_protection_is_not_the_obstacle(then):
    assert not blocked_election(sticky_run("reads=lease", CUTS, then).end)


def test_the_terminal_has_the_note_as_text_and_as_json():
    result = sticky_run()
    assert as_json(result, [])["blocked_election"] in "\n".join(summary(result, []))


def test_an_open_question_hides_the_note():
    end = sticky_run().end
    assert not protection_note(attrs.evolve(end, secrecy=end.secrecy.only_facts))
