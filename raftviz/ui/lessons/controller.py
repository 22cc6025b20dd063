"""Opens lessons in the window, and follows the student's actions."""

from collections.abc import Callable
from itertools import pairwise
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, QTimer, Signal

from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.lab.exercises import SURVIVED
from raftviz.lessons.student_progress import ProgressStore
from raftviz.reference.panel_titles import panel_id
from raftviz.scenario.errors import ScriptError
from raftviz.session.selection import PickedServer
from raftviz.sim.actions.targets import leader_of
from raftviz.ui.common.file_watcher import FileWatcher
from raftviz.ui.common.qt_guard import guarded
from raftviz.ui.files.controller import DocumentController
from raftviz.ui.files.session_opener import SessionOpener
from raftviz.ui.lab.controller import LabController
from raftviz.ui.lessons.belief_runs import BeliefRuns
from raftviz.ui.lessons.own_cluster import OwnCluster
from raftviz.ui.lessons.progress_recorder import ProgressRecorder
from raftviz.ui.session.app_context import AppContext
from raftviz.ui.widgets.plain_text import with_full_stop

if TYPE_CHECKING:
    from raftviz.lessons.model import Lesson, ViewDirective
    from raftviz.lessons.runner import LessonRun
    from raftviz.lessons.step_progress import Answer, Poll
    from raftviz.session.session import Session

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

_ACTION_S = 0.8
"""The pause in seconds before and after each action while raftviz plays the solution of a step."""


