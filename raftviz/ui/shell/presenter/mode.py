"""Starts and ends the presenter mode, on one or two screens."""

from collections.abc import Callable
from functools import partial
from math import inf
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, QRect, Qt, QTimer, Signal
from PySide6.QtGui import QGuiApplication

from raftviz.core.sim.history import History
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.activities import (
    Activities,
    Activity,
    Resume,
)
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.screens import distinct_screens, fill, identity_of, restore
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.theme.theme import PROJECTOR, Theme
from raftviz.ui.base.widgets.overlay import Overlay
from raftviz.ui.shell.presenter.key_prompt import KeyPrompt
from raftviz.ui.shell.presenter.overlays import BlankScreen, SpeakerNotes, Spotlight, TitleCard
from raftviz.ui.shell.presenter.stray_keys import StrayKeys
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans

if TYPE_CHECKING:
    from raftviz.ui.shell.presenter.paper_words import PaperWords
    from raftviz.ui.shell.presenter.pen import Pen
    from raftviz.ui.teaching.slides.console import Console

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

END_TITLE = "The end"
CONFIRM_END = "Press Esc again to end the presentation."
TOO_SOON = "To show the answer, wait a second and press again."
FIRST_SLIDE = "This is the first slide."
LAST_SLIDE = "This is the last slide."
HOW_TO_END = "Press Esc twice to end the presentation."
HOW_TO_PRESENT = native_keys("Press PgDown to go on, PgUp to go back, and Esc twice to end.")
STILL_SEARCHING = "Still searching. Press Esc to go back to the slide."

_WHY_SCALE = 1.5
"""In presenter mode, the text that explains an event below the cluster is larger by this factor."""

_REST_S = 1.0
"""How long the keys and the playback must rest before the forward key shows the answer to a question."""


