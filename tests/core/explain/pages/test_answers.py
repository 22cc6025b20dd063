"""An answer of *Why?* begins with the root, and ends with the deciding check."""

import attrs
import pytest

from raftviz.core.explain.decisions.decision_steps import deciding_rule
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.session.selection import PickedClient, PickedEvent, PickedValue, PickedViolation
from raftviz.core.sim.secrecy.rules import Phase, Secrecy
from raftviz.core.sim.split_vote import split_votes
from raftviz.raft import reasons as why
from tests.core.explain.answer_texts import answer_lines, cited_events
from tests.core.explain.event_ids import event_id
from tests.core.explain.pages.faulty_runs import AskedRun
from tests.work_counter import work_of

PARTITION = "partition S1 S2 | S3 S4 S5"


def lost_booking():
    asked = AskedRun().play("timeout S1", 100, PARTITION, 'request "book Lea" to S1', 60)
    return asked.play("timeout S3", 60, "heal", 150)


def last_with(asked, reason):
    return max(number for number, record in enumerate(asked.branch.records()) if record.has(reason))


def about(asked, reason):
    return asked.ask(PickedEvent(last_with(asked, reason)))


def root_of(asked, answer):
    return event_id(asked.branch[answer.sentences[0].events[0]])


@pytest.mark.parametrize("reason", [why.REPLACE_ENTRIES, why.REJECT_STALE_LEADER, why.STEP_DOWN])
def test_what_follows_a_healing_has_the_partition_as_its_root(reason):
    asked = lost_booking()
    assert root_of(asked, about(asked, reason)) == PARTITION


@pytest.mark.parametrize("reason", [why.START_ELECTION, why.GRANT_VOTE, why.WIN_ELECTION])
def test_an_election_has_the_crash_of_the_leader_as_its_root_and_no_other_fault(reason):
    asked = AskedRun().play("timeout S1", 100, "crash S1", "crash S2", "restart S2", 400)
    assert root_of(asked, about(asked, reason)) == "crash S1"


def test_a_lost_booking_says_how_many_servers_had_it():
    assert "2 of 5" in answer_lines(about(lost_booking(), why.REPLACE_ENTRIES))[-1]


def test_a_deletion_compares_the_entries_of_follower_and_leader():
    assert about(lost_booking(), why.REPLACE_ENTRIES).compared == {(1, 2), (3, 2)}


def test_a_waiting_passenger_learns_of_the_fault_and_of_the_deletion():
    asked = lost_booking()
    answer = asked.ask(PickedClient(-1))
    assert answer.question.clients == {-1}
    assert root_of(asked, answer) == PARTITION
    assert last_with(asked, why.REPLACE_ENTRIES) in cited_events(answer)


def test_a_ticket_leads_to_its_commit():
    asked = AskedRun().play("timeout S1", 100, 'request "book Lea" to S1', 100)
    assert last_with(asked, why.LEADER_COMMITS) in cited_events(asked.ask(PickedClient(-1)))


def test_a_ticket_leads_to_the_committed_entry_and_not_to_its_repeat():
    asked = AskedRun(3).play("timeout S1", 100, 'request "book Lea" to S1')
    asked.play("duplicate ClientRequest * -> S1", 200)
    assert asked.world.hosts[1].server.log.last_index == 3
    assert asked.ask(PickedClient(-1)).sentences[0].text.entries == {2}


def test_a_violation_begins_with_the_decision_that_the_bug_has_changed():
    asked = AskedRun(3).play("variant-on no_log_check", "timeout S1", 100, "crash S3")
    asked.play('request "book Lea" to S1', 60, "crash S1", 20, "restart S3", "timeout S3", 60)
    answer = asked.ask(PickedViolation(0))
    assert answer.sentences[0].events == (last_with(asked, why.GRANT_VOTE),)


def test_a_split_vote_names_the_rival():
    asked = AskedRun(3).play("crash S3", "timeout S1", "timeout S2", 60)
    assert split_votes(asked.world.history, asked.branch, len(asked.branch))
    answer = about(asked, why.REFUSE_VOTE_ALREADY_VOTED)
    assert {1, 2} <= {asked.branch[event].part for event in answer.sentences[1].events}


def test_a_value_leads_to_the_entry_that_has_set_it():
    asked = AskedRun(3, machine="map").play("timeout S1", 100)
    asked.play("request a=1", 100, "request b=2", 100, "request a=3", 100)
    assert asked.ask(PickedValue(1, "b")).compared == {(1, 3)}


def test_a_value_that_a_snapshot_has_brought_leads_to_the_snapshot():
    asked = AskedRun(3, machine="map").play("timeout S1", 100, "request a=1", 200, "crash S3")
    asked.play("request a=2", 100, "compact S1", "restart S3", 200)
    assert asked.ask(PickedValue(3, "a")).event == last_with(asked, why.INSTALL)


def test_an_open_question_has_no_answer():
    asked = lost_booking()
    secret = attrs.evolve(asked.at(), secrecy=Secrecy(phase=Phase.ASKED))
    assert answer_for(asked.causality, secret, PickedEvent(0), asked.checker) is None


@pytest.mark.slow
def test_the_work_does_not_grow_with_the_age_of_the_root():
    def work(milliseconds):
        asked = AskedRun(3).play("timeout S1", 100, "crash S3", 'request "book Lea" to S1')
        asked.play(milliseconds, "cut S1 <-> S3", "restart S3", "timeout S3", 30)
        subject = PickedEvent(last_with(asked, why.REFUSE_VOTE_LOG_BEHIND))
        assert root_of(asked, asked.ask(subject)) == "crash S3"
        return work_of(lambda: asked.ask(subject))

    assert work(30_000) < 1.5 * work(300)


@pytest.mark.parametrize("reason", [why.STORE_ENTRIES, why.LEADER_COMMITS, why.FOLLOWER_COMMITS])
def test_a_no_op_has_the_root_of_its_election(reason):
    asked = AskedRun().play("timeout S1", 200, "crash S1", 700)
    assert root_of(asked, about(asked, reason)) == "crash S1"


def test_a_series_of_elections_has_the_root_of_the_first():
    asked = AskedRun(3).play("timeout S1", 100, "crash S3", 50, "crash S1", 1000)
    assert root_of(asked, about(asked, why.START_ELECTION)) == "crash S1"


def test_the_panel_and_the_page_name_the_same_rule_for_a_deletion():
    asked = lost_booking()
    answer = about(asked, why.REPLACE_ENTRIES)
    assert deciding_rule(asked.branch[answer.event]) == answer.rule


def test_a_commit_begins_with_the_request_of_the_client():
    asked = AskedRun().play("timeout S1", 100, 'request "book Lea" to S1', 100)
    root = about(asked, why.LEADER_COMMITS).sentences[0].events[0]
    assert asked.branch[root].part == -1
