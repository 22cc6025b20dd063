"""Find lines that prove a violation of Raft, and lines that only look like one.

A proof consists of two lines that each contain all the values that it needs. Values of other lines can only
weaken it to a suspicion:

- Free text, and a line whose server or cluster is uncertain, prove nothing.
- A value that decreases is a proof only within one run of one process, and only if the order of the lines is known.
- Raft assumes that disks keep their data. If a server has lost a term, its guarantees for this term do not hold.
  But a term that a program fails to store looks the same, so this does not excuse two leaders of one cluster.
- A program can log a vote before it stores the vote. So a vote before a restart counts only if it has arrived.
- Lines that can be from different runs of a cluster prove nothing.
- Some programs have other documented rules, which their patterns state.
"""

from collections import defaultdict
from collections.abc import Callable

import attrs

from raftviz.core.properties import properties
from raftviz.core.properties.properties import Property
from raftviz.extras.report.cluster_log import ClusterLog
from raftviz.extras.report.conclusions.continuity import Continuity
from raftviz.extras.report.conclusions.elections import FIRST_TERM
from raftviz.extras.report.observations import Sight

MOST_FINDINGS = 200
"""The maximum number of violations, and of suspicions."""

FREE_TEXT = "raftviz is only guessing what these lines mean."
EARLIER_TERM = (
    "One of the lines doesn't give its term, so raftviz took the term from an earlier line."
)
HEARSAY = "One of the lines doesn't come from the leader itself."
UNKNOWN_ORDER = "The order of the lines is uncertain."
LOST_DATA = (
    "A server lost its data, was restored from a backup, or belongs to a new cluster. Raft assumes that disks "
    "don't lose data."
)
UNSEEN_START = "The server may have restarted in between with older data."
UNSTORED = (
    "The server restarted in between. It may have lost its data, been restored from a backup, or stopped "
    "before it stored the earlier value."
)
IMPLIED_VOTE = "One of the lines only says that the server is a candidate."

_ENDS = ("start", "stop", "panic")

_VOTE_REQUESTS = ("requestvote", "msgvote")


@attrs.frozen
class Contradiction:
    """Two lines that contradict a property. ``doubt`` says why they are no proof, or is empty."""

    property: Property
    explanation: str
    first: Sight
    second: Sight
    doubt: str = ""
    term: int = 0
    """The term in which no server may have lost data, or 0."""


@attrs.frozen
class _Claim:
    """A line that names the leader of a term or the vote in a term, and why it proves nothing."""

    line: Sight
    server: int
    doubt: str = ""
    run: int = 0


@attrs.define
class _RecentLines:
    """The last lines with some values since the start of a server."""

    number: int = 0
    term: Sight | None = None
    commit: Sight | None = None
    own_entries: Sight | None = None
    """The last line with the end of the log in a term that the server leads."""
    led_term: int = 0
    asked_term: int = 0
    """The term in which the server is a candidate, or 0."""


