"""Lessons in which each student must find one of several bugs."""

from collections import Counter

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.raft.cluster import Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.reasons import (
    LEADER_COMMITS,
    REFUSE_VOTE_ALREADY_VOTED,
    WIN_ELECTION,
    Reason,
)
from raftviz.raft.rules import RULES
from raftviz.raft.server import Persistent, Server
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.checker import NEEDS_NO_BUG, check_lesson
from raftviz.teaching.lessons.library.catalog import LessonFile
from raftviz.teaching.lessons.library.source import read_bytes
from raftviz.teaching.lessons.model.step_needs import suspect_rules
from raftviz.teaching.lessons.parsing.bug_evidence import EVIDENCE
from raftviz.teaching.lessons.parsing.bug_questions import WRONG_REPAIRS, rule_options
from raftviz.teaching.lessons.parsing.parser import decode_lesson, read_lesson
from raftviz.teaching.lessons.running.hidden_variants import (
    draw_number,
    explained_variants,
    hidden_variants,
)
from raftviz.teaching.lessons.running.runner import LessonRun
from tests.core.explain.answer_texts import answer_lines, event_page
from tests.course import shipped_lessons
from tests.teaching.lessons.sample_hunts import (
    BUGS,
    HEAD,
    QUESTIONS,
    TASK,
    explained_bugs,
    hunt,
)


def solved(draw: int = 0) -> LessonRun:
    """Return a hunt with all steps completed."""
    run = LessonRun(hunt(draw))
    for step in run.lesson.steps:
        for _ in run.solving(step):
            pass
        run.next()
    return run


SHIPPED = [found for found in shipped_lessons() if found.lesson and found.lesson.candidates]


class TestDraws:
    def test_the_number_of_the_draw_determines_the_bug(self) -> None:
        assert [hunt(draw).hidden_variant for draw in range(3)] == [*BUGS, BUGS[0]]

    def test_the_same_student_always_gets_the_same_bug(self) -> None:
        lesson = hunt()
        assert draw_number("Ada", lesson) == draw_number("Ada", lesson)
        drawn = {hunt(draw_number(f"student {n}", lesson)).hidden_variant for n in range(20)}
        assert drawn == {*BUGS}

    def test_a_student_who_has_found_a_bug_gets_another_one(self) -> None:
        lesson, found = hunt(), list[str]()
        for _ in BUGS:
            found.append(hunt(draw_number("Ada", lesson, found)).hidden_variant)
        assert {*found} == {*BUGS}
        assert hunt(draw_number("Ada", lesson, found)).hidden_variant == found[0]

    def test_guided_lessons_and_challenges_explain_bugs(self) -> None:
        explained = explained_variants(found.lesson for found in shipped_lessons())
        assert {"no_sessions", "last_index_off_by_one", "votes_counted_not_set"} <= explained
        assert explained_variants([hunt()]) == frozenset()

    def test_a_student_gets_a_bug_even_if_all_bugs_are_explained(self) -> None:
        assert draw_number("Ada", hunt(), explained=BUGS) == draw_number("Ada", hunt())

    @pytest.mark.slow
    @pytest.mark.parametrize("file", SHIPPED, ids=[file.name for file in SHIPPED])
    def test_every_student_gets_the_unexplained_bugs_first(self, file: LessonFile) -> None:
        assert file.lesson is not None
        bugs = file.lesson.candidates
        unexplained = {*bugs} - explained_bugs()
        assert unexplained
        first = Counter[str]()
        for student in range(200):
            found: list[str] = []
            for _ in bugs:
                found.append(
                    bugs[draw_number(f"student {student}", file.lesson, found, explained_bugs())]
                )
            assert {*found[: len(unexplained)]} == unexplained
            assert {*found} == {*bugs}
            first[found[0]] += 1
        assert all(first[bug] > 140 / len(unexplained) for bug in unexplained)


