"""The strip of cluster sizes: whether each is safe, and how many crashes it survives."""

from collections.abc import Sequence

from PySide6.QtCore import QEvent, QRectF, QSignalBlocker, Qt, Signal
from PySide6.QtGui import QColor, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QButtonGroup, QSizePolicy, QWidget

from raftviz.raft.variants.proofs.quorums import SIZES
from raftviz.system.plurals import counted
from raftviz.tools.search.verdict.model import Safety, SizeAnswer
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout

_ROWS = ("servers", "safe?", "elections", "commits")
_MARKS = {Safety.SAFE: "✓", Safety.UNSAFE: "✗", Safety.UNKNOWN: "?"}
_KEY = "Membership is fixed here. The last two rows show how many crashes each size tolerates."


class SizeButton(OptionButton):
    """A column of the strip, with one of its ``cells`` in each row. Without an answer, it stands for all sizes."""

    def __init__(self, strip: "SizeStrip") -> None:
        super().__init__()
        self._strip, self._safety, self.cells = strip, Safety.UNKNOWN, ["all"]
        self.setAccessibleName("All sizes")
        self.setCheckable(True)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Ignored)

    def show_answer(self, size: SizeAnswer) -> None:
        """Show the answer for one size. The tooltip and screen readers say it in sentences."""
        quorums, self._safety = size.quorums, size.safety
        self.cells = [str(quorums.servers), _MARKS[size.safety]]
        words = f"{counted(quorums.servers, 'server')}: {size.safety} with fixed membership."
        for step, needed in (("An election", quorums.votes), ("A commit", quorums.copies)):
            crashes = quorums.crashes_survived(needed)
            self.cells.append("–" if crashes is None else str(crashes))
            if crashes is None:
                words += f" {step} is impossible."
            else:
                words += f" {step} can tolerate {crashes} {'crash' if crashes == 1 else 'crashes'}."
        self.setAccessibleName(words)
        self.setToolTip(words)
        self.update()

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Keep the keys that select the next size."""
        return keep_keys(event, (Qt.Key.Key_Left, Qt.Key.Key_Right)) or super().event(event)

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        theme, height = self._strip.theme, self.height() / len(_ROWS)
        mark = {Safety.SAFE: theme.good, Safety.UNSAFE: theme.broken}.get(self._safety, theme.text)
        edge = theme.accent if self.isChecked() or self.hasFocus() else theme.edge
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(QPen(QColor(edge), 2 if self.hasFocus() else 1))
            painter.setBrush(QColor(theme.accent_soft if self.isChecked() else theme.raised))
            painter.drawRoundedRect(QRectF(self.rect()).adjusted(1, 1, -1, -1), 6, 6)
            for row, text in enumerate(self.cells):
                painter.setFont(changed_font(self.font(), 1, bold=row < 2))
                painter.setPen(QColor(mark if row == 1 else theme.text))
                cell = QRectF(0, row * height, self.width(), height)
                painter.drawText(cell, Qt.AlignmentFlag.AlignCenter, text)


class SizeStrip(QWidget):
    """A button for all sizes, and one for each size. The index in ``buttons`` is the number of servers."""

    chosen = Signal(object)
    """Emitted with a number of servers, or with None for all sizes."""

    def __init__(self) -> None:
        super().__init__()
        self.theme = LIGHT
        self.setAccessibleName("Cluster sizes")
        self.buttons: list[SizeButton] = []
        """They're created for the first verdict that has sizes."""

    def _create_table(self) -> None:
        self.buttons = [SizeButton(self) for _ in (0, *SIZES)]
        self._group, self._key = QButtonGroup(self), text_label(tone="muted")
        for servers, button in enumerate(self.buttons):
            self._group.addButton(button, servers)
        self._group.idToggled.connect(
            lambda size, is_on: self.chosen.emit(size or None) if is_on else None
        )
        names = column_layout(None, *(text_label(row, wraps=False) for row in _ROWS), spacing=3)
        table = row_layout(None, names, 6, *((button, 1) for button in self.buttons), spacing=0)
        column_layout(self, table, self._key, margins=(0, 0, 0, 2), spacing=2)

    def show_sizes(self, sizes: Sequence[SizeAnswer], selected: int | None) -> None:
        """Show these answers. Without any, hide the strip."""
        if not sizes:
            self.hide()
            return
        if not self.buttons:
            self._create_table()
        for size in sizes:
            self.buttons[size.quorums.servers].show_answer(size)
        has_dash = any(None in (size.quorums.votes, size.quorums.copies) for size in sizes)
        self._key.setText(f"{_KEY} A dash means “impossible”." if has_dash else _KEY)
        with QSignalBlocker(self._group):
            self.buttons[selected or 0].setChecked(True)
        self.show()
