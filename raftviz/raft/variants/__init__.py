"""Raft with one rule changed on purpose. The app calls a variant a *bug*.

The algorithm makes its decisions by calling the functions in a ``Rules`` object, so enabling a variant just
means passing it different rules. Here, two votes out of four aren't enough for Raft, but they are for the bug:

>>> from raftviz.raft import quorum, variants
>>> four = quorum.Configuration((1, 2, 3, 4))
>>> variants.variant_rules().quorum({1, 2}, four)
False
>>> variants.variant_rules("half_of_votes_wins").quorum({1, 2}, four)
True

Typical bug
    A mistake people make when they implement Raft, like the one above. ``VARIANTS`` lists them.
Alternative
    A change that students ask about or make by mistake, such as ``many_votes``. Some are harmless.
Condition
    A rule the user writes, such as ``wins: votes >= 3``. That text is also the variant's name.
Safety argument
    Why Raft stays safe with a change. It's either written in the variant's docstring or built in ``proofs``.

Start with ``variant``, then look at a few bugs in ``election``. The other kinds of variants are in
``alternatives`` and ``conditions``.
"""

from collections.abc import Iterable
from functools import lru_cache

from raftviz.raft.rules import Rules
from raftviz.raft.variants import apply as executing
from raftviz.raft.variants import commit as committing
from raftviz.raft.variants import election as electing
from raftviz.raft.variants import membership as joining
from raftviz.raft.variants import persistence as remembering
from raftviz.raft.variants import reads as reading
from raftviz.raft.variants import replication as replicating
from raftviz.raft.variants.alternatives import ALTERNATIVES
from raftviz.raft.variants.condition_spelling import usual_name
from raftviz.raft.variants.conditions import CONDITION_RULES, WrittenCondition
from raftviz.raft.variants.variant import PROGRESS, Variant, rules_of
from raftviz.system.input_errors import check_name

VARIANTS: dict[str, Variant] = {
    variant.name: variant
    for variant in (
        electing.last_index_off_by_one,
        replicating.next_index_is_len,
        replicating.count_next_index,
        replicating.match_is_current_len,
        replicating.stale_term_accepted,
        replicating.unconditional_truncate,
        committing.commit_min_log_len,
        remembering.vote_not_persisted,
        remembering.log_not_persisted,
        remembering.corrupt_state_ignored,
        replicating.caller_supplies_term,
        remembering.compact_uncommitted,
        executing.apply_error_skips,
        executing.ack_before_commit,
        committing.even_majority,
        electing.votes_counted_not_set,
        committing.commit_any_term,
        electing.no_log_check,
        remembering.boundary_term_lost,
        electing.single_node_no_win,
        executing.no_sessions,
        electing.timer_reset_by_anyone,
        electing.same_timeout_again,
        electing.votes_one_by_one,
        replicating.heartbeats_one_by_one,
        replicating.conflict_term_of_leader,
        replicating.pipeline_unchecked,
        replicating.no_no_op,
        remembering.vote_never_reset,
        remembering.vote_reset_in_term,
        electing.vote_despite_leader,
        electing.one_follower_is_enough,
        electing.hand_over_too_early,
        joining.direct_switch,
        joining.several_changes_at_once,
        joining.change_without_own_entry,
        joining.removed_too_early,
        joining.learner_votes_at_once,
        reading.read_unconfirmed,
        reading.read_before_own_commit,
        reading.read_before_apply,
        reading.lease_never_ends,
        executing.session_per_client,
        electing.half_of_votes_wins,
        electing.stale_response_accepted,
        committing.commit_needs_all,
        electing.vote_needs_better_log,
        remembering.vote_saved_before_term,
        remembering.snapshot_clears_log,
        electing.leader_ignores_higher_term,
        electing.leader_stays_in_higher_term,
        remembering.snapshot_merged,
        remembering.old_snapshot_installed,
        remembering.snapshot_keeps_conflict,
        replicating.conflict_deletes_uncommitted,
        electing.candidate_stays_after_rejection,
        committing.commit_index_decreases,
        replicating.rejection_counted_twice,
        electing.deposed_forgets_vote,
        electing.rejection_keeps_timer,
        electing.late_response_lowers_term,
        executing.result_matched_by_index,
        electing.pre_vote_needs_same_term,
        replicating.follower_reports_own_end,
    )
}
"""All typical bugs that a user can enable, by name."""


@lru_cache(maxsize=256)
def variant_named(name: str) -> Variant:
    """Return the variant with this name, or the variant for a condition such as ``wins: votes >= 3``.

    The ``name`` of the result has the usual spelling. Raises ValueError if there is no such variant.
    """
    rule, colon, condition = name.partition(":")
    if colon:
        return Variant.of_condition(WrittenCondition.parse(rule.strip(), condition.strip()))
    variants = VARIANTS | ALTERNATIVES
    check_name("variant", name, variants)
    return variants[name]


def typed_variant(text: str) -> Variant:
    """Return ``variant_named`` for what a user has just typed. A doubtful condition raises ValueError, too."""
    rule, colon, condition = text.partition(":")
    if colon:
        return Variant.of_condition(WrittenCondition.parse_new(rule.strip(), condition.strip()))
    return variant_named(text)


def only_follow_figure_2(names: Iterable[str]) -> bool:
    """Return whether there are variants, and all of them only turn off optimizations that Figure 2 doesn't have."""
    variants = [*map(known_variant, names)]
    return bool(variants) and all(variant and variant.is_figure_2 for variant in variants)


def known_variant(name: str) -> Variant | None:
    """Return ``variant_named``, or None for an unknown name. A recording can contain any name."""
    try:
        return variant_named(name)
    except ValueError:
        return None


def begins_variant(text: str) -> bool:
    """Return whether a text is the name of a variant, or begins with a rule and a colon."""
    rule, colon, _ = text.partition(":")
    if colon:
        return usual_name(rule, CONDITION_RULES) in CONDITION_RULES
    return text in VARIANTS or text in ALTERNATIVES


def variant_rules(*names: str) -> Rules:
    """Return the rules of the algorithm with these bugs. Without names, return the correct rules.

    Raises ValueError if a name is unknown, or if two bugs change the same rule.
    """
    return rules_of(tuple(map(variant_named, names)))


@lru_cache(maxsize=64)
def rules_with(names: tuple[str, ...]) -> Rules:
    """Return the rules of the algorithm with these bugs, and cache the result."""
    return variant_rules(*names)


def with_variant(on: tuple[str, ...], name: str) -> tuple[str, ...]:
    """Return the names of the enabled bugs ``on`` and of the new bug ``name``, in a fixed order.

    Raises ValueError if this bug is already enabled, or if another enabled bug changes the same
    rule.
    """
    added = variant_named(name)
    name = added.name
    if name in on:
        raise ValueError(f"the bug “{name}” is already enabled")
    rival = next(
        (other for other in on if variant_named(other).changed_rules & added.changed_rules), None
    )
    if rival is not None:
        raise ValueError(
            f"the bugs “{name}” and “{rival}” change the same rule, so you can't enable both. Disable “{rival}” first"
        )
    names = {*on, name}
    return (*(bug for bug in VARIANTS if bug in names), *sorted(names.difference(VARIANTS)))


__all__ = [
    "CONDITION_RULES",
    "PROGRESS",
    "VARIANTS",
    "Variant",
    "WrittenCondition",
    "begins_variant",
    "known_variant",
    "rules_with",
    "typed_variant",
    "variant_named",
    "variant_rules",
    "with_variant",
]
