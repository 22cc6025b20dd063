"""A verdict on changed rules, and the story that shows their harm."""

from enum import StrEnum
from itertools import dropwhile
from typing import Any

import attrs

from raftviz.raft.variants.proofs.quorums import Quorums
from raftviz.raft.variants.variant import Extension
from raftviz.raft.variants.variant import Liveness as Liveness  # noqa: PLC0414 - a part of a verdict

_JSON_KEYS = {
    Extension.MEMBERS: "members",
    Extension.FAST_READS: "fast_reads",
    Extension.LEASES: "leases",
}


class Safety(StrEnum):
    """Whether changed rules can do harm. A search that ends without harm gives ``UNKNOWN``."""

    UNSAFE = "unsafe"
    SAFE = "safe"
    UNKNOWN = "unknown"


@attrs.frozen
class StoryMove:
    """One move of a story."""

    statement: str
    """The move in the scenario language, such as ``elect S1 with S2``."""
    text: str
    """What happens, such as “S1 wins term 1 with S2.”"""
    term: int
    """The term of the server that moves."""
    end: int
    """The number of events in the story's run when the move has ended."""
    in_raft: str = ""
    """In the move in which Raft decides otherwise, how it decides: “With Raft's rule, S2 refuses.”"""


@attrs.frozen
class HarmStory:
    """A run of the real algorithm that ends in harm, or in a cluster that is stuck."""

    setup: str
    """The scenario up to the first move: the cluster, the changed rules and the whiteboard."""
    moves: tuple[StoryMove, ...]
    scenario: str
    """The whole run as the text of a scenario."""
    servers: int
    is_timed: bool = False
    """Whether the clock runs. The moves are then the actions of the run."""


@attrs.frozen
class VerdictAnswer:
    """What is known about changed rules with one ``extension``, or else about the Raft of Figure 2."""

    safety: Safety
    headline: str
    """The verdict in one line, such as “Unsafe: Bob loses his seat.”"""
    reason: str
    """Why the harm happens, why the rules are safe, or how far the search went."""
    story: HarmStory | None = None
    extension: Extension | None = None
    ending: str = ""
    """What the headline says about the story, such as “Bob loses his seat.”"""


@attrs.frozen
class SizeAnswer:
    """Whether other counts of votes and copies are safe for one number of fixed members."""

    quorums: Quorums
    safety: Safety


@attrs.frozen
class Verdict:
    """What is known about a combination of changed rules."""

    changes: tuple[str, ...]
    """The names of the variants. The name of a written condition is its text."""
    basic: VerdictAnswer
    """The answer for fixed members, and for reads through the log."""
    progress: Liveness
    extensions: tuple[VerdictAnswer, ...] = ()
    """The answers for the extensions with which the rules are less safe, or not known to be as safe."""
    sizes: tuple[SizeAnswer, ...] = ()
    """If only the counts of votes and copies have changed, the answers for 1 to 15 servers."""
    servers: int | None = None
    """The one size that the user has asked about."""
    rounded: "Verdict | None" = None
    """The verdict with whole-number division, if a condition then decides differently."""

    @property
    def answers(self) -> tuple[VerdictAnswer, ...]:
        """The basic answer, and then the others."""
        return self.basic, *self.extensions

    @property
    def safety(self) -> Safety:
        """The safety of the worst answer."""
        found = {answer.safety for answer in self.answers}
        return next(it for it in (Safety.UNSAFE, Safety.UNKNOWN, Safety.SAFE) if it in found)

    @property
    def story(self) -> HarmStory | None:
        """The first story that ends in harm, or else the one in which the cluster is stuck."""
        return self.main_answer.story

    @property
    def main_answer(self) -> VerdictAnswer:
        """The first answer that is unsafe, or else the basic one."""
        unsafe = (answer for answer in self.answers if answer.safety is Safety.UNSAFE)
        return next(unsafe, self.basic)

    @property
    def headline(self) -> str:
        """The headlines of all answers."""
        return " ".join(answer.headline for answer in self.answers)

    @property
    def ending(self) -> str:
        """How the first story ends, and the headlines of the later answers. The verdict must have a story."""
        first, *later = dropwhile(lambda answer: not answer.story, self.answers)
        return " ".join([first.ending, *(answer.headline for answer in later)])

    @property
    def reason(self) -> str:
        """The reasons of all answers."""
        return " ".join(answer.reason for answer in self.answers)

    @property
    def division_note(self) -> str:
        """What the user must read first if the kind of division matters, or an empty text."""
        if self.rounded is None:
            return ""
        return (
            "Your condition can be read in two ways. With integer division, as in Go, Java, and C (5 / 2 = "
            f"2): “{self.rounded.main_answer.headline}”"
        )

    def as_json(self) -> dict[str, Any]:
        """Return what ``raftviz verdict --json`` prints. ``moves`` are statements of the scenario language."""
        return {
            "safety": self.safety.value,
            "basic_safety": self.basic.safety.value,
            "progress": self.progress.value,
            "reason": f"{self.division_note} {self.headline} {self.reason}".strip(),
            **_story_json(self.story),
            "extensions": {
                _JSON_KEYS[answer.extension]: {
                    "safety": answer.safety.value,
                    "reason": f"{answer.headline} {answer.reason}",
                    **_story_json(answer.story),
                }
                for answer in self.extensions
                if answer.extension
            },
            "sizes": [
                {**attrs.asdict(size.quorums), "safety": size.safety.value} for size in self.sizes
            ],
            "whole_number_division": self.rounded.as_json() if self.rounded else None,
        }


def _story_json(story: HarmStory | None) -> dict[str, Any]:
    moves = story.moves if story else ()
    return {
        "moves": [move.statement for move in moves],
        "story": [f"{move.text} {move.in_raft}".strip() for move in moves],
        "scenario": story.scenario if story else None,
        "servers": story.servers if story else None,
    }
