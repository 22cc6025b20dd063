"""Plays a lesson in the window, and tests the pointers and facts of all unfolded texts at every rest.

The links are read from the visible labels, so the check sees what a student sees. The open task or question
and the proof stay while the picture changes, so their links must hold only when they appear.

A link that is wrong from the start is an error. All other findings are warnings.
"""

from collections import Counter
from collections.abc import Iterable, Iterator

import attrs
from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QApplication

from raftviz.system.input_errors import ScriptError
from raftviz.system.progress_bar import counting_bar
from raftviz.system.text_file import decode_text
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault, PointerWarning
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.markup.pointer_marks import FACT, pointers_in
from raftviz.teaching.lessons.model.blocks import ProofLine
from raftviz.teaching.lessons.model.highlights import named_servers
from raftviz.teaching.lessons.model.lesson import LessonStep
from raftviz.teaching.lessons.model.pointers import TextPointer, read_pointer
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.widgets.markdown import pointers_in_html
from raftviz.ui.lesson_check.curious_student import CuriousStudent, ExploredPicture
from raftviz.ui.lesson_check.resting_pictures import RestingPicture, versions_of
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.teaching.lessons.pointers.pointed_places import pointer_holds
from raftviz.ui.teaching.lessons.pointers.pointer_outline import PointingLabel

_LAYOUT_ROUNDS = 3


def check_pointers(window: MainWindow, text: LessonText, step: int = 0) -> list[LessonFault]:
    """Return a fault for each thing that is not drawn, and each false fact. The lesson has no other errors.

    With the number of a ``step``, play only that step, and skip the explored pictures, which lead only to warnings.
    """
    warnings: list[LessonFault] = []
    for version in versions_of(text).values():
        lesson = version.parse()
        faults = [*PointerCheck(window, version).play(step)] if lesson.has_pointers else []
        bug = f" (with the bug {lesson.hidden_variant})" if lesson.candidates else ""
        faults = [attrs.evolve(fault, sentence=fault.sentence + bug) for fault in faults]
        faults.sort(key=lambda fault: fault.line)
        if any(map(_is_error, faults)):
            return faults
        warnings = warnings or faults
    return warnings


