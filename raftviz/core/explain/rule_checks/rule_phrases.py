"""A short phrase for each function in ``Rules``, which shows its arguments and its result.

A phrase decides nothing: whether a condition holds is always the result of the rule. The phrase only
compares the values, so it stays true if a bug changes this result.
"""

from collections.abc import Callable, Collection, Mapping

import attrs
import msgspec

from raftviz.core.explain.event_words.message_words import index_span
from raftviz.core.sim.quorum_counts import Counted, count_quorum
from raftviz.raft.addresses import Naming
from raftviz.raft.cluster import Cluster
from raftviz.raft.inputs import ChangeLearners, ChangeVoters, Input, Received
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    RequestVoteResponse,
    ServerMessage,
)
from raftviz.raft.quorum import Configuration, majority
from raftviz.raft.server import Candidate, Leader, Persistent, Server
from raftviz.raft.state_machine import SESSION_EXPIRED, Replica, command_words
from raftviz.raft.transition import Timer
from raftviz.system.plurals import counted

_NOUNS = {Counted.COPIES: "known copy", Counted.CONTACTS: "server"}


class StepPhrase(msgspec.Struct, frozen=True, gc=False):
    """The values of a step. ``holds`` says whether a condition holds, and is None for other steps.

    A step that ``is_detail`` is muted in a list. ``effect`` is what follows from this step alone.
    """

    text: str
    holds: bool | None = None
    is_detail: bool = False
    effect: str = ""

    @property
    def with_effect(self) -> str:
        """The text for a list of steps."""
        return f"{self.text}: {self.effect}" if self.effect else self.text


def _detail(text: str, holds: bool | None = None) -> StepPhrase:
    return StepPhrase(text, holds, is_detail=True)


def _sign(left: int, other: int) -> str:
    if left == other:
        return f"{left} = {other}"
    return f"{left} {'<' if left < other else '>'} {other}"


def _at_least(left: int, other: int) -> str:
    return f"{left} {'<' if left < other else '≥'} {other}"


def _up_to(index: int) -> str:
    return f"up to #{index}" if index else "no entries"


def _timer(timer: Timer) -> StepPhrase:
    words = {Timer.KEEP: "its timer keeps running", Timer.SAME: "reuses the same timeout"}
    return _detail(words.get(timer, "resets its timer to a random timeout"))


