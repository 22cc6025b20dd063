"""The base class of the overview and of the sheets to which it leads."""

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtWidgets import QAbstractButton, QWidget

from raftviz.system.platforms.keyboard import native_keys
from raftviz.system.text_rules import elided
from raftviz.ui.base.theme.sizes import CAPTION_PX, DETAIL_PX, ROLE_PX, TITLE_PX
from raftviz.ui.base.widgets.buttons import OptionButton, option_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.home.tiles import GAP, TileGrid, heading_label

_MARGIN = 40

_LONGEST = 32
"""The maximum length of a name on a button."""


class HomeRequests(QObject):
    """The signals with which the sheets report clicks."""

    command = Signal(str)
    """Emitted with the id of a command."""
    lesson = Signal(str)
    """Emitted with the name or the file of a lesson or a test."""
    exercise = Signal(str)
    """Emitted with the rule of an exercise in *Write Raft*."""
    file = Signal(str)
    sheet = Signal(str)
    """Emitted with the id of a sheet. The id of the overview is an empty text."""
    tools = Signal()
    """Emitted when the user wants to open the run of the page's cluster in the window."""
    way_back = Signal()
    """Emitted when the user wants to return to what is open."""


def shortened(name: str) -> str:
    """Return a name that fits on a button."""
    return elided(name, _LONGEST)


def text_button(id_: str, text: str, run: Callable[[], object], tip: str = "") -> OptionButton:
    """Return a button without a frame."""
    button = option_button(text, run)
    button.setObjectName(id_)
    button.setProperty("link", "true")
    button.setToolTip(tip)
    return button


class HomeSheet(QWidget):
    """A title, a sentence and the way back to what is open. The contents follow in ``column``.

    ``up`` has the id and the title of the sheet that leads to this one.
    """

    widest = 1400
    """The maximum width of the contents in pixels."""

    def __init__(
        self,
        id_: str,
        title: str,
        about: str,
        wanted: HomeRequests,
        up: tuple[str, str] = ("", "Home"),
    ) -> None:
        super().__init__()
        self.id = id_
        self.is_kept = False
        """Whether the sheet is only hidden when the user leaves it. Its creator then deletes it."""
        self.up_id, up_title = up
        self.main_button: QAbstractButton | None = None
        """The button that has the focus at first."""
        self.way_back = option_button("", wanted.way_back.emit)
        self.way_back.setObjectName("way-back")
        self.way_back.setToolTip("Go back to what you were doing.   Esc")
        self.title = heading_label(title, TITLE_PX)
        heading = row_layout(None, (self.title, 1), spacing=GAP)
        if id_:
            back = option_button(f"‹ {up_title}", partial(wanted.sheet.emit, self.up_id), up_title)
            back.setObjectName("overview")
            heading.insertWidget(0, back, 0, Qt.AlignmentFlag.AlignVCenter)
        words = "Search…" if id_ else "Ask about Raft or paste logs…"
        ask = partial(wanted.command.emit, "palette")
        search = option_button(native_keys(f"{words}   Ctrl+P"), ask, "Search")
        search.setObjectName("palette")
        search.setToolTip("Search the glossary, lessons, scenarios, bugs, guides and commands.")
        heading.addWidget(search, 0, Qt.AlignmentFlag.AlignVCenter)
        heading.addWidget(self.way_back, 0, Qt.AlignmentFlag.AlignVCenter)
        contents = QWidget()
        contents.setMaximumWidth(self.widest)
        self.head = column_layout(None, heading, spacing=2)
        if about:
            self.head.addWidget(text_label(about, tone="muted", scale=ROLE_PX / DETAIL_PX))
        self.column = column_layout(contents, self.head, margins=0, spacing=GAP)
        row_layout(self, None, (contents, 1000), None, margins=(_MARGIN, 14, _MARGIN, 8), spacing=0)

    @property
    def contents_width(self) -> int:
        """The width of ``column`` in pixels."""
        return min(self.width() - 2 * _MARGIN, self.widest)

    def offer_way_back(self, title: str) -> None:
        """Show the button that leads back to the open lesson or cluster with this title."""
        text = f"Back to {shortened(title)}"
        self.way_back.setText(literal(f"{text} ›"))
        self.way_back.setAccessibleName(text)
        self.way_back.show()

    def add_section(
        self, heading: str, tiles: Sequence[QWidget], narrowest: int = 280, most: int = 3
    ) -> None:
        """Add a grid of tiles below a heading, which can be empty."""
        if heading:
            label = heading_label(heading, CAPTION_PX)
            label.setContentsMargins(0, 10, 0, 0)
            add_items(self.column, label)
        add_items(self.column, TileGrid(tiles, narrowest, most))
        buttons = (
            widget for widget in tiles if isinstance(widget, QAbstractButton) and widget.isEnabled()
        )
        self.main_button = self.main_button or next(buttons, None)
