"""The button *Ask again* below a waiting client. Between close neighbors, it says only *Ask*."""

from collections.abc import Callable, Iterator
from itertools import combinations
from math import inf

from PySide6.QtCore import QObject, QRect, Qt

from raftviz.core.offers.clients import repetitions
from raftviz.raft.addresses import Address
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.stage.model.stuck_clients import stuck_clients
from raftviz.ui.stage.offer_menu import offer_menu
from raftviz.ui.stage.ring.display import RingDisplay

_GAP, _SPACING = 7, 3
_ROWS = 3
"""If something is in the way, such as the name of a side, a button tries this number of rows."""


class AskButtons(QObject):
    """Shows the buttons of the clients that do not ask again by themselves."""

    def __init__(self, canvas: RingDisplay, can_ask: Callable[[], bool]) -> None:
        super().__init__(canvas)
        self._canvas, self._can_ask = canvas, can_ask
        self._buttons: dict[Address, OptionButton] = {}
        canvas.renewed.connect(self.follow)

    def follow(self) -> None:
        """Show the buttons that belong to the current diagram."""
        places = dict(self._places())
        for client, button in self._buttons.items():
            if client in places:
                button.setGeometry(places[client])
            button.setVisible(client in places)

    def _places(self) -> Iterator[tuple[Address, QRect]]:
        """Yield the places that cover nothing. *Selection* also has the buttons without room."""
        canvas, moment = self._canvas, self._canvas.moment
        if moment is None or not (clients := stuck_clients(moment)):
            return
        if canvas.only_answers or not self._can_ask() or (picture := canvas.picture) is None:
            return
        taken = [token.box for token in picture.tokens]
        signs = [
            sign for sign in picture.clients if sign.client.asked and sign.client.id in clients
        ]
        pitch = min((abs(a.x - b.x) for a, b in combinations(signs, 2) if a.y == b.y), default=inf)
        for sign in signs:
            button = self._button(sign.client.id)
            button.setText("Ask again")
            if button.sizeHint().width() + _SPACING > pitch:
                button.setText("Ask")
            button.setAccessibleName(f"Let {sign.client.name} ask again")
            size, (x, y) = button.sizeHint(), sign.box.at(0.5, 1)
            for row in range(_ROWS):
                box = Box(
                    x - size.width() / 2,
                    y + _GAP + row * (size.height() + _SPACING),
                    size.width(),
                    size.height(),
                )
                if picture.plan.is_free(box) and not any(map(box.touches, taken)):
                    taken.append(box)
                    yield sign.client.id, QRect(*map(round, box))
                    break

    def _button(self, client: Address) -> OptionButton:
        if client not in self._buttons:
            button = self._buttons[client] = OptionButton(self._canvas)
            button.setObjectName("move")
            button.setFocusPolicy(Qt.FocusPolicy.TabFocus)
            button.clicked.connect(lambda: self._open_menu(client))
        return self._buttons[client]

    def _open_menu(self, client: Address) -> None:
        canvas, button = self._canvas, self._buttons[client]
        if canvas.moment is not None and self._can_ask():
            menu = offer_menu(
                repetitions(canvas.moment, client),
                lambda offer: canvas.acted.emit(offer.action),
                canvas,
            )
            menu.popup(button.mapToGlobal(button.rect().bottomLeft()))
