"""The widget that shows the ring of servers and their logs side by side."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from functools import lru_cache
from typing import TYPE_CHECKING

import attrs
from PySide6.QtCore import QPointF, QRectF, QSignalBlocker, QSize, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.core.explain.events.subject import NO_SUBJECT, SentenceSubject
from raftviz.core.properties.properties import Violation
from raftviz.core.session.selection import Picked, PickedEntry, server_of
from raftviz.core.session.staged_diagram import diagram_of
from raftviz.core.sim.history import Moment
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.picture_question import PictureQuestion
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.stage.curtain import Curtain
from raftviz.ui.stage.layout import SHORT_LOG, StageLayout, stage_layout
from raftviz.ui.stage.logs.grid import StepRoom
from raftviz.ui.stage.logs.widget import LogsView
from raftviz.ui.stage.model.frame import StageFrame
from raftviz.ui.stage.model.state import (
    StageState,
    placed_in,
    quieted,
    stage_state,
    without_bug_badge,
)
from raftviz.ui.stage.motion.director import MotionDirector
from raftviz.ui.stage.reserved_room import ReservedRoom
from raftviz.ui.stage.ring.frames import beside_ring
from raftviz.ui.stage.ring.widget import ClusterCanvas

if TYPE_CHECKING:
    from raftviz.ui.stage.diagram.widgets.staged_view import StagedDiagramView


class Stage(QWidget):
    """Shows the servers, the messages and the logs of one branch at one time, or an author's diagram."""

    pointing_changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.logs_share: float | None = None
        """A fixed part of the width for the logs, instead of the usual division."""
        self._text_scale = self._zoom = 1.0
        self._moment: Moment | None = None
        self._state: StageState | None = None
        self._state_of: tuple[object, ...] = ()
        self._subject = NO_SUBJECT
        self._violations: tuple[Violation, ...] = ()
        self._next_violations: tuple[Violation, ...] = ()
        self._is_playing = False
        self._has_bug_badge = self._has_empty_logs = True
        self._is_quiet = self._has_short_logs = self.is_pointing = False
        self._slide_zoom: float | None = None
        self.diagram: StagedDiagramView | None = None
        """The view that covers the ring and the logs. It exists once a moment has had a diagram."""
        self._slide: ReservedRoom | None = None
        self._theme = LIGHT
        self._frame: StageFrame | None = None
        self._beside_ring = lru_cache(maxsize=1)(beside_ring)
        self._open_batches = 0
        self._is_resizing = self._has_new_size = False
        self.canvas, self.logs = ClusterCanvas(), LogsView()
        for part in (self.canvas, self.logs):
            part.setParent(self)
        players = self.canvas.motions, self.logs.motions
        self.motion = MotionDirector(self, players, self._show_frame)
        self.curtain = Curtain(self)
        self.canvas.pointer.card_at = self._card_at
        self.canvas.planner.move_bar_to(self)
        self.canvas.planner.changed.connect(self._place_parts)
        self.canvas.planner.changed.connect(self._show_frame)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)
        self.setMinimumSize(320, 200)

    def _card_at(self, on_ring: QPointF) -> int:
        cards = self.logs.viewport()
        at = cards.mapFrom(self, self.canvas.mapTo(self, on_ring))
        found = self.logs.picked_at(at) if cards.rect().contains(at.toPoint()) else None
        return server_of(found) or 0

    def sizeHint(self) -> QSize:
        """Return a size that suits a cluster of five servers."""
        return QSize(940, 520)

    def show_moment(self, moment: Moment, subject: SentenceSubject | None = None) -> None:
        """Show the cluster at this moment, perhaps with a new subject. If only the time has changed, this is fast."""
        self._subject = subject or self._subject
        self._moment, self._violations = moment, self._next_violations
        self._show_frame()

    @contextmanager
    def batch(self) -> Iterator[None]:
        """Lay out the ring and the logs only once for all moments, sizes and reserved rooms of a block."""
        self._open_batches += 1
        try:
            yield
        finally:
            self._open_batches -= 1
            if self._moment is None:
                self._place_parts()
            else:
                self._show_frame(is_resized=True)

    @contextmanager
    def resizing(self) -> Iterator[None]:
        """Lay out only the last size that the stage gets in a block, and nothing if it gets none."""
        was_resizing, self._is_resizing = self._is_resizing, True
        try:
            yield
        finally:
            self._is_resizing = was_resizing
            self._follow_size()

    def _follow_size(self) -> None:
        if self._has_new_size and not self._is_resizing:
            self._has_new_size = False
            self._place_parts()

    def begin_scene(self) -> None:
        """Show that the picture does not follow from the previous one."""
        if self.motion.is_enabled:
            self.curtain.open(self._theme.surface)

    def set_playing(self, *, playing: bool) -> None:
        """Set whether time passes. Motions run in real time, so they end during a pause, too."""
        if playing != self._is_playing:
            self._is_playing = playing
            self._show_frame()

    def set_subject(self, subject: SentenceSubject) -> None:
        """Highlight what the sentence below the stage is about."""
        if subject != self._subject:
            self._subject = subject
            self._show_frame()

    def set_quiet(self, *, quiet: bool) -> None:
        """Set whether the stage leaves all sentences to a lesson's column, and all outlines to its author."""
        if quiet != self._is_quiet:
            self._is_quiet, self._state = quiet, None
            self.canvas.planner.bar.instruction.setHidden(quiet)
            self._show_frame()

    def _show_frame(self, *, is_resized: bool = False) -> None:
        moment = self._moment
        if moment is None or self._open_batches:
            return
        planned, history = self.canvas.planner.preview, moment.history
        secrets = moment.secrecy, moment.staging, history.hidden_variants, history.is_bug_hunt
        of = moment.branch, moment.count, secrets, self._violations, planned, self._has_bug_badge
        if self._state is None or of != self._state_of:
            preview = planned.preview(moment.network) if planned else None
            state = stage_state(moment, self._violations, preview)
            if not self._has_bug_badge:
                state = without_bug_badge(state)
            if self._is_quiet:
                state = quieted(state)
            if self._slide:
                state = placed_in(state, self._slide.ring)
            self._state, self._state_of = state, of
            self._show_diagram()
        was_busy = self.logs.motions.is_busy
        self.motion.follow(self._state)
        subject = self._subject.unmarked() if self._is_quiet else self._subject.shown_at(moment)
        frame = StageFrame(
            self._state, moment.time_us, subject, self.motion.now_ms, not self._is_playing
        )
        before, self._frame = self._frame, frame
        hid_cards = before is not None and before.state.moment.secrecy.hides_cards
        can_change = (
            self._slide or not self._has_empty_logs or hid_cards != moment.secrecy.hides_cards
        )
        if is_resized or (can_change and (before is None or before.state is not frame.state)):
            # The ring must be laid out neither for its old size nor with its old frame.
            with QSignalBlocker(self.canvas):
                self._place_parts()
        self.canvas.show_frame(frame)
        self._show_cards()
        if was_busy or self.logs.motions.is_busy:
            self.logs.viewport().update()
        if self.motion.is_busy or self._has_changing_tokens():
            self.motion.ask_for_frame(is_playing=self._is_playing)

    def _has_changing_tokens(self) -> bool:
        """Return whether a token still has to shrink or grow although time stands still."""
        picture = None if self._is_playing or self.motion.now_ms is None else self.canvas.picture
        return picture is not None and picture.has_changing_tokens

    def is_calm(self) -> bool:
        """Return whether the ring is visible, and only heartbeats and timers move on it."""
        picture = self.canvas.picture if self.canvas.isVisible() else None
        return picture is not None and picture.is_calm and not self.motion.is_busy

    def set_pointing(self, *, pointing: bool) -> None:
        """Set whether a teacher chooses what to act on. Then no diagram covers the servers."""
        if pointing != self.is_pointing:
            self.is_pointing = pointing
            self._show_diagram()
            self.pointing_changed.emit()

    @property
    def shows_diagram(self) -> bool:
        """Whether a diagram takes the place of the ring and the logs."""
        has_diagram = self._moment is not None and diagram_of(self._moment) is not None
        return has_diagram and not (self.is_pointing or self.canvas.planner.is_active)

    def page_ends(self, moment: Moment) -> list[int]:
        """Return the number of events at the end of each earlier page of a moment's diagram."""
        if diagram_of(moment) is None:
            return []
        self._show_diagram(is_needed=True)
        return self.diagram.page_ends(moment) if self.diagram else []

    def _show_diagram(self, *, is_needed: bool = False) -> None:
        is_shown = self.shows_diagram
        if (is_shown or is_needed) and self.diagram is None:
            from raftviz.ui.stage.diagram.widgets.staged_view import StagedDiagramView  # noqa: PLC0415 - slow to import

            self.diagram = StagedDiagramView(self._theme)
            self.diagram.setParent(self)
            self.diagram.stackUnder(self.curtain)
        if self.diagram is None or self._moment is None:
            return
        self.diagram.setGeometry(self.rect())
        self.diagram.bug_words = self._state.backdrop.bug_words if self._state else ()
        self.diagram.show_moment(self._moment, self._violations, self._slide_zoom)
        # Tab must not reach covered cards. On a slide, they keep the focus for the keys of the talk.
        is_covered = is_shown and not self._moment.staging.is_slide
        parts = (self.diagram, not is_shown), (self.canvas, is_covered), (self.logs, is_covered)
        for part, is_hidden in parts:
            if is_hidden and part.hasFocus():
                self.setFocus()  # Otherwise Qt chooses a button, which the space bar would press.
            part.setHidden(is_hidden)

    def _show_cards(self) -> None:
        if frame := self._frame:
            state = self._beside_ring(
                frame.state, self.canvas.diagram_size, self._text_scale * self._zoom
            )
            self.logs.reserve.is_smooth = self.motion.is_enabled
            self.logs.show_frame(
                frame if state is frame.state else attrs.evolve(frame, state=state)
            )

    def set_violations(self, violations: Iterable[Violation]) -> None:
        """Show the harm of these violations from the next ``show_moment`` on.

        The moment that is shown now can belong to another run or branch, with other events and servers.
        """
        self._next_violations = tuple(violations)

    def set_bug_badge(self, *, shown: bool) -> None:
        """Set whether a badge says that bugs are enabled."""
        if shown != self._has_bug_badge:
            self._has_bug_badge = shown
            self._show_frame()

    def set_empty_logs(self, *, shown: bool) -> None:
        """Set whether the logs keep their room beside the ring while they have no entries."""
        if shown != self._has_empty_logs:
            self._has_empty_logs = shown
            self._place_parts()

    def set_step_room(self, room: StepRoom | None) -> None:
        """Keep one layout for a lesson's step. If its logs stay short, the ring gets more room."""
        self.logs.set_step_room(room)
        if (short := room is not None and room.entries <= SHORT_LOG) != self._has_short_logs:
            self._has_short_logs = short
            self._place_parts()

    def set_reserved_room(self, reserved: ReservedRoom | None) -> None:
        """Keep one layout for all stops of a slide. After None, the stage has room for any run again."""
        if reserved is not self._slide:
            self._slide, self._state = reserved, None
            self.logs.reserved = reserved.cards if reserved else None
            self._show_frame()
            self._place_parts()

    @property
    def _has_logs(self) -> bool:
        if self._state is None or self._state.moment.secrecy.hides_cluster:
            return True
        if self._state.moment.secrecy.hides_cards:
            return False
        if self._slide.has_cards if self._slide else self._has_empty_logs:
            return True
        return any(host.server.log.last_index for host in self._state.cluster.hosts.values())

    def set_in_lesson(self, *, in_lesson: bool) -> None:
        """Set whether the stage is part of a lesson. Then it suggests no partition, and adds no details."""
        self.canvas.is_in_lesson = self.logs.is_in_lesson = in_lesson

    def set_selected(self, selected: Picked | None) -> None:
        """Mark an object as selected, in the ring and in the logs."""
        self.canvas.set_selected(selected)
        self.logs.set_selected(selected)

    def set_question(self, question: PictureQuestion | None) -> None:
        """Let clicks and keys answer a question. After None, they select objects again."""
        self.canvas.answers.ask(question)
        self.logs.answers.ask(question)

    def focus_question(self) -> None:
        """Give the keyboard focus to a candidate of the question. Only the logs have entries."""
        question = self.logs.answers.question
        has_entries = question and any(
            type(picked) is PickedEntry for picked in question.candidates
        )
        (self.logs if has_entries else self.canvas).answers.take_focus()

    def set_highlighted(self, highlighted: frozenset[Picked], by: str = "") -> None:
        """Highlight objects. See ``ClusterCanvas.set_highlighted``."""
        self.canvas.set_highlighted(highlighted, by)
        self.logs.set_highlighted(highlighted, by)

    @property
    def theme(self) -> Theme:
        """The colors of the stage."""
        return self._theme

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme = theme
        self.canvas.set_theme(theme)
        self.logs.set_theme(theme)
        if self.diagram:
            self.diagram.set_theme(theme)

    def set_reduced_motion(self, *, reduced: bool) -> None:
        """Set whether messages and timers move in steps, and nothing else moves at all."""
        self.canvas.set_reduced_motion(reduced=reduced)
        self.motion.is_reduced = reduced
        self._show_frame()

    def set_text_scale(self, scale: float) -> None:
        """Set the text size, as a factor of the normal size. The logs use the widget's font."""
        self._text_scale = scale
        self.canvas.set_text_scale(scale * self._zoom)
        self._place_parts()

    def set_slide_zoom(self, zoom: float | None) -> None:
        """Show the picture as a slide, with texts that are larger by this factor. None ends this."""
        self._slide_zoom, self._zoom = zoom, zoom or 1.0
        self.logs.set_slide_zoom(zoom)
        self.set_text_scale(self._text_scale)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Divide the new size between the ring and the logs."""
        self._has_new_size = True
        self._follow_size()
        super().resizeEvent(event)

    def _place_parts(self) -> None:
        if self._open_batches:
            return
        size, scale = (self.width(), self.height()), self._text_scale * self._zoom
        slide = self._slide
        share = slide.logs_share(*size) if slide else self.logs_share
        areas = stage_layout(size, scale, has_short_logs=self._has_short_logs, logs_share=share)
        self.logs.set_in_view(in_view=self._has_logs)
        if not self._has_logs:
            ring = areas.ring if slide and slide.has_cards else Box(0, 0, *areas.size)
            areas = StageLayout(ring, areas.logs._replace(x=self.width()))
        # The ring itself leaves room for the bar with which the user plans a partition.
        self.canvas.planner.place_bar()
        logs = areas.logs._replace(h=areas.logs.h - self.canvas.planner.bar_height)
        for part, box in ((self.canvas, areas.ring), (self.logs, logs)):
            part.setGeometry(QRectF(box.x, box.y, box.w, box.h).toRect())
        self._show_diagram()
        self._show_cards()