class TestFile:
    def test_hints_and_solutions_can_apply_to_only_some_of_the_bugs(self) -> None:
        assert [hint.text for hint in hunt(0).steps[0].hints] == ["Wait."]
        assert [hint.text for hint in hunt(1).steps[0].hints] == ["Crash S2."]

    def test_a_paragraph_can_apply_to_only_some_of_the_bugs(self) -> None:
        body = "\n# A\n\nAll.\n\n```{paragraph} if vote_not_persisted\nDisk.\n```\n"
        texts = [hunt(draw, body).steps[0].blocks[0].text for draw in range(2)]
        assert texts == ["All.", "All.\n\nDisk."]

    @pytest.mark.parametrize(
        ("head", "body", "message"),
        [
            ("variant: hidden", TASK, "followed by bug names"),
            ("variant: vote_reset_in_term", TASK, "expected “hidden”"),
            ("variant: hidden vote_reset_in_trm", TASK, "Did you mean “vote_reset_in_term”"),
            ("minutes: 5", "\n# A\n\n```{compare}\n```\n", "variant: hidden"),
            ("minutes: 5", "\n# A\n\n```{predict} W?\nanswers: rules\n```\n", "variant: hidden"),
        ],
    )
    def test_invalid_bug_hunts_are_reported(self, head: str, body: str, message: str) -> None:
        text = HEAD.replace("variant: hidden vote_reset_in_term vote_not_persisted", head) + body
        with pytest.raises(ScriptError, match=message):
            read_lesson(text, "hunt")

    @pytest.mark.parametrize(
        ("old", "new", "message"),
        [
            ("answers: rules", "answers: rule", "“rules”, “code” or “bare code”"),
            ("answers: rules", "answers: rules\nwithin: 1 s", "can only have one other line"),
            ("answers: rules", "answers: repairs", "mark exactly one"),
            ("answers: rules", "answers: repairs\nwithin: 1 s", "apart from its answers"),
            ("{hint} if vote_not_persisted", "{hint} if no_sessions", "isn't listed"),
            ("{hint} if vote_not_persisted", "{paragraph} if disk", "only be followed by “if”"),
        ],
    )
    def test_wrong_directives_are_reported(self, old: str, new: str, message: str) -> None:
        with pytest.raises(ScriptError, match=message):
            hunt(body=(TASK + QUESTIONS).replace(old, new))


class TestChecker:
    def check(self, body: str) -> str:
        found = check_lesson(
            lambda seed, draw=0: read_lesson(HEAD + body, "hunt", seed=seed, draw=draw), {"hunt"}
        )
        return " ".join(fault.sentence for fault in found)

    @pytest.mark.slow
    def test_the_lesson_checker_tries_the_solution_for_each_bug(self) -> None:
        assert self.check(TASK + QUESTIONS) == ""
        without = TASK.replace("crash S2\nrestart S2\n", "")
        assert "vote_not_persisted" in self.check(without)

    @pytest.mark.slow
    def test_a_task_that_can_be_completed_without_the_bug_is_reported(self) -> None:
        easy = TASK.replace("violated(election_safety)", "leaders == 1")
        assert NEEDS_NO_BUG in self.check(easy)


class TestRun:
    def test_a_restart_of_the_step_keeps_the_opened_hints(self) -> None:
        run = LessonRun(hunt())
        run.current.hints = 1
        run.reset()
        assert run.current.hints == 1

    def test_the_suspect_rules_do_not_reveal_the_bug(self) -> None:
        assert suspect_rules(hunt(0), 0) == suspect_rules(hunt(1), 0) != []

    def test_a_wrong_accusation_names_the_event_that_the_run_lacks(self) -> None:
        accused = rule_options(BUGS, BUGS[0], 1)[1]
        assert [EVIDENCE[bug] in accused.because for bug in BUGS] == [False, True]
        assert "program" not in accused.because  # The run may never have tested the rule.

    def test_the_bug_is_hidden_until_the_student_has_repaired_it(self) -> None:
        run = LessonRun(hunt())
        for step in run.lesson.steps:
            for _ in run.solving(step):
                is_repaired = len(run.current.answers) == len(QUESTIONS.split("answers:")) - 1
                hidden = hidden_variants(run.lesson, run.steps)
                assert hidden == (frozenset() if is_repaired else {BUGS[0]})
            run.next()

    def test_a_question_offers_at_least_three_rules(self) -> None:
        for draw in range(len(BUGS)):
            question, _ = hunt(draw).steps[1].predictions
            assert len({option.text for option in question.options}) == 3

    def test_each_bug_brings_the_rule_that_is_easily_confused_with_it(self) -> None:
        bugs = ("corrupt_state_ignored", "stale_term_accepted")
        first, second = ([option.text for option in rule_options(bugs, bug, 1)] for bug in bugs)
        assert first == second
        assert len({*first}) == 4

    def test_an_answer_about_the_bug_keeps_the_event_that_the_student_has_found(self) -> None:
        run = LessonRun(hunt())
        run.go(1)
        session = run.session
        session.step_back()
        found = session.cursor
        assert run.questions.answer(0).is_revealed
        assert session.cursor == found

    def test_each_question_has_one_correct_answer(self) -> None:
        answers = solved().current.answers.values()
        assert [answer.is_right for answer in answers] == [True, True]


