"""A story beside the same actions with Raft's rules."""

import pytest

from raftviz.core.explain.harms.visible_harm import visible_harm
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.tools.search.beside_raft import RAFT, scenario_beside_raft
from raftviz.tools.search.verdict.model import Safety
from raftviz.tools.search.verdict.story import open_story
from tests.tools.search.verdict.levels import stored_stories, unsafe


def sides(story):
    run = open_story(story)
    run.go_to_end()
    session = Session.of_scenario(parse_scenario(scenario_beside_raft(run.moment)))
    for side in (session, session.compared):
        side.go_to_end()
        yield side


def test_the_sides_have_the_names_of_the_condition_and_of_raft():
    change = "up_to_date: lastLogIndex >= 0"
    assert [side.branch.name for side in sides(unsafe(change).story)] == [change, RAFT]


@pytest.mark.long
def test_in_each_stored_story_only_the_changed_side_comes_to_harm():
    harms = {
        verdict.changes: [
            bool(visible_harm(at.moment, at.violations)) for at in sides(verdict.story)
        ]
        for verdict in stored_stories()
    }
    assert harms == {
        verdict.changes: [verdict.safety is Safety.UNSAFE, False] for verdict in stored_stories()
    }
