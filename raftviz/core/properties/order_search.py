"""Search for orders of overlapping operations that explain the results of clients.

If a client has received a response, its operation has happened. So the search tries all orders of
the open operations in which this operation is the last one. It returns all *possible* states of the
state machine after these orders (Lowe: Testing for linearizability, 2017).

These rules keep the number of possible states small:

- A read does not change the state. So the search adds a read as soon as the state matches its
  result.
- Some commands overwrite the state. If two of them follow each other directly, the first one has no
  effect. So the search skips these orders. It only notes that the first command may have happened.
- An operation without a response may not have happened. If two orders lead to the same state, the
  search ignores the order that contains more of these operations.
"""

from collections.abc import Mapping
from functools import lru_cache

import attrs

from raftviz.raft.addresses import Address
from raftviz.raft.state_machine import INVALID_COMMAND, MACHINES

MOST_STEPS = 100_000
"""The maximum number of steps to check one response. This limits the check to about 0.1 seconds."""

_STEPS_PER_COMMAND = 20
"""The number of steps that the search counts for executing a command. A comparison with a known
state counts as one step.
"""

LONGEST_ORDER = 6
"""The maximum number of operations that the explanation of a violation lists."""


@attrs.frozen
class Call:
    """The request for an operation. ``event`` is the number of the event in which the client sent it."""

    client: Address
    text: str
    event: int


@attrs.frozen
class Return:
    """The end of an operation. If ``result`` is None, the operation may have happened or not."""

    call: Call
    result: str | None
    event: int


Order = tuple[Call | Return, ...]
"""An order of operations that explains all results. Only the last operations are stored.

An operation that has ended is stored as its ``Return``, and an open operation as its ``Call``.
"""

State = tuple[tuple[str, str], ...]
"""The keys and values of a state machine, sorted by key."""

Possibility = tuple[State, frozenset[int], frozenset[int]]
"""A possible state, the open operations that have happened, and the open operations that may have
happened.

Each operation is stored as the event number of its request.
"""


class TooManyOrders(Exception):  # noqa: N818 - an event, not an error
    """Too many operations overlap to try all orders."""


_Change = tuple[int, Call, Return | None, bool]
"""An operation that can change the state.

The values are the event number of the request, the request, the end of the operation (or None), and
whether the operation overwrites the state.
"""


