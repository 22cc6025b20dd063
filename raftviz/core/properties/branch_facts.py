"""Store facts about the past events of a run, such as which server was the leader of term 3.

The checks compare later events with these facts. For example, if another server becomes the leader
of term 3, this violates Election Safety.

If a user changes the past, the run continues in a new branch. The branch stores only facts about
its new events. Its parent branch has the facts about earlier events.
"""

from bisect import bisect_left
from collections.abc import Hashable
from operator import attrgetter, itemgetter
from typing import Any

import msgspec

from raftviz.core.properties.time_limits import busy_until_us
from raftviz.core.sim.history import Branch, History
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.server_settings import ServerSettings, settings_of


class Fact(msgspec.Struct, frozen=True, gc=False):
    """A fact about a server, and the number of the event that shows this fact."""

    value: Any
    server: int
    event: int


class BranchFacts:
    """The facts about the events of a branch, and the state of the servers after the last event.

    - ``network`` is the current network. No option of a server has changed since event number ``options_since``.
    - ``recent`` contains temporary data of checks. It is empty when a branch begins.
    """

    def __init__(
        self,
        history: History,
        branch: Branch,
        parent: "BranchFacts | None",
        hosts: dict[int, Host],
        network: Network,
    ) -> None:
        self.history = history
        self.branch = branch
        self.hosts = hosts
        self.initial_configuration = history.settings.cluster.configuration
        self.network = network
        self.options_since = branch.fork if network.options or network.overrides else -1
        self._settings: dict[int, ServerSettings] = {}
        self.recent: dict[Hashable, Any] = {}
        self._parent = parent
        self._facts: dict[Hashable, Fact] = {}
        self._latest: dict[Hashable, list[tuple[int, Any]]] = {}
        self._changes: dict[tuple[int, str], tuple[int, int]] = {}
        self._committed: int = self.latest("committed") or 0

    def find(self, key: Hashable) -> Fact | None:
        """Return the fact with this key, or None. Also search the parent branches."""
        fact = self._facts.get(key)
        if fact is not None or self._parent is None:
            return fact
        facts: BranchFacts | None = self._parent
        bound = self.branch.fork
        while facts is not None:
            fact = facts._facts.get(key)
            if fact is not None and fact.event < bound:
                return fact
            bound = min(bound, facts.branch.fork)
            facts = facts._parent
        return None

    def first(self, key: Hashable, value: Hashable, server: int, event: int) -> Fact | None:
        """If a fact with this key exists, return it.

        Otherwise, store this new fact and return None.
        """
        known = self._facts.get(key)
        if known is None and self._parent is not None:
            known = self.find(key)
        if known is None:
            self._facts[key] = Fact(value, server, event)
        return known

    def add(self, key: Hashable, value: Hashable, server: int, event: int) -> Fact:
        """Store and return a fact whose key is known to be new."""
        fact = self._facts[key] = Fact(value, server, event)
        return fact

    def last_change(self, server: int, field: str, count: int) -> int:
        """Return the number of the last event that changed ``field`` of ``server``, or -1.

        Only events with a number below ``count`` are searched. Some checks repeat this search after
        each event, so the result is cached.
        """
        value = attrgetter(field)
        searched, changed = self._changes.get((server, field), (0, -1))
        at = self.branch.last_change(server, count)
        while at is not None and at >= searched:
            record = self.branch[at]
            if value(record.before) != value(record.after):
                changed = at
                break
            at = self.branch.last_change(server, at)
        self._changes[server, field] = count, changed
        return changed

    def settings_of(self, server: int) -> ServerSettings:
        """Return the current settings of a server."""
        if server not in self._settings:
            self._settings[server] = settings_of(self.history.settings, self.network, server)
        return self._settings[server]

    def note_network(self, network: Network, event: int) -> None:
        """Store the network after an event, and whether the event changed settings of the servers."""
        before, self.network = self.network, network
        if network.changed_settings == before.changed_settings:
            return
        self._settings.clear()
        initial = self.history.settings.options
        servers = (0, *before.overrides, *network.overrides)
        if any(
            before.current_options(initial, server) != network.current_options(initial, server)
            for server in servers
        ):
            self.options_since = event
        if any(before.timing_of(server) != network.timing_of(server) for server in servers):
            busy_us = busy_until_us(self.hosts.values(), with_elections=False)
            self.note_latest("settled", max(busy_us, self.branch.time_at(event + 1)), event)
            self.recent.clear()

    def settled_us(self) -> int:
        """Return the time after which all heartbeats and disk writes follow the current settings."""
        return self.latest("settled") or 0

    def note_commit(self, index: int, event: int) -> None:
        """Store that event number ``event`` committed the entries up to ``index``."""
        self.note_latest("committed", index, event)
        self._committed = index

    def committed(self) -> int:
        """Return the highest index that is known to be committed in this branch."""
        return self._committed

    def note_latest(self, key: Hashable, value: Any, event: int) -> None:
        """Store a new value for this key. ``latest`` then returns this value."""
        self._latest.setdefault(key, []).append((event, value))

    def latest(self, key: Hashable) -> Any:
        """Return the newest value for this key, or None. Also search the parent branches."""
        known = self._latest.get(key)
        if known:
            return known[-1][1]
        facts, bound = self._parent, self.branch.fork
        while facts is not None:
            known = facts._latest.get(key)
            # This branch contains the parent's events only up to the fork. The parent can have many
            # later events, so find the last value before the fork with a binary search.
            at = bisect_left(known, bound, key=itemgetter(0)) if known else 0
            if known and at:
                return known[at - 1][1]
            bound = min(bound, facts.branch.fork)
            facts = facts._parent
        return None
