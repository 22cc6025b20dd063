"""The widget that shows the caption below the stage. It explains the last event in a headline and a quiet line.

The quiet line has the check that has decided and the other sentences, or for a few seconds a hint.
The widget also names the section of the Raft paper that describes this behavior.
"""

from PySide6.QtCore import QEvent, QRect, Qt, Signal
from PySide6.QtGui import QFont, QFontMetrics, QKeyEvent, QMouseEvent, QResizeEvent
from PySide6.QtWidgets import QFrame, QLabel

from raftviz.core.explain.captions.caption import Caption
from raftviz.core.explain.event_words.clauses import as_sentence
from raftviz.core.explain.events.outcomes import protection_note, silence
from raftviz.core.explain.pages.waiting_clients import waiting_note
from raftviz.core.explain.rule_checks.decision_steps import Decision, decider_prefix, decision_at
from raftviz.core.session.moves import rests
from raftviz.core.session.significance import age_us
from raftviz.core.session.steps import last_step
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import US_PER_MS, US_PER_S
from raftviz.raft.reasons import Reason
from raftviz.raft.sentences import NOTHING_SAID, as_phrase, split_reason
from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.wide_text import SENTENCE_END
from raftviz.ui.base.qt.accessibility import ANNOUNCED
from raftviz.ui.base.qt.announcements import set_spoken_description
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.sizes import CAPTION_PX, DETAIL_PX
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.text_wrap import shortened_to_fit
from raftviz.ui.base.widgets.glossary_label import GlossaryLabel
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.line_breaks import unbroken
from raftviz.ui.stage.caption.decision_line import DecisionLine

_SCALE, _SLIDE_SCALE = CAPTION_PX / DETAIL_PX, 1.3
"""The text size of the headline, as a factor of that of the quiet line. On a slide, all text is large."""

_LEAST_HEIGHT = 64
"""The height in pixels at the normal text size."""

_SIDE, _TOP, _GAP = 8, 3, 14
"""The space in pixels beside the texts, above them, and between them."""

_SMALLER = (1.0, 0.95, 0.9, 0.85, 0.8, 0.75, 0.7, 0.65, 0.6)
"""The text sizes to try for a headline that would be cut off. 1 is the usual size."""

_SMALLEST_OF_EVENT, _SMALLEST_OF_AUTHOR = 1.24, 0.95
"""The least text size of a headline, as a factor of that of the quiet line."""


def _height(label: QLabel, text: str, width: int) -> int:
    box = QRect(0, 0, max(width, 1), 10_000)
    return label.fontMetrics().boundingRect(box, Qt.TextFlag.TextWordWrap, text).height()


def _fits(label: QLabel, text: str, box: QRect) -> bool:
    return box.isValid() and _height(label, text, box.width()) <= box.height()