class OrderSearch:
    """A search for the states that are possible after the operation ``end``.

    ``pending`` contains the requests that had no response when ``end`` happened. ``returns``
    contains the later responses to these requests. The keys of both dictionaries are the event
    numbers of the requests. ``steps_left`` is the number of steps that the search may still take.
    """

    def __init__(
        self,
        machine: str,
        pending: Mapping[int, Call],
        returns: Mapping[int, Return],
        end: Return,
        steps_left: int = MOST_STEPS,
    ) -> None:
        """Separate the pending operations into reads and changes. Omit reads without a known result."""
        self.steps_left = steps_left
        self._machine = machine
        self._end = end
        self._ended = end.call.event
        self._is_read = is_read(machine, end.call.text)
        self._reads: list[tuple[int, Return]] = []
        self._changes: list[_Change] = []
        for event, call in pending.items():
            known = returns.get(event)
            if not is_read(machine, call.text):
                self._changes.append((event, call, known, overwrites(machine, call.text)))
            elif known is not None and known.result is not None:
                self._reads.append((event, known))
        self._all_overwrite = all(change[3] for change in self._changes)
        self._unanswered = frozenset([event for event, _, known, _ in self._changes if not known])
        self._traceless = frozenset([
            event
            for event, _, known, does_overwrite in self._changes
            if does_overwrite and event != self._ended
            and known is not None and known.result in (None, OVERWRITTEN)
        ])  # fmt: skip
        """The operations that have no effect if the next operation overwrites the state."""
        self._ahead: list[tuple[Possibility, Order, bool]] = []
        self._known: dict[State, list[tuple[frozenset[int], frozenset[int], frozenset[int]]]] = {}
        self._after: dict[Possibility, Order] = {}

    def search(self, before: Mapping[Possibility, Order]) -> dict[Possibility, Order]:
        """Return the possible states, each with an order of the operations that leads to it.

        If no order is possible, the result is empty. Raises TooManyOrders.
        """
        ended = self._ended
        for (state, happened, maybe), order in before.items():
            if ended in happened or ended in maybe or self._end.result is None:
                self._after[state, happened - {ended}, maybe - {ended}] = order
                if ended in happened or self._is_read:
                    continue
            self._add(state, happened, maybe - {ended}, order, is_traceless=False)
        # During this loop, ``_add`` appends more states to the list ``_ahead``.
        for possibility, order, is_traceless in self._ahead:
            if self.steps_left < 0:
                raise TooManyOrders
            self._continue(possibility, order, is_traceless=is_traceless)
        return self._after

    def _continue(self, possibility: Possibility, order: Order, *, is_traceless: bool) -> None:
        """Try each operation that has not happened yet as the next one in the order.

        If ``is_traceless`` is True, do not try operations that overwrite the state, because the
        last operation would then have no effect.
        """
        state, happened, maybe = possibility
        tried = set()
        for event, call, known, does_overwrite in self._changes:
            if event in happened or (is_traceless and does_overwrite):
                continue
            # If several operations have the same command and no response, try only the first of
            # them.
            if known is None:
                if call.text in tried:
                    continue
                tried.add(call.text)
            following, result = execute(self._machine, state, call.text)
            self.steps_left -= _STEPS_PER_COMMAND
            if known is None or known.result in (None, result):
                also = maybe | self._traceless - happened if does_overwrite else maybe
                self._add(
                    following,
                    happened | {event},
                    also - {event},
                    (*order[-LONGEST_ORDER:], known or call),
                    is_traceless=does_overwrite,
                )

    def _add(
        self,
        state: State,
        happened: frozenset[int],
        maybe: frozenset[int],
        order: Order,
        *,
        is_traceless: bool,
    ) -> None:
        """Store a possible state.

        If the operation ``end`` has not happened yet, the search continues from this state.
        """
        read = self._matching_reads(state, maybe) if self._reads else None
        if read:
            maybe |= {end.call.event for end in read}
            order = (*order, *read)[-LONGEST_ORDER - 1 :]
            is_traceless = False
        if self._ended in happened or self._ended in maybe:
            key = (state, happened - {self._ended}, maybe - {self._ended})
            self._after.setdefault(key, order)
        elif not (is_traceless and self._all_overwrite) and self._is_new(state, happened, maybe):
            self._ahead.append(((state, happened, maybe), order, is_traceless))

    def _matching_reads(self, state: State, maybe: frozenset[int]) -> list[Return]:
        """Return the reads that could happen next, because their known results match this state."""
        return [
            end
            for event, end in self._reads
            if event not in maybe and execute(self._machine, state, end.call.text)[1] == end.result
        ]

    def _is_new(self, state: State, happened: frozenset[int], maybe: frozenset[int]) -> bool:
        """If no equivalent state was found earlier, store this state and return True.

        Two states are equivalent if they have the same values and allow the same next operations.
        """
        unneeded = happened & self._unanswered
        needed = happened - unneeded
        known = self._known.setdefault(state, [])
        self.steps_left -= len(known)
        for less, certain, possible in known:
            if less <= unneeded and certain <= needed <= certain | possible and maybe <= possible:
                return False
        known.append((unneeded, needed, maybe))
        return True


OVERWRITTEN = "ok"
"""The result of all commands that overwrite the state."""


@lru_cache(maxsize=1_024)
def overwrites(machine: str, command: str) -> bool:
    """Return whether a command replaces the state, so that the earlier state does not matter."""
    words = command.split()
    return machine == "map" and (len(words) == 1 or words[0] == "del")


@lru_cache(maxsize=1_024)
def is_read(machine: str, command: str) -> bool:
    """Return whether a command never changes the state. This includes invalid commands."""
    blank = MACHINES[machine]
    return blank.is_read(command) or blank.execute(command)[1] == INVALID_COMMAND


@lru_cache(maxsize=1_024)
def execute(machine: str, state: State, command: str) -> tuple[State, str]:
    """Execute a command in this state. Return the new state and the result of the command."""
    after, result = MACHINES[machine].with_values(dict(state)).execute(command)
    return tuple(sorted(after.values.items())), result
