"""The attacks that every function faces: the stories of the stored bugs, and a few more."""

from collections.abc import Iterator

from raftviz.raft.variants import variant_named
from raftviz.teaching.write_raft.timed_attacks import timed_attacks
from raftviz.tools.search.verdict.stored import stored_verdicts
from raftviz.tools.search.verdict.story import StoryScript

_BEYOND_FIGURE_2 = ("snapshot", "compact", "fail-apply")


def stored_attacks(rule: str) -> list[StoryScript]:
    """Return the attacks, beginning with short ones that were made for this rule."""
    stories: dict[tuple[str, tuple[str, ...]], StoryScript] = {}
    made_for_rule = set()
    for changed_rules, story in _stories_of_bugs():
        if _keeps_promises(story):
            key = story.setup(()), story.statements
            stories[key] = story
            if rule in changed_rules:
                made_for_rule.add(key)
    order = sorted(
        stories, key=lambda key: (key not in made_for_rule, stories[key].is_timed, len(key[1]))
    )
    return [*timed_attacks(rule), *(stories[key].with_own_clients() for key in order)]


def _stories_of_bugs() -> Iterator[tuple[tuple[str, ...], StoryScript]]:
    for (change,), verdict in stored_verdicts().items():
        for answer in verdict.answers:
            if answer.story:
                yield tuple(variant_named(change).changed_rules), StoryScript.of(answer.story)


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
