"""The dialog for a new cluster: buttons for three sizes, and the form with all settings under "More"."""

import random
from collections.abc import Callable
from functools import partial
from typing import Any

import attrs
from PySide6.QtWidgets import QPushButton, QSpinBox, QWidget

from raftviz.core.sim.settings import Settings
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.system.plurals import counted
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.input_guard import check_fields
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import add_items, row_layout
from raftviz.ui.panels.cluster_settings.form import SettingsForm
from raftviz.ui.panels.cluster_settings.model import HEADINGS, RowState, start_values
from raftviz.ui.panels.cluster_settings.rows import ROWS, SettingRow, Span

PRESETS = (3, 5, 7)
"""The cluster sizes that have a button."""

_PRESET_SIZE = (170, 76)
"""The minimum width and height of the buttons for cluster sizes, in pixels."""

_ROWS = tuple(row for row in ROWS if row.setting)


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
        # Choose the seed at random, so that each new cluster behaves differently.
        self._settings = attrs.evolve(settings, seed=random.randint(1, 9999))
        self.form = SettingsForm(_ROWS)
        self.form.show_groups(HEADINGS)
        self.error = text_label(tone="broken")
        for editor in self.form.editors.values():
            editor.chosen.connect(partial(self._set_row, editor.row))
            editor.previewed.connect(partial(self._show_error, ""))
            editor.failed.connect(self._show_error)
        for name, option in self.form.options.items():
            option.chosen.connect(partial(self._set, name))
            option.failed.connect(self._show_error)
        self._show_values()
        add_items(self.column, row_layout(None, *self.presets.values(), spacing=10), self.form)
        self.add_above_foot(self.error)
        self._show_error("")
        self.more = push_button("More", lambda: None, tip="Show all the cluster settings.")
        self.more.setCheckable(True)
        self.more.setAutoDefault(False)
        self.more.toggled.connect(self._show_settings)
        self.create_button = push_button("Create", self._create)
        self.create_button.setProperty("primary", "true")
        self.create_button.hide()
        cancel = push_button("Cancel", self.reject)
        add_items(self.foot, self.more, None, cancel, self.create_button)
        self.form.hide()
        self.presets[5].setDefault(True)
        self.presets[5].setFocus()

    def _preset(self, size: int) -> QPushButton:
        button = push_button(
            f"{size} servers\nTolerates {counted(size // 2, 'crash')}",
            lambda: self._create(size),
            tip=f"Start a cluster of {size} servers. It can commit entries as long as at least {size // 2 + 1} "
            "of them are running.",
        )
        button.setMinimumSize(*_PRESET_SIZE)
        font = button.font()
        font.setPointSizeF(font.pointSizeF() * 1.15)
        button.setFont(font)
        return button

    def _show_error(self, text: str) -> None:
        self.error.setText(text)
        self.error.setVisible(bool(text))

    def _set_row(self, row: SettingRow, span: Span) -> None:
        self._set(row.setting, row.value_in(row.action(span)))

    def _set(self, name: str, new: object) -> None:
        change: dict[str, Any] = {name: new}
        if hasattr(self._settings.options, name):
            change = {"options": attrs.evolve(self._settings.options, **change)}
        self._settings = attrs.evolve(self._settings, **change)
        self._show_error("")
        self._show_values()

    def _show_values(self) -> None:
        values, usual = start_values(self._settings), start_values(FIRST_CLUSTER)
        for editor in self.form.editors.values():
            editor.show_state(
                RowState(editor.row.span(values), editor.row.span(usual), "", is_known=True)
            )
        self.form.show_options(self._settings, self._settings.options)

    def _show_settings(self, shown: bool) -> None:  # noqa: FBT001 - Qt calls this method
        self.form.setVisible(shown)
        self.create_button.setVisible(shown)
        (self.create_button if shown else self.presets[5]).setDefault(True)
        self.fit()

    def _create(self, servers: int = 0) -> None:
        """Start the cluster, unless a typed value is invalid. ``servers`` replaces the size in the form."""
        finished = [editor.finish() for editor in self.form.editors.values()]
        if isinstance(focused := self.focusWidget(), QSpinBox):
            focused.clearFocus()  # This applies a typed number.
        if self.form.isVisibleTo(self) and not (all(finished) and check_fields(self)):
            return
        self.accept()
        self._create_cluster(self._settings.with_size(servers or self._settings.servers))
