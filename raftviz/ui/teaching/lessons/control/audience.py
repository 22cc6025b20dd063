"""Who follows the lesson: a single student, or a class that votes and reads a projector."""

from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal

if TYPE_CHECKING:
    from raftviz.teaching.lessons.running.runner import LessonRun
    from raftviz.teaching.lessons.running.step_progress import Poll
    from raftviz.teaching.slides.slide_text import SlideText


class Audience(QObject):
    """The settings with which the panel shows a lesson to a class."""

    changed = Signal()
    """Emitted when a setting has changed, or when a second vote begins."""
    answer_clicked = Signal(float)
    """Emitted with the value of an answer that the teacher has clicked after a poll."""
    slide_text_changed = Signal()
    sliders_moved = Signal()
    event_told = Signal()
    """Emitted when ``event_sentence`` has changed."""
    poll_wanted = Signal()
    """Emitted when the teacher wants to type the numbers of a poll."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self.polling: bool = False
        """Whether a whole class answers the questions in a poll, instead of a single student."""
        self.is_enlarged: bool = False
        """Whether the text of the lesson is enlarged for a projector."""
        self.votes_elsewhere = False
        """Whether the teacher enters the votes on another screen."""
        self.slide_text: SlideText | None = None
        """While a slide is presented, the only part of the step that the panel shows."""
        self.slide_zoom = 1.0
        """How much larger the projector's picture is than 1280×720 pixels."""
        self.event_sentence = "", False
        """On a slide, the sentence about the last event, and whether it reports a violation."""

    @property
    def sees_slide(self) -> bool:
        """Whether the panel shows the text of a slide."""
        return self.slide_text is not None

    def show_slide_text(self, text: "SlideText | None", zoom: float = 1.0) -> None:
        """Show only this part of the step. After None, show the whole step again."""
        if (text, zoom) != (self.slide_text, self.slide_zoom):
            self.slide_text, self.slide_zoom = text, zoom
            self.slide_text_changed.emit()

    def tell_event(self, sentence: str, *, is_violation: bool) -> None:
        """Set what a slide says at a stop without a text of its own."""
        if (sentence, is_violation) != self.event_sentence:
            self.event_sentence = sentence, is_violation
            self.event_told.emit()

    def set_polling(self, *, polling: bool, enlarged: bool | None = None) -> None:
        """Set whether a whole class answers the questions in a poll, instead of one student.

        ``enlarged`` says whether the text is enlarged for a projector. If it is None, the size stays the same.
        """
        before = self.polling, self.is_enlarged
        self.polling = polling
        self.is_enlarged = self.is_enlarged if enlarged is None else enlarged
        if before != (self.polling, self.is_enlarged):
            self.changed.emit()

    def set_votes_elsewhere(self, *, elsewhere: bool) -> None:
        """Set whether the teacher enters the votes on another screen."""
        self.votes_elsewhere = elsewhere
        self.changed.emit()

    def ask_for_votes(self) -> None:
        """Let the teacher type the numbers of the poll."""
        self.poll_wanted.emit()

    def vote_again(self, run: "LessonRun", first_vote: "Poll") -> None:
        """Store the first vote of a class on a question, and show the form for the second vote."""
        from raftviz.teaching.lessons.running.step_progress import Poll  # noqa: PLC0415 - slow to import

        run.progress.poll = Poll((0,) * len(first_vote.hands), first_vote)
        self.changed.emit()
        self.ask_for_votes()
