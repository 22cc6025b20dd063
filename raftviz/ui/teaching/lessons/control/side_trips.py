"""Shows what a wrong answer causes, or what Raft does with winning moves, while the lesson waits.

A question's explanation is about Raft's run, so its card hides the explanation while the story is on the
stage.
"""

from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Signal

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.rulebook import Rule
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.teaching.lessons.control.active_lesson import ActiveLesson

if TYPE_CHECKING:
    from raftviz.teaching.lessons.running.against_raft_offer import ChangedRuleWin
    from raftviz.teaching.lessons.running.raft_attempt import RaftAttempt
    from raftviz.teaching.lessons.running.step_progress import Answer
    from raftviz.ui.stories.player import StoryPlayer
    from raftviz.ui.stories.story import SideStory

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415


class SideTrips(QObject):
    """Keeps the story player of one wrong answer or win, while it is offered and while the stage shows it."""

    changed = Signal()
    """Emitted when a story is offered, begins or ends."""
    passed_harmlessly = Signal(object)
    """Emitted with a wrong answer whose story has shown neither a harm nor a delay, when the student leaves it."""

    def __init__(self, context: AppContext, active: ActiveLesson) -> None:
        super().__init__(active)
        self._context, self._active = context, active
        self.player: StoryPlayer | None = None
        self.solution: StoryPlayer | None = None
        """The story player, if it plays the student's stored solution."""
        self.attempt: RaftAttempt | None = None
        """The session on the stage, while the student keeps trying against Raft."""
        self._answer: Answer | None = None
        self._belief = ""
        self.is_away = False
        """Whether the stage shows the story."""
        self.decided: Answer | None = None
        """The wrong answer whose story is on the stage. Its question can still be open."""
        self.refuted: set[tuple[str, float]] = set()
        """The question's id and the value of each answer that an idea or a bug has refuted."""
        self.is_replay = False
        """Whether the student plays this story again, after seeing Raft's answer."""
        self._unlucky: Answer | None = None
        context.controller.edits.edited.connect(self._withdraw_offer)
        context.controller.state_changed.connect(self._follow_attempt)
        active.view.step_left.connect(self.close)
        active.closed.connect(self.close)
        active.closed.connect(self.refuted.clear)

    def player_of(self, answer: "Answer", belief: str = "") -> "StoryPlayer | None":
        """Return the story player if it belongs to this answer, and to this bug that the answer implies."""
        return self.player if self._belongs_to(answer) and belief == self._belief else None

    def is_about(self, answer: "Answer") -> bool:
        """Return whether the stage shows a story of this answer."""
        return self.is_away and self._belongs_to(answer)

    def _belongs_to(self, answer: "Answer") -> bool:
        return self._answer is not None and self._answer.question is answer.question

    def play_mistake(self, mistake: "Answer", *, is_replay: bool = False) -> bool:
        """Play what a wrong answer causes. Return whether it has a story."""
        self.is_replay = is_replay
        if mistake.decision is None:
            return self._play_idea(mistake)
        self._play_decision(mistake)
        return True

    def _play_decision(self, answer: "Answer") -> None:
        from raftviz.ui.stories.player import StoryPlayer
        from raftviz.ui.teaching.student_decisions.decision_stories import play_mistake_story

        run, controller = self._active.run, self._context.controller
        assert run is not None
        self.close()
        controller.ask_on_picture(None)
        player = StoryPlayer(self._context, self, "Back to the lesson")
        play_mistake_story(player, run, answer)
        self.decided = answer
        self._begin(player, answer, "")
        # The update stores the answer before the first frame, but it also pauses the story.
        is_playing = player.has_begun
        self._active.update()
        if is_playing:
            player.play()

    def _play_idea(self, answer: "Answer") -> bool:
        from raftviz.ui.stories.player import StoryPlayer
        from raftviz.ui.teaching.student_decisions.played_idea import refuting_story

        run = self._active.run
        if run is None or (story := refuting_story(answer, run)) is None:
            return False
        self.close()
        self._context.controller.ask_on_picture(None)
        player = StoryPlayer(self._context, self, "Back to the lesson")
        player.load(story)
        player.show()
        self.decided = answer
        self.refuted.add((answer.question.id, answer.value))
        self._begin(player, answer, "")
        self._active.update()
        player.play()
        return True

    def _return_to_lesson(self) -> None:
        """End the story. If the right answer has waited for it, play this answer."""
        run, controller, decided = self._active.run, self._context.controller, self.decided
        is_harmless = bool(self.player and self.player.story and not self.player.story.cause)
        self.close()
        if decided and run and is_harmless and run.current.question is decided.question:
            self.passed_harmlessly.emit(decided)
        elif decided and run and run.session is controller.session and run.current.hidden_answer:
            controller.play()

    def had_bad_luck(self, answer: "Answer") -> bool:
        """Return whether the student has just left a story with bad luck about this answer."""
        return self._unlucky is answer

    def offer(self, answer: "Answer") -> None:
        """In a test, search for what a wrong decision causes, while the student reads its verdict."""
        from raftviz.ui.stories.player import StoryPlayer
        from raftviz.ui.teaching.student_decisions.decision_stories import decision_story

        assert answer.decision is not None
        self.close()
        home, player = self._context.controller.own_session, StoryPlayer(self._context, self)
        player.find(decision_story(home, answer.decision, answer.asked_at, int(answer.value)))
        self._begin(player, answer, "")

    def _withdraw_offer(self) -> None:
        if not self.is_away:
            self.close()

    def show(self, answer: "Answer") -> None:
        """Show what a wrong answer causes, or would have caused.

        Afterwards, the stage shows the arrival with Raft's answer.
        """
        from raftviz.ui.teaching.student_decisions.decision_stories import show_story

        run = self._active.run
        if run is None:
            return
        self.close()
        if not run.passages.opened:
            run.reveals.show_stop(answer)
        mistake = run.current.first_try(answer.question) if answer.is_right else answer
        if mistake and not (run.lesson.is_test or run.is_slide):
            self.play_mistake(mistake, is_replay=True)
            return
        assert answer.decision is not None
        player = show_story(self._context, answer.decision, answer.asked_at, int(answer.value))
        self._begin(player, answer, "")

    def play_belief(self, answer: "Answer", variant: str) -> None:
        """Play the story of a bug that an answer implies."""
        from raftviz.ui.stories.player import StoryPlayer
        from raftviz.ui.teaching.student_decisions.played_consequence import of_belief

        self.close()
        player = StoryPlayer(self._context, self)
        player.load(of_belief(self._context.controller.own_session, variant))
        player.show()
        self._begin(player, answer, variant)
        self._context.controller.play()

    @property
    def against_raft(self) -> "StoryPlayer | None":
        """The story player, if it repeats a win with Raft's rules."""
        return self.player if self._answer is None and self.solution is None else None

    def play_against_raft(self, win: "ChangedRuleWin") -> None:
        """Play the moves of a win with Raft's rules."""
        from raftviz.ui.stories.player import StoryPlayer
        from raftviz.ui.teaching.lessons.control.against_raft_story import story_against_raft

        self.close()
        player = StoryPlayer(self._context, self)
        player.load(story_against_raft(self._context.controller.own_session, win))
        player.play()
        self._begin(player, None, "")

    def play_solution(self, story: "SideStory") -> None:
        """Play the student's stored solution of the open challenge."""
        from raftviz.ui.stories.player import StoryPlayer

        self.close()
        self.solution = player = StoryPlayer(self._context, self, "Back to the challenge")
        player.load(story)
        player.play()
        self._begin(player, None, "")

    def keep_trying(self) -> None:
        """Replace the replay against Raft by a copy of its position, in which the student can move."""
        from raftviz.teaching.lessons.running.raft_attempt import RaftAttempt

        run, controller = self._active.run, self._context.controller
        assert run is not None
        attempt = RaftAttempt(controller.session, run)
        self.close()
        controller.show_aside(attempt)
        self.attempt = attempt
        attempt.make_replay_undoable()
        mode = Mode("Back to the challenge", lambda: self.attempt is attempt, self.close)
        self._context.modes.enter(mode, has_hint=True)
        self.changed.emit()
        controller.refresh()

    def _follow_attempt(self) -> None:
        if self.attempt not in (None, self._context.controller.session):
            self.attempt = None
            self.changed.emit()

    def _begin(self, player: "StoryPlayer", answer: "Answer | None", belief: str) -> None:
        self.player, self._answer, self._belief = player, answer, belief
        self.is_away = player.is_on_stage
        player.changed.connect(self._follow)
        self.changed.emit()

    def _follow(self) -> None:
        if self.player is None or self.player.is_on_stage == self.is_away:
            return
        if self.is_away:
            self._return_to_lesson()
        else:
            self.is_away = True
            self.changed.emit()

    def show_rule(self, rule: Rule | str) -> None:
        """Show a line or a changed rule on the page *Figure 2*."""
        self._context.show_in_panel(PanelId.RULES, rule)

    def close(self) -> None:
        """End the story or the attempt, and show the lesson's cluster."""
        if self.attempt is not None:
            self._context.controller.leave_aside()
        player, self.player, self.is_away = self.player, None, False
        decided, self.decided = self.decided, None
        self.solution = None
        if player is not None:
            if decided and player.story and player.story.has_bad_luck:
                self._unlucky = decided
            player.close()
            self.changed.emit()

    def continue_story(self) -> None:
        """Do what the main button of the story does."""
        player = self.player
        if player is None or (player.rests_at_end if self.decided else player.is_finished):
            self._return_to_lesson()
        elif player.is_searching:
            player.finish_search()
        elif self.decided:
            player.go_to_harm()
        else:
            player.go_on()

    def go_on(self) -> None:
        """Leave the previous answer. If the next passage waits, show it with its picture."""
        self.close()
        if (run := self._active.run) is not None and run.passages.waits:
            run.reveals.leave()
            self._context.controller.come_to_rest()
            self._active.update()
            self._context.controller.refresh()
