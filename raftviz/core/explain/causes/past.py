"""The events before a moment, in which *Why?* looks for its answers."""

import attrs

from raftviz.core.explain.causes.causality_index import LEADER, STATUSES, CausalityIndex, Key
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Network
from raftviz.raft.addresses import Address
from raftviz.raft.sentences import Phrase, say

_ADDRESS_FIELDS = "me", "other", "leader", "voter", "holder", "server", "source", "target", "client"


@attrs.frozen(eq=False)
class RunPast:
    """The events of a branch up to ``moment``, with an index to search them.

    Events are given by their numbers, and -1 stands for no event.
    """

    index: CausalityIndex
    moment: Moment
    shown: Moment | None = None
    """The moment that the user sees. It is set only if ``moment`` was moved back to an earlier event."""

    # Go to another moment

    def as_of(self, event: int) -> "RunPast":
        """Return the past up to and including an event."""
        return self._until(event + 1, event)

    def before(self, event: int) -> "RunPast":
        """Return the past at the time of an event, but without this event."""
        return self._until(event, event)

    def _until(self, count: int, event: int) -> "RunPast":
        time_us = self.moment.branch[event].time_us if event >= 0 else self.moment.branch.begins_us
        moment = attrs.evolve(self.moment, count=max(count, 0), time_us=time_us)
        return RunPast(self.index, moment, self.shown or self.moment)

    @property
    def present(self) -> "RunPast":
        """The past of the moment that the user sees."""
        return RunPast(self.index, self.shown) if self.shown else self

    @property
    def is_over(self) -> bool:
        """Whether the user sees later events, so that sentences about this moment need the past tense."""
        return self.moment.count < self.present.moment.count

    # Read records and states

    def record(self, event: int) -> Record:
        """Return the record of an event."""
        return self.moment.branch[event]

    def host(self, server: int) -> Host:
        """Return the host of a server at the moment."""
        return self.moment.history.host_at(self.moment.branch, server, self.moment.count)

    @property
    def highest_term(self) -> int:
        """The highest term of any server at the moment."""
        return max(self.host(server).server.current_term for server in self.moment.servers)

    def network_after(self, event: int) -> Network:
        """Return the network directly after an event."""
        return self.moment.history.network_at(self.moment.branch, event + 1)

    # Word

    def say(self, template: str, /, **values: object) -> Phrase:
        """Fill a template. In fields that hold an address, such as ``{me}``, insert the server's or client's name."""
        for field in _ADDRESS_FIELDS:
            if isinstance(address := values.get(field), int):
                values[field] = self.moment.naming.mention(address)
        return say(template, **values)

    def when(self, event: int, word: str = "at") -> str:
        """Return words such as “ at 404 ms”. They are empty on the whiteboard, and if the time is unknown."""
        if event < 0 or self.network_after(event).is_whiteboard:
            return ""
        if self.present.moment.network.is_whiteboard:
            return ""
        return self.moment.history.times.when(word, self.record(event).time_us, 0)

    # Find events

    def first_after(self, key: Key, event: int) -> int:
        """Return the first event after ``event`` that set the fact ``key``, such as ``("role", 3)``, or -1."""
        return next(self.index.facts.forwards(key, event + 1, self.moment.count), (-1, 0))[0]

    def last_change(self, fact: str, server: Address, before: int | None = None) -> int:
        """Return the last event that changed a fact about a server, such as "term", "vote" or "role"."""
        found = self.index.facts.last(
            (fact, server), self.moment.count if before is None else before
        )
        return found[0] if found else -1

    def leader_since(self, server: int) -> int:
        """Return the last event in which a server became the leader. It need not lead any more."""
        roles = self.index.facts.backwards(("role", server), self.moment.count)
        return next((event for event, role in roles if role == LEADER), -1)

    def leader_until(self, server: int) -> int:
        """Return the event that ended a server's last leadership, or -1 if it still leads or has never led."""
        since = self.leader_since(server)
        return self.first_after(("role", server), since) if since >= 0 else -1

    def stopped_at(self, server: Address) -> int:
        """Return the event in which a server crashed or was paused, or -1 if it is running."""
        found = self.index.facts.last(("status", server), self.moment.count)
        return found[0] if found and STATUSES[found[1]] is not Status.UP else -1

    def appended_at(self, server: int, index: int, term: int | None = None) -> int:
        """Return the last event that added an entry with this index (and ``term``, if given) to a server's log."""
        return self.index.entry_event(server, index, self.moment.count, term)

    def committed_at(self, server: int, index: int) -> int:
        """Return the event in which a server's commit index reached an index, since its last crash."""
        return self._reached_at("commit", server, index)

    def applied_at(self, server: int, index: int) -> int:
        """Return the event in which a server applied an entry, since its last crash."""
        return self._reached_at("applied", server, index)

    def _reached_at(self, mark: str, server: int, index: int) -> int:
        facts, before = self.index.facts, self.moment.count
        fell = facts.last((mark, "fell", server), before)
        # A crash keeps the entries of a snapshot committed, so search for these before the crash.
        while fell is not None and index <= fell[1]:
            before = fell[0]
            fell = facts.last((mark, "fell", server), before)
        found = facts.first_reaching((mark, server), index, fell[0] if fell else 0, before)
        return -1 if found is None else found

    def acknowledged_at(self, leader: int, server: int, index: int) -> int:
        """Return the event in which ``leader``, during its last leadership, learned that ``server`` stores an entry."""
        since, key = max(self.leader_since(leader), 0), ("match", leader, server)
        found = self.index.facts.first_reaching(key, index, since, self.moment.count)
        return -1 if found is None else found
