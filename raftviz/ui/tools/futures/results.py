"""The widgets with the results: the table with its dots, and the counts of who won and what else happened."""

from collections.abc import Callable, Iterable, Sequence
from functools import partial

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QGridLayout, QLabel, QLayout, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import OptionButton, option_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.tools.futures.contents import TableContents
from raftviz.ui.tools.futures.dots import AxisHeading, DotStrip
from raftviz.ui.tools.futures.groups import GroupCount, Section, TypicalRun

_GAP = 12
_Align = Qt.AlignmentFlag


def _delete(widgets: Iterable[QWidget]) -> None:
    for widget in widgets:
        widget.hide()
        widget.deleteLater()


class OutcomeTable(QWidget):
    """A row of figures for each value, with its dots beside it. If it's too narrow, they stand below."""

    run_picked = Signal(int, int)
    """Emitted with the index of a row and the number of a run that the user wants to see."""

    def __init__(self) -> None:
        super().__init__()
        self._theme, self._is_narrow = LIGHT, False
        self.heading = AxisHeading()
        self.heading.setParent(self)
        self.cells: list[list[QLabel]] = []
        self.strips: list[DotStrip] = []
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(_GAP)
        self._grid.setVerticalSpacing(3)
        self._grid.setSizeConstraint(QLayout.SizeConstraint.SetNoConstraint)

    def show_contents(self, contents: TableContents) -> None:
        """Show the runs so far. The widgets stay while the shape does, because the user may be clicking one."""
        is_same_shape = [*map(len, self.cells)] == [*map(len, contents.cells)]
        if not is_same_shape:
            self._create(len(contents.dots), len(contents.cells[0]))
        for labels, texts in zip(self.cells, contents.cells, strict=True):
            for label, text in zip(labels, texts, strict=True):
                label.setText(text)
        for label, meaning in zip(self.cells[0][1:], contents.meanings, strict=True):
            label.setToolTip(meaning)
        for strip, dots, texts in zip(self.strips, contents.dots, contents.cells[1:], strict=True):
            strip.dots = dots
            figures = map(": ".join, zip(contents.cells[0], texts, strict=True))
            strip.setAccessibleName(". ".join(figures).replace("\n", " "))
        for part in (self.heading, *self.strips):
            part.axis, part.theme = contents.axis, self._theme
        self.heading.updateGeometry()
        self._arrange(is_new=not is_same_shape)
        self.update()

    def mark(self, row: int | None, number: int | None) -> None:
        """Mark the dot of the run that the window shows, or none."""
        for at, strip in enumerate(self.strips):
            strip.opened = number if at == row else None
        self.update()

    def set_theme(self, theme: Theme) -> None:
        """Paint in the colors of ``theme``."""
        self._theme = theme
        for part in (self.heading, *self.strips):
            part.theme = theme
        self.update()

    def _create(self, rows: int, columns: int) -> None:
        _delete([*self.strips, *(label for labels in self.cells for label in labels)])
        self.cells = [
            [
                text_label(tone="" if row else "muted", bold=row > 0 and not column, wraps=False)
                for column in range(columns)
            ]
            for row in range(rows + 1)
        ]
        for labels in self.cells:
            for column, label in enumerate(labels):
                across = _Align.AlignRight if column else _Align.AlignLeft
                down = _Align.AlignBottom if labels is self.cells[0] else _Align.AlignVCenter
                label.setAlignment(across | down)
        self.strips = [DotStrip() for _ in range(rows)]
        for row, strip in enumerate(self.strips):
            strip.run_picked.connect(partial(self.run_picked.emit, row))

    def _arrange(self, *, is_new: bool = False) -> None:
        columns = list(zip(*self.cells, strict=True))
        figures = sum(max(it.sizeHint().width() for it in column) + _GAP for column in columns)
        is_narrow = figures + self.heading.sizeHint().width() > self.width()
        if not self.cells or (is_narrow == self._is_narrow and not is_new):
            return
        self._is_narrow, grid = is_narrow, self._grid
        while grid.takeAt(0) is not None:
            pass
        parts = zip(self.cells, (self.heading, *self.strips), strict=True)
        for row, (labels, part) in enumerate(parts):
            for column, label in enumerate(labels):
                grid.addWidget(label, 2 * row, column)
            if is_narrow:
                grid.addWidget(part, 2 * row + 1, 0, 1, len(columns))
            else:
                grid.addWidget(part, 2 * row, len(columns))
        for column in range(grid.columnCount()):
            grid.setColumnStretch(column, 1 if column == len(columns) and not is_narrow else 0)

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        """Let the table become narrow, so that it can move its dots below the figures."""
        return QSize(1, self._grid.minimumSize().height())

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._arrange()


class GroupCounts(QWidget):
    """Says how many runs have each answer to a question. A click on an answer opens a typical run."""

    def __init__(self, open_run: Callable[[TypicalRun], object]) -> None:
        super().__init__()
        self._open_run = open_run
        self._parts: list[QWidget] = []
        self._column = column_layout(self, margins=0, spacing=3)

    def show_sections(self, sections: Iterable[Section], labels: Sequence[str]) -> None:
        """Show these questions, with a line of answers for each label."""
        _delete(self._parts)
        self._parts = []
        for section in sections:
            self._parts.append(text_label(section.title, tone="strong"))
            for side, label in enumerate(labels):
                names = [text_label(f"{label}:", wraps=False)] if len(labels) > 1 else []
                buttons = (self._button(it.title, it.counts[side]) for it in section.groups)
                self._parts.append(FlowRow(*names, *buttons))
        for part in self._parts:
            self._column.addWidget(part)
        self.setVisible(bool(self._parts))

    def _button(self, title: str, count: GroupCount) -> OptionButton:
        share, run = count.share, count.run
        button = option_button(
            f"{title}: {share.words} ({share.interval_words})", lambda: run and self._open_run(run)
        )
        button.setProperty("small", "true")
        button.setEnabled(run is not None)
        tip = f"The true probability is {share.interval_words}, with 95% confidence."
        button.setToolTip(f"{tip}\nClick to open a typical run." if run else tip)
        return button
