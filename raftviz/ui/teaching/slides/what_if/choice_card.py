"""The numbered choices of *What if…*. A menu would cover the picture."""

import re
from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QEvent, QObject, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QHideEvent, QKeyEvent, QShowEvent
from PySide6.QtWidgets import QApplication, QFrame, QLabel, QWidget

from raftviz.ui.base.qt.key_events import has_command_modifier
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.buttons import BUTTON_PADDING_PX, WrappingButton
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.teaching.lessons.cards.page_zoom import scales_from
from raftviz.ui.teaching.slides.what_if.offer import WhatIfOffer
from raftviz.ui.teaching.slides.what_if.offer_search import OfferSearch, has_words

HINT = "Press a number, or type to search the options and slides."
IMPOSSIBLE = "“{}” isn't possible here."
NOTHING_FOUND = "No matches. To do something to a server or a message, click it."

_DIGITS = "123456789"
_KEY_EVENTS = (QEvent.Type.ShortcutOverride, QEvent.Type.KeyPress)
_MARGIN, _GAP = 8, 4
_MOST_LETTERS = 160
_PAUSE_MS, _GLANCE_MS = 250, 150

_BEFORE_NUMBER = re.compile(r"([-:/#=( ]|(^|[-( ])[Ss])$")
"""In “only 2 copies” and “S2”, the digits belong to the words."""


