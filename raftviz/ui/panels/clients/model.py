"""The clients' operations on a branch, and whether they are linearizable.

Linearizable means: each operation seems to happen at one moment between its request and its response.
"""

from array import array
from bisect import bisect_left, bisect_right

import attrs

from raftviz.core.compare.write_counts import WriteReader
from raftviz.core.properties import client_operations
from raftviz.core.properties.branch_facts import BranchFacts
from raftviz.core.properties.client_operations import TOO_MANY_ORDERS
from raftviz.core.properties.linearizability import ResponseVerdict
from raftviz.core.session.branch_index import BranchIndex
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import Branch, History, Record
from raftviz.raft.addresses import LOAD_CLIENTS, Address
from raftviz.raft.state_machine import command_words
from raftviz.system.plurals import counted


@attrs.frozen
class SendAttempt:
    """One attempt of a client to send a request to ``server``."""

    event: int
    time_us: int
    server: int


@attrs.define(eq=False)
class ChartOperation:
    """A client's command, from the first request to the response.

    ``call`` and ``answer`` are the event numbers of the first request and the response. ``answer``
    is None while the client waits for the response. ``attempts`` contains the first request and its
    repetitions. ``unexplained`` is True if the response violates linearizability.
    """

    number: int
    client: Address
    serial: int
    text: str
    attempts: list[SendAttempt]
    answer: int | None = None
    answer_us: int = 0
    result: str = ""
    unexplained: bool = False
    shows_wait: bool = False
    """Whether its bar says how long the response took. With sites, that is what a placement costs."""

    @property
    def call(self) -> int:
        """The event number of the first request."""
        return self.attempts[0].event

    @property
    def call_us(self) -> int:
        """The time of the first request in µs."""
        return self.attempts[0].time_us

    def before(self, count: int) -> "ChartOperation":
        """Return the operation as it was after the first ``count`` events."""
        attempts = [attempt for attempt in self.attempts if attempt.event < count]
        if self.answer is not None and self.answer < count:
            return self
        return ChartOperation(self.number, self.client, self.serial, self.text, attempts)


