"""Call a student's rules in another process, while a cluster runs in the window.

The simulation needs the result of a rule at once. So each call waits for the other process, but only for a
short time. If a rule cannot be used, the simulation continues with the correct rule.

The log of a server grows for as long as the simulation runs. So the sender transmits only the entries in
which a log differs from the last log that it has sent.
"""

import io
import pickle
import signal
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from copyreg import dispatch_table
from functools import partial
from multiprocessing.connection import Connection
from typing import Any

import attrs

from raftviz.core.sim.message_rules import correct_rule
from raftviz.raft.log import Entry, Log
from raftviz.system.platforms.processes import Watchdog
from raftviz.system.process_context import process_context
from raftviz.teaching.write_raft.own_rule import MEMORY, CallClock, OwnRule, protect_process
from raftviz.teaching.write_raft.rule_file import RuleError, WrittenRule, load_rule


class LogSender:
    """Converts values to bytes.

    A ``LogReceiver`` must convert the bytes back to values in the same order.
    """

    def __init__(self) -> None:
        self._last = Log()
        self._reducers = {**dispatch_table, Log: self._reduce}

    def pack(self, value: object) -> bytes:
        """Return a value as bytes. Raises an exception if pickle cannot store the value."""
        before, buffer = self._last, io.BytesIO()
        pickler = pickle.Pickler(buffer, pickle.HIGHEST_PROTOCOL)
        pickler.dispatch_table = self._reducers
        try:
            pickler.dump(value)
        except BaseException:
            self._last = before
            raise
        return buffer.getvalue()

    def _reduce(self, log: Log) -> Any:
        """Return how the receiver creates this log, in the format of ``object.__reduce__``."""
        if log.snapshot_index:
            return log.__reduce_ex__(2)
        last, self._last = self._last, log
        common = log.last_common_index(last)
        return next_log, (common, log.slice(common + 1, log.last_index))


class LogReceiver:
    """Converts the bytes of a ``LogSender`` back to values."""

    def __init__(self) -> None:
        self._last = Log()

    def unpack(self, data: bytes) -> Any:
        """Convert bytes from the sender back to a value."""
        return _Unpickler(data, self._next_log).load()

    def _next_log(self, common: int, entries: Sequence[Entry]) -> Log:
        """Return a log with the first ``common`` entries of the previous log, followed by ``entries``."""
        self._last = self._last.truncate_from(common + 1).append(entries)
        return self._last


def next_log(common: int, entries: Sequence[Entry]) -> Log:
    """Stand for ``LogReceiver._next_log``. This function is never called.

    pickle stores only the name of this function, and the receiver then calls its own method
    instead.
    """
    raise NotImplementedError


class _Unpickler(pickle.Unpickler):
    def __init__(self, data: bytes, next_log: Callable[[int, Sequence[Entry]], Log]) -> None:
        super().__init__(io.BytesIO(data))
        self._next_log = next_log

    def find_class(self, module: str, name: str) -> Any:
        """Return a class or function by its name. For ``next_log``, return the receiver's own method."""
        return self._next_log if name == next_log.__name__ else super().find_class(module, name)


CALL_S = 0.25
"""The maximum time of one call in seconds. During a call, the window cannot react to the user."""

_BLOCKED_S = 2 * CALL_S
"""If the process sends no answer for this number of seconds, it counts as blocked."""

_START_S = 60.0
"""The maximum time in seconds in which the process must start and load the rules.

A busy computer can need many seconds. If the code in the file never ends, the process that tests the rules
reports this much earlier.
"""

_MOMENT_S = 0.02

_REMEMBERED = 10_000
"""The maximum number of stored results. They save time, because servers often call a rule with the
same arguments.
"""

_ENDED = "the process running your rules quit unexpectedly"


@attrs.frozen
class RuleFailure:
    """A rule that cannot be used: why, and the line of the mistake in the student's file.

    If ``is_last`` is True, the process has ended. If ``is_certain`` is False, the process sent no answer in
    time, perhaps only because the computer was busy.
    """

    rule: str
    message: str
    line: int
    is_last: bool = False
    is_certain: bool = True


@attrs.frozen
class _Argument:
    """Says that a rule returned one of its arguments. ``place`` is the index of this argument."""

    place: int


