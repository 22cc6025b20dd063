"""Everything a lesson asks of the open homework."""

from collections.abc import Callable
from typing import TYPE_CHECKING

import attrs

if TYPE_CHECKING:
    from raftviz.teaching.lessons.model.lesson import Lesson


@attrs.frozen(kw_only=True)
class Stakes:
    """The functions with which ``HomeworkController`` answers. By default, no step gives points."""

    homework_steps: Callable[[], set[int]] = set
    """Returns the indexes of the open lesson's steps that give points, however it was opened."""
    steps_at_stake: Callable[[], set[int]] = set
    """Returns the indexes of the steps in which the student can still earn points."""
    is_open_homework: Callable[["Lesson"], bool] = lambda _: False
    """Returns whether a lesson, which needn't be open, can still give points."""
    has_page: Callable[[], bool] = lambda: False
    """Returns whether the homework has a web page. ``page_form.py`` has the rules of such homework."""
    follows_page: Callable[[], bool] = lambda: False
    """Returns whether the current step gives points in such homework."""