def causes_in_hunt(bug: str, reason: Reason, server: int) -> str:
    """Return the causes of a server's events with this reason, after the solution of a hunt."""
    found = next(
        lesson_file
        for lesson_file in SHIPPED
        if lesson_file.lesson and bug in lesson_file.lesson.candidates
    )
    draw = found.lesson.candidates.index(bug) if found.lesson else 0
    run = LessonRun(decode_lesson(read_bytes(found.path), "hunt", draw=draw))
    for step in run.lesson.steps[:2]:
        for _ in run.solving(step):
            pass
        run.next()
    branch = run.session.branch
    index = CausalityIndex(run.session.history, branch)
    index.extend()
    return " ".join(
        line
        for number, record in enumerate(branch.records())
        if record.part == server and any(because.reason is reason for because in record.because)
        for line in answer_lines(event_page(index, number))
    )


class TestExplanationsDuringAHunt:
    """The explanations of events are true, even if a hidden bug caused the event."""

    def test_a_late_vote_is_from_its_own_term(self) -> None:
        causes = causes_in_hunt("stale_response_accepted", WIN_ELECTION, 1)
        assert "S2's vote was from an earlier term (2)" in causes

    def test_a_follower_acknowledges_only_entries_that_it_has_confirmed(self) -> None:
        causes = causes_in_hunt("match_is_current_len", LEADER_COMMITS, 1)
        assert "S1 stored entry 4" in causes
        assert "S2 stored entry 4" not in causes
        assert "wrongly" not in causes

    def test_an_old_vote_does_not_belong_to_the_new_term(self) -> None:
        causes = causes_in_hunt("vote_never_reset", REFUSE_VOTE_ALREADY_VOTED, 2)
        assert "had already voted for S1" in causes
        assert "voted for S1 in term" not in causes


ONE_COMMAND, _ = Options().blank.apply(Command("x=1", client=1, serial=1))

ARGUMENTS = {
    "timer_after_vote_request": (True,),
    "vote_request_recipients": ((2, 3), frozenset[int]()),
    "last_log": (Log.of_terms(1),),
    "accepts_term": (1, 1),
    "log_is_up_to_date": (Log.of_terms(2), 2, 1),
    "merge_entries": (Log.of_terms(1), (Entry(1, 2),)),
    "leader_commit_index": (Log.of_terms(2, 3), 1, 3, 0),
    "commit_index_from": (AppendEntriesRequest(1, 1, 0, 0, (), 5), Log(), 0),
    "match_index_after_success": (
        Server(1),
        0,
        AppendEntriesResponse(1, success=True, match_index=2),
    ),
    "execute": (ONE_COMMAND, Command("x=2", client=2, serial=1)),
    "may_answer": (2, 1),
    "applied_after_failure": (3, 4),
    "accepts_leader": (1, 1),
    "entry_term": (1, Command("x=1")),
    "entries_match": (Log.of_terms(1), 2, 1),
    "recovered": (Persistent(),),
}
"""Arguments for which a wrong repair returns a wrong result, by rule."""


@pytest.mark.parametrize("rule", WRONG_REPAIRS)
def test_a_wrong_repair_gives_a_wrong_result(rule: str) -> None:
    arguments = ARGUMENTS[rule]
    assert WRONG_REPAIRS[rule](*arguments) != getattr(RULES, rule)(*arguments)


@pytest.mark.slow
@pytest.mark.parametrize("found", SHIPPED, ids=[found.name for found in SHIPPED])
def test_each_shipped_hunt_offers_three_versions_of_the_code(found: LessonFile) -> None:
    path = found.path
    first = decode_lesson(read_bytes(path), "hunt")
    for draw in range(len(first.candidates)):
        lesson = decode_lesson(read_bytes(path), "hunt", draw=draw)
        questions = [question for step in lesson.steps for question in step.predictions]
        (code,) = (question for question in questions if question.about_bug == "code")
        assert len({option.text for option in code.options}) == 3
        assert not any(lesson.hidden_variant in option.text for option in code.options)
        if b"answers: bare code" in read_bytes(path):
            assert not any(option.text.startswith("#") for option in code.options)
            continue
        # Students who do not know Python can choose between the comments.
        comments = {option.text.splitlines()[0] for option in code.options}
        assert len(comments) == 3
        assert all(comment.startswith("# ") for comment in comments)
