"""The *Why* panel: explains an event, a message, an entry or a vote, with its causes and effects."""

from collections.abc import Callable
from html import escape

from PySide6.QtCore import QCoreApplication, QEvent, QPoint, Qt, Signal
from PySide6.QtGui import QContextMenuEvent, QMouseEvent
from PySide6.QtWidgets import QToolButton, QWidget

from raftviz.core.explain.causes.causality_index import CausalityIndex, causality_indexes
from raftviz.core.explain.causes.field_causes import event_of_field
from raftviz.core.explain.election_start import is_win, win_of
from raftviz.core.explain.hidden_ideas import shown_page
from raftviz.core.explain.pages.message_page import flight_of
from raftviz.core.explain.pages.navigation import NavigationHistory, breadcrumb_text, subject_at
from raftviz.core.explain.pages.page import MAX_LINKS_SHOWN, ExplanationPage
from raftviz.core.explain.pages.page_builder import build_page
from raftviz.core.explain.pages.repetitions import without_repetitions
from raftviz.core.session.selection import (
    Picked,
    PickedEvent,
    PickedField,
    PickedMessage,
    PickedViolation,
    Subject,
)
from raftviz.core.session.session import Session
from raftviz.core.sim.events import Acted, Woke
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Branch, Moment
from raftviz.core.sim.links.network import Flight
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import push_button, tool_button
from raftviz.ui.base.widgets.indexed_panel import IndexedView
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import PageArea, column_layout, row_layout
from raftviz.ui.panels.why.widgets import Heading, PresentCard, StepList, StepRow, linked_text, say

_MORE_STEPS = 50
"""The number of causes or effects that a click on “and … more” adds to a list.

A partition can have more than 10,000 effects.
"""

_CRUMBS = 4
"""The maximum number of earlier explanations in the navigation path at the top."""

NOTHING_YET = (
    "Nothing has happened yet. Press Space to play, or → to go to the first event. Then click a "
    "server or a message to see what happened to it and why."
)
_LED, _CONTRADICTS = "Causes", "Events that together violate the property"
_LED_BELOW = "Causes of the event below"
_NO_CAUSES = "No earlier event caused this event."
_NO_EFFECTS = "This event has not had any effects yet."
_PLAYING = "Pause the playback to see an explanation."


