"""The caption below the stage, which explains the last event in one sentence.

Its second line shows the check that has decided, or for a few seconds a hint. The caption also names
the section of the Raft paper that describes this behavior.
"""

from PySide6.QtCore import QEvent, QRect, Qt, Signal
from PySide6.QtGui import QFont, QFontMetrics, QKeyEvent, QMouseEvent, QResizeEvent
from PySide6.QtWidgets import QFrame, QLabel, QSizePolicy

from raftviz.core.explain.captions.point import StagePoint
from raftviz.core.explain.decisions.decision_steps import Decision, decider_prefix, decision_at
from raftviz.core.explain.events.outcomes import explained_count, protection_note, silence
from raftviz.core.explain.wordings.waiting_clients import waiting_note
from raftviz.core.session.moves import rests
from raftviz.core.session.news import age_us
from raftviz.core.session.steps import last_step
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import US_PER_MS, US_PER_S
from raftviz.raft.reasons import Explanation, cited_sections
from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.wide_text import SENTENCE_END
from raftviz.ui.base.qt.accessibility import ANNOUNCED
from raftviz.ui.base.qt.announcements import set_spoken_description
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.text_wrap import shortened_to_fit
from raftviz.ui.base.widgets.glossary_label import GlossaryLabel
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.line_breaks import unbroken
from raftviz.ui.stage.caption.decision_line import DecisionLine

_SCALE = 1.3
"""The text size of the sentence, as a factor of the normal text size in the window."""

_STEPS_SCALE = 0.77
"""The text size of the steps, as a factor of the size of the sentence."""

_LINES = 2.5
"""The height of the texts, in lines of the sentence."""

_LEAST_HEIGHT = 64
"""The height in pixels at the normal text size."""

_SIDE, _TOP, _GAP = 16, 4, 14
"""The space in pixels beside the texts, above and below them, and before “Why?”."""

_SMALLER = (1.0, 0.95, 0.9, 0.85, 0.8, 0.75)
"""The text sizes to try if a sentence does not fit, and must not be cut off. 1 is the usual size."""


class _Sentence(GlossaryLabel):
    """A label that shortens a sentence if it fits in none of the text sizes ``factors``."""

    factors: tuple[float, ...] = (1.0,)
    shown_text = ""
    _text = ""
    _factor = 1.0
    """The current text size. 1 is the usual size."""
    _is_fitting = False

    def __init__(self) -> None:
        super().__init__()
        self.setWordWrap(True)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Ignored)
        font = changed_font(self.font(), _SCALE)
        font.setWeight(QFont.Weight.DemiBold)
        self.setFont(font)

    def usual_font(self) -> QFont:
        """Return the font that the label uses if the sentence fits."""
        return changed_font(self.font(), 1 / self._factor)

    def show_text(self, text: str) -> None:
        """Show a text. If it does not fit, even in the smallest size, shorten the text."""
        self._text = text
        self._fit()

    def _fit(self) -> None:
        text, usual = self._text, self.usual_font()
        fitting = (
            factor for factor in self.factors if self._fits(text, changed_font(usual, factor))
        )
        factor = next(fitting, self.factors[-1])
        font = changed_font(usual, factor)
        if factor != self._factor:
            self._is_fitting, self._factor = True, factor
            self.setFont(font)
            self._is_fitting = False
        self.shown_text = shortened_to_fit(text, lambda start: self._fits(start, font), " …")
        self.say(self.shown_text)

    def _fits(self, text: str, font: QFont) -> bool:
        return self._height(text, font, self.width()) <= self.height()

    def _height(self, text: str, font: QFont, width: int) -> int:
        box = QRect(0, 0, width, 10_000)
        return QFontMetrics(font, self).boundingRect(box, Qt.TextFlag.TextWordWrap, text).height()

    def height_in(self, text: str, width: int, room: int) -> int | None:
        """Return the height of a text in the largest size that fits into ``room``, or None."""
        usual = self.usual_font()
        heights = (
            self._height(text, changed_font(usual, factor), width) for factor in self.factors
        )
        return next((height for height in heights if height <= room), None)

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Choose a text size that fits into the label's new size."""
        super().resizeEvent(event)
        self._fit()

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        """If the user has changed the text size, check again which size fits."""
        super().changeEvent(event)
        if event.type() == QEvent.Type.FontChange and not self._is_fitting:
            self._fit()


