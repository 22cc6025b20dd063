"""The block ``{fix}``, in which students choose a rule that has to survive their own attack."""

import attrs

from raftviz.teaching.lessons.model.blocks import Block
from raftviz.teaching.lessons.model.ideas import WrongIdea


@attrs.frozen
class RuleOption:
    """A rule that students can try. Its ``changes`` replace the lesson's bug, and Raft's rule has none."""

    text: str
    line: int
    changes: tuple[str, ...] = ()
    """The names of built-in bugs, or written rules such as ``wins: votes >= 2``."""
    because: str = ""
    """Why a wrong rule fails."""
    idea: WrongIdea | None = None
    """The author's run in which a wrong rule fails. It replaces the story of a stored verdict."""
    failed: str = ""
    """What the run that beats this rule tries, and why it fails under Raft's. It can be empty."""

    @property
    def is_rafts(self) -> bool:
        """Whether this is the right rule."""
        return not self.changes


@attrs.frozen
class Fix(Block):
    """Waits until Raft's rule has held against an earlier attack. It isn't a question, so it never scores."""

    question: str
    options: tuple[RuleOption, ...]
    failed: str
    """What is true when the attack has failed, such as “Bob keeps his seat.”"""
    attack: str = ""
    """The id of the step whose task was the attack. If empty, it's the last step won under a bug."""
    recovers: bool = attrs.field(default=True, repr=False)
    """Whether the cluster goes on to do its job once Raft's rule has stopped the attack."""

    @property
    def rafts_option(self) -> RuleOption:
        """The right rule."""
        return next(option for option in self.options if option.is_rafts)