class RuleServer:
    """A process that executes the rules in a student's file.

    ``rules`` contains functions that the simulation calls instead of the correct rules. Each
    function asks the process for the result of the student's rule. If the process is not ready, has
    ended, or the rule has failed, the function calls the correct rule.
    """

    def __init__(
        self,
        text: str,
        file_name: str,
        rules: Iterable[WrittenRule],
        failed: Callable[[], object] = lambda: None,
    ) -> None:
        """Start the process. ``failed`` is called each time that a rule fails during the simulation."""
        self._lines = {rule.name: rule.line for rule in rules}
        self.rules: Mapping[str, Callable[..., Any]] = {
            name: partial(self._call, name) for name in self._lines
        }
        self.failures: dict[str, RuleFailure] = {}
        """The rules that cannot be used, by name."""
        self.is_ready = False
        """Whether the process has loaded the rules."""
        self.has_ended = False
        """Whether the process has ended, for example because a rule took too long."""
        self._failed = failed
        self._sender, self._receiver = LogSender(), LogReceiver()
        self._results: dict[tuple[str, tuple[Any, ...]], Any] = {}
        context = process_context()
        self._connection, theirs = context.Pipe()
        self._process = context.Process(
            target=_serve, args=(theirs, text, file_name, self._lines), daemon=True
        )
        self._began_s = time.monotonic()
        self._process.start()
        theirs.close()
        self._watchdog = Watchdog(self._process, self._process.pid or 0, MEMORY)

    def poll(self) -> bool:
        """Return whether the process has loaded the rules, or has ended."""
        if self.is_ready or self.has_ended:
            return True
        try:
            if self._connection.poll():
                self.failures = {written.rule: written for written in self._connection.recv()}
                self.is_ready = True
            elif time.monotonic() - self._began_s > _START_S:
                self._fail_to_start("the code in this file never finishes")
        except (EOFError, OSError):
            self._fail_to_start(_ENDED)
        return self.is_ready or self.has_ended

    def _fail_to_start(self, message: str) -> None:
        self.failures = {name: RuleFailure(name, message, at) for name, at in self._lines.items()}
        self.stop()

    def stop(self) -> None:
        """End the process."""
        if self.has_ended:
            return
        self.has_ended = True
        self._watchdog.stop()
        self._connection.close()
        self._process.kill()
        self._process.join(_MOMENT_S)
        if self._process.exitcode is not None:
            self._process.close()

    def _call(self, name: str, *arguments: Any) -> Any:
        """Return the result of a rule."""
        if self.is_ready and not self.has_ended and name not in self.failures:
            result = self._result(name, arguments)
            if isinstance(result, _Argument):
                return arguments[result.place]
            if not isinstance(result, RuleFailure):
                return result
            self.failures[name] = result
            if result.is_last:
                self.stop()
            self._failed()
        return correct_rule(name)(*arguments)

    def _result(self, name: str, arguments: tuple[Any, ...]) -> Any:
        """Return the result of a student's rule.

        If an earlier call had the same arguments, return its stored result instead of asking the
        process.
        """
        call = name, arguments
        try:
            if call in self._results:
                return self._results[call]
        except TypeError:  # The state of a leader contains dictionaries, which have no hash.
            return self._ask(name, arguments)
        if len(self._results) >= _REMEMBERED:
            self._results.clear()
        result = self._results[call] = self._ask(name, arguments)
        return result

    def _ask(self, name: str, arguments: tuple[Any, ...]) -> Any:
        line = self._lines[name]
        try:
            self._connection.send_bytes(self._sender.pack((name, arguments)))
            if not self._connection.poll(_BLOCKED_S):
                # Some calculations, such as 9 ** 9 ** 9, even stop the thread that measures the calls.
                message = f"{name} takes too long"
                return RuleFailure(name, message, line, is_last=True, is_certain=False)
            return self._receiver.unpack(self._connection.recv_bytes())
        except (EOFError, OSError):
            return RuleFailure(name, _ENDED, line, is_last=True)


def _serve(connection: Connection, text: str, file_name: str, lines: Mapping[str, int]) -> None:
    """Load the rules, and answer calls until the window closes the connection."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the window handles Ctrl+C
    clock, current = CallClock(), ""

    def report(line: int) -> None:
        failure = RuleFailure(current, f"{current} takes too long", line, is_last=True)
        connection.send_bytes(pickle.dumps(failure))

    protect_process(file_name, clock, CALL_S, report)
    rules: dict[str, OwnRule] = {}
    failures = []
    for name, line in lines.items():
        try:
            function = load_rule(text, file_name, name, line)
            rules[name] = OwnRule(name, line, function, file_name, clock)
        except RuleError as error:
            failures.append(RuleFailure(name, str(error), error.line))
    connection.send(failures)
    sender, receiver = LogSender(), LogReceiver()
    while True:
        try:
            current, arguments = receiver.unpack(connection.recv_bytes())
        except EOFError:
            return
        connection.send_bytes(_packed_result(sender, rules[current], arguments))


def _packed_result(sender: LogSender, rule: OwnRule, arguments: tuple[Any, ...]) -> bytes:
    try:
        result = rule(*arguments)
        if isinstance(result, Log) and result in arguments:
            # The algorithm recognizes an unchanged log only if the rule returns the same object. So
            # send the position of this argument instead of a copy of the log.
            result = _Argument(arguments.index(result))
        return sender.pack(result)
    except RuleError as error:
        return pickle.dumps(RuleFailure(rule.name, str(error), error.line))
    except Exception as error:  # noqa: BLE001 - the result can contain objects that cannot be pickled
        return pickle.dumps(
            RuleFailure(
                rule.name, f"raftviz can't use the value this rule returned: {error}", rule.line
            )
        )
