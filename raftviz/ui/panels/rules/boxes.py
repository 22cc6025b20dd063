"""The boxes of the figure. The fifth one puts the lines that the open cluster uses first."""

from collections.abc import Callable, Collection

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QBoxLayout, QFrame, QLabel, QWidget

from raftviz.core.reference.rulebook import CHAPTERS, FigureBox, Rule
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import without_reader_events
from raftviz.ui.base.theme.sizes import DETAIL_PX, ROLE_PX
from raftviz.ui.base.widgets.buttons import WrappingButton
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout
from raftviz.ui.panels.rules.paper_options import PaperSwitch

_USED = "This cluster also follows these rules."

LineOf = Callable[[Rule, QBoxLayout], QWidget]
"""Returns the one view of a line, which belongs in this layout."""


class BoxView(QFrame):
    """A title bar above headings and their lines."""

    def __init__(self, box: FigureBox, line_of: LineOf, parent: QWidget) -> None:
        super().__init__(parent)
        self.setObjectName("figure-box")
        self.setAccessibleName(box)
        self._line_of = line_of
        self._chapters = [chapter for chapter in CHAPTERS if chapter.box is box]
        title = text_label(box, scale=ROLE_PX / DETAIL_PX, bold=True)
        title.setObjectName("figure-title")
        title.setAlignment(Qt.AlignmentFlag.AlignCenter)
        self._column = column_layout(None, margins=(6, 0, 6, 8), spacing=0)
        column_layout(self, title, self._column, margins=0, spacing=0)

    @guarded(default=QSize())
    def sizeHint(self) -> QSize:
        """The column decides the size, but Qt would wrap all lines to find this one."""
        return QSize(1, 1)

    @property
    def parts(self) -> list[QWidget]:
        """What stands below the title, from top to bottom."""
        items = map(self._column.itemAt, range(self._column.count()))
        return [widget for item in items if item and (widget := item.widget())]

    def add_lines(self, is_wanted: Callable[[Rule], bool] = lambda _: True) -> list[QWidget]:
        """Add lines below their headings, and return all of these."""
        added: list[QWidget] = []
        for chapter in self._chapters:
            if rules := [*filter(is_wanted, chapter.rules)]:
                added.append(self._heading(chapter.heading))
                added += (self._line_of(rule, self._column) for rule in rules)
        add_items(self._column, *added)
        return added

    def _heading(self, text: str) -> QLabel:
        heading = text_label(text, tone="muted", scale=READING_SCALE, bold=True)
        heading.setContentsMargins(8, 14, 8, 3)
        heading.setParent(self)  # Screen readers follow the order of the children.
        return heading


class BeyondBoxView(BoxView):
    """The fifth box. The lines that the cluster doesn't use are created when they're first unfolded."""

    arranged = Signal()
    """Emitted after lines have appeared, vanished or moved."""

    def __init__(self, line_of: LineOf, parent: QWidget) -> None:
        super().__init__(FigureBox.BEYOND, line_of, parent)
        self._used: Collection[str] | None = None
        self.is_folded = True
        self._shown: list[QWidget] = []
        self._unused: list[QWidget] = []
        self._intro, self._changes = (
            text_label(_USED, scale=READING_SCALE),
            text_label(tone="muted"),
        )
        self._intro.setContentsMargins(8, 10, 8, 0)
        self._changes.setContentsMargins(0, 4, 0, 0)
        self.paper_button, self.fold = WrappingButton(""), WrappingButton("")
        self.fold.setProperty("question", "true")
        self.fold.clicked.connect(lambda: self._fold(is_folded=not self.is_folded))
        self._paper = QWidget()
        column_layout(
            self._paper, self.paper_button, self._changes, margins=(8, 12, 8, 0), spacing=0
        )
        add_items(self._column, self._paper, self._intro, self.fold)

    def show_switch(self, switch: PaperSwitch | None) -> None:
        """Offer the paper's behavior, or hide the offer."""
        self._paper.setVisible(switch is not None)
        if switch is not None:
            self.paper_button.setText(switch.title)
            self.paper_button.setAccessibleName(switch.title)
            self.paper_button.setAccessibleDescription(switch.text)
            self._changes.setText(switch.text)

    def show_used(self, used: Collection[str]) -> None:
        """Show the lines with these ids above the link."""
        if used == self._used:
            return
        self._used = used
        with without_reader_events():
            for part in (*self._shown, self.fold, *self._unused):
                self._column.removeWidget(part)
                part.hide()
                if isinstance(part, QLabel):
                    part.deleteLater()
            self._shown, self._unused = self.add_lines(lambda rule: rule.id in used), []
            self._column.addWidget(self.fold)
            for part in (*self._shown, self.fold):
                if part.isHidden():  # Showing a new line would wrap it at a wrong width.
                    part.show()
            self._intro.setVisible(bool(self._shown))
            self._fold(is_folded=self.is_folded)

    def unfold_for(self, rule: Rule) -> None:
        """Make sure that a line of this box is shown."""
        if self.is_folded and rule.id not in (self._used or ()):
            self._fold(is_folded=False)

    def _fold(self, *, is_folded: bool) -> None:
        self.is_folded, used = is_folded, self._used or ()
        with without_reader_events():
            if not (is_folded or self._unused):
                self._unused = self.add_lines(lambda rule: rule.id not in used)
            for part in self._unused:
                part.setHidden(is_folded)
        rules = "rules this cluster doesn't use" if self._shown else "rules beyond Figure 2"
        words = f"{'Show' if is_folded else 'Hide'} the {rules}"
        self.fold.setText(f"{words} {'▸' if is_folded else '▾'}")
        self.fold.setAccessibleName(words)
        self.arranged.emit()