class ChoiceCard(QFrame):
    """While the card is visible, it takes all digits and letters, so that they reach neither a poll nor a command."""

    changed = Signal()
    """Emitted when the card has other contents, and needs ``fit``."""
    finished = Signal()
    """Emitted before a choice acts."""

    def __init__(self, offers: Sequence[WhatIfOffer], search: OfferSearch, parent: QWidget) -> None:
        super().__init__(parent)
        self.setProperty("card", "true")
        self._search, self._typed = search, ""
        self._number = ""
        """The digits before any word. A space makes them the start of a search, as in “2 copies”."""
        self._typing = QTimer(self, singleShot=True, interval=_PAUSE_MS)
        """Runs while the list is older than the words. A new list for each key would be too slow."""
        self._typing.timeout.connect(self._show_results)
        self._appearing = QTimer(self, singleShot=True, interval=_GLANCE_MS)
        """Runs while the results are so new that a digit cannot be meant for them."""
        self._lists = [offers]
        """The lists that the teacher has opened. Backspace returns to the previous one."""
        self.offers: dict[str, WhatIfOffer] = {}
        self.buttons: list[WrappingButton] = []
        self.heading = text_label(tone="accent")
        self.heading.setParent(self)
        self.heading.setAlignment(Qt.AlignmentFlag.AlignTop)
        self._type("")

    def fit(self, room: QSize, points: float) -> int:
        """Use the largest type, up to ``points``, in which the choices fit. Return the height that they need."""
        height = 0
        for scale in scales_from(1.0):
            sheet = (
                f"QPushButton, QLabel {{ font-size: {scale * points}pt; }}"
                "QPushButton { text-align: left; padding: 1px 10px; }"
            )
            if sheet != self.styleSheet():
                self.setStyleSheet(sheet)
            height = self._arrange(room.width(), is_column=2 * room.height() > room.width())
            if height <= room.height():
                break
        return height

    def _arrange(self, width: int, *, is_column: bool) -> int:
        room, x, y, bottom = width - 2 * _MARGIN, 0, _MARGIN, 0
        parts: list[QLabel | WrappingButton] = [self.heading, *self.buttons]
        for part in parts:
            part.ensurePolished()
            natural = part.fontMetrics().horizontalAdvance(part.text()) + BUTTON_PADDING_PX
            is_label = part is self.heading
            is_wide = is_column or (is_label and self._typed)
            part.resize(room if is_wide else min(room, natural), part.height())
            part.setText(part.text())  # A hidden button would wrap its text only when it appears.
            height = part.heightForWidth(part.width()) if is_label else part.sizeHint().height()
            if x + part.width() > room:
                x, y = 0, bottom + _GAP
            part.setGeometry(_MARGIN + x, y, part.width(), height)
            x, bottom = x + part.width() + _GAP, max(bottom, y + height)
        return bottom + _MARGIN

    def _type(self, typed: str) -> None:
        is_first, self._typed = not self._typed, typed[:_MOST_LETTERS]
        if not typed:
            self._typing.stop()
            self._appearing.stop()
            self._list(self._lists[-1], HINT)
            return
        if is_first:
            self._list((), self._echo)
        self.heading.setText(self._echo)
        if self.heading.heightForWidth(self.heading.width()) > self.heading.height():
            self.changed.emit()
        self._typing.start()

    @property
    def _echo(self) -> str:
        return f"Search: {self._typed}"

    @guarded(default=False)
    def _show_results(self) -> bool:
        """Search now. Return whether there is exactly one result, and it has the typed words."""
        self._typing.stop()
        found = self._search.find(self._typed)
        self._list(found, self._echo if found else f"{self._echo}\n{NOTHING_FOUND}")
        self._appearing.start()
        return len(found) == 1 and has_words(found[0].title, self._typed)

    def _list(self, offers: Sequence[WhatIfOffer], heading: str) -> None:
        self.offers = dict(zip(_DIGITS, offers, strict=False))
        if rest := offers[len(_DIGITS) :]:
            self.offers["0"] = WhatIfOffer("More", lambda: rest, is_group=True)
        for button in self.buttons:
            button.hide()
            button.deleteLater()
        self.buttons = [
            self._button(f"{digit}\xa0\xa0{offer.title}", offer)
            for digit, offer in self.offers.items()
        ]
        self.buttons.append(self._button("Cancel", WhatIfOffer("Cancel", lambda: None)))
        self._say(heading)

    def _say(self, heading: str) -> None:
        self.heading.setText(heading)
        self.changed.emit()

    def _button(self, text: str, offer: WhatIfOffer) -> WrappingButton:
        button = WrappingButton(text)
        button.setParent(self)
        button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        button.setEnabled(offer.is_possible)
        button.clicked.connect(lambda _=False: self._choose(offer))
        button.show()
        return button

    def _choose(self, offer: WhatIfOffer | None) -> None:
        if offer is None:
            return
        if not offer.is_possible:
            self._say(IMPOSSIBLE.format(offer.name))
        elif not offer.is_group:
            self.finished.emit()
            offer.choose()
        elif following := offer.choose():
            self._lists.append(following)
            self._type("")
        else:
            self.finished.emit()

    def _go_back(self) -> None:
        self._number = ""
        if self._typed:
            self._type(self._typed[:-1])
        elif len(self._lists) > 1:
            self._lists.pop()
            self._type("")

    def _enter(self) -> None:
        """Choose the first result. If there are several, the teacher must see them first."""
        if not self._typing.isActive() or self._show_results():
            self._choose(self.offers.get("1"))

    def _take_digit(self, digit: str) -> None:
        typed, is_typing = self._typed, self._typing.isActive()
        if _BEFORE_NUMBER.search(typed) or (is_typing and typed[-1].isdecimal()):
            self._type(typed + digit)
        elif not (is_typing or self._appearing.isActive()):
            self._number = "" if typed else self._number + digit
            self._choose(self.offers.get(digit))

    def _effect_of(self, event: QKeyEvent) -> Callable[[], None] | None:
        text, typed = event.text(), self._typed
        if event.key() == Qt.Key.Key_Backspace:
            return self._go_back
        if typed and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            return self._enter
        if text.isdecimal():
            return (lambda: None) if event.isAutoRepeat() else partial(self._take_digit, text)
        if text == " " and self._number and not typed:
            return partial(self._type, self._number + text)
        if text.isalpha() or (typed and text and text.isprintable()):
            return partial(self._type, typed + text)
        return None

    @guarded
    def showEvent(self, event: QShowEvent) -> None:  # noqa: ARG002
        if application := QApplication.instance():
            application.installEventFilter(self)

    @guarded
    def hideEvent(self, event: QHideEvent) -> None:  # noqa: ARG002
        self._typing.stop()
        if application := QApplication.instance():
            application.removeEventFilter(self)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        if not isinstance(event, QKeyEvent) or event.type() not in _KEY_EVENTS:
            return False
        has_dialog = QApplication.activeModalWidget() or QApplication.activePopupWidget()
        effect = self._effect_of(event)
        if has_dialog or effect is None or has_command_modifier(event):
            return False
        if event.type() == QEvent.Type.KeyPress:
            effect()
        event.accept()
        return True
