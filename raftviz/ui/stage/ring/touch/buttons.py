"""The buttons beside the selected server, message or link."""

from functools import partial

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtWidgets import QGridLayout, QWidget

from raftviz.core.session.selection import Picked
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.stage.ring.touch.offers import (
    BUTTON_COUNT,
    OFFERS,
    Offer,
    button_offers,
    suitable_offers,
)
from raftviz.ui.stage.ring.touch.placement import Side, anchor_of, beside, best_side, named_boxes
from raftviz.ui.stage.ring.widget import ClusterCanvas


class SelectionButtons(QWidget):
    """Shows the most likely commands for the selected object, if the user can change the shown branch."""

    def __init__(self, context: AppContext, canvas: ClusterCanvas) -> None:
        super().__init__(canvas)
        self._context, self._canvas = context, canvas
        self.offers: list[Offer] = []
        """The command of each button."""
        self._suitable: list[Offer] = []
        self._is_closed = False
        """In a lesson, an action closes the buttons, so that they do not cover its effects."""
        self._offers_of: tuple[object, ...] = ()
        self._beside: tuple[Picked, Side] | None = None
        self.buttons = [OptionButton("") for _ in range(BUTTON_COUNT)]
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setSpacing(3)
        for place, button in enumerate(self.buttons):
            button.setParent(self)
            button.setProperty("floating", "true")
            button.setFocusPolicy(Qt.FocusPolicy.TabFocus)
            button.clicked.connect(partial(self._run, place))
            QWidget.setTabOrder([canvas, *self.buttons][place], button)
        self.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)
        self.setCursor(Qt.CursorShape.ArrowCursor)
        self.hide()
        for command in {offer.command for offer in OFFERS}:
            context.actions[command].changed.connect(self._follow)
        canvas.renewed.connect(self._follow)
        canvas.buttons_wanted.connect(self._take_focus)
        context.session.selection_changed.connect(self._follow_selection)
        context.session.edited.connect(self._close)
        canvas.installEventFilter(self)

    def open(self) -> None:
        """Show the buttons, because the user has chosen the selected object."""
        if self._is_closed:
            self._is_closed = False
            self._follow()

    def _follow_selection(self) -> None:
        """A slide selects an object only to point at it. There, the buttons wait for a click or a key."""
        self._is_closed = self._context.session.own_session.spoilers.is_slide
        self._follow()

    def _close(self) -> None:
        is_slide = self._context.session.own_session.spoilers.is_slide
        self._is_closed = self._canvas.is_in_lesson or (is_slide and self._is_closed)
        self._follow()

    def _run(self, place: int) -> None:
        self._context.actions[self.offers[place].command].trigger()

    def _take_focus(self) -> None:
        self.open()
        if self.isVisible():
            first = next(button for button in self.buttons if button.isEnabled())
            first.setFocus(Qt.FocusReason.TabFocusReason)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        """Find a new place if the diagram has appeared, or if the text size has changed."""
        if event.type() in (QEvent.Type.Show, QEvent.Type.LayoutRequest):
            self._follow()
        return False

    @guarded
    def _follow(self) -> None:
        """Show the commands of the selected object beside it, or hide the buttons."""
        canvas, picked = self._canvas, self._context.session.selected
        picked = None if self._is_closed else picked
        is_shown = picked is not None and self._show_offers(picked) and self._place(picked)
        if not is_shown:
            self._beside = None
            if any(button.hasFocus() for button in self.buttons):
                canvas.setFocus()
        self.setVisible(is_shown)

    def _show_offers(self, picked: Picked) -> bool:
        """Update the texts of the buttons. Return whether the user can press any of them."""
        canvas, session = self._canvas, self._context.session.session
        if not canvas.isVisible() or canvas.is_busy or canvas.branch is not session.branch:
            return False
        moment = session.moment
        of = picked, moment.branch, moment.count, moment.secrecy
        if of != self._offers_of:
            self._offers_of = of
            self._arrange(button_offers(moment, picked))
            self._suitable = suitable_offers(moment, picked)
        for place, button in enumerate(self.buttons):
            button.setVisible(place < len(self.offers))
        for button, offer in zip(self.buttons, self.offers, strict=False):
            action = self._context.actions[offer.command]
            button.setText(offer.title)
            button.setToolTip(action.toolTip())
            button.setEnabled(action.isEnabled() and offer in self._suitable)
        return any(button.isEnabled() for button in self.buttons[: len(self.offers)])

    def _arrange(self, offers: list[Offer]) -> None:
        """Give each offer a button, which fills a line or one of its two columns."""
        if offers == self.offers:
            return
        self.offers, line = offers, -1
        for place, offer in enumerate(offers):
            line += not offer.shares_line
            is_half = any(near.shares_line for near in offers[place : place + 2])
            self._grid.removeWidget(self.buttons[place])
            self._grid.addWidget(self.buttons[place], line, int(offer.shares_line), 1, 2 - is_half)

    def _place(self, picked: Picked) -> bool:
        """Move the buttons beside an object. Return False if the diagram does not show it."""
        picture = self._canvas.picture
        anchor = anchor_of(picture, picked) if picture else None
        if picture is None or anchor is None:
            return False
        self.adjustSize()
        size = self.width(), self.height()
        room = Box(0, 0, self._canvas.width(), self._canvas.height())
        before = self._beside[1] if self._beside and self._beside[0] == picked else None
        named = named_boxes(picture, self._canvas.subject)
        side = best_side(picture, anchor, size, room, before, named)
        self._beside, box = (picked, side), beside(anchor, side, size, room)
        self.move(round(box.x), round(box.y))
        return True
