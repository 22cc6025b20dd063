"""The button *Retry* inside a waiting client."""

from collections.abc import Callable

from PySide6.QtCore import QObject, QRect, Qt

from raftviz.core.offers.clients import ask_again_offer
from raftviz.raft.addresses import Address
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.stage.model.stuck_clients import stuck_clients
from raftviz.ui.stage.offer_menu import take_or_choose
from raftviz.ui.stage.ring.layout_types import small_font
from raftviz.ui.stage.ring.widget import ClusterCanvas


class AskButtons(QObject):
    """Shows the buttons of the clients that do not ask again by themselves."""

    def __init__(self, canvas: ClusterCanvas, can_ask: Callable[[], bool]) -> None:
        super().__init__(canvas)
        self._canvas, self._can_ask = canvas, can_ask
        self._buttons: dict[Address, OptionButton] = {}
        canvas.renewed.connect(self.follow)

    def follow(self) -> None:
        """Show the buttons that belong to the current diagram."""
        canvas, stuck, shown = self._canvas, self._stuck(), set()
        canvas.set_stuck(stuck)
        for sign in canvas.picture.clients if stuck and canvas.picture else ():
            if box := sign.button:
                button, size = self._button(sign.client.id), round(small_font(sign.font))
                style = f"QPushButton#move {{ font-size: {size}px; padding: 0; min-width: 0; }}"
                if style != button.styleSheet():
                    button.setStyleSheet(style)
                button.setText("Retry")
                button.setAccessibleName(f"Have {sign.client.name} retry")
                button.setGeometry(QRect(*map(round, box)))
                shown.add(button)
        for button in self._buttons.values():
            button.setVisible(button in shown)

    def _stuck(self) -> frozenset[Address]:
        """Return the clients that the user can let ask again now."""
        canvas, moment = self._canvas, self._canvas.moment
        if moment is None or not (clients := stuck_clients(moment)):
            return frozenset()
        return frozenset(clients if self._can_ask() and not canvas.only_answers else ())

    def _button(self, client: Address) -> OptionButton:
        if client not in self._buttons:
            button = self._buttons[client] = OptionButton(self._canvas)
            button.setObjectName("move")
            button.setFocusPolicy(Qt.FocusPolicy.TabFocus)
            button.clicked.connect(lambda: self._ask(client))
        return self._buttons[client]

    def _ask(self, client: Address) -> None:
        canvas, button = self._canvas, self._buttons[client]
        if canvas.moment is not None and self._can_ask():
            offer = ask_again_offer(canvas.moment, client)
            take_or_choose(offer, canvas.offer_taken.emit, canvas, button)
