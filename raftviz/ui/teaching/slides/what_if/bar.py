"""The buttons below the cluster of a slide, with which a teacher answers unplanned questions.

Each screen has its own bar, which lays out one page of the actions and takes their keys.
"""

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QEvent, QObject, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QHideEvent, QKeyEvent, QMouseEvent, QResizeEvent
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from raftviz.core.session.detour import Detour
from raftviz.core.session.selection import Picked, PickedServer
from raftviz.teaching.slides.what_if.bar_pages import DIGITS
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.key_events import has_command_modifier, held_modifiers
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.switches import SWITCHES, SwitchButton
from raftviz.ui.teaching.slides.what_if.action_offers import CRASH, action_offers, crash_offer
from raftviz.ui.teaching.slides.what_if.another_rule import another_rule, usual_rules
from raftviz.ui.teaching.slides.what_if.button_line import ButtonLine, DigitButton
from raftviz.ui.teaching.slides.what_if.choice_card import ChoiceCard
from raftviz.ui.teaching.slides.what_if.detours import BACK, Detours, Topic
from raftviz.ui.teaching.slides.what_if.offer import WhatIfOffer
from raftviz.ui.teaching.slides.what_if.offer_search import OfferSearch
from raftviz.ui.teaching.slides.what_if.other_answer import other_answer, try_clicked_answer
from raftviz.ui.teaching.slides.what_if.other_runs import (
    lost_message,
    other_size,
    prepared_stories,
    shows_sliders,
)
from raftviz.ui.teaching.slides.what_if.pointing import CLUSTER
from raftviz.ui.teaching.slides.what_if.slide_offers import slide_offers
from raftviz.ui.teaching.slides.wrong_answer import wrong_answer_on_request

VOTE_IS_OPEN = "The poll is still open. To try something, press / first."
MORE, WRONG_ANSWER = "More…", "Show a wrong answer"

_TABS: dict[int, int] = {Qt.Key.Key_Tab: 1, Qt.Key.Key_Backtab: -1}
_PRESSES = (QEvent.Type.MouseButtonPress, QEvent.Type.MouseButtonDblClick)

_TOPICS: dict[Topic, str] = {"winners": "Who can win?", "safety": "What's safe?"}


