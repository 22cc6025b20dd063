"""Call a student's rule, and detect mistakes that have nothing to do with Raft.

A rule must return a value of the right type, or one that means the same as Raft's. It must not change its arguments, or remember anything
between two calls. Otherwise, the simulation would not be repeatable.

The student's code can also block or end its process in any way. These guards find the line that did it:

- A thread measures each call. If a call takes too long, the thread reports the current line and ends the
  process.
- Some calculations, such as ``9 ** 9 ** 9``, even stop this thread. Then the module ``faulthandler``, which
  needs no Python code, writes the current lines to a pipe and ends the process. If Python crashes, it also
  writes them. The other process passes this text to ``line_of_crash``.
"""

import faulthandler
import os
import pickle
import re
import sys
import threading
import time
from collections.abc import Callable
from types import FrameType, UnionType
from typing import Any, get_args, get_origin, get_type_hints

from raftviz.core.sim.message_rules import correct_rule
from raftviz.raft.log import Log
from raftviz.system.platforms.processes import (
    disable_crash_reports,
    limit_memory,
    limit_processor_time,
)
from raftviz.teaching.write_raft.rule_file import RuleError, error_in_file

_FIRST_CALLS, _LATER_CALLS = 200, 16
"""The first 200 calls of a student's function are checked completely. After that, only every 16th
call is checked, because the check takes time.
"""

_REMEMBERED = 400
"""How many results of a student's function are stored. If a later call has the same arguments, its
result must be the same.
"""

_SLOW_MS = 1
"""The maximum average time of a call in ms. Correct rules need a few microseconds."""

_SLOW_AFTER_S = 3.0
"""The time in seconds that all calls can take together before their average counts."""

_WORDS = {
    bool: "True or False",
    int: "an integer",
    type(None): "None",
    Log: "a Log whose terms are numbers",
}

_LAST_ENTRIES = 32
"""The number of entries that are checked in each log that a rule returns."""


class CallClock:
    """Measures the calls of a student's code."""

    def __init__(self) -> None:
        self.current = 0
        """The number of the current call, or 0 between calls."""
        self.calls = 0
        self.total_s = 0.0
        self.latest: tuple[str, tuple[Any, ...]] | None = None
        """The rule and the arguments of the latest call."""
        self._began_s = 0.0

    def begin(self) -> None:
        """Begin to measure a call."""
        self.calls += 1
        self.current = self.calls
        self._began_s = time.monotonic()

    def end(self) -> None:
        """End the measurement of a call."""
        self.current = 0
        self.total_s += time.monotonic() - self._began_s

    @property
    def average_ms(self) -> float:
        """The average time of a call in ms, or 0 as long as all calls together took little time."""
        return 1000 * self.total_s / self.calls if self.total_s > _SLOW_AFTER_S else 0.0


class OwnRule:
    """A function that a student wrote.

    If a call shows a mistake in this function, it raises RuleError.
    """

    def __init__(
        self, name: str, line: int, function: Callable[..., Any], file_name: str, clock: CallClock
    ) -> None:
        self.name = name
        self.line = line
        self._clock = clock
        self._function, self._file_name = function, file_name
        self._expected = get_type_hints(correct_rule(name))["return"]
        self._calls = 0
        self._results: dict[bytes, Any] = {}

    def __call__(self, *arguments: Any) -> Any:
        """Call the student's function, check the call, and return the result."""
        self._calls += 1
        if self._calls > _FIRST_CALLS and self._calls % _LATER_CALLS:
            return self._call(arguments)
        packed = pickle.dumps(arguments)
        before = pickle.loads(packed)
        result = self._call(arguments)
        if arguments != before:
            self._clock.latest = self.name, before
            raise RuleError(
                f"{self.name} modifies its arguments. Return a new value instead", self.line
            )
        if len(self._results) < _REMEMBERED:
            self._results.setdefault(packed, result)
        if self._call(arguments) != result or self._results.get(packed, result) != result:
            raise RuleError(f"{self.name} {NOT_REPEATABLE}", self.line)
        return result

    def _call(self, arguments: tuple[Any, ...]) -> Any:
        self._clock.latest = self.name, arguments
        self._clock.begin()
        try:
            result = self._typed(self._function(*arguments), arguments)
            wrong = "" if _has_type(result, self._expected) else _type_error(result, self._expected)
        except BaseException as error:  # noqa: BLE001 - a student's code can raise anything
            raise error_in_file(error, self._file_name, self.line) from None
        finally:
            self._clock.end()
        if wrong:
            raise RuleError(f"{self.name} {wrong}", self.line)
        if self._clock.average_ms > _SLOW_MS:
            average = f"{self._clock.average_ms:.0f} ms"
            raise RuleError(f"{self.name} is too slow: each call takes {average}", self.line)
        return result

    def _typed(self, result: Any, arguments: tuple[Any, ...]) -> Any:
        """Return a result in the rule's own type, such as a tuple for a list.

        A value such as None or 2.0 only counts if it means the same as Raft's result. Otherwise, the
        student learns more from the error about its type than from an attack.
        """
        if get_origin(self._expected) is tuple and isinstance(result, list | tuple):
            result = tuple(result)  # Another process can't load a student's named tuple.
        if _has_type(result, self._expected):
            return result
        correct = correct_rule(self.name)(*arguments)
        meaning = bool(result) if self._expected is bool else result
        return correct if meaning == correct else result


