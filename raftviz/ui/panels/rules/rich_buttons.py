"""Buttons that show wrapped HTML. They paint it themselves, because a label in each would double the widgets."""

import re
from collections.abc import Callable
from html import escape
from math import ceil

from PySide6.QtCore import QPoint, QPointF, QRectF, QSize, Qt
from PySide6.QtGui import (
    QColor,
    QFont,
    QFontMetrics,
    QKeyEvent,
    QPainter,
    QPaintEvent,
    QPen,
    QTextDocument,
)
from PySide6.QtWidgets import QAbstractButton, QRadioButton, QSizePolicy, QWidget

from raftviz.core.reference.rulebook import Rule
from raftviz.core.reference.rulebook.rule import ADDED_MARK
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import CODE_POINTS, changed_font, mono_font
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.base.widgets.labels import READING_SCALE

CHANGED = "changed"

_SIDE_PX, _LEAST_PX = 8, 40
MARKER = "#FFC400"
"""The color of a highlighter pen."""

_STEPS: dict[int, int] = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1}
_OPENS = Qt.Key.Key_Space, Qt.Key.Key_Return, Qt.Key.Key_Enter
LINE_KEYS = (*_STEPS, *_OPENS)
"""The keys that these buttons need while they have the focus."""


def with_identifiers(text: str) -> str:
    """Return a text as HTML, in which the words between backticks look like code."""
    return re.sub(r"`([^`]*)`", r"<code>\1</code>", escape(text))


class _WrappedHtml:
    """The text of a button, after a gutter. ``write`` returns its HTML."""

    def __init__(self, button: QAbstractButton, write: Callable[[], str], padding_px: int) -> None:
        self._button, self._write, self._padding_px = button, write, padding_px
        self._document = QTextDocument(button, documentMargin=0, undoRedoEnabled=False)
        self._written_in: QFont | None = None
        self._heights: dict[int, int] = {}
        """The height for each width, because Qt asks for it many times."""
        policy = QSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)
        button.setSizePolicy(policy)
        button.setCursor(Qt.CursorShape.PointingHandCursor)
        button.setAttribute(Qt.WidgetAttribute.WA_Hover)

    @property
    def font(self) -> QFont:
        return changed_font(self._button.font(), READING_SCALE)

    @property
    def gutter(self) -> QRectF:
        """The room before the first line."""
        height = QFontMetrics(self.font).height()
        return QRectF(_SIDE_PX, self._padding_px, round(1.2 * height), height)

    def rewrite(self) -> None:
        """Ask for the HTML again before it's next needed."""
        self._written_in = None
        self._button.updateGeometry()
        self._button.update()

    def _read(self, theme: Theme) -> None:
        if self._written_in == self._button.font():
            return
        self._written_in, self._heights = self._button.font(), {}
        code = mono_font(CODE_POINTS * READING_SCALE)
        self._document.setDefaultFont(self.font)
        self._document.setDefaultStyleSheet(
            f"p, td {{ color: {theme.text} }} p {{ margin: 2px 0 0 0 }} .first {{ margin-top: 0 }}"
            f"code {{ font-family: '{code.family()}'; font-size: {code.pointSizeF()}pt }}"
            f".muted {{ color: {theme.muted} }} .accent {{ color: {theme.accent} }}"
            f".good {{ color: {theme.good} }} .broken {{ color: {theme.broken} }}"
        )
        self._document.setHtml(self._write())

    def _wrap(self, width: int) -> None:
        if (room := max(1, width - self.gutter.right() - _SIDE_PX)) != self._document.textWidth():
            self._document.setTextWidth(room)

    def height_for(self, width: int, theme: Theme) -> int:
        """Return the height that the button needs."""
        if width < _LEAST_PX:  # Qt asks for this height, but never uses it.
            return 0
        self._read(theme)
        if width not in self._heights:
            self._wrap(width)
            self._heights[width] = ceil(self._document.size().height()) + 2 * self._padding_px
        return self._heights[width]

    def paint(self, painter: QPainter, theme: Theme, fill: str, outline: str = "") -> None:
        """Paint the ground and the text. The focus replaces the ``outline``."""
        button = self._button
        if button.underMouse():
            fill = blend(fill or theme.surface, theme.accent, 0.05)
        outline = theme.accent if button.hasFocus() else outline
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(QPen(QColor(outline), 2) if outline else Qt.PenStyle.NoPen)
        painter.setBrush(QColor(fill) if fill else Qt.BrushStyle.NoBrush)
        painter.drawRoundedRect(QRectF(button.rect()).adjusted(1, 1, -1, -1), 6, 6)
        self._read(theme)
        self._wrap(button.width())
        corner = self.gutter.topRight()
        painter.translate(corner)
        self._document.drawContents(painter)
        painter.translate(-corner)


