"""Follow a term, an entry or a silence back to its root, such as a fault.

A fault is named only if it has stopped the server in question, or if a recorded loss of a message leads to it.
"""

from collections.abc import Iterable, Iterator

import attrs
from msgspec.structs import replace

from raftviz.core.changes.change import INTERRUPTIONS, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.causes.cause_lookup import Cause, CauseLookup
from raftviz.core.explain.causes.event_causes import causes_of
from raftviz.core.explain.causes.message_causes import causes_of_ending
from raftviz.core.explain.events.outcomes import outcome
from raftviz.core.explain.pages.answer import WhySentence
from raftviz.core.explain.wordings.change_text import ChangeText
from raftviz.core.explain.wordings.clauses import Voice, join_clauses, shared
from raftviz.core.explain.wordings.event_text import event_sentence
from raftviz.core.session.waves import only_saves
from raftviz.core.sim.events import Acted, Lost, TimedOut
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.extensions.reasons import START_AFTER_PRE_VOTES
from raftviz.raft.log import Entry
from raftviz.raft.messages import entries_of
from raftviz.raft.sentences import Phrase, as_phrase, joined, needing, say
from raftviz.raft.server import Candidate, Follower, Leader, Server

UNKNOWN = WhySentence()

_MOST_LOSSES = 20
"""The loss of an entry is searched among this number of the next lost messages of a link."""

_MOST_FAULTS = 3

_LASTING = "cut", "crashed"
"""The reasons of a loss that apply to all messages of a link."""

_MOST_TERMS = 8
"""The root of an election is searched in this number of earlier terms."""

Background = tuple[WhySentence, WhySentence]
"""The root of an event, and what happened between them. Either can be ``UNKNOWN``."""


def together(*parts: WhySentence) -> WhySentence:
    """Join clauses in the order of their events."""
    ordered = sorted(dict.fromkeys(filter(None, parts)), key=lambda part: part.events[:1])
    events = dict.fromkeys(event for part in ordered for event in part.events)
    texts = [text for part in ordered for text in joined("; ", [part.text]).items]
    is_simple = all("subclause" not in text.ideas for text in texts[:-1])
    if len({text.subject for text in texts}) == 1 and is_simple:
        return WhySentence(join_clauses(texts), (*events,))
    return WhySentence(joined("; ", texts), (*events,))


def of_causes(causes: Iterable[Cause]) -> WhySentence:
    """Join recorded causes."""
    return together(
        *(
            WhySentence(as_phrase(cause.words), (cause.event,) if cause.event >= 0 else ())
            for cause in causes
        )
    )


