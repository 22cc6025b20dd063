"""Find the decisions that a server must make about a message, with Raft's answer and its reason.

The answers come from the algorithm itself: it handles the message with the correct rules, and nothing
keeps the result.
"""

from collections.abc import Callable, Iterator

import attrs

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import NO, YES, Case, OpenDecision
from raftviz.core.sim.decisions.safe_commits import safe_for_follower, safe_for_leader
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.world import VARIANT_ERRORS, World
from raftviz.raft import messages
from raftviz.raft import reasons as why
from raftviz.raft.addresses import STANDARD_NAMING, name
from raftviz.raft.algorithm import receive
from raftviz.raft.cluster import Cluster
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest, RequestVoteResponse
from raftviz.raft.quorum import majority_text
from raftviz.raft.rules import RULES, first_conflict, replicated_index
from raftviz.raft.server import Candidate, Leader
from raftviz.raft.transition import must_wait

_ABOUT_TERMS = (
    RequestVoteRequest, RequestVoteResponse, AppendEntriesRequest, messages.AppendEntriesResponse,
)  # fmt: skip
"""The messages of Figure 2. Only they lead to decisions."""


def open_decisions(world: World, flight: Flight) -> dict[str, OpenDecision]:
    """Return the decisions about a message if it arrives now, by their names, in the server's order."""
    host = world.hosts.get(flight.target)
    if host is None or not host.is_up or not isinstance(flight.message, _ABOUT_TERMS):
        return {}
    cluster = attrs.evolve(world.cluster_of(host.id), rules=RULES)
    try:
        arrival = _Arrival(cluster, host, flight, heard=world.heard_recently(host))
    except VARIANT_ERRORS:  # An earlier mistake has left a state that the correct rules reject.
        return {}
    return {decision.name: decision for decision in arrival.decisions()}


