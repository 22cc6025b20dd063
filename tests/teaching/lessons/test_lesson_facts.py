"""Tests that the texts of lessons are true for the simulated cluster."""

from collections.abc import Iterator

import pytest

from raftviz.core.changes.detection import deleted_entries
from raftviz.core.explain.captions.hidden_ideas import shown_headline
from raftviz.core.explain.event_words.message_words import message_words
from raftviz.core.explain.events.outcomes import headline, moment_headline
from raftviz.core.explain.harms.conflicts import harm_at
from raftviz.core.properties.client_operations import received_result
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import MilestoneKind
from raftviz.core.sim.actions.types import Request
from raftviz.raft.log import Entry
from raftviz.raft.reasons import HOLD_COMMIT
from raftviz.teaching.lessons.library.catalog import LessonFile, find_lesson, read_file
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.core.sim.whiteboards import board
from tests.course import shipped_lessons
from tests.teaching.lessons.lesson_steps import archived_step, holds, step_of
from tests.teaching.lessons.sample_lessons import start_lesson

LATE_FOLLOWER_HEAD = """---
title: A follower returns
servers: 5
seed: 3
cluster: no_op=off heartbeat=100ms client_timeout=10s
start: |
  crash S4
  crash S5
  timeout S1
  until leader == S1 within 1s
  request x=1 to S1
  run 300ms
  timeout S2
  until leader == S2 and following == 2 and messages == 0 within 1s
  latency 60ms on S2 <-> S1
  latency 60ms on S2 <-> S3
---
"""

LATE_FOLLOWER = """
# S4 returns

```{do}
restart S4
request w=4 to S2 from C1
deliver ClientRequest C1 -> S2
```

```{until} Let S4 store w=4.
has(S4, "w=4")
```

```{solution}
until has(S4, "w=4") within 1s
```
"""


def first_entries(found: LessonFile) -> Iterator[Entry]:
    """Yield the log entries with which the servers of a lesson begin."""
    assert found.lesson is not None
    for persistent in found.lesson.settings.start.values():
        yield from persistent.log


@pytest.mark.parametrize("found", shipped_lessons(), ids=lambda found: found.name)
def test_the_initial_log_entries_of_a_lesson_have_different_commands(found: LessonFile) -> None:
    # Otherwise copies("x=10") counts the entry of another leader, too.
    entries = set(first_entries(found))
    assert len(entries) == len({entry.command for entry in entries})


@pytest.mark.parametrize(
    ("name", "step", "condition"),
    [
        ("off-by-one", "one-entry-more", 'has(S2, "y=2") and not has(S3, "y=2")'),
        ("sent-and-stored", "what-did-s3-confirm", 'copies("a=1") > 1 and copies("b=2") == 1'),
        ("late-copies", "lose-the-command", 'committed("b=2") and copies("b=2") == 1'),
        ("unchecked-entries", "the-follower-that-commits-too-much", 'has(S1, "x=8")'),
        ("old-entries", "two-of-three-servers", "logs_agree and term == 2"),
        ("four-servers", "two-leaders-in-the-same-term", "leaders == 2 and S1.term == S3.term"),
        ("changing-members-and-leaders", "two-leaders-two-changes", "leader == S1 and term == 3"),
        ("changing-members-and-leaders", "remove-the-former-leader", 'S3.role == "follower"'),
    ],
)
def test_the_cluster_has_the_state_that_the_text_of_the_step_describes(
    name: str, step: str, condition: str
) -> None:
    assert holds(step_of(name, step), condition)


def test_the_played_history_leaves_two_copies_and_a_crashed_leader() -> None:
    run = step_of("unwritten-entries", "a-program-with-a-bug")
    run.play_action()
    run.session.go_to_end()
    assert holds(run, 'crashed(S3) and copies("b=2") == 2')


def test_a_server_with_an_outdated_log_delays_the_election_until_it_crashes() -> None:
    run = step_of("election-timer", "watch-the-election-timeout")
    wait = 'raft 1\ncluster 3\nrun 20s\nexpect S2.role == "follower"\ncrash S3\nrun 300ms'
    assert run.session.run_statements(parse_scenario(wait).statements) == []
    assert holds(run, 'S2.role == "candidate"')


def test_a_leader_does_not_send_an_acknowledged_entry_again() -> None:
    run = step_of("late-copies", "lose-the-command")
    assert run.session.run_statements(parse_scenario("raft 1\ncluster 3\nrun 2s").statements) == []
    assert holds(run, 'leader == S1 and not has(S2, "b=2")')


def test_two_leaders_of_the_same_term_never_agree_on_an_entry() -> None:
    run = step_of("four-servers", "two-leaders-in-the-same-term")
    wait = "raft 1\ncluster 4\nheal\nrun 5s"
    assert run.session.run_statements(parse_scenario(wait).statements) == []
    assert holds(run, 'value(S2, "x") == "1" and value(S4, "x") == "2" and leaders == 2')


@pytest.mark.parametrize(
    ("step", "is_committed"), [("three-of-five", False), ("a-leader-without-new-commands", True)]
)
def test_the_sentence_does_not_deny_the_commit_of_an_earlier_leader(
    step: str, *, is_committed: bool
) -> None:
    run = step_of("what-is-committed", step)
    run.solve(run.current.step)
    session = run.session
    number = max(
        number
        for number in range(session.count)
        if any(explanation.reason is HOLD_COMMIT for explanation in session.branch[number].because)
    )
    moment = moment_after(session.moment, number + 1)
    own_view = headline(session.branch[number], moment.naming)
    assert (moment_headline(moment, ()) != own_view) is is_committed


