"""Decide whether the results that clients received are linearizable (§8).

Linearizable means: each operation seems to happen at one moment between its request and its
response. So there is an order of all operations that explains all results. This module searches
for such an order if the order of the log has failed (see ``log_order``).

A ``KeyCheck`` reads the requests and responses in the order in which they happened. After each
response, it contains the states of the state machine that are still possible. If there are none, no
order explains the response.

An operation is *open* until its client receives the response. It takes long to try all orders of
open operations, because their results are unknown. So the check first tries only some orders. It
tries all orders if none of these explains the response, or when the oldest open operation ends. By
then, more results are known.

Operations on different keys of a map are checked separately. This is correct because
linearizability is local (Herlihy and Wing: Linearizability, 1990).
"""

from collections.abc import Mapping
from enum import Enum
from functools import lru_cache

import attrs

from raftviz.core.properties.order_search import (
    LONGEST_ORDER,
    MOST_STEPS,
    Call,
    Order,
    OrderSearch,
    Possibility,
    Return,
    TooManyOrders,
    execute,
    is_read,
)
from raftviz.raft.addresses import Address
from raftviz.raft.state_machine import MACHINES

LONGEST_WAIT = 100
"""If an operation has no response after this number of other requests and responses, the check
assumes that the response will never arrive.
"""

MOST_OPEN = 1_000
"""The maximum number of requests and responses that the check of a key stores. If there are more,
the check ends.
"""


class ResponseVerdict(Enum):
    """The result of the check for one response."""

    FINE = "linearizable"
    BROKEN = "not linearizable"
    UNKNOWN = "too many open operations to check"


@attrs.frozen
class KeyCheck:
    """The state of the check for the operations on one key.

    ``recent`` contains all requests and responses since the request of the oldest operation without
    a response. ``before`` contains all states of the state machine that were possible before
    ``recent``. ``now`` contains states that are possible after ``recent``, but some can be missing.
    Each state is stored with an order of the operations that leads to it. If there are no states,
    the check has ended.

    ``pending`` are operations that were requested before ``recent`` and had no response then.
    ``lost`` are operations that will never receive a response. They can still happen.
    """

    machine: str
    before: Mapping[Possibility, Order]
    now: Mapping[Possibility, Order]
    recent: tuple[Call | Return, ...] = ()
    pending: tuple[Call, ...] = ()
    lost: frozenset[int] = frozenset()
    verdict: ResponseVerdict = ResponseVerdict.FINE

    def call_of(self, client: Address) -> Call | None:
        """Return the operation for which this client still expects a response, or None."""
        for step in reversed(self.recent):
            if isinstance(step, Return):
                if step.call.client == client:
                    return None
            elif step.client == client:
                return None if step.event in self.lost else step
        return None


def new_check(machine: str) -> KeyCheck:
    """Return a new check for the operations on one key."""
    state = tuple(sorted(MACHINES[machine].values.items()))
    states: dict[Possibility, Order] = {(state, frozenset(), frozenset()): ()}
    return KeyCheck(machine, states, states)


@lru_cache(maxsize=1_024)
def key_of_command(machine: str, command: str) -> str:
    """Return the key that a command reads or changes, such as ``x`` for ``get x``.

    Only the commands of the state machine *map* have keys. For other commands, return an empty
    text.
    """
    if machine != "map":
        return ""
    match command.split():
        case ["get" | "del", key] | ["append", key, _] | ["cas", key, _, _]:
            return key
        case [assignment] if "=" in assignment:
            return assignment.partition("=")[0]
    return ""


def with_call(check: KeyCheck, call: Call) -> KeyCheck:
    """Return the state of the check after a client sent this request."""
    if not check.now:
        return check
    if len(check.recent) + len(check.pending) >= MOST_OPEN:
        return KeyCheck(check.machine, {}, {}, (call,))
    recent = (*check.recent, call)
    return KeyCheck(check.machine, check.before, check.now, recent, check.pending, check.lost)


def with_loss(check: KeyCheck, call: Call) -> KeyCheck:
    """Return the state of the check after a client stopped waiting for a response to this request."""
    return attrs.evolve(check, lost=check.lost | {call.event}, verdict=ResponseVerdict.FINE)


