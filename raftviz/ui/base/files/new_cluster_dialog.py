"""The dialog for a new cluster: buttons for three sizes, and most other settings under "More"."""

import random
from collections.abc import Callable
from textwrap import fill
from typing import Any

from PySide6.QtWidgets import QCheckBox, QGridLayout, QPushButton, QWidget

from raftviz.core.reference.option_texts import READS, SWITCHES, OptionText
from raftviz.core.sim.settings import Settings
from raftviz.raft.cluster import Options
from raftviz.raft.state_machine import MACHINES
from raftviz.system.plurals import counted
from raftviz.ui.base.session.command_type import REQUESTS_US
from raftviz.ui.base.widgets.buttons import CheckBox, push_button
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import field_label, text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.base.widgets.number_input import SpinBox

SCREEN_SERVERS = 9
"""The maximum number of servers in the dialog, because the keys 1 to 9 select the servers."""

PRESETS = (3, 5, 7)
"""The cluster sizes that have a button."""

_PRESET_SIZE = (170, 76)
"""The minimum width and height of the buttons for cluster sizes, in pixels."""


_NUMBERS = {
    "servers": ("Cluster size", 1, SCREEN_SERVERS, "{} servers"),
    "members": (
        "Members", 0, SCREEN_SERVERS,
        "{} members at the start. 0 means all servers. You can add members later.",
    ),
    "seed": (
        "Random seed", 0, 2**31 - 1,
        "A number from {}. With the same seed, the same events happen again.",
    ),
    "batch": ("Batch size", 1, 1000, "{} commands that the leader sends together"),
    "pipeline": (
        "Pipeline", 1, 100,
        "{} requests that the leader sends to a follower without waiting for responses",
    ),
    "snapshot_every": (
        "Snapshot after", 0, 10_000,
        "{} applied entries between two snapshots. With 0, there are no snapshots.",
    ),
    "sessions": (
        "Client sessions", 0, 1000,
        "{} sessions. Each session stores the last response to a client. 0 means no limit.",
    ),
    "clock_drift": (
        "Clock error", 0, 50,
        "{} percent: the largest clock error for which reads with a lease are correct.",
    ),
}  # fmt: skip
"""The settings that are numbers, by name: title, lowest and highest number, and a description."""

_SWITCHES = (OptionText("no_op", "A new leader appends an empty entry", ""), *SWITCHES)


class NewCluster(ScrollingDialog):
    """Asks for the size of a new cluster. One click on a size starts the cluster.

    ``create`` is a function that starts a cluster with the chosen settings.
    """

    def __init__(
        self, settings: Settings, create: Callable[[Settings], object], parent: QWidget
    ) -> None:
        super().__init__("New cluster", parent)
        self._create_cluster = create
        self.presets = {size: self._preset(size) for size in PRESETS}
        self.settings = self._make_settings(settings)
        self.requests = CheckBox("A client sends a request every 100 ms")
        self.requests.setChecked(bool(settings.requests_us))
        sizes = row_layout(None, *self.presets.values(), spacing=10)
        add_items(self.column, sizes, self.requests, self.settings)
        self.more = push_button("More", lambda: None, tip="Show all settings of the cluster.")
        self.more.setCheckable(True)
        self.more.setAutoDefault(False)
        self.more.toggled.connect(self._show_settings)
        self.create_button = push_button(
            "Create", lambda: self._create(self.numbers["servers"].value())
        )
        self.create_button.setProperty("primary", "true")
        self.create_button.hide()
        cancel = push_button("Cancel", self.reject)
        add_items(self.foot, self.more, None, cancel, self.create_button)
        self.settings.hide()
        self.presets[5].setDefault(True)
        self.presets[5].setFocus()

    def _preset(self, size: int) -> QPushButton:
        button = push_button(
            f"{size} servers\ntolerate {counted(size // 2, 'crash')}",
            lambda: self._create(size),
            tip=f"Start a cluster of {size} servers. The cluster can commit entries while at least "
            f"{size // 2 + 1} servers are running.",
        )
        button.setMinimumSize(*_PRESET_SIZE)
        font = button.font()
        font.setPointSizeF(font.pointSizeF() * 1.15)
        button.setFont(font)
        return button

    def _make_settings(self, settings: Settings) -> QWidget:
        """Create the widgets for all settings, with their units and limits."""
        options = settings.options
        known = {name: getattr(settings, name, getattr(options, name, 0)) for name in _NUMBERS}
        # Choose the seed at random, so that each new cluster behaves differently.
        known |= {"seed": random.randint(1, 9999), "clock_drift": round(100 * options.clock_drift)}
        self.numbers: dict[str, SpinBox] = {}
        self.machine = ComboBox(items=zip(MACHINES, MACHINES, strict=True), chosen=options.machine)
        self.reads = ComboBox(
            items=[(option.title, option.value) for option in READS], chosen=options.reads
        )
        self.reads.setToolTip(
            _tip("\n".join(f"{option.title}: {option.about}" for option in READS))
        )
        self.switches = {option.value: QCheckBox(option.title) for option in _SWITCHES}
        for option in _SWITCHES:
            self.switches[option.value].setChecked(getattr(options, option.value))
            self.switches[option.value].setToolTip(_tip(option.about))
        area, grid = QWidget(), QGridLayout()
        grid.setHorizontalSpacing(12)
        grid.setColumnStretch(2, 1)
        rows: list[tuple[str, QWidget, str]] = []
        for name, (title, low, high, note) in _NUMBERS.items():
            self.numbers[name] = SpinBox(low, high, known[name])
            rows.append((title, self.numbers[name], note.format(f"{low:,} to {high:,}")))
        rows += [("State machine", self.machine, ""), ("Reads", self.reads, "")]
        for row, (title, field, note) in enumerate(rows):
            for column, part in enumerate(
                (field_label(title, field), field, text_label(note, tone="muted"))
            ):
                grid.addWidget(part, row, column)
        no_op, *switches = self.switches.values()
        more = row_layout(None, *switches, None, spacing=18)
        column_layout(area, grid, no_op, more, margins=0)
        return area

    def _show_settings(self, shown: bool) -> None:  # noqa: FBT001 - Qt calls this method
        self.settings.setVisible(shown)
        self.create_button.setVisible(shown)
        (self.create_button if shown else self.presets[5]).setDefault(True)
        self.fit()

    def _create(self, servers: int) -> None:
        numbers: dict[str, Any] = {name: box.value() for name, box in self.numbers.items()}
        numbers["clock_drift"] /= 100
        members, seed = min(numbers.pop("members"), servers), numbers.pop("seed")
        del numbers["servers"]
        options = Options(
            machine=self.machine.currentData(),
            reads=self.reads.currentData(),
            **numbers,
            **{name: check.isChecked() for name, check in self.switches.items()},
        )
        every_us = REQUESTS_US if self.requests.isChecked() else 0
        self.accept()
        self._create_cluster(
            Settings(servers, members, seed, requests_us=every_us, options=options)
        )


def _tip(text: str) -> str:
    """Break a tooltip into several lines, because Qt does not wrap plain text."""
    return "\n".join(fill(line, 60) for line in text.splitlines())