class _Arrival:
    """What Raft does with a message."""

    def __init__(self, cluster: Cluster, host: Host, flight: Flight, *, heard: bool) -> None:
        self._cluster, self._host, self._flight, self._me = cluster, host, flight, host.server
        self._sender, self._term = name(flight.source), host.server.current_term
        self._raft = receive(cluster, self._me, flight.source, flight.message, heard_recently=heard)
        self._reasons = {explanation.reason for explanation in self._raft.because}

    def decisions(self) -> Iterator[OpenDecision]:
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
            yield self._leader_commit()
        if is_request:
            yield self._save()

    def _yes_or_no(
        self, name: str, right: int, case: Case, clause: str, *, is_trivial: bool = False
    ) -> OpenDecision:
        flight, me = self._flight, self._me
        return OpenDecision(name, flight, me, (YES, NO), right, case, clause, is_trivial)

    def _stale(self, what: str, term: int) -> str:
        return f"the {what} was from term {term}, and {{you}} had already reached term {self._term}"

    def _step_down(self, term: int, *, is_request: bool) -> OpenDecision:
        is_higher = term > self._term
        clause = (
            f"the term {term} in the message was {'' if is_higher else 'not '}higher than "
            f"{{your}} term {self._term}"
        )
        case, right = (d.HIGHER_TERM, YES) if is_higher else (d.NO_HIGHER_TERM, NO)
        is_trivial = not (is_higher or is_request)
        return self._yes_or_no(d.STEP_DOWN, right, case, clause, is_trivial=is_trivial)

    def _vote(self, request: RequestVoteRequest) -> OpenDecision:
        me, log, sender = self._me, self._me.log, self._sender
        if why.REFUSE_VOTE_STALE_TERM in self._reasons:
            return self._yes_or_no(
                d.VOTE, NO, d.STALE_CANDIDATE, self._stale("request", request.term)
            )
        if request.term == self._term and me.voted_for:
            is_same = me.voted_for == request.candidate_id
            clause = (
                f"{{you}} had already given the vote of term {self._term} to {name(me.voted_for)}"
            )
            if not is_same:
                return self._yes_or_no(d.VOTE, NO, d.ALREADY_VOTED, clause)
            if why.GRANT_VOTE in self._reasons:
                clause += ", so a repeated answer gives no second vote"
                return self._yes_or_no(d.VOTE, YES, d.SAME_CANDIDATE, clause)
        if not request.last_log_index:
            logs = f"the log of {sender} was empty"
        elif not log.last_index:
            logs = "{your} log was empty"
        elif request.last_log_term != log.last_term:
            logs = (
                f"the last entry of {sender} had term {request.last_log_term}, and {{your}} last entry "
                f"had term {log.last_term}. The higher last term wins, whatever the length"
            )
        else:
            logs = (
                f"the log of {sender} ended at index {request.last_log_index} and {{your}} log at "
                f"index {log.last_index}, with the same last term"
            )
        if why.GRANT_VOTE not in self._reasons:
            clause = f"the log of {sender} was less up-to-date: {logs}"
            return self._yes_or_no(d.VOTE, NO, d.LOG_OUTDATED, clause)
        clause = f"{{you}} had not voted in term {request.term}"
        if not d.has_no_entries(request, me):
            clause += f", and the log of {sender} was at least as up-to-date: {logs}"
        return self._yes_or_no(d.VOTE, YES, d.LOG_UP_TO_DATE, clause)

    def _lead(self, response: RequestVoteResponse, role: Candidate) -> OpenDecision:
        if response.term < self._term:
            return self._yes_or_no(d.LEAD, NO, d.STALE_VOTE, self._stale("response", response.term))
        granted = role.granted | ({self._flight.source} if response.vote_granted else set())
        needed = majority_text(self._cluster.configuration_of(self._me))
        voters = STANDARD_NAMING.names(granted)
        clause = (
            f"{{you}} had the votes of {voters} in term {self._term}, and a majority is {needed}"
        )
        if why.WIN_ELECTION in self._reasons:
            return self._yes_or_no(d.LEAD, YES, d.ENOUGH_VOTES, clause)
        if response.vote_granted and self._flight.source in role.granted:
            clause += f". The vote of {self._sender} counts only once"
        return self._yes_or_no(d.LEAD, NO, d.TOO_FEW_VOTES, clause)

    def _about_entries(self, request: AppendEntriesRequest) -> Iterator[OpenDecision]:
        log, before = self._me.log, request.prev_log_index
        if why.REJECT_STALE_LEADER in self._reasons:
            yield self._yes_or_no(
                d.ACCEPT, NO, d.STALE_LEADER, self._stale("request", request.term)
            )
        elif why.REJECT_MISSING in self._reasons:
            clause = f"the request followed entry {before}, but {{your}} log ended at index {log.last_index}"
            yield self._yes_or_no(d.ACCEPT, NO, d.ENTRY_MISSING, clause)
        elif why.REJECT_MISMATCH in self._reasons:
            clause = (
                f"the request followed an entry {before} of term {request.prev_log_term}, but {{your}} "
                f"entry {before} had term {log.term_at(before)}"
            )
            yield self._yes_or_no(d.ACCEPT, NO, d.ENTRY_DIFFERS, clause)
        elif why.REJECT_COMMITTED not in self._reasons:
            match = f"{{you}} had the previous entry (index {before}, term {request.prev_log_term})"
            clause = f"the term {request.term} of {self._sender} was not lower than {{your}} term {self._term}"
            if not d.has_no_entries(request, self._me):
                clause += (
                    f", and {match if before else 'the request began at the start of the log'}"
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
            clause = "no entry of the request had another term than {your} entry at the same index"
            equal = [
                at for at in indexes if at >= first and log.last_index <= request.last_new_index
            ]
        else:
            case, theirs = d.CONFLICT, request.entries[conflict - first].term
            clause = (
                f"the first conflict was at index {conflict}: {{your}} entry had term "
                f"{log.term_at(conflict)}, and the entry of {self._sender} had term {theirs}"
            )
            equal = [at for at in indexes if first <= at < conflict]
        answers, is_trivial = (*indexes, d.NO_ENTRY), log.last_index < first
        right = conflict or d.NO_ENTRY
        return OpenDecision(
            d.DELETE, self._flight, self._me, answers, right, case, clause, is_trivial, (*equal,)
        )

    def _commit(self, case: Case, clause: str, *, is_trivial: bool) -> OpenDecision:
        known, after = self._me.commit_index, self._raft.server
        answers = (*range(known + 1, after.log.last_index + 1), known)
        right, is_trivial = after.commit_index, is_trivial or len(answers) == 1
        flight = self._flight
        if isinstance(flight.message, AppendEntriesRequest):
            safe = safe_for_follower(after, flight.message)
        else:
            safe = safe_for_leader(self._cluster, after)
        return OpenDecision(
            d.COMMIT, flight, self._me, answers, right, case, clause, is_trivial, safe_commit=safe
        )

    def _follower_commit(self, request: AppendEntriesRequest) -> OpenDecision:
        told, checked = request.leader_commit, request.last_new_index
        is_trivial = told <= self._me.commit_index
        clause = f"the commit index of {self._sender} was {told}"
        if told <= checked:
            clause += ", and a follower commits as far as its leader, but no further"
            return self._commit(d.LEADER_COMMIT, clause, is_trivial=is_trivial)
        clause += f", but the request showed only that the logs match up to index {checked}"
        return self._commit(d.LAST_CHECKED, clause, is_trivial=is_trivial)

    def _leader_commit(self) -> OpenDecision:
        after, known = self._raft.server, self._me.commit_index
        configuration = self._cluster.configuration_of(after)
        stored = replicated_index(after.as_leader, configuration)
        matches = sorted(after.as_leader.match_index.items())
        holders: Callable[[int], str] = lambda index: STANDARD_NAMING.names(  # noqa: E731
            [server for server, match in matches if match >= index]
        )
        if stored <= known:
            case = d.TOO_FEW_COPIES
            clause = (
                f"{{you}} knew of entry {known + 1} only on {holders(known + 1) or 'no disk'}, and a "
                f"majority is {majority_text(configuration)}"
            )
        elif after.commit_index == known:
            case = d.EARLIER_TERM
            clause = (
                f"entry {stored} was from the earlier term {after.log.term_at(stored)}. A leader counts "
                f"copies only for entries of its own term, which was {self._term}"
            )
        else:
            has_older = after.log.term_at(known + 1) != self._term
            case = d.OWN_TERM_ON_TOP if has_older else d.ENOUGH_COPIES
            clause = (
                f"entry {stored} was the last entry on a majority ({holders(stored)}), and it was from "
                f"{{your}} own term {self._term}"
            )
            clause += ". This also commits all earlier entries" * has_older
        return self._commit(case, clause, is_trivial=False)

    def _save(self) -> OpenDecision:
        after, durable = self._raft.server, self._host.disk.durable
        if not any(must_wait(after, *sent, durable) for sent in self._raft.messages):
            clause = "everything that the response confirms was already on {your} disk"
            return self._yes_or_no(d.SAVE, NO, d.ALL_SAVED, clause, is_trivial=True)
        if why.GRANT_VOTE in self._reasons:
            what = f"the vote for {self._sender}"
        elif after.log is not durable.log and after.log.last_index:
            what = f"entry {after.log.last_index}"
        else:
            what = f"the term {after.current_term}"
        clause = f"the response confirms {what}, which was not on {{your}} disk yet"
        return self._yes_or_no(d.SAVE, YES, d.UNSAVED, clause)
