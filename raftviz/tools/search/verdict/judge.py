"""Judge a combination of changed rules, and keep safety apart from progress.

*Unsafe* and *stuck* need a story. *Safe* needs a written argument or a proof, and never follows from a search.
"""

from collections.abc import Callable, Generator, Iterable, Sequence

from raftviz.core.reference.catalogue import written_argument
from raftviz.raft.variants import CONDITION_RULES, variant_named, with_variant
from raftviz.raft.variants.variant import Argument
from raftviz.system.word_lists import listed
from raftviz.tools.search.verdict.exploration import SearchLimits
from raftviz.tools.search.verdict.harm_search import find_harm
from raftviz.tools.search.verdict.model import Liveness, Safety, Verdict
from raftviz.tools.search.verdict.proof import decides_like_raft, only_refuses_more
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.tools.search.verdict.story import StoryScript, ToldStory, harm_story, stuck_story
from raftviz.tools.search.verdict.stuck_search import find_stuck

_Changes = tuple[str, ...]

_RAFT = Argument(
    "These are Raft's own rules, which the paper proves safe (§5.4.3).", Liveness.UNCHANGED
)
_LIKE_RAFT = Argument(
    "The changed rule always decides as Raft's rule does, in a cluster of any size.",
    Liveness.UNCHANGED,
)
_REFUSES_MORE = Argument(
    "The changed rule never allows more than Raft's rule, in a cluster of any size. A stricter rule "
    "can make the cluster wait, but it cannot do harm.",
    Liveness.UNKNOWN,
)


def checked_changes(typed: Iterable[str]) -> _Changes:
    """Return changes in their usual spelling and order.

    Raises ValueError for an unknown variant, a wrong condition, or two changes of one rule.
    """
    changes: _Changes = ()
    for text in typed:
        name = variant_named(text).name
        changes = changes if name in changes else with_variant(changes, name)
    return changes


def typed_changes(variants: Iterable[str], rules: Iterable[str]) -> _Changes:
    """Return the changes for names of variants, and for conditions that begin with their rule. Raises ValueError."""
    conditions = tuple(rules)
    for condition in conditions:
        if ":" not in condition:
            raise ValueError(
                f"“{condition}” names no rule. Write {listed(CONDITION_RULES, 'or')}, a colon and "
                "a condition, as in “wins: votes >= 3”"
            )
    return checked_changes((*variants, *conditions))


def judge(changes: Iterable[str]) -> Generator[None, None, Verdict]:
    """Return the verdict on these changes, and yield every few milliseconds. Raises ValueError for bad changes."""
    checked = checked_changes(changes)
    if known := stored_verdict(checked):
        return known
    # If a change is unsafe by itself, its story often works in the combination, too.
    plain_first = sorted(checked, key=lambda change: bool(variant_named(change).unsafe_if))
    singles = (stored_verdict((change,)) for change in plain_first)
    scripts = [StoryScript.of(single.story) for single in singles if single and single.story]
    return (yield from calculated_verdict(checked, scripts))


def calculated_verdict(
    changes: _Changes, scripts: Sequence[StoryScript] = ()
) -> Generator[None, None, Verdict]:
    """Return the verdict without looking it up. The ``scripts`` are tried before each search."""
    argument = _argument(changes)
    yield
    if argument:
        safety, reason, progress = Safety.SAFE, argument.text, argument.progress
    else:
        harm = yield from _first_story(changes, scripts, harm_story, find_harm)
        if isinstance(harm, ToldStory):
            return _unsafe(changes, harm)
        safety, reason, progress = Safety.UNKNOWN, _limits_sentence(harm), Liveness.UNKNOWN
    headline = "Safe" if argument else "No harm found"
    if progress in (Liveness.UNKNOWN, Liveness.STUCK):
        stuck = yield from _first_story(changes, scripts, stuck_story, find_stuck)
        if isinstance(stuck, ToldStory):
            headline += f", but stuck: {stuck.ending}."
            reason += f" {stuck.reason}"
            return Verdict(changes, safety, Liveness.STUCK, headline, reason, stuck.story)
        progress = _progress_without_story(changes)
        reason += " The search found no cluster that is stuck."
    headline += ", but slower." if progress is Liveness.SLOWER else "."
    return Verdict(changes, safety, progress, headline, reason)


def _argument(changes: _Changes) -> Argument | None:
    if not changes:
        return _RAFT
    if written := written_argument(changes):
        return written
    if not only_refuses_more(changes):
        return None
    return _LIKE_RAFT if decides_like_raft(changes) else _REFUSES_MORE


def _first_story(
    changes: _Changes,
    scripts: Sequence[StoryScript],
    tell: Callable[[_Changes, StoryScript], ToldStory | None],
    find: Callable[[_Changes], Generator[None, None, ToldStory | SearchLimits]],
) -> Generator[None, None, ToldStory | SearchLimits]:
    """Return the story of the first script that works, or else of a search."""
    for script in scripts:
        if told := tell(changes, script):
            return told
        yield
    return (yield from find(changes))


def _unsafe(changes: _Changes, harm: ToldStory) -> Verdict:
    condition = "" if changes[1:] else variant_named(changes[0]).unsafe_if
    headline = f"Unsafe{f' if {condition}' if condition else ''}: {harm.ending}."
    progress = _progress_without_story(changes)
    return Verdict(changes, Safety.UNSAFE, progress, headline, harm.reason, harm.story)


def _progress_without_story(changes: _Changes) -> Liveness:
    is_slower = len(changes) == 1 and variant_named(changes[0]).slowdown
    return Liveness.SLOWER if is_slower else Liveness.UNKNOWN


def _limits_sentence(limits: SearchLimits) -> str:
    fewest, most = limits.servers
    return (
        f"The search tried {limits.positions:,} positions on the whiteboard, with {fewest} to {most} servers, "
        f"up to {limits.terms} terms and up to {limits.bookings} bookings. It never changed the members. "
        "This is no proof of safety."
    )
