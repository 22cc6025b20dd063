"""A stretch of a run: the part of a branch between two positions."""

from collections.abc import Iterator

import attrs

from raftviz.core.properties.properties import Violation
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Branch, History, Moment
from raftviz.core.sim.secrecy.rules import NO_SECRETS, Secrecy
from raftviz.core.sim.staging import UNSTAGED, Staging


@attrs.frozen(eq=False)
class Stretch:
    """The events between ``start`` and ``end``. Both positions are in the same branch of ``cursor``."""

    cursor: HistoryCursor
    start: Cursor
    end: Cursor

    @classmethod
    def of_times(cls, cursor: HistoryCursor, start_us: float, end_us: float) -> "Stretch":
        """Return the events of the cursor's branch between two times, including those at these times."""
        branch = cursor.branch
        start = Cursor(branch, branch.count_at(start_us - 1), start_us)
        return cls(cursor, start, Cursor(branch, branch.count_at(end_us), end_us))

    @property
    def history(self) -> History:
        """The history that contains the events."""
        return self.cursor.history

    @property
    def branch(self) -> Branch:
        """The branch that contains the events."""
        return self.end.branch

    def __len__(self) -> int:
        return self.end.count - self.start.count

    @property
    def violations(self) -> list[Violation]:
        """The violations of properties up to the end, including those before the start."""
        return self.cursor.checker.violations_at(self.branch, self.end.count)

    def moment(
        self, count: int, secrecy: Secrecy = NO_SECRETS, staging: Staging = UNSTAGED
    ) -> Moment:
        """Return the state after the first ``count`` events of the branch."""
        time_us = max(int(self.start.time_us), self.branch.time_at(count))
        return Moment(self.history, self.branch, count, time_us, secrecy, staging)

    def moments(
        self, secrecy: Secrecy = NO_SECRETS, staging: Staging = UNSTAGED
    ) -> Iterator[Moment]:
        """Yield the state at the start, and the state after each event."""
        history, branch, start_us = self.history, self.branch, int(self.start.time_us)
        yield self.moment(self.start.count, secrecy, staging)
        records = branch.records(self.start.count, self.end.count)
        for count, record in enumerate(records, self.start.count + 1):
            yield Moment(history, branch, count, max(start_us, record.time_us), secrecy, staging)
