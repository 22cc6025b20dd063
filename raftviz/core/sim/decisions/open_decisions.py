"""Find the decisions that a server must make about a message, with Raft's answer and its reason.

The answers come from the algorithm itself: it handles the message with the correct rules, and nothing
keeps the result.
"""

from collections.abc import Iterator

import attrs
from msgspec.structs import replace

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.beyond_figure_2 import about_execution, about_read, about_snapshot
from raftviz.core.sim.decisions.decision import NO, YES, YOU, YOUR, Case, OpenDecision
from raftviz.core.sim.decisions.safe_commits import safe_for_follower, safe_for_leader
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.quorum_counts import Counted, count_quorum
from raftviz.core.sim.world import VARIANT_ERRORS, World
from raftviz.raft import messages
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Naming, mention, mentions
from raftviz.raft.algorithm import receive
from raftviz.raft.cluster import Cluster
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest, RequestVoteResponse
from raftviz.raft.rules import RULES, first_conflict, replicated_index
from raftviz.raft.sentences import (
    NOTHING_SAID,
    Phrase,
    Text,
    needing,
    say,
)
from raftviz.raft.server import Candidate, Leader
from raftviz.raft.transition import must_wait

_ABOUT_TERMS = (
    RequestVoteRequest, RequestVoteResponse, AppendEntriesRequest, messages.AppendEntriesResponse,
)  # fmt: skip
"""The messages of Figure 2."""

_DECIDED = (*_ABOUT_TERMS, messages.InstallSnapshotRequest)

_IN_JOINT_CONSENSUS = {
    d.ENOUGH_VOTES: d.JOINT_ENOUGH_VOTES,
    d.TOO_FEW_VOTES: d.JOINT_TOO_FEW_VOTES,
    d.ENOUGH_COPIES: d.JOINT_ENOUGH_COPIES,
    d.TOO_FEW_COPIES: d.JOINT_TOO_FEW_COPIES,
}


def open_decisions(world: World, flight: Flight) -> dict[str, OpenDecision]:
    """Return the decisions about a message if it arrives now, by their names, in the server's order."""
    host = world.hosts.get(flight.target)
    if host is None or not host.is_up or not isinstance(flight.message, _DECIDED):
        return {}
    cluster = attrs.evolve(world.cluster_of(host.id), rules=RULES)
    try:
        arrival = _Arrival(
            cluster, host, flight, heard=world.believes_in_leader(host, flight.message)
        )
    except VARIANT_ERRORS:  # An earlier mistake has left a state that the correct rules reject.
        return {}
    naming = world.history.naming_in(world.branch)
    found = {decision.name: decision for decision in arrival.decisions(naming)}
    return {name: found[name] for name in d.DECISIONS if name in found}


def _with_joint_case(decision: OpenDecision) -> OpenDecision:
    """If a server needs majorities of the old and of the new members, give its decision this reason (§6)."""
    case = _IN_JOINT_CONSENSUS.get(decision.case)
    return attrs.evolve(decision, case=case) if case and decision.members.outgoing else decision