class PointerCheck:
    """Tests the pointers of one version of a lesson, picture by picture."""

    def __init__(self, window: MainWindow, text: LessonText) -> None:
        self._window, self._text, self._lesson = window, text, text.parse()
        self._seen: set[tuple[int, str]] = set()
        """The texts that have appeared, with the numbers of their steps."""
        self._reported: dict[tuple[int, str], LessonFault] = {}
        self._steps = dict(enumerate(self._lesson.steps, 1))
        self._in_hints = {
            (number, link): hint.line
            for number, step in self._steps.items()
            for hint in step.hints
            for link, _ in pointers_in(hint.text)
        }
        """The lines of the pointers in hints that have fitted no picture yet."""

    def play(self, step: int) -> Iterator[LessonFault]:
        """Play the step with this number, or the whole lesson for 0. Yield all errors and warnings."""
        student, text, is_solved = CuriousStudent(self._window), self._text, False
        pictures = student.resting_pictures(text, step) if step else student.all_pictures(text)
        try:
            for picture in counting_bar(f"Playing {text.name}", "pictures", pictures):
                is_solved |= self._run.current.is_done if step else self._run.is_finished
                yield from self.faults_at(picture)
        except ScriptError as error:
            yield (PointerWarning if is_solved else LessonFault)(error.line, error.message)
        if is_solved:
            yield from self.faults_of_hints(step)

    @property
    def _run(self) -> LessonRun:
        assert self._window.lessons.run is not None
        return self._window.lessons.run

    def faults_at(self, picture: RestingPicture) -> Iterator[LessonFault]:
        """Yield the faults in the visible texts that are not known yet. The window shows ``picture``."""
        for link, is_new in self._due_links(picture):
            known = self._reported.get((picture.step, link))
            if not self._fits(link):
                fault = self._fault_at(picture, link, is_new=is_new)
                if known is None or (_is_error(fault) and not _is_error(known)):
                    self._reported[picture.step, link] = fault
                    yield fault
        if isinstance(picture, ExploredPicture):
            return
        for number, link in [*self._in_hints]:
            if number == picture.step and self._fits(link):
                del self._in_hints[number, link]

    def faults_of_hints(self, step: int = 0) -> Iterator[LessonFault]:
        """After the last picture, yield the errors in the hints of a step, or of all steps for 0."""
        for (number, link), line in self._in_hints.items():
            if step in (0, number):
                yield self._fault(link, f"at any point where step {number} pauses", line)

    def _due_links(self, picture: RestingPicture) -> Iterator[tuple[str, bool]]:
        """Yield each link that must hold now, and whether its text has just appeared."""
        QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
        for _ in range(_LAYOUT_ROUNDS):
            QApplication.processEvents()
        staying = Counter(self._staying_links())
        for label in self._window.findChildren(PointingLabel):
            if not label.isVisible():
                continue
            text = picture.step, label.text()
            is_new = text not in self._seen and not isinstance(picture, ExploredPicture)
            if is_new:
                self._seen.add(text)
            for link in pointers_in_html(label.text()):
                staying[link] -= 1
                if is_new or staying[link] < 0:
                    yield link, is_new

    def _staying_links(self) -> list[str]:
        """Return the links of the texts that never fold."""
        blocks, steps = self._run.current.step.blocks, self._lesson.steps
        proof = (line.claim for step in steps[: self._run.number] for line in step.all(ProofLine))
        won = self._run.current.step.all(ProofLine) if self._run.current.is_done else []
        work = (blocks[at].linked_text for at in self._run.folding.work)
        return _links_in([*proof, *(line.claim for line in won), *work])

    def _fits(self, link: str) -> bool:
        pointer = read_pointer(link, self._lesson.servers)
        return pointer_holds(pointer, self._window.stage, self._window.controller.session)

    def _is_crowded_out(self, pointer: TextPointer) -> bool:
        """Return whether a drawn state machine has the value, but no room to show it."""
        logs, moment = self._window.stage.logs, self._window.stage.canvas.moment
        if pointer.kind != "value" or not (moment and logs.table and logs.grid.machine):
            return False
        servers = named_servers([pointer.server], moment)
        return any(
            value.text.casefold() == pointer.words.casefold()
            for row in logs.table.rows
            if row.server in servers and row.machine
            for value in row.machine.values
        )

    def _fault_at(self, picture: RestingPicture, link: str, *, is_new: bool) -> LessonFault:
        """Return the error or the warning for a visible link that fails."""
        step, place = self._steps[picture.step], f"(step {picture.step}, {picture.name})"
        first = min((step.blocks[at].line for at in self._run.folding.blocks), default=step.line)
        is_foreseen = picture.is_direct or link in _links_after_wrong_answers(step)
        if is_new and is_foreseen:
            return self._fault(link, f"when its text appears {place}", first)
        fault = self._fault(link, f"while its text is on screen {place}", first)
        return PointerWarning(fault.line, fault.sentence)

    def _fault(self, link: str, when: str, first: int) -> LessonFault:
        """Return the fault of a link that stands in the line ``first``, or after it."""
        source = decode_text(self._text.data, len(self._text.data), "lesson")
        lines = (line for other, line in pointers_in(source, 1) if other == link and line >= first)
        line = next(lines, first)
        if link.startswith(FACT):
            return LessonFault(line, f"the fact “{link.removeprefix(FACT)}” is false {when}")
        sentence = f"“{link}” isn't drawn {when}"
        pointer = read_pointer(link, self._lesson.servers)
        if self._is_crowded_out(pointer):
            return PointerWarning(line, f"{sentence}; the state machine has no room for this value")
        # Earlier releases drew the seat of a harm even on servers that had not sold it.
        table = self._window.stage.logs.table
        is_harmed_key = table and pointer.words and pointer.words == table.harm.key
        if is_harmed_key or pointer.quote.may_be_gone:
            advice = "raftviz may have reworded this text, so quote what the picture says now"
            return PointerWarning(line, f"{sentence}; {advice}")
        return LessonFault(line, sentence)


def _is_error(fault: LessonFault) -> bool:
    return not isinstance(fault, PointerWarning)


def _links_in(texts: Iterable[str]) -> list[str]:
    return [link for text in texts for link, _ in pointers_in(text)]


def _links_after_wrong_answers(step: LessonStep) -> list[str]:
    """Return the pointers and facts in the explanations of a step's wrong answers."""
    return _links_in(option.because for question in step.predictions for option in question.options)