@attrs.frozen(eq=False)
class RootLookup(CauseLookup):
    """Returns clauses about what led to the event ``number``. They keep the secrets of ``moment``."""

    moment: Moment

    def at(self, number: int) -> "RootLookup":
        """Return the lookup for another event."""
        return RootLookup(self.past, number, self.past.branch[number], self.moment)

    def server(self, server: int) -> Server:
        """Return a server as it was before the event."""
        return self.past.history.host_at(self.past.branch, server, self.number).server

    def deciding(self, event: int) -> int:
        """Return an event, or the one that it has only saved on disk."""
        is_save = event >= 0 and only_saves(self.past.branch[event])
        return self.past.branch[event].cause if is_save else event

    def arrival(self, sent: int) -> int:
        """Return the event in which the request of a client's event has arrived or was lost, or -1."""
        ending = self.past.branch.ending_of(self.past.branch[sent].flights[0].id)
        return -1 if ending is None or ending > self.number else ending

    def change(self, event: int, *kinds: Kind) -> Change | None:
        """Return the first change of an event that has one of these kinds."""
        changes = changes_of(self.past.branch[event], event) if event >= 0 else ()
        return next((change for change in changes if change.kind in kinds), None)

    def clause(
        self, events: Iterable[int], *kinds: Kind, entry: Entry | None = None
    ) -> WhySentence:
        """Tell one change of each event in its usual words. Of its entries, name only ``entry``."""
        clauses = []
        for change in filter(None, (self.change(event, *kinds) for event in sorted({*events}))):
            text = ChangeText(replace(change, entries=(entry,)) if entry else change, self.moment)
            if entry and change.kind is Kind.APPEND and not entry.configuration:
                template = "{me} appended {entries} as {index:entry}[ in <term> {term}]"
                clauses.append(text.worded(template, index=entry.index))
            elif text.wording.past:
                detail = "" if change.kind is Kind.VOTE else text.wording.detail
                clauses.append(text.worded(text.wording.past + detail))
        voice = Voice(self.naming)
        return together(
            *(
                WhySentence(voice.phrase(clause), tuple(change.number for change in clause.changes))
                for clause in shared(clauses)
            )
        )

    def result(self, event: int) -> WhySentence:
        """Tell an event by its recorded reasons."""
        if isinstance(self.event_at(event), Lost):
            return WhySentence(
                event_sentence(self.past.branch[event], self.naming).clause, (event,)
            )
        return (
            WhySentence(outcome(self.past.branch[event], self.naming), (event,))
            if event >= 0
            else UNKNOWN
        )

    # Lost messages

    def _first_loss(
        self, source: int, target: int, since: int, entry: Entry | None
    ) -> Iterator[tuple[int, Lost]]:
        """Yield the first loss on a link. A single lost message explains only the entries that it carried."""
        for _ in range(_MOST_LOSSES):
            number = self.past.facts.first_reaching(
                ("lost", source, target), since + 1, 0, self.position_after
            )
            if number is None or not isinstance(lost := self.event_at(number), Lost):
                return
            carried = entries_of(lost.flight.message)
            if lost.why != "untold" and (entry is None or entry in carried or lost.why in _LASTING):
                yield number, lost
                return
            since = number

    def faults(
        self, server: int, others: Iterable[int], since: int, entry: Entry | None = None
    ) -> tuple[WhySentence, dict[int, int]]:
        """Tell what has lost a server's messages after an event. Also return the loss of each receiver."""
        faults: dict[str, Cause] = {}
        losses = {}
        for other in others:
            for number, lost in self._first_loss(server, other, since, entry):
                fault = [Cause(-1, ""), *causes_of_ending(self.at(number), lost.flight)][-1]
                if lost.why == "loss":
                    fault = Cause(fault.event, "the network lost messages at random")
                elif lost.why == "dropped":
                    fault = Cause(number, "you or a scenario dropped messages")
                if fault.words and (str(fault.words) in faults or len(faults) < _MOST_FAULTS):
                    faults.setdefault(str(fault.words), fault)
                    losses[other] = number
        ordered = sorted(faults.values(), key=lambda fault: fault.event)
        words = Phrase((joined(", and ", (fault.words for fault in ordered)),))
        events = tuple(fault.event for fault in ordered if fault.event >= 0)
        return WhySentence(words, events), losses

    def losses(self, server: int, others: Iterable[int], since: int) -> WhySentence:
        """Tell which of these others a server has not reached after the event ``since``, and why."""
        faults, losses = self.faults(server, others, since)
        if not losses:
            return UNKNOWN
        template = "{faults}, so {targets} did not hear from {server}"
        if any(getattr(self.event_at(loss), "why", "") not in _LASTING for loss in losses.values()):
            template = "{faults}, so {targets} missed a message from {server}"
        words = self.say(
            template, faults=faults.text, targets=self.naming.mentions(losses), server=server
        )
        return WhySentence(words, (*faults.events, *losses.values()))

    def stop_since(self, server: int, since: int) -> WhySentence:
        """Tell that a server was crashed or paused at some time after an event."""
        last = self.last_change("status", server, self.number)
        stops = [*self.stop_of(server)]
        return of_causes(stops or (self.at(last).stop_of(server) if last > since else ()))

    # Terms

    def became(self, role: type, term: int) -> dict[int, int]:
        """Return the servers that became candidates or leaders of a term, with their events, the latest first."""
        return {
            server: event
            for event, server in self.past.facts.backwards(
                (role.__name__, term), self.position_after
            )
        }

    def silence(self, terms: int = _MOST_TERMS) -> WhySentence:
        """Tell why the server of this election, or of this request for pre-votes, heard from no leader."""
        record, me = self.record, self.record.part
        if record.has(START_AFTER_PRE_VOTES):
            asked = self.last_change("pre_asked", me, self.number)
            return self.at(asked).silence(terms) if asked >= 0 else UNKNOWN
        if isinstance(record.event, Acted):
            return WhySentence(self.say("{me} was made to time out", me=me), (self.number,))
        server = self.server(me)
        is_known = isinstance(record.before, Host) and "timer" not in record.before.unknown
        if record.cause < 0 and is_known and not server.current_term:
            return WhySentence(say("the cluster started without a <leader>"))
        if not isinstance(record.event, TimedOut) or record.cause < 0:
            return of_causes(causes_of(self.past, self.number, record)[:1])
        found = self._fault_since(server, record.cause)
        if terms and self.failed_election():
            # A series of elections has its root before the first one.
            starts = self.became(Candidate, server.current_term)
            root = self.at(starts.get(me, min(starts.values()))).silence(terms - 1)
            return root if root.events else found or root
        return found

    def _fault_since(self, server: Server, since: int) -> WhySentence:
        me = server.id
        if leader := server.leader_id:
            return self._silent_leader(leader, since)
        servers = self.past.history.servers_at(self.past.branch, self.number)
        if not isinstance(server.role, Follower) and (lost := self.losses(me, servers, since)):
            return lost
        for leader in self.became(
            Leader, max(self.server(other).current_term for other in servers)
        ):
            if leader != me and (found := self._silent_leader(leader, since)):
                return found
        lost_responses = filter(None, (self.losses(other, [me], since) for other in servers))
        return self.clause([since], *INTERRUPTIONS) or next(lost_responses, UNKNOWN)

    def _silent_leader(self, leader: int, since: int) -> WhySentence:
        if stop := self.stop_since(leader, since):
            if isinstance(self.at(stop.events[0]).server(leader).role, Leader):
                return WhySentence(say("the <leader> {stop}", stop=stop.text), stop.events)
            return stop
        lost = self.losses(leader, [self.record.part], since)
        change = self.change(self.last_change("role", leader, self.number), Kind.STEP_DOWN)
        if lost or change is None:
            return lost
        return WhySentence(ChangeText(change, self.moment).with_reason.clause, (change.number,))

    def election(self, term: int, candidate: int = 0) -> tuple[WhySentence, WhySentence]:
        """Tell the root and the start of a candidate's election, or else of the first election of a term."""
        starts = self.became(Candidate, term)
        start = starts.get(candidate, min(starts.values(), default=-1))
        if start < 0:
            return UNKNOWN, UNKNOWN
        lookup = self.at(start)
        root = together(lookup.silence(), lookup.failed_election())
        return root, self.clause([start], Kind.ELECTION)

    def win(self, term: int) -> Background:
        """Tell why a term had an election, and who won it."""
        wins = self.became(Leader, term)
        root, _ = self.election(term, next(iter(wins), 0))
        return root, self.clause(wins.values(), Kind.WIN)

    def failed_election(self) -> WhySentence:
        """If the server's term had no winner before this event, name its candidates and the refusals."""
        me = self.record.part
        term = self.server(me).current_term
        starts = self.became(Candidate, term)
        if self.became(Leader, term) or not (
            started := self.clause(starts.values(), Kind.ELECTION)
        ):
            return UNKNOWN
        facts = (
            self.past.facts.last(("refused", me, voter), self.number)
            for voter in self.moment.servers
            if voter not in starts
        )
        refusals = [
            self.deciding(self.past.branch[fact[0]].cause)
            for fact in facts
            if fact and fact[1] == term
        ]
        words = say("{started}, but did not win", started=started.text)
        return together(WhySentence(words, started.events), self.clause(refusals, Kind.REFUSAL))

    def votes(self, term: int, candidate: int, voters: Iterable[int]) -> WhySentence:
        """Tell those votes of a term that a candidate has received from these voters."""
        facts = (
            self.past.facts.last(("granted", candidate, voter), self.position_after)
            for voter in voters
            if voter != candidate
        )
        arrivals = [fact[0] for fact in facts if fact and fact[1] == term]
        if self.record.part == candidate and self.change(self.number, Kind.WIN):
            arrivals.append(self.number)
        events = (self.deciding(self.past.branch[arrival].cause) for arrival in arrivals)
        return self.clause(events, Kind.VOTE, Kind.REPEATED_VOTE)

    # Entries

    def creation(self, entry: Entry) -> WhySentence:
        """Tell how a leader has appended an entry."""
        for leader in self.became(Leader, entry.term) or self.moment.servers:
            event = self.past.entry_event(leader, entry.index, self.position_after, entry.term)
            if (change := self.change(event, Kind.APPEND)) and entry in change.entries:
                return self.clause([event], Kind.APPEND, entry=entry)
        return UNKNOWN

    def copies(self, entry: Entry, servers: Iterable[int]) -> WhySentence:
        """Tell how these servers have got an entry from a leader."""
        events = (
            self.past.entry_event(server, entry.index, self.number, entry.term)
            for server in servers
        )
        changes = filter(None, (self.change(event, Kind.COPY) for event in events))
        return self.clause(
            (change.number for change in changes if entry in change.entries), Kind.COPY, entry=entry
        )

    def absence(self, entry: Entry, servers: list[int]) -> Background:
        """Tell the fault because of which these servers lacked an entry, and how far the entry came."""
        created = self.creation(entry)
        for server in servers:
            cut = self.past.facts.last(("stored", "cut", server), self.number)
            lost = self.change(cut[0], Kind.LOST_ENTRIES) if cut else None
            if lost and entry in lost.entries:
                return self.result(lost.number), created
        servers = [server for server in servers if not self.copies(entry, [server])]
        if not (created and servers):
            return UNKNOWN, created
        leader = self.past.branch[created.events[0]].part
        # After its leadership, a server sends no entries.
        end = self.past.facts.last(("led", leader, entry.term), self.number)
        faults, losses = (self.at(end[0]) if end else self).faults(
            leader, servers, created.events[0] - 1, entry
        )
        if not losses:
            return self.clause(end[:1] if end else (), Kind.CRASH), created
        template = "{created}, but {targets} did not get it"
        words = say(
            template,
            created=created.text,
            targets=needing("subclause", self.naming.mentions(losses)),
        )
        return faults, WhySentence(words, (*created.events, *losses.values()))