class LineButton(QAbstractButton):
    """The text of one line of the figure. It's checked while the line is open."""

    def __init__(self, rule: Rule, theme: Theme, parent: QWidget | None) -> None:
        super().__init__(parent)
        self._rule, self.theme = rule, theme
        self.mark = ""
        """What the corner says about a changed line. Its room is reserved, so that nothing moves."""
        self.values: str | None = None
        """This run's values, or None if the line isn't lit."""
        self.is_deciding = False
        self._text = _WrappedHtml(self, self._html, padding_px=7)
        self.setCheckable(True)
        self._describe()

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.theme = theme
        self._text.rewrite()

    def show_mark(self, mark: str) -> None:
        """Mark the line as changed, or remove the mark."""
        if mark != self.mark:
            self.mark = mark
            self._describe()
            self.update()

    def light(self, values: str | None, *, is_deciding: bool) -> None:
        """Tint the line and print its values. None turns the light off."""
        if (values, is_deciding) != (self.values, self.is_deciding):
            self.values, self.is_deciding = values, is_deciding
            self._describe()
            self._text.rewrite()

    def _describe(self) -> None:
        rule = self._rule
        ran = "just decided" if self.is_deciding else "" if self.values is None else "just ran"
        name = rule.number and f"Step {rule.number}", rule.title, self.mark, ran
        self.setAccessibleName(", ".join(filter(None, name)))
        fields = (f"{field}: {meaning}." for field, meaning in rule.fields.items())
        implied = rule.implied and f"Implied: {rule.implied}"
        parts = rule.detail, *fields, implied, self.values, rule.section
        self.setAccessibleDescription(" ".join(filter(None, parts)).replace("`", ""))

    def _step(self, step: int) -> None:
        """Move the focus to the next line (1) or the previous one (-1)."""
        self.focusNextPrevChild(step > 0)

    def _mark_font(self) -> QFont:
        return changed_font(self.font(), bold=True)

    def _html(self) -> str:
        rule = self._rule
        corner = QFontMetrics(self._mark_font()).horizontalAdvance(f"{CHANGED} ✓") + _SIDE_PX
        sources = (source for source in rule.section.split(", ") if source != "Figure 2")
        section = escape(", ".join(sources)).replace(" §", "&nbsp;§")
        section += f"; {ADDED_MARK}" if rule.is_added else ""
        html = (
            f'<p class="first" style="margin-right: {corner}px"><b>{with_identifiers(rule.title)}</b>'
            f'&nbsp; <span class="muted">{section}</span></p>'
        )
        if rule.detail:
            html += f"<p>{with_identifiers(rule.detail)}</p>"
        if rule.fields:
            rows = (
                f'<tr><td style="padding: 2px 12px 0 0; white-space: nowrap">{with_identifiers(field)}</td>'
                f'<td style="padding-top: 2px">{with_identifiers(meaning)}</td></tr>'
                for field, meaning in rule.fields.items()
            )
            html += f'<table cellspacing="0">{"".join(rows)}</table>'
        if rule.implied:
            html += f'<p class="muted"><i>Implied:</i> {with_identifiers(rule.implied)}</p>'
        if self.values:
            values = with_identifiers(self.values).replace("\n", "<br>")
            html += f'<p class="accent"><b>{values}</b></p>'
        return html

    @guarded(default=0)
    def heightForWidth(self, width: int) -> int:
        return self._text.height_for(width, self.theme)

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return QSize(1, 1)

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        theme, gutter = self.theme, self._text.gutter
        fill = "" if self.values is None else theme.accent_soft
        if self.mark:
            fill = blend(theme.surface, MARKER, 0.12 if theme.dark else 0.2)
        with QPainter(self) as painter:
            self._text.paint(painter, theme, fill, theme.text if self.is_deciding else "")
            painter.setPen(QColor(theme.text if self._rule.number else theme.muted))
            painter.setFont(changed_font(self._text.font, bold=True))
            bullet = f"{self._rule.number}." if self._rule.number else "•"
            painter.drawText(gutter, Qt.AlignmentFlag.AlignVCenter, bullet)
            painter.setPen(QColor(theme.text if self.mark else theme.muted))
            painter.setFont(self._mark_font())
            gutter.setRight(self.width() - _SIDE_PX)
            right = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter
            painter.drawText(gutter, right, self.mark or ("▾" if self.isChecked() else "▸"))

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in _STEPS:
            self._step(_STEPS[event.key()])
        elif event.key() in _OPENS:
            self.click()
        else:
            super().keyPressEvent(event)