class Caption(QFrame):
    """Shows one sentence about the last event. The text is red if the event violated a property.

    A click or Enter opens the full explanation. A click on the steps below the sentence opens all steps.
    """

    asked = Signal(bool)
    """Emitted when the user clicks the sentence. The argument says whether a property is violated.
    """
    word_wanted = Signal(str)
    """Emitted with a word of the glossary that the user clicked."""
    point_shown = Signal(object)
    """Emitted with the ``StagePoint`` whose sentence the caption shows."""
    steps_wanted = Signal()
    """Emitted when the user clicks the steps."""

    def __init__(self) -> None:
        super().__init__()
        self.point: StagePoint | None = None
        self._decision: Decision | None = None
        self._told: Moment | None = None
        self._has_caption, self._has_reason = False, True
        self._event_text = self._silence = self._section = ""
        self._is_on_slide = False
        """Whether numbers stay in the line of their words, and a long text loses only whole sentences."""
        self.setObjectName("caption")
        self.setAccessibleName("Why")
        self.setProperty(ANNOUNCED, "true")
        self.setFocusPolicy(Qt.FocusPolicy.TabFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self._sentence = _Sentence()
        self._sentence.word_wanted.connect(self.word_wanted)
        self._why = text_label("Why?", tone="accent", wraps=False)
        self.steps = DecisionLine()
        self.steps.setToolTip("Show the rule and all steps of this decision")
        self.hint = text_label(tone="accent")
        self.hint.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.hint.hide()
        lines = (self._sentence, 1), self.steps, self.hint
        texts = column_layout(None, *lines, margins=0, spacing=0)
        self.age = text_label(tone="muted", wraps=False)
        """Says how old the event is. Its width is fixed, so that the sentence never wraps again for it."""
        # Without a fixed name, the label would send an event to screen readers in each frame.
        self.age.setAccessibleName("Age of the event")
        for label in (self._why, self.age):
            label.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self._links = column_layout(None, None, self._why, self.age, None, margins=0, spacing=0)
        self._links.setAlignment(self.age, Qt.AlignmentFlag.AlignRight)
        row_layout(self, (texts, 1), self._links, margins=(_SIDE, _TOP, _SIDE, _TOP), spacing=_GAP)
        self.steps.hide()
        self._fit()
        self._mark(is_violation=False)

    def _fit(self) -> None:
        """Reserve room for the sentence and the steps, so that the stage above keeps its size."""
        metrics = QFontMetrics(self._sentence.usual_font(), self)
        self.setFixedHeight(max(_LEAST_HEIGHT, round(metrics.lineSpacing() * _LINES) + 2 * _TOP))
        size = self.age.fontMetrics().size(0, "0000 ms ago")
        if size != self.age.minimumSize():
            self.age.setFixedSize(size)
            self.age.setIndent(0)  # This makes the label forget the size hint of its former size.
            self._arrange()

    def hide_link(self) -> None:
        """Hide “Why?”, for a picture in which it cannot be clicked."""
        self._why.hide()

    def set_on_slide(self, *, on_slide: bool) -> None:
        """Set whether the caption has only its sentence, without the line above it, steps and “Why?”."""
        if on_slide != self._is_on_slide:
            self._is_on_slide = on_slide
            set_style_property(self, "plain", on_slide)
            self._name_section(self._section)
            self._say(self._event_text)

    def enlarge(self, times: float) -> None:
        """Multiply the text size by a factor."""
        # Read all fonts first, because a label can inherit the font of the caption.
        fonts = [(widget, widget.font()) for widget in (self, *self.findChildren(QLabel))]
        for widget, font in fonts:
            # The sentence has its own font, which it may have fitted to the caption meanwhile.
            widget.setFont(changed_font(widget.font() if widget is self._sentence else font, times))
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

    def show_point(self, point: StagePoint) -> None:
        """Show the sentence of a point. If it tells an event, offer the reasons of this event."""
        self.point = point
        told, moment = point.headline, point.explained
        self._has_caption = moment is None
        self._has_reason = bool(told.sentence) and not (
            moment and moment.secrecy.hides_explanations
        )
        self._mark(is_violation=told.is_violation)
        self._name_section(told.section)
        self._decision = _decision_at(moment) if moment else None
        if moment and self._decision:
            server = moment.branch[explained_count(moment) - 1].part
            self.steps.prefix = decider_prefix(
                server, told.phrase, moment.naming, has_several_actors=point.has_several_actors
            )
        if self._has_caption:
            self._silence = ""
        self._say(told.sentence)
        self._told = moment if told.sentence else None
        self.point_shown.emit(point)

    @property
    def sentence(self) -> str:
        """The whole sentence about the event, even if the caption has shortened it."""
        return self._event_text

    @property
    def _whole_text(self) -> str:
        return f"{self._event_text} {self._silence}".rstrip()

    @property
    def text_without_room(self) -> str:
        """The whole text about the event if the caption shows only its beginning. Otherwise, an empty text."""
        is_cut = self.isVisible() and self._told and self._sentence.shown_text != self._whole_text
        return self._whole_text if is_cut else ""

    def show_hint(self, text: str) -> None:
        """Show a hint instead of the steps. An empty text removes the hint."""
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
        """Choose again which texts fit into the caption."""
        super().resizeEvent(event)
        self._name_section(self._section)
        self._arrange()

    def show_silence(self, moment: Moment) -> None:
        """After the sentence about the event, say why clients wait, or that heartbeats are missing or block an election."""
        silent = ""
        if not self._has_caption:
            silent = silence(moment) or protection_note(moment) or waiting_note(moment)
        if silent != self._silence:
            self._silence = silent
            self._say(self._event_text)

    def _say(self, text: str) -> None:
        self._event_text = text
        steps = self._decision.line if self._decision is not None and not self._is_on_slide else ""
        set_spoken_description(self, " ".join(filter(None, (text, self._silence, steps))))
        self._arrange()

    def _arrange(self) -> None:
        """Show the sentence and the steps. If there is no room for both, show only the sentence."""
        text = self._whole_text
        offers_rest = self._why.text() and not (self._why.isHidden() or self._has_caption)
        self._sentence.factors = (1.0,) if offers_rest else _SMALLER
        font = changed_font(self._sentence.usual_font(), _STEPS_SCALE)
        area = self.contentsRect().adjusted(_SIDE, _TOP, -_SIDE, -_TOP)
        # A teacher's sentence has no age, and needs the whole width.
        self.age.setHidden(self._is_on_slide and self._has_caption)
        self._links.invalidate()
        width = area.width() - _GAP - self._links.sizeHint().width()
        room = area.height() - QFontMetrics(font, self).height()
        is_wave = self.point is not None and self.point.is_wave
        if is_wave and self._sentence.height_in(text, width, area.height()) is None:
            self._sentence.factors = _SMALLER
        if self._is_on_slide:
            text = unbroken(text)
        if self._is_on_slide or offers_rest:
            ends = [end.start() for end in SENTENCE_END.finditer(text)]
            while ends and self._sentence.height_in(text, width, area.height()) is None:
                text = text[: ends.pop()] + (" …" if offers_rest else "")
        has_steps = self._decision is not None and not self._is_on_slide and self.hint.isHidden()
        if not self.hint.isHidden():
            box, wraps = QRect(0, 0, width, room), Qt.TextFlag.TextWordWrap
            hint = self.hint.fontMetrics().boundingRect(box, wraps, self.hint.text())
            self.hint.setFixedHeight(min(hint.height() + _TOP, room))
        needed = self._sentence.height_in(text, width, room) if has_steps else None
        if needed is None:
            self.steps.hide()
        else:
            self.steps.show_decision(self._decision, font, width, below=(room - needed) // 3)
        # Pictures are taken without an event loop, which would apply the layout.
        if (layout := self.layout()) is not None:
            layout.activate()
        self._sentence.show_text(text)

    def _mark(self, *, is_violation: bool) -> None:
        if self.property("broken") == is_violation:
            return
        key = native_keys("Shift+Q") if is_violation else "Q"
        what = (
            "Show the two events that contradict each other"
            if is_violation
            else "Show the causes and the effects of this event"
        )
        self.setToolTip(f"{what}   {key}")
        set_style_property(self, "broken", is_violation)
        set_style_property(self._sentence, "harm", is_violation)

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Open the explanation after a click."""
        inside = self.rect().contains(event.position().toPoint())
        if event.button() is not Qt.MouseButton.LeftButton or not inside or self._sentence.over:
            return
        if not self._has_reason:
            return
        if self.steps.isVisible() and self.steps.geometry().contains(event.position().toPoint()):
            self.steps_wanted.emit()
        else:
            self.asked.emit(bool(self.property("broken")))

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Open the explanation with Enter."""
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and self._has_reason:
            self.asked.emit(bool(self.property("broken")))
        else:
            super().keyPressEvent(event)


def _age_text(old_us: int) -> str:
    if old_us >= US_PER_S:
        return f"{old_us / US_PER_S:,.1f} s ago"
    return f"{old_us // US_PER_MS} ms ago" if old_us >= US_PER_MS else ""


def _decision_at(moment: Moment) -> Decision | None:
    # Most decisions compare terms.
    if not moment.count or not moment.secrecy.shows_terms or moment.secrecy.hides_cluster:
        return None
    if moment.network.is_whiteboard:
        if rests(moment):
            return None
        moment = last_step(moment)
    return decision_at(moment)


def sections(because: tuple[Explanation, ...]) -> str:
    """Return the sections of the Raft paper that these explanations mention, such as ``"§5.1 · §5.2"``."""
    seen = dict.fromkeys(
        section for reason in because for section in cited_sections(reason.reason.section)
    )
    return " · ".join(seen)