class WhatIfBar(QWidget):
    """Shows the actions for the thing at which the teacher points on ``stage``, or else the tools of a what-if."""

    choices_changed = Signal()

    def __init__(self, context: AppContext, detours: Detours, stage: Stage) -> None:
        super().__init__()
        self._controller, self._detours, self._stage = context.controller, detours, stage
        show = context.get(ClassPlans).show
        assert show is not None
        self._context, self._show = context, show
        self._pointer = pointer = show.pointer
        self._stages: list[Stage] = []
        keep = context.actions["add-slide"].trigger
        key = context.actions["what-if"].shortcut().toString()
        turn = context.get(CompareController).turn
        rows: tuple[tuple[str, str, Callable[[], object], str], ...] = (
            (
                "what-if",
                f"What if…  ({key})" if key else "What if…",
                detours.offer_actions,
                "Try out a student's question without changing the slide.",
            ),
            (
                "wrong-answer",
                WRONG_ANSWER,
                lambda: show.wrong_answer.begin_requested(show.visible_slide),
                "Show what a wrong answer leads to, and what Raft does instead.",
            ),
            ("side", "Other branch", turn, "Choose which branch your actions affect."),
            (
                "cluster",
                CLUSTER,
                partial(self.point_at, None),
                "Show actions for the whole cluster.",
            ),
            *(
                (topic, question, partial(detours.toggle_answer, topic), "Show or hide the answer.")
                for topic, question in _TOPICS.items()
            ),
            ("clock", "Play", detours.toggle_clock, "Let the cluster run on its own, or pause it."),
            ("undo", "Undo", detours.undo, "Undo your last action."),
            ("keep", "Save as slide", keep, "Add what you see now as a new slide after this one."),
            ("back", BACK, detours.leave, "You can also press Esc."),
        )
        self.buttons = {row[0]: small_button(*row) for row in rows}
        for id_ in ("what-if", "wrong-answer"):  # They are always there, and must not distract.
            self.buttons[id_].setProperty("link", "true")
        for topic in _TOPICS:
            self.buttons[topic].setCheckable(True)
        self.heading = text_label(tone="accent", bold=True)
        self.heading.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self.digits = [DigitButton(place + 1) for place in range(DIGITS)]
        for place, button in enumerate(self.digits):
            button.clicked.connect(lambda _=False, place=place: pointer.choose(place))
        self.switches = {id_: SwitchButton(id_, context.actions[id_]) for id_ in SWITCHES}
        self.line = ButtonLine(
            self.heading, *self.digits, *self.buttons.values(), *self.switches.values()
        )
        self._modes = context.modes
        self.choices: ChoiceCard | None = None
        """While the teacher chooses a story, these buttons replace the others."""
        self._column = column_layout(self, self.line, margins=0, spacing=2)
        detours.choice_wanted.connect(self._offer_questions)
        detours.offers_wanted.connect(self._offer)
        context.get(LessonController).audience.answer_clicked.connect(self._try_answer)
        for moved in (
            context.controller.state_changed,
            pointer.changed,
            show.slide_shown,
            show.ended,
        ):
            moved.connect(self._end_choice)
        self._watch(stage)
        detours.changed.connect(self._show_answers)
        for signal in (
            detours.changed,
            pointer.changed,
            show.slide_shown,
            context.controller.selection_changed,
            context.controller.state_changed,
            context.controller.playback_changed,
        ):
            signal.connect(self._follow)
        self._follow()

    @property
    def _is_used(self) -> bool:
        """Whether the teacher chooses on this bar, and not on that of another screen."""
        return True

    # Pointing

    def _watch(self, stage: Stage) -> None:
        self._stages.append(stage)
        for part in (stage.canvas, stage.logs):
            part.picked.connect(self._follow_click)
        for widget in (stage.canvas, stage.logs, stage.logs.viewport()):
            widget.installEventFilter(self)

    @property
    def _is_locked(self) -> bool:
        """Whether clicks and digits belong to a vote."""
        return self._detours.is_voting() and not self._detours.is_choosing

    def point_at(self, thing: Picked | None) -> None:
        """Show the actions for a thing, unless the class is voting."""
        if self._is_locked:
            self._detours.refused.emit(VOTE_IS_OPEN)
        else:
            self._pointer.point_at(thing)

    @guarded
    def _follow_click(self, thing: Picked | None) -> None:
        if thing is None and self._pointer.is_active:
            self._pointer.end()
        elif self._detours.is_presented():
            self.point_at(thing)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Take the clicks that the stage would not turn into a selection. No menu covers a slide."""
        is_menu = event.type() == QEvent.Type.ContextMenu
        if not ((is_menu or event.type() in _PRESSES) and self._detours.is_presented()):
            return False
        if not isinstance(event, QMouseEvent):
            return True
        assert isinstance(watched, QWidget)
        stage = next(stage for stage in self._stages if stage.isAncestorOf(watched))
        is_answer = self._is_locked and stage.canvas.answers.question is not None
        is_usual = event.button() == Qt.MouseButton.LeftButton and not self._detours.is_voting()
        part = stage.canvas if watched is stage.canvas else stage.logs
        thing = part.picked_at(event.position())
        if is_answer or is_usual:
            return is_usual and self._pointer.choose_server(thing)
        self.point_at(thing)
        return True

    def effect_of(self, event: QKeyEvent) -> Callable[[], object] | None:
        """Return what a key does in the bar, or None if the key is not for the bar."""
        is_busy = self._is_locked or self._stage.canvas.planner.is_active
        if is_busy or not (self.isVisible() and self._show.shows_cluster):
            return None
        if has_command_modifier(event):
            return None
        if step := _TABS.get(event.key()):
            return partial(self._tab, -1 if held_modifiers(event) else step)
        effect: Callable[[], object] | None = None
        if event.text().isdecimal():
            effect = partial(self._take_digit, int(event.text()))
        elif event.key() == Qt.Key.Key_Space and isinstance(self._detours.current, Detour):
            effect = self._toggle_play
        elif self._pointer.is_active and event.key() == Qt.Key.Key_Backspace:
            effect = self._pointer.go_back
        elif self._pointer.is_active and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            effect = self._enter
        return (lambda: None) if effect and event.isAutoRepeat() else effect

    def _toggle_play(self) -> None:
        self._pointer.end()
        self._detours.toggle_clock()

    def _take_digit(self, digit: int) -> None:
        if not digit:
            self.point_at(None)
        elif self._pointer.is_active:
            self._pointer.choose(digit - 1)
        elif digit in self._controller.session.moment.servers:
            self.point_at(PickedServer(digit))
        else:
            self._detours.refused.emit(f"There's no server {digit} in this cluster.")

    @property
    def _shown_buttons(self) -> list[QPushButton]:
        return [button for button in (*self.digits, *self.buttons.values()) if button.isVisible()]

    def _enter(self) -> None:
        """Press the button with the focus, or else give the focus to the first button."""
        buttons, focused = self._shown_buttons, self.window().focusWidget()
        if isinstance(focused, QPushButton) and focused in buttons:
            self._stage.canvas.setFocus()
            focused.click()
            buttons = self._shown_buttons if self._pointer.path else []
        if buttons:
            buttons[0].setFocus()

    def _tab(self, step: int) -> None:
        buttons, focused = self._shown_buttons, self.window().focusWidget()
        if isinstance(focused, QPushButton) and focused in buttons:
            if 0 <= (place := buttons.index(focused) + step) < len(buttons):
                buttons[place].setFocus()
                return
            self._stage.canvas.setFocus()
        self._pointer.point_at_next(step)

    # The choices of “What if…”

    @guarded
    def _offer_questions(self) -> None:
        if self._is_used:
            self._offer(self._questions() or slide_offers(self._context.get(ClassPlans)))

    def _searched(self) -> list[WhatIfOffer]:
        """Return the slides and the questions. The search also has room for all usual rules and actions."""
        # The actions include each crash.
        questions = [offer for offer in self._questions() if offer.name != CRASH]
        if questions:
            questions.append(usual_rules(self._detours))
            if not shows_sliders(self._show):
                questions += action_offers(self._detours, self._controller.session.moment.secrecy)
        return [*slide_offers(self._context.get(ClassPlans)), *questions]

    def _questions(self) -> list[WhatIfOffer]:
        """Return the usual questions of a class. Each has the same digit on all slides."""
        context, show = self._context, self._show
        if show.visible_slide is None or not show.visible_slide.has_cluster:
            return []
        asks = lost_message, another_rule, other_size, prepared_stories
        offers = [ask(context, show) for ask in asks]
        moment = self._controller.session.moment
        offers.append(crash_offer(self._detours, moment, is_possible=not shows_sliders(show)))
        if answer := other_answer(show):
            offers.append(answer)
        return offers

    @guarded
    def _offer(self, offers: Sequence[WhatIfOffer]) -> None:
        if self._is_used:
            self._pointer.end()
            search = OfferSearch(self._searched)
            card = ChoiceCard(offers, search, self.window())
            card.changed.connect(self._fit_choices)
            card.finished.connect(self._end_choice)
            self._show_choices(card)
            self._modes.enter(Mode(BACK, lambda: self.choices is card, self._return), has_hint=True)

    @guarded
    def _try_answer(self, value: float) -> None:
        if self._is_used and self._detours.is_presented():
            try_clicked_answer(self._show, value)

    def _return(self) -> None:
        """Close the choices. An experiment stays, unless it is a mere copy of the slide."""
        self._end_choice()
        if self._detours.is_untouched:
            self._detours.leave()

    @guarded
    def _end_choice(self) -> None:
        if self.choices:
            self._show_choices(None)

    def _show_choices(self, card: ChoiceCard | None) -> None:
        if self.choices:
            self.choices.hide()
            self.choices.deleteLater()
        self.choices, self._detours.is_choosing = card, card is not None
        self.line.setVisible(card is None)
        self.choices_changed.emit()
        if card:
            self._place(card)
            card.show()
            QTimer.singleShot(0, self, self._fit_choices)  # A detour can still move the text.

    def _place(self, card: ChoiceCard) -> None:
        self._column.addWidget(card)
        room = QSize(self.width(), self.width() // 2)
        card.setFixedHeight(card.fit(room, self.font().pointSizeF()))

    @guarded
    def _fit_choices(self) -> None:
        if self.choices:
            self._place(self.choices)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        if event.size().width() != event.oldSize().width():
            self._fit_choices()

    @guarded
    def hideEvent(self, event: QHideEvent) -> None:  # noqa: ARG002
        self._end_choice()

    # What the bar shows

    @guarded
    def _show_answers(self) -> None:
        self._stage.logs.set_solved(self._detours.answers, self._controller.session.moment)

    @guarded
    def _follow(self) -> None:
        detours, pointer = self._detours, self._pointer
        before, heading = self.heading.text(), pointer.name or detours.last_words
        self.heading.setText(heading)
        placed: dict[QLabel | QPushButton, bool] = {self.heading: True} if heading else {}
        actions = [(offer.label, offer.title, not offer.obstacle) for offer in pointer.page.shown]
        if pointer.page.rest:
            actions.append((MORE, MORE, True))
        for button, (label, title, is_possible) in zip(self.digits, actions, strict=False):
            button.label = label
            button.setAccessibleName(button.digit + title)
            button.update()
            if is_possible or (self._controller.selected and not pointer.path):
                placed[button] = is_possible
        for topic in _TOPICS:
            self.buttons[topic].setChecked(topic in detours.revealed)
        self.buttons["clock"].setText("Pause" if detours.is_going_on else "Play")
        placed.update((self.buttons[name], is_shown) for name, is_shown in self._tools().items())
        if self._has_switches():
            placed.update(dict.fromkeys(self.switches.values(), True))
        self.line.show_parts(placed)
        if heading and heading != before and self.isVisible():
            names = (button.accessibleName() for button in self.digits if button.isVisible())
            announce(self, ", ".join((heading, *names)))

    def _has_switches(self) -> bool:
        """Return whether the line has room for them. The actions of a selection need all of it."""
        return self._context.get(ClassPlans).is_presenting and not self._pointer.is_active

    def _tools(self) -> dict[str, bool]:
        """Return the buttons that have a place after the actions, and whether each is visible."""
        detours, session, slide = self._detours, self._controller.session, self._show.shown
        is_away, is_editable = detours.current is not None, isinstance(session, Detour)
        can_undo = is_editable and self._controller.edits.undo_stack.canUndo()
        if self._pointer.is_active:
            is_whole = self._controller.selected is None and not self._pointer.path
            return {**dict.fromkeys(_TOPICS if is_whole else (), True), "undo": can_undo}
        if detours.last_words:
            return {"keep": True, "back": True}
        # On a slide, the answers would look like the solution. A figure without questions is made for them.
        is_figure = slide is not None and slide.picture == "figure" and slide.run is None
        has_answers = is_editable or (is_figure and not (is_away or detours.obstacle))
        is_at_rest = slide is not None and slide.session is session and not session.playback.playing
        wanted: dict[str, bool] = {
            "what-if": True,
            "wrong-answer": is_at_rest
            and wrong_answer_on_request(self._show.visible_slide) is not None,
            "side": self._controller.comparing.beside is not None,
            "cluster": is_editable,
            **dict.fromkeys(_TOPICS, has_answers),
            "clock": bool(detours.story) or is_editable,
            "undo": can_undo,
            "keep": is_away,
            "back": is_away,
        }
        return {name: True for name in wanted if wanted[name]}
