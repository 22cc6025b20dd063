"""The form of *Sites*: the sites, their round trips, the election timeout and the load."""

from itertools import combinations

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QGridLayout, QLabel, QLineEdit, QWidget

from raftviz.core.sim.links.sites import MOST_SITES
from raftviz.ui.base.qt.menu_keys import keep_keys
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.widgets.buttons import CheckBox, option_button
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.input_guard import check_fields
from raftviz.ui.base.widgets.labels import ElidedLabel, text_label
from raftviz.ui.base.widgets.layouts import PageArea, column_layout, row_layout
from raftviz.ui.base.widgets.number_input import SelectingInput, SpinBox
from raftviz.ui.panels.sites.draft import (
    PRESETS,
    ClusterDraft,
    FieldError,
    PlacementTexts,
    SiteTexts,
)

_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)

_NEW_ROUND_TRIP = "30"
"""What the round trips to a further site begin with, in ms."""


class SitesForm(QWidget):
    """Has the fields for the most sites, and shows those in use. Hidden fields keep their texts."""

    submitted = Signal()
    cancelled = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._page, self._area = QWidget(), PageArea()
        self.presets = ComboBox(
            "Preset", [("Choose a preset…", ""), *zip(PRESETS, PRESETS, strict=True)]
        )
        self.presets.setSizeAdjustPolicy(
            ComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon
        )
        self.count = SpinBox(1, MOST_SITES, 1)
        self.count.setAccessibleName("Number of sites")
        head = row_layout(
            None, (self.presets, 1), self.count, text_label("sites", wraps=False), spacing=4
        )
        column = column_layout(self._page, head, margins=0, spacing=6)
        self._rows: list[tuple[QLineEdit, QLineEdit, CheckBox]] = []
        self._trips: dict[tuple[int, int], tuple[ElidedLabel, QLineEdit]] = {}
        column.addLayout(self._site_fields())
        column.addLayout(self._other_fields())
        column.addStretch(1)
        self._area.setWidget(self._page)
        self._area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.error = text_label(tone="broken")
        self.error.hide()
        self.start = option_button("Start cluster", self._submit)
        self.start.setProperty("primary", "true")
        self.cancel = option_button("Cancel", self.cancelled.emit)
        foot = row_layout(None, (self.start, 1), self.cancel)
        column_layout(self, (self._area, 1), self.error, foot, margins=0, spacing=6)
        self.presets.activated.connect(self._show_preset)
        self.count.valueChanged.connect(self._show_used_fields)

    def _field(self, id_: str, name: str, letters: int = 0) -> QLineEdit:
        field = SelectingInput(self._page)
        field.setObjectName(id_)
        field.setAccessibleName(name)
        field.setStyleSheet("padding-top: 2px; padding-bottom: 2px")
        field.textEdited.connect(self._show_matching_preset)
        if letters:
            field.setAlignment(Qt.AlignmentFlag.AlignRight)
            field.setFixedWidth(self.fontMetrics().horizontalAdvance("0" * letters) + 20)
        return field

    def _site_fields(self) -> QGridLayout:
        grid = _grid()
        for at, heading in enumerate(("Site", "Servers", "Clients")):
            grid.addWidget(_heading(heading), 0, at)
        for at in range(MOST_SITES):
            name = self._field(f"name-{at}", f"Name of site {at + 1}")
            servers = self._field(f"servers-{at}", f"Servers in site {at + 1}", 4)
            clients = CheckBox(self._page)
            clients.setObjectName(f"clients-{at}")
            clients.setAccessibleName(f"Site {at + 1} has clients")
            name.setText(f"Site {'ABCDE'[at]}")
            servers.setText("1")
            clients.clicked.connect(self._show_matching_preset)
            name.textChanged.connect(self._name_pairs)
            grid.addWidget(name, at + 1, 0)
            grid.addWidget(servers, at + 1, 1)
            grid.addWidget(clients, at + 1, 2, Qt.AlignmentFlag.AlignCenter)
            self._rows.append((name, servers, clients))
        return grid

    def _other_fields(self) -> QGridLayout:
        grid = _grid()

        def add(id_: str, title: str, unit: str, tip: str = "") -> tuple[ElidedLabel, QLineEdit]:
            label, field, row = (
                ElidedLabel(),
                self._field(id_, f"{title}, {unit}", 9),
                grid.rowCount(),
            )
            label.show_text(title)
            field.setToolTip(tip)
            grid.addWidget(label, row, 0)
            grid.addWidget(field, row, 1)
            return label, field

        grid.addWidget(_heading("Round trips (ms)"), 0, 0, 1, 2)
        for pair in combinations(range(MOST_SITES), 2):
            self._trips[pair] = add("trip-{}-{}".format(*pair), "", "")
            self._trips[pair][1].setText(_NEW_ROUND_TRIP)
        self._inside = add("inside", "Inside a site", "round trip in ms")[1]
        grid.addWidget(_heading("Timing and load"), grid.rowCount(), 0, 1, 2)
        tip = "A range, such as 150–300. A single number, such as 1000, means 1000–2000."
        self._timeout = add("timeout", "Election timeout (ms)", "a range", tip)[1]
        tip = "The clients send these writes, whether or not earlier ones were answered. 0 sends none."
        self._load = add("load", "Writes per second", "in all", tip)[1]
        tip = "A client gives up on a write after this time."
        self._deadline = add("deadline", "Write deadline (ms)", "for each write", tip)[1]
        tip = "How long a server takes to save a vote or an entry, such as 2 or 1–5."
        self._disk = add("disk", "Disk write (ms)", "a time or a range", tip)[1]
        return grid

    @property
    def draft(self) -> ClusterDraft:
        """The texts of the fields in use."""
        count = self.count.value()
        sites = (
            SiteTexts(name.text(), servers.text(), box.isChecked())
            for name, servers, box in self._rows[:count]
        )
        trips = (self._trips[pair][1].text() for pair in combinations(range(count), 2))
        placement = PlacementTexts(tuple(sites), tuple(trips), self._inside.text())
        return ClusterDraft(
            placement,
            self._timeout.text(),
            self._load.text(),
            self._deadline.text(),
            self._disk.text(),
        )

    def show_draft(self, draft: ClusterDraft) -> None:
        """Fill in all fields."""
        sites, trips, inside = draft.placement
        for site, (name, servers, clients) in zip(sites, self._rows, strict=False):
            name.setText(site.name)
            servers.setText(site.servers)
            clients.setChecked(site.has_clients)
        for pair, text in zip(combinations(range(len(sites)), 2), trips, strict=True):
            self._trips[pair][1].setText(text)
        self._inside.setText(inside)
        self._timeout.setText(draft.timeout)
        self._load.setText(draft.load)
        self._deadline.setText(draft.deadline)
        self._disk.setText(draft.disk)
        self.count.setValue(len(sites))
        self.error.hide()
        self._show_used_fields()

    def show_error(self, error: FieldError) -> None:
        """Say what's wrong, and let the user correct the field."""
        field = self.findChild(QWidget, error.field)
        assert field is not None
        self.error.setText(f"{field.accessibleName()}: {error}")
        self.error.show()
        field.setFocus()
        if isinstance(field, QLineEdit):
            field.selectAll()
        self._area.ensureWidgetVisible(field)

    def focus_first_field(self) -> None:
        """Select the first site's name, so that typing replaces it."""
        self._rows[0][0].setFocus(Qt.FocusReason.TabFocusReason)

    def _submit(self) -> None:
        if check_fields(self):
            self.submitted.emit()

    def _show_preset(self) -> None:
        if placement := PRESETS.get(self.presets.currentData()):
            self.show_draft(self.draft._replace(placement=placement))

    def _show_matching_preset(self) -> None:
        placement = self.draft.placement
        preset = next((title for title, it in PRESETS.items() if it == placement), "")
        self.presets.setCurrentIndex(self.presets.findData(preset))

    def _show_used_fields(self) -> None:
        self._show_matching_preset()
        count = self.count.value()
        for at, row in enumerate(self._rows):
            for widget in row:
                widget.setVisible(at < count)
        for (_, last), pair in self._trips.items():
            for part in pair:
                part.setVisible(last < count)

    def _name_pairs(self) -> None:
        for pair, (label, field) in self._trips.items():
            one, other = (self._rows[at][0].text() for at in pair)
            label.show_text(f"{one} – {other}")
            field.setAccessibleName(f"Round trip between {one} and {other}")

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Keep Enter and Space from running commands of the window while a field has the focus."""
        return keep_keys(event, (*_ENTER, Qt.Key.Key_Space)) or super().event(event)

    @guarded
    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Start the cluster if the user presses Enter in any field."""
        if Qt.Key(event.key()) in _ENTER:
            self._submit()
        else:
            super().keyPressEvent(event)


def _grid() -> QGridLayout:
    grid = QGridLayout()
    grid.setSpacing(3)
    grid.setColumnStretch(0, 1)
    return grid


def _heading(text: str) -> QLabel:
    return text_label(text, bold=True, wraps=False)
