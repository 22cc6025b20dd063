"""The exercises are complete, and the student's file contains true examples."""

import ast
import doctest
import inspect

import pytest

from raftviz.core.reference import rulebook
from raftviz.core.sim.message_rules import MESSAGE_RULES, correct_rule
from raftviz.teaching.write_raft.exercises import EXERCISES, Exercise
from raftviz.teaching.write_raft.rule_file import find_rules
from raftviz.teaching.write_raft.starting_code import (
    starting_file,
    starting_function,
    with_starting_code,
)

each_exercise = pytest.mark.parametrize(
    "exercise", EXERCISES.values(), ids=lambda exercise: exercise.rule
)


@each_exercise
def test_the_task_explains_each_parameter(exercise: Exercise) -> None:
    for name in inspect.signature(correct_rule(exercise.rule)).parameters:
        assert name in exercise.task.replace(".", " ").split()


@each_exercise
def test_the_examples_of_each_exercise_pass_as_doctests(exercise: Exercise) -> None:
    space: dict[str, object] = {}
    exec(compile(starting_file("raft.py"), "raft.py", "exec"), space)
    (test,) = doctest.DocTestFinder().find(space[exercise.rule], globs=space)
    test.globs[exercise.rule] = correct_rule(exercise.rule)
    assert doctest.DocTestRunner().run(test) == (0, len(test.examples))
    assert test.examples


@each_exercise
def test_the_examples_name_each_field_of_a_message_or_server(exercise: Exercise) -> None:
    for code in (exercise.preparation, *exercise.examples):
        for call in ast.walk(ast.parse(code)):
            if isinstance(call, ast.Call) and isinstance(call.func, ast.Name):
                has_fields = call.func.id not in (
                    exercise.rule,
                    "Configuration",
                    "Log",
                    "frozenset",
                )
                assert not (has_fields and call.args), ast.unparse(call)


@pytest.mark.parametrize("name", ["my raft.py", 'a"""b.py', "a\\b.py", "a\nb.py", "{a}.py"])
def test_the_starting_file_is_valid_python_for_any_file_name(name: str) -> None:
    assert len(find_rules(starting_file(name), name)) == len(EXERCISES)


@each_exercise
def test_each_exercise_has_lines_of_figure_2(exercise: Exercise) -> None:
    assert exercise.lines
    assert set(exercise.lines) <= rulebook.RULES.keys()


@each_exercise
def test_the_starting_file_keeps_the_hint_back(exercise: Exercise) -> None:
    assert exercise.hint
    assert exercise.hint not in " ".join(starting_file("raft.py").split())


@each_exercise
def test_a_starting_function_shows_only_one_call(exercise: Exercise) -> None:
    assert starting_function(exercise).count(">>>") == 1


def test_a_file_with_the_twelve_older_functions_gets_a_missing_one_on_request() -> None:
    older = [rule for rule in EXERCISES if rule not in MESSAGE_RULES]
    text = "\n".join(starting_function(EXERCISES[rule]) for rule in older)
    extended = with_starting_code(text, "restarts_election_timer")
    found = [rule.name for rule in find_rules(extended, "raft.py")]
    assert found == [*older, "restarts_election_timer"]