class ProofFinder:
    """Compares lines. Give it all lines in the order of time, and then call ``finish``."""

    def __init__(self, log: ClusterLog, name: Callable[[int], str]) -> None:
        self._log, self._name = log, name
        self._pattern = pattern = log.files[0].pattern
        self._knows_starts = pattern.knows("start")
        self._continuity = Continuity(log)
        self._found: dict[tuple[str, int, int], Contradiction] = {}
        self._runs: dict[int, _RecentLines] = defaultdict(_RecentLines)
        self._started: set[int] = set()
        """The servers whose logs show starts. The others can be filtered."""
        self._terms: dict[int, Sight] = {}
        """For each server, its last line with a term."""
        self._leaders: dict[int, dict[int, _Claim]] = defaultdict(dict)
        self._votes: dict[tuple[int, int], _Claim] = {}
        self._arrived: set[tuple[int, int, int]] = set()
        """The votes that a candidate has received: the voter, the term and the candidate."""
        self._commits: dict[int, Sight] = {}
        """For each term, the line with the highest commit index."""
        self._leader_logs: dict[int, Sight] = {}
        """For each term, the first line with the end of the leader's log."""
        self._lost_terms: dict[int, int] = defaultdict(int)
        """For each server, the highest term that it has lost."""
        self._wiped_term = 0.0
        """The highest term of a server that has then lost all its data."""

    def note(self, line: Sight) -> None:
        """Compare a line with the earlier ones."""
        self._continuity.note(line)
        facts, server = line.facts, line.server
        event, role, term = facts.get("event"), facts.get("role"), facts.get("term")
        if event in _ENDS:
            self._runs[server] = _RecentLines(self._runs[server].number + 1)
            self._started |= {server} if event == "start" else set()
        elif event == "lost-data":
            self._wiped_term = float("inf")
        run = self._runs[server]
        is_proposed = self._pattern.candidate_may_pre_vote and (
            role == "candidate" or event == "pre-vote"
        )
        if term is not None and not is_proposed:
            self._note_term(run, line, term)
        if not self._pattern.vote_can_move:
            self._note_leader(run, line, term or 0)
            if term and not is_proposed:
                self._note_vote(run, line, term)
        if role or (term and term != run.asked_term):
            run.asked_term = (term or 0) if role == "candidate" else 0
        if "commit" in facts or "index" in facts:
            self._note_log(run, line, term or 0)

    def _note_term(self, run: _RecentLines, line: Sight, term: int) -> None:
        server, last = line.server, self._terms.get(line.server)
        if last and term < (old := last.facts["term"]):
            if run.term is None:
                doubt = UNSTORED
            else:
                doubt = UNSEEN_START if not term or self._can_be_start(line) else ""
            if doubt:
                self._lost_terms[server] = max(self._lost_terms[server], old)
                if term < FIRST_TERM and not self._pattern.is_own:
                    self._wiped_term = max(self._wiped_term, old)
                run.commit = run.own_entries = None
            text = f"{self._name(server)}'s term dropped from {old} to {term}."
            self._add(Contradiction(properties.MONOTONIC_TERM, text, last, line, doubt), old)
        run.term = self._terms[server] = line

    def _can_be_start(self, line: Sight) -> bool:
        """Return whether a line can be the first one after a start whose own lines were filtered out."""
        is_follower = line.facts.get("role") == "follower"
        return is_follower and self._knows_starts and line.server not in self._started

    def _note_leader(self, run: _RecentLines, line: Sight, term: int) -> None:
        if line.facts.get("role") == "leader":
            claim = _Claim(line, line.server, "" if term else EARLIER_TERM)
            run.led_term = term or run.led_term
            term = term or run.asked_term
        elif (leader := line.facts.get("leader")) and self._log.has_own_log(leader):
            claim = _Claim(line, leader, HEARSAY)
        else:
            return
        if term:
            known = self._leaders[term].setdefault(claim.server, claim)
            if known.doubt and not claim.doubt:
                self._leaders[term][claim.server] = claim

    def _note_vote(self, run: _RecentLines, line: Sight, term: int) -> None:
        facts, server = line.facts, line.server
        if voter := facts.get("voter"):
            self._arrived.add((voter, term, server))
        if "voted_for" in facts:
            claim = _Claim(line, facts["voted_for"], run=run.number)
        elif _asks_for_votes(line, term):
            claim = _Claim(line, server, run=run.number)
        elif facts.get("role") == "candidate":
            claim = _Claim(line, server, IMPLIED_VOTE, run.number)
        else:
            return
        old = self._votes.get((server, term))
        if old is None or (old.server == claim.server and not claim.doubt):
            if claim.server:
                self._votes[server, term] = claim
        elif old.server != claim.server and not (
            claim.server and self._log.may_be_same(old.server, claim.server)
        ):
            is_stored = old.run == claim.run or (server, term, old.server) in self._arrived
            doubt = old.doubt or claim.doubt or ("" if is_stored else UNSTORED)
            again = f"voted for {self._name(claim.server)}" if claim.server else "erased that vote"
            text = (
                f"{self._name(server)} voted for {self._name(old.server)} in term {term} and then {again} in "
                "the same term."
            )
            self._add(Contradiction(properties.VOTE_ONCE, text, old.line, line, doubt, term), term)

    def _note_log(self, run: _RecentLines, line: Sight, term: int) -> None:
        me, facts = self._name(line.server), line.facts
        commit, index, last = facts.get("commit"), facts.get("index"), run.commit
        old = last.facts["commit"] if last else 0
        doubt = UNSEEN_START if 0 in (commit, index) or self._can_be_start(line) else ""
        if last and commit is not None and commit < old:
            is_leader = facts.get("role") == "leader" and term == last.facts.get("term")
            if is_leader or not doubt:  # a start explains it, and is no fault
                text = f"{me}'s commit index dropped from {old} to {commit} while {me} was running."
                self._add(Contradiction(properties.MONOTONIC_COMMIT_INDEX, text, last, line), old)
        if index is not None and commit is not None and index < commit:
            text = f"{me}'s commit index is {commit}, but its log ends at entry {index}."
            self._add(Contradiction(properties.ORDERING, text, line, line), 0)
        elif index is not None and last and index < old:
            text = f"{me} knew entry {old} was committed, but later its log ended at entry {index}."
            self._add(
                Contradiction(properties.COMMITTED_ENTRIES_KEPT, text, last, line, doubt), old
            )
        if commit is not None:
            run.commit = line
            if term and commit > self._commits.setdefault(term, line).facts["commit"]:
                self._commits[term] = line
        if index is not None and term and term == run.led_term:
            self._note_leader_log(run, line, term, index)

    def _note_leader_log(self, run: _RecentLines, line: Sight, term: int, index: int) -> None:
        if line.facts.get("role") != "leader":
            return
        self._leader_logs.setdefault(term, line)
        last, run.own_entries = run.own_entries, line
        if last and last.facts["term"] == term and index < last.facts["index"]:
            text = f"As leader of term {term}, {self._name(line.server)} deleted entry {index + 1} from its own log."
            self._add(Contradiction(properties.LEADER_APPEND_ONLY, text, last, line), term)

    def _add(self, finding: Contradiction, number: int) -> None:
        """Keep one finding for each property, server and number. A proof replaces a suspicion."""
        key = finding.property.name, finding.second.server, number
        if key not in self._found or (self._found[key].doubt and not finding.doubt):
            self._found[key] = finding

    def finish(self) -> tuple[list[Contradiction], list[Contradiction]]:
        """Return the proved violations and the suspicions, each in the order of time."""
        self._compare_leaders()
        self._compare_leader_logs()
        found = [
            attrs.evolve(finding, doubt=self._doubt(finding)) for finding in self._found.values()
        ]
        found.sort(key=lambda finding: finding.second.time_us)
        proved = [finding for finding in found if not finding.doubt]
        return proved[:MOST_FINDINGS], [finding for finding in found if finding.doubt][
            :MOST_FINDINGS
        ]

    def _compare_leaders(self) -> None:
        for term, claims in self._leaders.items():
            best, *others = sorted(claims.values(), key=lambda claim: bool(claim.doubt))
            for other in (
                claim for claim in others if not self._log.may_be_same(best.server, claim.server)
            ):
                earlier, two = sorted((best, other), key=lambda claim: claim.line.time_us)
                text = f"{self._name(earlier.server)} and {self._name(two.server)} are both leaders of term {term}."
                lines = earlier.line, two.line
                self._add(
                    Contradiction(properties.ELECTION_SAFETY, text, *lines, other.doubt, term), term
                )

    def _compare_leader_logs(self) -> None:
        """An entry that is committed in a term is in the log of each leader of a higher term."""
        highest: Sight | None = None
        for term in sorted({*self._commits, *self._leader_logs}):
            line = self._leader_logs.get(term)
            if highest and line and line.facts["index"] < (commit := highest.facts["commit"]):
                text = (
                    f"{self._name(line.server)} is the leader of term {term}, but it's missing entry {commit}, "
                    "which was committed in an earlier term."
                )
                first, second = sorted((highest, line), key=lambda sight: sight.time_us)
                self._add(
                    Contradiction(properties.LEADER_COMPLETENESS, text, first, second, term=1), term
                )
            own = self._commits.get(term)
            if own and (highest is None or own.facts["commit"] > highest.facts["commit"]):
                highest = own

    def _doubt(self, finding: Contradiction) -> str:
        """Return the most important reason why a finding is no proof, or ""."""
        if any(
            self._log.files[line.file].pattern.trust != "exact"
            for line in (finding.first, finding.second)
        ):
            return FREE_TEXT
        if 0 < finding.term <= self._lost_term(finding):
            return LOST_DATA
        if finding.property is properties.ELECTION_SAFETY:
            return finding.doubt or self._continuity.leaders_doubt(
                finding.first, finding.second, finding.term
            )
        needs_order = not finding.term or finding.second.facts.get("voted_for") == 0
        doubt = finding.doubt or self._continuity.doubt(finding.first, finding.second)
        return doubt or ("" if not needs_order or self._is_ordered(finding) else UNKNOWN_ORDER)

    def _lost_term(self, finding: Contradiction) -> float:
        """Return the highest term in which a loss of data explains a finding."""
        lost = [*self._lost_terms.values()]
        if finding.property is properties.ELECTION_SAFETY:
            if self._pattern.is_own:
                lost = []
            elif self._continuity.is_one_run(finding.first, finding.second):
                return 0  # a cluster that is set up again or restored starts all its servers
            elif self._continuity.is_named(finding.first, finding.second):
                # If both leaders have older data, the whole cluster can be restored from a backup.
                lost = [
                    min(self._lost_terms[line.server] for line in (finding.first, finding.second))
                ]
        return max([self._wiped_term, *lost])

    def _is_ordered(self, finding: Contradiction) -> bool:
        """Return whether the first line was certainly written first. A file can have the newest line first."""
        first, second = finding.first, finding.second
        if first is second:
            return True
        if first.file != second.file:
            return False
        file = self._log.files[first.file]
        has_order = file.pattern.time is None or (first.is_timed and second.is_timed)
        spans = self._log.covered_us(first.server)
        if first.is_timed and spans and spans[0][0] == spans[-1][1]:
            return False  # all lines have the same time
        return has_order and file.is_reversed == (first.line > second.line)


def _asks_for_votes(line: Sight, term: int) -> bool:
    """Return whether a server sends a request for votes in its current term."""
    facts = line.facts
    is_sent = "to" in facts and facts.get("from", line.server) == line.server
    is_current = facts.get("message_term", term) == term
    return is_sent and is_current and facts.get("message") in _VOTE_REQUESTS
