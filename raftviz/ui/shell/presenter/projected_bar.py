"""Puts the buttons for unplanned questions below a slide, in the size of its text."""

from PySide6.QtCore import QCoreApplication, QEvent, QObject, QPoint, QRect, Qt, QTimer

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.shell.presenter.key_prompt import KeyPrompt
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.what_if.bar import WhatIfBar
from raftviz.ui.teaching.slides.what_if.choice_card import ChoiceCard
from raftviz.ui.teaching.slides.what_if.message_fields import MessageFields, field_cells

_FIELDS_HEIGHT = 1.6
"""The height of a message's fields, in lines of buttons."""


class ProjectedBar(WhatIfBar):
    """Exists while a plan is open. With two screens, only the teacher's screen has these buttons.

    The class always sees the fields of the selected message.
    """

    def __init__(self, window: WindowParts, prompt: KeyPrompt) -> None:
        context = window.context
        self._plans, self._audience = (
            context.get(ClassPlans),
            context.get(LessonController).audience,
        )
        show = self._plans.show
        assert show is not None
        super().__init__(context, show.detours, window.stage)
        self._window, self._compare = window, context.get(CompareController)
        self._has_sides = self._is_above = False
        self._prompt = prompt
        policy = self.line.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.line.setSizePolicy(policy)
        self._column.setAlignment(self.line, Qt.AlignmentFlag.AlignBottom)
        self.fields = MessageFields(window)
        self._placing = QTimer(self, singleShot=True, interval=0)
        """Waits until the slide has its layout."""
        self._placing.timeout.connect(self._show_fields)
        for moved in (context.controller.selection_changed, context.controller.state_changed):
            moved.connect(self._placing.start)
        self.destroyed.connect(self.fields.deleteLater)
        window.places.add_footer(self)
        window.headline.installEventFilter(self)
        self._follow_text()
        self._watch_sides()
        context.controller.comparing.changed.connect(self._watch_sides)
        self._audience.slide_text_changed.connect(self._follow_text)
        show.detours.refused.connect(self._show_status)
        self._plans.changed.connect(self._end_choice)
        for signal in (
            self._plans.changed,
            self._audience.changed,
            show.detours.changed,
            show.pointer.changed,
            self.choices_changed,
        ):
            signal.connect(self._show_if_needed)
        context.controller.said.connect(self._say)
        show.ended.connect(lambda: window.caption_widget.lend_height(0))
        show.ended.connect(self.hide)
        show.ended.connect(self.deleteLater)

    @property
    def _is_used(self) -> bool:
        return not self._audience.votes_elsewhere

    @property
    def _points(self) -> float:
        """The text size of the buttons. It grows with the slide's title, but stays smaller."""
        return 0.8 * self._window.headline.font().pointSizeF()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Follow the size of the title, which also changes without a new text."""
        if watched is not self._window.headline:
            return super().eventFilter(watched, event)
        if event.type() in (QEvent.Type.FontChange, QEvent.Type.Resize):
            self._follow_text()
        return False

    def _has_switches(self) -> bool:
        """Beside the switches, a message's fields would be too small to read. Their keys still work."""
        return super()._has_switches() and self._controller.selected_flight is None

    def _offer_questions(self) -> None:
        text = self._audience.slide_text
        if text and text.hides_picture:  # The teacher needs the picture to choose an action.
            self._detours.begin()
        super()._offer_questions()

    def _place(self, card: ChoiceCard) -> None:
        """Cover the text of the slide, so that the picture keeps its place and its size."""
        room = self._text_room
        height = card.fit(room.size(), self._points)
        if height > room.bottom() + 1:  # A long list in a narrow column would leave the screen.
            room.setLeft(min(room.left(), self._window.width() // 2))
            height = card.fit(room.size(), self._points)
        room.setTop(min(room.top(), room.bottom() + 1 - height))
        card.setGeometry(room)

    @property
    def _text_room(self) -> QRect:
        """The place of the slide's text and of this bar in the window."""
        window = self._window
        room = QRect(self.mapTo(window, QPoint()), self.size())
        if not self.isVisible():
            room = QRect(0, window.height(), window.width(), 0)
        if window.places.column.isVisible():
            room.setTopLeft(window.places.column.mapTo(window, QPoint()))
            if window.below_stage.isVisible():
                room.setHeight(window.places.column.height())
        elif window.below_stage.isVisible():
            room.setTop(window.below_stage.mapTo(window, QPoint()).y())
        return room

    @guarded
    def _show_fields(self) -> None:
        """Show the fields beside the buttons if the slide has kept room there, or else in place of its text."""
        flight, line = self._controller.selected_flight, self.line
        is_shown = self._detours.is_presented() and self._show.shows_cluster and not self.choices
        cells = field_cells(self._controller.session.moment, flight) if flight and is_shown else []
        has_buttons = self._pointer.is_active or self._detours.current
        if self.minimumHeight() and not (has_buttons and self._is_used):
            room = QRect(self.mapTo(self._window, QPoint()), self.size())
            room.setLeft(room.left() + (line.used_width if self._is_used else 0))
        else:
            room = self._text_room
            room.setBottom(room.bottom() - (line.height() if self._is_used else 0))
            room.setTop(min(room.top(), room.bottom() - round(_FIELDS_HEIGHT * line.height())))
        self.fields.show_cells(cells, room.adjusted(4, 2, -4, -2), self._points)

    def _follow_text(self) -> None:
        self.line.set_points(self._points)
        self._show_if_needed()

    def _watch_sides(self) -> None:
        view = self._compare.view if self._compare.showing else None
        if view is not None and not self._has_sides:
            self._has_sides = True
            for pane in view.panes.values():
                self._watch(pane.stage)

    def _show_if_needed(self) -> None:
        slide = self._show.shown
        is_live = self._detours.is_presented() and slide is not None and slide.has_cluster
        is_wanted = is_live or bool(
            self._detours.current or self.choices or self._pointer.is_active
        )
        has_fields = is_live and slide is not None and slide.selects_message
        self.setMinimumHeight(round(_FIELDS_HEIGHT * self.line.height()) if has_fields else 0)
        self._keep_caption_in_place()
        self.line.setVisible(self._is_used and not self.choices)
        self.setVisible(has_fields or (is_wanted and self._is_used))
        self._placing.start()

    def _keep_caption_in_place(self) -> None:
        """Take the room for the fields from the caption's last line. A bar without buttons stands above it."""
        window, height = self._window, self.minimumHeight()
        extra = height - self.line.height() if height and self._is_used else 0
        window.caption_widget.lend_height(extra)
        # The caption is nested more deeply. If its layouts lagged behind ours, the stage would jump.
        for parent in (window.caption_widget.parentWidget(), window.below_stage):
            QCoreApplication.sendPostedEvents(parent, QEvent.Type.LayoutRequest)
        was_above, self._is_above = self._is_above, bool(height) and not self._is_used
        if self._is_above:
            window.places.put_below_all(self)
        elif was_above:
            window.places.add_footer(self)

    def _say(self, text: str) -> None:
        if self._plans.is_presenting and self._detours.current:
            self._show_status(text)

    def _show_status(self, text: str) -> None:
        """Replace the status bar, which a presentation hides."""
        if not text:
            self._prompt.hide()
        elif self._is_used:
            self._prompt.show_on(self._window, text)
