"""The main window without its controllers: its size and style, its widgets and their places."""

from functools import partial
from typing import TYPE_CHECKING

from PySide6 import QtWidgets
from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QFont, QGuiApplication

from raftviz.ui.base.preferences import Preferences
from raftviz.ui.base.qt import accessibility
from raftviz.ui.base.qt.restyling import let_style_wait, restyle
from raftviz.ui.base.qt.screens import place
from raftviz.ui.base.theme.fonts import changed_font, set_word_scale
from raftviz.ui.base.theme.stylesheet import palette_of, window_sheet
from raftviz.ui.base.theme.theme import DARK, LIGHT, THEMES, Theme
from raftviz.ui.base.widgets import plain_text
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import FixedHeightContainer, column_layout, row_layout

if TYPE_CHECKING:
    from raftviz.ui.base.session.app_context import AppContext

# The window shows the home page before it has widgets. So it imports them inside its methods.
# ruff: noqa: PLC0415


_SMALLEST = (640, 480)
"""The minimum width and height of the window in pixels."""

_LARGEST, _SCREEN_SHARE = QSize(1600, 1000), 0.9
"""The default size of the window in pixels, and its maximum size as a fraction of the screen."""

_SMALL_SCREEN = QSize(1366, 768)


def is_small_screen(size: QSize) -> bool:
    """Return whether the first window needs all of a screen with this size."""
    return size.boundedTo(_SMALL_SCREEN) == size


def first_size(available: QSize) -> QSize:
    """Return the default size of the window on a screen with this size."""
    most = QSize(int(available.width() * _SCREEN_SHARE), int(available.height() * _SCREEN_SHARE))
    return most.boundedTo(_LARGEST)


def _system_theme() -> Theme:
    """Return the dark theme if the desktop uses dark colors, else the light one."""
    scheme = QGuiApplication.styleHints().colorScheme()
    # If the desktop does not say whether it uses dark colors, check its background color.
    if scheme is Qt.ColorScheme.Unknown:
        dark = QGuiApplication.palette().window().color().lightness() < 128
        return DARK if dark else LIGHT
    return DARK if scheme is Qt.ColorScheme.Dark else LIGHT


def preferred_theme(preferences: Preferences) -> Theme:
    """Return the theme that the user has chosen. If there is none, return the theme of the desktop."""
    return THEMES.get(preferences.theme) or _system_theme()


