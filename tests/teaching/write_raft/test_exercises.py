"""The exercises are complete, and the student's file contains true examples."""

import ast
import doctest
import inspect

import pytest

from raftviz.core.sim.message_rules import correct_rule
from raftviz.teaching.write_raft.exercises import EXERCISES, Exercise
from raftviz.teaching.write_raft.rule_file import find_rules
from raftviz.teaching.write_raft.starting_code import starting_file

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
                has_fields = call.func.id not in (exercise.rule, "Configuration", "Log")
                assert not (has_fields and call.args), ast.unparse(call)


@pytest.mark.parametrize("name", ["my raft.py", 'a"""b.py', "a\\b.py", "a\nb.py", "{a}.py"])
def test_the_starting_file_is_valid_python_for_any_file_name(name: str) -> None:
    assert len(find_rules(starting_file(name), name)) == len(EXERCISES)