class WhyView(IndexedView[CausalityIndex]):
    """Explains the selected item or the last event. The user can then open other explanations.

    When the user plays on, performs an action, or goes back to a time before the explained event,
    the panel again explains the selected item or the last event.
    """

    SLICE = 3_000  # finding the causes of an event takes longer than reading it

    highlighted = Signal(object, object)
    """Emitted with the items to highlight in the diagram, and the events to highlight on the
    timeline.
    """

    context_wanted = Signal(int, QPoint)
    """Emitted when the user opens the context menu of an event.

    The arguments are the number of the event, and the position of the menu on the screen.
    """

    likelihood_wanted = Signal(int)
    """Emitted with the event in which a server won an election, to ask how likely this was."""

    def __init__(self, selected: Callable[[], Picked | PickedEvent | None]) -> None:
        super().__init__(causality_indexes)
        self._selected = selected
        self._shown: tuple[object, ...] = ()
        self._most = MAX_LINKS_SHOWN
        self._seen = False
        self._asked: PickedField | None = None
        """The selected value to explain as soon as all events have been read."""
        self.walk = NavigationHistory()
        self.page: ExplanationPage | None = None
        self.answer = Heading()
        self.answer.word_wanted.connect(self.word_wanted)
        self.answer.setContentsMargins(12, 8, 12, 4)
        self._win: int | None = None
        self.how_likely = push_button(
            "How likely was this?",
            lambda: self.likelihood_wanted.emit(self._win),
            tip="Simulate this election many times.",
        )
        self.how_likely.setProperty("small", "true")
        self._offer = QWidget()
        row_layout(self._offer, self.how_likely, None, margins=(12, 0, 0, 0))
        self.role = StepList(_LED, self)
        self.led, self.caused = StepList(_LED, self), StepList("Effects", self)
        self.present = PresentCard(self)
        self._pieces = (self.answer, self._offer, self.role, self.led, self.present, self.caused)
        self._fill()
        self.present.rule_wanted.connect(self.rule_wanted)
        self.present.word_wanted.connect(self.word_wanted)

    def _fill(self) -> None:
        back_key, forward_key = native_keys("Alt+Left"), native_keys("Alt+Right")
        self._back = _button("◀", "Back to the previous explanation", back_key, self.back)
        self._forward = _button("▶", "Forward to the next explanation", forward_key, self.forward)
        self.crumbs = linked_text()
        self.crumbs.setAccessibleName("Previous explanations")
        self.crumbs.linkActivated.connect(lambda place: self._go_to_place(int(place)))
        parts = self._back, self._forward, 6, (self.crumbs, 1)
        top = row_layout(None, *parts, margins=(12, 8, 12, 6))
        self._note = text_label(tone="muted")
        self._note.setContentsMargins(16, 4, 16, 4)
        page = QWidget()
        self._column = column_layout(page, *self._pieces, None, margins=(6, 0, 4, 8), spacing=6)
        self.area = PageArea()
        self.area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.area.setWidget(page)
        column_layout(self, top, self._note, (self.area, 1), margins=0, spacing=0)
        self.setFocusProxy(self.present.button)

    # Show an explanation

    def set_theme(self, theme: Theme) -> None:
        """Do nothing, because the style sheet of the window sets all colors."""

    def look_at(self, thing: object) -> None:
        """Explain an item, such as an event, a message or a log entry."""
        if isinstance(thing, PickedField):
            self._asked = thing
            self._renew()
        elif isinstance(thing, Subject):
            self.walk = self.walk.visit(thing)
            self._renew()
            # If the page already shows this item, ``_renew`` does nothing. So update the highlights
            # here.
            self._update_highlights()

    def _explain_field(self, moment: Moment, causality: CausalityIndex, field: PickedField) -> None:
        """Explain the event that set the selected value. If no event has set it, inform the user."""
        number = event_of_field(causality, moment, field)
        if number is not None:
            self.look_at(PickedEvent(number))
            return
        self.said.emit(
            f"{moment.naming.name(field.owner)}: the selected value has not changed since the start of the simulation."
        )

    def renew(self) -> None:
        """Update the page.

        The window calls this method after a new selection or when playback starts or stops.
        """
        if self._session is not None and self._session.playback.playing:
            self.walk, self._asked = self.walk.go_to(0), None
            self._update_highlights()
        if self._seen:
            self._renew()

    def _renew(self) -> None:
        session = self._session
        if session is not None and session.playback.playing:
            self._current_moment(session)
            self._shown = ()
            for piece in self._pieces:
                piece.hide()
            say(self._note, _PLAYING)
        else:
            super()._renew()

    def _current_moment(self, session: Session) -> Moment:
        before, moment = self._moment, super()._current_moment(session)
        if before and moment.history is before.history and moment.branch is not before.branch:
            shared = moment.branch.shared_with(before.branch)
            self.walk = self.walk.without_missing(lambda subject: _is_before(subject, shared))
        if before and self.page is not None and _is_outdated(self.page.event, before, moment):
            self.walk = self.walk.go_to(0)
        return moment

    def _reset(self) -> None:
        self.walk, self._shown, self._asked = NavigationHistory(), (), None

    def _show_progress(self, text: str) -> None:
        say(self._note, text)

    def _show_moment(self, moment: Moment, causality: CausalityIndex) -> None:
        assert self._session is not None
        asked, self._asked = self._asked, None
        if asked is not None:
            self._explain_field(moment, causality, asked)
        violations = self._session.checker.violations
        subject = self.walk.subject or subject_at(moment, self._selected())
        shown = (
            moment.branch,
            moment.count,
            len(moment.branch),
            subject,
            len(violations),
            moment.secrecy,
        )
        if shown != self._shown:
            if self.page is None or subject != self.page.subject:
                self._most = MAX_LINKS_SHOWN
            self._shown = shown
            page = None if subject is None else build_page(causality, moment, subject, violations)
            self._show_page(page and shown_page(without_repetitions(page), moment))
        elif self._note.text():
            say(self._note, "" if self.page is not None else NOTHING_YET)
        self._show_breadcrumbs(moment)

    def _show_page(self, page: ExplanationPage | None) -> None:
        other = self.page is None or page is None or page.subject != self.page.subject
        self.page = page
        say(self._note, "" if page is not None else NOTHING_YET)
        for piece in self._pieces:
            piece.setVisible(page is not None)
        if page is not None and self._session is not None:
            self.answer.say(str(page.answer))
            self._win = _explained_win(self._session.moment, page.subject)
            self._offer.setVisible(self._win is not None)
            self.role.show_steps(page.role_causes, self._most, "")
            self.role.setVisible(bool(page.role_causes))
            self.led.show_steps(page.causes, self._most, self._text_without_causes(page))
            self.present.show_page(page, here=page.event == self._session.count - 1)
            self.caused.show_steps(page.effects, self._most, _NO_EFFECTS)
            # For a violation, the page shows the two events that contradict each other, and no
            # effects.
            contradicts = isinstance(page.subject, PickedViolation)
            led = _LED_BELOW if page.role_causes else _LED
            say(self.led.caption, _CONTRADICTS if contradicts else led)
            self.caused.setVisible(not contradicts)
        # Update the layout now. Otherwise, the page would visibly jump.
        self._column.activate()
        QCoreApplication.sendEvent(self.area, QEvent(QEvent.Type.LayoutRequest))
        if other:
            self._bring_into_view()
        self._update_highlights()

    def _text_without_causes(self, page: ExplanationPage) -> str:
        """Return the text that replaces the list of causes if the explained item has no causes."""
        session = self._session
        if session is None or not isinstance(page.subject, PickedEvent):
            return _NO_CAUSES
        event = session.branch[page.subject.number].event
        if isinstance(event, Acted):
            return "You or a scenario performed this action, so no earlier event caused it."
        if isinstance(event, Woke):
            return "The client sends requests at regular intervals."
        return _NO_CAUSES

    def _bring_into_view(self) -> None:
        """Scroll to the answer at the top, or to the explained item if the page has no answer."""
        bar, card = self.area.verticalScrollBar(), self.present.geometry()
        has_answer = self.page is not None and self.page.answer
        middle = card.center().y() - self.area.viewport().height() // 2
        bar.setValue(0 if has_answer else min(middle, card.top()))  # its title must be visible

    def show_more(self) -> None:
        """Show more causes and effects."""
        self._most += _MORE_STEPS
        self._shown = ()
        self._renew()

    def _update_highlights(self) -> None:
        if self._seen and self.walk.place > 0 and self.page is not None:
            self.highlighted.emit(self.page.highlighted, self.page.events[: MAX_LINKS_SHOWN * 2])
        else:
            self.highlighted.emit(frozenset(), ())

    # Show the history of explanations

    def _show_breadcrumbs(self, moment: Moment) -> None:
        self._back.setEnabled(self.walk.can_go_back)
        self._forward.setEnabled(self.walk.can_go_forward)
        first = max(1, self.walk.place - _CRUMBS + 1)
        places = [(0, "Current")] + [
            (place, breadcrumb_text(subject, _flight(moment.branch, subject), naming=moment.naming))
            for place, subject in enumerate(self.walk.steps, 1)
            if first <= place <= self.walk.place
        ]
        words = [
            f"<b>{escape(text)}</b>"
            if place == self.walk.place
            else f'<a href="{place}">{escape(text)}</a>'
            for place, text in places
        ]
        if first > 1:
            words.insert(1, "…")
        self.crumbs.show_html(" › ".join(words))

    def walk_to(self, subject: object) -> None:
        """Explain another item. The displayed time does not change."""
        if isinstance(subject, Subject):
            seen = self.page.subject if self.page is not None else None
            self._take(self.walk.visit(subject, seen))

    def back(self) -> None:
        """Show the previous explanation."""
        self._go_to_place(self.walk.place - 1)

    def forward(self) -> None:
        """Show the next explanation."""
        self._go_to_place(self.walk.place + 1)

    def now(self) -> None:
        """Go back to the explanation of the selected item, or of the last event.

        With the button *Forward*, the user can return to the explanations that were open before.
        """
        self._go_to_place(0)

    def _go_to_place(self, place: int) -> None:
        self._take(self.walk.go_to(place))

    def _take(self, walk: NavigationHistory) -> None:
        focus: QWidget | None = self.window().focusWidget()
        within = focus is not None and self.isAncestorOf(focus)
        self.walk = walk
        self._renew()
        self._update_highlights()
        if within:
            self.present.button.setFocus()

    def up(self) -> None:
        """Open the explanation of the selected cause, or of the first cause."""
        self._walk_along(self.role if self.role.isVisible() else self.led)

    def down(self) -> None:
        """Open the explanation of the selected effect, or of the first effect."""
        self._walk_along(self.caused)

    def _walk_along(self, steps: StepList) -> None:
        rows = steps.seen()
        chosen = next((row for row in rows if row.hasFocus()), rows[0] if rows else None)
        if chosen is not None:
            chosen.walk()

    def go_there(self) -> None:
        """Show the cluster right after the explained event."""
        if self.page is not None and self.page.event is not None:
            # When the time changes, the panel usually explains the selected item or the last event.
            # Add the current explanation to the history, so that the panel continues to show it.
            self.walk = self.walk.visit(self.page.subject)
            self.event_wanted.emit(self.page.event)

    # Handle mouse and keyboard input

    def move_from(self, widget: QWidget, step: int) -> None:
        """Move the focus to the next row, or to the previous row if ``step`` is -1."""
        before = [*self.role.seen(), *self.led.seen()]
        places: list[QWidget] = [*before, self.present.button, *self.caused.seen()]
        at = places.index(widget) + step if widget in places else 0
        if 0 <= at < len(places):
            places[at].setFocus()
            self.area.ensureWidgetVisible(places[at])

    @guarded
    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Go to the explained event.

        If the user double-clicks a cause or an effect, the first click has already opened the
        explanation of this cause or effect. The second click then goes to this event.
        """
        if event.button() is Qt.MouseButton.LeftButton:
            self.go_there()

    @guarded
    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Open the context menu of the event under the mouse pointer, or of the explained event."""
        keys = event.reason() is QContextMenuEvent.Reason.Keyboard
        widget = self.focusWidget() if keys else self.childAt(event.pos())
        where = event.globalPos()
        if keys and widget is not None:
            where = widget.mapToGlobal(widget.rect().center())
        while widget is not None and widget is not self and not isinstance(widget, StepRow):
            widget = widget.parentWidget()
        number = self.page.event if self.page is not None else None
        if isinstance(widget, StepRow):
            number = _event_of(widget.step.target)
        if number is not None:
            self.context_wanted.emit(number, where)

    def show_seen(self, *, seen: bool) -> None:
        """While the panel is visible, highlight the explained items in the cluster diagram."""
        super().show_seen(seen=seen)
        self._seen = seen
        self._update_highlights()