def with_return(check: KeyCheck, end: Return) -> KeyCheck:
    """Return the state of the check after an operation ended, with the verdict about its result.

    If a read has a wrong result, the check continues without this read. If a command that can
    change the state machine has a wrong result, the new state of the state machine is unknown, so
    the check ends.
    """
    machine = check.machine
    if not check.now:
        return KeyCheck(machine, {}, {}, verdict=ResponseVerdict.UNKNOWN)
    if len(check.recent) == 1 and not check.pending and (now := _states_after_single(check, end)):
        return KeyCheck(machine, now, now, lost=check.lost)
    try:
        return _with_overlapping_return(check, end)
    except TooManyOrders:
        return KeyCheck(machine, {}, {}, verdict=ResponseVerdict.UNKNOWN)


def _with_overlapping_return(check: KeyCheck, end: Return) -> KeyCheck:
    machine, recent = check.machine, (*check.recent, end)
    if not _can_forget(check, end) and (now := _some_states_after(check, end)):
        return KeyCheck(machine, check.before, now, recent, check.pending, check.lost)
    after = _replay(check, recent)
    if after.now:
        return after
    if is_read(machine, end.call.text):
        after = _replay(check, (*check.recent, Return(end.call, None, end.event)))
        return attrs.evolve(after, verdict=ResponseVerdict.BROKEN)
    return KeyCheck(machine, {}, {}, verdict=ResponseVerdict.BROKEN)


def longest_order(check: KeyCheck) -> Order:
    """Return an order of the operations that explains all results so far.

    If the order is long, it contains only the last operations.
    """
    return max(check.now.values(), key=len)


def _states_after_single(check: KeyCheck, end: Return) -> dict[Possibility, Order]:
    """Return all states that are possible after an operation that overlaps with no other one.

    Most operations overlap with no other one. They do not need an ``OrderSearch``.
    """
    after = {}
    for (state, happened, maybe), order in check.now.items():
        following, result = execute(check.machine, state, end.call.text)
        if result == end.result:
            after[following, happened, maybe] = (*order[-LONGEST_ORDER:], end)
    return after


def _can_forget(check: KeyCheck, end: Return) -> bool:
    """Return whether a complete search could now delete the oldest requests from ``recent``."""
    oldest = check.recent[0]
    return oldest is end.call or len(check.recent) > LONGEST_WAIT


def _some_states_after(check: KeyCheck, end: Return) -> dict[Possibility, Order]:
    """Return some states that are possible after an operation.

    This search is fast, because it continues with the states in ``check.now``. It may find no state
    although an order of the operations exists.
    """
    pending = {call.event: call for call in check.pending}
    for step in check.recent:
        if isinstance(step, Call):
            pending[step.event] = step
        else:
            del pending[step.call.event]
    ended = end.call.event
    # Some states assume that this operation happened before its response arrived. The response may
    # contradict these states, so ignore them.
    states = {state: order for state, order in check.now.items() if ended not in state[1]}
    return OrderSearch(check.machine, pending, {ended: end}, end).search(states)


def _replay(check: KeyCheck, recent: tuple[Call | Return, ...]) -> KeyCheck:
    """Find all states that are possible after ``recent``, with all results that are known now.

    This search is slower than ``_some_states_after``, but complete. The new check starts at the
    request of the oldest open operation. If no order explains all results, the new check contains
    no states. Raises TooManyOrders.
    """
    machine, lost, steps_left = check.machine, check.lost, MOST_STEPS
    returns = {step.call.event: step for step in recent if isinstance(step, Return)}
    pending = {call.event: call for call in check.pending}
    states, before = check.before, None
    first = len(recent)
    earlier: tuple[Call, ...] = ()
    for place, step in enumerate(recent):
        if isinstance(step, Return):
            search = OrderSearch(machine, pending, returns, step, steps_left)
            states, steps_left = search.search(states), search.steps_left
            if not states:
                return KeyCheck(machine, {}, {})
            del pending[step.call.event]
            continue
        if before is None and step.event not in returns and step.event not in lost:
            if len(recent) - place > LONGEST_WAIT:
                lost |= {step.event}
            else:
                before, first, earlier = states, place, tuple(pending.values())
        if step.event not in lost or not is_read(machine, step.text):
            pending[step.event] = step
    if before is None:
        before, earlier = states, tuple(pending.values())
    return KeyCheck(machine, before, states, recent[first:], earlier, lost)
