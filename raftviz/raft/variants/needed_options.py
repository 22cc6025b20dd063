"""The options without which a changed rule makes no difference."""

from collections.abc import Callable, Iterable
from typing import Any

import attrs

from raftviz.raft.cluster import Options
from raftviz.raft.variants import variant_named


@attrs.frozen
class NeededOption:
    """The ``value`` that the option ``name`` gets, unless the need ``is_met``. ``title`` follows “needs”."""

    name: str
    value: bool | int | str
    title: str
    is_met: Callable[[Options], bool]


_LEASES = NeededOption("reads", "lease", "lease reads", lambda options: options.reads == "lease")
_READ_INDEX = NeededOption(
    "reads", "index", "reads without the log", lambda options: options.confirms_leader
)
_CHECK_QUORUM = NeededOption(
    "check_quorum", value=True, title="CheckQuorum", is_met=lambda options: options.check_quorum
)
_SKIP_TERMS = NeededOption(
    "skip_terms",
    value=True,
    title="leaders that go back a whole term at a time",
    is_met=lambda options: options.skip_terms,
)

_NEEDS = {
    "lease_is_valid": _LEASES,
    **dict.fromkeys(("confirmed_round", "read_index", "read_is_ready"), _READ_INDEX),
    **dict.fromkeys(("keeps_leading", "vote_after_lost_quorum"), _CHECK_QUORUM),
    "hears_from_leader": attrs.evolve(
        _CHECK_QUORUM,
        is_met=lambda options: options.check_quorum or options.pre_vote or _LEASES.is_met(options),
    ),
    "answers_pre_vote": NeededOption(
        "pre_vote", value=True, title="PreVote", is_met=lambda options: options.pre_vote
    ),
    "session_id": NeededOption(
        "sessions", 1, "sessions that expire", lambda options: options.sessions > 0
    ),
    **dict.fromkeys(("skips_terms", "conflict_at"), _SKIP_TERMS),
    "no_no_op": NeededOption(
        "no_op", value=True, title="the option “no_op”", is_met=lambda options: options.no_op
    ),
    "count_next_index": NeededOption(
        "pipeline", 4, "pipelining", lambda options: options.pipeline > 1
    ),
    "one_entry_per_request": NeededOption(
        "max_entries",
        Options().max_entries,
        "room for several entries per request",
        lambda options: options.max_entries > 1,
    ),
}
"""The need of all changes of a rule, or of one variant. Leases are first, because they meet other needs, too."""


def missing_options(changes: Iterable[str], options: Options) -> list[NeededOption]:
    """Return what these changes need beyond ``options``."""
    changed = {
        key for variant in map(variant_named, changes) for key in (variant.name, variant.rule)
    }
    missing: list[NeededOption] = []
    for key, need in _NEEDS.items():
        if key in changed and not need.is_met(_with(options, missing)):
            missing.append(need)
    return missing


def with_needed_options(changes: Iterable[str], options: Options) -> Options:
    """Return ``options`` with all that these changes need."""
    return _with(options, missing_options(changes, options))


def _with(options: Options, needs: Iterable[NeededOption]) -> Options:
    values: dict[str, Any] = {need.name: need.value for need in needs}
    return attrs.evolve(options, **values)
