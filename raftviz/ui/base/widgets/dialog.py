"""Base classes of dialogs, which are never larger than the screen."""

from collections.abc import Callable, Sequence

from PySide6.QtCore import QEvent, QObject, QPoint, QRect, QSize, Qt
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QDialog, QDialogButtonBox, QLayout, QPushButton, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.screens import place
from raftviz.ui.base.theme.fonts import word_scale
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import Item, PageArea, add_items, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal

_MARGINS = (20, 18, 20, 18)


class Dialog(QDialog):
    """A dialog that opens completely on the screen.

    ``width`` and ``height`` are the usual size in pixels, at the normal text size. If the contents need
    more room, the dialog is larger.
    """

    def __init__(
        self, title: str, parent: QWidget | None = None, *, width: int = 0, height: int = 0
    ) -> None:
        super().__init__(parent)
        self.setWindowTitle(title)
        self._usual = QSize(width, height)

    @guarded
    def showEvent(self, event: QShowEvent) -> None:
        if not event.spontaneous():
            area = QRect(QPoint(), self.preferred_size())
            parent = self.parentWidget()
            around = (
                self.screen().availableGeometry() if parent is None else parent.window().geometry()
            )
            area.moveCenter(around.center())
            place(self, area)
        super().showEvent(event)

    def preferred_size(self) -> QSize:
        """Return the size that the dialog has if the screen is large enough."""
        layout = self.layout()
        assert layout is not None
        return _size_of(layout, self._usual * word_scale())


class ScrollingDialog(Dialog):
    """A dialog whose contents scroll if they do not fit on the screen. Its buttons stay visible.

    Subclasses add the contents to ``column``, and the buttons to ``foot``.
    """

    def __init__(self, title: str, parent: QWidget | None = None, *, width: int = 0) -> None:
        super().__init__(title, parent, width=width)
        page = QWidget()
        self.column = column_layout(page, margins=0, spacing=10)
        self.foot = row_layout(spacing=8)
        self._area = PageArea()
        self._area.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        self._area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._area.setWidget(page)
        self._frame = column_layout(self, (self._area, 1), self.foot, margins=_MARGINS, spacing=14)
        page.installEventFilter(self)
        if width:
            # Buttons wrap their texts before the dialog measures them, so they need their real width.
            self.resize(round(width * word_scale()), self.screen().availableSize().height())

    def fill(self, *contents: Item, foot: tuple[Item, ...]) -> None:
        """Add the contents of the dialog, and the buttons in ``foot``, as in ``add_items``."""
        add_items(self.column, *contents)
        add_items(self.foot, *foot)

    def add_above_foot(self, widget: QWidget) -> None:
        """Add a widget that does not scroll out of sight, such as an error message."""
        self._frame.insertWidget(self._frame.count() - 1, widget)

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """If the contents have become larger, enlarge the dialog."""
        if event.type() == QEvent.Type.LayoutRequest:
            self._resize(self.preferred_size().expandedTo(self.size()))
        return super().eventFilter(watched, event)

    def fit(self) -> None:
        """Adapt the size of the dialog to its contents, also if they have become smaller."""
        self._resize(self.preferred_size())

    def _resize(self, size: QSize) -> None:
        if self.isVisible() and size != self.size():
            place(self, QRect(self.geometry().topLeft(), size))

    def preferred_size(self) -> QSize:
        """Return the size at which the contents do not need to scroll."""
        left, top, right, bottom = _MARGINS
        around = QSize(left + right, top + bottom)
        foot = self.foot.sizeHint()
        least = (self._usual * word_scale() - around).expandedTo(QSize(foot.width(), 0))
        size = _size_of(self.column, least) + around
        if foot.height():
            size += QSize(0, foot.height() + 14)
        if size.height() > self.screen().availableSize().height():
            size += QSize(self._area.verticalScrollBar().sizeHint().width(), 0)
        return size


def _size_of(layout: QLayout, least: QSize) -> QSize:
    """Return the size that the widgets in a layout need. It is at least as large as ``least``."""
    size = layout.totalSizeHint().expandedTo(least)
    if layout.hasHeightForWidth():
        size.setHeight(max(layout.totalHeightForWidth(size.width()), least.height()))
    return size


Answer = tuple[str, str, Callable[[], object]]
"""An answer that the user can choose: its id, the text of its button, and the function to call."""

_DESTRUCTIVE = ("discard", "replace")
"""The ids of answers that delete a user's work."""


class ConfirmDialog(ScrollingDialog):
    """Asks the user a question with several answers.

    Esc chooses the last answer. Enter chooses the first, or the last if the first would delete a user's work.
    """

    def __init__(
        self, question: str, details: str, answers: Sequence[Answer], parent: QWidget | None = None
    ) -> None:
        super().__init__("raftviz", parent, width=460)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.question, self.details = question, details
        self._otherwise = answers[-1][2]
        self._answer: Callable[[], object] | None = None
        self.buttons: list[QPushButton] = []
        row = QDialogButtonBox()
        roles = QDialogButtonBox.ButtonRole
        for number, (id_, words, answer) in enumerate(answers):
            role = roles.AcceptRole if number == 0 else roles.ActionRole
            if number and number == len(answers) - 1:
                role = roles.RejectRole
            button = row.addButton(literal(words), role)
            button.setObjectName(id_)
            button.clicked.connect(lambda _=False, answer=answer: self._choose(answer))
            self.buttons.append(button)
        self.fill(text_label(question, bold=True), text_label(details), foot=(row,))
        default = self.buttons[-1 if answers[0][0] in _DESTRUCTIVE else 0]
        default.setDefault(True)
        default.setFocus()
        self.finished.connect(self._finish)

    def _choose(self, answer: Callable[[], object]) -> None:
        self._answer = answer
        self.accept()

    def _finish(self) -> None:
        """Run the function of the chosen answer after the dialog has closed."""
        (self._answer or self._otherwise)()
