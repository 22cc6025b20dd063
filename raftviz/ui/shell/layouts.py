"""The window's layouts: Explore, Lesson and Presenter."""

from collections.abc import Callable
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtWidgets import QApplication, QBoxLayout

from raftviz.compat.layouts import open_panels_of
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.ui.base.activities import (
    Activities,
    Activity,
    Resume,
)
from raftviz.ui.base.layout_names import EXPLORE, LESSON, PRESENTER
from raftviz.ui.base.session.arrangement import PAGES, Place, WindowFacts, WindowMode
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.session.view_updates import UpdateOrder
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.panels.cluster_settings.controller import ClusterSettingsController
from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.shell.place_sizes import PlaceSizes
from raftviz.ui.shell.presenter.mode import PresenterMode
from raftviz.ui.shell.presenter.talk_keys import TalkKeys
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans

if TYPE_CHECKING:
    from raftviz.teaching.lessons.running.runner import LessonRun
    from raftviz.ui.teaching.lessons.window.view import LessonView

# The lesson view is not needed at the start.
# ruff: noqa: PLC0415

_BESIDE_STAGE: dict[str, str] = {PanelId.RULES: PanelId.TRACE, PanelId.WHY: PanelId.HISTORY}
"""If a step names one of these pages, it gets a panel that leads there, and so keeps its stage."""


