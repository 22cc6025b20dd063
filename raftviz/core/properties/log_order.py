"""Try the order of the committed log before searching all orders of the clients' operations.

One order that explains all results proves linearizability, and in a correct Raft the log has such an
order. But a bug can corrupt the log, so this module takes only the order from it. It executes each
command itself, once, and only between the request and the response. Then it compares the results.

If a result differs, another order may still explain it. So only the search reports violations.
It reads all earlier operations on that key, so the first wrong result in a long run takes longer to check.
"""

from collections.abc import Callable, Mapping

import attrs

from raftviz.core.properties.branch_facts import BranchFacts
from raftviz.core.properties.linearizability import LONGEST_WAIT, MOST_OPEN, KeyCheck
from raftviz.core.properties.order_search import Call, Return
from raftviz.raft.log import Command
from raftviz.raft.state_machine import Machine


@attrs.frozen
class OpenOperation:
    """An operation without a response, and the results that the order explains.

    A write has one result after its execution. A read has the results of the states since its request.
    If the client has given up, the operation ``is_abandoned``, and a write can still be executed later.
    """

    call: Call
    key: str
    results: tuple[str, ...] = ()
    is_abandoned: bool = False


@attrs.frozen
class LogOrder:
    """The state after an order of the operations on a ``key`` that explains all results so far.

    The log was read up to ``index``. ``unexecuted`` counts the writes that aren't in the order yet. A load can
    leave thousands of them, so the writes are stored among the facts of the branch, and never copied.
    """

    machine: Machine
    key: str
    reads: Mapping[Command, OpenOperation] = attrs.field(factory=dict)
    index: int = 0
    unexecuted: int = 0

    def operation(self, command: Command, facts: BranchFacts) -> OpenOperation | None:
        """Return the operation that ``with_call`` has stored for a command, or None."""
        return self.reads.get(command) or facts.latest((_WRITE, command))

    def with_call(self, call: Call, command: Command, facts: BranchFacts) -> "LogOrder":
        """Return the order after a request. If too many reads wait, leave another one to the search."""
        machine, key, reads, index = self.machine, self.key, self.reads, self.index
        if not machine.is_read(call.text):
            facts.note_latest((_WRITE, command), OpenOperation(call, key), call.event)
            if not self.unexecuted:
                index = facts.branch.committed(call.event).last_index
            return LogOrder(machine, key, reads, index, self.unexecuted + 1)
        if len(reads) >= MOST_OPEN:
            return self
        read = OpenOperation(call, key, (machine.execute(call.text)[1],))
        return LogOrder(machine, key, {**reads, command: read}, index, self.unexecuted)

    def with_loss(self, command: Command, event: int, facts: BranchFacts) -> "LogOrder":
        """Return the order after a client has stopped waiting for a response."""
        if command in self.reads:
            return self.without_read(command)
        write = attrs.evolve(facts.latest((_WRITE, command)), is_abandoned=True)
        facts.note_latest((_WRITE, command), write, event)
        return self

    def with_return(self, end: Return, command: Command, facts: BranchFacts) -> "LogOrder | None":
        """Return the order after a response, or None if the order does not explain its result."""
        # Most writes overlap with no other operation, so they need no look at the log.
        is_alone = self.unexecuted == 1 and not self.reads and end.result is not None
        is_alone = is_alone and not facts.latest((_WRITE, command)).results
        order = self._with_committed(end.event, facts) if self.unexecuted and not is_alone else self
        if read := order.reads.get(command):
            is_explained = end.result is None or end.result in read.results
            return order.without_read(command) if is_explained else None
        if not facts.latest((_WRITE, command)).results:
            if end.result is None:
                facts.note_latest((_WRITE, command), None, end.event)
                return attrs.evolve(order, unexecuted=order.unexecuted - 1)
            order = order.with_write(command, end.event, facts)
        return order if end.result in (None, *facts.latest((_WRITE, command)).results) else None

    def without_read(self, command: Command) -> "LogOrder":
        """Return the order after a read has ended."""
        reads = {other: read for other, read in self.reads.items() if other != command}
        return attrs.evolve(self, reads=reads)

    def _with_committed(self, event: int, facts: BranchFacts) -> "LogOrder":
        """Return the order with the writes that are committed before an event."""
        order, committed = self, facts.branch.committed(event)
        for index in range(self.index + 1, committed.last_index + 1):
            entry = committed.first_entry_at(index)
            command = entry.command if entry else None
            write: OpenOperation | None = facts.latest((_WRITE, command))
            if command is None or write is None or write.results or write.key != self.key:
                continue
            if not ((write.is_abandoned or command.session) and _is_skipped(index, event, facts)):
                order = order.with_write(command, event, facts)
        return LogOrder(
            order.machine, self.key, order.reads, committed.last_index, order.unexecuted
        )

    def with_write(self, command: Command, event: int, facts: BranchFacts) -> "LogOrder":
        """Execute a write. Store its result, and those that the open reads would have now."""
        machine, result = self.machine.execute(command.text)
        call = facts.latest((_WRITE, command)).call
        facts.note_latest((_WRITE, command), OpenOperation(call, self.key, (result,)), event)
        reads = {
            other: attrs.evolve(
                read, results=(*read.results[-LONGEST_WAIT:], machine.execute(other.text)[1])
            )
            for other, read in self.reads.items()
        }
        return LogOrder(machine, self.key, reads, self.index, self.unexecuted - 1)


_WRITE, _REPLAYED, _SKIPPED = "write", "replayed log", "skipped entry"
"""The keys of facts."""


def _is_skipped(index: int, event: int, facts: BranchFacts) -> bool:
    """Return whether servers skip a committed entry: its session has expired, or has had a later command."""
    replica, replayed = facts.latest(_REPLAYED) or (facts.history.settings.options.blank, 0)
    if replayed < index:
        committed = facts.branch.committed(event)
        for entry in map(committed.first_entry_at, range(replayed + 1, index + 1)):
            if entry and entry.command:
                before, (replica, _) = replica, replica.execute(entry.command)
                if replica is before:
                    facts.first((_SKIPPED, entry.index), None, 0, event)
        facts.note_latest(_REPLAYED, (replica, index), event)
    return facts.find((_SKIPPED, index)) is not None


@attrs.define(eq=False, repr=False)
class DeferredSearch:
    """A state of the search that is computed only when it is needed, and once for all branches."""

    state: "KeyCheck | tuple[DeferredSearch, Callable[[KeyCheck], KeyCheck]]"

    def then(self, step: Callable[[KeyCheck], KeyCheck]) -> "DeferredSearch":
        """Return the search after one more step, without performing the step."""
        return DeferredSearch((self, step))

    def result(self) -> KeyCheck:
        """Perform all deferred steps, and return the state of the search."""
        search, steps = self, []
        while isinstance(state := search.state, tuple):
            steps.append((search, state[1]))
            search = state[0]
        for search, step in reversed(steps):
            search.state = state = step(state)
        return state
