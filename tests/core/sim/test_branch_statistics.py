"""Tests of the statistics of a branch that conditions can use, such as ``split_votes``."""

import pytest

from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.sim.history import Branch
from raftviz.core.sim.state_view import Value
from raftviz.core.sim.world import World
from raftviz.system.input_errors import ScriptError


def played(text: str, cluster: str = "cluster 4 seed=5 no_op=off latency=10..15ms") -> World:
    player = ScenarioRunner(parse_scenario(f"raft 1\n{cluster}\n{text}\n"))
    player.play()
    assert player.failures == []
    return player.world


def asked(world: World, text: str, since: int = 0) -> Value:
    """Return the last value of a condition that is evaluated after each event, as in a lesson."""
    condition = parse_condition(text, len(world.hosts))
    branch: Branch = world.branch
    scenes = StateCursor(world.history, branch, since, since)
    value: Value = None
    for count in range(since, len(branch) + 1):
        value = condition.evaluate(scenes.at(count))
    return value


SPLIT = "timeout S1\ntimeout S2\ntimeout S3\nrun 100ms\n"


class TestSplitVotes:
    @pytest.mark.parametrize(("fault", "is_split"), [("", False), ("crash S3", True)])
    def test_only_vote_is_split_leaves_out_a_crashed_voter(
        self, fault: str, is_split: bool
    ) -> None:
        world = played(f"whiteboard on\n{fault}\nelect S1 with S2\nelect S4 with S5", "cluster 5")
        assert (asked(world, "vote_is_split"), asked(world, "split_votes")) == (is_split, 0)

    def test_an_election_that_a_candidate_can_still_win_is_not_split(self) -> None:
        assert asked(played("timeout S1\ntimeout S2"), "split_votes") == 0

    def test_an_election_is_split_as_soon_as_no_candidate_can_win(self) -> None:
        assert asked(played("timeout S1\ntimeout S2\ntimeout S3"), "split_votes") == 1

    def test_successive_split_votes_are_counted(self) -> None:
        assert asked(played(SPLIT * 3 + "timeout S1"), "split_votes") == 3

    def test_a_new_leader_resets_the_number_of_split_votes(self) -> None:
        text = SPLIT * 2 + "timeout S1\nuntil leader within 2s\n"
        assert asked(played(text), "split_votes") == 0
        assert asked(played(text + SPLIT), "split_votes") == 1

    def test_a_single_candidate_without_a_majority_is_not_a_split_vote(self) -> None:
        text = "partition S1 | S2 S3 S4\ntimeout S1\nrun 5ms\ntimeout S1\nrun 5ms\ntimeout S1\n"
        assert asked(played(text), "split_votes") == 0

    def test_split_votes_before_the_start_of_the_step_are_not_counted(self) -> None:
        world = played(SPLIT * 2)
        before = len(world.branch)
        ScenarioRunner(parse_scenario(f"raft 1\ncluster 4\n{SPLIT}timeout S1\n"), world).play()
        assert asked(world, "split_votes", since=before) == 1


class TestLeaderless:
    def test_without_any_leader_the_leaderless_time_starts_at_the_beginning(self) -> None:
        world = played("crash S1\ncrash S2\nrun 900ms\ncrash S3")
        assert asked(world, "leaderless") == 900

    def test_the_leaderless_time_is_zero_while_there_is_a_leader(self) -> None:
        assert asked(played("until leader within 2s\nrun 300ms"), "leaderless") == 0

    def test_the_leaderless_time_starts_when_the_last_leader_crashes(self) -> None:
        world = played("until leader within 2s\ncrash leader\nrun 40ms\nheal")
        assert asked(world, "leaderless") == 40


class TestConnected:
    def test_servers_that_exchange_messages_are_connected(self) -> None:
        world = played("partition S1 S2 | S3 S4\nrun 2s")
        assert asked(world, "connected") == 4
        world = played("partition S1 S2 | S3 | S4\nrun 2s")
        assert asked(world, "connected") == 2


class TestOverwritten:
    FIVE = "cluster 5 seed=2 client_timeout=3s no_op=off"
    LOST = """timeout S1
until leader == S1 within 2s
partition S1 S2 | S3 S4 S5
request x=1 to S1
until copies("x=1") == 2 within 1s
run 30ms
"""

    def test_an_existing_entry_does_not_count_as_overwritten(self) -> None:
        assert asked(played(self.LOST, self.FIVE), "overwritten(1)") == 0

    def test_a_replaced_entry_counts_as_overwritten(self) -> None:
        text = f"{self.LOST}until leaders == 2 within 3s\nrequest y=2 to S3\nheal\nrun 2s"
        world = played(text, self.FIVE)
        assert asked(world, "overwritten(1)") == 1
        assert asked(world, "overwritten(2)") == 1

    def test_overwritten_counts_only_entries_that_enough_servers_had_stored(self) -> None:
        text = f"{self.LOST}until leaders == 2 within 3s\nrequest y=2 to S3\nheal\nrun 2s"
        assert asked(played(text, self.FIVE), "overwritten(3)") == 0

    def test_a_crash_does_not_count_as_overwriting_entries(self) -> None:
        assert asked(played(f"{self.LOST}crash S1\ncrash S2", self.FIVE), "overwritten(1)") == 0

    def test_overwritten_entries_of_the_initial_logs_are_counted(self) -> None:
        cluster = f"{self.FIVE}\nserver S1 term=2 log=1:a=1,2:b=2\nserver S2 term=3 log=1:a=1,3:c=3"
        text = "crash S1\nuntil leader == S2 within 9s\nrestart S1\nrequest z=1\nrun 2s"
        assert asked(played(text, cluster), "overwritten(1)") == 1


class TestLostAnswers:
    START = "timeout S1\nuntil leader == S1 within 2s\npartition S1 | S2 S3 S4\nrequest x=1 to S1\n"
    END = "run 60ms\nuntil leaders == 2 within 3s\nrequest y=2 to S2\nheal\nrun 2s"

    def test_a_leader_that_responds_before_the_commit_can_lose_a_confirmed_request(self) -> None:
        cluster = "cluster 4 seed=5 client_timeout=9s\nvariant ack_before_commit"
        assert asked(played(self.START + self.END, cluster), "lost_answers") == 1

    def test_a_leader_that_responds_after_the_commit_loses_no_confirmed_request(self) -> None:
        cluster = "cluster 4 seed=5 client_timeout=9s"
        assert asked(played(self.START + self.END, cluster), "lost_answers") == 0

    def test_unanswered_requests_are_not_lost_answers(self) -> None:
        assert asked(played(self.START), "lost_answers") == 0


def test_a_condition_is_recalculated_for_an_earlier_event_or_another_branch() -> None:
    world = played(SPLIT * 3 + "timeout S1")
    condition = parse_condition("split_votes", 4)
    scenes = StateCursor(world.history, world.branch, 0)
    assert condition.evaluate(scenes.at(len(world.branch))) == 3
    assert condition.evaluate(scenes.at(0)) == 0
    other = World.at(world.history, world.branch, count=0, new_branch="other")
    assert condition.evaluate(other) == 0


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("split_vote >= 3", "Did you mean “split_votes”"),
        ("overwriten(3)", "Did you mean “overwritten”"),
        ("overwritten() > 1", "“overwritten” takes 1 argument"),
    ],
)
def test_a_misspelt_function_in_a_condition_is_an_error(text: str, words: str) -> None:
    with pytest.raises(ScriptError, match=words.replace("(", r"\(")):
        parse_condition(text, 5)
