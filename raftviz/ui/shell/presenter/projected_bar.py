"""Puts the buttons for unplanned questions below a slide, in the size of its text."""

from PySide6.QtCore import QPoint, QRect

from raftviz.ui.panels.compare.controller import CompareController
from raftviz.ui.shell.presenter.key_prompt import KeyPrompt
from raftviz.ui.shell.window_parts import WindowParts
from raftviz.ui.teaching.classes.plans import ClassPlans
from raftviz.ui.teaching.classes.what_if.bar import WhatIfBar
from raftviz.ui.teaching.classes.what_if.choice_card import ChoiceCard
from raftviz.ui.teaching.lessons.control.controller import LessonController


class ProjectedBar(WhatIfBar):
    """Exists while a plan is open. With two screens, only the teacher's screen has these buttons."""

    def __init__(self, window: WindowParts, prompt: KeyPrompt) -> None:
        context = window.context
        self._plans, self._audience = (
            context.get(ClassPlans),
            context.get(LessonController).audience,
        )
        show = self._plans.show
        assert show is not None
        super().__init__(context, show.detours, window.stage)
        self._window, self._compare = window, context.get(CompareController)
        self._has_sides = False
        self._prompt = prompt
        policy = self.line.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.line.setSizePolicy(policy)
        window.places.add_footer(self)
        self._follow_text()
        self._watch_sides()
        context.controller.comparing.changed.connect(self._watch_sides)
        self._audience.slide_text_changed.connect(self._follow_text)
        show.detours.refused.connect(self._show_status)
        self._plans.changed.connect(self._end_choice)
        for signal in (
            self._plans.changed,
            self._audience.changed,
            show.detours.changed,
            show.pointer.changed,
            self.choices_changed,
        ):
            signal.connect(self._show_if_needed)
        context.controller.said.connect(self._say)
        show.ended.connect(self.hide)
        show.ended.connect(self.deleteLater)

    @property
    def _is_used(self) -> bool:
        return not self._audience.votes_elsewhere

    @property
    def _points(self) -> float:
        """The text size of the buttons. It grows with the slide's title, but stays smaller."""
        return 0.8 * self._window.headline.font().pointSizeF()

    def _offer_questions(self) -> None:
        text = self._audience.slide_text
        if text and text.hides_picture:  # The teacher needs the picture to choose an action.
            self._detours.begin()
        super()._offer_questions()

    def _place(self, card: ChoiceCard) -> None:
        """Cover the text of the slide, so that the picture keeps its place and its size."""
        window = self._window
        bar = QRect(self.mapTo(window, QPoint()), self.size())
        room = QRect(bar)
        if window.places.column.isVisible():
            room.setTopLeft(window.places.column.mapTo(window, QPoint()))
        elif window.below_stage.isVisible():
            room.setTop(window.below_stage.mapTo(window, QPoint()).y())
        height = card.fit(room.size(), self._points)
        room.setTop(min(room.top(), bar.bottom() + 1 - height))
        card.setGeometry(room)

    def _follow_text(self) -> None:
        self.line.set_points(self._points)
        self._show_if_needed()

    def _watch_sides(self) -> None:
        view = self._compare.view if self._compare.showing else None
        if view is not None and not self._has_sides:
            self._has_sides = True
            for pane in view.panes.values():
                self._watch(pane.stage)

    def _show_if_needed(self) -> None:
        slide = self._show.shown
        is_live = self._detours.is_presented() and slide is not None and slide.has_cluster
        is_wanted = is_live or bool(
            self._detours.current or self.choices or self._pointer.is_active
        )
        self.setVisible(is_wanted and not self._audience.votes_elsewhere)

    def _say(self, text: str) -> None:
        if self._plans.is_presenting and self._detours.current:
            self._show_status(text)

    def _show_status(self, text: str) -> None:
        """Replace the status bar, which a presentation hides."""
        if not text:
            self._prompt.hide()
        elif self._is_used:
            self._prompt.show_on(self._window, text)
