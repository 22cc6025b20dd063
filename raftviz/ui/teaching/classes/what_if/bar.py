"""The buttons below the cluster of a slide, with which a teacher answers unplanned questions."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QWidget

from raftviz.core.sim.actions.types import Heal
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.classes.what_if.detours import BACK, Detours, Topic
from raftviz.ui.teaching.classes.what_if.menus import ServerClicks, show_menu

_INVITATION = "What if…? Choose a server"
_QUESTIONS: dict[Topic, str] = {"winners": "Who can win?", "safety": "What is safe?"}


class WhatIfBar(QWidget):
    """Also lets ``stage`` open the menus of its servers, and show the revealed answers. ``more`` are other buttons."""

    def __init__(self, context: AppContext, detours: Detours, stage: Stage, *more: QWidget) -> None:
        super().__init__()
        self._controller, self._detours, self._stage = context.session, detours, stage
        keep = context.actions["add-slide"].trigger
        turn = context.get(CompareController).turn
        rows: tuple[tuple[str, str, Callable[[], object], str], ...] = (
            ("what-if", _INVITATION, self._show_menu, "Try an action. The slide does not change."),
            ("side", "Other branch", turn, "Choose the branch that your actions change."),
            ("heal", "Heal network", partial(detours.perform, Heal()), "Repair all cut links."),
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
        row = FlowRow(*self.buttons.values(), *more, spacing=4)
        self._column = column_layout(self, row, margins=0, spacing=2)
        ServerClicks(detours, stage, self)
        detours.changed.connect(self._show_answers)
        for signal in (
            detours.changed,
            context.session.state_changed,
            context.session.playback_changed,
        ):
            signal.connect(self._follow)
        self._follow()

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
        is_possible, network = not detours.obstacle, session.moment.network
        is_compared = self._controller.comparing.beside is not None
        buttons["what-if"].setText(_INVITATION if is_on_slide or is_compared else "What if…")
        buttons["side"].setVisible(is_compared)
        buttons["heal"].setVisible(is_possible and bool(network.cuts or network.groups))
        for topic in _QUESTIONS:
            buttons[topic].setVisible(is_possible)
            buttons[topic].setChecked(topic in detours.revealed)
        buttons["clock"].setText("Pause" if session.playback.playing else "Play")
        has_clock = not (session.is_on_whiteboard or session.is_recording)
        buttons["clock"].setVisible((is_away or is_on_slide or is_compared) and has_clock)
        buttons["undo"].setEnabled(self._controller.undo_stack.canUndo())
        for name in ("undo", "keep", "back"):
            buttons[name].setVisible(is_away)
