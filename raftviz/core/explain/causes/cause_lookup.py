"""Search the earlier events for the causes of an event."""

from collections.abc import Iterator

import attrs

from raftviz.core.explain.causes.causality_index import LEADER, STATUSES, CausalityIndex
from raftviz.core.explain.findings.guarantees import has_secret_bug
from raftviz.core.explain.wordings.event_text import entry_content
from raftviz.core.sim.events import Delivered, Event, Lost
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.moment_counts import event_counts, has_own_rule
from raftviz.core.sim.proven_rules import quorums_at
from raftviz.core.sim.quorum_counts import Counted, QuorumCount
from raftviz.raft.addresses import Address, Naming
from raftviz.raft.quorum import majority_text
from raftviz.raft.reasons import Explanation
from raftviz.raft.sentences import Phrase, Text, say

_ADDRESS_FIELDS = "me", "other", "leader", "voter", "holder", "server", "source", "target", "client"


class ExplanationValues:
    """The values of an explanation, as attributes: ``values.term`` is the term, or 0 if there is none."""

    def __init__(self, because: Explanation) -> None:
        self._values = because.values
        self.is_reworded = bool(because.wording)
        """Whether a changed rule could make the usual reason false."""

    def __getattr__(self, key: str) -> int:
        found = self._values.get(key, 0)
        return found if isinstance(found, int) else 0

    def servers(self, key: str) -> frozenset[int]:
        """Return a set of servers, such as the servers that ``granted`` their votes."""
        found = self._values.get(key)
        return found if isinstance(found, frozenset) else frozenset()


@attrs.frozen
class Cause:
    """A cause of an event: the number of an earlier event, and a text that says what happened.

    If the cause is not an event, but the initial state or the random loss of a message, ``event``
    is -1.
    """

    event: int
    words: Text