class CaptionWidget(QFrame):
    """Tells the last event. The text is red if the event violated a property.

    A click or Enter opens the full explanation. A click on the steps below the headline opens the trace.
    """

    asked = Signal()
    """Emitted when the user clicks the sentence."""
    word_wanted = Signal(str)
    """Emitted with a word of the glossary that the user clicked."""
    caption_shown = Signal(object)
    """Emitted with the ``Caption`` whose sentence the widget shows."""
    steps_wanted = Signal()
    """Emitted when the user clicks the steps."""
    omitted_changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.caption: Caption | None = None
        self.omitted: list[str] = []
        """The sentences for which the widget has no room."""
        self._decision: Decision | None = None
        self._told: Moment | None = None
        self._has_given_caption, self._has_reason = False, True
        self.sentence = ""
        """The whole text about the event, even if the widget has shortened it."""
        self._lines = NOTHING_SAID, NOTHING_SAID
        self._silence = self._section = ""
        self._is_on_slide = False
        self._lent_height = 0
        self._arranged_font: QFont | None = None
        self.setObjectName("caption")
        self.setAccessibleName("Why")
        self.setProperty(ANNOUNCED, "true")
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.headline, self.rest = GlossaryLabel(), GlossaryLabel()
        for words in (self.headline, self.rest):
            words.setWordWrap(True)
            words.word_wanted.connect(self.word_wanted)
        self._why = text_label("Why?", tone="accent", wraps=False)
        self.steps = DecisionLine()
        self.steps.setToolTip("Show the lines of Figure 2 that just ran")
        self.hint = text_label(tone="accent")
        for part in (self.headline, self.rest, self.steps, self.hint):
            part.setParent(self)
        self.hint.hide()
        self.age = text_label(tone="muted", wraps=False)
        """Says how old the event is. Its width is fixed, so that the sentence never wraps again for it."""
        # Without a fixed name, the label would send an event to screen readers in each frame.
        self.age.setAccessibleName("Time since the event")
        for label in (self._why, self.age):
            label.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self._links = column_layout(None, None, self._why, self.age, None, margins=0, spacing=0)
        self._links.setAlignment(self.age, Qt.AlignmentFlag.AlignRight)
        row_layout(self, None, self._links, margins=(_SIDE, _TOP, _SIDE, _TOP))
        self._fit()
        self._mark(is_violation=False)

    @property
    def _scale(self) -> float:
        return _SLIDE_SCALE if self._is_on_slide else _SCALE

    def headline_font(self, factor: float = 1.0) -> QFont:
        """Return the font of the headline, with a factor for its size."""
        font = changed_font(self.rest.font(), self._scale * factor)
        font.setWeight(QFont.Weight.DemiBold)
        return font

    def _fit(self) -> None:
        """Reserve two lines for the headline and a quiet one, so that the stage above keeps its size."""
        headline = QFontMetrics(self.headline_font(), self).size(0, "two\nlines").height()
        needed = headline + self.rest.fontMetrics().size(0, "one line").height() + _TOP
        self.setFixedHeight(max(_LEAST_HEIGHT, needed) - self._lent_height)
        size = self.age.fontMetrics().size(0, "0000 ms ago")
        if size != self.age.minimumSize() or self.rest.font() != self._arranged_font:
            self.age.setFixedSize(size)
            self.age.setIndent(0)  # This makes the label forget the size hint of its former size.
            self._arrange()

    def lend_height(self, height: int) -> None:
        """Leave this height to a widget below that has grown, so that the first line keeps its place."""
        if height != self._lent_height:
            self._lent_height = height
            self._fit()

    def hide_link(self) -> None:
        """Hide “Why?”, for a picture in which it cannot be clicked."""
        self._why.hide()

    def set_on_slide(self, *, on_slide: bool) -> None:
        """Set whether the widget has only its sentences, without steps and “Why?”."""
        if on_slide != self._is_on_slide:
            self._is_on_slide = on_slide
            self._fit()
            self._name_section(self._section)
            self._say()

    def enlarge(self, times: float) -> None:
        """Multiply the text size by a factor."""
        # Read all fonts first, because a label can inherit the font of the widget.
        fonts = [(widget, widget.font()) for widget in (self, *self.findChildren(QLabel))]
        for widget, font in fonts:
            widget.setFont(changed_font(font, times))
        self._fit()
        self._name_section(self._section)
        self._arrange()

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        """Adapt the height of the widget when its font changes."""
        super().changeEvent(event)
        if event.type() is QEvent.Type.FontChange:
            self._fit()

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Adapt the height of the widget when the font of the sentence changes."""
        if event.type() == QEvent.Type.LayoutRequest:
            self._fit()
        return super().event(event)

    def show_caption(self, caption: Caption) -> None:
        """Show the sentence of a caption. If it tells an event, offer the reasons of this event."""
        self.caption = caption
        told, moment = caption.headline, caption.explained
        self._has_given_caption = moment is None
        self._has_reason = bool(told.sentence) and not (
            caption.is_summary or (moment and moment.secrecy.hides_explanations)
        )
        self._mark(is_violation=told.is_violation)
        self._name_section(told.section)
        self._decision = _decision_at(moment, told.reason) if moment else None
        if moment and self._decision and (event := caption.event) is not None:
            server = moment.branch[event].part
            self.steps.prefix = decider_prefix(server, told.phrase, moment.naming)
        if self._has_given_caption:
            self._silence = ""
        self.sentence, self._lines = told.sentence, told.lines
        self._told = caption.newest if told.sentence else None
        self._say()
        self.caption_shown.emit(caption)

    @property
    def text_without_room(self) -> str:
        """The whole text about the event if the widget shows only its beginning. Otherwise, an empty text."""
        is_cut = self.isVisible() and self._told and self.omitted
        return f"{self.sentence} {self._silence}".rstrip() if is_cut else ""

    def show_hint(self, text: str) -> None:
        """Show a hint instead of the quiet line. An empty text removes the hint."""
        self.hint.setText(text)
        self.hint.setVisible(bool(text))
        self._arrange()

    def show_time(self, shown: Moment) -> None:
        """Say how long before the displayed time the event of the sentence has happened."""
        self.age.setText(_age_text(age_us(self._told, shown) if self._told else 0))

    def _name_section(self, section: str) -> None:
        """Name the section of the paper, unless it needs more than a third of the width."""
        self._section, text = section, f"Why? {section}".rstrip()
        fits = self._why.fontMetrics().horizontalAdvance(text) <= self.width() / 3
        label = text if fits else "Why?"
        self._why.setText(label if self._has_reason and not self._is_on_slide else "")

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Choose again which texts fit into the widget."""
        super().resizeEvent(event)
        self._name_section(self._section)
        self._arrange()

    def show_silence(self, moment: Moment) -> None:
        """After the sentence about the event, say why clients wait, or that heartbeats are missing or block an election."""
        silent = ""
        if not self._has_given_caption:
            silent = silence(moment) or protection_note(moment) or waiting_note(moment)
        if silent != self._silence:
            self._silence = silent
            self._say()

    def _say(self) -> None:
        steps = self._decision.line if self._decision is not None and not self._is_on_slide else ""
        set_spoken_description(self, " ".join(filter(None, (self.sentence, self._silence, steps))))
        self._arrange()

    def _arrange(self) -> None:
        """Place the headline, and below it the hint or as much of the quiet line as fits."""
        self._arranged_font = self.rest.font()
        # A teacher's sentence has no age, and needs the whole width.
        self.age.setHidden(self._is_on_slide and self._has_given_caption)
        self._links.invalidate()
        # Pictures are taken without an event loop, which would apply the layout.
        if (layout := self.layout()) is not None:
            layout.activate()
        right = _SIDE + _GAP + self._links.sizeHint().width()
        area = self.rect().adjusted(_SIDE, _TOP, -right, 0)
        first, *others = self._sentences(area.width())
        is_whole = self._place_headline(first, area)
        area.setTop(self.headline.geometry().bottom() + 1)
        hint_height = min(area.height(), _height(self.hint, self.hint.text(), area.width()))
        self.hint.setGeometry(area.x(), area.y(), area.width(), hint_height)
        count = self._place_quiet_line(others, area if self.hint.isHidden() else QRect())
        parts = [
            part
            for part in (self.headline, self.steps, self.rest, self.hint)
            if not part.isHidden()
        ]
        spare = area.bottom() - max(part.geometry().bottom() for part in parts)
        # The headline keeps its place when a quiet line comes or goes.
        half_line = QFontMetrics(self.headline_font(), self).height() // 2
        shift = min(spare, half_line // 2) if self._is_on_slide else min(spare, half_line)
        for part in parts:
            part.move(part.x(), part.y() + shift)
        omitted = others[count:] if is_whole else [first, *others[count:]]
        if omitted != self.omitted:
            self.omitted = omitted
            self.omitted_changed.emit()

    def _sentences(self, width: int) -> list[str]:
        """Return the headline and the other sentences. The headline keeps its reason if both fit into one line."""
        (first, others), reason = self._lines, NOTHING_SAID
        if QFontMetrics(self.headline_font(), self).horizontalAdvance(str(first)) > width:
            first, reason = split_reason(first)
        texts = as_sentence(reason), *others.items, self._silence
        return [str(first), *(str(text) for text in texts if text)]

    def _place_headline(self, first: str, area: QRect) -> bool:
        """Show the headline at the top of an area, and return whether it is whole."""
        label = self.headline
        text = whole = unbroken(first) if self._is_on_slide else first
        if not self.hint.isHidden():
            hint = _height(self.hint, self.hint.text(), area.width())
            area = area.adjusted(0, 0, 0, -min(hint, 2 * self.hint.fontMetrics().height()))
        is_by_author = (
            self._has_given_caption and self.caption and self.caption.phrase == as_phrase(first)
        )
        least = _SMALLEST_OF_AUTHOR if is_by_author else _SMALLEST_OF_EVENT
        for factor in (factor for factor in _SMALLER if factor * self._scale >= least):
            label.setFont(self.headline_font(factor))
            if _fits(label, text, area):
                break
        ends = [end.start() for end in SENTENCE_END.finditer(text)] if is_by_author else []
        while ends and self._is_on_slide and not _fits(label, text, area):
            text = text[: ends.pop()]
        label.say(shortened_to_fit(text, lambda start: _fits(label, start, area), " …"))
        label.setGeometry(
            area.x(), area.y(), area.width(), _height(label, label.words, area.width())
        )
        return label.words == whole

    def _place_quiet_line(self, sentences: list[str], area: QRect) -> int:
        """Show the steps, and whole sentences below or beside them. Return the number of these sentences."""
        steps, caption = self.steps, self.caption
        has_steps = not self._is_on_slide and area.height() >= self.rest.fontMetrics().height()
        steps.show_decision(self._decision if has_steps else None, self.rest.font(), area.width())
        steps.move(area.topLeft())
        boxes = [
            area.adjusted(0, steps.height(), 0, 0),
            area.adjusted(steps.width() + _GAP, 0, 0, 0),
        ]
        if steps.isHidden():
            boxes = [area]
        elif caption and (
            not caption.wave or caption.headline.violation or caption.headline.argument
        ):
            boxes.append(area)  # An explanation is more important than the steps.
        offers_rest = self._why.text() and not (self._why.isHidden() or self._has_given_caption)
        for count in range(len(sentences), 0, -1):
            text = " ".join(sentences[:count]) + (" …" if offers_rest and sentences[count:] else "")
            text = unbroken(text) if self._is_on_slide else text
            if box := next((box for box in boxes if _fits(self.rest, text, box)), None):
                steps.setHidden(box is area)
                self.rest.say(text)
                self.rest.setGeometry(
                    box.x(), box.y(), box.width(), _height(self.rest, text, box.width())
                )
                self.rest.show()
                return count
        self.rest.say("")
        self.rest.hide()
        return 0

    def _mark(self, *, is_violation: bool) -> None:
        if self.property("broken") == is_violation:
            return
        key = native_keys("Shift+Q") if is_violation else "Q"
        what = (
            "Show the two events that contradict each other"
            if is_violation
            else "Show this event's causes and effects"
        )
        self.setToolTip(f"{what}   {key}")
        set_style_property(self, "broken", is_violation)
        for label in (self.headline, self.rest):
            set_style_property(label, "harm", is_violation)

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Open the explanation after a click."""
        inside = self.rect().contains(event.position().toPoint())
        if event.button() is not Qt.MouseButton.LeftButton or not inside:
            return
        if not self._has_reason or self.headline.over or self.rest.over:
            return
        if self.steps.isVisible() and self.steps.geometry().contains(event.position().toPoint()):
            self.steps_wanted.emit()
        else:
            self.asked.emit()

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Open the explanation with Enter."""
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and self._has_reason:
            self.asked.emit()
        else:
            super().keyPressEvent(event)


def _age_text(old_us: int) -> str:
    if old_us >= US_PER_S:
        return f"{old_us / US_PER_S:,.1f} s ago"
    return f"{old_us // US_PER_MS} ms ago" if old_us >= US_PER_MS else ""


def _decision_at(moment: Moment, reason: Reason | None) -> Decision | None:
    # Most decisions compare terms.
    if not moment.count or not moment.secrecy.shows_terms or moment.secrecy.hides_cluster:
        return None
    if moment.network.is_whiteboard:
        if rests(moment):
            return None
        moment = last_step(moment)
    return decision_at(moment, reason)