class WindowParts(QtWidgets.QMainWindow):
    """The main window with its widgets. ``MainWindow`` is a subclass and adds the controllers."""

    def __init__(self, preferences: Preferences) -> None:
        """Create an empty window with the preferred theme and text size."""
        super().__init__()
        self.preferences = preferences
        self._applied_style: tuple[Theme, QFont] | None = None
        self._usual_size, self._scale = QtWidgets.QApplication.font().pointSizeF(), 1.0
        # Set a small minimum size. Otherwise, the panels could make the window larger than the screen.
        self.setMinimumSize(*_SMALLEST)
        self.resize(_LARGEST)
        accessibility.install()
        self.setObjectName("main-window")
        # Qt only passes a new font on to the children of widgets that are below a style sheet.
        self.setStyleSheet("QMainWindow {}")
        # Apply the style before the widgets exist. Otherwise, Qt would style each widget twice.
        theme = preferred_theme(preferences)
        self.scale_words(theme.text_scale * preferences.text_scale)
        self.apply_style(theme)

    def restore_place(self) -> None:
        """Give the window the position and the size from the user's settings."""
        preferences = self.preferences
        if preferences.window_area is not None:
            place(self, preferences.window_area)
            self.setWindowState(preferences.window_state)
        elif not self.restoreGeometry(preferences.former_geometry):
            self.resize(first_size(self.screen().availableSize()))
            if is_small_screen(self.screen().size()):
                self.setWindowState(Qt.WindowState.WindowMaximized)

    def create_widgets(self, context: "AppContext") -> None:
        """Create all widgets, but no panels. Panels are created when they are first shown."""
        from raftviz.ui.shell.menu_bar import MenuBar
        from raftviz.ui.stage.caption.widget import CaptionWidget
        from raftviz.ui.stage.playback.play_bar import PlayBar
        from raftviz.ui.stage.playback.toolbar import Toolbar
        from raftviz.ui.stage.timeline.widget import TimelineView
        from raftviz.ui.stage.timeline_panel import TimelinePanel
        from raftviz.ui.stage.widget import Stage

        self.context, register = context, context.register
        self.stage, self.caption_widget = register(Stage()), register(CaptionWidget())
        self.canvas, self.logs = self.stage.canvas, self.stage.logs
        context.stage_parts.update(cluster=self.canvas, logs=self.logs)
        self.timeline = register(TimelineView())
        self.timeline_panel = TimelinePanel(context.controller, self.timeline)
        self.toolbar, self.play_bar = Toolbar(context), register(PlayBar(context))
        self.menu_bar = register(MenuBar())
        top = QtWidgets.QWidget()
        self.headline = text_label(scale=1.45, bold=True)
        """The title of a slide in presenter mode."""
        self.headline.setContentsMargins(18, 7, 18, 0)
        self.slide_mark = text_label(tone="muted", wraps=False)
        """The number of the slide, and whether the teacher has left it."""
        self.slide_mark.setContentsMargins(0, 7, 18, 0)
        title_line = row_layout(None, (self.headline, 1), self.slide_mark)
        column_layout(top, self.menu_bar, self.toolbar, title_line, margins=0, spacing=0)
        self.headline.hide()
        self.slide_mark.hide()
        self.setMenuWidget(top)
        self._create_places()
        let_style_wait(self.menu_bar, self.toolbar, self.play_bar, *self.places.frames.values())

    def _create_places(self) -> None:
        """Create the frames for the stage and the panels."""
        from raftviz.core.reference.panel_titles import panel_title
        from raftviz.ui.base.widgets.panel import LazyPanel
        from raftviz.ui.panels.history.repeat_offer import RepeatOffer
        from raftviz.ui.shell.panel_table import PANELS
        from raftviz.ui.shell.places import Places
        from raftviz.ui.teaching.slides.preparation_bar import PreparationBar

        context = self.context
        self.panels = context.panels
        for row in PANELS:
            context.arrangement.places[row.id] = row.place
            if row.create is not None:
                create = partial(row.create_view, context)
                self.panels[row.id] = LazyPanel(panel_title(row.id), create)
        context.panel_widgets.update(self.panels, timeline=self.timeline_panel)
        self.places = Places(
            context.arrangement, context.panel_widgets, self.stage, self.play_bar, self
        )
        self.setCentralWidget(self.places)
        self.below_stage, self.repeat_offer = QtWidgets.QWidget(), RepeatOffer(context)
        caption = FixedHeightContainer(self.caption_widget)
        row_layout(self.below_stage, (caption, 1), self.repeat_offer, margins=0)
        self.places.stage_frame.column.addWidget(self.below_stage)
        self.preparation_bar = PreparationBar(context)
        self.places.stage_frame.column.addWidget(self.preparation_bar)
        self.canvas.planner.toggled.connect(self.place_caption)

    def widen_caption(self, *, is_wide: bool) -> None:
        """Put the caption below the stage and all panels, as on a slide, or only below the stage."""
        if is_wide:
            self.places.put_below_all(self.below_stage)
        else:
            self.places.stage_frame.column.addWidget(self.below_stage)
        margin = self.places.stage_frame.column.contentsMargins().left() if is_wide else 0
        self.below_stage.setContentsMargins(margin, 0, margin, 0)

    def place_caption(self) -> None:
        """Show the caption, unless the stage of a lesson or the bar for a planned partition takes its room."""
        self.below_stage.setHidden(self.canvas.is_in_lesson or self.canvas.planner.bar_height > 0)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme to the whole window."""
        from raftviz.ui.home.controller import HomeController
        from raftviz.ui.panels.compare.controller import CompareController
        from raftviz.ui.panels.history.branch_controller import BranchController

        self.apply_style(theme)
        context = self.context
        controllers = context.get(BranchController), context.get(CompareController)
        for view in (self.stage, self.timeline_panel, context.get(HomeController), *controllers):
            view.set_theme(theme)
        for panel in self.panels.values():
            panel.set_theme(theme)
        self.play_bar.set_theme(theme, playing=context.controller.session.playback.playing)

    def scale_words(self, scale: float) -> None:
        """Multiply the normal size of all text by ``scale``."""
        ratio = scale / self._scale
        if abs(ratio - 1.0) < 0.001:
            return
        self._scale = scale
        set_word_scale(scale)
        font = QFont(QtWidgets.QApplication.font())
        font.setPointSizeF(self._usual_size * scale)
        QtWidgets.QApplication.setFont(font)
        # Widgets with a style sheet ignore the application's font, and use the window's font.
        self.setFont(font)
        # Widgets with their own font ignore both.
        for widget in self.findChildren(QtWidgets.QWidget):
            if widget.testAttribute(Qt.WidgetAttribute.WA_SetFont):
                widget.setFont(changed_font(widget.font(), ratio))

    def apply_style(self, theme: Theme) -> None:
        """Apply the colors and the style sheet of a theme.

        If neither the theme nor the text size has changed, do nothing.
        """
        style = theme, self.font()
        if style == self._applied_style:
            return
        self.theme, self._applied_style = theme, style
        application = QtWidgets.QApplication.instance()
        assert isinstance(application, QtWidgets.QApplication)
        application.setPalette(palette_of(theme))
        # For a new sheet on the window, Qt styles every widget twice, even a hidden one. For a new
        # sheet on the application, it only styles those it remembers, and ``unpolish`` clears them.
        application.style().unpolish(application)
        application.setStyleSheet(plain_text.PLAIN_SHEET + window_sheet(theme, self.objectName()))
        restyle(self)