def test_a_late_response_names_its_command() -> None:
    run = step_of("what-is-committed", "a-new-command")
    run.solve(run.current.step)
    moment = run.session.moment
    words = [message_words(moment, flight) for flight in moment.state.flights.values()]
    assert any(label and "new=4" in label.text for label in words)


def test_a_read_is_stale_if_a_follower_votes_during_a_lease() -> None:
    run = step_of("reads-with-leases", "a-read-at-the-old-leader")
    for _ in run.solving(run.current.step):
        pass
    assert holds(run, 'committed("x=2")')
    answer, _ = run.current.answers.values()
    assert received_result(answer.branch[answer.count - 1]) == "1"


def test_the_sentence_tells_that_a_follower_rejects_the_own_command_and_then_catches_up() -> None:
    run = start_lesson(LATE_FOLLOWER, LATE_FOLLOWER_HEAD)
    run.solve(run.current.step)
    session = run.session
    told = session.milestones.told_between(session.branch, 0, session.count)
    last = [(session.branch[milestone.number].part, milestone.kind) for milestone in told[-2:]]
    assert last == [(4, MilestoneKind.REPAIR), (4, MilestoneKind.CATCH_UP)]


@pytest.mark.usefixtures("shipped")
def test_no_headline_of_the_first_lesson_names_a_term_or_a_property() -> None:
    run = LessonRun(read_file(find_lesson("why-agree")))
    for step in run.lesson.steps:
        run.solve(step)
        violations = run.session.violations
        words = ["term", *(violation.property.title for violation in violations)]
        for count in range(1, run.session.count + 1):
            moment = moment_after(run.session.moment, count)
            sentence = shown_headline(moment_headline(moment, violations), moment).sentence
            assert not any(word in sentence for word in words), sentence
        run.next()


@pytest.mark.slow
def test_the_first_stale_read_breaks_two_receipts() -> None:
    run = step_of("reads-with-read-index", "a-stale-read")
    run.solve(run.current.step)
    harm = harm_at(run.session.moment, run.session.violations)
    assert [receipt.text for receipt in harm.receipts] == ["Bob: seat 2", "1 seat sold"]


def test_a_heartbeat_that_erases_a_vote_does_not_sound_harmless() -> None:
    session = board("variant-on vote_reset_in_term; elect S1 with S2; copy S1 -> S2", "3")
    told = moment_headline(session.moment, []).sentence
    assert told == "S2 heard from the leader, S1. S2 forgot its vote for S1."


def test_a_heartbeat_before_a_question_on_the_whiteboard_mentions_no_timer() -> None:
    session = step_of("reads-with-read-index", "a-new-leader").session
    told = moment_headline(session.moment, session.violations).sentence
    assert told == "S2, S3, S4 and S5 heard from the leader, S1."


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "step"),
    [
        ("changing-members", "add-two-servers-at-once"),
        ("changing-members-and-leaders", "a-new-leader-first-commits-an-entry"),
    ],
)
def test_the_lessons_about_members_name_their_bugs(name: str, step: str) -> None:
    assert not step_of(name, step).session.history.is_bug_hunt


@pytest.mark.parametrize(
    ("step", "title"),
    [
        ("a-leader-removes-itself", "A leader removes itself"),
        ("it-really-happened-a-bug-in-raft-2015", "Two leaders, two changes"),
        ("do-you-remember", "New servers join"),
    ],
)
def test_a_link_follows_its_step_into_the_lesson_that_has_it(step: str, title: str) -> None:
    lesson = read_file(find_lesson("changing-members", step=step))
    assert lesson.steps[lesson.ids.step_index(step)].title == title


@pytest.mark.slow
def test_the_entry_that_conflicts_with_a_snapshot_is_deleted_on_the_whiteboard() -> None:
    run = step_of("snapshots", "keep-the-rest-of-your-log")
    servers = [run.session.moment.state.hosts[3].server for _ in run.solving(run.current.step)]
    before = max(servers, key=lambda server: server.log.last_index)
    deleted = deleted_entries(before, run.session.moment.state.hosts[3].server)
    assert run.session.is_on_whiteboard
    assert [entry.text for entry in deleted] == ["gate=F", "gate=G"]


def test_an_early_commit_is_red_only_with_its_harm_while_commits_are_hidden() -> None:
    run = archived_step("replicating-a-command", "an-entry")
    run.play_action()
    assert run.session.violations
    assert not harm_at(run.session.moment, run.session.violations)
    run.solve(run.current.step)
    assert harm_at(run.session.moment, run.session.violations)


@pytest.mark.usefixtures("shipped")
def test_the_second_ticket_for_a_seat_arrives_even_after_another_sale() -> None:
    run = step_of("why-agree", "servers-that-decide-alone")
    run.session.dispatch(Request("book Kim", 1, client=7))
    run.solve(run.current.step)
    assert holds(run, "answered == 4")
    assert not run.blocks.failures


@pytest.mark.usefixtures("shipped")
def test_the_lesson_about_replication_ends_with_one_leader() -> None:
    run = step_of("replicating-a-command", "when-a-ticket-is-safe")
    assert holds(run, "leaders == 1")