@attrs.frozen(eq=False)
class CauseLookup:
    """Looks up earlier events that explain the event ``number``.

    The methods search only the events before the position ``before``. If they find no event, they
    return -1.
    """

    past: CausalityIndex
    number: int
    record: Record

    @property
    def naming(self) -> Naming:
        """The names of the servers and clients."""
        return self.past.history.naming_in(self.past.branch)

    def say(self, template: str, /, **values: object) -> Phrase:
        """Fill a template. As in the sentence of a reason, an address in a field such as ``{me}`` becomes a name."""
        for field in _ADDRESS_FIELDS:
            if isinstance(address := values.get(field), int):
                values[field] = self.naming.mention(address)
        return say(template, **values)

    def cause(self, event: int, template: str, /, **values: object) -> Cause:
        """Return an earlier event with the words that ``say`` returns."""
        return Cause(event, self.say(template, **values))

    @property
    def position_after(self) -> int:
        """The position in the branch right after the explained event."""
        return self.number + 1

    @property
    def position_after_cause(self) -> int:
        """The position in the branch right after the direct cause of the explained event.

        For example, the direct cause of a message's arrival is the event that sent the message.
        """
        return self.record.cause + 1 if self.record.cause >= 0 else self.number

    def this_or_cause(self, event: int) -> int:
        """Return ``event``, or the direct cause of the explained event.

        Return the direct cause if ``event`` did not happen before the explained event.
        """
        return event if event < self.number else self.record.cause

    def event_at(self, event: int) -> Event | None:
        """Return the event with this number. If the number is -1, return None."""
        if event == self.number:
            return self.record.event
        return self.past.branch[event].event if event >= 0 else None

    @property
    def _moment(self) -> Moment:
        return Moment(self.past.history, self.past.branch, self.number, self.record.time_us)

    def count(self, what: Counted) -> QuorumCount | None:
        """Return the count by which the server decided in the explained event."""
        return event_counts(self._moment, self.record).get(what)

    def needed_texts(self, count: QuorumCount) -> tuple[str, str]:
        """Return how many servers the rule in force needs, and how many Raft needs.

        The first text is empty if a changed rule is secret or no plain count. The second is empty if it adds nothing.
        """
        in_raft = majority_text(count.members)
        if has_secret_bug(self._moment):
            return "", in_raft
        if not (count.is_changed or has_own_rule(self._moment, count.what)):
            return in_raft, ""
        if not count.is_plain:
            return "", in_raft
        is_safe = count.needs_majority or quorums_at(self._moment)
        return count.needed_text, "" if is_safe else in_raft

    # Find earlier changes in the state of a server

    def last_change(self, fact: str, server: Address, before: int) -> int:
        """Return the last event in which a fact about a server changed.

        For example, ``fact`` is "term", "vote" or "role". ``causality_index`` contains all facts.
        """
        found = self.past.facts.last((fact, server), before)
        return found[0] if found else -1

    def leader_since(self, server: int, before: int) -> int:
        """Return the event in which a server became the leader."""
        return next(
            (e for e, role in self.past.facts.backwards(("role", server), before)
             if role == LEADER),
            -1,
        )  # fmt: skip

    def stop_of(self, server: Address, title: str = "") -> Iterator[Cause]:
        """If a server is not running, yield the event in which it crashed or was paused.

        ``title`` describes the server, such as ", the leader,".
        """
        fact = self.past.facts.last(("status", server), self.number)
        if fact is not None and STATUSES[fact[1]] is not Status.UP:
            host = self.past.branch[fact[0]].after
            assert isinstance(host, Host)
            did = host.status_word if host.status is Status.CRASHED else "was paused"
            yield self.cause(fact[0], "{server}{title} {did}", server=server, title=title, did=did)

    def index_reached_at(self, mark: str, server: int, index: int, before: int) -> int:
        """Return the event in which a server committed or applied the entry with this index.

        ``mark`` is "commit" or "applied".
        """
        facts = self.past.facts
        fell = facts.last((mark, "fell", server), before)
        # In a crash, a server forgets which of the entries after its snapshot are committed. If the
        # snapshot contains this entry, the server committed and applied the entry before the crash.
        # So continue the search before the crash.
        while fell is not None and index <= fell[1]:
            before = fell[0]
            fell = facts.last((mark, "fell", server), before)
        found = facts.first_reaching((mark, server), index, fell[0] if fell else 0, before)
        return -1 if found is None else found

    def entry_acknowledged_at(self, leader: int, server: int, index: int) -> int:
        """Return the event in which the leader learned that a server stores an entry."""
        since = self.leader_since(leader, self.position_after)
        found = self.past.facts.first_reaching(
            ("match", leader, server), index, max(since, 0), self.position_after
        )
        return -1 if found is None else found

    def entry_words(self, event: int, index: int) -> Text:
        """Return an entry as text: ``entry 4 (term 2, command “x=1”)``."""
        entry = self.past.entry_at(event, index) if event >= 0 else None
        if entry is None:
            return f"entry {index}"
        content = entry_content(entry, self.naming)
        if entry.command is not None:
            content = f"command “{content}”"
        return say(
            "{index:entry} ([<term> {term}, ]{content})",
            index=index,
            term=entry.term,
            content=content,
        )

    def origin_of_entry(self, server: int, event: int, index: int) -> Text:
        """Return a text that says how a server got an entry, such as “S1 appended entry 4”.

        ``event`` is the event that appended the entry. If the server had the entry from the start,
        ``event`` is -1.
        """
        if event < 0:
            return self.say(
                "{server} has had {index:entry} since the start of the simulation",
                server=server,
                index=index,
            )
        return self.say(
            "{server} appended {entry}", server=server, entry=self.entry_words(event, index)
        )

    def appended(self, server: int, index: int, before: int) -> Cause:
        """Return the event in which a server appended an entry to its log."""
        event = self.past.entry_event(server, index, before)
        return Cause(event, self.origin_of_entry(server, event, index))

    # Find lost messages

    @property
    def flight(self) -> Flight | None:
        """If a message arrived or was lost in this event, return this message."""
        event = self.record.event
        return event.flight if isinstance(event, Delivered | Lost) else None

    def lost_between(self, source: Address, target: Address, since: int) -> Iterator[int]:
        """Yield the events after ``since`` in which a message between two servers was lost.

        The latest event comes first.
        """
        for event, _ in self.past.facts.backwards(("lost", source, target), self.number):
            if event <= since:
                return
            yield event
