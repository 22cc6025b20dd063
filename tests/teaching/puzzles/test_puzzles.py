"""The answer to a puzzle is that of the real algorithm, and puzzles vary and get harder."""

import pytest

from raftviz.core.analysis.clusters import position_at
from raftviz.core.analysis.position import entries_in, has
from raftviz.core.sim.actions import types as acts
from raftviz.raft.addresses import names
from raftviz.teaching.lessons.exercises.puzzles import example_lesson_of, puzzle_lesson, puzzle_step
from raftviz.teaching.lessons.final_test.question import START, lesson_text
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.practice.puzzle_results import used_moves
from raftviz.teaching.puzzles.histories import shape_of
from raftviz.teaching.puzzles.kinds import LEVELS, LOSE, OCCUR, PUZZLES, SAFE, WINNERS, level_after
from raftviz.teaching.puzzles.move_count import count_moves
from raftviz.teaching.puzzles.puzzle import draw_puzzle


def solved(text: str) -> LessonRun:
    run = LessonRun(read_lesson(text, "puzzle"))
    run.solve(run.current.step)
    assert run.current.is_done
    return run


@pytest.mark.slow
@pytest.mark.parametrize("number", [1, 2])
@pytest.mark.parametrize("level", LEVELS)
class TestOnTheWhiteboard:
    @pytest.mark.long
    @pytest.mark.parametrize("topic", PUZZLES)
    def test_the_servers_have_the_logs_of_the_puzzle(self, topic, level, number):
        puzzle = draw_puzzle(topic, number, level)
        run = LessonRun(read_lesson(puzzle_lesson(puzzle), "puzzle"))
        assert position_at(run.session.moment)[0].logs == puzzle.position.logs

    @pytest.mark.long
    @pytest.mark.parametrize("topic", [WINNERS, SAFE, OCCUR])
    def test_the_correct_answer_is_that_of_the_key(self, topic, level, number):
        puzzle = draw_puzzle(topic, number, level)
        run = solved(lesson_text("Test", []) + puzzle_step(puzzle, "Question", START))
        (marks,) = (int(answer.correct.value) for answer in run.current.answers.values())
        in_words = {
            WINNERS: names([at + 1 for at in range(5) if marks >> at & 1]),
            SAFE: f"up to index {marks.bit_count()}",
            OCCUR: "no" if marks else "yes",
        }
        assert puzzle.answer == in_words[topic]

    def test_the_demonstration_elects_the_server_of_the_reason(self, level, number):
        puzzle = draw_puzzle(WINNERS, number, level)
        end, _ = position_at(solved(puzzle_lesson(puzzle)).session.moment)
        assert end.leaders == {puzzle.server}

    def test_the_demonstration_leaves_only_the_safe_entries(self, level, number):
        puzzle = draw_puzzle(SAFE, number, level)
        end, _ = position_at(solved(puzzle_lesson(puzzle)).session.moment)
        entries = entries_in([puzzle.position.logs[puzzle.server]])
        left = sum(any(has(log, entry) for log in end.logs.values()) for entry in entries)
        assert puzzle.answer == f"up to index {left}"

    def test_the_solution_loses_the_entry_in_the_given_moves(self, level, number):
        puzzle = draw_puzzle(LOSE, number, level)
        assert used_moves(solved(puzzle_lesson(puzzle))) == len(puzzle.solution)


@pytest.mark.slow
@pytest.mark.parametrize("level", LEVELS)
def test_the_example_builds_possible_logs(level):
    puzzles = [draw_puzzle(OCCUR, number, level) for number in range(6)]
    possible = [puzzle for puzzle in puzzles if puzzle.can_occur]
    assert possible
    for puzzle in possible:
        end, _ = position_at(solved(example_lesson_of(puzzle)).session.moment)
        assert end.logs == puzzle.position.logs


@pytest.mark.slow
def test_a_demonstration_can_need_two_leaders():
    assert len(draw_puzzle(SAFE, 281, 3).loss) == 2
    TestOnTheWhiteboard().test_the_demonstration_leaves_only_the_safe_entries(3, 281)


@pytest.mark.long
@pytest.mark.parametrize("topic", PUZZLES)
def test_no_shape_returns_within_eight_puzzles(topic):
    shapes = [shape_of(draw_puzzle(topic, number, 1).position.logs) for number in range(40)]
    assert not any(shape in shapes[at + 1 : at + 8] for at, shape in enumerate(shapes))


@pytest.mark.parametrize(
    ("results", "level"), [("", 1), ("-+", 1), ("++", 2), ("+-+", 1), ("++++++", 3), ("++++-", 2)]
)
def test_the_level_follows_the_results(results, level):
    assert level_after(result == "+" for result in results) == level


def test_the_clicks_of_one_move_count_once():
    votes, copies = ([kind(1, (2,)), kind(1, (3,))] for kind in (acts.ReachVoters, acts.Copy))
    assert count_moves([acts.Elect(1), *votes, *copies, acts.Request("y=1", 1), *copies]) == 4
