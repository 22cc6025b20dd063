"""Updates the widgets of the main window when the session changes."""

from typing import TYPE_CHECKING

from PySide6.QtCore import QObject

from raftviz.core.session.session import Session
from raftviz.core.sim.events import ActionPerformed
from raftviz.ui.base.session.view_updates import UpdateOrder
from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.shell.mode_hint import ModeHint
from raftviz.ui.shell.panel_table import PANELS
from raftviz.ui.shell.window_parts import WindowParts

if TYPE_CHECKING:
    from raftviz.core.explain.captions.caption import Caption
    from raftviz.core.properties.properties import Violation
    from raftviz.core.sim.history import Branch


class ViewUpdater(QObject):
    """Updates the widgets of the main window. After each change, it updates only what can differ."""

    def __init__(self, window: WindowParts, mode_hint: ModeHint) -> None:
        super().__init__(window)
        self._window = window
        self._mode_hint = mode_hint
        self._controller = controller = window.context.controller
        self._compare = window.context.get(CompareController)
        self._caption: Caption | None = None
        self._shown_position: tuple[Branch | None, int] = None, 0
        self._hides_names = False
        self._violations: list[Violation] = []
        self._staged_violations: list[Violation] = []
        controller.session_changed.connect(self.show_session)
        controller.state_changed.connect(self._show_state)
        controller.time_advanced.connect(self._show_time)
        controller.playback_changed.connect(self.show_playback)
        controller.auto_pause_changed.connect(self.show_playback)
        controller.selection_changed.connect(self._show_selection)
        controller.explained_moment_changed.connect(self._show_reason)
        controller.picture_question_changed.connect(
            lambda: window.stage.set_question(controller.stage_question)
        )
        controller.picture_focus_wanted.connect(window.stage.focus_question)
        controller.is_view_calm = self._is_calm

    def _is_calm(self) -> bool:
        """Return whether few frames are enough. The charts in the drawer scroll, so they need all frames."""
        return not self._window.play_bar.is_drawer_open and self._window.stage.is_calm()

    def show_session(self) -> None:
        """Update all widgets, because another session is open."""
        self._show_state()
        self._show_reason()
        self.show_playback()
        self._show_selection()
        self._window.timeline.show_last_activity()

    def _show_state(self) -> None:
        """Update all panels after an event, an edit, or a change of the displayed time."""
        if self._controller.views.postpone(self._show_state, UpdateOrder.STATE):
            return
        window, session = self._window, self._controller.session
        _, shown_count = self._shown_position
        if session.has_passed_events:  # A user who steps needs the whole caption.
            self._mode_hint.hide_paused()
        if self._compare.showing and session.spoilers.secrecy.hides_cluster:
            self._controller.comparing.stop()  # It shows more than the deciding server knows.
        if self._compare.showing:
            self._compare.show_moment()
        with session.spoilers.reading():
            self._show_branch(session)
            self._cover_panels(session)
            window.play_bar.show_session(session)
            if self._controller.caption != self._caption:
                self._show_reason()
            window.caption_widget.show_silence(session.moment)
            window.caption_widget.show_time(session.moment)
            for panel in window.panels.values():
                panel.show_session(session)
        if self._has_only_heartbeats(session, shown_count):
            window.context.actions.update_later()
        else:
            window.context.update_actions()

    def _has_only_heartbeats(self, session: Session, shown_count: int) -> bool:
        """Return whether the playback has just passed heartbeats, which concern no selected object."""
        has_played_on = session.playback.playing and 0 < shown_count < session.count
        if not has_played_on or self._controller.selected or not self._controller.has_calm_frames:
            return False
        passed = session.branch.records(shown_count, session.count)
        return self._is_calm() and not any(
            isinstance(record.event, ActionPerformed) for record in passed
        )

    def _cover_panels(self, session: Session) -> None:
        """Cover the panels that show more than a deciding server knows, or servers that a lesson hides."""
        secrecy = session.spoilers.secrecy
        for row in PANELS:
            text = ""
            if secrecy.viewpoint:
                name = session.history.naming.name(secrecy.viewpoint.server)
                text = f"Until you decide, you can only see what {name} knows."
            elif row.shows_all_servers and not secrecy.shows("other_servers"):
                text = "This panel is hidden while the picture shows only one server."
            if row.shows_run:
                self._window.places.frame_of(row.id).cover(row.id, text)

    def _show_time(self) -> None:
        """Update only the panels that change while time passes between two events."""
        window, session = self._window, self._controller.session
        if self._compare.showing:
            self._compare.show_time()
        else:
            moment = session.moment
            window.stage.show_moment(moment)
            window.caption_widget.show_silence(moment)
            window.caption_widget.show_time(moment)
        window.timeline.show_moment(session.moment)
        window.play_bar.show_time(session)
        for panel in window.panels.values():
            panel.show_time(session)

    def _show_branch(self, session: Session) -> None:
        """Update the stage and the timeline. In a comparison, the timeline shows the selected side."""
        window, moment, violations = self._window, session.moment, session.violations
        # Update the violations only if they have changed, because the list can be long.
        secrecy = moment.secrecy
        hides_names = secrecy.precedes_terms or moment.staging.is_slide
        if (violations, hides_names) != (self._violations, self._hides_names):
            self._violations, self._hides_names = violations, hides_names
            window.timeline.set_violations(
                [
                    (v.time_us, sorted(v.servers), moment.property_name(v.property.title))
                    for v in violations
                    if not v.is_difference
                ]
            )
        if (staged := session.staged_violations) != self._staged_violations:
            self._staged_violations = staged
            window.stage.set_violations(staged)
        window.timeline.set_bookmarks(session.known_bookmarks)
        window.timeline.show_moment(moment)
        self._shown_position = moment.branch, moment.count
        if not self._compare.showing:
            window.stage.show_moment(moment, self._caption.subject if self._caption else None)

    def _show_reason(self) -> None:
        if self._controller.views.postpone(self._show_reason, UpdateOrder.CAPTION):
            return
        session = self._controller.session
        with session.spoilers.reading():
            caption = self._caption = self._controller.caption
            self._window.caption_widget.show_caption(caption)
            self._window.caption_widget.show_silence(session.moment)
            self._window.caption_widget.show_time(session.moment)
        # A stage that is about to show another event gets the subject with it, and is laid out only once.
        if self._compare.showing or self._shown_position == (session.branch, session.count):
            self._window.stage.set_subject(caption.subject)

    def show_playback(self) -> None:
        """Update the play bar after the playback has started or stopped, or after a change of the theme."""
        if self._controller.views.postpone(self.show_playback, UpdateOrder.PLAYBACK):
            return
        window, playback = self._window, self._controller.session.playback
        window.play_bar.set_theme(window.theme, playing=playback.playing)
        window.play_bar.speed.show_playback(playback)
        window.stage.set_playing(playing=self._controller.session.is_time_moving)
        window.timeline.set_playing(playing=playback.playing)
        if playback.playing or self._controller.session.is_on_whiteboard:
            self._mode_hint.hide_paused()

    def _show_selection(self) -> None:
        window, controller = self._window, self._controller
        window.stage.set_selected(controller.selected)
        window.timeline.set_selected(controller.selected)
        self._compare.show_selection()
        window.context.update_actions()
