"""Write the sentences that say why a leader was lost, and why an election began."""

from raftviz.extras.report.conclusions.elections import Election
from raftviz.extras.report.conclusions.evidence import CitedLine
from raftviz.extras.report.conclusions.likely_causes import ServerProblem
from raftviz.extras.report.conclusions.outages import Outage
from raftviz.extras.report.conclusions.periods import LeaderlessView, Leadership
from raftviz.extras.report.sentences.wording import ReportWording, span_text

NO_LEADER_YET = "There was no leader yet."

LEADER_CRASHED = "The leader, {}, had crashed or been killed."

LEADER_STOPPED = "The leader, {}, was shut down."

STEPPED_DOWN = "The leader, {}, had become a follower."

UNKNOWN_CAUSE = "raftviz didn't find a line that says why."

LIKELY = "Likely cause: "

POSSIBLE = "Possible cause: "

_ENDINGS = {
    "stop": LEADER_STOPPED,
    "no-majority": "The leader, {}, stepped down because it couldn't reach a majority.",
    "start": "The leader, {}, had restarted.",
    "follower": STEPPED_DOWN,
}

Cause = tuple[str, list[CitedLine | None]]
"""A sentence, and its lines."""


class CauseSentences:
    """Writes the causes of outages and elections."""

    def __init__(self, words: ReportWording) -> None:
        self._words, self._account, self._name = words, words.account, words.name
        account = self._account
        self._elections = {election.term: election for election in account.elections}
        self._leaders = {leadership.term: leadership for leadership in account.leaderships}
        views = sorted(account.views, key=lambda view: bool(view.last_leader))
        self._asking = {(view.server, view.asked_term): view for view in views}
        """For each candidate and term, its view. A view that names the lost leader is preferred."""
        self._crashes = {
            event.last: event
            for event in account.events
            if event.kind == "crashed" and event.basis != "guess"
        }

    def loss(self, outage: Outage) -> Cause:
        """Return why an outage began, or "" if the logs do not say."""
        old, new = outage.previous, outage.next
        election = self._elections.get(new.term) if new else None
        is_next = election and old and old.term + 1 == election.term
        if election and is_next and election.kind in ("transfer", "removal"):
            return self.election(election)
        is_follower = old and old.why == "follower"
        if old and _has_ended(
            old, outage.end if new and outage.end and not is_follower else outage.first
        ):
            return self.ending(old)
        if outage.view and outage.view.last_leader not in (0, outage.view.server):
            return self._explained(
                self._silence(outage.view), outage.view.first, outage.view.last_leader
            )
        # Without the terms, the logs can lack another leader after the previous one.
        is_last = old and (
            is_next or outage.sign or (outage.view and outage.view.followed == old.leader)
        )
        return self._explained(("", []), outage.first, old.leader if old and is_last else 0)

    def ending(self, old: Leadership) -> Cause:
        """Return how a leader lost its role."""
        crash = self._crashes.get(old.end) if old.end else None
        text = LEADER_CRASHED if crash else _ENDINGS[old.why]
        cause: Cause = text.format(self._name(old.leader)), [old.stop or old.end]
        if old.why == "start":
            panic = crash and self._account.causes.panic(crash.first)
            return self._with_problem(cause, panic, is_likely=True) if panic else cause
        return self._explained(cause, old.end, old.leader) if old.end and not old.stop else cause

    def _explained(self, cause: Cause, loss: CitedLine, leader: int) -> Cause:
        """Add the problem that explains the loss of a leader, if there is one."""
        if found := self._account.causes.of(loss, leader):
            return self._with_problem(cause, found[0], is_likely=found[1])
        return cause

    def _with_problem(self, cause: Cause, problem: ServerProblem, *, is_likely: bool) -> Cause:
        """Add a problem as the likely or as a possible cause."""
        text, lines = cause
        mark = LIKELY if is_likely else POSSIBLE
        return f"{text} {mark}{self._problem(problem)}.".strip(), [problem.line, *lines]

    def _problem(self, problem: ServerProblem) -> str:
        words, when = self._words, self._words.when("at", problem.line)
        name = self._name(problem.server) if problem.server else "a server"
        length = span_text(problem.length_us)
        match problem.kind:
            case "slow_disk" if problem.length_us:
                start = words.time_of(problem.line._replace(time_us=problem.start_us))
                return f"a disk write on {name} started at {start} and took {length}"
            case "slow_disk":
                return f"the disk on {name} was slow{when}"
            case "late_heartbeat":
                delay = f" {length}" if problem.length_us else ""
                return f"{name} stalled and sent a heartbeat{delay} late{when}"
            case "panic":
                return f"{name} exited with an error{when}"
            case _:
                return f"a failed connection to {name}, logged by {self._name(problem.line.server)}{when}"

    def _silence(self, view: LeaderlessView) -> Cause:
        server, leader = self._name(view.server), self._name(view.last_leader)
        election = self._elections.get(view.asked_term)
        attempt = election.candidates.get(view.server) if election else None
        if view.has_pre_votes or (view.attempts and (attempt is None or attempt.kind == "timeout")):
            return f"{server} hadn't heard from the leader, {leader}, in time.", [view.first]
        return f"The last leader {server} knew of was {leader}.", [view.first]

    def election(self, election: Election) -> Cause:
        """Return why an election began, as far as the logs say."""
        return self._event_before(election) or self._timeout(election)

    def is_unexplained(self, election: Election) -> bool:
        """Return whether no line says why an election began."""
        if election.kind == "timeout" or self._event_before(election):
            return False
        return not self._account.causes.of(*self._lost_leader(election))

    def _event_before(self, election: Election) -> Cause | None:
        """Return the event that made an election necessary, such as the end of a leader."""
        old, earlier = self._leaders.get(election.term - 1), self._elections.get(election.term - 1)
        leader = f"The leader, {self._name(old.leader)}," if old and old.term else "The leader"
        server = election.first.server
        if election.kind in ("transfer", "removal"):
            is_transfer = election.kind == "transfer"
            deed = "made a planned leadership transfer" if is_transfer else "was removed"
            return f"{leader} {deed}.", [election.reason]
        if election.term == 1 and self._is_new_cluster(election):
            return NO_LEADER_YET, []
        if election.kind == "start":
            return f"{self._name(server)} hadn't known of a leader since it started.", [
                election.reason
            ]
        if earlier and earlier.outcome == "failed":
            return f"Nobody won the term {earlier.term} election.", [*earlier.failure]
        if (
            old
            and _has_ended(old, election.first)
            and (old.why != "follower" or old.leader == server)
        ):
            return self.ending(old)
        return None

    def _is_new_cluster(self, election: Election) -> bool:
        """Return whether an election is the first in the logs of all servers. A wiped server also begins term 1."""
        log = self._account.log
        others = [other.first for other in self._account.elections]
        others += [other.first for other in self._account.leaderships]
        is_first = all(line.time_us >= election.first.time_us for line in others)
        # A term that no candidate is seen to begin can be older than the logs.
        is_first &= all(
            other.term == 2 and other.candidates for other in self._account.elections[1:2]
        )
        # In these programs, a wiped server asks for term 1 again, and its clock can make this look early.
        patterns = [file.pattern for file in log.files]
        is_first &= not any(
            kind.replays_members or kind.candidate_may_pre_vote for kind in patterns
        )
        servers = range(1, len(log.servers) + 1)
        return is_first and len(servers) > 1 and all(map(log.has_own_log, servers))

    def _lost_leader(self, election: Election) -> tuple[CitedLine, int]:
        """Return the line in which the first candidate has lost its leader, and this leader or 0."""
        old = self._leaders.get(election.term - 1)
        previous = old.leader if old and old.term else 0
        if view := self._asking.get((election.first.server, election.term)):
            return view.first, view.last_leader or previous or view.followed
        return election.first, previous

    def _timeout(self, election: Election) -> Cause:
        server = election.first.server
        view = self._asking.get((server, election.term))
        lost = view.last_leader if view else 0
        loss, leader = self._lost_leader(election)
        cause: Cause = f"The election timer on {self._name(server)} had expired.", [election.reason]
        if election.kind != "timeout":
            cause = (f"The previous leader was {self._name(lost)}.", [loss]) if lost else ("", [])
        elif view and lost not in (0, server):
            cause = self._silence(view)
        return self._explained(cause, loss, leader)


def _has_ended(leadership: Leadership, line: CitedLine) -> bool:
    """Return whether a leader was told to stop or had lost its role before a line."""
    end = leadership.stop or leadership.end
    return end is not None and end.time_us <= line.time_us