class PresenterMode(QObject):
    """Starts and ends the presenter mode. ``showing`` is True while the presenter mode is active."""

    screens_filled = Signal()
    """Emitted when the presenter mode has taken the screen, and when it has opened the ``console``."""

    def __init__(self, window: WindowParts, wear: Callable[[Theme | None], None]) -> None:
        """Create the controller. ``wear`` applies a theme, or for None the theme in the settings."""
        super().__init__(window)
        self._window = window
        self._plans, self._lessons = (
            window.context.get(ClassPlans),
            window.context.get(LessonController),
        )
        self._wear, self._activities = wear, window.context.get(Activities)
        self._activities.add_part(self._suspend_talk)
        self.showing = False
        self._reasons = 1.0
        self._before: tuple[Qt.WindowState, QRect] | None = None
        self.blank = BlankScreen(window)
        self.spotlight = Spotlight(window)
        self.note = SpeakerNotes(window, lambda: self.showing)
        self.title_card = TitleCard(window)
        self.prompt = KeyPrompt(window)
        self.pen: Pen | None = None
        self._paper_words: PaperWords | None = None
        self._plans.opened.connect(lambda: self.paper_words)  # A slide can show only Figure 2.
        StrayKeys(window, window.context.arrangement)
        self.console: Console | None = None
        """The window on the teacher's screen, while a class plan is shown on two screens."""
        self._projector = ""
        """The name of the screen that the teacher has chosen as the projector."""
        self._own_theme = PROJECTOR
        self._shown_class: object = None
        controller = window.context.controller
        self._moved_s = -inf
        controller.playback_changed.connect(self._note_movement)
        self._plans.slide_shown.connect(self._note_movement)
        for signal in (controller.state_changed, controller.time_advanced, self._lessons.changed):
            signal.connect(self.update_note)
        self._plans.changed.connect(self.update_note)
        self._presented: list[History] = []
        """The runs whose private notes are hidden until the presentation ends."""
        controller.session_changed.connect(self._hide_private_notes)
        application = QGuiApplication.instance()
        assert isinstance(application, QGuiApplication)
        for plugged in (application.screenAdded, application.screenRemoved):
            plugged.connect(self._screens_changed)

    @property
    def paper_words(self) -> "PaperWords":
        """What shows Figure 2 and the paper's names. It's created when it's first needed."""
        from raftviz.ui.shell.presenter.paper_words import PaperWords

        self._paper_words = self._paper_words or PaperWords(self._window)
        return self._paper_words

    def forward(self) -> None:
        """Go to the next important event, or to the next slide. Stop at an open question.

        A slide shows the answer only after a rest, because a teacher who skips ahead presses once too often.
        Without slides, time cannot pass the question, because the events would answer it.
        """
        controller, show, run = self._window.context.controller, self._plans.show, self._lessons.run
        is_asking = run is not None and run.current.question is not None
        said = self.prompt.text
        self.prompt.hide()
        if self._lessons.side_trips.against_raft:
            self._lessons.side_trips.continue_story()
        elif show is not None:
            is_hasty = controller.clock() - self._moved_s < _REST_S
            is_shown = show.is_visible and not controller.session.playback.playing
            is_aside = show.detours.current or show.wrong_answer.is_active
            if show.is_at_end:
                self.say(HOW_TO_END if said == LAST_SLIDE else LAST_SLIDE)
            elif show.is_searching:
                self.say(STILL_SEARCHING)
            elif show.hides_answer and is_shown and is_hasty and not is_aside:
                self.say(TOO_SOON)
            else:
                show.forward()
        elif self._lessons.side_trips.decided:
            self._lessons.side_trips.continue_story()
        elif is_asking:
            controller.pause()
            self._lessons.audience.ask_for_votes()
        else:
            controller.travel(controller.session.step_to_milestone)
        self._note_movement()

    def say(self, text: str) -> None:
        """Tell the teacher why a key has not moved the talk."""
        self.prompt.show_on(self.console or self._window, text)

    def _note_movement(self) -> None:
        self._moved_s = self._window.context.controller.clock()

    def back(self) -> None:
        """Go to the previous important event, or to the previous slide."""
        controller = self._window.context.controller
        session = controller.session
        self.prompt.hide()
        if replay := self._lessons.side_trips.against_raft:
            replay.back()
        elif (show := self._plans.show) is not None:
            if show.is_at_start and not show.detours.can_resume:
                self.say(FIRST_SLIDE)
            show.back()
        elif self._lessons.side_trips.decided and (player := self._lessons.side_trips.player):
            player.back()
        else:
            number = session.milestones.last_stop(session.branch, max(0, session.shown_event))
            controller.show_event(-1 if number is None else number)

    def go_to_start(self) -> None:
        """Show the first slide. The clock keeps running."""
        self.prompt.hide()
        if (show := self._plans.show) is not None:
            was_at_start = show.is_at_start
            show.start_over(lambda: self.say(FIRST_SLIDE) if was_at_start else None)

    def toggle(self) -> None:
        """Start the presenter mode, or end it and restore the window."""
        (self._end if self.showing else self._begin)()

    def toggle_overlay(self, name: str) -> None:
        """Show or hide the blank screen, the spotlight or the speaker notes."""
        overlays: dict[str, tuple[Overlay | SpeakerNotes, str]] = {
            "blank": (self.blank, "Bring the screen back"),
            "spotlight": (self.spotlight, "Turn off the spotlight"),
            "note": (self.note, "Hide the speaker notes"),
        }
        if name == "note" and self.console is not None:
            self.console.toggle_notes()
            return
        overlay, leaving = overlays[name]
        self.prompt.hide()
        overlay.toggle()
        if overlay.isVisible():
            # A hint would be hidden by the blank screen, or take room from the text that the class reads.
            mode = Mode(leaving, overlay.isVisible, overlay.toggle)
            self._window.context.modes.enter(mode, has_hint=self.showing or overlay is self.blank)

    def _begin(self) -> None:
        from raftviz.ui.shell.presenter.pen import Pen

        window, plans = self._window, self._plans
        self.note.hide()  # It was opened before the class was watching.
        with window.stage.batch():
            plans.begin_talk()
            if plans.show is not None:  # The class begins with its slide.
                window.context.controller.comparing.stop()
            self._before = window.windowState(), window.normalGeometry()
            self._own_theme = window.theme
            self.showing = plans.is_presenting = True
            self._hide_private_notes()
            with window.context.holding_layout(), window.context.controller.views.batch():
                window.context.controller.refresh()
                plans.changed.emit()
                self._show_frame(shown=False)
                self._wear(PROJECTOR)
                window.setWindowState(window.windowState() | Qt.WindowState.WindowFullScreen)
                window.canvas.setFocus()
                self.pen = self.pen or Pen(window)
                self.screens_filled.emit()
                self.arrange()  # The size of the screen decides the size of a slide's text.
            if plans.show is not None:
                plans.show.begin_class()
            plans.slide_shown.emit()
        mode = Mode("Exit presenter mode", lambda: self.showing, self._end_if_confirmed)
        window.context.modes.enter(mode, has_hint=True)
        if plans.shows_chapters:
            self.say(HOW_TO_PRESENT)

    def _hide_private_notes(self) -> None:
        history = self._window.context.controller.session.history
        if self.showing and not history.has_audience:
            history.has_audience = True
            self._presented.append(history)

    def _suspend_talk(self) -> Resume | None:
        """End the talk, unless the teacher shows a run or other slides to the same class. Esc leaves such a run."""
        activities = self._activities
        if not self.showing or self._plans.show is None:
            return None
        if activities.is_at_home or activities.following not in (Activity.RUN, Activity.CLASS):
            self._end()
        else:
            mode = Mode(
                "Back to the class",
                lambda: (
                    self.showing and not self._plans.show and activities.can_resume(Activity.CLASS)
                ),
                partial(activities.resume, Activity.CLASS),
            )
            self._window.context.modes.enter(mode, has_hint=True)
        return lambda: None if self.showing else self._begin()

    def _end_if_confirmed(self) -> None:
        """End only at the second Esc in a row, because many remotes send Esc and F5 in turns."""
        if self.prompt.text == CONFIRM_END:
            self._end()
        else:
            self.say(CONFIRM_END)

    def arrange(self) -> None:
        """Show the title of the slide, and let the class answer the questions."""
        window, show = self._window, self._plans.show
        has_class = self._lessons.run is not None or show is not None
        # A student who shows the homework on the whole screen still answers alone.
        polls = has_class and not self._lessons.hides_solutions
        self._lessons.audience.set_polling(polling=polls, enlarged=has_class)
        window.headline.setText(show.slide.shown_title if show else "")
        window.headline.setVisible(show is not None)
        title = show.slide.shown_title if show and show.is_only_title else ""
        # The status bar is hidden, so say here why a slide has no cluster.
        fault = show.cache.faults.get(show.slide.content, "") if show else ""
        if show and show.is_at_end:
            title, fault = END_TITLE, ""
        self.title_card.show_title(title, fault)
        # A lesson or a slide leaves no room for larger text in the *Why* band.
        before, self._reasons = self._reasons, 1.0 if has_class else _WHY_SCALE
        if before != self._reasons:
            window.caption_widget.enlarge(self._reasons / before)
        if show is not self._shown_class:
            self._shown_class = show
            self.use_screens()

    # Two screens

    def _screens_changed(self) -> None:
        # A removed screen is still in Qt's list, so wait.
        QTimer.singleShot(0, self, self.use_screens)

    @guarded
    def use_screens(self) -> None:
        """Show a class on the projector, and the console on the teacher's screen, or else on the main one."""
        if not self.showing:
            return
        window, screens = self._window, distinct_screens()
        self._close_console()
        self.note.hide()  # A new screen can be a projector that mirrors this one.
        if self._plans.show is None or len(screens) < 2:
            fill(window, window.screen() if window.screen() in screens else screens[0])
            return
        from raftviz.ui.teaching.slides.console import Console

        private = window.context.preferences.private_screen
        screens.sort(key=lambda screen: identity_of(screen) != private)
        projector = next(
            (screen for screen in screens if screen.name() == self._projector), screens[1]
        )
        fill(window, projector)
        self._set_console(Console(window.context, self._plans, self._own_theme))
        assert self.console is not None
        self.screens_filled.emit()
        fill(self.console, next(screen for screen in screens if screen is not projector))
        self.console.refresh()

    def swap_screens(self) -> None:
        """Show the class on the teacher's screen, and the notes on the projector."""
        if self.console is not None:
            self._projector = self.console.screen().name()
            self.use_screens()

    def _set_console(self, console: "Console | None") -> None:
        self.console = console
        self._lessons.audience.set_votes_elsewhere(elsewhere=console is not None)

    def _close_console(self) -> None:
        self.prompt.hide()
        if self.console is not None:
            self.console.remove()
            self._set_console(None)

    def _end(self) -> None:
        window = self._window
        assert self._before is not None
        if self._plans.show is not None:
            if self._plans.show.detours.story or self._plans.show.is_searching:
                self._plans.show.detours.leave()
            self._plans.show.wrong_answer.close()
            self._plans.show.pointer.end()
            self._plans.show.leave_end()
        self._plans.end_talk()
        context = window.context
        with window.stage.batch(), context.holding_layout(), context.controller.views.batch():
            self._restore_window(*self._before)

    def _restore_window(self, state: Qt.WindowState, area: QRect) -> None:
        window = self._window
        self._close_console()
        self._lessons.audience.set_polling(polling=False, enlarged=False)
        for overlay in (self.blank, self.spotlight, self.note, self.title_card, window.headline):
            overlay.hide()
        window.caption_widget.enlarge(1 / self._reasons)
        self._reasons, self._shown_class = 1.0, None
        self._wear(None)
        self._show_frame(shown=True)
        restore(window, state, area)
        self.showing = self._plans.is_presenting = False
        while self._presented:
            self._presented.pop().has_audience = False
        window.context.controller.refresh()
        self._plans.changed.emit()

    def _show_frame(self, *, shown: bool) -> None:
        window = self._window
        for part in (window.menu_bar, window.toolbar, window.statusBar()):
            part.setVisible(shown)

    def update_note(self) -> None:
        """If the speaker notes are visible, show the notes for the current lesson step or the current time."""
        if self.note.isVisible():
            self.note.update_text()
