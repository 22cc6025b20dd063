"""Tell the effects that matter in a scene of a continuation."""

from collections.abc import Iterator, Sequence

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.events import Delivered, TimedOut
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.world import World
from raftviz.raft import reasons as why
from raftviz.raft.addresses import mention
from raftviz.raft.log import Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    ClientResponse,
    RequestVoteRequest,
)
from raftviz.raft.quorum import is_quorum
from raftviz.raft.sentences import (
    NOTHING_SAID,
    Phrase,
    paragraph,
    say,
)
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.tools.consequences.phrases import entries_words, server_words, the_client, you

_MOST_EFFECTS = 3
"""A scene names only its last effects."""


class SceneEffects:
    """The effects of the scenes after a decision. ``start`` is the cluster before the decision."""

    def __init__(self, decision: OpenDecision, start: World) -> None:
        self._decision, self._me = decision, decision.server.id
        self._past = start.branch
        self._logs = {host.id: host.server.log for host in start.hosts.values()}
        logs = [*self._logs.values()]
        self._agreed = min(log.last_common_index(logs[0]) for log in logs)
        """All logs were equal up to this index, so nothing about these entries is worth telling."""

    def _names(self, *servers: int) -> Phrase:
        return server_words(self._me, *servers)

    def outcome(self, act: acts.Action | None, records: Sequence[Record], world: World) -> Phrase:
        """Return the effects of a scene with these events, if any. ``world`` is the cluster at its end."""
        effects = [*dict.fromkeys((*self._effects(records), *self._failure(act, records, world)))]
        if act is not None:
            return paragraph(*effects[-_MOST_EFFECTS:])
        if not effects and self._decision.case is d.ALL_SAVED:
            return say("The response waits until your disk has written what it already had.")
        if not effects:
            return NOTHING_SAID
        beats = any(explanation.reason is why.SEND_HEARTBEAT for explanation in records[0].because)
        waits = beats and self._decision.name in (d.ACCEPT, d.DELETE)
        wait = say("The <leader> waits for its next <heartbeats>.") if waits else ""
        return paragraph(wait, *effects[-_MOST_EFFECTS:])

    def _effects(self, records: Sequence[Record]) -> Iterator[Phrase]:
        changes = [
            (record, record.before.server, record.after.server)
            for record in records
            if isinstance(record.before, Host) and isinstance(record.after, Host)
            if record.after.status is not CRASHED
        ]
        losers: dict[tuple[int, Entry], list[int]] = {}
        for record, old, new in changes:
            if (lost := lost_entries(old, new)) and not self._is_decision(record):
                losers.setdefault((new.leader_id, lost[0]), []).append(new.id)
        for record, old, new in changes:
            yield from self._of_role(record, old, new, records)
            yield from self._of_vote(record, records)
            if self._is_decision(record):
                yield from self._of_answer(record, old, new)
            elif lost := lost_entries(old, new):
                servers = self._names(*losers[new.leader_id, lost[0]])
                yield say(
                    "{who} overwrites {entries} on {servers}.",
                    who=self._names(new.leader_id),
                    entries=entries_words(lost[:1]),
                    servers=servers,
                )
            yield from self._of_retry(record, old, new)
            yield from self._of_commit(record, old, new)
            if any(explanation.reason is why.SEND_TO_LEADER for explanation in record.because):
                yield say("{who} is not the <leader>, so it refuses.", who=self._names(new.id))

    def _failure(
        self, act: acts.Action | None, records: Sequence[Record], world: World
    ) -> Iterator[Phrase]:
        """If the scene is about an election that has no winner, say this."""
        request, first = self._decision.flight.message, records[0].after if records else None
        if isinstance(act, acts.Timeout | acts.Elect | acts.ReachVoters) and isinstance(
            first, Host
        ):
            server, term = first.id, first.server.current_term
        elif isinstance(act, acts.Decide) and act.decision == d.VOTE:
            assert isinstance(request, RequestVoteRequest)
            server, term = request.candidate_id, request.term
        else:
            return
        candidate = world.hosts[server].server
        if isinstance(candidate.role, Candidate) and candidate.current_term == term:
            yield from self._missing_votes(candidate, candidate.role.granted, world)
        elif any(record.part == server and _gives_up(record) for record in records):
            yield say("{who} learns of a higher <term>, and gives up.", who=self._names(server))

    def _missing_votes(
        self, candidate: Server, received: frozenset[int], world: World
    ) -> Iterator[Phrase]:
        """Name the votes that have arrived. Other votes can be on their way, or lost."""
        if not is_quorum(received, world.cluster.configuration_of(candidate)):
            who, others = self._names(candidate.id), received - {candidate.id}
            if not others:
                yield say("So far, {who} has only its own <vote>: no majority.", who=who)
            else:
                yield say(
                    "So far, {who} has only the <votes> of {other}: no majority.",
                    who=who,
                    other=self._names(*received),
                )

    def _is_decision(self, record: Record, *names: str) -> bool:
        """Return whether an event is the decision, and whether it has one of these names, if there are any."""
        event = record.event
        is_message = isinstance(event, Delivered) and event.flight.id == self._decision.flight.id
        return is_message and (not names or self._decision.name in names)

    def _of_vote(self, record: Record, scene: Sequence[Record]) -> Iterator[Phrase]:
        """Say why servers vote for a candidate whose log is not longer than theirs."""
        request = _granted_for_last_term(record)
        if request is None:
            return
        voters = {other.part for other in scene if _granted_for_last_term(other) == request}
        vote, their = ("votes", "its") if len(voters) == 1 else ("vote", "their")
        yield (
            say(
                "{who} {vote} for {other}, whose last entry has a higher <term> than {their} own.",
                who=self._names(*voters),
                vote=vote,
                other=self._names(request.candidate_id),
                their=their,
            )
        )

    def _of_role(
        self, record: Record, old: Server, new: Server, scene: Sequence[Record]
    ) -> Iterator[Phrase]:
        who, term, event = self._names(new.id), new.current_term, record.event
        if not isinstance(new.role, Leader):
            if isinstance(old.role, Leader) and not self._is_decision(record, d.STEP_DOWN):
                cause = (
                    say(" learns of <term> {term} and", term=term)
                    if term > old.current_term
                    else ""
                )
                yield say("{who}{cause} steps down.", who=who, cause=cause)
            elif term > old.current_term and isinstance(event, TimedOut):
                yield say(
                    "The <timer> of {who} expires, so it starts an <election> in <term> {term}.",
                    who=who,
                    term=term,
                )
            elif (
                new.id == self._me
                and isinstance(old.role, Candidate)
                and new.leader_id
                and not self._is_decision(record)
            ):
                yield say(
                    "Then {who} hears from the <leader> {leader}, and becomes a <follower>.",
                    who=who,
                    leader=mention(new.leader_id),
                )
        elif isinstance(old.role, Candidate):
            voters = old.role.granted | (
                {event.flight.source} if isinstance(event, Delivered) else set()
            )
            # The picture also shows the votes that the winner did not need.
            latest = {
                other.part: other.after.server for other in scene if isinstance(other.after, Host)
            }
            voters |= {
                server.id
                for server in latest.values()
                if (server.current_term, server.voted_for) == (term, new.id)
            }
            votes = (
                ""
                if self._is_decision(record)
                else say(" with the <votes> of {who}", who=self._names(*voters))
            )
            yield say("{who} leads <term> {term}{votes}.", who=who, term=term, votes=votes)
        elif term != old.current_term:
            yield say(
                "The message moves you to <term> {term}, so you lead this term without an <election>.",
                term=term,
            )

    def _of_answer(self, record: Record, old: Server, new: Server) -> Iterator[Phrase]:
        """Say what the decision has done to the log of the server."""
        decision, request, lost = (
            self._decision,
            self._decision.flight.message,
            lost_entries(old, new),
        )
        if not isinstance(request, AppendEntriesRequest):
            return
        sender, last = mention(decision.flight.source), request.last_new_index
        if lost:
            was_promised = decision.case is d.NO_CONFLICT and self._had_confirmed(lost[-1])
            promise = ", which you had confirmed before" * was_promised
            yield say(
                "{you} lose {entries}{promise}.",
                you=you(self._me),
                entries=entries_words(lost),
                promise=promise,
            )
        if record.because[0].reason is not DECIDED or not request.entries:
            return
        first = request.entries[0]
        if lost and decision.case is d.NO_CONFLICT and new.log.last_index == last:
            yield say("You still have {last:entry}, which the request contains.", last=last)
        if decision.case is d.ENTRY_MISSING:
            yield (
                say(
                    "A log cannot have a gap, so {entries} lands at index {index}. But you tell "
                    "{sender} that your logs match up to {last:entry}.",
                    entries=entries_words((first,)),
                    index=old.log.last_index + 1,
                    sender=sender,
                    last=last,
                )
            )
        elif decision.case in (d.ENTRY_DIFFERS, d.CONFLICT):
            index = decision.right if decision.case is d.CONFLICT else request.prev_log_index
            if (kept := new.log.slice(index, index)) and kept == old.log.slice(index, index):
                yield say(
                    "{kept} But you tell {sender} that your logs match up to {last:entry}.",
                    kept=self._kept_entries(old.log, index),
                    sender=sender,
                    last=last,
                )

    def _kept_entries(self, log: Log, last: int) -> Phrase:
        """Name the entries up to ``last`` that the sender does not have. The harm begins with the first."""
        sender, first = self._decision.flight.source, last
        of_sender = self._logs.get(sender, log)
        compacted = max(log.snapshot_index, of_sender.snapshot_index)
        while compacted < first - 1 <= of_sender.last_index:
            if log.term_at(first - 1) == of_sender.term_at(first - 1):
                break
            first -= 1
        return say(
            "You keep {entries} as {first:entry}, where {sender} has another entry."
            if first == last
            else "You keep {entries}, although {sender} has other entries from {first:entry} on.",
            entries=entries_words(log.slice(first, last)),
            first=first,
            sender=mention(sender),
        )

    def _had_confirmed(self, entry: Entry) -> bool:
        """Return whether the student's server had told a leader that it stores an entry."""
        for number in reversed(range(len(self._past))):
            record = self._past[number]
            if record.part != self._me or not isinstance(record.after, Host):
                continue
            if record.after.server.log.term_at(entry.index) != entry.term:
                break
            for flight in record.flights:
                match flight.message:
                    case AppendEntriesResponse(success=True, match_index=index) if (
                        index >= entry.index
                    ):
                        return True
        return False

    def _of_retry(self, record: Record, old: Server, new: Server) -> Iterator[Phrase]:
        is_about_log = self._decision.name in (d.ACCEPT, d.DELETE) and new.id == self._me
        is_sender = new.leader_id == self._decision.flight.source
        request = self._decision.flight.message
        if is_about_log and is_sender and isinstance(request, AppendEntriesRequest):
            for last in () if self._is_decision(record) else request.entries[-1:]:
                if old.log.term_at(last.index) != last.term == new.log.term_at(last.index):
                    yield say(
                        "{server} tries again, and now {you} store {index:entry}.",
                        you=you(self._me, "you"),
                        server=mention(new.leader_id),
                        index=last.index,
                    )

    def _of_commit(self, record: Record, old: Server, new: Server) -> Iterator[Phrase]:
        is_own = self._is_decision(record, d.COMMIT)
        is_topic = self._decision.name == d.COMMIT and new.id == self._me
        first = old.commit_index if is_topic else max(old.commit_index, self._agreed)
        entries, who = new.log.slice(first + 1, new.commit_index), self._names(new.id)
        if entries and isinstance(new.role, Leader):
            results = {
                flight.target: flight.message.result
                for flight in record.flights
                if isinstance(flight.message, ClientResponse)
            }
            is_ok = {*results.values()} == {"ok"}
            template = " and tells {client} “ok”" if is_ok else " and responds to {client}"
            response = say(template, client=the_client(*results)) if results else ""
            deed = say(
                "{who} commits {entries}{response}.",
                who=who,
                entries=entries_words(entries),
                response=response,
            )
            holders = [
                server for server, at in new.role.match_index.items() if at >= new.commit_index
            ]
            reasoned = say(
                "{who} have confirmed {index:entry}, so {clause}.",
                who=self._names(*(holders or [new.id])),
                index=new.commit_index,
                clause=deed.clause,
            )
            yield deed if is_own else reasoned
        elif entries and new.id == self._me:
            cause = "" if is_own else say("learn the <leader>'s commit index, and ")
            verb = "execute" if new.last_applied >= new.commit_index else "commit"
            yield say(
                "{you} {cause}{verb} {entries}.",
                you=you(self._me),
                cause=cause,
                verb=verb,
                entries=entries_words(entries),
            )


def _granted_for_last_term(record: Record) -> RequestVoteRequest | None:
    """Return the request to which a server gave its vote, if the last term decided and not the length."""
    event, voter = record.event, record.before
    request = event.flight.message if isinstance(event, Delivered) else None
    if not (isinstance(request, RequestVoteRequest) and isinstance(voter, Host)):
        return None
    reasons, log = {explanation.reason for explanation in record.because}, voter.server.log
    is_by_rule = why.GRANT_VOTE in reasons and DECIDED not in reasons
    is_by_term = request.last_log_term > log.last_term and request.last_log_index <= log.last_index
    return request if is_by_rule and is_by_term else None


def _gives_up(record: Record) -> bool:
    was_candidate = isinstance(record.before, Host) and isinstance(
        record.before.server.role, Candidate
    )
    return was_candidate and any(
        explanation.reason is why.STEP_DOWN for explanation in record.because
    )


def lost_entries(old: Server, new: Server) -> tuple[Entry, ...]:
    """Return the entries that a server had, and no longer has."""
    return old.log.slice(old.log.last_common_index(new.log) + 1, old.log.last_index)
