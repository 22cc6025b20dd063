"""The base class for the options of one kind of export, and the options of pictures, diagrams and recordings."""

from PySide6.QtCore import Signal
from PySide6.QtGui import QImage
from PySide6.QtWidgets import QFormLayout, QWidget

from raftviz.core.sim.units import ms
from raftviz.teaching.lessons.sharing.picture_pages import PicturePage, logs_only, shown_page
from raftviz.teaching.lessons.sharing.shared_run import ShareError
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import THEMES, Theme
from raftviz.ui.base.widgets.combo_box import ComboBox
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.teaching.export import saving
from raftviz.ui.teaching.export.diagram_picture import SHOWS_ONLY_END, period_sheet
from raftviz.ui.teaching.export.picture import PictureContents, PicturePainter
from raftviz.ui.teaching.export.time_box import time_boxes

_PICTURE_FORMATS = "You can also save it as PNG, SVG or PDF."


class ExportForm(QWidget):
    """The options of one kind of export. ``about`` says what the result is good for."""

    previewed = Signal(QImage)
    """Emitted with the image that the preview should show."""
    possible = Signal(bool)
    """Emitted with False if the options allow no export, and with True if they do again."""
    confirmed = Signal()
    """Emitted before the export begins, so that the dialog can close."""

    can_copy = False

    def __init__(self, context: AppContext, about: str) -> None:
        super().__init__()
        self.context, self.session = context, context.controller.session
        self.rows = QFormLayout()
        self.rows.setRowWrapPolicy(QFormLayout.RowWrapPolicy.WrapAllRows)
        self.rows.setVerticalSpacing(6)
        self.note = text_label(tone="muted")
        column_layout(self, text_label(about), self.rows, self.note, None, margins=0, spacing=12)

    def add_themes(self) -> ComboBox:
        """Add a list of the themes, and return it."""
        themes = [(name.capitalize(), theme) for name, theme in THEMES.items()]
        box = ComboBox("Theme", themes, saving.chosen_theme(self.context))
        self.rows.addRow("Theme", box)
        box.currentIndexChanged.connect(self.preview)
        return box

    def preview(self) -> None:
        """Update the preview. By default, it shows the stage."""
        self.previewed.emit(_cropped(shown_page(self.session), saving.chosen_theme(self.context)))

    def save(self) -> None:
        """Ask for a file name, and save the result."""
        raise NotImplementedError

    def copy(self) -> None:
        """Copy the result to the clipboard. Only forms with ``can_copy`` do this."""
        raise NotImplementedError


def _cropped(page: PictureContents, theme: Theme) -> QImage:
    painter = PicturePainter(theme)
    return painter.image(page, painter.content(page))


class _ImageForm(ExportForm):
    """Saves or copies a picture that does not move."""

    can_copy = True
    theme: ComboBox

    def _page(self) -> PictureContents:
        raise NotImplementedError

    def _show_page(self, note: str) -> None:
        page, theme = self._page(), self.theme.currentData()
        self.note.setText(f"{PicturePainter(theme).font_warning(page)} {note}".lstrip())
        self.previewed.emit(_cropped(page, theme))

    def save(self) -> None:
        """Ask for a file name and a format, and save the picture."""
        self.confirmed.emit()
        saving.ask_to_save_picture(
            self.context, self._page(), self.session.title, PicturePainter(self.theme.currentData())
        )

    def copy(self) -> None:
        """Copy the picture."""
        self.confirmed.emit()
        page, painter = self._page(), PicturePainter(self.theme.currentData())
        saving.copy_picture(self.context, page, painter, painter.content(page))


class PictureExportForm(_ImageForm):
    """Exports the stage with its sentence."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context, "Copy the picture and paste it into a slide.")
        self.contents = ComboBox("Contents", [("Servers and logs", False), ("Logs only", True)])
        self.contents.currentIndexChanged.connect(self.preview)
        self.rows.addRow("Contents", self.contents)
        self.theme = self.add_themes()
        self.note.setText(_PICTURE_FORMATS)

    def _page(self) -> PicturePage:
        page = shown_page(self.session)
        return logs_only(page) if self.contents.currentData() else page

    def preview(self) -> None:
        """Show the picture."""
        self._show_page(_PICTURE_FORMATS)


class DiagramForm(_ImageForm):
    """Exports the message diagram between two times."""

    _sheet: DiagramSheet
    """The diagram in the preview. While there is none, the dialog disables its buttons."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(
            context, "Show what happened in part of the run, with one lane per server."
        )
        self.start, self.end = time_boxes(self.session, "diagram")
        self.start.setValue(0)  # The last second often has only heartbeats.
        for label, box in (("From", self.start), ("To", self.end)):
            self.rows.addRow(label, box)
            box.valueChanged.connect(self.preview)
        self.theme = self.add_themes()

    def _page(self) -> DiagramSheet:
        return self._sheet

    def preview(self) -> None:
        """Show the diagram, or say why these times have none."""
        period = ms(self.start.value()), ms(self.end.value())
        try:
            self._sheet = period_sheet(self.session, *period, self.theme.currentData())
        except ShareError as error:
            self.note.setText(as_sentence(str(error)))
            self.previewed.emit(QImage())
            is_possible = False
        else:
            self._show_page(SHOWS_ONLY_END if self._sheet.is_cut else _PICTURE_FORMATS)
            is_possible = True
        self.possible.emit(is_possible)


_FORMATS = {
    ".jsonl": (
        "Recording",
        "You can open this file in raftviz, and other programs can read it as JSON Lines.",
    ),
    ".shiviz": (
        "ShiViz log",
        "ShiViz is a tool that draws diagrams from the logs of distributed systems.",
    ),
}


class RecordingForm(ExportForm):
    """Exports all events of the run."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context, "Save every event in this run as data.")
        self.format = ComboBox("Format", [(title, end) for end, (title, _) in _FORMATS.items()])
        self.rows.addRow("Format", self.format)
        self.format.currentIndexChanged.connect(self._describe)
        self._describe()

    def _describe(self) -> None:
        self.note.setText(_FORMATS[self.format.currentData()][1])

    def save(self) -> None:
        """Ask for a file name, and save the events."""
        self.confirmed.emit()
        self.context.get(DocumentController).export(self.format.currentData())
