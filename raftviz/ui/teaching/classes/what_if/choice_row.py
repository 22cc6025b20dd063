"""A row of numbered choices. A menu would cover the picture."""

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QHideEvent, QKeyEvent, QShowEvent
from PySide6.QtWidgets import QApplication

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.teaching.classes.what_if.offer import WhatIfOffer

_DIGITS = "123456789"
_KEY_EVENTS = (QEvent.Type.ShortcutOverride, QEvent.Type.KeyPress)
_OF_COMMANDS = Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.AltModifier


class ChoiceRow(FlowRow):
    """While the row is visible, it takes all digits, so that they reach neither a poll nor a command."""

    def __init__(
        self, offers: Sequence[WhatIfOffer], choose: Callable[[WhatIfOffer], None]
    ) -> None:
        by_digit = dict(zip(_DIGITS, offers, strict=False))
        if rest := offers[len(_DIGITS) :]:
            by_digit["0"] = WhatIfOffer("More…", lambda: rest)
        buttons = [
            small_button("", literal(f"{digit}  {offer.title}"), partial(choose, offer), "")
            for digit, offer in by_digit.items()
        ]
        cancel = WhatIfOffer("Cancel", lambda: None)
        buttons.append(small_button("", cancel.title, partial(choose, cancel), ""))
        for button in buttons:
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        super().__init__(*buttons, spacing=4)
        self.offers, self._choose = by_digit, choose

    @guarded
    def showEvent(self, event: QShowEvent) -> None:  # noqa: ARG002
        if application := QApplication.instance():
            application.installEventFilter(self)

    @guarded
    def hideEvent(self, event: QHideEvent) -> None:  # noqa: ARG002
        if application := QApplication.instance():
            application.removeEventFilter(self)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if not isinstance(event, QKeyEvent) or event.type() not in _KEY_EVENTS:
            return False
        has_dialog = QApplication.activeModalWidget() or QApplication.activePopupWidget()
        if has_dialog or not event.text().isdecimal() or event.modifiers() & _OF_COMMANDS:
            return False
        is_pressed = event.type() == QEvent.Type.KeyPress and not event.isAutoRepeat()
        if is_pressed and (offer := self.offers.get(event.text())):
            self._choose(offer)
        event.accept()
        return True
