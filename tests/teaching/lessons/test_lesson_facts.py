"""Tests that the texts of lessons are true for the simulated cluster."""

from collections.abc import Iterator

import pytest

from raftviz.core.explain.message_words import message_words
from raftviz.core.explain.outcomes import headline, moment_headline
from raftviz.core.explain.termless_text import without_terms
from raftviz.core.properties.client_operations import received_result
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import Topic
from raftviz.core.session.state_cursor import StateCursor
from raftviz.raft.log import Entry
from raftviz.raft.reasons import HOLD_COMMIT
from raftviz.teaching.lessons.catalog import LessonFile, all_lessons, find_lesson, read_file
from raftviz.teaching.lessons.running.runner import LessonRun


def step_of(name: str, step: str) -> LessonRun:
    """Return a shipped lesson at the beginning of the step with this id."""
    run = LessonRun(read_file(find_lesson(name, step=step)))
    run.go(run.lesson.ids.steps.index(step))
    return run


def holds(run: LessonRun, condition: str) -> bool:
    """Return whether a condition is true at the displayed time of a lesson."""
    session = run.session
    scene = StateCursor(session.history, session.branch, session.count, session.count)
    return parse_condition(condition, run.lesson.settings.servers).holds(scene)


def first_entries(found: LessonFile) -> Iterator[Entry]:
    """Yield the log entries with which the servers of a lesson begin."""
    assert found.lesson is not None
    for persistent in found.lesson.settings.start.values():
        yield from persistent.log


@pytest.mark.parametrize("found", all_lessons(), ids=lambda found: found.name)
def test_the_initial_log_entries_of_a_lesson_have_different_commands(found: LessonFile) -> None:
    # Otherwise copies("x=10") counts the entry of another leader, too.
    entries = set(first_entries(found))
    assert len(entries) == len({entry.command for entry in entries})


def test_two_candidates_get_the_votes_of_the_servers_that_they_reach_first() -> None:
    run = step_of("split-votes", "two-and-two")
    assert holds(run, "voted(S4, S1) and voted(S3, S2)")


def test_a_lost_command_is_committed_after_the_client_sends_it_again() -> None:
    assert holds(step_of("partitions", "the-client-still-waits"), 'copies("x=1") == 0')
    assert holds(step_of("partitions", "harmless"), 'committed("x=1")')


@pytest.mark.parametrize(
    ("name", "step", "condition"),
    [
        ("a-leader-falls", "a-candidate", "in_flight(RequestVote) == 4"),
        ("who-may-lead", "what-a-candidate-tells", "in_flight(RequestVote) == 4"),
        ("who-may-lead", "why-this-is-enough", 'copies("safe=1") == 4 and not has(S4, "safe=1")'),
        ("off-by-one", "one-entry-more", 'has(S2, "y=2") and not has(S3, "y=2")'),
        ("sent-and-stored", "what-did-s3-confirm", 'copies("a=1") > 1 and copies("b=2") == 1'),
        ("late-copies", "lose-the-command", 'committed("b=2") and copies("b=2") == 1'),
        ("unchecked-entries", "the-follower-that-commits-too-much", 'has(S1, "x=8")'),
        ("old-entries", "two-of-three-servers", "logs_agree and term == 2"),
        ("unwritten-entries", "a-program-with-a-bug", 'crashed(S3) and copies("b=2") == 2'),
        ("four-servers", "two-leaders-in-the-same-term", "leaders == 2 and S1.term == S3.term"),
        ("changing-members", "two-commands-at-one-index", "term_at(S1, 3) != term_at(S3, 3)"),
        ("changing-members-and-leaders", "two-leaders-two-changes", "leader == S1 and term == 3"),
        ("changing-members-and-leaders", "remove-the-former-leader", 'S3.role == "follower"'),
        ("why-agree", "one-list-one-order", 'has(S1, "x=7") and value(S1, "x") == "1"'),
        ("why-agree", "how-many-may-fail", 'leader == S2 and value(S2, "x") == "7"'),
        ("why-agree", "what-you-have-seen", 'S2.last_log_index == 4 and has(S2, "z=3")'),
        (
            "what-is-committed",
            "a-leader-without-new-commands",
            "any_leader and S1.commit_index == 0",
        ),
        ("replicating-a-command", "first-the-disk-then-the-answer", "not durable(S2)"),
        ("replicating-a-command", "how-many-are-enough", "durable(S2) and acknowledged(1) == 0"),
        ("replicating-a-command", "patience", "next_index(S3) == 3"),
        ("why-agree", "three-servers-one-table", "leaders == 1 and not plays(count_next_index)"),
    ],
)
def test_the_cluster_has_the_state_that_the_text_of_the_step_describes(
    name: str, step: str, condition: str
) -> None:
    assert holds(step_of(name, step), condition)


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


@pytest.mark.slow
def test_two_groups_of_members_have_different_leaders_and_commit_different_commands():
    run = step_of("changing-members", "add-two-servers-at-once")
    for _ in run.solving(run.current.step):
        pass
    assert holds(run, 'committed("x=1") and has(S1, "x=1") and not has(S3, "x=1")')


