"""Functions as a student would write them, and the text of a student's file that contains one."""

import inspect
from collections.abc import Callable
from typing import Any, TypeVar

import attrs

from raftviz.teaching.write_raft.own_rule import CallClock, OwnRule
from raftviz.teaching.write_raft.rule_file import load_rule
from raftviz.tools.search.run_plan import ANY_PROPERTY, NO_VARIANT, SearchGoal

FILE = "my_raft.py"
"""The name of the student's file in tests."""

Function = TypeVar("Function", bound=Callable[..., Any])


@attrs.frozen
class StudentCode:
    """A function that a student could write for a rule. Its name says what is special about it."""

    rule: str
    function: Callable[..., Any]

    @property
    def name(self) -> str:
        return self.function.__name__

    @property
    def text(self) -> str:
        """The text of a file in which this function has the name of the rule."""
        source = inspect.getsource(self.function)
        return source[source.index("def ") :].replace(f"def {self.name}(", f"def {self.rule}(")

    def goal(self) -> SearchGoal:
        """Return the goal of a search in which this function replaces the rule."""
        function = load_rule(self.text, FILE, self.rule, 1)
        rule = OwnRule(self.rule, 1, function, FILE, CallClock())
        return SearchGoal(NO_VARIANT, ANY_PROPERTY, {self.rule: rule})


def for_rule(rule: str, collected: list[StudentCode]) -> Callable[[Function], Function]:
    """Add the decorated function to ``collected``."""

    def collect(function: Function) -> Function:
        collected.append(StudentCode(rule, function))
        return function

    return collect
