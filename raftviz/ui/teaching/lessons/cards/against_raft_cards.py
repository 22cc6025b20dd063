"""The button that plays a win against Raft's rules, the card of this story, and the page of *Keep trying*."""

from collections.abc import Iterator
from functools import partial

from PySide6.QtWidgets import QWidget

from raftviz.teaching.lessons.running.against_raft_offer import ChangedRuleWin, win_to_repeat
from raftviz.teaching.lessons.running.raft_attempt import RaftAttempt, can_keep_trying
from raftviz.teaching.lessons.running.refusing_rules import refusing_rules
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.labels import READING_SCALE, TASK_SCALE, text_label
from raftviz.ui.stories.player import StoryPlayer
from raftviz.ui.teaching.lessons.cards.boxes import StepCard, TaskCard
from raftviz.ui.teaching.lessons.cards.challenge_cards import MovesCard
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.student_decisions.consequence_view import ConsequenceView

AGAINST_RAFT = "against-raft"
"""The name of the button."""

UNWINNABLE = "The servers follow Raft's rules now, so this challenge can't be won."


def raft_offers(run: LessonRun, lessons: LessonController) -> Iterator[QWidget]:
    """Yield the button for the current step, unless the lesson gives points. A won challenge has given them.

    The closing screen also has a button for each earlier win of the student, which a question may have delayed.
    """
    gives_points = lessons.is_homework and not run.lesson.is_challenge
    if gives_points or lessons.active.stakes.is_open_homework(run.lesson):
        return
    for number, step in sorted(run.steps.items()):
        is_own = not step.is_solved_by_lesson
        is_due = number == run.number or (lessons.is_closing and is_own)
        if not is_due or (win := win_to_repeat(run, number)) is None:
            continue
        needs_title = lessons.is_closing and len(run.lesson.steps) > 1
        button = against_raft_button(run, win, lessons, is_primary=not needs_title)
        if needs_title:
            button.setAccessibleDescription(step.step.title)
            yield StepCard("", text_label(step.step.title), button)
        else:
            yield button


def against_raft_button(
    run: LessonRun, win: ChangedRuleWin, lessons: LessonController, *, is_primary: bool
) -> WrappingButton:
    """Return the button that plays a win against Raft's rules."""
    whose = "these" if win.illegal_move or run.steps[win.number].is_solved_by_lesson else "my"
    button = WrappingButton(f"Try {whose} moves against Raft")
    button.setObjectName(AGAINST_RAFT)
    button.clicked.connect(partial(lessons.side_trips.play_against_raft, win))
    if is_primary:
        button.setProperty("primary", "true")
    return button


class AgainstRaftCard(StepCard):
    """Replaces the step while the story is on the stage. From the first difference on, it names Raft's rule."""

    def __init__(self, player: StoryPlayer, lessons: LessonController) -> None:
        story = player.story
        assert story is not None
        self._player, self._opening = player, text_label(story.opening, scale=READING_SCALE)
        self._remarks = [
            text_label("The first visible difference", tone="accent"),
            *(text_label(text, scale=TASK_SCALE, bold=True) for text in story.turning_texts[:1]),
            *(text_label(text, scale=READING_SCALE) for text in story.turning_texts[1:]),
        ]
        self.view = ConsequenceView(
            player, lessons.side_trips.close, go_on_text="Return", tells_moves=False
        )
        super().__init__("The same moves against Raft", self._opening, *self._remarks, self.view)
        self._can_keep_trying = lessons.run is not None and can_keep_trying(lessons.run)
        self.keep_trying = WrappingButton("Keep trying")
        self.keep_trying.clicked.connect(lessons.side_trips.keep_trying)
        self.column.insertWidget(self.column.indexOf(self.view), self.keep_trying)
        self.remove_box()
        player.changed.connect(self._refresh)
        self._refresh()

    def _refresh(self) -> None:
        self._opening.setHidden(self._player.has_turned)
        for remark in self._remarks:
            remark.setVisible(self._player.has_turned)
        waits = self._player.is_at_turn or self._player.is_finished
        self.keep_trying.setVisible(self._can_keep_trying and waits)


def attempt_widgets(
    attempt: RaftAttempt, lessons: LessonController, controller: SessionController, theme: Theme
) -> list[QWidget]:
    """Return what replaces a won challenge while the student tries its goal against Raft."""
    assert lessons.run is not None
    goal = TaskCard(theme, "Your task")
    for task in lessons.run.current.step.tasks:
        goal.add_task(task, lessons, done=False)
    refusals = RefusalCard(attempt, controller)
    moves = MovesCard(attempt, attempt.count_actions, controller)
    return [text_label(UNWINNABLE, scale=READING_SCALE), goal, moves, refusals]


class RefusalCard(StepCard):
    """Quotes the rules of Raft that have stopped the last move."""

    def __init__(self, attempt: RaftAttempt, controller: SessionController) -> None:
        self._attempt, self.rules = attempt, text_label(scale=READING_SCALE)
        super().__init__("", self.rules)
        self.remove_box()
        controller.state_changed.connect(self._refresh)
        self._refresh()

    def _refresh(self) -> None:
        rules = refusing_rules(self._attempt.moment)
        self.rules.setText("\n\n".join(f"{it.label}: {it.plain}" for it in rules))
        self.rules.setVisible(bool(rules))
