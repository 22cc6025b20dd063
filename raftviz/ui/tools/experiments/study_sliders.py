"""The sliders of a study, with the result of its run below them."""

from functools import partial

from PySide6.QtCore import QSignalBlocker
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.widgets.labels import READING_SCALE, TASK_SCALE, field_label, text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.base.widgets.line_breaks import unbroken
from raftviz.ui.base.widgets.plain_text import literal, set_plain
from raftviz.ui.base.widgets.step_slider import StepSlider
from raftviz.ui.tools.experiments.study_controller import StudyController


class StudySliders(QWidget):
    """A column with the sliders of a study, and the result in one large sentence."""

    def __init__(self, controller: StudyController) -> None:
        super().__init__()
        self._controller = controller
        self.sliders = [
            StepSlider(len(slider.values), is_switch=slider.is_switch)
            for slider in controller.study.sliders
        ]
        self.values = [text_label(bold=True, wraps=False) for _ in self.sliders]
        self.headline = text_label(scale=TASK_SCALE, bold=True)
        self.second_line = text_label(tone="muted", scale=READING_SCALE)
        self.notes = text_label(tone="strong")
        column = column_layout(self, margins=0, spacing=2)
        for index, slider in enumerate(controller.study.sliders):
            widget = self.sliders[index]
            label = field_label(slider.label, widget)
            set_plain(label, literal(slider.label))
            label.setWordWrap(True)
            row = row_layout(None, (label, 1), self.values[index], spacing=8)
            column.addLayout(row)
            (row if slider.is_switch else column).addWidget(widget)
            column.addSpacing(8)
            widget.valueChanged.connect(partial(controller.move, index))
        add_items(column, 4, self.headline, self.second_line, self.notes)
        if self.sliders:
            self.setFocusProxy(self.sliders[0])
        controller.moved.connect(self._show_positions)
        controller.changed.connect(self._show_result)
        self._show_positions()
        self._show_result()

    def _show_positions(self) -> None:
        for index, position in enumerate(self._controller.positions):
            widget = self.sliders[index]
            text = self._controller.study.sliders[index].texts[position]
            with QSignalBlocker(widget):
                widget.setValue(position)
            widget.setAccessibleDescription(text)
            set_plain(self.values[index], text)

    def _show_result(self) -> None:
        result = self._controller.result
        set_plain(self.headline, unbroken(result.headline))
        set_plain(self.second_line, unbroken(result.second_line))
        set_plain(self.notes, "\n".join(result.notes))
        self.notes.setVisible(bool(result.notes))
        if self.isVisible():
            announce(self, f"{result.study.positions_text(result.positions)}. {result.headline}")
