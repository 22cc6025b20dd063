"""What the Lessons panel needs to show generated lessons one after another, as in practice."""

from typing import TYPE_CHECKING, Protocol

if TYPE_CHECKING:
    from raftviz.teaching.lessons.library.source import LessonText


class LessonSeries(Protocol):
    """The panel shows the progress of the series instead of steps, and its main button calls ``go_on``."""

    text: "LessonText | None"
    """The lesson that the series has opened last."""

    @property
    def progress(self) -> float:
        """The part of the series that is over, from 0 to 1."""

    @property
    def button_text(self) -> str:
        """The text of the main button."""

    @property
    def task_note(self) -> str:
        """The text below the task of the open lesson. It can be empty."""

    def go_on(self) -> None:
        """Open the next lesson, or end the series."""