NOT_REPEATABLE = "returned different results for the same arguments. Its result must depend only on its arguments"
"""The end of an error message about a rule that, for example, uses random numbers."""


def _has_type(result: object, expected: Any) -> bool:
    """Return whether a result has the type of an annotation, such as ``int | None``."""
    origin, inner = get_origin(expected), get_args(expected)
    if origin is UnionType:
        return any(_has_type(result, kind) for kind in inner)
    if origin is tuple:
        if not isinstance(result, tuple):
            return False
        if inner[-1] is Ellipsis:
            return all(_has_type(item, inner[0]) for item in result)
        return len(result) == len(inner) and all(map(_has_type, result, inner))
    if origin is frozenset:
        return isinstance(result, frozenset) and all(_has_type(item, inner[0]) for item in result)
    # In Python, True is also an int, but no rule returns True as a number.
    return type(result) is expected and (not isinstance(result, Log) or _has_terms(result))


def _has_terms(log: Log) -> bool:
    """Return whether the terms at the end of a log are numbers.

    A student's rule can create entries with any values.
    """
    last = log.last_index
    return all(type(entry.term) is int for entry in log.slice(last - _LAST_ENTRIES, last))


def _type_error(result: object, expected: Any) -> str:
    """Return an error message that says which type a rule must return, and what it returned."""
    told = f"should return {_type_words(expected)}, but it returned {_short(result)}"
    # A function that ends without "return" returns None.
    return f"{told}. Did you forget a “return”?" if result is None else told


def _type_words(expected: Any) -> str:
    inner = get_args(expected)
    if get_origin(expected) is UnionType:
        return " or ".join(map(_type_words, inner))
    if get_origin(expected) in (tuple, frozenset):
        return str(expected)
    return _WORDS.get(expected) or f"a {expected.__name__}"


def _short(result: object) -> str:
    try:
        told = repr(result)
    except BaseException:  # noqa: BLE001 - the object can belong to the student's code
        told = f"a {type(result).__name__}"
    return told if len(told) <= 60 else f"{told[:57]}…"


MEMORY = 1 << 30
"""The memory that the process can use, in bytes."""

BLOCKED_S = 3.0
"""If the thread that measures the calls cannot run for this number of seconds, the process ends.

This is the default value.
"""

_ORPHAN_S = 10.0
"""The processor time in seconds after which a blocked process ends, if its parent no longer ends it."""

_LOOK_S = 0.05


def protect_process(
    file_name: str,
    clock: CallClock,
    limit_s: float,
    report: Callable[[int], object],
    pipe: int | None = None,
    blocked_s: float = BLOCKED_S,
) -> None:
    """Limit the memory of this process and the time of each call, and discard printed text.

    Call this function in the main thread. If a call takes longer than ``limit_s`` seconds, ``report``
    receives the current line in the student's file. Then the process ends. It also ends if the thread
    that measures the calls cannot run for ``blocked_s`` seconds.

    ``pipe`` is the file descriptor to which ``faulthandler`` writes. Without a pipe, the other process must
    notice itself that this process is blocked.
    """
    _discard_output()
    limit_memory(MEMORY)
    disable_crash_reports()
    student = threading.get_ident()

    def guard() -> None:
        """If a call takes too long, report its current line and end the process.

        Measure the processor time. Otherwise, a call could seem slow only because the computer was busy with
        other processes. A call that only waits uses no processor time, so it can take five times as long.
        """
        call, taken_s = 0, 0.0
        while taken_s < limit_s:
            if pipe is None:
                limit_processor_time(_ORPHAN_S)
            else:
                faulthandler.dump_traceback_later(blocked_s, exit=True, file=pipe)
            began_s = time.process_time()
            time.sleep(_LOOK_S)
            if clock.current and clock.current == call:
                taken_s += max(time.process_time() - began_s, _LOOK_S / 5)
            else:
                call, taken_s = clock.current, 0.0
        frame = sys._current_frames().get(student)  # noqa: SLF001 - the only way to find the line
        report(_line_in_file(frame, file_name))
        os._exit(1)

    threading.Thread(target=guard, daemon=True).start()


def _discard_output() -> None:
    """Discard what the student's code prints, because it can print in each of thousands of runs."""
    nowhere = os.open(os.devnull, os.O_WRONLY)
    for output in (1, 2):
        os.dup2(nowhere, output)
    # On Windows, the original streams can write only to a console, or cannot encode all characters.
    sys.stdout = sys.stderr = os.fdopen(nowhere, "w", encoding="utf-8", errors="replace")


def _line_in_file(frame: FrameType | None, file_name: str) -> int:
    while frame is not None and frame.f_code.co_filename != file_name:
        frame = frame.f_back
    return 1 if frame is None else frame.f_lineno


def line_of_crash(text: str, file_name: str) -> int:
    """Return the line in the student's file that ``faulthandler`` wrote, or 0 if there is none."""
    name = file_name.encode("ascii", "backslashreplace").decode()
    found = re.search(rf'File "{re.escape(name)}", line (\d+)', text)
    return 0 if found is None else int(found[1])
