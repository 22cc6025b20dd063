"""The dialog *Export*: a preview beside the options of each kind of export."""

from functools import partial
from itertools import pairwise

from PySide6.QtCore import QRect, QSize, Qt
from PySide6.QtGui import QImage, QPainter, QPaintEvent
from PySide6.QtWidgets import QButtonGroup, QFrame, QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import option_button, push_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.input_guard import check_fields
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.teaching.export.animation_form import AnimationForm
from raftviz.ui.teaching.export.export_form import (
    DiagramForm,
    ExportForm,
    PictureExportForm,
    RecordingForm,
)
from raftviz.ui.teaching.export.page_form import PageForm

_KINDS = {
    "picture": ("Picture", PictureExportForm, "export-picture"),
    "diagram": ("Diagram", DiagramForm, "export-picture"),
    "animation": ("Animation", AnimationForm, "export-animation"),
    "page": ("Web page", PageForm, "share"),
    "recording": ("Recording", RecordingForm, "export"),
}
"""For each kind: its title, its options, and the command that knows whether it is possible now."""

_LEAST_PREVIEW = QSize(300, 380)
"""The preview is higher than the usual options, so that the buttons stay in their place."""
_MARGIN = 8


class Preview(QFrame):
    """Shows an image as large as it fits."""

    def __init__(self) -> None:
        super().__init__()
        self.image = QImage()
        self.setProperty("card", "true")
        self.setAccessibleName("Preview")
        self.setMinimumSize(_LEAST_PREVIEW)

    def show_image(self, image: QImage) -> None:
        """Show another image."""
        self.image = image
        self.update()

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:
        super().paintEvent(event)
        if self.image.isNull():
            return
        room, ratio = (
            self.rect().adjusted(*(_MARGIN,) * 2, *(-_MARGIN,) * 2),
            self.devicePixelRatio(),
        )
        scaled = self.image.scaled(
            room.size() * ratio,
            Qt.AspectRatioMode.KeepAspectRatio,
            Qt.TransformationMode.SmoothTransformation,
        )
        area = QRect(room.topLeft(), scaled.size() / ratio)
        area.moveCenter(room.center())
        with QPainter(self) as painter:
            painter.drawImage(area, scaled)


class ExportDialog(ScrollingDialog):
    """Lets the user choose a kind of export, and shows only the options of this kind."""

    form: ExportForm
    """The options of the chosen kind."""

    def __init__(self, context: AppContext, kind: str) -> None:
        """Create a button for each kind of export, and show the options of ``kind``."""
        super().__init__("Export", context.window, width=920)
        self._context = context
        self._forms: dict[str, ExportForm] = {}
        self.kinds = {
            name: option_button(title, partial(self.choose, name))
            for name, (title, _, _) in _KINDS.items()
        }
        group = QButtonGroup(self)
        for name, button in self.kinds.items():
            action = context.actions[_KINDS[name][2]]
            button.setCheckable(True)
            button.setAutoDefault(False)
            button.setEnabled(action.isEnabled())
            button.setToolTip(action.toolTip())
            group.addButton(button)
        self.preview, options = Preview(), QWidget()
        self._options = column_layout(options, margins=0)
        self.copy = push_button("Copy", self._copy)
        self.save = push_button("Save…", self._save)
        self.cancel = push_button("Cancel", self.reject)
        self.fill(
            row_layout(None, *self.kinds.values(), None, spacing=8),
            row_layout(None, (self.preview, 5), (options, 3), spacing=20),
            foot=(None, self.cancel, self.save, self.copy),
        )
        self.choose(kind)
        (self.copy if self.form.can_copy else self.save).setFocus()

    def choose(self, kind: str) -> None:
        """Show the options and the preview of a kind."""
        if kind not in self._forms:
            form = self._forms[kind] = _KINDS[kind][1](self._context)
            form.previewed.connect(self.preview.show_image)
            form.possible.connect(self._allow)
            form.confirmed.connect(self.accept)
            self._options.addWidget(form)
        self.form = self._forms[kind]
        for other in self._forms.values():
            other.setVisible(other is self.form)
        self.kinds[kind].setChecked(True)
        self.copy.setVisible(self.form.can_copy)
        main = self.copy if self.form.can_copy else self.save
        main.setDefault(True)
        for button in (self.copy, self.save):
            set_style_property(button, "primary", button is main)
        self._order_focus()
        self._allow(True)  # noqa: FBT003 - a slot
        self.form.preview()

    def _copy(self) -> None:
        if check_fields(self.form):
            self.form.copy()

    def _save(self) -> None:
        if check_fields(self.form):
            self.form.save()

    def _order_focus(self) -> None:
        """Let the Tab key reach the options before the buttons, although they are created later."""
        fields = [
            widget for widget in self.form.findChildren(QWidget) if widget.focusProxy() is None
        ]
        fields = [widget for widget in fields if widget.focusPolicy() & Qt.FocusPolicy.TabFocus]
        order = [*self.kinds.values(), *fields, self.cancel, self.save, self.copy]
        for first, second in pairwise(widget for widget in order if widget.window() is self):
            self.setTabOrder(first, second)

    def _allow(self, is_possible: bool) -> None:  # noqa: FBT001 - a slot
        self.copy.setEnabled(is_possible)
        self.save.setEnabled(is_possible)


def ask_for_export(context: AppContext, kind: str) -> None:
    """Pause, and show the dialog with this kind."""
    context.controller.pause()
    context.update_actions()
    context.open_dialog(ExportDialog(context, kind))
