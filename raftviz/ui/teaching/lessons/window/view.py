"""Replaces the menus and the toolbar by what the current step of a lesson uses."""

from collections.abc import Callable

import attrs
from PySide6.QtCore import QObject
from PySide6.QtWidgets import QBoxLayout, QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.selection import Picked
from raftviz.teaching.lessons.model import step_needs
from raftviz.teaching.lessons.model.parts import part_label, part_with
from raftviz.teaching.lessons.parsing.outline import lesson_numbers
from raftviz.teaching.lessons.running import attention
from raftviz.teaching.lessons.running.hidden_variants import is_bug_hunt
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.view_updates import UpdateOrder
from raftviz.ui.stage.playback.play_bar import PlayBar
from raftviz.ui.stage.timeline.widget import TimelineView
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.window.bars import LessonBar
from raftviz.ui.teaching.lessons.window.step_room import step_room


@attrs.frozen
class WindowFrame:
    """The parts of the main window that surround a lesson."""

    top: QBoxLayout
    """The column above the stage, which gets the lesson's bar."""
    bars: tuple[QWidget, ...]
    """The menu bar, the toolbar, and the status bar. A lesson hides them."""
    place_caption: Callable[[], None]
    set_play_bar_idle: Callable[[bool], None]


class LessonView(QObject):
    """Shows the stage, the text of the lesson and the play bar. ``Layouts`` decides when."""

    def __init__(self, context: AppContext, frame: WindowFrame) -> None:
        super().__init__(frame.top)
        self._context, self._frame = context, frame
        self._stage, self._play_bar = context.get(Stage), context.get(PlayBar)
        self._lessons = context.get(LessonController)
        self.is_shown = False
        self._scene: tuple[object, ...] = ()
        """The lesson, the step and the number of its scenes that the stage has shown last."""
        self._divided_for: object = None
        """The step and its start, for which the stage has been divided."""
        self._outlined: frozenset[Picked] | None = None
        self.bar = LessonBar(context)
        frame.top.insertWidget(0, self.bar)
        self._lessons.changed.connect(self._show_step)
        self._lessons.active.view.directed.connect(self._reset_outlines)
        controller = context.controller
        controller.actions.branch_opened.connect(self._omit_branch)
        for signal in (
            self._lessons.changed,
            controller.state_changed,
            controller.playback_changed,
            controller.explained_moment_changed,
        ):
            signal.connect(self._follow_run)

    def enter(self) -> None:
        """Show the open lesson without the other tools."""
        self._show_frame(shown=True)
        self._show_step()

    def leave(self) -> None:
        """Show the menus and the toolbar again."""
        self._show_frame(shown=False)
        self._play_bar.show_tools(())
        self._stage.set_bug_badge(shown=True)
        self._stage.set_step_room(None)
        self._divided_for = None

    def _show_frame(self, *, shown: bool) -> None:
        timeline, self.is_shown = self._context.get(TimelineView), shown
        for part in self._frame.bars:
            part.setVisible(not shown)
        self.bar.setVisible(shown)
        self._stage.set_in_lesson(in_lesson=shown)
        timeline.shows_bookmarks = self._play_bar.slider.shows_bookmarks = not shown
        timeline.show_moment(self._context.controller.session.moment)
        self._stage.set_quiet(quiet=shown)
        self._frame.place_caption()
        self._lessons.active.view.set_focused(focused=shown)
        self._follow_run()

    def _follow_run(self) -> None:
        """Show the play bar only where the lesson needs it."""
        run = self._lessons.active.student_run
        controller, is_idle = self._context.controller, False
        if run is not None and run.session is controller.session:
            is_needed = attention.needs_play_bar(run) and not self._lessons.rules_cover_stage
            is_idle = self.is_shown and not is_needed
            self._follow_scene(run)
        elif run is not None and run.current.case:
            # In the replay of a case, the bar would number the moves unlike the list.
            is_idle = self.is_shown
        self._frame.set_play_bar_idle(is_idle)
        self._outline()

    def _reset_outlines(self) -> None:
        self._outlined = None
        self._outline()

    def _outline(self) -> None:
        """Of the things that the author highlights, outline those that the open passage names."""
        run, view, stage = self._lessons.run, self._lessons.active.view, self._stage
        outlined = view.marked
        if outlined and self.is_shown and run and view.watch:
            is_away = run.session is not self._context.controller.session
            outlined = frozenset(
                () if is_away else attention.named_marks(run, view.watch, outlined)
            )
        if outlined != self._outlined:
            self._outlined = outlined
            stage.canvas.set_watched(frozenset() if outlined == view.marked else view.marked)
            stage.set_highlighted(outlined)

    def _follow_scene(self, run: LessonRun) -> None:
        if run.session.branch is not run.reveals.present.branch:
            return  # The stage still shows the end of the previous scene.
        scenes = attention.begun_scenes(run)
        before, self._scene = self._scene, (run.lesson.name, run.number, scenes)
        if scenes and before != self._scene and before[:1] == self._scene[:1]:
            self._stage.begin_scene()

    def _show_step(self) -> None:
        if self._context.controller.views.postpone(self._show_step, UpdateOrder.LESSON):
            return
        run = self._lessons.run
        if run is None or not self.is_shown:
            return
        lesson, step, item = run.lesson, run.current.step, self._lessons.homework_item
        number = lesson_numbers().get(lesson.name)
        title = f"{number} · {lesson.title}" if number else lesson.title
        if part := part_label(lesson.parts, run.number):
            name = lesson.steps[part_with(lesson.parts, run.number).start].part_title
            title += f" · {part}: {name}" if name else f" · {part}"
        self.bar.title.show_text(item.title if item and run.number in item.steps else title)
        self.bar.course.setText(self._lessons.up_text)
        if self._divided_for != (start := (step.line, run.current.student_start)):
            self._divided_for = start
            self._stage.set_step_room(step_room(run))
        self._play_bar.show_tools(step_needs.tools_of(lesson, step))
        self._stage.logs.set_mishaps_needed(needed=step_needs.needs_mishaps(lesson, step))
        self._stage.logs.set_moves_needed(needed=not step_needs.only_reads(lesson, step))
        self._stage.logs.set_unneeded(step_needs.unneeded_controls(lesson, step))
        if (panel := self._context.panels[PanelId.LESSON].view) is not None:
            panel.join((self.bar.course, self.bar.tools), self._play_bar.first_tool)
        is_known = step_needs.has_mentioned_bugs(lesson, run.number)
        is_secret = not is_known and is_bug_hunt(lesson, run.steps)
        self._stage.set_bug_badge(shown=not (is_secret or lesson.wrong_rule or step.case))

    def _omit_branch(self) -> None:
        if self.is_shown:
            self._context.controller.show_status("")
