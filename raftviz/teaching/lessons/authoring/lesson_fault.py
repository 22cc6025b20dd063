"""An error or a warning about a line of a lesson or a class plan."""

import attrs


@attrs.frozen
class LessonFault:
    """An error in a lesson: the line of its file, and a message."""

    line: int
    sentence: str


class PointerWarning(LessonFault):
    """A pointer or a fact that fails only in a later picture, or through no fault of its author."""
