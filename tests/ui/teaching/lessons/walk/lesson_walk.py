"""Plays a lesson in the window once, and lets several checks look at each resting picture.

The student first takes the direct way to the end of the lesson, and then the detours, such as wrong answers.
"""

from collections.abc import Iterable, Iterator
from unittest.mock import patch

from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QApplication

from raftviz.teaching.lessons.model.pointing import targets_of
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.lesson_check.curious_student import CuriousStudent, ExploredPicture, links_of
from raftviz.ui.lesson_check.resting_pictures import WindowStudent
from raftviz.ui.screenshot import image_of
from raftviz.ui.shell.command_actions import CommandActions
from tests.random_runs import runs


class WalkCheck:
    """A check of one walk. Each method yields a sentence for each fault that it finds."""

    def __init__(self, walk: "LessonWalk") -> None:
        self.walk, self.window = walk, walk.window

    def at_opening(self) -> Iterable[str]:
        """Look at a step that has just opened. The window is laid out and painted."""
        return ()

    def at_rest(self, _picture) -> Iterable[str]:
        """Look at any resting picture, also at an opening and on a detour."""
        return ()

    def while_exploring(self, _picture) -> Iterable[str]:
        """Look at a passage that is opened again, or at a picture after a stray move."""
        return ()

    def at_end(self) -> Iterable[str]:
        """Judge the walk after its last detour."""
        return ()


class LessonWalk(CuriousStudent):
    """A new student who plays one version of a lesson, and leaves each step with the main button."""

    def __init__(self, window, text) -> None:
        super().__init__(window)
        self.window, self.text, self.lesson = window, text, text.parse()
        self.stored_steps = set()
        """The ids of the steps that were stored as finished on the direct way."""
        self._lessons.progress.store = ProgressStore()

    def faults(self, kinds) -> Iterator[tuple[str, str, str]]:
        """Play with a check of each kind. Yield the check's name, the place and the sentence of each fault."""
        checks = [kind(self) for kind in kinds]
        for picture in self.all_pictures(self.text):
            place, is_opening = f"step {picture.step}, {picture.name}", picture.name == "opening"
            QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
            QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
            if is_opening:
                image_of(self.window)
                self.window.setUpdatesEnabled(False)
            for check in checks:
                is_explored = isinstance(picture, ExploredPicture)
                look = check.while_exploring if is_explored else check.at_rest
                found = *(check.at_opening() if is_opening else ()), *look(picture)
                yield from ((type(check).__name__, place, fault) for fault in found)
        for check in checks:
            yield from ((type(check).__name__, "end", fault) for fault in check.at_end())

    def _leave_step(self):
        run, number = self._run, self._run.number
        button = self.window.panels["lessons"].view.buttons.on
        if self._lessons.can_finish:
            button.click()
        button.click()
        if number + 1 < len(self.lesson.steps):
            assert run.number == number + 1, f"the main button does not leave step {number + 1}"
        else:
            self.stored_steps = self._lessons.progress.store.progress_in(self.lesson.ids).steps

    def _taking(self, detour):
        if any(link.startswith("button:") for link in links_of(self._run.current.step.blocks)):
            yield from super()._taking(detour)
            return
        # Enabling the commands would take a fifth of the time. Here, no words point at their buttons.
        with patch.object(CommandActions, "update", lambda *_: None):
            yield from super()._taking(detour)

    def _stray_moves(self, number):
        """Except in a campaign, the steps take turns with the moves."""
        moves = super()._stray_moves(number)
        return runs([moves[number % len(moves)]], moves)

    def _wrong_answers(self, question, right):
        """Except in a campaign, omit predictions that lead to the stage and the pointers of another answer."""
        answers = WindowStudent._wrong_answers(self, question, right)
        if question.kind == "decide":
            return answers
        marked = answers[-1:] if targets_of(question, self.lesson.settings.servers) else []
        return runs(super()._wrong_answers(question, right) or marked, answers)