def _is_outdated(event: int | None, before: Moment, moment: Moment) -> bool:
    """Return whether a change of the displayed time makes the explanation of an event outdated.

    This is the case after an action, or if the event has not happened yet at the new time.
    """
    if event is None or event == moment.count - 1:
        return False
    if moment.count < before.count:
        return event >= moment.count
    last = moment.last
    return moment.count > before.count and last is not None and isinstance(last.event, Acted)


def _explained_win(moment: Moment, subject: Subject) -> int | None:
    """If a page is about a leader or its election, return the event in which this leader won."""
    if not isinstance(subject, PickedEvent) or moment.history.is_recording:
        return None
    if is_win(moment.branch[subject.number]):
        return subject.number
    return win_of(moment, subject.server) if subject.server else None


def _event_of(subject: Subject | None) -> int | None:
    """Return the number of an event. For a message, return the number of the event that sent it."""
    match subject:
        case PickedEvent(number=number):
            return number
        case PickedMessage(flight_id=flight):
            return flight // FLIGHTS_PER_EVENT
    return None


def _is_before(subject: Subject, count: int) -> bool:
    """Return whether the first ``count`` events contain the start of an item, such as a message."""
    event = _event_of(subject)
    return not isinstance(subject, PickedViolation) and (event is None or event < count)


def _flight(branch: Branch, subject: Subject) -> Flight | None:
    return flight_of(branch, subject.flight_id) if isinstance(subject, PickedMessage) else None


def _button(text: str, name: str, key: str, run: Callable[[], None]) -> QToolButton:
    button = tool_button(text, tip=f"{name}   {key}", name=name)
    button.clicked.connect(run)
    return button
