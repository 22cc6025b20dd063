"""Retells a history as a teacher would. The search copies as late as it can, and takes any leader."""

from collections.abc import Callable, Iterator
from contextlib import suppress

import attrs

from raftviz.core.analysis.position import Logs, Position, Terms, has
from raftviz.core.analysis.reigns import Reign, logs_after
from raftviz.core.analysis.work_limit import WorkLimit, WorkLimitError


def retold(reigns: list[Reign], position: Position, limit: WorkLimit) -> tuple[Reign, ...]:
    """Return a history with the same end, in which entries stay with their leaders, and are copied at once."""
    teller = _Reteller(reigns, position, limit)
    with suppress(WorkLimitError):  # The history is right after each change.
        for changes in (teller.early_copies, teller.other_leaders, teller.early_copies):
            teller.try_all(changes)
    return tuple(teller.reigns)


class _Reteller:
    def __init__(self, reigns: list[Reign], position: Position, limit: WorkLimit) -> None:
        self.reigns, self._goal, self._limit = [*reigns], position.logs, limit
        self._given_terms = {position.term_of(leader) for leader in position.leaders}

    def try_all(self, changes: Callable[[int, Terms], Iterator[Reign]]) -> None:
        """Keep each change that leads to the same logs. ``changes`` gets a reign's number and its leader's log."""
        logs: Logs = dict.fromkeys(self._goal, ())
        for at, reign in enumerate(self.reigns):
            for changed in changes(at, reign.applied_to(logs)[reign.leader]):
                self._limit.spend(len(logs) * (len(self.reigns) - at))
                if logs_after(logs, [changed, *self.reigns[at + 1 :]]) == self._goal:
                    self.reigns[at] = changed
            logs = self.reigns[at].applied_to(logs)

    def _lasting(self, written: Terms, server: int) -> int:
        """Return how many entries of a leader's log a server has in the end."""
        return max(
            index for index in range(len(written) + 1) if has(self._goal[server], written[:index])
        )

    def _followers(self, reign: Reign) -> list[int]:
        return sorted(self._goal.keys() - reign.absent - {reign.leader})

    def early_copies(self, at: int, written: Terms) -> Iterator[Reign]:
        for server in self._followers(self.reigns[at]):
            reign = self.reigns[at]
            yield attrs.evolve(
                reign, copies={**reign.copies, server: self._lasting(written, server)}
            )

    def other_leaders(self, at: int, written: Terms) -> Iterator[Reign]:
        # To lead two terms in a row, a server must crash and restart in between.
        neighbors = {
            reign.leader for number, reign in enumerate(self.reigns) if abs(number - at) == 1
        }

        def merit(server: int) -> tuple[int, bool]:
            return self._lasting(written, server), server not in neighbors

        for server in self._followers(self.reigns[at]):
            reign = self.reigns[at]
            if merit(server) > merit(reign.leader) and reign.term not in self._given_terms:
                copies = {other: last for other, last in reign.copies.items() if other != server}
                copies[reign.leader] = self._lasting(written, reign.leader)
                yield attrs.evolve(reign, leader=server, copies=copies)
