"""The attacks that every function faces: the stories of the stored bugs, and a few written for it."""

from collections.abc import Iterator, Mapping

import attrs

from raftviz.raft.variants import variant_named
from raftviz.teaching.write_raft.timed_attacks import timed_attacks
from raftviz.teaching.write_raft.whiteboard_attacks import whiteboard_attacks
from raftviz.tools.search.verdict.model import Safety
from raftviz.tools.search.verdict.stored import stored_verdicts
from raftviz.tools.search.verdict.story import StoryScript

_BEYOND_FIGURE_2 = ("snapshot", "compact", "fail-apply")

_PARTS: Mapping[str, tuple[str, ...]] = {
    "state_after_seeing_term": ("adopts_term", "steps_down", "vote_in_term"),
    "restarts_election_timer": ("timer_after_rejection", "timer_after_vote_request"),
    "indexes_after_success_reply": ("match_index_after_success", "next_index_after_success"),
}
"""For an exercise that isn't a field of ``Rules``, the fields that make its decisions in Raft."""


@attrs.frozen
class StoredAttack:
    """A story, and the rules that it was made for. If it ``stalls``, it aims at a cluster that's stuck."""

    story: StoryScript
    rules: frozenset[str]
    stalls: bool


def stored_attacks(rule: str) -> list[StoredAttack]:
    """Return the attacks, beginning with short ones that were made for this rule."""
    wanted = {rule, *_PARTS.get(rule, ())}

    def rank(attack: StoredAttack) -> tuple[bool, bool, int]:
        return wanted.isdisjoint(attack.rules), attack.story.is_timed, len(attack.story.statements)

    unique: dict[object, StoredAttack] = {}
    stories = *whiteboard_attacks(rule), *timed_attacks(rule)
    written = (StoredAttack(story, frozenset({rule}), stalls=True) for story in stories)
    for attack in sorted((*written, *_stories_of_bugs()), key=rank):
        unique.setdefault((attack.story.setup(()), attack.story.statements), attack)
    return [*unique.values()]


def _stories_of_bugs() -> Iterator[StoredAttack]:
    for (change,), verdict in stored_verdicts().items():
        rules = frozenset(variant_named(change).changed_rules)
        for answer in verdict.answers:
            if answer.story and _keeps_promises(story := StoryScript.of(answer.story)):
                without_bug = attrs.evolve(
                    story, settings=attrs.evolve(story.settings, variants=())
                )
                stalls = answer.safety is not Safety.UNSAFE
                yield StoredAttack(without_bug.with_own_clients(), rules, stalls)


def _keeps_promises(story: StoryScript) -> bool:
    """Return whether a story has passengers, complete logs and fixed members, as the exercises promise."""
    settings = story.settings
    return settings.options.machine == "seats" and not (
        story.extension
        or settings.members
        or settings.options.snapshot_every
        or settings.options.sessions
        or any(line.startswith(_BEYOND_FIGURE_2) for line in story.statements)
    )
