"""*Why* names the difference of a server if it has influenced an event."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.event_words.setting_text import badges_at
from raftviz.core.session.selection import PickedEvent
from raftviz.core.sim.clients.client import DONE
from raftviz.core.sim.history import Moment
from raftviz.raft import reasons as why
from raftviz.raft.extensions.reasons import DOES_NOT_CAMPAIGN
from tests.as_text import as_text
from tests.core.explain.answer_texts import ask_why, cited_events
from tests.core.sim.worlds import do, led_by


def moment_of(world):
    return Moment(world.history, world.branch, len(world.branch), world.time_us)


def is_cause(setting, actions, reason):
    """Return whether the action ``setting`` is among the causes of the next event with a reason."""
    world = led_by(1)
    number = len(world.branch)
    do(world, setting, *actions)
    for _ in range(500):
        if any(because.reason is reason for because in world.branch[len(world.branch) - 1].because):
            causality = CausalityIndex(world.history, world.branch)
            page = as_text(ask_why(causality, moment_of(world), PickedEvent(len(world.branch) - 1)))
            # A page with a roll call can tell the difference below its diagram, where it cites no event.
            return number in cited_events(page) or " is set up differently: " in str(
                page.what_follows
            )
        world.step()
    raise AssertionError(reason)


@pytest.mark.parametrize(
    ("setting", "actions", "reason"),
    [
        ("election-timeout 30..31ms for S2", [], why.START_ELECTION),
        ("clock 800% for S2", [], why.WIN_ELECTION),
        ("heartbeat 900ms for S1", [], why.START_ELECTION),
        ("disk 40ms for S1", ["request x=1 to S1"], DONE),
        ("apply 40ms for S1", ["request x=1 to S1"], DONE),
        ("disk 40ms for S2", ["crash S4", "crash S5", "request x=1 to S1"], DONE),
        (
            "option campaign off for S2",
            ["crash S1", "crash S3", "crash S4", "crash S5"],
            DOES_NOT_CAMPAIGN,
        ),
        ("variant-on vote_never_reset for S2", ["timeout S3"], why.REFUSE_VOTE_ALREADY_VOTED),
    ],
)
def test_a_difference_is_a_cause_of_the_event_that_it_has_influenced(setting, actions, reason):
    assert is_cause(setting, actions, reason)


@pytest.mark.parametrize("setting", ["disk 500ms for S2", "variant-on commit_any_term for S1"])
def test_a_difference_without_an_effect_is_no_cause_of_a_response(setting):
    assert not is_cause(setting, ["request x=1 to S1"], DONE)


def test_the_timer_that_won_an_election_is_no_cause_of_the_next_commit():
    assert not is_cause("election-timeout 40..41ms for S2", ["crash S1"], why.LEADER_COMMITS)


def test_a_hidden_bug_has_no_badge():
    world = led_by(1)
    do(world, "variant-on commit_any_term for S2")
    assert badges_at(moment_of(world))[2]
    world.history.hidden_variants = frozenset({"commit_any_term"})
    assert not badges_at(moment_of(world))[2]
