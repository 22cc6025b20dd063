"""The script of a run that refutes a wrong answer."""

import attrs

from raftviz.core.scenario.condition_parser import Condition
from raftviz.core.scenario.syntax_tree import NumberedStatement
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.model.blocks import Block


@attrs.frozen
class IdeaScene:
    """A sentence, and the statements that show it."""

    line: int
    text: str
    statements: tuple[NumberedStatement, ...]


@attrs.frozen
class WrongIdea(Block):
    """Scenes that follow an unseen ``preparation``. The ``ending`` is true if they make ``check`` true.

    They begin in a new cluster with these ``settings``, at a ``bookmark``, or else at the question.
    """

    opening: str
    preparation: tuple[NumberedStatement, ...]
    scenes: tuple[IdeaScene, ...]
    ending: str
    check: Condition
    settings: Settings | None = None
    bookmark: str = ""
    cause: str = ""
    """Why the ending has happened, if the last scene's sentence doesn't say it."""
