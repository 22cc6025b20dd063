"""The buttons below the cluster of a slide, with which a teacher answers unplanned questions."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QWidget

from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.classes.what_if.detours import BACK, Detours, Topic
from raftviz.ui.teaching.classes.what_if.menus import ServerClicks, show_menu

_INVITATION = "What if…? Choose a server"
_RECORDED = "A recording cannot be changed"
_QUESTIONS: dict[Topic, str] = {"winners": "Who can win?", "safety": "What is safe?"}


class WhatIfBar(QWidget):
    """Also lets ``stage`` open the menus of its servers, and show the revealed answers."""

    def __init__(self, context: AppContext, detours: Detours, stage: Stage) -> None:
        super().__init__()
        self._controller, self._detours, self._stage = context.session, detours, stage
        keep = context.actions["add-slide"].trigger
        rows: tuple[tuple[str, str, Callable[[], object], str], ...] = (
            ("what-if", _INVITATION, self._show_menu, "Try an action. The slide does not change."),
            *(
                (topic, question, partial(detours.toggle_answer, topic), "Show or hide the answer.")
                for topic, question in _QUESTIONS.items()
            ),
            ("clock", "Play", detours.toggle_clock, "Start or pause the time."),
            ("undo", "Undo", context.session.undo, "Undo your last action."),
            ("keep", "Keep as slide", keep, "Add this position after the current slide."),
            ("back", BACK, detours.leave, native_keys("Page Down does this, too.")),
        )
        self.buttons = {row[0]: small_button(*row) for row in rows}
        for topic in _QUESTIONS:
            self.buttons[topic].setCheckable(True)
        for button in self.buttons.values():
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # The digits of a poll need the focus.
        self.status = text_label(tone="accent")
        row = FlowRow(*self.buttons.values(), spacing=4)
        column_layout(self, self.status, row, margins=0, spacing=2)
        self.status.hide()
        ServerClicks(detours, stage, self)
        detours.changed.connect(self._show_answers)
        for signal in (
            detours.changed,
            context.session.state_changed,
            context.session.playback_changed,
        ):
            signal.connect(self._follow)
        self._follow()

    def show_status(self, text: str) -> None:
        """During a detour, show a message for which a presentation has no status bar."""
        self.status.setText(text)
        self.status.setVisible(bool(text and self._detours.current))

    def _show_menu(self) -> None:
        show_menu(self._detours, 0, self, self.buttons["what-if"].mapToGlobal(QPoint()))

    @guarded
    def _show_answers(self) -> None:
        self._stage.logs.set_solved(self._detours.answers, self._controller.session.moment)

    @guarded
    def _follow(self) -> None:
        detours, session, buttons = self._detours, self._controller.session, self.buttons
        is_away = detours.current is not None
        is_on_slide = session is self._controller.own_session
        invitation = _INVITATION if is_on_slide else "What if…"
        buttons["what-if"].setText(invitation if detours.is_possible else _RECORDED)
        buttons["what-if"].setEnabled(detours.is_possible)
        for topic in _QUESTIONS:
            buttons[topic].setVisible(detours.is_possible)
            buttons[topic].setChecked(topic in detours.revealed)
        buttons["clock"].setText("Pause" if session.playback.playing else "Play")
        buttons["clock"].setVisible((is_away or is_on_slide) and not session.is_on_whiteboard)
        buttons["undo"].setEnabled(self._controller.undo_stack.canUndo())
        for name in ("undo", "keep", "back"):
            buttons[name].setVisible(is_away)
