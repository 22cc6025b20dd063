"""The recipes of each topic that run on the clock."""

from collections.abc import Callable
from functools import partial

import attrs

from raftviz.compat.rounds import elections as votes
from raftviz.compat.rounds import replication as logs
from raftviz.compat.rounds.round_builder import RoundBuilder
from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import Case, OpenDecision
from raftviz.teaching.rounds.situation import UnfitError


@attrs.frozen
class ClockRecipe:
    """Prepares a situation in which Raft's answer has the reason ``case``."""

    case: Case
    prepare: Callable[[RoundBuilder], OpenDecision]

    def play(self, builder: RoundBuilder) -> OpenDecision:
        """Prepare the situation, and return its decision. Raises UnfitError."""
        decision = self.prepare(builder)
        if decision.case is not self.case:
            raise UnfitError
        return decision


@attrs.frozen
class TopicRecipes:
    """In ``acts``, the server must do something, such as vote. In ``holds_back``, it must not."""

    acts: tuple[ClockRecipe, ...]
    holds_back: tuple[ClockRecipe, ...]


_LENGTHS = (-1, 0, 1)
_KINDS = ("RequestVote", "AppendEntries", "AppendEntriesResponse")

_NEXT_TERM = ClockRecipe(d.LOG_UP_TO_DATE, votes.next_term)
_DECIDING_VOTE = ClockRecipe(d.ENOUGH_VOTES, votes.deciding_vote)
_NEW_LEADER = ClockRecipe(d.LOGS_MATCH, partial(logs.fitting_entry, is_new_leader=True))

FROZEN_RECIPES = {
    "terms": TopicRecipes(
        (_NEXT_TERM, _NEW_LEADER, _DECIDING_VOTE),
        (
            ClockRecipe(d.STALE_CANDIDATE, votes.stale_candidate),
            ClockRecipe(d.STALE_LEADER, logs.stale_leader),
            ClockRecipe(d.STALE_VOTE, votes.stale_vote),
        ),
    ),
    "one-vote": TopicRecipes(
        (_NEXT_TERM, ClockRecipe(d.SAME_CANDIDATE, votes.repeated_request)),
        (ClockRecipe(d.ALREADY_VOTED, votes.second_candidate),),
    ),
    "majority": TopicRecipes(
        (_DECIDING_VOTE,),
        tuple(ClockRecipe(d.TOO_FEW_VOTES, partial(votes.too_few_votes, is_repeated=r)) for r in (False, True)),
    ),
    "step-down": TopicRecipes(
        tuple(ClockRecipe(d.HIGHER_TERM, partial(votes.higher_term, kind=kind)) for kind in _KINDS),
        tuple(ClockRecipe(d.NO_HIGHER_TERM, partial(votes.no_higher_term, kind=kind)) for kind in _KINDS),
    ),
    "consistency": TopicRecipes(
        (_NEW_LEADER, ClockRecipe(d.LOGS_MATCH, partial(logs.conflicting_entry, decision=d.ACCEPT))),
        (ClockRecipe(d.ENTRY_MISSING, logs.missing_entry), ClockRecipe(d.ENTRY_DIFFERS, logs.different_entry)),
    ),
    "conflicts": TopicRecipes(
        (ClockRecipe(d.CONFLICT, logs.conflicting_entry),),
        (ClockRecipe(d.NO_CONFLICT, logs.late_request),),
    ),
    "leader-commit": TopicRecipes(
        (ClockRecipe(d.ENOUGH_COPIES, partial(logs.copies, are_enough=True)),),
        (ClockRecipe(d.TOO_FEW_COPIES, partial(logs.copies, are_enough=False)),),
    ),
    "follower-commit": TopicRecipes(
        (
            ClockRecipe(d.LEADER_COMMIT, partial(logs.uncommitted_entry, has_news=True)),
            ClockRecipe(d.LAST_CHECKED, logs.unchecked_entries),
        ),
        (ClockRecipe(d.LEADER_COMMIT, partial(logs.uncommitted_entry, has_news=False)),),
    ),
    "up-to-date": TopicRecipes(
        (
            *(ClockRecipe(d.LOG_UP_TO_DATE, partial(votes.same_last_term, longer=n)) for n in (0, 1)),
            *(ClockRecipe(d.LOG_UP_TO_DATE, partial(votes.other_last_term, longer=n, is_newer=True)) for n in (-1, *_LENGTHS)),
        ),
        (
            *(ClockRecipe(d.LOG_OUTDATED, partial(votes.same_last_term, longer=-1)),) * 2,
            *(ClockRecipe(d.LOG_OUTDATED, partial(votes.other_last_term, longer=n, is_newer=False)) for n in (0, 1) * 2),
        ),
    ),
    "figure-8": TopicRecipes(
        (ClockRecipe(d.OWN_TERM_ON_TOP, partial(logs.figure_8, has_own_entry=True)),),
        (ClockRecipe(d.EARLIER_TERM, partial(logs.figure_8, has_own_entry=False)),),
    ),
    "saving": TopicRecipes(
        (
            ClockRecipe(d.UNSAVED, votes.first_vote),
            ClockRecipe(d.UNSAVED, partial(logs.fitting_entry, is_new_leader=False, decision=d.SAVE)),
        ),
        (
            ClockRecipe(d.ALL_SAVED, partial(votes.second_candidate, decision=d.SAVE)),
            ClockRecipe(d.ALL_SAVED, partial(logs.late_request, decision=d.SAVE)),
            ClockRecipe(d.ALL_SAVED, logs.heartbeat),
        ),
    ),
}  # fmt: skip
