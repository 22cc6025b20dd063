"""The causes of each kind of event."""

import re

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.event_causes import causes_of
from raftviz.core.explain.events.outcomes import join_clauses, outcome
from raftviz.core.explain.wordings.event_text import event_sentence
from raftviz.core.sim.clients import client
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.raft import reasons as why
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.cluster import Options
from raftviz.raft.log import Log
from raftviz.raft.reasons import Reason
from raftviz.raft.sentences import say
from raftviz.raft.server import Persistent
from tests.as_text import as_text
from tests.core.explain.event_ids import START, event_id
from tests.core.sim.worlds import a_world, do, led_by, run, wait

SLOW = (ms(2), ms(2))
"""A slow disk, so that the end of each write is a separate event."""


def threads_of(world: World) -> CausalityIndex:
    threads = CausalityIndex(world.history, world.branch)
    threads.extend()
    return threads


def all_of(world: World, reason: Reason) -> list[int]:
    """Return the events with this reason."""
    return [
        number
        for number, record in enumerate(world.branch.records())
        if any(because.reason is reason for because in record.because)
    ]


def cause_ids(world: World, number: int) -> list[str]:
    """Return the ids of an event's causes, in order: see ``event_id``."""
    found = as_text(causes_of(threads_of(world), number, world.branch[number]))
    return [event_id(world.branch[link.event]) if link.event >= 0 else START for link in found]


def counted(world: World, number: int) -> list[str]:
    """Return how many votes or copies each cause counts, and how many are needed: ``2 of 3``."""
    found = as_text(causes_of(threads_of(world), number, world.branch[number]))
    counts = re.findall(r"\(\D*(\d) [^)]*needs (\d)", " ".join(link.words for link in found))
    return [f"{count} of {needed}" for count, needed in counts]


def one(world: World, reason: Reason, at: int = -1) -> int:
    return all_of(world, reason)[at]


class TestElections:
    def test_an_election_is_caused_by_the_last_reset_of_the_timer(self) -> None:
        world = a_world(3)
        wait(world, "candidates == 1")
        assert cause_ids(world, one(world, why.START_ELECTION)) == [START]

    def test_an_election_is_caused_by_the_crash_of_the_leader(self) -> None:
        world = led_by(1, 3)
        do(world, "crash S1")
        wait(world, "candidates == 1")
        causes = cause_ids(world, one(world, why.START_ELECTION))
        assert causes == ["crash S1", "S2 leader_commit_received"]  # which set the timer

    def test_an_election_is_caused_by_lost_heartbeats(self) -> None:
        world = led_by(1, 3)
        do(world, "cut S1 -> S2")
        wait(world, 'S2.role == "candidate"')
        lost, *_ = cause_ids(world, one(world, why.START_ELECTION))
        assert lost.endswith("link_cut")

    def test_an_election_without_a_winner_causes_the_next_one(self) -> None:
        world = a_world(4)
        do(world, "timeout S1", "timeout S2")
        run(world, 60)
        do(world, "crash S3", "crash S4")
        wait(world, "term >= 2")
        assert "S2 vote_not_received" in cause_ids(world, one(world, why.START_ELECTION))

    def test_a_won_election_is_caused_by_the_votes(self) -> None:
        world = a_world(5)
        do(world, "timeout S2")
        wait(world, "leader == S2")
        number = one(world, why.WIN_ELECTION)
        assert cause_ids(world, number) == ["timeout S2", "S2 vote_counted", "S5 write_completed"]
        assert counted(world, number) == ["1 of 3", "2 of 3", "3 of 3"]

    def test_a_vote_is_caused_by_its_request(self) -> None:
        world = a_world(3)
        do(world, "timeout S1")
        wait(world, "leader == S1")
        # The request leaves when the candidate's vote for itself is on its disk.
        assert cause_ids(world, one(world, why.GRANT_VOTE)) == ["timeout S1", "S1 write_completed"]

    def test_a_vote_rejection_is_caused_by_the_earlier_vote(self) -> None:
        world = a_world(3)
        do(world, "timeout S1", "timeout S2")
        run(world, 30)
        causes = cause_ids(world, one(world, why.REFUSE_VOTE_ALREADY_VOTED))
        assert causes == ["timeout S1", "S2 write_completed"]  # S1 voted for itself

    def test_a_vote_rejection_is_caused_by_an_entry_that_the_candidate_lacks(self) -> None:
        world = led_by(1, 3)
        do(world, "crash S3", "request x=1")
        wait(world, 'committed("x=1")')
        do(world, "restart S3", "crash S1")
        do(world, "timeout S3")
        run(world, 30)
        assert "S2 entries_appended" in cause_ids(world, one(world, why.REFUSE_VOTE_LOG_BEHIND))

    def test_stepping_down_is_caused_by_the_election_of_the_higher_term(self) -> None:
        world = led_by(1, 3)
        do(world, "timeout S2")
        wait(world, "leader == S2")
        step_down = next(n for n in all_of(world, why.STEP_DOWN) if world.branch[n].part == 1)
        assert "timeout S2" in cause_ids(world, step_down)


