"""The place at which a student has left a lesson. ``resuming.py`` finds it in a run, and replays it.

If the place cannot be replayed, its step begins again. Without a place, the lesson opens at the first unfinished step.
"""

import json
from typing import NamedTuple

import msgspec

from raftviz.teaching.lessons.model.evidence import ProgressChange
from raftviz.teaching.lessons.progress.evidence_json import changes_from_json


class LessonPlace(NamedTuple):
    """The progress changes of a student's own run, and what they do not say."""

    step: str
    """The id of the displayed step. If the student has gone back, the changes lead further."""
    draw: int
    """The value of ``Lesson.draw``."""
    changes: tuple[ProgressChange, ...]
    way: ProgressChange
    """The way from the last change to the displayed time. Its kind has no meaning."""
    hints: int
    solved: tuple[int, ...]
    """The indexes of the steps that the lesson has solved."""
    skipped: tuple[int, ...]
    not_own: tuple[str, ...]
    """The ids of the questions that a class or a solution has answered."""
    warned: tuple[str, ...]
    """The ids of the questions that the student has answered about a changed cluster."""
    carried: tuple[str, ...] = ()
    """See ``RunProgress.carried``."""
    text: str = ""
    """The text of the lesson, with which the place can be replayed after an edit. Earlier releases omit it."""
    tried: tuple[tuple[str, float], ...] = ()
    """Each wrong answer after which its question stayed open: the id of the question, and the answer."""
    sliders: tuple[tuple[int, int], ...] = ()
    """For each step whose sliders have moved: its index, and their ``positions_number``."""
    future: tuple[ProgressChange, ...] = ()
    """A change that simulates the run's events after the displayed time again, if there are any."""
    tried_rules: tuple[tuple[int, int], ...] = ()
    """For each wrong rule that the student has tried in a ``{fix}``: the indexes of its step and of the rule."""
    lost_moves: tuple[int, ...] = ()
    """The indexes of the steps for which ``changes`` have the solution, although the student did their tasks."""

    @property
    def has_work(self) -> bool:
        """Whether the student has done more than open the lesson."""
        return bool(self.changes or self.way.actions or self.tried or self.sliders)

    def to_json(self) -> str:
        """Return the place as a JSON list of its fields."""
        return json.dumps(self, separators=(",", ":"))

    @classmethod
    def from_json(cls, text: str) -> "LessonPlace | None":
        """Return the place that ``to_json`` has converted, or None if the text is damaged."""
        try:
            step, draw, changes, way, *rest = json.loads(text)
            (way,) = changes_from_json([way])
            place = msgspec.convert([step, draw, (), way, *rest], cls)
            # The types alone do not check the limits of a change.
            future = changes_from_json(json.loads(json.dumps(place.future)))
            return place._replace(changes=changes_from_json(changes), way=way, future=future)
        except (ValueError, TypeError, OverflowError):
            return None