class _Arrival:
    """What Raft does with a message."""

    def __init__(self, cluster: Cluster, host: Host, flight: Flight, *, heard: bool) -> None:
        self._cluster, self._host, self._flight, self._me = cluster, host, flight, host.server
        self._sender, self._term = mention(flight.source), host.server.current_term
        self._members = cluster.configuration_of(host.server)
        self._raft = receive(cluster, self._me, flight.source, flight.message, heard_recently=heard)
        self._reasons = {explanation.reason for explanation in self._raft.because}

    def decisions(self, naming: Naming) -> Iterator[OpenDecision]:
        handled = self._flight, self._me, self._members, self._raft
        if isinstance(self._flight.message, messages.InstallSnapshotRequest):
            yield from about_snapshot(*handled)
            return
        yield from map(_with_joint_case, self._of_figure_2())
        yield from about_execution(*handled, naming)
        if self._cluster.options.reads == "index":
            yield from about_read(self._flight, self._me, self._cluster, self._raft)

    def _of_figure_2(self) -> Iterator[OpenDecision]:
        message, leads = self._flight.message, isinstance(self._me.role, Leader)
        assert isinstance(message, _ABOUT_TERMS)
        is_request = isinstance(message, RequestVoteRequest | AppendEntriesRequest)
        if is_request and not self._raft.messages:
            return  # The server ignores candidates, because it hears from its leader.
        if leads:
            yield self._step_down(message.term, is_request=is_request)
        if isinstance(message, RequestVoteRequest):
            yield self._vote(message)
        elif isinstance(message, AppendEntriesRequest):
            if not isinstance(self._raft.server.role, Leader):
                yield from self._about_entries(message)
        elif isinstance(message, RequestVoteResponse):
            if isinstance(self._me.role, Candidate) and message.term <= self._term:
                yield self._lead(message, self._me.role)
        elif why.COUNT_COPY in self._reasons and isinstance(self._raft.server.role, Leader):
            yield self._leader_commit(message)
        if is_request:
            yield self._save()

    def _yes_or_no(
        self,
        name: str,
        right: int,
        case: Case,
        clause: Phrase,
        facts: Phrase = NOTHING_SAID,
        *,
        is_trivial: bool = False,
    ) -> OpenDecision:
        flight, me = self._flight, self._me
        return OpenDecision(
            name, flight, me, self._members, (YES, NO), right, case, clause, is_trivial, facts=facts
        )

    def _stale(self, what: str, term: int) -> Phrase:
        return say(
            "the {what} was from <term> {term}, and {you} had already reached term {my_term}",
            what=what,
            term=term,
            you=YOU,
            my_term=self._term,
        )

    def _step_down(self, term: int, *, is_request: bool) -> OpenDecision:
        is_higher = term > self._term
        comparison = "higher" if is_higher else "no higher"
        clause = say(
            "the message's <term> ({term}) was {comparison} than {your} term ({my_term})",
            term=term,
            comparison=comparison,
            your=YOUR,
            my_term=self._term,
        )
        case, right = (d.HIGHER_TERM, YES) if is_higher else (d.NO_HIGHER_TERM, NO)
        is_trivial = not (is_higher or is_request)
        return self._yes_or_no(d.STEP_DOWN, right, case, clause, is_trivial=is_trivial)

    def _vote(self, request: RequestVoteRequest) -> OpenDecision:
        me = self._me
        if why.REFUSE_VOTE_STALE_TERM in self._reasons:
            return self._yes_or_no(
                d.VOTE, NO, d.STALE_CANDIDATE, self._stale("request", request.term)
            )
        if request.term == self._term and me.voted_for:
            is_same = me.voted_for == request.candidate_id
            clause = say(
                "{you} had already <voted> for {server} in <term> {term}",
                you=YOU,
                term=self._term,
                server=mention(me.voted_for),
            )
            if not is_same:
                return self._yes_or_no(d.VOTE, NO, d.ALREADY_VOTED, clause)
            if why.GRANT_VOTE in self._reasons:
                reason = say(
                    "{clause}, and repeating that answer isn't a second <vote>", clause=clause
                )
                return self._yes_or_no(d.VOTE, YES, d.SAME_CANDIDATE, reason, facts=clause)
        return self._vote_by_logs(request)

    def _logs_words(self, request: RequestVoteRequest, its_log: Text) -> Phrase:
        log = self._me.log
        if not request.last_log_index:
            return say("{its_log} was empty", its_log=its_log)
        if not log.last_index:
            return say("{your} log was empty", your=YOUR)
        if request.last_log_term != log.last_term:
            return say(
                "{its_log} ended in <term> {term} and {your} log ended in term {my_term}",
                its_log=its_log,
                term=request.last_log_term,
                your=YOUR,
                my_term=log.last_term,
            )
        return say(
            "{its_log} ended at index {index} and {your} log ended at index {my_index}, both in <term> {term}",
            its_log=its_log,
            term=log.last_term,
            index=request.last_log_index,
            your=YOUR,
            my_index=log.last_index,
        )

    def _vote_by_logs(self, request: RequestVoteRequest) -> OpenDecision:
        me, log, sender = self._me, self._me.log, self._sender
        logs = self._logs_words(request, "it")
        facts = self._logs_words(request, say("{sender}'s log", sender=sender))
        if why.GRANT_VOTE not in self._reasons:
            clause = say("{sender}'s log was behind: {logs}", sender=sender, logs=logs)
            return self._yes_or_no(d.VOTE, NO, d.LOG_OUTDATED, clause, facts)
        clause = say("{you} hadn't <voted> in <term> {term}", you=YOU, term=request.term)
        asked = say("{sender} was a <candidate> in <term> {term}", sender=sender, term=request.term)
        if (request.last_log_index, request.last_log_term) != (log.last_index, log.last_term):
            clause = say(
                "{clause}[, and {sender}'s log was at least as up-to-date ({logs})]",
                clause=clause,
                sender=sender,
                logs=needing("log_checks", logs),
            )
            logs = needing("log_checks", self._logs_words(request, "its log"))
            asked = say("{asked}[; {logs}]", asked=asked, logs=logs)
        elif not d.has_no_entries(request, me):
            logs = needing("log_checks", "both logs ended with the same entry")
            clause = say("{clause}[, and {logs}]", clause=clause, logs=logs)
        return self._yes_or_no(d.VOTE, YES, d.LOG_UP_TO_DATE, clause, asked)

    def _lead(self, response: RequestVoteResponse, role: Candidate) -> OpenDecision:
        if response.term < self._term:
            return self._yes_or_no(d.LEAD, NO, d.STALE_VOTE, self._stale("response", response.term))
        granted = role.tally | ({self._flight.source} if response.vote_granted else set())
        count = count_quorum(self._cluster, self._me, Counted.VOTES, agreed=granted)
        facts = say(
            "{you} had <votes> from {voters} in <term> {term}",
            you=YOU,
            voters=d.agreeing_servers(count),
            term=self._term,
        )
        clause = say("{facts}, and {majority}", facts=facts, majority=d.majority_words(count))
        if why.WIN_ELECTION in self._reasons:
            return self._yes_or_no(d.LEAD, YES, d.ENOUGH_VOTES, clause, facts)
        if response.vote_granted and self._flight.source in role.granted:
            clause = say(
                "{clause} ({sender}'s <vote> only counts once)",
                clause=clause,
                sender=self._sender,
            )
        return self._yes_or_no(d.LEAD, NO, d.TOO_FEW_VOTES, clause, facts)

    def _about_entries(self, request: AppendEntriesRequest) -> Iterator[OpenDecision]:
        log, before = self._me.log, request.prev_log_index
        if why.REJECT_STALE_LEADER in self._reasons:
            yield self._yes_or_no(
                d.ACCEPT, NO, d.STALE_LEADER, self._stale("request", request.term)
            )
        elif why.REJECT_MISSING in self._reasons:
            clause = say(
                "the request expected {you} to have {before:entry}, but {your} log ended at index {index}",
                you=YOU,
                before=before,
                your=YOUR,
                index=log.last_index,
            )
            yield self._yes_or_no(d.ACCEPT, NO, d.ENTRY_MISSING, clause)
        elif why.REJECT_MISMATCH in self._reasons:
            clause = say(
                "the request expected {before:entry} to be from <term> {term}, but {your} {before:entry} was "
                "from term {my_term}",
                before=before,
                term=request.prev_log_term,
                your=YOUR,
                my_term=log.term_at(before),
            )
            yield self._yes_or_no(d.ACCEPT, NO, d.ENTRY_DIFFERS, clause)
        elif why.REJECT_COMMITTED not in self._reasons:
            match = say(
                "{you} had the previous entry (index {before}, <term> {term})",
                you=YOU,
                before=before,
                term=request.prev_log_term,
            )
            clause = say(
                "{sender} was in {which} <term> ({term})",
                term=request.term,
                sender=self._sender,
                which=YOUR if request.term == self._term else "a newer",
            )
            if not d.has_no_entries(request, self._me):
                start = match if before else "the request started at the beginning of the log"
                clause = say(
                    "{clause}[, and {start}]", clause=clause, start=needing("log_checks", start)
                )
            is_trivial = not request.entries
            yield self._yes_or_no(d.ACCEPT, YES, d.LOGS_MATCH, clause, is_trivial=is_trivial)
            if request.entries:
                yield self._delete(request)
            yield self._follower_commit(request)

    def _delete(self, request: AppendEntriesRequest) -> OpenDecision:
        log, first = self._me.log, request.prev_log_index + 1
        indexes = range(log.snapshot_index + 1, log.last_index + 1)
        conflict = first_conflict(log, request.entries)
        # An entry that the request contains can be deleted, because it is appended again.
        if conflict is None:
            case = d.NO_CONFLICT
            clause = say(
                "no entry in the request had a different <term> from {your} entry at the same index",
                your=YOUR,
            )
            equal = [
                at for at in indexes if at >= first and log.last_index <= request.last_new_index
            ]
        else:
            case, theirs = d.CONFLICT, request.entries[conflict - first].term
            clause = say(
                "the first conflict was at index {conflict}, where {your} entry was from <term> {my_term} and "
                "{sender}'s was from term {theirs}",
                conflict=conflict,
                your=YOUR,
                my_term=log.term_at(conflict),
                sender=self._sender,
                theirs=theirs,
            )
            equal = [at for at in indexes if first <= at < conflict]
        answers, is_trivial = (*indexes, d.NO_ENTRY), log.last_index < first
        right = conflict or d.NO_ENTRY
        return OpenDecision(
            d.DELETE,
            self._flight,
            self._me,
            self._members,
            answers,
            right,
            case,
            clause,
            is_trivial,
            (*equal,),
        )

    def _commit(self, case: Case, clause: Phrase, *, is_trivial: bool) -> OpenDecision:
        known, after = self._me.commit_index, self._raft.server
        log = self._me.log if isinstance(after.role, Leader) else after.log
        last = max(log.last_index, after.commit_index)
        answers = (*range(known + 1, last + 1), known)
        right, is_trivial = after.commit_index, is_trivial or len(answers) == 1
        flight = self._flight
        if isinstance(flight.message, AppendEntriesRequest):
            safe = safe_for_follower(after, flight.message)
        else:
            safe = safe_for_leader(self._cluster, after)
        return OpenDecision(
            d.COMMIT,
            flight,
            self._me,
            self._members,
            answers,
            right,
            case,
            clause,
            is_trivial,
            safe_commit=safe,
            unlisted=(*range(last + 1, after.log.last_index + 1),),
        )

    def _follower_commit(self, request: AppendEntriesRequest) -> OpenDecision:
        told, checked = request.leader_commit, request.last_new_index
        is_trivial = told <= self._me.commit_index
        clause = say("{sender}'s <commit> index was {told}", sender=self._sender, told=told)
        if told <= checked:
            clause = say(
                "{clause}[, and {match}]",
                clause=clause,
                match=needing("log_checks", "the request proved that the logs match that far"),
            )
            return self._commit(d.LEADER_COMMIT, clause, is_trivial=is_trivial)
        clause = say(
            "{clause}, but the request only proved that the logs match up to index {checked}",
            clause=clause,
            checked=checked,
        )
        return self._commit(d.LAST_CHECKED, clause, is_trivial=is_trivial)

    def _leader_commit(self, response: messages.AppendEntriesResponse) -> OpenDecision:
        after, known = self._raft.server, self._me.commit_index
        # A commit can change the members, so count as the leader did before it.
        role, sender = self._me.as_leader, self._flight.source
        confirmed = max(role.match_index.get(sender, 0), response.match_index)
        matches = {**role.match_index, sender: confirmed}
        stored = replicated_index(replace(role, match_index=matches), self._members)
        stored = max(stored, after.commit_index)
        holders = [server for server in matches if matches[server] >= max(stored, known + 1)]
        count = count_quorum(self._cluster, self._me, Counted.COPIES, agreed=holders)
        facts = say(
            "as far as {you} knew, {index:entry} was {only}on {holders}",
            only="only " if stored <= known < max(matches.values()) else "",
            you=YOU,
            index=max(stored, known + 1),
            holders=d.agreeing_servers(count),
        )
        if stored <= known:
            case = d.TOO_FEW_COPIES
            clause = say("{facts}, and {majority}", facts=facts, majority=d.majority_words(count))
        elif after.commit_index == known:
            case = d.EARLIER_TERM
            clause = say(
                "{stored:entry} was from an earlier <term> ({my_term}), and a <leader> only counts copies of "
                "entries from its own <term> ({term})",
                stored=stored,
                my_term=after.log.term_at(stored),
                term=self._term,
            )
        else:
            has_older = after.log.term_at(known + 1) != self._term
            case = d.OWN_TERM_ON_TOP if has_older else d.ENOUGH_COPIES
            copies = "a <majority> ({holders})"
            if self._members.outgoing:
                copies = "a <majority> of both the old and the new voters (it was on {holders})"
            # Until logs are compared, students know no entry whose term matters.
            own = say("it was from {your} current <term> ({term})", your=YOUR, term=self._term)
            clause = say(
                "{stored:entry} was the last entry stored on {copies}[, and {own}]",
                stored=stored,
                copies=say(copies, holders=mentions(count.agreed)),
                own=own if has_older else needing("log_checks", own),
            )
            if has_older:
                clause = say(
                    "{clause}, so committing it also commits all the earlier entries", clause=clause
                )
        return attrs.evolve(self._commit(case, clause, is_trivial=False), facts=facts)

    def _save(self) -> OpenDecision:
        after, durable = self._raft.server, self._host.disk.durable
        if not any(must_wait(after, *sent, durable) for sent in self._raft.messages):
            clause = say("everything the response promised was already on {your} disk", your=YOUR)
            return self._yes_or_no(d.SAVE, NO, d.ALL_SAVED, clause, is_trivial=True)
        if why.GRANT_VOTE in self._reasons:
            what = say("the <vote> for {sender}", sender=self._sender)
        elif after.log is not durable.log and after.log.last_index:
            what = say("{index:entry}", index=after.log.last_index)
        else:
            what = say("the new <term> ({term})", term=after.current_term)
        clause = say(
            "the response depended on {what}, which wasn't on {your} disk yet", what=what, your=YOUR
        )
        decision = self._yes_or_no(d.SAVE, YES, d.UNSAVED, clause)
        if after.voted_for or after.log != durable.log or self._me.persistent != durable:
            return decision
        sentence = say(
            "Nothing breaks, since the response doesn't promise a <vote> or a new entry. If a crash erases "
            "only the <term>, it's as if the request had been lost."
        )
        return attrs.evolve(decision, safe_without_saving=sentence)
