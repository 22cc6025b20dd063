"""The ids of a lesson, its steps and its questions, under which progress is stored."""

import unicodedata
from collections.abc import Mapping, Sequence
from itertools import takewhile

import attrs

from raftviz.system.text_rules import words_in


@attrs.frozen
class LessonIds:
    """The ids of a lesson, of its steps in order, and of its questions.

    ``questions`` contains the position of each question: the index of the step, and the line in the
    file. Only progress from older versions of raftviz needs these positions.
    """

    name: str
    former_names: tuple[str, ...] = ()
    steps: tuple[str, ...] = ()
    questions: Mapping[str, tuple[int, int]] = attrs.field(factory=dict)
    former_steps: Mapping[str, str] = attrs.field(factory=dict)
    """The ids of steps that no longer exist, each with the id of the step to which it leads."""
    guesses: frozenset[str] = frozenset()
    """The ids of the questions with ``guess: yes``."""

    def step_index(self, step: str) -> int | None:
        """Return the index of the step to which this id or former id leads, or None."""
        step = self.former_steps.get(step, step)
        return self.steps.index(step) if step in self.steps else None

    def is_rebuilt_from(self, former_order: Sequence[str]) -> bool:
        """Return whether fewer than half of the steps of both editions have stayed, in the same order.

        A step that has got a new id has stayed. But if a lesson opens with another step and merges the former
        ones, it tells another story, and its former ids only keep links and progress alive.
        """
        from difflib import SequenceMatcher  # noqa: PLC0415 - only needed after an update

        heirs = [*dict.fromkeys(self.former_steps.get(id_, id_) for id_ in former_order)]
        is_new_story = self.steps[0] not in former_order[:1] and len(heirs) < len(former_order)
        compared = former_order if is_new_story else heirs
        return SequenceMatcher(None, compared, self.steps).ratio() < 1 / 2

    def steps_ahead(self, step: str, former_order: Sequence[str]) -> list[int]:
        """Return the indexes of the steps that lay ahead of a student who was at ``step`` before an update.

        ``former_order`` has the step ids of the edition that the student began.
        """
        passed = [*takewhile(lambda id_: id_ != step, former_order)]
        later = {self.step_index(id_) for id_ in former_order[len(passed) :]}
        return [at for at, id_ in enumerate(self.steps) if at in later and id_ not in passed]

    def steps_passed_over(self, step: str, former_order: Sequence[str]) -> tuple[str, ...]:
        """Return the steps that a student skips by resuming at ``step`` after an update.

        ``former_order`` has the step ids of the edition that the student began. The skipped steps
        are those that the current edition has added or moved before ``step``.
        """
        seen = {self.step_index(id_) for id_ in takewhile(lambda id_: id_ != step, former_order)}
        earlier = self.steps[: self.step_index(step) or 0]
        return tuple(id_ for at, id_ in enumerate(earlier) if at not in seen)


def id_from(text: str) -> str:
    """Return the id for a title or a question: the words in lower case, joined by hyphens."""
    text = unicodedata.normalize("NFC", text.lower())
    return "-".join(words_in(text)) or "-".join(f"{ord(c):x}" for c in text)