# ruff: noqa: ARG002, D102, FBT001 - each method has the name and the parameters of a rule
@attrs.frozen
class RulePhrases:
    """The phrases for one event. ``server`` is the state before it, and ``happened`` is its input.

    Each method has the name of a rule. It receives the result of the rule, and then its arguments. It
    returns None if there is nothing to say.
    """

    server: Server
    happened: Input | None
    naming: Naming
    cluster: Cluster

    @property
    def votes(self) -> Counted:
        """What the rule ``quorum`` counts in this event. It decides about both votes and pre-votes."""
        message = self.happened.message if isinstance(self.happened, Received) else None
        return Counted.VOTES if isinstance(message, RequestVoteResponse) else Counted.PRE_VOTES

    def share(
        self, what: Counted, servers: Collection[int], members: Configuration, suffix: str = ""
    ) -> str:
        """Return a text such as “2 votes, needs 3”. In joint consensus, it has a part for each group."""
        count = count_quorum(self.cluster, self.server, what, agreed=servers, members=members)
        needs = "Raft needs" if count.is_changed and not count.is_plain else "needs"
        noun = _NOUNS.get(what, what.value)
        parts: list[str] = []
        for group in count.groups:
            needed = group.needed if count.is_plain else majority(len(group.voters))
            agreed = str(len(group.agreed)) if parts else counted(len(group.agreed), noun) + suffix
            parts.append(f"{agreed}, {needs} {needed}")
        return "old: {}; new: {}".format(*parts) if members.outgoing else parts[0]

    @property
    def _sender(self) -> str:
        return self.naming.name(self.happened.sender if isinstance(self.happened, Received) else 0)

    def of(self, rule: str) -> Callable[..., StepPhrase | None]:
        """Return the method for the rule with this name."""
        method: Callable[..., StepPhrase | None] = getattr(self, rule)
        return method

    # Terms

    def accepts_term(self, result: bool, current: int, theirs: int) -> StepPhrase:
        has_moved = current != self.server.current_term  # an earlier step has compared the terms
        return StepPhrase(f"term {_at_least(theirs, current)}", result, has_moved)

    accepts_leader = accepts_term

    def adopts_term(self, result: bool, _: Server, message: ServerMessage) -> StepPhrase | None:
        return None if result else StepPhrase(f"ignores term {message.term}")

    def steps_down(self, result: bool, leader: Server, message: ServerMessage) -> StepPhrase | None:
        if result == (message.term > leader.current_term):
            return None
        role = "steps down" if result else "stays leader"
        return StepPhrase(f"term {_sign(message.term, leader.current_term)}", effect=role)

    def term_after_stale_response(
        self, result: int, term: int, _: ServerMessage
    ) -> StepPhrase | None:
        return None if result == term else StepPhrase("compares with its request's term")

    def vote_in_term(self, result: int, voted_for: int, old: int, new: int) -> StepPhrase | None:
        kept = f"keeps its vote for {self.naming.name(result)}"
        if new != old:
            return StepPhrase(f"new term {_sign(new, old)}" + (f", {kept}" if result else ""))
        if not voted_for:
            return None
        return _detail(kept if result else "forgets its vote")

    # Elections

    def may_start_election(
        self, result: bool, server: Server, members: Configuration
    ) -> StepPhrase:
        if members.has_vote(server.id):
            return _detail("is a voting member", result)
        return StepPhrase("isn't a voter in its latest configuration", result)

    def election_term(self, result: int, server: Server) -> StepPhrase | None:
        return StepPhrase(f"stays in term {result}") if result == server.current_term else None

    def vote_request_recipients(
        self, result: tuple[int, ...], others: tuple[int, ...], answered: frozenset[int]
    ) -> StepPhrase | None:
        if not result:
            return None
        is_all = result == others and len(others) > 4
        return StepPhrase(f"asks {f'all {len(others)}' if is_all else self.naming.names(result)}")

    def last_log(self, result: tuple[int, int], log: Log) -> StepPhrase:
        last = "#{} (term {}) as its last entry".format(*result)
        return StepPhrase(f"reports {last if any(result) else 'an empty log'}")

    def timer_for_election(self, result: Timer) -> StepPhrase:
        return _timer(result)

    def hears_from_leader(self, result: bool, server: Server, recently: bool) -> StepPhrase:
        hears = recently and server.current_term
        text = "is still hearing from a leader" if hears else "knows of no working leader"
        return StepPhrase(text, not result)  # a vote needs the opposite of this rule

    def answers_pre_vote(self, result: bool, current: int, proposed: int) -> StepPhrase | None:
        return None if result else StepPhrase(f"term {_sign(proposed - 1, current)}", result)

    def binding_vote(self, result: int, server: Server, _: RequestVoteRequest) -> StepPhrase | None:
        if result == server.voted_for:
            return None
        return StepPhrase(f"ignores its vote for {self.naming.name(server.voted_for)}")

    def may_vote(self, result: bool, voted_for: int, candidate: int) -> StepPhrase:
        voted = "itself" if voted_for == self.server.id else self.naming.name(voted_for)
        return StepPhrase(f"has voted for {voted}" if voted_for else "hasn't voted", result)

    def log_is_up_to_date(self, result: bool, log: Log, index: int, term: int) -> StepPhrase:
        if term != log.last_term:
            return StepPhrase(f"last term {_sign(term, log.last_term)}", result)
        if not index and not log.last_index:
            return _detail("both logs are empty", result)
        indexes = _at_least(index, log.last_index)
        return StepPhrase(f"last term {term} = {term}, last index {indexes}", result)

    def timer_after_vote_request(self, result: Timer, granted: bool) -> StepPhrase | None:
        return None if isinstance(self.server.role, Leader) else _timer(result)

    def add_vote(
        self, result: frozenset[int], granted: frozenset[int], voter: int, members: Configuration
    ) -> StepPhrase:
        name = self.naming.name(voter)
        role = self.server.role
        is_known = voter in (role.granted if isinstance(role, Candidate) else granted)
        if result == granted and (is_known or voter not in granted):
            return StepPhrase(f"has already counted {name}")
        return StepPhrase(f"counts {name}'s vote{' again' if is_known else ''}")

    def quorum(self, result: bool, voters: Collection[int], members: Configuration) -> StepPhrase:
        return StepPhrase(self.share(self.votes, voters, members), result)

    def wins_at_once(
        self, result: bool, voters: Collection[int], members: Configuration
    ) -> StepPhrase:
        return StepPhrase(
            self.share(Counted.VOTES, voters, members),
            result,
            is_detail=len(members.voters) > 1,
        )

    def has_won(
        self, result: bool, role: Candidate, has_quorum: bool, members: Configuration
    ) -> StepPhrase | None:
        counts = f"{counted(len(role.granted), 'vote')}, {counted(len(role.refused), 'refusal')}"
        return None if result == has_quorum else StepPhrase(counts, result)

    def log_with_new_leader(self, result: Log, server: Server, leader: int) -> StepPhrase | None:
        first, last = result.last_index + 1, server.log.last_index
        return StepPhrase(f"deletes {index_span(first, last)}") if first <= last else None

    def next_index_at_start(self, result: int, log: Log) -> StepPhrase:
        return _detail(f"nextIndex starts at {result}")

    def begins_with_no_op(self, result: bool, wanted: bool) -> StepPhrase:
        return StepPhrase("appends a no-op") if result else _detail("doesn't append a no-op")

    # What a leader sends

    def heartbeat_to(
        self, result: tuple[int, ...], leader: Leader, others: tuple[int, ...]
    ) -> StepPhrase | None:
        whom = "all followers" if result == others else f"only {self.naming.names(result)}"
        return StepPhrase(f"contacts {whom}") if others else None

    def last_to_send(self, result: int, first: int, last: int) -> StepPhrase | None:
        return StepPhrase(f"sends only {index_span(first, result)}") if result < last else None

    def entry_term(self, result: int, current: int, command: Command) -> StepPhrase:
        return StepPhrase(f"the new entry gets term {result}")

    def prev_log_term(self, result: int, log: Log, first: int) -> StepPhrase | None:
        return _detail(f"asks for a match at #{first - 1} (term {result})") if first > 1 else None

    def may_answer(self, result: bool, index: int, commit_index: int) -> StepPhrase:
        response = "responds right away" if result else "no response yet"
        return StepPhrase(f"#{index} isn't committed: {response}")

    def answers_by_index(self, result: bool) -> StepPhrase | None:
        return StepPhrase("matches results to clients by index alone") if result else None

    # What a follower stores

    def entries_match(self, result: bool, log: Log, index: int, term: int) -> StepPhrase:
        own = log.term_at(index)
        if not index:
            text = "no earlier entry to compare"
        elif index < log.snapshot_index:
            text = f"#{index} is in its snapshot"
        elif own is None:
            text = f"is missing #{index}"
        elif own == term:
            text = f"has #{index} from term {term}"
        else:
            text = f"its #{index} has term {own}, not {term}"
        return StepPhrase(text, result)

    def follows_despite_mismatch(self, result: bool) -> StepPhrase | None:
        return None if result else StepPhrase("stays a candidate")

    def timer_after_rejection(self, result: Timer) -> StepPhrase | None:
        return StepPhrase("doesn't reset its timer") if result is Timer.KEEP else None

    def conflict_at(self, result: tuple[int, int], log: Log, index: int, term: int) -> StepPhrase:
        return StepPhrase("reports term {1} starting at #{0}".format(*result))

    def keeps_committed(self, result: bool, conflict: int | None, commit: int) -> StepPhrase | None:
        if conflict is None:
            return None
        state = "committed" if conflict <= commit else "not known to be committed"
        return StepPhrase(f"its conflicting #{conflict} is {state}", result, is_detail=result)

    def kept_at_conflict(self, result: int, previous: int, commit: int) -> StepPhrase | None:
        return StepPhrase(f"keeps {_up_to(result)} after a conflict") if result < previous else None

    def merge_entries(self, result: Log, log: Log, entries: tuple[Entry, ...]) -> StepPhrase:
        first = log.last_common_index(result) + 1
        changes = [
            f"{verb} {index_span(first, other_log.last_index)}"
            for verb, other_log in (("deletes", log), ("appends", result))
            if first <= other_log.last_index
        ]
        if len(changes) > 1 and (old := log.term_at(first)) != (new := result.term_at(first)):
            return StepPhrase(f"its #{first} has term {old}, not {new}", effect=", ".join(changes))
        known = f"already has {index_span(entries[0].index, entries[-1].index)}"
        return StepPhrase(", ".join(changes) or known)

    def commit_index_from(
        self, result: int, request: AppendEntriesRequest, log: Log, commit_index: int
    ) -> StepPhrase:
        theirs = request.leader_commit
        text = f"the leader committed {_up_to(theirs)}"
        if result < commit_index:
            return StepPhrase(
                text, effect=f"its commit index drops from {commit_index} to {result}"
            )
        if theirs <= commit_index:
            return _detail(f"{text}: nothing new to commit")
        if request.last_new_index < theirs:
            text += f", but this request stops before #{request.last_new_index + 1}"
        return StepPhrase(text, result > commit_index)

    def acknowledged_index(
        self, result: int, request: AppendEntriesRequest, log: Log
    ) -> StepPhrase | None:
        if result == request.last_new_index:
            return None
        covered = f"this request covers {_up_to(request.last_new_index)}"
        return StepPhrase(covered, effect=f"acknowledges {_up_to(result)}")

    # What a leader learns

    def match_index_after_success(
        self, result: int, server: Server, old: int, response: AppendEntriesResponse
    ) -> StepPhrase:
        verb = "still assumes" if result == old else "notes"
        return StepPhrase(f"{verb} that {self._sender} has {_up_to(result)}")

    def next_index_after_success(self, result: int, old: int, match_index: int) -> StepPhrase:
        verb = "stays" if result == old else "becomes"
        return _detail(f"{self._sender}'s nextIndex {verb} {result}")

    def skips_terms(self, result: bool, wanted: bool) -> StepPhrase | None:
        return None if result == wanted else StepPhrase("goes back one entry")

    def back_off(
        self, result: int, log: Log, match_index: int, response: AppendEntriesResponse
    ) -> StepPhrase:
        index, term = response.conflict_index, response.conflict_term
        hint = f"has term {term} starting at #{index}" if term else f"is missing #{index}"
        return StepPhrase(f"{self._sender} {hint}", effect=f"tries #{result}")

    def next_index_after_rejection(
        self, result: int, old: int, match_index: int, retry: int
    ) -> StepPhrase | None:
        return StepPhrase(f"goes back further, to #{result}") if result < min(old, retry) else None

    def replicated_index(self, result: int, leader: Leader, members: Configuration) -> StepPhrase:
        committed, stored = self.server.commit_index, leader.match_index
        if max(result, *stored.values()) <= committed:
            return _detail(f"no known copies past #{committed}, which is committed")
        index = max(result, committed + 1)
        holders = [server for server, match in stored.items() if match >= index]
        copies = self.share(Counted.COPIES, holders, members, f" of #{index}")
        # A new leader counts copies at once, but this count is no condition for its election.
        is_aside = result <= committed and not isinstance(self.server.role, Leader)
        return StepPhrase(copies, result > committed, is_detail=is_aside)

    def leader_commit_index(
        self, result: int, log: Log, replicated: int, current: int, commit_index: int
    ) -> StepPhrase | None:
        if replicated <= commit_index:
            return None
        term = log.term_at(replicated)
        text = f"the current term ({term})" if term == current else f"term {term}, not {current}"
        return StepPhrase(f"#{replicated} has {text}", result > commit_index)

    # State machines, snapshots and disks

    def execute(
        self, result: tuple[Replica, str], replica: Replica, command: Command
    ) -> StepPhrase:
        words = command_words(command.text)
        if result[1] == SESSION_EXPIRED:
            return StepPhrase(f"doesn't execute {words}: the session has expired")
        if result[0] is replica and command.client:
            return StepPhrase(f"doesn't execute {words} again")
        return _detail(f"applies {words}")

    def applied_after_failure(self, result: int, last_applied: int, index: int) -> StepPhrase:
        verb = "stays" if result == last_applied else "becomes"
        return StepPhrase(f"#{index} failed: lastApplied {verb} {result}")

    def session_id(self, result: int, index: int, client: int) -> StepPhrase:
        return StepPhrase(f"opens session {result} for {self.naming.name(client)}")

    def compaction_index(self, result: int, server: Server, through: int | None) -> StepPhrase:
        return StepPhrase(f"has applied #{server.last_applied}: snapshot up to #{result}")

    def needs_snapshot(self, result: bool, index: int, commit_index: int) -> StepPhrase:
        text = f"snapshot up to #{index}, has committed {_up_to(commit_index)}"
        return StepPhrase(text, result, is_detail=index > commit_index)

    def installed_state(self, result: Replica, old: Replica, received: Replica) -> StepPhrase:
        if result == received:
            return _detail("replaces its state machine")
        return StepPhrase("keeps values that aren't in the snapshot")

    def retains_suffix(self, result: bool, log: Log, index: int, term: int) -> StepPhrase:
        text = f"{'has' if log.term_at(index) == term else 'is missing'} #{index} from term {term}"
        if not len(log):
            return _detail(f"{text}: no entries to keep")
        return StepPhrase(
            text, result, effect="keeps later entries" if result else "deletes its log"
        )

    def must_persist(self, result: bool, before: Server, after: Server) -> StepPhrase:
        return _detail("writes the change to disk" if result else "writes nothing to disk")

    def first_write(
        self, result: Persistent, stored: Persistent, changed: Persistent
    ) -> StepPhrase | None:
        if result in (changed, stored):
            return None
        vote = f"vote for {self.naming.name(result.voted_for)}" if result.voted_for else "no vote"
        return StepPhrase(f"first writes “{vote}” with term {result.current_term}")

    def recovered(self, result: Persistent | None, found: Persistent | None) -> StepPhrase:
        if found is None:
            return StepPhrase("its disk is damaged", result is not None)
        verb, found = ("its disk has", found) if result in (found, None) else ("restores", result)
        vote = f"vote for {self.naming.name(found.voted_for)}" if found.voted_for else "no vote"
        entries = counted(len(found.log), "entry")
        text = f"{verb} term {found.current_term}, {vote}, {entries}"
        return StepPhrase(text, result is not None)

    # Extensions

    def keeps_leading(
        self, result: bool, heard: Collection[int], members: Configuration
    ) -> StepPhrase:
        return StepPhrase(self.share(Counted.CONTACTS, heard, members, " in contact"), result)

    def vote_after_lost_quorum(self, result: int, voted_for: int) -> StepPhrase | None:
        return None if result == voted_for else StepPhrase("forgets its vote")

    def may_take_over(self, result: bool, match_index: int, last_index: int) -> StepPhrase:
        return StepPhrase(
            f"its successor has {_up_to(match_index)} and needs #{last_index}", result
        )

    def may_change_members(self, result: bool, log: Log, commit: int, term: int) -> StepPhrase:
        changes = log.configurations
        if changes and changes[-1][0] > commit:
            text = f"the change in #{changes[-1][0]} isn't committed"
        elif log.term_at(commit) != term:
            text = f"hasn't committed an entry from term {term}"
        else:
            text = "no earlier membership change is pending"
        # A leader asks this after each event. It matters if a user has asked for a change.
        is_asked = (
            isinstance(self.happened, ChangeVoters | ChangeLearners) and log is self.server.log
        )
        return StepPhrase(text, result, is_detail=not is_asked)

    def next_configuration(
        self, result: Configuration, current: Configuration, voters: tuple[int, ...]
    ) -> StepPhrase:
        new = self.naming.names(result.voters)
        if result.outgoing:
            old = self.naming.names(result.outgoing)
            return StepPhrase(f"joint consensus of old ({old}) and new ({new})")
        are_same = result.voters == current.voters and not current.outgoing
        return StepPhrase(f"voters {'stay' if are_same else 'become'} {new}")

    def has_caught_up(
        self, result: bool, match_index: int, until: int, duration: int, timeout: int
    ) -> StepPhrase:
        if match_index >= until and duration >= timeout:
            time = counted(duration, "heartbeat")
            return StepPhrase(f"catching up took {time}, at least an election timeout", result)
        time = f", after {counted(duration, 'heartbeat')}" if duration >= timeout else ""
        return StepPhrase(
            f"new servers acknowledged up to #{match_index} and need #{until}{time}", result
        )

    def read_index(self, result: int, log: Log, commit_index: int, term: int) -> StepPhrase:
        is_new = log.term_at(commit_index) != term
        remark = f", nothing committed in term {term}" if is_new else ""
        return StepPhrase(f"read index {result}{remark}")

    def read_is_ready(self, result: bool, index: int, commit: int, applied: int) -> StepPhrase:
        return StepPhrase(f"lastApplied {_at_least(applied, index)}", result)

    def confirmed_round(
        self, result: int, confirmed: Mapping[int, int], members: Configuration
    ) -> StepPhrase:
        role = self.server.role
        waiting = role.tasks.reads if isinstance(role, Leader) else ()
        number = waiting[0].round if waiting else confirmed[self.server.id]
        servers = [server for server, latest in confirmed.items() if latest >= number]
        share = self.share(Counted.READ, servers, members, " as leader")
        # Without a new response, a read has only waited for the state machine.
        return StepPhrase(share, result >= number, not isinstance(self.happened, Received))

    def lease_is_valid(self, result: bool, beats: int, until: int) -> StepPhrase:
        if until <= 0:
            return StepPhrase("has no lease", result)
        left = f"lasts {counted(until - beats, 'more heartbeat')}"
        return StepPhrase(f"its lease {left if beats < until else 'has expired'}", result)
