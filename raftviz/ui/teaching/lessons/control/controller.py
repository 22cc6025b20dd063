"""Opens lessons in the window, and creates the objects that work with the open lesson."""

from functools import cached_property
from itertools import dropwhile, takewhile
from typing import TYPE_CHECKING
from uuid import uuid4

from PySide6.QtCore import QObject, Signal

from raftviz.core.reference.panel_titles import PanelId
from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.resources import lesson_path
from raftviz.teaching.lessons.model.parts import part_number, steps_text
from raftviz.teaching.lessons.parsing.editions import UNSTORED
from raftviz.teaching.lessons.parsing.outline import LessonSummary
from raftviz.teaching.lessons.progress.course import Course, CourseItem, all_summaries
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.activities import (
    Activities,
    Resume,
)
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.plain_text import as_sentence, with_full_stop
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.control.active_lesson import ActiveLesson
from raftviz.ui.teaching.lessons.control.audience import Audience
from raftviz.ui.teaching.lessons.control.file_reloader import FileReloader
from raftviz.ui.teaching.lessons.control.fix_controller import FixController
from raftviz.ui.teaching.lessons.control.lesson_sequence import LessonSeries
from raftviz.ui.teaching.lessons.control.links import follow_link
from raftviz.ui.teaching.lessons.control.move_undo import MoveUndo
from raftviz.ui.teaching.lessons.control.progress_recorder import ProgressRecorder
from raftviz.ui.teaching.lessons.control.session_follower import SessionFollower
from raftviz.ui.teaching.lessons.control.side_trips import SideTrips
from raftviz.ui.teaching.lessons.control.step_controller import StepController
from raftviz.ui.teaching.lessons.control.task_watcher import TaskWatcher
from raftviz.ui.teaching.write_raft.controller import LabController

if TYPE_CHECKING:
    from pathlib import Path

    from raftviz.teaching.lessons.library.source import LessonSource, LessonText
    from raftviz.teaching.lessons.model.lesson import Lesson
    from raftviz.teaching.lessons.running.runner import LessonRun
    from raftviz.ui.teaching.lessons.control.homework_step import OpenedItem
    from raftviz.ui.teaching.lessons.pointers.pointer_outline import PointerOutline

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

STEP_BEGINS_AGAIN = (
    "This lesson has changed since you were last here, so you'll start this step over."
)
PLACE_IS_GONE = "This lesson has changed, so you can't continue exactly where you left off."
LESSON_IS_REBUILT = (
    "This lesson has been rewritten since you were last here, so you'll pick up at the first step "
    "you haven't done. Your earlier answers still count."
)
UNTRIED_FIX = "You haven't tried {step}, “{title}”, yet. You can go back to it at any time."
LINKED_STEP_IS_GONE = (
    "That link points to a step that's no longer in the lesson. Here's the step that replaced it."
)