class Operations(BranchIndex):
    """All operations of a branch, in the order of their first requests.

    The operations of a load are only counted, in ``writes``.
    """

    def __init__(self, history: History, branch: Branch, parent: "Operations | None") -> None:
        super().__init__(branch, parent)
        self.history = history
        self.all: list[ChartOperation] = []
        self.of_client: dict[Address, list[ChartOperation]] = {}
        self._open: dict[Address, ChartOperation] = {}
        facts = parent._facts if parent is not None else None
        self._facts: BranchFacts = BranchFacts(history, branch, facts, {}, history.start.network)
        if parent is None:
            client_operations.note_if_checkable(self._facts, -1)
        self._doubts: list[tuple[int, ResponseVerdict, ChartOperation]] = []
        """The responses that violate linearizability or cannot be checked.

        For each response: its event number, the result of the check, and the operation.
        """
        self._answers = array("q")
        self.changes = 0
        """A number that increases whenever an operation changes."""
        self.writes = WriteReader(history.settings, history.start)
        if parent is not None:
            self.writes.read(branch.records(0, branch.fork))
            self._take_over(parent, branch.fork)

    def _take_over(self, parent: "Operations", fork: int) -> None:
        """Copy the operations of the parent branch that began before this branch."""
        for operation in parent.all[: bisect_left(parent.all, fork, key=lambda o: o.call)]:
            self._add(operation.before(fork))
        self._open = {o.client: o for o in self.all if o.answer is None}
        self._doubts = [doubt for doubt in parent._doubts if doubt[0] < fork]
        self._answers = parent._answers[: bisect_left(parent._answers, fork)]

    def _add(self, operation: ChartOperation) -> None:
        self.all.append(operation)
        self.of_client.setdefault(operation.client, []).append(operation)

    def _note(self, number: int, record: Record) -> None:
        self.writes.read((record,))
        if record.part >= 0:
            return
        self.changes += 1
        checked = client_operations.check_operations(self._facts, number, record)
        ended, begun = client_operations.changed_operations(record)
        if record.part in LOAD_CLIENTS:
            if ended and checked and checked.verdict is not ResponseVerdict.FINE:
                text, result = ended.command.text, checked.end.result or ""
                doubted = ChartOperation(
                    -1, record.part, ended.command.serial, text, [], result=result
                )
                self._doubts.append((number, checked.verdict, doubted))
            return
        if ended is not None:
            self._answer(number, record, checked)
        before, after = record.before, record.after
        assert isinstance(after, Client)
        now = after.operation
        if now is None:
            return
        attempt = SendAttempt(number, record.time_us, now.asked)
        if begun is not None:
            command = begun.command
            new = ChartOperation(len(self.all), after.id, command.serial, command.text, [attempt])
            self._add(new)
            self._open[after.id] = new
        elif (
            isinstance(before, Client)
            and before.operation is not None
            and now.attempts > before.operation.attempts
            and after.id in self._open
        ):
            self._open[after.id].attempts.append(attempt)

    def _answer(
        self, number: int, record: Record, checked: client_operations.CheckedResponse | None
    ) -> None:
        operation = self._open.pop(record.part, None)
        if operation is None:
            # The request was sent before the recording began, so the recording does not contain it.
            return
        operation.answer, operation.answer_us = number, record.time_us
        operation.result = client_operations.received_result(record) or ""
        operation.shows_wait = bool(self.history.settings.sites)
        self._answers.append(number)
        if checked is not None and checked.verdict is not ResponseVerdict.FINE:
            self._doubts.append((number, checked.verdict, operation))
            operation.unexplained = checked.verdict is ResponseVerdict.BROKEN

    # Queries

    @property
    def is_waiting(self) -> bool:
        """Whether a client is waiting for a response at the end of the branch."""
        return bool(self._open)

    @property
    def clients(self) -> list[Address]:
        """All clients that have sent a request, C1 first."""
        return sorted(self.of_client, reverse=True)

    def verdict_at(self, count: int) -> tuple[ResponseVerdict, ChartOperation | None]:
        """Return whether the operations are linearizable after ``count`` events.

        Also return the operation that causes a negative result: its response violates
        linearizability, or it overlaps with too many other operations to be checked. If there is no
        such operation, return None.
        """
        doubts = [doubt for doubt in self._doubts if doubt[0] < count]
        for wanted in (ResponseVerdict.BROKEN, ResponseVerdict.UNKNOWN):
            for _, verdict, operation in doubts:
                if verdict is wanted:
                    return verdict, operation
        return ResponseVerdict.FINE, None

    def between(self, client: Address, first_us: float, last_us: float) -> list[ChartOperation]:
        """Return a client's operations that overlap a time range."""
        own = self.of_client[client]
        low = max(0, bisect_right(own, first_us, key=lambda o: o.call_us) - 1)
        high = bisect_right(own, last_us, key=lambda o: o.call_us)
        if own[low].answer is not None and own[low].answer_us < first_us:
            low += 1
        return own[low:high]

    def how_many(self, count: int) -> tuple[int, int]:
        """Return the number of operations that began, and the number of operations that ended.

        Only the first ``count`` events of the branch are counted.
        """
        asked = bisect_left(self.all, count, key=lambda operation: operation.call)
        return asked, bisect_left(self._answers, count)


def verdict_words(operations: Operations, count: int) -> str:
    """Describe in one sentence whether the operations are linearizable after ``count`` events."""
    asked, told = operations.how_many(count)
    verdict, because = operations.verdict_at(count)
    waiting = f" and {asked - told} with no response" if asked > told else ""
    has_load = operations.writes.has_load
    many = "" if has_load else f"{counted(told, 'completed operation')}{waiting}. "
    if client_operations.lacks_operations(operations.history):
        return f"{many}The recording doesn't have enough data to check linearizability."
    if client_operations.starts_with_entries(operations.history):
        return (
            f"{many}Linearizability can't be checked because the logs already had entries when the "
            "simulation started. There's no way to know when clients sent those commands."
        )
    if verdict is ResponseVerdict.UNKNOWN:
        return f"{many}{TOO_MANY_ORDERS}"
    if not (told or has_load):
        return "No client has received a response yet."
    if because is None:
        return f"{many}All responses are consistent (linearizable)."
    naming = operations.history.naming_in(operations.branch)
    response = f"the response “{because.result}”" if because.result else "an empty response"
    return (
        f"The responses aren't consistent (not linearizable). {naming.name(because.client)} sent "
        f"“{command_words(because.text)}” and got {response}. No order of the operations explains this result "
        "and also fits their timing."
    )
