"""The parts of the *Why* panel: the explained item, and lists of its causes and effects."""

from collections.abc import Iterable
from html import escape
from typing import Protocol

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent
from PySide6.QtWidgets import QFrame, QLabel, QPushButton, QWidget

from raftviz.core.explain.pages.page import ExplanationPage, PageLink, ReasonText
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.glossary_label import SCHEME, with_words, word_of, word_tip
from raftviz.ui.base.widgets.labels import LinkLabel, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout


class Explainer(Protocol):
    """The panel that contains these widgets. They call it after clicks and keys."""

    def walk_to(self, subject: object) -> None:
        """Explain another item."""

    def go_there(self) -> None:
        """Show the cluster right after the explained event."""

    def move_from(self, widget: QWidget, step: int) -> None:
        """Move the focus to the next row, or to the previous row if ``step`` is -1."""

    def show_more(self) -> None:
        """Show more causes and effects."""


def linked_text() -> LinkLabel:
    """Return a label for several lines of text with links."""
    label = LinkLabel()
    _allow_links(label)
    return label


def _allow_links(label: QLabel) -> None:
    label.setWordWrap(True)
    label.setMinimumWidth(1)
    label.setTextInteractionFlags(
        Qt.TextInteractionFlag.LinksAccessibleByMouse
        | Qt.TextInteractionFlag.LinksAccessibleByKeyboard
    )


class Heading(LinkLabel):
    """A bold text whose technical terms are links to the glossary."""

    word_wanted = Signal(str)
    """Emitted with a word to look up in the glossary."""

    def __init__(self) -> None:
        super().__init__()
        _allow_links(self)
        self.setFont(changed_font(self.font(), 1.1, bold=True))
        self.linkActivated.connect(lambda link: self.word_wanted.emit(word_of(link)))
        self.linkHovered.connect(lambda link: self.setToolTip(word_tip(link)))

    def say(self, text: str) -> None:
        """Show a text. If the text is empty, hide the label."""
        self.show_html(with_words(text))
        self.setAccessibleName(text)
        self.setVisible(bool(text))


def _plain_text(*, tone: str = "", scale: float = 1.0) -> QLabel:
    """Return a label for several lines of text. A long word in a log line does not widen the panel."""
    label = text_label(tone=tone, scale=scale)
    label.setMinimumWidth(1)
    return label


def arrow_step(event: QKeyEvent) -> int:
    """Return -1 for the Up key, 1 for the Down key, and 0 for all other keys."""
    return {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1}.get(Qt.Key(event.key()), 0)


def say(label: QLabel, text: str) -> None:
    """Show a text in a label. If the text is empty, hide the label."""
    label.setText(text)
    label.setVisible(bool(text))


class StepRow(QFrame):
    """A row with a cause or an effect.

    A click or Enter explains the event of the row. A double-click also goes to this event.
    """

    def __init__(self, panel: Explainer) -> None:
        super().__init__()
        self._panel = panel
        self.step = PageLink("")
        self._pressed = False
        self.setProperty("step", "true")
        self._words, self._about = _plain_text(), _plain_text(tone="muted", scale=0.92)
        column_layout(self, self._words, self._about, margins=(10, 3, 6, 3), spacing=1)

    def show_step(self, step: PageLink) -> None:
        """Show a cause or an effect in this row."""
        self.step = step
        say(self._words, str(step.words))
        say(self._about, str(step.about))
        leads = step.target is not None
        self.setAccessibleName(f"{step.words}. {step.about}" if step.about else str(step.words))
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus if leads else Qt.FocusPolicy.NoFocus)
        self.setProperty("leads", "true" if leads else "false")
        shape = Qt.CursorShape.PointingHandCursor if leads else Qt.CursorShape.ArrowCursor
        self.setCursor(shape)
        self.setToolTip(
            "Click: explain this event · Double-click: go to this event" if leads else ""
        )

    def walk(self) -> None:
        """Explain the event of this row."""
        if self.step.target is not None:
            self._panel.walk_to(self.step.target)

    @guarded
    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Remember that the user pressed the left button on this row."""
        self._pressed = event.button() is Qt.MouseButton.LeftButton

    @guarded
    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Explain the event after a click."""
        if self._pressed and self.rect().contains(event.position().toPoint()):
            self._pressed = False
            self.walk()

    @guarded
    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Go to the event of this row.

        The first click of the double-click has already opened the explanation of this event.
        """
        if event.button() is Qt.MouseButton.LeftButton:
            self._panel.go_there()

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Explain the event if the user presses Enter.

        Up and Down move the focus to another row.
        """
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.walk()
        elif step := arrow_step(event):
            self._panel.move_from(self, step)
        else:
            super().keyPressEvent(event)


