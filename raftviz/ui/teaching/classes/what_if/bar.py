"""The buttons below the cluster of a slide, with which a teacher answers unplanned questions."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu, QWidget

from raftviz.core.sim.actions.types import Heal
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.classes.what_if.detours import BACK, Detours, Topic
from raftviz.ui.teaching.classes.what_if.menus import ServerClicks, what_if_menu

_QUESTIONS: dict[Topic, str] = {"winners": "Who can win?", "safety": "What is safe?"}


class WhatIfBar(QWidget):
    """Also offers the actions for the servers of ``stage``, and shows the revealed answers. ``more`` are other buttons."""

    def __init__(self, context: AppContext, detours: Detours, stage: Stage, *more: QWidget) -> None:
        super().__init__()
        self._controller, self._detours, self._stage = context.session, detours, stage
        keep = context.actions["add-slide"].trigger
        turn = context.get(CompareController).turn
        rows: tuple[tuple[str, str, Callable[[], object], str], ...] = (
            ("what-if", "What if…", self._invite, "Try an action. The slide does not change."),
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
        self._row, self._modes = FlowRow(*self.buttons.values(), *more, spacing=4), context.modes
        self.choices: FlowRow | None = None
        """While the teacher chooses an action, these buttons replace the others."""
        self._column = column_layout(self, self._row, margins=0, spacing=2)
        detours.choice_wanted.connect(self._offer_for)
        context.session.state_changed.connect(self._end_choice)
        ServerClicks(detours, stage, self)
        detours.changed.connect(self._show_answers)
        for signal in (
            detours.changed,
            context.session.state_changed,
            context.session.playback_changed,
        ):
            signal.connect(self._follow)
        self._follow()

    def _invite(self) -> None:
        self._detours.offer_actions()

    @guarded
    def _offer_for(self, server: int) -> None:
        self._offer(what_if_menu(self._detours, server, self))

    def _offer(self, menu: QMenu) -> None:
        """Show the items of a menu as buttons, because the menu itself would cover the picture."""
        items = [item for item in menu.actions() if not item.isSeparator()]
        buttons = [
            small_button("", item.text() + "…" * bool(item.menu()), partial(self._choose, item), "")
            for item in items
        ]
        buttons.append(small_button("", "Cancel", self._end_choice, ""))
        for button in buttons:
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        row = FlowRow(*buttons, spacing=4)
        menu.setParent(row, menu.windowFlags())
        self._show_choices(row)
        self._modes.enter(
            Mode("Cancel", lambda: self.choices is row, self._end_choice), has_hint=True
        )

    def _choose(self, item: QAction) -> None:
        if isinstance(submenu := item.menu(), QMenu):
            self._offer(submenu)
        else:
            self._end_choice()
            item.trigger()

    @guarded
    def _end_choice(self) -> None:
        if self.choices:
            self._show_choices(None)

    def _show_choices(self, row: FlowRow | None) -> None:
        if self.choices:
            self.choices.hide()
            self.choices.deleteLater()
        self.choices = row
        self._row.setVisible(row is None)
        if row:
            self._column.addWidget(row)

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
