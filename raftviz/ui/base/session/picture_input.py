"""Lets the mouse, the keyboard and screen readers answer a ``PictureQuestion`` in one widget."""

from collections.abc import Callable, Hashable
from functools import partial

import attrs
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QAccessible, QKeyEvent
from PySide6.QtWidgets import QWidget

from raftviz.core.session.selection import Picked, PickedServer, server_of
from raftviz.ui.base.qt.accessibility import Thing
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.reader_focus import say_entered, say_selected
from raftviz.ui.base.session.picture_question import PictureQuestion
from raftviz.ui.base.theme.answer_mark import AnswerMark

_STEPS = {Qt.Key.Key_Right: 1, Qt.Key.Key_Down: 1, Qt.Key.Key_Left: -1, Qt.Key.Key_Up: -1}
_KEYS = (*_STEPS, Qt.Key.Key_Space, Qt.Key.Key_Return, Qt.Key.Key_Enter)
_TABS = (Qt.Key.Key_Tab, Qt.Key.Key_Backtab)

_WORDS = {
    "right": "Marked and correct.",
    "wrong": "Marked but wrong.",
    "missed": "Correct but not marked.",
}


@attrs.define(eq=False)
class PictureInput:
    """The question of a widget, and the candidate at which the mouse or the keyboard points.

    The widget shows the candidates of the classes ``kinds``, and repaints them in ``changed``. ``key_of``
    returns the key under which screen readers know a candidate.
    """

    widget: QWidget
    kinds: tuple[type, ...]
    changed: Callable[[], None]
    key_of: Callable[[Picked], Hashable] = lambda picked: picked
    question: PictureQuestion | None = None
    pointed: Picked | None = None

    def ask(self, question: PictureQuestion | None) -> None:
        """Show another question, or none."""
        self.question, self.pointed = question, self.pointed if question else None
        self.pointed = self.candidate(self.pointed)
        self.changed()

    def candidate(self, found: Picked | None) -> Picked | None:
        """Return the candidate that a click on an object means, or None. A part stands for its server."""
        question, whole = self.question, PickedServer(server_of(found) or 0)
        return next(
            (picked for picked in (found, whole) if question and question.can_choose(picked)), None
        )

    def point_at(self, found: Picked | None) -> bool:
        """Point at an object. Return whether a click would change its mark."""
        if (candidate := self.candidate(found)) != self.pointed:
            self.pointed = candidate
            self.changed()
        return candidate is not None

    def choose(self, found: Picked | None) -> None:
        """Set or remove the mark of an object, if it is a candidate."""
        if self.question and (candidate := self.candidate(found)):
            was_marked = candidate in self.question.marked
            self.question.choose(candidate)
            announce(self.widget, "Not marked." if was_marked else "Marked.")

    @property
    def marks(self) -> dict[Picked, AnswerMark]:
        """The mark of each object that has one."""
        question = self.question
        if question is None:
            return {}
        if question.correct is not None:
            judged = question.marked | question.correct
            return {picked: verdict for picked in judged if (verdict := question.verdict(picked))}
        marks: dict[Picked, AnswerMark] = dict.fromkeys(question.candidates, "candidate")
        marks |= dict.fromkeys(question.tried, "wrong")
        for picked in question.marked:
            if question.reach == "from":
                marks |= dict.fromkeys(question.reached_by(picked), "deleted")
            else:
                marks |= dict.fromkeys(question.reached_by(picked), "marked")
        return marks

    def words(self, found: Picked | None, about: str) -> str:
        """Return the description of an object, with its verdict."""
        verdict = self.question.verdict(found) if self.question and found else None
        return "\n".join(filter(None, (about, verdict and _WORDS[verdict])))

    def thing(self, thing: Thing, found: Picked) -> Thing:
        """Return an object for screen readers. During a question, a candidate is a check box."""
        if self.question is None:
            return thing
        words, press = self.words(found, thing.words), partial(self.choose, found)
        is_pointed = found == self.pointed
        thing = attrs.evolve(thing, words=words, press=press, actions={}, selected=is_pointed)
        if not self.question.can_choose(found):
            return thing
        is_marked = found in self.question.marked
        return attrs.evolve(thing, role=QAccessible.Role.CheckBox, checked=is_marked)

    @property
    def _own_candidates(self) -> list[Picked]:
        """The candidates of an open question that this widget shows, in the order of the arrow keys."""
        if self.question is None or self.question.correct is not None:
            return []
        untried = self.question.candidates - self.question.tried
        own = (picked for picked in untried if isinstance(picked, self.kinds))
        return sorted(
            own, key=lambda picked: (not isinstance(picked, PickedServer), attrs.astuple(picked))
        )

    def take_focus(self) -> None:
        """Give the keyboard focus to the first marked candidate, or else to the first one."""
        if self.question and (own := self._own_candidates):
            self.widget.setFocus(Qt.FocusReason.TabFocusReason)
            say_entered(self.widget)
            self._go_to(next(filter(self.question.marked.__contains__, own), own[0]))

    def _go_to(self, candidate: Picked) -> None:
        self.point_at(candidate)
        say_selected(self.widget, self.key_of(candidate))

    def handle(self, event: QEvent) -> bool:
        """Move between the candidates with the arrow keys, mark with Space or Enter, and leave with Tab."""
        if self.question is None or not (own := self._own_candidates):
            return False
        if event.type() == QEvent.Type.FocusOut:
            self.point_at(None)
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return keep_keys(event, _KEYS)
        key = Qt.Key(event.key())
        if key in _TABS:
            self.question.leave(key == Qt.Key.Key_Tab and not event.modifiers())
        elif key not in _KEYS:
            return False
        elif key in _STEPS or self.pointed not in own:
            step = _STEPS.get(key, 1)
            at = own.index(self.pointed) + step if self.pointed in own else min(step, 0)
            self._go_to(own[at % len(own)])
        else:
            self.choose(self.pointed)
        return True