class _GoButton(QPushButton):
    """The button that goes to the explained event. The keys Up and Down select another row."""

    def __init__(self, text: str, panel: Explainer) -> None:
        super().__init__(text)
        self._panel = panel

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """If the user presses Up or Down, move the focus to a cause or an effect."""
        if step := arrow_step(event):
            self._panel.move_from(self, step)
        else:
            super().keyPressEvent(event)


class PresentCard(QFrame):
    """Shows the explained item, and the reasons with the sections of the Raft paper."""

    rule_wanted = Signal(str)
    """Emitted with the id of a rule to show in the rule book."""
    word_wanted = Signal(str)
    """Emitted with a word to look up in the glossary."""

    def __init__(self, panel: Explainer) -> None:
        super().__init__()
        self._panel = panel
        self.setObjectName("present")
        self.title = Heading()
        self.title.word_wanted.connect(self.word_wanted)
        self._about = _plain_text(tone="muted")
        self.button = _GoButton("Go to this event", panel)
        self.button.setToolTip(native_keys("Show the cluster right after this event   Ctrl+Return"))
        self.button.clicked.connect(panel.go_there)
        self._told = column_layout(spacing=4)
        self._sentences: list[LinkLabel] = []
        button = self.button, 0, Qt.AlignmentFlag.AlignLeft
        items = self.title, self._about, 4, self._told, 4, button
        column_layout(self, *items, margins=(12, 10, 12, 10), spacing=4)

    def show_page(self, page: ExplanationPage, *, here: bool) -> None:
        """Show an explanation.

        If the cluster diagram already shows the time right after the explained event, ``here`` is
        True.
        """
        self.title.say(str(page.title))
        say(self._about, str(page.about))
        self._show_told(page.reasons)
        self.button.setVisible(page.event is not None)
        self.button.setText("This is the current event" if here else "Go to this event")
        set_style_property(self, "broken", page.has_violation)
        self.setAccessibleName(str(page.title))
        self.setAccessibleDescription(" ".join(str(told.sentence) for told in page.reasons))

    def _show_told(self, told: Iterable[ReasonText]) -> None:
        shown = list(told)
        while len(self._sentences) < len(shown):
            sentence = linked_text()
            sentence.linkActivated.connect(self._follow)
            sentence.linkHovered.connect(lambda link, s=sentence: s.setToolTip(word_tip(link)))
            self._told.addWidget(sentence)
            self._sentences.append(sentence)
        for at, sentence in enumerate(self._sentences):
            if at < len(shown):
                sentence.show_html(_html(shown[at]))
            sentence.setVisible(at < len(shown))

    def _follow(self, link: str) -> None:
        """Open the rule or the glossary entry to which a link leads."""
        if link.startswith(SCHEME):
            self.word_wanted.emit(word_of(link))
        else:
            self.rule_wanted.emit(link)

    @guarded
    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Go to the explained event."""
        if event.button() is Qt.MouseButton.LeftButton:
            self._panel.go_there()


def _html(told: ReasonText) -> str:
    """Return a reason as HTML, with links to the glossary and to the rule book."""
    words = [escape(section) for section in told.sections]
    if told.rule:
        words = [f'<a href="{escape(told.rule)}">{section}</a>' for section in words]
    sentence = with_words(str(told.sentence)) or "See"
    return f"{sentence}&nbsp; {' · '.join(words)}" if words else sentence


class StepList(QWidget):
    """A list of causes or effects, with a title."""

    def __init__(self, caption: str, panel: Explainer) -> None:
        super().__init__()
        self._panel = panel
        self.rows: list[StepRow] = []
        self.caption = text_label(caption, tone="accent")
        self.caption.setContentsMargins(12, 4, 12, 2)
        self._none = text_label(tone="muted")
        self._none.setContentsMargins(12, 4, 12, 4)
        self._body = column_layout(spacing=0)
        self.more = QPushButton()
        self.more.setFlat(True)
        self.more.clicked.connect(panel.show_more)
        foot = row_layout(None, self.more, None, margins=(12, 2, 12, 2))
        column_layout(self, self.caption, self._none, self._body, foot, margins=0, spacing=0)

    def show_steps(self, steps: tuple[PageLink, ...], most: int, nothing: str) -> None:
        """Show at most ``most`` rows, and the number of hidden rows.

        If there are no rows, show the text ``nothing``.
        """
        shown = steps[:most]
        while len(self.rows) < len(shown):
            row = StepRow(self._panel)
            self._body.addWidget(row)
            self.rows.append(row)
        for at, row in enumerate(self.rows):
            if at < len(shown):
                row.show_step(shown[at])
            row.setVisible(at < len(shown))
        say(self._none, "" if shown else nothing)
        self.more.setVisible(len(steps) > len(shown))
        self.more.setText(f"and {len(steps) - len(shown):,} more")

    def seen(self) -> list[StepRow]:
        """Return the visible rows that the user can open, because they belong to an event."""
        return [row for row in self.rows if not row.isHidden() and row.step.target is not None]
