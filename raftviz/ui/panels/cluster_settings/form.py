"""The form with all settings of a cluster. It only shows values; its owner applies the changes."""

from collections.abc import Mapping
from typing import get_args

from PySide6.QtCore import QEvent, QSize
from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.core.sim.settings import Settings
from raftviz.raft.cluster import Options
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.icons import icon
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.panels.cluster_settings.options import OPTIONS, OptionEditor
from raftviz.ui.panels.cluster_settings.row_editor import RowEditor
from raftviz.ui.panels.cluster_settings.rows import Group, SettingRow


class SettingsForm(QWidget):
    """The sliders ``rows`` and all options, in groups. It fits into the side column."""

    def __init__(self, rows: tuple[SettingRow, ...]) -> None:
        super().__init__()
        self.editors = {row.title: RowEditor(row, self) for row in rows}
        """The rows with a slider, by their titles."""
        self.options = {row.name: OptionEditor(row, self) for row in OPTIONS}
        """The other rows, by the names of their settings."""
        self._groups = {group: QWidget() for group in get_args(Group)}
        self._headings = {g: text_label(tone="muted", bold=True) for g in self._groups}
        columns = {
            group: column_layout(widget, self._headings[group], margins=0, spacing=2)
            for group, widget in self._groups.items()
        }
        for editor in self.editors.values():
            line = row_layout(None, (editor.title, 1), editor.reset, editor.field, spacing=2)
            add_items(columns[editor.row.group], line, editor.slider)
        for option in self.options.values():
            if not option.row.choices:  # A list is as wide as its longest choice.
                option.field.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
            columns[option.row.group].addLayout(
                row_layout(None, (option.title, 1), (option.field, 1))
            )
        column_layout(self, *self._groups.values(), margins=0, spacing=12)
        self._paint_icons()

    def show_groups(self, headings: Mapping[Group, str]) -> None:
        """Show only the groups that have a heading."""
        for group, widget in self._groups.items():
            self._headings[group].setText(headings.get(group, ""))
            widget.setVisible(group in headings)

    def show_options(self, settings: Settings, options: Options) -> None:
        """Show the values of the rows without a slider."""
        for name, editor in self.options.items():
            editor.show_value(getattr(options if hasattr(options, name) else settings, name))

    def _paint_icons(self) -> None:
        color, side = self.palette().placeholderText().color().name(), self.fontMetrics().height()
        for editor in self.editors.values():
            editor.reset.setIcon(icon("restart", color))
            editor.reset.setIconSize(QSize(side, side))

    @guarded
    def changeEvent(self, event: QEvent) -> None:
        super().changeEvent(event)
        if event.type() in (QEvent.Type.PaletteChange, QEvent.Type.FontChange):
            self._paint_icons()
