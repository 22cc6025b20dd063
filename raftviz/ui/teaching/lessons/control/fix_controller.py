"""Shows the attack of a ``{fix}`` and the trials of its rules, while the lesson's own cluster waits."""

from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, QTimer, Signal

from raftviz.system.input_errors import ScriptError
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.lessons.control.active_lesson import ActiveLesson

if TYPE_CHECKING:
    from raftviz.core.session.session import Session
    from raftviz.teaching.lessons.running.rule_trials import FixTrials, RuleTrial
    from raftviz.teaching.lessons.running.runner import LessonRun
    from raftviz.ui.stories.player import StoryPlayer
    from raftviz.ui.stories.story import SideStory

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415


class FixController(QObject):
    """Between two trials, the stage rests at the end of the attack, or of its replay under Raft's rule."""

    changed = Signal()
    """Emitted when a story begins or ends."""
    chosen_on_slide = Signal(object)
    """Emitted with the ``RuleOption`` that a teacher has picked. The slide show plays it."""

    def __init__(self, context: AppContext, active: ActiveLesson) -> None:
        super().__init__(active)
        self._context, self._controller, self._active = context, context.controller, active
        self.trials: FixTrials | None = None
        """The rules of the current step with their attack, or None if it has no ``{fix}``."""
        self.fault = ""
        """Why the current step's ``{fix}`` doesn't work, or an empty text."""
        self.player: StoryPlayer | None = None
        self._chosen = 0
        self._stories: list[SideStory] = []
        self.story_number = 0
        """Which story of the trial is on the stage. The replay of the student's attack is 0."""
        self.is_exploring = False
        """Whether the student has tried a wrong rule after Raft's rule has held."""
        self.is_quick = False
        """Whether raftviz's attacks on Raft's rule play in a row, without sentences for their moves."""
        self.is_repeat = False
        """Whether the student watches one of the failed attacks again."""
        self.pause = QTimer(self, singleShot=True)
        """Runs while the last picture of a quick attack rests."""
        self.pause.timeout.connect(self.go_on)
        self._has_held = False
        self._resting: Session | None = None
        active.changed.connect(self._rest)
        active.uncovered.connect(self._rest)
        active.view.step_left.connect(self._leave)
        active.closed.connect(self._leave)

    @property
    def _run(self) -> "LessonRun":
        assert self._active.run is not None
        return self._active.run

    @property
    def trial(self) -> "RuleTrial":
        """The trial of the rule that was chosen last."""
        assert self.trials is not None
        return self.trials.of(self._chosen)

    @property
    def awaits_attack(self) -> bool:
        """Whether one of raftviz's own attacks follows the story on the stage."""
        return not self.is_repeat and self.story_number + 1 < len(self._stories)

    def _rest(self) -> None:
        run = self._active.student_run
        if run is None or run.current.step.fix is None:
            return
        if self.fault and self.trials is None:  # There's no attack to show.
            return
        if self.player is None and self._controller.session is run.session:
            try:
                self._resting = self._resting_run(run)
            except ScriptError as error:
                self._report(error)
            else:
                self._controller.show_aside(self._resting)

    def _resting_run(self, run: "LessonRun") -> "Session":
        from raftviz.teaching.lessons.running.rule_trials import FixTrials
        from raftviz.ui.teaching.lessons.control.fix_stories import (
            attack_at_end,
            run_at_end,
            shown_replay,
        )

        self.trials = trials = self.trials or FixTrials(run)
        if run.current.is_done:
            return run_at_end(shown_replay(trials.of(trials.rafts)), run.session)
        return attack_at_end(trials.attack, run.session)

    def _report(self, error: ScriptError) -> None:
        self.fault = with_full_stop(f"There's an error in this step: {error}")
        self.changed.emit()

    def choose(self, option: int, *, repeated: int | None = None) -> None:
        """Replay the attack under the rule with this index, or only the ``repeated`` story of its trial."""
        from raftviz.ui.teaching.lessons.control.fix_stories import trial_stories

        assert self.trials is not None
        try:
            trial = self.trials.of(option)
        except ScriptError as error:
            self._report(error)
            return
        self._run.passages.close()
        self._chosen, self._has_held, self.fault = option, False, ""
        self.is_exploring = self._run.current.is_done and not trial.option.is_rafts
        self._stories = trial_stories(trial, self.trials.attack, self._run.session)
        self.is_repeat = repeated is not None
        self._play(repeated or 0)

    def show_me(self) -> None:
        """Finish the step, and play Raft's rule if there's an attack to replay."""
        with self._context.batch():
            self._run.blocks.finish_fix()
            self._active.update()
        if self.trials is not None:
            self.choose(self.trials.rafts)

    def go_on(self) -> None:
        """After a story, let raftviz attack if it's its turn, or else return to the rules."""
        if self.awaits_attack:
            self._play(self.story_number + 1)
        else:
            self.end_trial()

    def _play(self, number: int) -> None:
        from raftviz.ui.stories.player import StoryPlayer
        from raftviz.ui.teaching.lessons.control.fix_stories import QUICK_ATTACK_MS, RESULT_MS

        with self._context.batch():
            self._close_player()
            self.story_number, run = number, self._stories[number].run
            self.is_quick = number > 0 and self.trial.option.is_rafts and not self.is_repeat
            if self.is_quick:
                run.pace = run.length_s * 1000 / QUICK_ATTACK_MS
                self.pause.setInterval(RESULT_MS)
            self.player = player = StoryPlayer(self._context, self, "Back to the rules")
            player.load(self._stories[number])
            player.show()
            player.changed.connect(self._follow_story)
            self.changed.emit()
        player.play()

    def _follow_story(self) -> None:
        if (player := self.player) is None:
            return
        if self.is_quick and player.rests_at_end:
            self.pause.start()
        else:
            self.pause.stop()
        if not player.is_on_stage:
            self.end_trial()
        elif player.rests_at_end and self.trial.option.is_rafts:
            self._has_held = True
        elif player.rests_at_end and not self.awaits_attack:
            self._run.current.tried_rules |= {self._chosen}
            self._active.save_place()

    def end_trial(self) -> None:
        """Leave the stories. Once Raft's rule has stopped the student's attack, this finishes the step."""
        with self._context.batch():
            self._close_player()
            if (run := self._active.run) and run.session is self._controller.own_session:
                if self._has_held:
                    run.blocks.finish_fix()
                self._active.update()

    def _close_player(self) -> None:
        self.pause.stop()
        player, self.player = self.player, None
        if player is not None:
            player.changed.disconnect(self._follow_story)
            player.close()

    def _leave(self) -> None:
        self._close_player()
        if self._controller.session is self._resting:
            self._controller.leave_aside()
        self.trials, self._resting, self.fault = None, None, ""
        self._stories, self.is_exploring, self.is_repeat = [], False, False
