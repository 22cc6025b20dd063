"""The dialog for a new real cluster: its size, its network delay and its folder."""

from collections.abc import Callable
from pathlib import Path

from PySide6.QtWidgets import QCheckBox, QFileDialog, QFormLayout, QWidget

from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.live.settings import live_settings, with_delay
from raftviz.raft.quorum import majority
from raftviz.system.plurals import counted
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.input_guard import check_fields
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import add_items
from raftviz.ui.base.widgets.number_input import SpinBox
from raftviz.ui.base.widgets.plain_text import literal

MOST_SERVERS = 9
"""The maximum number of servers in the dialog, because each server is a process."""

DELAYS = (
    ("200 ms: slow enough to see each message", 200),
    ("50 ms: typical between continents", 50),
    ("None: as fast as your computer", 0),
)
"""The network delays that the user can choose: their descriptions, and the delays in ms."""

ABOUT = (
    "raftviz starts real servers on this computer. Each one is a process with its own files on disk. You can "
    "watch what they do, and you can kill them."
)

_KEEP = "Keep the cluster's data in a folder…"

_WIDTH = 460


class NewLiveCluster(ScrollingDialog):
    """Asks for the settings of a new real cluster."""

    def __init__(
        self, start: Callable[[Settings, Path | None], object], parent: QWidget | None = None
    ) -> None:
        """Create the dialog.

        ``start`` starts the servers. Its arguments are the settings, and the folder of the cluster or None
        for a temporary folder.
        """
        super().__init__("New live cluster", parent, width=_WIDTH)
        self._start_cluster = start
        self.column.addWidget(text_label(ABOUT, tone="muted"))
        self.servers = SpinBox(1, MOST_SERVERS, 3)
        self._tolerance = text_label(tone="muted")
        self.servers.valueChanged.connect(self._show_tolerance)
        self._show_tolerance(self.servers.value())
        self.delay = ComboBox(items=DELAYS)
        self.keep = QCheckBox(_KEEP)
        self.keep.setToolTip(
            "Otherwise, raftviz deletes the data when you close the cluster. If the folder already holds a "
            "cluster, that one resumes with its own settings."
        )
        self.keep.clicked.connect(self._choose_folder)
        self.folder: Path | None = None
        form = QFormLayout()
        form.setHorizontalSpacing(20)
        form.addRow("Servers", self.servers)
        form.addRow("", self._tolerance)
        form.addRow("Network delay", self.delay)
        form.addRow("", self.keep)
        self.column.addLayout(form)
        self.start_button = push_button("Start", self._start)
        self.start_button.setProperty("primary", "true")
        self.start_button.setDefault(True)
        add_items(self.foot, None, push_button("Cancel", self.reject), self.start_button)

    def _show_tolerance(self, servers: int) -> None:
        crashes = counted(servers - majority(servers), "crash")
        self._tolerance.setText(f"Tolerates {crashes}. A majority has to be running.")

    def _choose_folder(self, wanted: bool) -> None:  # noqa: FBT001 - Qt calls this method
        self.take_folder("")
        if not wanted:
            return
        dialog = QFileDialog(self, "Choose a folder for the cluster")
        dialog.setFileMode(QFileDialog.FileMode.Directory)
        dialog.fileSelected.connect(self.take_folder)
        dialog.open()

    def take_folder(self, path: str) -> None:
        """Keep the cluster in this folder. If the path is empty, use a temporary folder."""
        self.folder = Path(path) if path else None
        self.keep.setChecked(bool(path))
        self.keep.setText(literal(f"Keep the data in {Path(path).name}") if path else _KEEP)

    def _start(self) -> None:
        if not check_fields(self):
            return
        settings = with_delay(live_settings(self.servers.value()), ms(self.delay.currentData()))
        self.accept()
        self._start_cluster(settings, self.folder)