class LessonController(QObject):
    """Finds and opens lessons. ``active`` holds the open lesson, and ``steps`` has the student's commands."""

    changed = Signal()
    """Emitted when the window must update the lesson or the list of lessons."""
    practice_wanted = Signal()
    """Emitted when the student leaves a lesson, a round or a puzzle for the map of practice."""
    plan_wanted = Signal(str)
    """Emitted when the user opens a class plan. The argument is the name of its file."""

    def __init__(self, context: AppContext, progress: ProgressStore) -> None:
        """Create the objects that work with the open lesson, and pass on their changes as ``changed``."""
        super().__init__(context.window)
        self._context, self._controller = context, context.controller
        self._filing = context.get(DocumentController)
        self.lab = context.get(LabController)
        """The controller of the exercises in which the student writes rules of Raft in Python."""
        self.changed.connect(self.lab.follow_student)
        self.progress = ProgressRecorder(progress, context)
        self.active = active = ActiveLesson(context, self.progress, self)
        self.follower = SessionFollower(context.controller, active)
        self.tasks = TaskWatcher(context.controller, active, lambda: self.is_homework)
        self.reloader = FileReloader(active)
        self.side_trips = SideTrips(context, active)
        self.fixes = FixController(context, active)
        self.moves = MoveUndo(context.controller, active, self.side_trips)
        self.steps = StepController(context, active, self.progress, self.side_trips, self.fixes)
        self.audience = Audience(self)
        self.stand_in_name = uuid4().hex
        """Determines the order of the answers to a teacher's questions if the student has no name."""
        self.homework_title = ""
        """The title of the assignment that was opened last."""
        self.opened_item: OpenedItem | None = None
        """The item that was opened last from the list of the homework."""
        self.last_series: LessonSeries | None = None
        context.get(Activities).add_part(self._suspend)
        self._wants_closing = False
        active.view.step_left.connect(self._leave_closing)
        for signal in (
            active.changed,
            self.tasks.hint_shown,
            self.reloader.failed,
            self.audience.changed,
            self.side_trips.changed,
            self.fixes.changed,
        ):
            signal.connect(self.changed)

    @property
    def run(self) -> "LessonRun | None":
        """The run of the open lesson, or None."""
        return self.active.run

    @property
    def source(self) -> "LessonSource | None":
        """Where the open lesson comes from. The question of a slide has no source."""
        return self.active.text.source if self.active.text else None

    @property
    def path(self) -> "Path | None":
        """The file of the open lesson. Generated lessons have no file."""
        return self.active.text.path if self.active.text else None

    @property
    def homework_item(self) -> "OpenedItem | None":
        """The item of the homework as which the open lesson was opened, or None."""
        item = self.opened_item
        return item if item is not None and item.text is self.active.text else None

    @property
    def series(self) -> LessonSeries | None:
        """The series to which the open lesson belongs, or None."""
        series = self.last_series
        return series if series is not None and series.text is self.active.text else None

    @property
    def _is_practice(self) -> bool:
        return self.run is not None and self.run.lesson.name == UNSTORED

    @property
    def is_in_course(self) -> bool:
        """Whether the open lesson comes with raftviz, and is no homework."""
        return (
            self.path is not None
            and self.path.is_relative_to(lesson_path())
            and not self.homework_item
        )

    @property
    def up_text(self) -> str:
        """The text of the link for ``go_up``."""
        if self._is_practice:
            return "‹ Practice"
        return "‹ Course" if self.is_in_course else "‹ Home"

    def go_up(self) -> None:
        """Show the page on which the student chooses another lesson, or another topic to practice."""
        if self._is_practice:
            self.practice_wanted.emit()
        else:
            self._context.actions["welcome" if self.is_in_course else "home-page"].trigger()

    @property
    def is_homework(self) -> bool:
        """Whether the current step gives points in the open homework."""
        return self.run is not None and self.run.number in self.active.stakes.homework_steps()

    @property
    def hides_solutions(self) -> bool:
        """Whether the open lesson can still give points. Then no export and no note shows its solutions."""
        return bool(self.active.stakes.steps_at_stake())

    @property
    def ends_homework(self) -> bool:
        """Whether no other step of an item of the homework follows the current step."""
        run, item = self.run, self.homework_item
        if run is None or item is None:
            return False
        if item.can_put_off:
            return self.active.stakes.steps_at_stake() <= {run.number}
        return run.number == item.steps[-1]

    # The closing screen

    @property
    def _has_closing(self) -> bool:
        run, item = self.active.student_run, self.homework_item
        if run is None or not run.is_finished or self._is_practice:
            return False
        if run.lesson.is_challenge:  # Its result stands below its task.
            return False
        return item is None or (self.ends_homework and item.has_recap)

    @property
    def is_closing(self) -> bool:
        """Whether the result of the lesson replaces its last step."""
        return self._wants_closing and self._has_closing

    @property
    def can_finish(self) -> bool:
        """Whether the closing screen comes next."""
        return self._has_closing and not self._wants_closing

    def go_forward(self) -> None:
        """Go to the next step, or from the last step to the closing screen. Unread text comes first."""
        if self.steps.read_on():
            return
        if not self.can_finish:
            self.steps.next()
            return
        self.steps.skip_exercises()
        self.side_trips.close()
        self.active.view.step_left.emit()
        self.active.view.clear()
        self._wants_closing = True
        self.changed.emit()

    def go_back(self) -> None:
        """Go to the previous step, or from the closing screen to the finished last step."""
        if self.run is not None and self.is_closing:
            self.side_trips.close()
            self._leave_closing()
            self.run.blocks.repeat_view_directive()
            self.active.update()
        else:
            self.steps.back()

    def _leave_closing(self) -> None:
        self._wants_closing = False

    def _suspend(self) -> Resume:
        """End the poll, unless a class watches. The item of the homework and the closing screen return."""
        audience, item, was_closing = self.audience, self.homework_item, self.is_closing
        has_poll = audience.polling and not audience.is_enlarged

        def resume() -> None:
            self.opened_item, self._wants_closing = item, was_closing
            audience.set_polling(polling=audience.polling or has_poll)
            if self.path is not None:
                self.reloader.reload()
            self.changed.emit()

        if has_poll:
            audience.set_polling(polling=False)
        return resume

    # Open and close lessons

    def open(self, name: str, step: str = "", *, resumes: bool = False) -> bool:
        """Open a lesson as ``load`` does. If this fails, show an error and return False."""
        from raftviz.teaching.lessons.library.source import LessonNotFoundError

        try:
            self.load(name, step, resumes=resumes)
        except LessonNotFoundError as error:
            self._controller.show_open_failure(with_full_stop(f"Couldn't open the lesson: {error}"))
            return False
        return True

    def resume(self, name: str, step: str = "") -> bool:
        """Open a lesson for the student: where the student has left it, or at the step with the id ``step``."""
        return self.open(name, step, resumes=True)

    def load(self, name: str, step: str = "", *, resumes: bool = False) -> None:
        """Open a lesson or a class plan. ``name`` is a lesson's name or the path of a file.

        If the lesson was split, open the part that has the step with the id ``step``. Without ``resumes``,
        the lesson opens at its start, as for a preview. Raises LessonNotFoundError if there is no such lesson.
        """
        if kind_of_file(name) is DocumentKind.CLASS_PLAN:
            self.plan_wanted.emit(name)
            if step:
                self._controller.show_status(
                    f"Class plans don't have steps, so “#{step}” was ignored."
                )
            return
        from raftviz.teaching.lessons.library.catalog import find_lesson, own_file
        from raftviz.teaching.lessons.library.source import LessonText

        preferences = self._context.preferences
        source = find_lesson(name, preferences.lesson_folders, step)
        text = LessonText.read(source)
        if resumes:
            self._resume(text, step)
        else:
            self.active.start(text.with_draw(self.progress.draw_number))
        if path := own_file(source):
            preferences.add_recent(str(path.absolute()))
        else:
            preferences.last_opened = str(source)

    def _resume(self, text: "LessonText", step: str) -> None:
        """Continue the student's own run, or else begin a step. Say if this is not the expected place."""
        from raftviz.teaching.lessons.library.source import errors_of
        from raftviz.teaching.lessons.progress.carried_places import first_step, left_step

        self.active.save_place()
        with errors_of(text.source):
            left = left_step(self.progress.store, text)
        # The run keeps its hidden bug, even if the student has found this bug already.
        text = text.with_draw(lambda head: left.draw if left else self.progress.draw_number(head))
        lesson = text.parse()
        ids, at = lesson.ids.steps, lesson.ids.step_index(step)
        notices = [as_sentence(fault)] if (fault := lesson.step_fault(step)) else []
        if lesson.replacement_of(step):
            notices.append(LINKED_STEP_IS_GONE)
        change = ""
        if not self.active.resume(text, ids if at is None else [ids[at]]):
            first = first_step(self.progress.store, lesson, left) if at is None else at
            self.active.start(text)
            if first:
                self.active.is_resumed = at is None
                self.steps.begin_at(first)
            begins_again = left and first == left.number and first != left.following
            change = STEP_BEGINS_AGAIN if begins_again else PLACE_IS_GONE
        if left and at in (None, left.number) and self.run:
            change = LESSON_IS_REBUILT if left.is_rebuilt and at is None else change
            if change and left.has_work:
                notices.append(change)
            for passed in left.passed_over:
                if passed in ids[: self.run.number]:
                    self.progress.store.step_done(lesson.name, passed)
        if at is None:
            notices += self._untried_fixes(lesson)
        if notices:
            self.active.show_notice(" ".join(notices))

    def _untried_fixes(self, lesson: "Lesson") -> list[str]:
        """Offer each unfinished ``{fix}`` before the student's place, such as one that an update has added."""
        done = self.progress.store.progress_in(lesson.ids).steps
        earlier = lesson.steps[: self.run.number if self.run else 0]
        return [
            UNTRIED_FIX.format(step=steps_text(lesson.parts, [number]), title=step.title)
            for number, step in enumerate(earlier)
            if step.fix and step.id not in done
        ]

    def ask_to_open(self, name: str, step: str = "") -> None:
        """Resume a lesson. If the open session has unsaved changes, first save them in an automatic copy."""
        self._filing.keep_before(lambda: self.resume(name, step))

    def open_last_chapter(self) -> None:
        """Open *Write Raft* at the first exercise that the student hasn't solved."""
        chapter = Course(self.progress.store).last_chapter
        rules = chapter.ids.steps
        unsolved = (rule for rule in rules if rule not in chapter.progress.steps)
        self.lab.open_exercise(next(unsolved, rules[-1]))

    def replay_best(self, challenge: "Lesson") -> None:
        """Play the student's best solution inside its challenge. A begun attempt waits meanwhile."""
        from raftviz.files.session_file import SessionLoader
        from raftviz.ui.teaching.lessons.control.solution_story import story_of_solution

        store = self.progress.store
        loader = SessionLoader(store.best_session(challenge.ids))

        def play() -> None:
            is_open = (run := self.active.student_run) and run.lesson.name == challenge.name
            if (is_open or self.resume(challenge.name)) and self.run:
                self._context.show_panel(PanelId.LESSON)
                self._context.arrangement.uncover_stage()
                best = store.progress_in(challenge.ids).best
                self.side_trips.play_solution(story_of_solution(self.run, loader.session, best))
                self._controller.show_status(loader.notice)

        opener = self._context.get(SessionOpener)
        self._filing.keep_before(lambda: opener.read(loader, "your best solution", play))

    def start_again(self) -> None:
        """Begin the open lesson, or its item of the homework, with a new run. Answers and points stay."""
        if (text := self.active.text) is not None:
            item = self.homework_item
            self.active.start(text, item.steps[0] if item else 0)

    @cached_property
    def outline(self) -> "PointerOutline":
        """The outline around the thing at which the student points in the text."""
        from raftviz.ui.teaching.lessons.pointers.pointer_outline import PointerOutline

        return PointerOutline(self._context.get(Stage))

    @property
    def rules_cover_stage(self) -> bool:
        """Whether the step's lines of Figure 2 stand in place of the cluster. With all tools, they're in the text."""
        run = self.run
        has_room = self.active.view.is_focused and not self.audience.slide_text
        return bool(run and run.current.step.shows_only_rules and has_room)

    @property
    def next_part(self) -> str:
        """If the step ends a part, the number and the title of the next one. Homework has no place to stop."""
        run = self.run
        if run is None or self.homework_item or run.number + 1 == len(run.lesson.steps):
            return ""
        title = run.lesson.steps[run.number + 1].part_title
        return title and f"part {part_number(run.lesson.parts, run.number + 1)}: {title}"

    def follow_link(self, link: str) -> None:
        """Open what a link in a lesson leads to, such as an entry of the glossary."""
        follow_link(self._context, self.ask_to_open, link)

    def close(self) -> None:
        """Close the lesson, but keep its cluster open."""
        with self._context.get(Activities).switching():
            self.active.close()

    def leave_to_next_student(self) -> None:
        """Close a test, a lesson with work and the student's code, so that the next student can't get them."""
        self.lab.close_file()
        self.active.save_place()
        self.active.forget_suspended()
        if (run := self.active.student_run) is None:
            return
        steps = run.steps.values()
        if run.lesson.is_test or any(
            s.answers or s.done_tasks or s.is_solved_by_lesson for s in steps
        ):
            self.close()

    # List lessons

    def known_lessons(self) -> "list[Lesson]":
        """Return all lessons that come with raftviz or are in the user's folder, in order."""
        from raftviz.teaching.lessons.library.catalog import all_lessons

        found = all_lessons(self._context.preferences.lesson_folders)
        return [lesson_file.lesson for lesson_file in found if lesson_file.lesson is not None]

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
        self._controller.show_status(f"The lesson list {change}.")

    def following(self) -> CourseItem | None:
        """Return the next step after the open lesson. If no list contains this lesson, return None."""
        if not self._lessons_from_here():
            return None
        with self.progress.store.reading():
            course = Course(self.progress.store, self._context.preferences.lesson_folders)
            return course.next_step(str(self.source), is_leaving=True)

    def optional_lessons(self) -> list[CourseItem]:
        """Return the unfinished optional lessons that are offered after the open lesson."""
        with self.progress.store.reading():
            return (
                Course(self.progress.store).optional_after(self.run.lesson.name) if self.run else []
            )

    def following_challenges(self) -> list[LessonSummary]:
        """Return the challenges between the open lesson and the next required lesson."""
        from raftviz.teaching.lessons.library.catalog import is_bundled, read_listed_file

        later = (found for found in self._lessons_from_here()[1:] if not found.optional_after)
        valid = (
            found
            for found in later
            if is_bundled(found.path) or read_listed_file(found.path).lesson
        )
        return [*takewhile(lambda lesson: lesson.is_challenge, valid)]

    def _lessons_from_here(self) -> list[LessonSummary]:
        name = "" if self.run is None else self.run.lesson.name
        lessons = all_summaries(self._context.preferences.lesson_folders)
        return [*dropwhile(lambda lesson: lesson.name != name, lessons)]
