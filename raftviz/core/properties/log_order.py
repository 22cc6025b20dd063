"""Try the order of the committed log before searching all orders of the clients' operations.

One order that explains all results proves linearizability, and in a correct Raft the log has such an
order. But a bug can corrupt the log, so this module takes only the order from it. It executes each
command itself, once, and only between the request and the response. Then it compares the results.

If a result differs, another order may still explain it. So only the search reports violations.
It reads all earlier operations on that key, so the first wrong result in a long run takes longer to check.
"""

from collections.abc import Callable, Mapping

import attrs

from raftviz.core.properties.linearizability import LONGEST_WAIT, MOST_OPEN, KeyCheck
from raftviz.core.properties.order_search import Call, Return
from raftviz.core.sim.history import Branch
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command
from raftviz.raft.state_machine import Machine


@attrs.frozen
class OpenOperation:
    """An operation without a response, and the results that the order explains.

    A write has one result after its execution. A read has the results of the states since its request.
    """

    call: Call
    command: Command
    is_read: bool
    results: tuple[str, ...] = ()


@attrs.frozen
class LogOrder:
    """The state after an order that explains all results so far. The log was read up to ``index``."""

    machine: Machine
    waiting: Mapping[Address, OpenOperation] = attrs.field(factory=dict)
    index: int = 0

    def with_call(self, call: Call, command: Command) -> "LogOrder":
        """Return the order after a request. If too many clients wait, leave the request to the search."""
        if len(self.waiting) >= MOST_OPEN:
            return self
        is_read = self.machine.is_read(call.text)
        results = (self.machine.execute(call.text)[1],) if is_read else ()
        operation = OpenOperation(call, command, is_read, results)
        return LogOrder(self.machine, {**self.waiting, call.client: operation}, self.index)

    def with_return(self, end: Return, branch: Branch) -> "LogOrder | None":
        """Return the order after an operation ended, or None if the order does not explain its result."""
        machine, waiting, index = self.machine, dict(self.waiting), self.index
        client = end.call.client
        if len(waiting) > 1 or end.result is None:
            clients = {operation.command: sender for sender, operation in waiting.items()}
            oldest = next(iter(waiting.values())).call
            first = max(index, branch.committed(oldest.event).last_index) + 1
            committed = branch.committed(end.event)
            index = committed.last_index
            for entry in map(committed.first_entry_at, range(first, index + 1)):
                if entry and entry.command and entry.command in clients:
                    machine = _execute_once(machine, waiting, clients[entry.command])
        if end.result is not None:
            machine = _execute_once(machine, waiting, client)
            if end.result not in waiting[client].results:
                return None
        del waiting[client]
        return LogOrder(machine, waiting, index)


def _execute_once(
    machine: Machine, waiting: dict[Address, OpenOperation], client: Address
) -> Machine:
    """Return the state after a client's operation. Store its result and those of reads in ``waiting``."""
    write = waiting[client]
    if write.results:
        return machine
    machine, result = machine.execute(write.call.text)
    waiting[client] = OpenOperation(write.call, write.command, write.is_read, (result,))
    for reader, read in waiting.items():
        if read.is_read:
            results = (*read.results[-LONGEST_WAIT:], machine.execute(read.call.text)[1])
            waiting[reader] = attrs.evolve(read, results=results)
    return machine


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
