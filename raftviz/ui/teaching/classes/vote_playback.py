"""Plays the wrong answer of a class move by move, and then shows its ending beside Raft's ending.

The slide waits at its open question meanwhile. So its stops, exports and votes do not depend on this playback.
"""

from collections.abc import Generator
from time import perf_counter

from PySide6.QtCore import QObject, Signal

from raftviz.teaching.lessons.answers import belief_text
from raftviz.teaching.lessons.questions import DecisionQuestion
from raftviz.teaching.lessons.slides.class_vote import WrongVote, wrong_vote
from raftviz.teaching.lessons.slides.prepared_slide import PreparedSlide
from raftviz.tools.consequences.consequence import find_consequence
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.chunked_task import BackgroundSteps
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.classes.hall_endings import HallEndings
from raftviz.ui.teaching.classes.vote_stories import VoteStory, story_details
from raftviz.ui.teaching.decisions.played_consequence import of_belief, of_decision

SEARCHING = "raftviz is searching for the effects …"


def playable_vote(slide: PreparedSlide) -> WrongVote | None:
    """Return the class's answer to the open question, if it is wrong and servers can follow it."""
    run = slide.run
    question = run.current.question if run else None
    if run is None or question is None or run.current.question_departure or not slide.has_cluster:
        return None
    if not (
        isinstance(question, DecisionQuestion) or any(option.belief for option in question.options)
    ):
        return None
    correct = slide.correct_answer(question)
    vote = wrong_vote(question, run.lesson.servers, run.progress.poll, correct)
    if vote is None or vote.belief in slide.session.history.hidden_variants:
        return None
    return vote if vote.is_playable else None


class VotePlayback(QObject):
    """The stops between a question and its answer: the whole cluster, each move, and both endings."""

    changed = Signal()
    """Emitted when the playback begins, ends, or goes to another stop."""
    story_begun = Signal()
    closed = Signal()

    def __init__(self, context: AppContext, parent: QObject) -> None:
        super().__init__(parent)
        self._controller, self._stage = context.session, context.get(Stage)
        self._background = BackgroundSteps(self, perf_counter)
        self._vote: WrongVote | None = None
        self._begins_at_end = False
        self.story: VoteStory | None = None
        """The run with the class's answer, as soon as it is found."""
        self._stop = 0
        """The number of a move of the story. Both endings follow the last move."""
        self.endings: HallEndings | None = None
        for signal in (self._controller.state_changed, self._controller.playback_changed):
            signal.connect(self._follow)
        self._controller.session_changed.connect(self.close)

    @property
    def is_active(self) -> bool:
        """Whether the window shows the class's answer instead of the question."""
        return self._vote is not None

    @property
    def headline(self) -> str:
        """What the class has chosen, or an empty text."""
        if self._vote is None:
            return ""
        if self.story is not None:
            return self._vote.sentence
        return f"{self._vote.sentence} {SEARCHING}"

    @property
    def forward_text(self) -> str:
        """What ``forward`` does now."""
        story = self.story
        if story is None or self._stop > story.moves:
            return "continue the slide"
        if not story.has_shown(self._stop):
            return "skip the playback"
        if self._stop == story.moves:
            return "show Raft's ending beside this one"
        return f"play move {self._stop + 1} of {story.moves} with the class's answer"

    def begin(self, slide: PreparedSlide, *, at_end: bool = False) -> bool:
        """Begin if the class has given a wrong answer that servers can follow. Return whether it has."""
        self.close()
        self._vote, self._begins_at_end = playable_vote(slide), at_end
        if self._vote is None:
            return False
        self._stage.canvas.setFocus()  # The poll disappears, and Qt would frame the next widget.
        if self._vote.belief:
            assert slide.run is not None
            played = of_belief(slide.run.session, self._vote.belief, story_details(slide.run))
            self._tell(VoteStory(played, f"Suppose that {belief_text(self._vote.belief)}."))
        else:
            self._background.begin_now(self._searching(slide, self._vote))
        self.changed.emit()
        return True

    def _searching(self, slide: PreparedSlide, vote: WrongVote) -> Generator[None, None, None]:
        assert slide.run is not None
        assert vote.decision is not None
        home, start = slide.session, slide.run.current.position
        found = yield from find_consequence(home.checker, start, vote.decision, int(vote.value))
        details = story_details(slide.run)
        self._tell(VoteStory(of_decision(home, start, vote.decision, found, details=details)))

    def _tell(self, story: VoteStory) -> None:
        story.session.spoilers.is_slide = True
        story.go_after(0)
        self._controller.show_aside(story.session)
        self.story = story
        self.story_begun.emit()
        self._show(story, story.moves + 1 if self._begins_at_end else 0)

    def forward(self) -> bool:
        """Play to the next stop, or skip the playback. After the last stop, close and return False."""
        story = self.story
        if story is None or self._stop > story.moves:
            self.close()
            return False
        if not story.has_shown(self._stop):
            self._show(story, self._stop)
        elif self._stop == story.moves:
            self._show(story, self._stop + 1)
        else:
            self._stop += 1
            self._controller.travel(lambda: story.go_before(self._stop))
            self._controller.play()
            self.changed.emit()
        return True

    def back(self) -> None:
        """Go to the previous stop. From the first stop, return to the question."""
        if self.story is None or not self._stop:
            self.close()
        else:
            self._show(self.story, self._stop - 1)

    def _show(self, story: VoteStory, stop: int) -> None:
        self._stop = stop
        self._controller.travel(lambda: story.go_after(min(stop, story.moves)))
        self._follow()
        self.changed.emit()

    def close(self) -> None:
        """Show the slide again."""
        if self._vote is None:
            return
        self._vote, self.story = None, None
        self._background.stop()
        self._remove_endings()
        self._controller.leave_aside()
        self.closed.emit()
        self.changed.emit()

    def _remove_endings(self) -> None:
        if self.endings is not None:
            self.endings.hide()
            self.endings.deleteLater()
            self.endings = None

    def _follow(self) -> None:
        story, controller = self.story, self._controller
        if story is None:
            return
        if controller.session is controller.own_session:
            self.close()
            return
        if story.session.playback.playing:  # The teacher can also press Play.
            self._stop = max(self._stop, story.move)
        is_shown, is_over = controller.session is story.session, self._stop > story.moves
        if not (is_shown and is_over):
            self._remove_endings()
        elif self.endings is None:
            self.endings = HallEndings(self._stage, *story.endings)
            self.endings.cover()
        caption = "Compare the two endings." if is_over else story.caption(self._stop)
        if is_shown and caption != controller.caption:
            controller.show_caption(caption)
