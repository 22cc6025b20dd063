"""All that a session asks the lesson to which it belongs."""

from collections.abc import Callable

import attrs

from raftviz.core.properties.properties import Violation
from raftviz.core.session.stop_context import StopContext
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.staging import UNSTAGED, Staging


@attrs.frozen
class LessonHooks:
    """The functions through which a lesson guides its session. The defaults describe a free run."""

    secrecy: Callable[[], Secrecy | None] = lambda: None
    """Returns what the current step must hide."""
    staging: Callable[[], Staging] = lambda: UNSTAGED
    """Returns the audience of the current step, and its permissions."""
    stop_context: Callable[[], StopContext] = StopContext
    """Returns what the lesson is about at the displayed position."""
    stops_at: Callable[[Violation], bool] = lambda _: True
    """Returns whether playback must stop at a new violation of a property."""
    before_action: Callable[[], None] = lambda: None
    """Is called before each action of the user, and can move the cursor."""
    plays_action: Callable[[], bool] = lambda: False
    """Returns whether the lesson is playing its own action."""
    passage_moments: Callable[[], list[Cursor]] = list
    """Returns the positions that the lesson's texts describe. The play bar snaps to them."""


NO_LESSON = LessonHooks()