class LessonController(QObject):
    """Shows the steps of the open lesson, and reacts to the student."""

    changed = Signal()
    """Emitted when the window must update the lesson or the list of lessons."""
    opened = Signal()
    """Emitted when a lesson was opened."""
    closed = Signal()
    """Emitted when the lesson was closed."""
    plan_wanted = Signal(str)
    """Emitted when the user opens a class plan. The argument is the name of its file."""
    poll_wanted = Signal()
    """Emitted when the teacher wants to type the numbers of a poll."""
    answered_on_slide = Signal()
    """Emitted when the user answers the question of a slide that is not a lesson."""
    view_directed = Signal(object, object)
    """Emitted when a step of a lesson begins.

    The arguments are the ids of the panels to show, and the servers to highlight.
    """
    difference_wanted = Signal(int)
    """Emitted when a comparison of two runs opens.

    The argument is the index of the difference that the comparison must show.
    """

    def __init__(self, context: AppContext, progress: ProgressStore) -> None:
        super().__init__(context.window)
        self._context = context
        self._controller = controller = context.session
        self._filing = context.get(DocumentController)
        self._opener = context.get(SessionOpener)
        self.lab = lab = context.get(LabController)
        """The controller of the exercises in which the student writes rules of Raft in Python."""
        lab.changed.connect(self._rules_changed)
        lab.counterexample_opens.connect(self._remember_lesson)
        self._draw = 0
        self.progress = ProgressRecorder(progress, context)
        self.beliefs = BeliefRuns(self)
        self.run: LessonRun | None = None
        self.path: Path | None = None
        self.data = b""
        """The contents of the lesson's file."""
        self.fault = ""
        """The error message if the lesson's file has an error. Otherwise, this text is empty.

        The file is checked again after each change.
        """
        self._file_watcher = FileWatcher(self)
        self._file_watcher.changed.connect(self._reread)
        self._looking = self._is_slide = False
        self._withheld: tuple[ViewDirective, frozenset[int]] | None = None
        """The latest directive and the servers that must stay unmarked, if it highlights any of them."""
        self._interrupted: tuple[LessonRun, Path, bytes] | None = None
        """The interrupted lesson, and the path and the contents of its file.

        The lesson continues when the student closes the comparison that interrupted the lesson.
        """
        self.own_cluster = OwnCluster(self._filing)
        self._watched: Session | None = None
        """The session that the student watches while the lesson is interrupted."""
        self.polling: bool = False
        """Whether a whole class answers the questions in a poll, instead of a single student."""
        self.is_enlarged: bool = False
        """Whether the text of the lesson is enlarged for a projector."""
        self.votes_elsewhere = False
        """Whether the teacher enters the votes on another screen."""
        self.is_driven = False
        """Whether a slide plays the solution of the lesson. Then the lesson does not react to events."""
        controller.state_changed.connect(self.look)
        # Some answers appear at a certain time, not at an event. So also update the lesson between
        # two events.
        controller.time_advanced.connect(self.look)
        controller.session_changed.connect(self._session_changed)
        controller.comparing.changed.connect(self._comparison_changed)

    # Open and close lessons

    def open(self, name: str) -> bool:
        """Open a lesson by its name or file. If this fails, show an error and return False."""
        from raftviz.lessons.catalog import LessonNotFoundError

        try:
            self.load(name)
        except LessonNotFoundError as error:
            self._controller.show_status(with_full_stop(f"The lesson was not opened: {error}"))
            return False
        return True

    def resume(self, name: str) -> None:
        """Open a lesson at the first step that the student has not finished."""
        if self.open(name) and self.run is not None:
            first = self.progress.first_unfinished_step(self.run.lesson)
            if first:
                self.go(first)

    def load(self, name: str) -> None:
        """Open a lesson or a class plan. ``name`` is a lesson's name or the path of a file.

        Raises LessonNotFoundError if there is no such lesson.
        """
        if kind_of_file(name) is DocumentKind.CLASS_PLAN:
            self.plan_wanted.emit(name)
            return
        from raftviz.lessons.catalog import find_lesson, is_bundled, parse_lesson_bytes, read_bytes

        path = find_lesson(name, self._context.preferences.lesson_folders)
        data = read_bytes(path)
        self._draw = self.progress.draw_number(parse_lesson_bytes(path, data))
        self._take(_started(path, data, self._draw), path, data)
        if is_bundled(path):
            self._context.preferences.last_opened = str(path)
        else:
            self._context.preferences.add_recent(str(path.absolute()))

    def known_lessons(self) -> "list[Lesson]":
        """Return all lessons that come with raftviz or are in the user's folder, in order."""
        from raftviz.lessons.catalog import all_lessons

        found = all_lessons(self._context.preferences.lesson_folders)
        return [one.lesson for one in found if one.lesson is not None]

    def choose_folder(self, folder: str) -> None:
        """Add the lessons in a folder to the list of lessons.

        If ``folder`` is an empty text, remove the user's own lessons from the list.
        """
        self._context.preferences.lesson_folder = folder
        self.changed.emit()
        change = (
            f"now includes the lessons in {folder}"
            if folder
            else "no longer includes your own lessons"
        )
        self._controller.show_status(f"The list of lessons {change}.")

    def following(self) -> "Lesson | None":
        """Return the lesson that follows the open lesson. After the last lesson, return None."""
        name = "" if self.run is None else self.run.lesson.name
        lessons = (lesson for lesson in self.known_lessons() if not lesson.is_challenge)
        return next((after for lesson, after in pairwise(lessons) if lesson.name == name), None)

    def ask_to_open(self, name: str, step: str = "") -> None:
        """Open a lesson at the step with the id ``step``, or at its first step.

        If the open session has unsaved changes, first save them in an automatic copy.
        """

        def open_step() -> None:
            if self.open(name) and self.run and step in (ids := self.run.lesson.ids.steps):
                self.go(ids.index(step))

        self._filing.keep_before(open_step)

    def show_slide(self, run: "LessonRun", file: tuple[Path, bytes] | None) -> None:
        """Show a lesson at a stop of a slide. ``file`` is its path and its contents, if it has a file."""
        self._is_slide = True
        try:
            if run is self.run:
                if file is not None:  # The panels of a moment stay the same at all its stops.
                    self._forget_view()
                self._after()
            else:
                self._take(run, *(file or (None, b"")))
        finally:
            self._is_slide = False

    def _take(self, run: "LessonRun", path: Path | None, data: bytes) -> None:
        # The student returns to the lesson from a run that explained an answer. This run is not the
        # student's own cluster.
        returns = self._interrupted is not None
        self._interrupted = self._watched = None
        self.run, self.path, self.data, self.fault = run, path, data, ""
        self._file_watcher.watch(path)
        self._filing.lesson_session = run.session
        run.session.stops_at = run.questions.stops_at
        run.session.spoilers.of_lesson = lambda: run.secrecy
        self.own_cluster.open_lesson(lambda: self._controller.open(run.session), keeps=not returns)
        self.opened.emit()
        self._forget_view()
        self._after()

    def close(self) -> None:
        """Close the lesson, but keep its cluster open."""
        run, self.run, self.path = self.run, None, None
        self.fault = ""
        self._file_watcher.watch(None)
        self._filing.lesson_session = None
        self.view_directed.emit((), [])
        self.closed.emit()
        self.changed.emit()
        if run is not None:
            run.session.stops_at = lambda _: True
            run.session.spoilers.of_lesson = None
            self._hide_variants(run, closes=True)
            if self._controller.session is run.session:
                self._controller.suggest_speed(None)

    def _session_changed(self) -> None:
        session = self._controller.session
        if self.run is not None and session is not self.run.session:
            self._watched = session
            self.close()
        elif session is not self._watched:
            self._interrupted = self._watched = None

    # Let the student write rules

    def _correct_rules(self) -> set[str]:
        """Return the names of the student's rules that have passed all tests."""
        return {rule for rule, result in self.lab.results.items() if result.verdict == SURVIVED}

    def _rules_changed(self) -> None:
        if self.run is not None and self.run.progress.accept_rules(self._correct_rules()):
            self.progress.save(self.run)
            self.changed.emit()

    def accept_measurement(self, graph: str) -> None:
        """Finish the tasks that wait for the graph of election timeouts with this title."""
        if self.run is not None and self.run.observer.accept_measurement(graph):
            self._after()
            self._controller.refresh()

    # Watch another session during a lesson

    def _remember_lesson(self) -> None:
        if self.run is not None and self.path is not None:
            self._interrupted = self.run, self.path, self.data

    def _comparison_changed(self) -> None:
        session, comparing = self._controller.session, self._controller.comparing
        if self._interrupted is not None and session is self._watched and comparing.beside is None:
            # The comparison may be closing because the user is opening another session. So wait
            # until it is closed before the lesson continues.
            QTimer.singleShot(0, self, self._continue)

    @guarded
    def _continue(self) -> None:
        """Open the interrupted lesson again. If the user has opened another session, do nothing."""
        interrupted, comparing = self._interrupted, self._controller.comparing
        is_open = self._controller.session is self._watched and self._context.window.isVisible()
        if interrupted is None or not is_open or comparing.beside is not None:
            return
        run, path, data = interrupted
        run.blocks.repeat_view_directive()
        self._filing.keep_before(lambda: self._take(run, path, data))

    # Show why a belief about Raft is wrong

    def implied_beliefs(self, answer: "Answer") -> dict[str, str]:
        """Return the bugs that Raft would have if the student's wrong answer were correct.

        Each bug has a sentence about the student's belief. Bugs that the student must still find
        are omitted.
        """
        from raftviz.lessons.answers import implied_beliefs
        from raftviz.lessons.hidden_variants import hidden_variants

        found = implied_beliefs(answer)
        if not found or self.run is None:
            return {}
        hidden = hidden_variants(self.run.lesson, self.run.steps)
        return {variant: text for variant, text in found.items() if variant not in hidden}

    def watch_belief(self, variant: str) -> None:
        """Play the run in which a bug violates a property, next to a run of the correct algorithm."""
        finding = self.beliefs.findings.get(variant)
        if finding is not None:
            self._remember_lesson()
            self._opener.open_found(finding, self._controller.play_to_violation)

    # Read the file again when it changes

    @guarded
    def _reread(self) -> None:
        """Read the changed file of the lesson, and continue at the same step.

        If the file has an error, show the error.
        """
        from raftviz.lessons.catalog import LessonNotFoundError, read_bytes

        if self.path is None or self.run is None:
            return
        number = self.run.number
        try:
            data = read_bytes(self.path)
            if data == self.data and not self.fault:
                return  # another file in the folder has changed
            run = _started(self.path, data, self._draw, number)
        except LessonNotFoundError as error:
            self.fault = with_full_stop(str(error))
            self.changed.emit()
            return
        self._take(run, self.path, data)

    # React to new events in the session

    def look(self) -> None:
        """Update the lesson after new events or actions in the session."""
        run = self.run
        is_busy = self._looking or self.is_driven
        if run is None or is_busy or self._controller.session is not run.session:
            return
        self._looking = True
        try:
            moved = run.session.cursor
            changed = run.observe()
            if changed:
                self._after()
            if run.session.cursor != moved:
                self._controller.refresh()
            if changed and run.shows_action:
                self._controller.hold(_ACTION_S)
        finally:
            self._looking = False

    def _after(self) -> None:
        """Update the window and the stored progress after a change in the lesson.

        Before a question and at the end of a step, pause the playback. The diagram then matches the
        text of the lesson.
        """
        run = self.run
        assert run is not None
        if run.blocks.view_directive is not None:
            self._watch(run.blocks.view_directive)
            run.blocks.view_directive = None
        elif self._withheld and self._withheld[1] != run.secrecy.unmarked_servers:
            self._highlight(self._withheld[0])
        run.progress.accept_rules(self._correct_rules())
        if run.current.question is not None or run.current.is_done:
            self._controller.pause()
        if self.path is not None and not self._is_slide:
            self.progress.save(run)
        self.changed.emit()
        self._hide_variants(run)

    def _hide_variants(self, run: "LessonRun", *, closes: bool = False) -> None:
        """Until the lesson is closed, hide the names and causes of bugs that it has not explained yet.

        A bug that the student must find stays hidden until the student has found it.
        """
        from raftviz.lessons.hidden_variants import hidden_variants

        history, lesson = run.session.history, run.lesson
        shows_all = closes and not lesson.candidates
        hidden = frozenset[str]() if shows_all else hidden_variants(lesson, run.steps)
        was_found = bool(lesson.candidates and history.hidden_variants and not hidden)
        if was_found and not self._is_slide:
            self.progress.store.found_bug(lesson.name, lesson.hidden_variant)
        history.is_bug_hunt = bool(hidden)
        if hidden != history.hidden_variants or self._controller.is_outdated:
            history.hidden_variants = hidden
            self._controller.refresh()

    def _watch(self, watch: "ViewDirective") -> None:
        if watch.speed is not None:
            self._controller.suggest_speed(watch.speed)
        if watch.pause:
            self._controller.pause()
        self._highlight(watch)

    def _highlight(self, watch: "ViewDirective") -> None:
        """Show the panels and servers of a directive. A server that can be an answer waits for the answer."""
        hosts = self._controller.session.moment.state.hosts
        leader = leader_of(hosts)
        known = {f"S{number}": number for number in hosts}
        if leader is not None:
            known["leader"] = leader.id
        unmarked = self._controller.session.spoilers.secrecy.unmarked_servers
        named = [known[word] for word in watch.highlight if word in known]
        self._withheld = None if unmarked.isdisjoint(named) else (watch, unmarked)
        servers = [PickedServer(server) for server in named if server not in unmarked]
        self.view_directed.emit(watch.panels, servers)

    # Handle actions of the student and the teacher

    def set_polling(self, *, polling: bool, enlarged: bool | None = None) -> None:
        """Set whether a whole class answers the questions in a poll, instead of one student.

        ``enlarged`` says whether the text is enlarged for a projector. If it is None, the size stays the same.
        """
        before = self.polling, self.is_enlarged
        self.polling = polling
        self.is_enlarged = self.is_enlarged if enlarged is None else enlarged
        if before != (self.polling, self.is_enlarged):
            self.changed.emit()

    def vote_again(self, first_vote: "Poll") -> None:
        """Store the first vote of a class on a question, and show the form for the second vote."""
        from raftviz.lessons.step_progress import Poll

        if self.run is not None:
            self.run.progress.poll = Poll((0,) * len(first_vote.hands), first_vote)
            self.changed.emit()
            self.poll_wanted.emit()

    def answer(self, value: float, poll: "Poll | None" = None) -> None:
        """Answer the question. Then run the simulation until the correct answer is visible."""
        if self.path is None:
            self.answered_on_slide.emit()
            return
        answer = None if self.run is None else self.run.questions.answer(value, poll)
        if answer is None:
            return
        for variant in self.implied_beliefs(answer):
            # Search for a run that shows why the student's belief is wrong. The run is then ready
            # when the student sees the correct answer.
            self.beliefs.search(variant)
        self._after()
        # The lesson may have performed actions after the answer, so update the window.
        self._controller.refresh()
        if not answer.is_revealed:
            self._controller.play()

    def skip_rules(self) -> None:
        """Mark the current step as finished, even if the student has not written the optional rules."""
        if self.run is not None and self.run.current.is_done:
            self.run.current.open_rules.clear()
            self.progress.save(self.run)

    def next(self) -> None:
        """Go to the next step if the current step is finished."""
        self.skip_rules()
        if self.run is not None and self.run.next():
            self._controller.suggest_speed(None)
            self._moved()

    def go(self, number: int) -> None:
        """Go to the step with this number. The first step has the number 0."""
        if self.run is not None and 0 <= number < len(self.run.lesson.steps):
            self._try(lambda run: run.go(number))

    def back(self) -> None:
        """Go to the previous step."""
        if self.run is not None:
            self.go(self.run.number - 1)

    def reset(self) -> None:
        """Restart the current step of the lesson."""
        self._try(lambda run: run.reset())

    def show_me(self) -> None:
        """Restart the current step of the lesson, and play the solution of this step.

        If the step waits for a measurement, start this measurement instead.
        """
        if self.run is not None and (graphs := self.run.current.open_measurements):
            self._context.open_panel("election-timeouts").measure(graphs[min(graphs)])
            return
        self._try(lambda run: run.show_solution())
        if self.run is not None and not self.run.current.is_done:
            self._controller.play()
            self._controller.hold(_ACTION_S)

    def _try(self, move: "Callable[[LessonRun], None]") -> None:
        if self.run is None:
            return
        # The next step can have its own speed, so remove the speed of the previous step.
        self._controller.suggest_speed(None)
        try:
            move(self.run)
        except ScriptError as error:
            self._controller.show_status(with_full_stop(f"The step has an error: {error}"))
        self._moved()

    def _moved(self) -> None:
        self._controller.pause()
        self._forget_view()
        self._after()
        self._controller.refresh()

    def _forget_view(self) -> None:
        """Close the panels that the previous step opened, and remove the highlights of that step."""
        if self.run is not None and self.run.blocks.view_directive is None:
            self._withheld = None
            self.view_directed.emit((), [])

    def compare_runs(self) -> None:
        """Show the student's actions with the bug and without the bug side by side."""
        runs = None if self.run is None else self.run.current.compared_runs
        if runs is not None:
            end = runs.end
            self._controller.go(end.branch, end.count, end.time_us)
            self._controller.comparing.start(runs.repaired)
            # The first difference between the runs is the action that enabled the bug. So show the
            # second difference, which is the first effect of the bug.
            self.difference_wanted.emit(1)

    def hint(self) -> None:
        """Show the next hint for the current step."""
        if self.run is not None and self.run.progress.hint() is not None:
            self.changed.emit()

    def follow_link(self, link: str) -> None:
        """Open what a link in a lesson leads to, such as an entry of the glossary."""
        context = self._context
        kind, _, target = link.partition(":")
        panels = {"word": "glossary", "rule": "rules", "variant": "variants"}
        if kind in panels:
            context.show_in_panel(panels[kind], target)
        elif kind == "server" and target[1:].isdigit():
            context.session.select(PickedServer(int(target[1:])))
        elif kind == "view" and (panel := panel_id(target)) is not None:
            context.show_panel(panel)
        elif kind == "lesson":
            self.ask_to_open(*target.split("#", 1))


def _started(path: Path, data: bytes, draw: int, step: int = 0) -> "LessonRun":
    """Start a lesson at this step. Raises LessonNotFoundError if the lesson has an error.

    ``draw`` determines which bug the lesson hides.
    """
    from raftviz.lessons.catalog import errors_of, parse_lesson_bytes
    from raftviz.lessons.pictures import with_pictures
    from raftviz.lessons.runner import LessonRun

    with errors_of(path):
        run = LessonRun(with_pictures(parse_lesson_bytes(path, data, draw)))
        if step:
            run.go(min(step, len(run.lesson.steps) - 1))
    return run
