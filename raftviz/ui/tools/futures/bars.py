"""The table of one question: a row for each group of futures, and a bar for each branch."""

from collections.abc import Callable, Sequence

from PySide6.QtCore import QLineF, QRectF, QSize, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QGridLayout, QLabel, QSizePolicy, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import LEFT, RIGHT, colored, pen, write
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import LIGHT, Theme, blend
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.tools.futures.groups import GroupBar, Section, TypicalRun

_TRACK_PX, _PADDING_PX, _SHORTEST_PX = 10, 4, 70
"""The height of a bar, the space around it, and its minimum length beside its number."""


def bar_color(theme: Theme, side: int) -> str:
    """Return the color of the bars of the first branch (``side`` is 0) or of the second branch."""
    return blend(theme.surface, theme.timer if side else theme.text, 0.72)


class ShareBar(OptionButton):
    """Shows how many futures are in a group, and the uncertainty. A click opens a typical run."""

    def __init__(self, side: int, *, is_stacked: bool) -> None:
        super().__init__("")
        self._side, self._is_stacked = side, is_stacked
        self.theme = LIGHT
        self.bar: GroupBar | None = None
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.setAttribute(Qt.WidgetAttribute.WA_Hover)

    def show_bar(self, title: str, bar: GroupBar) -> None:
        """Show a bar. ``title`` names its group."""
        self.bar = bar
        words = f"{title}: {bar.share.words} runs (uncertainty: {bar.share.interval_words})."
        self.setAccessibleName(words)
        self.setToolTip(f"{words}\nClick to open a typical run as a branch." if bar.run else words)
        shapes = Qt.CursorShape
        self.setCursor(shapes.PointingHandCursor if bar.run else shapes.ArrowCursor)
        self.update()

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        """Return the size that the number and a short bar need."""
        metrics = self.fontMetrics()
        below = _TRACK_PX if self._is_stacked else 0
        return QSize(_SHORTEST_PX, metrics.height() + below + _PADDING_PX + 2)

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return self.sizeHint()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002 - Qt's signature
        if self.bar is None:
            return
        theme, share, metrics = self.theme, self.bar.share, self.fontMetrics()
        area = QRectF(self.rect()).adjusted(_PADDING_PX, 1, -_PADDING_PX, -1)
        track = QRectF(area.left(), area.center().y() - _TRACK_PX / 2, area.width(), _TRACK_PX)
        if self._is_stacked:
            track.moveBottom(area.bottom() - 2)
            area.setBottom(track.top())
        else:
            longest = f"{share.total:,} of {share.total:,} "
            track.setWidth(max(0, area.width() - metrics.horizontalAdvance(longest) - 6))
        fits = metrics.horizontalAdvance(share.words) <= area.width()
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            outline = pen(theme.accent, 2) if self.hasFocus() else None
            fill = theme.accent_soft if self.underMouse() and self.bar.run else None
            colored(painter, outline, fill)
            painter.drawRoundedRect(QRectF(self.rect()).adjusted(1, 1, -1, -1), 6, 6)
            self._paint_track(painter, track, self.bar)
            words = share.words if fits else f"{share.count:,}"
            color = theme.text if share.count else theme.muted
            write(painter, area, words, self.font(), color, LEFT if self._is_stacked else RIGHT)

    def _paint_track(self, painter: QPainter, track: QRectF, bar: GroupBar) -> None:
        theme, share, y = self.theme, bar.share, track.center().y()
        colored(painter, None, theme.grid).drawRoundedRect(track, 3, 3)
        if share.count:
            filled = QRectF(track)
            filled.setWidth(max(2.0, track.width() * share.count / share.total))
            color = theme.broken if bar.is_violation else bar_color(theme, self._side)
            colored(painter, None, color).drawRoundedRect(filled, 3, 3)
        low, high = (track.left() + track.width() * end for end in share.interval)
        painter.setPen(pen(theme.text, 1.3 * theme.stroke))
        ends = [QLineF(x, y - 3, x, y + 3) for x in (low, high)]
        painter.drawLines([QLineF(low, y, high, y), *ends])


class SectionView(QWidget):
    """Shows a question and its groups. ``open_run`` is called with the typical run of a clicked bar."""

    def __init__(self, open_run: Callable[[TypicalRun], object]) -> None:
        super().__init__()
        self._open_run = open_run
        self._theme = LIGHT
        self.title = text_label(tone="strong")
        self._grid = QGridLayout()
        self._grid.setHorizontalSpacing(4)
        self._grid.setVerticalSpacing(0)
        self._names: list[QLabel] = []
        self.rows: dict[str, tuple[QLabel, list[ShareBar]]] = {}
        """The label and the bars of each group, by its title."""
        column_layout(self, self.title, self._grid, margins=0, spacing=2)

    def show_section(self, section: Section, names: Sequence[str]) -> None:
        """Show the groups of a question. ``names`` are the names of the branches."""
        self.title.setText(section.title)
        columns = list(names) if len(names) > 1 else []
        titles = [group.title for group in section.groups]
        if (titles, columns) != (list(self.rows), [label.text() for label in self._names]):
            self._lay_out(titles, columns)
        for group in section.groups:
            label, bars = self.rows[group.title]
            set_style_property(label, "tone", "accent" if group.is_marked else "")
            for view, bar in zip(bars, group.bars, strict=True):
                view.show_bar(group.title, bar)

    def _lay_out(self, titles: list[str], columns: list[str]) -> None:
        """Create the rows. Existing rows are kept, because the user may be clicking one of them."""
        sides = max(1, len(columns))
        kept = {t: row for t, row in self.rows.items() if t in titles and len(row[1]) == sides}
        gone = [w for t, row in self.rows.items() if t not in kept for w in (row[0], *row[1])]
        while self._grid.takeAt(0) is not None:
            pass
        for widget in (*gone, *self._names):
            widget.hide()
            widget.deleteLater()
        self._names = [text_label(name, tone="muted") for name in columns]
        for side, name in enumerate(self._names):
            name.setIndent(_PADDING_PX)
            self._grid.addWidget(name, 0, side + 1, Qt.AlignmentFlag.AlignBottom)
        self.rows = {title: kept.get(title) or self._new_row(title, sides) for title in titles}
        for row, (label, bars) in enumerate(self.rows.values(), 1):
            for column, widget in enumerate((label, *bars)):
                self._grid.addWidget(widget, row, column)
        for column, stretch in enumerate((3, 4, 4) if columns else (3, 7, 0)):
            self._grid.setColumnStretch(column, stretch)
        for widget in (*self._names, *(label for label, _ in self.rows.values())):
            policy = widget.sizePolicy()  # All sections must have columns of the same width.
            policy.setHorizontalPolicy(QSizePolicy.Policy.Ignored)
            widget.setSizePolicy(policy)

    def _new_row(self, title: str, sides: int) -> tuple[QLabel, list[ShareBar]]:
        bars = [ShareBar(side, is_stacked=sides > 1) for side in range(sides)]
        for bar in bars:
            bar.theme = self._theme
            bar.clicked.connect(lambda _=False, bar=bar: self._open(bar))
        return text_label(title), bars

    def _open(self, view: ShareBar) -> None:
        if view.bar is not None and view.bar.run is not None:
            self._open_run(view.bar.run)

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self._theme = theme
        for _, bars in self.rows.values():
            for bar in bars:
                bar.theme = theme
        self.update()
