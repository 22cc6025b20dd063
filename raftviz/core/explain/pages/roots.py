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
from raftviz.core.explain.wordings.entry_words import entries_words
from raftviz.core.explain.wordings.event_text import event_sentence
from raftviz.core.session.waves import only_saves
from raftviz.core.sim.events import Acted, Lost, TimedOut
from raftviz.core.sim.history import Moment
from raftviz.raft.extensions.reasons import START_AFTER_PRE_VOTES
from raftviz.raft.log import Entry
from raftviz.raft.sentences import as_phrase, enumerated, joined, say
from raftviz.raft.server import Candidate, Follower, Leader, Server

UNKNOWN = WhySentence()

_MOST_LOSSES = 20
"""The loss of an entry is searched among this number of the next lost messages of a link."""

_MOST_FAULTS = 3


def together(*parts: WhySentence) -> WhySentence:
    """Join clauses in the order of their events."""
    ordered = sorted(dict.fromkeys(filter(None, parts)), key=lambda part: part.events[:1])
    events = dict.fromkeys(event for part in ordered for event in part.events)
    texts = [text for part in ordered for text in joined("; ", [part.text]).items]
    if len({text.subject for text in texts}) == 1 and "subclause" not in texts[0].ideas:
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
            carried = getattr(lost.flight.message, "entries", ())
            if lost.why != "untold" and (
                entry is None or entry in carried or lost.why in ("cut", "crashed")
            ):
                yield number, lost
                return
            since = number

    def losses(
        self, server: int, others: Iterable[int], since: int, entry: Entry | None = None
    ) -> WhySentence:
        """Tell the faults that have lost a server's messages to others after the event ``since``."""
        faults: dict[int, Cause] = {}
        targets, single = {}, UNKNOWN
        for other in others:
            for number, lost in self._first_loss(server, other, since, entry):
                causes = [*causes_of_ending(self.at(number), lost.flight)]
                if lost.why == "dropped" or not causes:
                    words = event_sentence(self.past.branch[number], self.naming).clause
                    single = single or WhySentence(words, (number,))
                elif causes[-1].event in faults or len(faults) < _MOST_FAULTS:
                    fault = causes[-1]
                    if lost.why == "loss":
                        fault = Cause(fault.event, "the network lost messages at random")
                    # One action can cut several links, whose words differ.
                    if str(faults.setdefault(fault.event, fault).words) == str(fault.words):
                        targets[other] = number
        if not faults:
            return single
        events = sorted(faults)
        words = self.say(
            "{faults}, so {what} from {server} did not reach {targets}",
            faults=enumerated(faults[event].words for event in events),
            what=entries_words([entry]) if entry else "a message",
            server=server,
            targets=self.naming.mentions(targets),
        )
        return WhySentence(words, (*(event for event in events if event >= 0), *targets.values()))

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
            for event, server in self.past.facts.backwards((role, term), self.position_after)
        }

    def silence(self) -> WhySentence:
        """Tell why the server of this election, or of this request for pre-votes, heard from no leader."""
        record, me = self.record, self.record.part
        if record.has(START_AFTER_PRE_VOTES):
            asked = self.last_change("pre_asked", me, self.number)
            return self.at(asked).silence() if asked >= 0 else UNKNOWN
        if isinstance(record.event, Acted):
            return WhySentence(self.say("{me} was made to time out", me=me), (self.number,))
        server, since = self.server(me), record.cause
        if not isinstance(record.event, TimedOut) or since < 0:
            return of_causes(causes_of(self.past, self.number, record)[:1])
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
        return self.clause([since], *INTERRUPTIONS, Kind.STEP_DOWN) or next(lost_responses, UNKNOWN)

    def _silent_leader(self, leader: int, since: int) -> WhySentence:
        lost = self.losses(leader, [self.record.part], since)
        if stop := self.stop_since(leader, since):
            stop = WhySentence(say("the <leader> {stop}", stop=stop.text), stop.events)
        return (
            stop
            or lost
            or self.clause([self.last_change("role", leader, self.number)], Kind.STEP_DOWN)
        )

    def election(self, term: int, candidate: int = 0) -> tuple[WhySentence, WhySentence]:
        """Tell the root and the start of a candidate's election, or else of the first election of a term."""
        starts = self.became(Candidate, term)
        start = starts.get(candidate, min(starts.values(), default=-1))
        if start < 0:
            return UNKNOWN, UNKNOWN
        lookup = self.at(start)
        return lookup.silence() or lookup.failed_election(), self.clause([start], Kind.ELECTION)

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

    def absence(self, entry: Entry, servers: list[int]) -> WhySentence:
        """Tell why these servers lacked an entry."""
        for server in servers:
            cut = self.past.facts.last(("stored", "cut", server), self.number)
            lost = self.change(cut[0], Kind.LOST_ENTRIES) if cut else None
            if lost and entry in lost.entries:
                return self.result(lost.number)
        for event in self.creation(entry).events:
            leader = self.past.branch[event].part
            # After its leadership, a server sends no entries.
            end = self.past.facts.last(("led", leader, entry.term), self.number)
            if end is None:
                return self.losses(leader, servers, event, entry)
            return self.at(end[0]).losses(leader, servers, event, entry) or self.clause(
                end[:1], Kind.CRASH, Kind.STEP_DOWN
            )
        return UNKNOWN
