"""Lets the mouse, the keyboard and screen readers answer a ``PictureQuestion`` in one widget."""

from collections.abc import Callable, Hashable
from functools import partial

import attrs
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from raftviz.core.session.selection import Picked, PickedServer, server_of
from raftviz.ui.base.qt.accessibility import Thing, announce, say_selected
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.session.picture_question import PictureQuestion
from raftviz.ui.base.theme.answer_mark import AnswerMark

_STEPS = {Qt.Key.Key_Right: 1, Qt.Key.Key_Down: 1, Qt.Key.Key_Left: -1, Qt.Key.Key_Up: -1}
_KEYS = (*_STEPS, Qt.Key.Key_Space, Qt.Key.Key_Return, Qt.Key.Key_Enter)

_WORDS = {
    "marked": "Marked.",
    "right": "Marked, and right.",
    "wrong": "Marked, but wrong.",
    "missed": "Right, but not marked.",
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
        """Show what a click on an object would do. Return whether it would do anything."""
        if (candidate := self.candidate(found)) != self.pointed:
            self.pointed = candidate
            self.changed()
        return candidate is not None

    def choose(self, found: Picked | None) -> None:
        """Answer with an object, if it is a candidate."""
        if self.question and (candidate := self.candidate(found)):
            self.question.choose(candidate)
            if words := _WORDS.get(self.marks.get(candidate, "")):
                announce(self.widget, words)

    @property
    def marks(self) -> dict[Picked, AnswerMark]:
        """The mark of each object that has one."""
        question = self.question
        if question is None:
            return {}
        marks: dict[Picked, AnswerMark] = {}
        if question.correct is None:
            marks |= dict.fromkeys(question.candidates, "candidate")
            effect: AnswerMark = "deleted" if question.reach == "from" else "pointed"
            marks |= dict.fromkeys(question.reached_by(self.pointed), effect)
        for picked in question.marked.union(question.correct or ()):
            marks[picked] = question.verdict(picked) or "marked"
        return marks

    def words(self, found: Picked | None, about: str) -> str:
        """Return the description of an object, with its mark and with what a click does."""
        if self.question is None or found is None:
            return about
        effect = self.question.describe(found) if self.question.can_choose(found) else ""
        return "\n".join(filter(None, (about, _WORDS.get(self.marks.get(found, "")), effect)))

    def thing(self, thing: Thing, found: Picked) -> Thing:
        """Return an object for screen readers. During a question, its only action is to answer."""
        if self.question is None:
            return thing
        words, press = self.words(found, thing.words), partial(self.choose, found)
        is_marked = found in self.question.marked
        return attrs.evolve(thing, words=words, press=press, actions={}, selected=is_marked)

    def handle(self, event: QEvent) -> bool:
        """Move between the candidates with the arrow keys, and choose one with Space or Enter."""
        question = self.question
        if question is None or question.correct is not None:
            return False
        own = [picked for picked in question.candidates if isinstance(picked, self.kinds)]
        if not own:
            return False
        if event.type() == QEvent.Type.FocusOut:
            self.point_at(None)
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return keep_keys(event, _KEYS)
        key = Qt.Key(event.key())
        if key not in _KEYS:
            return False
        own.sort(key=lambda picked: (not isinstance(picked, PickedServer), attrs.astuple(picked)))
        if key in _STEPS or self.pointed not in own:
            step = _STEPS.get(key, 1)
            at = own.index(self.pointed) + step if self.pointed in own else min(step, 0)
            self.point_at(own[at % len(own)])
            say_selected(self.widget, self.key_of(own[at % len(own)]))
        else:
            self.choose(self.pointed)
        return True