class TestReplication:
    def committed(self, **changes: object) -> tuple[World, int]:
        world = led_by(1, 5, **changes)
        do(world, "request x=1 to S1")
        wait(world, "answered == 1")
        return world, one(world, why.LEADER_COMMITS)

    def test_a_commit_is_caused_by_the_append_the_leaders_write_and_the_acknowledgements(
        self,
    ) -> None:
        world, number = self.committed(disk_us=SLOW)
        assert cause_ids(world, number) == [
            "S1 command_appended",
            "S1 write_completed",
            "S1 match_index_advanced",
            "S2 write_completed",  # the deciding one leads to the follower that sent it
        ]
        assert counted(world, number) == ["1 of 3", "2 of 3", "3 of 3"]

    def test_an_appended_entry_is_caused_by_the_request_of_a_client(self) -> None:
        world, _ = self.committed()
        assert cause_ids(world, one(world, why.LEADER_APPENDS)) == ["request x=1 to S1"]

    def test_a_followers_commit_is_caused_by_the_leaders_commit(self) -> None:
        world, number = self.committed()
        wait(world, "logs_agree")
        commit = event_id(world.branch[number])
        assert commit in cause_ids(world, one(world, why.FOLLOWER_COMMITS))

    def test_a_repeated_command_is_caused_by_its_earlier_commit(self) -> None:
        world = led_by(1, 3)
        do(world, "fail-apply S1", "request x=1")
        wait(world, "answered == 1")
        commit = one(world, why.LEADER_COMMITS)
        executed = next(
            number
            for number, record in enumerate(world.branch.records())
            if record.part == 1 and event_id(world.branch[commit]) in cause_ids(world, number)
        )
        assert executed > commit

    def test_a_rejection_is_caused_by_the_loss_of_the_missing_entry(self) -> None:
        world = led_by(1, 3, options=Options(pipeline=4))
        do(world, "cut S1 -> S2", "request x=1 to S1")
        wait(world, 'committed("x=1")')
        do(world, "restore S1 -> S2", "request y=2 to S1")
        wait(world, "answered == 2 and logs_agree")
        appended, lost, *_ = cause_ids(world, one(world, why.REJECT_MISSING))
        assert appended == "S1 command_appended"
        assert lost.endswith("link_cut")

    def test_a_rejection_is_caused_by_both_conflicting_entries(self) -> None:
        start = {
            1: Persistent(3, 0, Log.of_terms(1, 1, 3)),
            2: Persistent(2, 0, Log.of_terms(1, 1, 2)),
            3: Persistent(3, 0, Log.of_terms(1, 1, 3)),
        }
        world = a_world(3, start=start, options=Options(no_op=False))
        do(world, "timeout S1")
        wait(world, "leader == S1")
        run(world, 200)
        # Both entries are from the beginning, so no events appended them.
        assert cause_ids(world, one(world, why.REJECT_MISMATCH)) == [
            "S1 election_won",
            START,
            START,
        ]

    def test_replacing_entries_is_caused_by_the_old_and_the_new_entry(self) -> None:
        world = led_by(1, 3, options=Options(no_op=False))
        do(world, "partition S1 | S2 S3", "request x=1 to S1")
        wait(world, 'copies("x=1") == 1')
        do(world, "timeout S2")
        wait(world, "leader == S2")
        do(world, "request y=2 to S2")
        run(world, 60)
        do(world, "heal")
        wait(world, "logs_agree", within_ms=20_000)
        causes = cause_ids(world, one(world, why.REPLACE_ENTRIES))
        assert causes[1:3] == ["S1 command_appended", "S2 command_appended"]

    def test_a_batch_is_caused_by_each_of_its_commands(self) -> None:
        world = led_by(1, 3, options=Options(batch=10), batch_us=ms(5))
        do(world, "request x=1 to S1", "request y=2 to S1")
        run(world, 60)
        assert cause_ids(world, one(world, why.SEND_BATCH)) == ["S1 command_batched"] * 2

    def test_an_installed_snapshot_is_caused_by_its_creation_and_its_parts(self) -> None:
        world = led_by(1, 3, options=Options(chunk=7))
        do(world, "crash S3", "request x=1")
        wait(world, 'committed("x=1")')
        do(world, "compact S1", "restart S3")
        wait(world, "S3.commit_index == 2", within_ms=20_000)
        causes = cause_ids(world, one(world, why.INSTALL))
        assert causes[0] == "compact S1"
        assert causes.count("S3 chunk_stored") > 3


