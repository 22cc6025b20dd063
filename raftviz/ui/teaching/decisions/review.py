"""Finds what the wrong answers to a decision cause, and plays the result on the stage."""

from collections.abc import Generator
from functools import partial
from time import perf_counter

from PySide6.QtCore import QObject, Signal

from raftviz.core.session.undo import Cursor
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.raft.sentences import NOTHING_SAID, say
from raftviz.teaching.rounds.other_answer import other_answer
from raftviz.tools.consequences.consequence import Consequence, Continuation, find_consequence
from raftviz.tools.consequences.future import Scene
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.widgets.chunked_task import BackgroundSteps
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.decisions.consequence_playback import ContinuationSession
from raftviz.ui.teaching.decisions.endings import (
    EndingColumn,
    EndingPicture,
    EndingsView,
    decision_endings,
    scene_rows,
)

_SLICE_S = 0.006

UNCOVERED = say("Now you see all servers.")

_BOTH_ENDINGS = say("Compare the two endings. To watch a move, click it.")

_MOST_PREPARED = 4
"""The number of wrong answers for which the search begins before the student answers."""


class DecisionReview(QObject):
    """The effects of the wrong answers to one decision. Create it when the question opens.

    ``start`` is the position of the decision in the open session; by default, the displayed position.
    ``show`` uncovers the cluster, ``play`` continues it, and ``leave`` shows the session again, which has not changed.
    After the last scene, both endings cover the stage.
    A ``ConsequenceView`` tells what the stage shows. Call ``close`` when the review is no longer needed.

    During the review, ``controller.session`` is not the open session, so a lesson ignores its events. The
    review ends by itself when the open session moves, or when another session is opened.
    """

    changed = Signal()
    """Emitted when a search has ended, or when the run, the scene or the state of playback has changed."""
    left = Signal()
    """Emitted when the window shows the user's session again."""

    def __init__(
        self, context: AppContext, decision: OpenDecision, start: Cursor | None = None
    ) -> None:
        super().__init__(context.window)
        self._controller, self._modes = context.session, context.modes
        self._home = self._controller.own_session
        self.decision, self._start = decision, start or self._home.cursor
        self.answer: int | None = None
        """The wrong answer that was passed to ``show``."""
        self.is_imagined = False
        """Whether the student has answered correctly, and only asks about ``answer``."""
        self._stage = context.get(Stage)
        self.endings: EndingsView | None = None
        """Both endings, while they cover the stage."""
        self.run: ContinuationSession | None = None
        """The continuation that the stage shows, or None."""
        self.shows_raft = False
        """Whether the last continuation on the stage was the one with Raft's answer."""
        self.seen = {False: -1, True: -1}
        """For each value of ``shows_raft``, the last scene that was shown. The ending follows the scenes."""
        self._found: dict[int, Consequence] = {}
        self._searches: dict[int, Generator[None, None, Consequence]] = {}
        self._waiting: ContinuationSession | None = None
        """The cluster at the decision, which the stage shows until the search has ended."""
        self._told: tuple[object, ...] = ()
        self._background = BackgroundSteps(self, perf_counter, slice_s=_SLICE_S)
        wrong = [answer for answer in decision.answers if not decision.is_right(answer)]
        for answer in sorted(wrong, key=lambda answer: abs(answer - decision.right))[
            :_MOST_PREPARED
        ]:
            self._begin_search(answer)
        controller = self._controller
        for signal in (
            controller.state_changed,
            controller.time_advanced,
            controller.playback_changed,
        ):
            signal.connect(self._follow)
        controller.session_changed.connect(self._stop_searches)

    @property
    def consequence(self) -> Consequence | None:
        """What the answer causes, or None while the search runs."""
        return None if self.answer is None else self._found.get(self.answer)

    @property
    def answer_name(self) -> str:
        """The words for the wrong answer."""
        return "the other answer" if self.is_imagined else "your answer"

    @property
    def is_playing(self) -> bool:
        """Whether a continuation plays now."""
        return self.run is not None and self.run.playback.playing

    @property
    def is_explained(self) -> bool:
        """Whether the reasons can be shown: after the ending of a run, or when the student has left it."""
        return self.consequence is not None and (self.run is None or self.run.is_over)

    # Search

    def _begin_search(self, answer: int) -> None:
        if answer not in self._found and answer not in self._searches:
            checker = self._home.checker
            self._searches[answer] = find_consequence(checker, self._start, self.decision, answer)
        self._background.begin(self._searching())

    def _stop_searches(self) -> None:
        self._searches.clear()

    def search(self) -> None:
        """Continue the searches at once, for a few milliseconds."""
        self._background.begin_now(self._searching())

    def _searching(self) -> Generator[None, None, None]:
        """Perform the searches step by step. After an answer, only its search continues."""
        while self._searches:
            answer = next(iter(self._searches)) if self.answer is None else self.answer
            if answer not in self._searches:
                return
            try:
                next(self._searches[answer])
            except StopIteration as end:
                del self._searches[answer]
                self._found[answer] = end.value
                if self._waiting is self._controller.session:
                    self.show(answer)
                self.changed.emit()
            yield

    def prepare(self, answer: int) -> None:
        """Find what a wrong answer causes, so that a ``ConsequenceView`` can offer to play it."""
        if answer != self.answer:
            self.answer, self.seen = answer, {False: -1, True: -1}
        self._begin_search(answer)

    # Play

    def show(self, answer: int) -> None:
        """Show the whole cluster at the decision. ``play`` works as soon as the effects of the answer are found."""
        self.prepare(answer)
        if answer in self._found:
            self._open(by_raft=False)
            if self.is_imagined:
                self.compare()
            return
        # The open session can already contain Raft's answer, which the student has not given.
        scene = Scene(None, int(self._start.time_us))
        still = Continuation((scene,), (NOTHING_SAID,), (NOTHING_SAID,), NOTHING_SAID)
        me = self.decision.server.id
        self._waiting = ContinuationSession(self._home, self._start, still, self.answer_name, me)
        self._controller.show_caption(UNCOVERED)
        self._controller.show_aside(self._waiting)
        self.changed.emit()

    def imagine(self) -> None:
        """After a right answer, show the ending of the most tempting wrong one beside it."""
        if (answer := other_answer(self.decision)) is not None:
            self.is_imagined = True
            self.show(answer)

    def compare(self) -> None:
        """Skip to the end, where both endings stand side by side."""
        if (run := self.run) is not None:
            self._controller.travel(lambda: run.finish(-1))

    def play(self, *, by_raft: bool, scene: int | None = None) -> None:
        """Play the continuation with the student's answer or with Raft's answer, or only one of its scenes."""
        self._open(by_raft=by_raft, scene=scene)
        if self.run is not None:
            self._controller.play()

    def _open(self, *, by_raft: bool, scene: int | None = None) -> None:
        found, controller = self.consequence, self._controller
        if found is None or controller.own_session is not self._home:
            return
        run = self.run
        if run is None or by_raft != self.shows_raft:
            run = self._new_run(found, by_raft=by_raft)
            self.run, self.shows_raft = None, by_raft
            controller.show_aside(run)
            self.run = run
            mode = Mode("Return to your cluster", lambda: self.run is run, self.leave)
            self._modes.enter(mode, has_hint=True)
        controller.travel(lambda: run.rewind(scene))
        self._follow()

    def _new_run(self, found: Consequence, *, by_raft: bool) -> ContinuationSession:
        told, name = (found.rafts, "Raft's answer") if by_raft else (found.yours, self.answer_name)
        return ContinuationSession(self._home, self._start, told, name, self.decision.server.id)

    def _show_endings(self, found: Consequence) -> None:
        yours, rafts = (self._new_run(found, by_raft=by_raft) for by_raft in (False, True))
        endings = decision_endings(yours, rafts, self.decision, found.kind)
        left, right = (EndingPicture(self._stage, endings, side) for side in (0, 1))
        self.endings = EndingsView(
            self._stage,
            EndingColumn(endings[0], left, scene_rows(yours, partial(self.play, by_raft=False))),
            EndingColumn(endings[1], right, scene_rows(rafts, partial(self.play, by_raft=True))),
        )
        self.endings.show()

    def _remove_endings(self) -> None:
        if self.endings is not None:
            self.endings.hide()
            self.endings.deleteLater()
            self.endings = None

    def toggle(self) -> None:
        """Pause the continuation, or let it play on."""
        if self.run is not None:
            self._controller.toggle()

    def step(self) -> None:
        """Pause at the end of the next scene."""
        if (run := self.run) is not None:
            scene = min(run.scene + 1, len(run.continuation.scenes) - 1)
            self._controller.travel(lambda: run.finish(scene))

    def leave(self) -> None:
        """Show the user's session again."""
        if self._controller.session in (self.run, self._waiting):
            self._controller.leave_aside()

    def close(self) -> None:
        """Leave the review, stop its searches, and delete it."""
        self.leave()
        self._remove_endings()
        self._stop_searches()
        self.deleteLater()

    def _follow(self) -> None:
        run, found = self.run, self.consequence
        if run is None or found is None:
            return
        if run is not self._controller.session:
            self.run, self._told = None, ()
            self._remove_endings()
            self.changed.emit()
            self.left.emit()
            return
        told = run, run.scene, run.scene_text, run.is_over, run.playback.playing
        if told == self._told:
            return
        self._told, at = told, run.scene + run.is_over
        self.seen[self.shows_raft] = max(self.seen[self.shows_raft], at)
        before = UNCOVERED if self.seen[False] < 0 else say("Back at your decision.")
        self._remove_endings()
        if run.is_over:
            self._show_endings(found)
        text = _BOTH_ENDINGS if run.is_over else run.scene_text
        self._controller.show_caption(text or before)
        self.changed.emit()
