"""Applies a teacher's changes to a story in the background, and keeps each version for Undo."""

from collections import deque
from collections.abc import Callable, Generator, Sequence

from PySide6.QtCore import QObject, Signal

from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.story import Story, StoryChange
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.base.widgets.plain_text import as_sentence

StoryEdit = Callable[[Story], StoryChange | Story]

_FAILED = "That change failed because of a bug in raftviz."


class StoryEdits(QObject):
    """The versions of a story. Changes wait for each other, so that saving includes a sentence just typed."""

    begun = Signal()
    ended = Signal(str)
    """Emitted when no change waits anymore, with the reason for a refusal or an empty text."""

    def __init__(self, draft: Story, clock: Callable[[], float], parent: QObject) -> None:
        super().__init__(parent)
        self.draft = draft
        self.earlier: list[Story] = []
        self.later: list[Story] = []
        self._waiting = deque[StoryEdit]()
        self._typed: list[StoryEdit] = []
        self._steps = BackgroundTask(self, clock, self._end, (Exception,))

    @property
    def is_busy(self) -> bool:
        """Whether a change has not ended yet."""
        return bool(self._waiting)

    def apply(self, *edits: StoryEdit, typed: Sequence[StoryEdit] = ()) -> None:
        """Make the ``typed`` changes and then the others, after all earlier ones.

        A refused change cancels those that follow it, except the typed ones.
        """
        was_busy = self.is_busy
        self._waiting += (*typed, *edits)
        self._typed += typed
        if self._waiting and not was_busy:
            self.begun.emit()
            self._steps.begin_now(self._working())

    def undone(self, draft: Story) -> Story:
        """Go to the previous version. Pass this method to ``apply``."""
        return self._move(draft, self.earlier, self.later)

    def redone(self, draft: Story) -> Story:
        """Go to the next version. Pass this method to ``apply``."""
        return self._move(draft, self.later, self.earlier)

    def stop(self) -> None:
        """Abandon the changes that have not ended."""
        self._steps.stop()

    def _move(self, draft: Story, source: list[Story], to: list[Story]) -> Story:
        if source:
            to.append(draft)
            self.draft = source.pop()
        return self.draft

    def _working(self) -> Generator[None, None, None]:
        refusal = None
        while self._waiting:
            try:
                result = self._waiting[0](self.draft)
                changed = result if isinstance(result, Story) else (yield from result)
            except SlideError as error:
                refusal, (_, *following) = error, self._waiting
                self._waiting = deque(edit for edit in following if edit in self._typed)
                continue
            if changed is not self.draft:
                self.earlier.append(self.draft)
                self.draft, self.later = changed, []
            self._waiting.popleft()
        if refusal:
            raise refusal

    def _end(self, error: Exception | None) -> None:
        self._waiting.clear()
        self._typed.clear()
        if error and not isinstance(error, SlideError):
            self.ended.emit(_FAILED)
            raise error
        self.ended.emit(as_sentence(str(error)) if error else "")
