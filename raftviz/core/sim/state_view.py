"""The interface through which conditions, such as ``leader.term >= 3``, read a cluster's state."""

from collections.abc import Callable
from typing import Protocol

import attrs

from raftviz.core.sim.actions.action import ActionContext
from raftviz.core.sim.history import Branch, History
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.settings import Settings


class StateView(ActionContext, Protocol):
    """The state for which a condition is evaluated: the current state or an earlier one."""

    @property
    def history(self) -> History:
        """The history that contains the events before this state."""

    @property
    def settings(self) -> Settings:
        """The settings of the cluster at the start."""

    @property
    def time_us(self) -> int:
        """The simulated time in µs."""

    @property
    def place(self) -> tuple[Branch, int]:
        """The position of this state: a branch, and the number of events before the state."""

    @property
    def watcher(self) -> object:
        """The function that checks each new event, or None if no properties are checked."""

    since: int
    """The number of the event at which the lesson's current step starts.

    Conditions ignore earlier events.
    """


@attrs.frozen
class StoredEntry:
    """An entry that the log of a server contains, or once contained."""

    server: int
    index: int
    term: int


Value = bool | int | float | str | Host | StoredEntry | Flight | None
Evaluate = Callable[[StateView], Value]
