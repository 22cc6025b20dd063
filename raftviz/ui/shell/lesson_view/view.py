"""Replaces the menus and the toolbar by what the current step of a lesson uses."""

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QBoxLayout

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.selection import Picked
from raftviz.teaching.lessons.model import step_needs
from raftviz.teaching.lessons.parsing.outline import lesson_numbers
from raftviz.teaching.lessons.running import attention
from raftviz.teaching.lessons.running.hidden_variants import is_bug_hunt
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.base.session.view_updates import UpdateOrder
from raftviz.ui.shell.lesson_view.bars import LessonBar
from raftviz.ui.shell.lesson_view.short_logs import has_short_logs
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.lessons.control.controller import LessonController


class LessonView(QObject):
    """Shows the stage, the text of the lesson and the play bar. ``Layouts`` decides when."""

    def __init__(self, window: WindowParts) -> None:
        super().__init__(window)
        self._window, context = window, window.context
        self._lessons = context.get(LessonController)
        self.is_shown = False
        self._scene: tuple[object, ...] = ()
        """The lesson, the step and the number of its scenes that the stage has shown last."""
        self._divided_for: object = None
        """The step and its start, for which the stage has been divided."""
        self._outlined: frozenset[Picked] | None = None
        self.bar = LessonBar(context)
        above = window.menu_bar.parentWidget()
        assert above is not None
        top = above.layout()
        assert isinstance(top, QBoxLayout)
        top.insertWidget(0, self.bar)
        self._lessons.changed.connect(self._show_step)
        self._lessons.active.view.directed.connect(self._reset_outlines)
        controller = context.controller
        controller.branch_opened.connect(self._omit_branch)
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
        self._window.play_bar.show_tools(())
        self._window.stage.set_bug_badge(shown=True)
        self._window.stage.set_short_logs(short=False)
        self._divided_for = None

    def _show_frame(self, *, shown: bool) -> None:
        window, self.is_shown = self._window, shown
        for part in (window.menu_bar, window.toolbar, window.statusBar()):
            part.setVisible(not shown)
        self.bar.setVisible(shown)
        window.stage.set_in_lesson(in_lesson=shown)
        window.timeline.shows_bookmarks = window.play_bar.slider.shows_bookmarks = not shown
        window.timeline.show_moment(window.context.controller.session.moment)
        window.stage.set_quiet(quiet=shown)
        window.place_caption()
        self._lessons.active.view.set_focused(focused=shown)
        self._follow_run()

    def _follow_run(self) -> None:
        """Show the play bar only where the lesson needs it."""
        run, window = self._lessons.run, self._window
        controller, is_idle = window.context.controller, False
        if run is not None and run.session is controller.session and not run.is_slide:
            is_idle = self.is_shown and not attention.needs_play_bar(run)
            self._follow_scene(run)
        elif run is not None and run.current.case and not run.is_slide:
            # In the replay of a case, the bar would number the moves unlike the list.
            is_idle = self.is_shown
        window.places.set_play_bar_idle(idle=is_idle)
        self._outline()

    def _reset_outlines(self) -> None:
        self._outlined = None
        self._outline()

    def _outline(self) -> None:
        """Of the things that the author highlights, outline those that the open passage names."""
        run, view, stage = self._lessons.run, self._lessons.active.view, self._window.stage
        outlined = view.marked
        if outlined and self.is_shown and run and view.watch:
            is_away = run.session is not self._window.context.controller.session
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
            self._window.stage.begin_scene()

    def _show_step(self) -> None:
        if self._window.context.controller.views.postpone(self._show_step, UpdateOrder.LESSON):
            return
        run, window = self._lessons.run, self._window
        if run is None or not self.is_shown:
            return
        lesson, step, item = run.lesson, run.current.step, self._lessons.homework_item
        number = lesson_numbers().get(lesson.name)
        title = f"{number} · {lesson.title}" if number else lesson.title
        self.bar.title.show_text(item.title if item and run.number in item.steps else title)
        self.bar.course.setText(self._lessons.up_text)
        if self._divided_for != (start := (step.line, run.current.student_start)):
            self._divided_for = start
            window.stage.logs.reserve.release()
            window.stage.set_short_logs(short=has_short_logs(run))
        window.play_bar.show_tools(step_needs.tools_of(lesson, step))
        window.stage.logs.set_mishaps_needed(needed=step_needs.needs_mishaps(lesson, step))
        window.stage.logs.set_moves_needed(needed=not step_needs.only_reads(lesson, step))
        window.stage.logs.set_unneeded(step_needs.unneeded_controls(lesson, step))
        if (panel := window.panels[PanelId.LESSON].view) is not None:
            panel.join((self.bar.course, self.bar.tools), window.play_bar.first_tool)
        is_known = step_needs.has_mentioned_bugs(lesson, run.number)
        is_secret = not is_known and is_bug_hunt(lesson, run.steps)
        window.stage.set_bug_badge(shown=not (is_secret or lesson.wrong_rule or step.case))

    def _omit_branch(self) -> None:
        if self.is_shown:
            self._window.context.controller.show_status("")
