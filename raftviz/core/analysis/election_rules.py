"""Asks the rules that the servers follow who would vote for a candidate, and how many votes it needs."""

from collections.abc import Callable, Collection

import attrs

from raftviz.core.sim.history import Moment
from raftviz.core.sim.server_cluster import with_rules
from raftviz.raft.cluster import Cluster
from raftviz.raft.election import is_up_to_date
from raftviz.raft.quorum import majority, majority_text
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
        history = moment.history
        if moment.hides_bug or history.is_bug_hunt or history.is_recording:
            return cls(history.settings.cluster)
        return cls(history.settings.cluster, moment.network.variants_of)

    def cluster_of(self, server: Server) -> Cluster:
        """Return the cluster with the rules of a server."""
        return with_rules(self.cluster, self.variants_of(server.id), {})

    def last_log(self, candidate: Server) -> tuple[int, int]:
        """Return the index and the term that a candidate sends in its requests."""
        return self.cluster_of(candidate).rules.last_log(candidate.log)

    def accepts_log(self, voter: Server, last_index: int, last_term: int) -> bool:
        """Return whether a log with this last entry is good enough for a voter."""
        return is_up_to_date(self.cluster_of(voter), voter, last_index, last_term)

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
        in_order = sorted({*voters}, key=lambda server: server != candidate.id)
        return bool(self._fewest(candidate, in_order, refusing))

    def needed(self, candidate: Server) -> int:
        """Return the number of votes with which a candidate wins, or 0 if no number is enough."""
        voters = self.cluster.configuration_of(candidate).voters
        return self._fewest(candidate, [*voters])

    def needs_majority(self, candidate: Server) -> bool:
        """Return whether a candidate needs as many votes as in Raft. During a change of members, assume so."""
        members = self.cluster.configuration_of(candidate)
        return bool(members.outgoing) or self.needed(candidate) == majority(len(members.voters))

    def needed_text(self, candidate: Server) -> str:
        """Return the votes that a candidate needs, such as “2”, or “2 responses” if refusals count, too."""
        others = {*self.cluster.configuration_of(candidate).voters} - {candidate.id}
        if self.needed(candidate) > 1 and self.can_win(candidate, [candidate.id], others):
            return f"{self.needed(candidate)} responses"
        if self.needs_majority(candidate):
            return majority_text(self.cluster.configuration_of(candidate))
        return str(self.needed(candidate) or "more than all")

    def _fewest(self, candidate: Server, voters: list[int], refusing: Collection[int] = ()) -> int:
        rules, members = self.cluster_of(candidate).rules, self.cluster.configuration_of(candidate)
        for count in range(1, len(voters) + 1):
            granted = frozenset(voters[:count])
            if count == 1:
                wins = rules.wins_at_once(granted, members)
            else:
                wins = rules.has_won(Candidate(granted), rules.quorum(granted, members), members)
            if wins:
                return count
        role = Candidate(frozenset(voters), refused=frozenset(refusing))
        has_quorum = False
        return len(voters) if refusing and rules.has_won(role, has_quorum, members) else 0
