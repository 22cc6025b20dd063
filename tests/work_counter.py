"""Counts the work of a call, so that tests of speed do not depend on the machine.

Python's tracing does not see inside a regular expression. So each use of a pattern is repeated with
a simple backtracking matcher, which tries the same alternatives in the same order and counts them.
"""

import re
import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from itertools import islice
from re import _compiler, _parser
from types import FrameType
from typing import Any

import pytest
import regex


class StepCounter:
    """Counts lines of code, calls and returns."""

    def __init__(self) -> None:
        self.steps = 0

    @contextmanager
    def counting(self) -> Iterator[None]:
        before = sys.gettrace()
        sys.settrace(self._count)
        try:
            yield
        finally:
            sys.settrace(before)

    def _count(self, _frame: FrameType, _event: str, _: Any) -> Any:
        self.steps += 1
        return self._count


def work_of(call: Callable[[], object]) -> int:
    """Return the steps of a call, including the comparisons in the regular expressions of raftviz."""
    call()  # Imports and caches cause work only in the first call.
    counter, uses = StepCounter(), []

    def compile_recorded(compile_pattern: Any, pattern: Any, flags: int = 0) -> Any:
        if isinstance(pattern, _RecordedPattern):
            return pattern
        return _RecordedPattern(compile_pattern(pattern, flags), uses)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(re, "_compile", partial(compile_recorded, re._compile))
        patch.setattr(regex, "compile", partial(compile_recorded, regex.compile))
        for module in [
            module for name, module in sys.modules.items() if name.startswith("raftviz.")
        ]:
            for name, value in list(vars(module).items()):
                if isinstance(value, re.Pattern):
                    patch.setattr(module, name, _RecordedPattern(value, uses))
        with counter.counting():
            call()
    return counter.steps + sum(_comparisons(*use) for use in uses)


class _RecordedPattern:
    """A pattern that notes the texts to which it is applied."""

    def __init__(self, pattern: re.Pattern, uses: list) -> None:
        self._pattern, self._uses = pattern, uses

    def __getattr__(self, name: str) -> Any:
        value = getattr(self._pattern, name)
        return partial(self._use, name) if callable(value) else value

    def _use(self, method: str, *args: Any, **options: Any) -> Any:
        text, *bounds = args[1:2] if method in ("sub", "subn") else args
        if isinstance(text, str):
            start = bounds[0] if bounds and method != "split" else 0
            self._uses.append((self._pattern, method, text, start))
        return getattr(self._pattern, method)(*args, **options)


def _comparisons(pattern: re.Pattern, method: str, text: str, at: int) -> int:
    # The module regex has more flags, and accepts names of groups without the P.
    flags = pattern.flags & (re.ASCII | re.DOTALL | re.IGNORECASE | re.MULTILINE | re.VERBOSE)
    tree = _parser.parse(re.sub(r"\(\?<(?=\w)", "(?P<", pattern.pattern), flags)
    matcher = _Matcher(tree.state, text)
    while at <= len(text):
        ends = matcher.ends(tree.data, at)
        end = next((end for end in ends if method != "fullmatch" or end == len(text)), None)
        if method in ("match", "fullmatch") or (method == "search" and end is not None):
            break
        at = max(at + 1, end or 0)
    return matcher.comparisons


class _Matcher:
    """Yields the positions at which a part of a pattern can end, in the order of backtracking."""

    def __init__(self, state: Any, text: str) -> None:
        self.comparisons = 0
        self._state, self._text = state, text
        self._groups: dict[int, str] = {}
        self._compiled: dict[int, re.Pattern] = {}

    def ends(self, items: Any, at: int, index: int = 0) -> Iterator[int]:
        if index == len(items):
            yield at
            return
        for end in self._ends_of_item(items[index], at):
            yield from self.ends(items, end, index + 1)

    def _ends_of_item(self, item: Any, at: int) -> Iterator[int]:
        match item[0].name, item[1]:
            case "BRANCH", (_, branches):
                for branch in branches:
                    yield from self.ends(branch.data, at)
            case "SUBPATTERN", (group, _, _, body):
                for end in self.ends(body.data, at):
                    self._groups[group] = self._text[at:end]
                    yield end
            case "MAX_REPEAT" | "MIN_REPEAT" as kind, repeat:
                yield from self._repeat(repeat, at, lazy=kind == "MIN_REPEAT")
            case "POSSESSIVE_REPEAT", repeat:
                yield from islice(self._repeat(repeat, at, lazy=False), 1)
            case "ATOMIC_GROUP", body:
                yield from islice(self.ends(body.data, at), 1)
            case "ASSERT" | "ASSERT_NOT" as kind, (1, body):
                if (next(self.ends(body.data, at), None) is None) == (kind == "ASSERT_NOT"):
                    yield at
            case _:
                yield from self._compare(item, at)

    def _compare(self, item: Any, at: int) -> Iterator[int]:
        self.comparisons += 1
        if item[0].name == "GROUPREF":
            if self._text.startswith(group := self._groups.get(item[1], ""), at):
                yield at + len(group)
            return
        if id(item) not in self._compiled:
            self._compiled[id(item)] = _compiler.compile(_parser.SubPattern(self._state, [item]))
        if found := self._compiled[id(item)].match(self._text, at):
            yield found.end()

    def _repeat(self, repeat: Any, start: int, *, lazy: bool) -> Iterator[int]:
        least, most, body = repeat
        if lazy and not least:
            yield start
        stack = [(start, self.ends(body.data, start))]
        while stack:
            at, following = stack[-1]
            end = next(following, None) if len(stack) <= most else None
            if end is None:
                stack.pop()
                if not lazy and len(stack) >= least:
                    yield at
            elif end > at or len(stack) <= least:
                if lazy and len(stack) >= least:
                    yield end
                stack.append((end, self.ends(body.data, end)))
