"""Asks the rules that the servers follow who would vote for a candidate, and how many votes it needs."""

from collections.abc import Callable, Collection

import attrs

from raftviz.core.sim.history import Moment
from raftviz.core.sim.moment_counts import known_variants
from raftviz.core.sim.quorum_counts import Counted, QuorumCount, count_quorum, would_suffice
from raftviz.core.sim.server_cluster import with_rules
from raftviz.raft.cluster import Cluster
from raftviz.raft.election import is_up_to_date
from raftviz.raft.rules import RULES
from raftviz.raft.server import Candidate, Server


@attrs.frozen
class ElectionRules:
    """The rules of each server, as far as they decide an election."""

    cluster: Cluster
    variants_of: Callable[[int], tuple[str, ...]] = lambda _: ()

    @classmethod
    def at(cls, moment: Moment) -> "ElectionRules":
        """Return the rules at a moment. They are Raft's if the real ones are secret or unknown."""
        return cls(moment.history.settings.cluster, known_variants(moment))

    def cluster_of(self, server: Server) -> Cluster:
        """Return the cluster with the rules of a server."""
        return with_rules(self.cluster, self.variants_of(server.id), {})

    def last_log(self, candidate: Server) -> tuple[int, int]:
        """Return the index and the term that a candidate sends in its requests."""
        return self.cluster_of(candidate).rules.last_log(candidate.log)

    def accepts_log(self, voter: Server, last_index: int, last_term: int) -> bool:
        """Return whether a log with this last entry is good enough for a voter."""
        return is_up_to_date(self.cluster_of(voter), voter, last_index, last_term)

    def compares(self, voter: Server) -> tuple[bool, bool]:
        """Return whether a voter compares a candidate's last term with its own, and whether it compares lengths."""
        index, term = voter.log.last_index, voter.log.last_term
        by_term = [
            tuple(self.accepts_log(voter, index + longer, term + newer) for longer in (-1, 0, 1))
            for newer in (-1, 0, 1)
        ]
        return len({*by_term}) > 1, any(len({*answers}) > 1 for answers in by_term)

    def is_free(self, voter: Server, candidate: int, term: int) -> bool:
        """Return whether neither the term nor the vote of a server keeps it from voting in this term."""
        rules, new_term = self.cluster_of(voter).rules, max(term, voter.current_term)
        vote = rules.vote_in_term(voter.voted_for, voter.current_term, new_term)
        return rules.accepts_term(new_term, term) and rules.may_vote(vote, candidate)

    def votes_like_raft(self, server: Server) -> bool:
        """Return whether a server compares logs and forgets old votes by the rules of Raft."""
        rules = self.cluster_of(server).rules
        names = "last_log", "log_is_up_to_date", "vote_in_term"
        return all(getattr(rules, name) is getattr(RULES, name) for name in names)

    def can_win(
        self, candidate: Server, voters: Collection[int], refusing: Collection[int] = ()
    ) -> bool:
        """Return whether a candidate wins while the votes of these servers arrive, and then the refusals."""
        cluster = self.cluster_of(candidate)
        if would_suffice(cluster, candidate, Counted.VOTES, voters):
            return True
        role, has_quorum = Candidate(frozenset(voters), frozenset(refusing)), False
        members = cluster.configuration_of(candidate)
        return bool(voters and refusing) and cluster.rules.has_won(role, has_quorum, members)

    def count(self, candidate: Server, voters: Collection[int] = ()) -> QuorumCount:
        """Count the votes of these servers for a candidate."""
        return count_quorum(self.cluster_of(candidate), candidate, Counted.VOTES, agreed=voters)

    def needed_text(self, candidate: Server) -> str:
        """Return the votes that a candidate needs, such as “2”, or “2 responses” if refusals count, too."""
        count, own = self.count(candidate), {candidate.id}
        if not self.can_win(candidate, own) and self.can_win(candidate, own, {*count.voters} - own):
            return f"{count.needed_text} responses"
        return count.needed_text
