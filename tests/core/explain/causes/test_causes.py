"""The page of an event leads to the message or the action that has triggered it."""

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.event_words.event_text import event_sentence
from raftviz.core.explain.events.outcomes import join_clauses, outcome
from raftviz.core.sim.clients import client
from raftviz.core.sim.events import Delivered, Lost
from raftviz.core.sim.world import World
from raftviz.raft import reasons as why
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.reasons import Reason
from raftviz.raft.sentences import say
from tests.core.explain.answer_texts import cited_events, event_page
from tests.core.explain.event_ids import event_id
from tests.core.sim.worlds import a_world, do, led_by, run, wait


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
    """Return the ids of the other events that an event's page cites, in order: see ``event_id``."""
    cited = cited_events(event_page(threads_of(world), number))
    return [event_id(world.branch[event]) for event in cited if event != number]


def one(world: World, reason: Reason, at: int = -1) -> int:
    return all_of(world, reason)[at]


class TestTriggers:
    def test_a_vote_leads_to_the_start_of_its_election(self) -> None:
        world = a_world(3)
        do(world, "timeout S1")
        wait(world, "leader == S1")
        assert "timeout S1" in cause_ids(world, one(world, why.GRANT_VOTE))

    def test_a_write_leads_to_the_event_that_began_it(self) -> None:
        world = a_world(3)
        do(world, "timeout S1")
        run(world, 50)
        assert cause_ids(world, one(world, why.ALREADY_DURABLE, 0)) == ["timeout S1"]

    def test_a_confirmation_leads_to_the_decision_of_the_follower(self) -> None:
        world = led_by(1, 3)
        assert cause_ids(world, one(world, why.COUNT_COPY))[0].endswith("entries_appended")


class TestMessagesAndClients:
    def lost(self, world: World) -> int:
        return next(n for n, r in enumerate(world.branch.records()) if isinstance(r.event, Lost))

    def blamed(self, world: World) -> list[str]:
        page = event_page(threads_of(world), self.lost(world))
        return [event_id(world.branch[action]) for action in page.blamed]

    def test_a_dropped_message_names_the_action(self) -> None:
        world = a_world(3)
        do(world, "timeout S1")
        wait(world, "messages == 2")
        do(world, "drop RequestVote S1 -> S2")
        assert self.blamed(world) == ["drop RequestVote S1 -> S2"]

    def test_the_loss_of_a_message_on_a_cut_link_is_caused_by_the_partition(self) -> None:
        world = led_by(1, 3)
        do(world, "partition S1 | S2 S3")
        run(world, 100)
        assert self.blamed(world) == ["partition S1 | S2 S3"]

    def test_a_message_to_a_crashed_server_names_the_crash(self) -> None:
        world = led_by(1, 3)
        do(world, "crash S3")
        run(world, 100)
        assert self.blamed(world) == ["crash S3"]

    def test_a_randomly_lost_message_blames_no_action(self) -> None:
        world = led_by(1, 3)
        do(world, "loss 100% on S1 <-> S2")
        run(world, 100)
        assert event_page(threads_of(world), self.lost(world)).blamed == ()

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
        assert "request x=1 to S1" in cause_ids(world, one(world, client.RETRY, 0))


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
        assert str(join_clauses(clauses)) == "S1 crashed and restarted"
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