class TestMessagesAndClients:
    def lost(self, world: World) -> int:
        return next(n for n, r in enumerate(world.branch.records()) if isinstance(r.event, Lost))

    def test_a_dropped_message_names_the_action(self) -> None:
        world = a_world(3)
        do(world, "timeout S1")
        wait(world, "messages == 2")
        do(world, "drop RequestVote S1 -> S2")
        assert cause_ids(world, self.lost(world))[0] == "drop RequestVote S1 -> S2"

    def test_the_loss_of_a_message_on_a_cut_link_is_caused_by_the_partition(self) -> None:
        world = led_by(1, 3)
        do(world, "partition S1 | S2 S3")
        run(world, 100)
        assert cause_ids(world, self.lost(world))[0] == "partition S1 | S2 S3"

    def test_a_message_to_a_crashed_server_names_the_crash(self) -> None:
        world = led_by(1, 3)
        do(world, "crash S3")
        run(world, 100)
        assert cause_ids(world, self.lost(world))[0] == "crash S3"

    def test_a_randomly_lost_message_names_the_action_that_set_the_loss(self) -> None:
        world = led_by(1, 3)
        do(world, "loss 100% on S1 <-> S2")
        run(world, 100)
        assert cause_ids(world, self.lost(world))[0] == "loss 100% on S1 <-> S2"

    def test_a_randomly_lost_message_can_have_no_action_as_its_cause(self) -> None:
        world = a_world(3, loss=1.0)
        do(world, "timeout S1")
        run(world, 30)
        assert cause_ids(world, self.lost(world)) == ["S1 write_completed", START]

    def test_a_delayed_or_duplicated_message_names_the_action(self) -> None:
        world = a_world(3)
        do(world, "timeout S1")
        wait(world, "messages == 2")
        acts = ["delay RequestVote S1 -> S2 by 30ms", "duplicate RequestVote S1 -> S3"]
        do(world, *acts)
        run(world, 60)
        causes = {cause for n in range(len(world.branch)) for cause in cause_ids(world, n)}
        assert causes.issuperset(acts)

    def test_a_message_to_a_paused_server_names_the_pause_and_the_resume(self) -> None:
        world = led_by(1, 3)
        do(world, "pause S2")
        run(world, 60)
        do(world, "resume S2")
        run(world, 5)
        arrived = next(
            n
            for n, record in enumerate(world.branch.records())
            if isinstance(record.event, Delivered) and record.event.waits
        )
        assert cause_ids(world, arrived)[0] == "pause S2"
        assert any("resume S2" in cause_ids(world, n) for n in range(arrived, len(world.branch)))

    def test_a_repeated_request_is_caused_by_the_first_one(self) -> None:
        world = led_by(1, 3)
        do(world, "crash S1", "request x=1 to S1")
        run(world, 1_000)
        assert cause_ids(world, one(world, client.RETRY, 0)) == ["request x=1 to S1"]


class TestOutcomes:
    def test_an_outcome_names_the_server_only_once(self) -> None:
        world = a_world(3)
        do(world, "timeout S1")
        wait(world, "leader == S1")
        voted = world.branch[one(world, why.GRANT_VOTE)]
        assert len(voted.because) == 2
        assert str(outcome(voted, STANDARD_NAMING)).count(f"S{voted.part}") == 1

    def test_only_clauses_about_the_same_server_are_merged(self) -> None:
        server = STANDARD_NAMING.mention(1)
        clauses = [say("{me} crashed", me=server), say("{me} restarted", me=server)]
        assert str(join_clauses(clauses)) == "S1 crashed, and restarted"
        several = ["the message was held", "the link was cut"]
        assert all(clause in str(join_clauses(several)) for clause in several)

    def test_an_action_without_a_result_is_described_as_an_action(self) -> None:
        world = led_by(1, 3)
        loss = do(world, "loss 10%")
        assert str(outcome(loss, STANDARD_NAMING)) == str(
            event_sentence(loss, STANDARD_NAMING)
        ).rstrip(".")
        crash = do(world, "crash S1")
        assert str(outcome(crash, STANDARD_NAMING)) != str(
            event_sentence(crash, STANDARD_NAMING)
        ).rstrip(".")