def test_servers_without_consensus_store_different_values() -> None:
    run = step_of("why-agree", "servers-that-decide-alone")
    run.solve(run.current.step)
    assert holds(run, 'value(S1, "x") == "7" and value(S2, "x") == "8" and waiting == 0')


def test_a_candidate_without_the_committed_entry_has_lost_when_the_answer_is_shown() -> None:
    run = step_of("what-is-committed", "try-it-again")
    run.solve(run.current.step)
    assert holds(run, "votes(S5) == 2 and messages == 0")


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
        if any(one.reason is HOLD_COMMIT for one in session.branch[number].because)
    )
    moment = moment_after(session.moment, number + 1)
    own_view = headline(session.branch[number], moment.naming)
    assert (moment_headline(moment, ()) != own_view) is is_committed


def test_a_late_response_names_its_command() -> None:
    run = step_of("what-is-committed", "the-rule")
    run.solve(run.current.step)
    moment = run.session.moment
    words = [message_words(moment, one) for one in moment.state.flights.values()]
    assert any(one and "new=4" in one.text for one in words)


def test_a_direct_switch_leaves_different_values_after_the_logs_are_repaired() -> None:
    run = step_of("changing-members", "two-commands-at-one-index")
    run.solve(run.current.step)
    assert holds(run, 'copies("x=3") == 0 and value(S1, "x") == "1" and value(S5, "x") == "3"')


def test_an_entry_of_an_earlier_term_can_be_lost_although_a_majority_stored_it() -> None:
    assert holds(step_of("what-is-committed", "why-so-strict"), 'copies("old=2") == 3')
    assert holds(step_of("what-is-committed", "gone"), 'any_leader and not has(leader, "old=2")')


@pytest.mark.parametrize(
    ("step", "written", "read"),
    [
        ("a-new-leader", "3", "2"),
        ("a-slow-state-machine", "2", "2"),
        ("read-from-a-follower", "2", "2"),
        ("an-election-during-a-lease", "2", "1"),
        ("can-a-lease-fail", "2", "1"),
    ],
)
def test_a_read_is_stale_only_if_a_condition_is_missing(step: str, written: str, read: str) -> None:
    run = step_of("reads", step)
    for _ in run.solving(run.current.step):
        pass
    assert holds(run, f'committed("x={written}")')
    *_, answer = run.current.answers.values()
    assert received_result(answer.branch[answer.count - 1]) == read


def test_a_voter_of_the_new_leader_does_not_confirm_the_old_leader() -> None:
    run = step_of("reads", "are-the-heartbeats-necessary")
    assert holds(run, "leaders == 2 and voted(S2, S3)")
    for _ in run.solving(run.current.step):
        pass
    assert holds(run, 'S1.role == "follower" and waiting == 1')


@pytest.mark.parametrize(
    ("name", "question"),
    [
        ("replicating-a-command", "committed"),
        ("what-is-committed", "three-of-five"),
    ],
)
def test_the_needed_copies_stay_hidden_until_a_lesson_asks_for_them(
    name: str, question: str
) -> None:
    run = LessonRun(read_file(find_lesson(name)))
    for step in run.lesson.steps[: run.lesson.ids.steps.index(question)]:
        run.solve(step)
        assert run.secrecy.hides_conclusions, step.title
        run.next()
    assert run.secrecy.hides_conclusions
    run.solve(run.current.step)
    assert not run.secrecy.hides_conclusions


def test_the_first_lesson_shows_neither_terms_nor_needed_copies() -> None:
    run = LessonRun(read_file(find_lesson("why-agree")))
    for step in run.lesson.steps:
        run.solve(step)
        moment = run.session.moment
        assert moment.secrecy.hides_conclusions
        assert moment.secrecy.hides_terms
        run.next()


def test_the_sentence_tells_that_a_follower_rejects_the_own_command_and_then_catches_up() -> None:
    run = step_of("replicating-a-command", "all-the-same-in-the-end")
    run.solve(run.current.step)
    session = run.session
    told = session.milestones.told_between(session.branch, 0, session.count)
    last = [(session.branch[one.number].part, one.kind) for one in told[-2:]]
    assert last == [(4, Topic.REPAIR), (4, Topic.CATCH_UP)]


def test_no_headline_of_the_first_lesson_names_a_term_or_a_property() -> None:
    run = LessonRun(read_file(find_lesson("why-agree")))
    for step in run.lesson.steps:
        run.solve(step)
        violations = run.session.violations
        words = ["term", *(one.property.title for one in violations)]
        for count in range(1, run.session.count + 1):
            moment = moment_after(run.session.moment, count)
            sentence = without_terms(moment_headline(moment, violations), moment).sentence
            assert not any(word in sentence for word in words), sentence
        run.next()


def test_the_consistency_check_fails_for_a_follower_that_lacks_entries() -> None:
    run = step_of("replicating-a-command", "all-the-same-in-the-end")
    assert holds(run, "leader == S2 and S4.last_log_index == 1")
    (request,) = (
        one.message for one in run.session.moment.state.flights.values() if one.target == 4
    )
    assert [entry.index for entry in request.entries] == [4]
    run.solve(run.current.step)
    assert holds(run, "S4.last_log_index == 4")