class Layouts(QObject):
    """Tells the ``Arrangement`` what the window is used for, and shows what it decides.

    While a lesson is open, the window shows the lesson view, until the user asks for all tools.
    """

    _task_changed = Signal()

    def __init__(self, window: WindowParts, wear: Callable[[Theme | None], None]) -> None:
        """Create the controller. ``wear`` is an argument of ``PresenterMode``."""
        super().__init__(window)
        self._window, context = window, window.context
        self._arrangement = context.arrangement
        self._lessons, self._plans = context.get(LessonController), context.get(ClassPlans)
        self._sizes = PlaceSizes(window)
        self.presenter = PresenterMode(window, wear)
        TalkKeys(window, self.presenter)
        self.lesson_view: LessonView | None = None
        self._wants_tools = False
        """Whether the user has asked for all tools during the open lesson."""
        self._asked: tuple[str, ...] = ()
        """The panels as the current step or slide names them."""
        self._named: tuple[str, ...] = ()
        """The ids of the panels that belong to the current step or slide."""
        self._page: Place | None = None
        self._is_diagram_large = self._is_fit_queued = False
        self._picture: tuple[object, ...] = ()
        """What decides about the stage and the sizes, apart from the situation."""
        self._answer: Session | None = None
        self._arrangement.answer_shown.connect(self._show_answer)
        context.controller.state_changed.connect(self._follow_answer)
        self._is_watching_attack = False
        context.controller.state_changed.connect(self._follow_attack)
        self._arrangement.changed.connect(self._show_places)
        for signal in (
            self._lessons.changed,
            self._lessons.active.opened,
            self._lessons.audience.slide_text_changed,
            self._plans.changed,
            context.controller.comparing.changed,
        ):
            signal.connect(self.follow)
        for signal in (self._lessons.changed, self._lessons.tasks.changed):
            signal.connect(self._fit_to_task)
        # The panel must first show the task, whose height limits the frame below it.
        self._task_changed.connect(self._fit_to_shown_task, Qt.ConnectionType.QueuedConnection)
        context.controller.session_changed.connect(self._uncover_run)
        context.get(Activities).add_part(self._note_tools)
        self._lessons.active.closed.connect(self._leave_lesson)
        self._lessons.active.view.step_left.connect(self._leave_step)
        self._plans.slide_shown.connect(self._show_slide)
        for frame in window.places.frames.values():
            frame.panel_wanted.connect(self._arrangement.open)
            frame.close_wanted.connect(self._close)
        window.places.enlarge_button.clicked.connect(self.toggle_diagram_size)

    @property
    def name(self) -> str:
        """The name of the current layout."""
        if self.presenter.showing:
            return PRESENTER
        return (
            LESSON if "lessons" in self._arrangement.column and not self._wants_tools else EXPLORE
        )

    @property
    def is_focused(self) -> bool:
        """Whether the window shows the lesson view."""
        return self.lesson_view is not None and self.lesson_view.is_shown

    def choose(self, name: str) -> None:
        """Switch to a layout. If this layout is already active, restore its default sizes and panels."""
        if name == self.name != PRESENTER:
            self.reset()
        if (name == PRESENTER) != self.presenter.showing:
            self.presenter.toggle()
        if name == PRESENTER:
            return
        self._window.context.controller.comparing.stop()
        self._wants_tools = name == EXPLORE and self._lessons.run is not None
        self.follow()
        (self._arrangement.open if name == LESSON else self._arrangement.close)("lessons")

    def toggle_tools(self) -> None:
        """Switch between the lesson view and all tools. The displayed time stays."""
        self._window.context.controller.comparing.stop()
        self._wants_tools = self.is_focused
        self.follow()
        from raftviz.ui.teaching.lessons.column.panel import LessonPanel

        self._window.context.open_panel(PanelId.LESSON, LessonPanel).focus_step()

    def toggle_diagram_size(self) -> None:
        """Give the whole window to *Diagram*, or put it back into the drawer."""
        was_large = self._arrangement.is_diagram_large
        self._window.context.show_panel(PanelId.DIAGRAM)
        self._arrangement.enlarge_diagram(is_large=not was_large)

    def reset(self) -> None:
        """Close what the user has opened, and move the splitters to their default positions."""
        self._window.preferences.forget_size_factors()
        self._arrangement.forget(*WindowMode)

    def _uncover_run(self) -> None:
        """Close the pages that would hide a run that has just opened, unless an author has asked for them."""
        if not self._named:
            self._arrangement.uncover_stage()

    # Lessons and slides

    def show_for_step(self, panels: tuple[str, ...]) -> None:
        """Show the panels that the current step of a lesson or the current slide names."""
        self._asked = panels
        ids = (_BESIDE_STAGE.get(panel, panel) for panel in panels)
        self._named = tuple(panel for panel in ids if panel in self._arrangement.places)
        self.follow()
        self._arrangement.forget()

    def room_for_settings(self, *, is_wanted: bool) -> tuple[int, int] | None:
        """Return the top and the bottom of what a lesson or a comparison leaves free, or None."""
        lesson = self._window.panels[PanelId.LESSON].view
        room = None if lesson is None else lesson.room_for_settings(is_wanted=is_wanted)
        if page := self._window.context.get(CompareController).view:
            below_buttons = page.room_for_settings(is_wanted=is_wanted and room is None)
            return room or (below_buttons if page.isVisible() else None)
        return room

    def _leave_step(self) -> None:
        self._arrangement.forget(WindowMode.LESSON)
        self._window.context.get(ClusterSettingsController).close()

    def _note_tools(self) -> Resume | None:
        """Let a suspended lesson return with all tools if it has them now."""
        return self.toggle_tools if self._wants_tools else None

    def _leave_lesson(self) -> None:
        self._wants_tools = False
        self._leave_step()
        self.show_for_step(())

    def _show_slide(self) -> None:
        show = self._plans.show
        if self.presenter.showing:
            self._arrangement.forget(WindowMode.PRESENTER)
            self.presenter.arrange()
        if show is not None and show.shown and show.is_visible and show.shown.slide_run:
            self.show_for_step(show.player.panels)
        else:
            self.show_for_step(self._asked if self._lessons.run else ())

    def _show_answer(self, answer: Session | None) -> None:
        self._answer = answer
        self.follow()

    def _follow_answer(self) -> None:
        if self._answer not in (None, self._window.context.controller.session):
            self._show_answer(None)

    def _follow_attack(self) -> None:
        """In *Write Raft*, the toolbar gives way while the student can only watch the stage."""
        context = self._window.context
        is_writing = context.get(Activities).current is Activity.EXERCISE
        is_watching = is_writing and context.controller.session.spoilers.staging.hides_moves
        if is_watching != self._is_watching_attack:
            self._is_watching_attack = is_watching
            self._show_places()

    @property
    def _shown_run(self) -> "LessonRun | None":
        """The run of the open lesson, unless an answer has the stage, to which its text would not fit."""
        return self._lessons.run if self._answer is None else None

    def follow(self) -> None:
        """Adapt the window to the open lesson, the slide, the presenter mode and the comparison."""
        run, is_presenting = self._shown_run, self.presenter.showing
        is_alone = self._plans.show is None and not (is_presenting or self._wants_tools)
        self._show_lesson_view(shown=run is not None and is_alone)
        is_unrelated = run is not None and not run.lesson.has_cluster
        # Among all tools, the stage keeps its room beside a question without a run.
        text = "There's no simulation for this question." if is_unrelated else ""
        if self._has_poll_picture:  # A blank text hides the cluster behind the picture.
            text = " "
        self._window.places.stage_frame.cover("cluster", text)
        self._window.caption_widget.setHidden(is_unrelated)
        before = self._picture, self._arrangement.situation
        slide = self._lessons.audience.slide_text
        self._picture = self._has_stage, slide and slide.column_share, run and id(run.lesson)
        self._arrangement.set_situation(self._situation())
        if self._picture != before[0] and self._arrangement.situation == before[1]:
            self._show_places()

    def _situation(self) -> WindowFacts:
        run, slide = self._shown_run, self._lessons.audience.slide_text
        is_slide = self.presenter.showing and self._plans.show is not None
        if self._is_comparing:
            has_text = run is not None and not self.presenter.showing
            return WindowFacts(WindowMode.COMPARISON, has_text, is_slide=is_slide)
        if self.presenter.showing:
            has_text = slide.has_column if slide else run is not None
            return WindowFacts(WindowMode.PRESENTER, has_text, self._named, is_slide=is_slide)
        if run is not None and self.is_focused:
            from raftviz.ui.teaching.lessons.window import sizes

            named = sizes.shown_panels(run.lesson, run.current.step, self._named)
            has_room = bool(sizes.reserved_room(run.lesson))
            return WindowFacts(
                WindowMode.LESSON, has_text=True, named=named, keeps_stage_size=not has_room
            )
        show = self._plans.show
        slide_run = show.shown.slide_run if show and show.shown and show.is_visible else None
        has_text = run is not None and (slide_run is None or slide_run.prediction is not None)
        return WindowFacts(WindowMode.EXPLORE, has_text, self._named)

    @property
    def _is_comparing(self) -> bool:
        return self._window.context.controller.comparing.beside is not None

    @property
    def _has_poll_picture(self) -> bool:
        show = self._plans.show
        return bool(show and show.is_visible and show.picture)

    @property
    def _has_stage(self) -> bool:
        run, slide = self._shown_run, self._lessons.audience.slide_text
        if slide is not None and slide.hides_picture:
            return False
        has_tools = not (self.is_focused or self.presenter.showing)
        return run is None or run.lesson.has_cluster or has_tools or self._has_poll_picture

    def _show_lesson_view(self, *, shown: bool) -> None:
        if shown != self.is_focused:
            self.lesson_view = self.lesson_view or self._create_lesson_view()
            (self.lesson_view.enter if shown else self.lesson_view.leave)()

    def _create_lesson_view(self) -> "LessonView":
        from raftviz.ui.teaching.lessons.window.view import LessonView, WindowFrame

        window = self._window
        above = window.menu_bar.parentWidget()
        top = above and above.layout()
        assert isinstance(top, QBoxLayout)
        frame = WindowFrame(
            top,
            (window.menu_bar, window.toolbar, window.statusBar()),
            window.place_caption,
            lambda idle: window.places.set_play_bar_idle(idle=idle),
        )
        return LessonView(window.context, frame)

    # Show what the arrangement has decided

    def _show_places(self) -> None:
        window, arrangement = self._window, self._arrangement
        with window.stage.resizing():  # The stage passes through sizes that nobody sees.
            window.places.show_frames(has_stage=self._has_stage, has_comparison=self._is_comparing)
            self._show_cluster_actions()
            self.fit()
        self._show_panels()
        self._let_esc_close_page()
        if arrangement.is_diagram_large != self._is_diagram_large:
            self._is_diagram_large = arrangement.is_diagram_large
            mode = Mode("Shrink diagram", lambda: self._is_diagram_large, self.toggle_diagram_size)
            window.context.modes.enter(mode, has_hint=True)
            window.context.update_actions()

    def _show_cluster_actions(self) -> None:
        arrangement = self._arrangement
        run, wide = self._shown_run, arrangement.wide
        has_run = self._has_stage and (run is None or run.lesson.has_cluster)
        is_covered = wide is not None and wide != PanelId.WHY and arrangement.covers_stage(wide)
        can_act = (has_run and not self._is_watching_attack) or self._is_comparing
        self._window.toolbar.show_actions(has_cluster=can_act and not is_covered)

    def _show_panels(self) -> None:
        window, arrangement = self._window, self._arrangement
        waits = window.context.controller.views.postpone(self._show_panels, UpdateOrder.NEW_PANELS)
        for id_, panel in window.panels.items():
            is_seen = id_ in arrangement.shown
            if is_seen != panel.is_seen and ((window.isVisible() and not waits) or not is_seen):
                panel.set_seen(is_seen)
        if (lesson := window.panels[PanelId.LESSON].view) is not None:
            top, *below = arrangement.column or [""]
            has_footer = top == "lessons" and below and not self.presenter.showing
            lesson.place_buttons(window.places.frame_of(below[0]) if has_footer else None)

    def _let_esc_close_page(self) -> None:
        arrangement, context, before = self._arrangement, self._window.context, self._page
        closable = filter(arrangement.is_closable, arrangement.shown)
        places = (arrangement.places[panel] for panel in closable)
        page = self._page = next((place for place in places if place in PAGES), None)
        if page is before:
            return
        if page is not None:
            frame, text = self._window.places.frames[page], f"Close “{page.value}”"
            mode = Mode(text, lambda: self._page is page, lambda: self._close(frame.panel))
            context.modes.enter(mode, has_hint=True)
        context.update_actions()

    def _close(self, panel: str) -> None:
        """Close a panel for the user. If it had the keyboard focus, the stage gets the focus."""
        window = self._window
        focus = QApplication.focusWidget()
        had_focus = focus is not None and window.places.frame_of(panel).isAncestorOf(focus)
        self._arrangement.close(panel)
        if had_focus and window.canvas.isVisible():
            window.canvas.setFocus()

    def show(self) -> None:
        """Create the visible panels, because the window has appeared."""
        self.follow()
        self._show_places()

    def fit(self) -> None:
        """Adapt the sizes of the places to the size of the window."""
        self._sizes.apply()

    def _fit_to_task(self) -> None:
        """Fit the places once, however often the lesson changes during a click."""
        if not self._is_fit_queued:
            self._is_fit_queued = True
            self._task_changed.emit()

    def _fit_to_shown_task(self) -> None:
        self._is_fit_queued = False
        self.fit()

    @property
    def text_scale(self) -> float:
        """The text size as a factor of the normal size."""
        return self._sizes.text_scale

    def set_text_scale(self, scale: float) -> None:
        """Adapt the sizes of the places to a text size, given as a factor of the normal size."""
        self._sizes.text_scale = scale
        self.fit()

    # The user's settings

    def remember(self) -> None:
        """Save the open tab of the drawer, and the position of the window."""
        preferences = self._window.preferences
        preferences.drawer = str(self._arrangement.drawer_panel)
        preferences.window_area = self._window.normalGeometry()
        preferences.window_state = self._window.windowState()

    def restore(self) -> None:
        """Open the drawer as the user has left it, perhaps in an earlier version of raftviz."""
        preferences = self._window.preferences
        saved = [preferences.drawer]
        if preferences.drawer is None:
            saved = [*open_panels_of(preferences.former_layout)]
        places = self._arrangement.places
        tabs = (panel for panel in places if places[panel] is Place.DRAWER and panel in saved)
        if panel := next(tabs, None):
            self._arrangement.open(panel)