class AlternativeButton(QRadioButton):
    """One way a line could be: its words, its short verdict, and below them its formula."""

    def __init__(self, words: str, formula: str, theme: Theme) -> None:
        super().__init__()
        self.words, self.formula, self.theme = words, formula, theme
        self.verdict = self._tone = ""
        self.is_solved = False
        self._text = _WrappedHtml(self, self._html, padding_px=4)
        self._describe()

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.theme = theme
        self._text.rewrite()

    def show_verdict(self, verdict: str, tone: str, *, is_solved: bool) -> None:
        """Show a verdict in the color ``tone``, and whether the user has broken Raft with this change."""
        if (verdict, tone, is_solved) != (self.verdict, self._tone, self.is_solved):
            self.verdict, self._tone, self.is_solved = verdict, tone, is_solved
            self._describe()
            self._text.rewrite()

    def _describe(self) -> None:
        self.setAccessibleName(self.words)
        parts = self.verdict, "solved" if self.is_solved else "", self.formula
        self.setAccessibleDescription(", ".join(filter(None, parts)))

    def _html(self) -> str:
        html = f'<p class="first">{escape(self.words)}'
        for text, tone in (
            (self.verdict, self._tone),
            ("✓ solved" if self.is_solved else "", "muted"),
        ):
            if text:
                html += f'&nbsp; <span class="{tone}">{escape(text).replace(" ", "&nbsp;")}</span>'
        formula = f'<p class="muted"><code>{escape(self.formula)}</code></p>'
        return f"{html}</p>{formula if self.formula else ''}"

    @guarded(default=0)
    def heightForWidth(self, width: int) -> int:
        return self._text.height_for(width, self.theme)

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        return QSize(1, 1)

    @guarded(default=False)
    def hitButton(self, point: QPoint) -> bool:
        return self.rect().contains(point)

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        theme, gutter = self.theme, self._text.gutter
        radius = 0.32 * gutter.height()
        center = QPointF(gutter.left() + radius, gutter.center().y())
        with QPainter(self) as painter:
            self._text.paint(painter, theme, "")
            painter.setPen(QPen(QColor(theme.accent if self.isChecked() else theme.muted), 1.5))
            painter.setBrush(QColor(theme.accent if self.isChecked() else theme.surface))
            painter.drawEllipse(center, radius, radius)
