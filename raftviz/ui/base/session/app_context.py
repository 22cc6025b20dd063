"""Gives commands and controllers access to the session and the panels.

With this module, commands and controllers do not need to import the main window.
"""

from collections.abc import Callable, Generator, Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any, TypeVar, overload

import attrs
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QDialog, QMainWindow, QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.ui.base.preferences import Preferences
from raftviz.ui.base.session.action_table import ActionTable
from raftviz.ui.base.session.arrangement import Arrangement
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.session.modes import Modes
from raftviz.ui.base.widgets.chunked_task import ChunkedTask
from raftviz.ui.base.widgets.panel import LazyPanel, View
from raftviz.ui.base.widgets.save_dialog import Save, SaveDialog

Feature = TypeVar("Feature")


@attrs.frozen
class AppContext:
    """Gives commands and controllers access to the session, the settings and other controllers.

    The main window registers the controllers. To get a controller, a command calls ``get`` with
    the class of the controller.
    """

    controller: SessionController
    preferences: Preferences
    actions: ActionTable
    """The menu entries of all commands, by command id."""
    window: QMainWindow
    """The parent window for dialogs."""
    arrangement: Arrangement = attrs.field(factory=Arrangement, init=False)
    """Decides which panels are visible."""
    panel_widgets: dict[str, QWidget] = attrs.field(factory=dict, init=False)
    """The widgets of all panels except the parts of the stage, by panel id."""
    stage_parts: dict[str, QWidget] = attrs.field(factory=dict, init=False)
    """The ring and the logs, by panel id. They cannot be closed."""
    panels: dict[str, LazyPanel] = attrs.field(factory=dict, init=False)
    """The panels that are created when they are first shown, by panel id."""
    modes: Modes = attrs.field(factory=Modes, init=False)
    """The modes that the user can leave with the Esc key, such as a comparison of two branches."""
    before_showing_panel: list[Callable[[str], None]] = attrs.field(factory=list, init=False)
    """Functions that remove what covers the panels, such as the home page. They get the panel's id."""
    _saved: list[Path] = attrs.field(factory=list, init=False)
    _registered: dict[type, object] = attrs.field(factory=dict, init=False)

    def update_actions(self) -> None:
        """Update the menu entries. Call this after a change that affects which commands can run."""
        self.actions.update()

    @contextmanager
    def batch(self) -> Iterator[None]:
        """Update the widgets and the menu entries once, after all changes of a block. See ``ViewUpdates``."""
        with self.actions.batch(), self.controller.views.batch():
            yield

    @contextmanager
    def holding_layout(self) -> Iterator[None]:
        """Resize the parts of the window once for a block. Qt would do so for each widget that appears."""
        both = (part.layout() for part in (self.window, self.window.centralWidget()) if part)
        layouts = [layout for layout in both if layout and layout.isEnabled()]
        for layout in layouts:
            layout.setEnabled(False)
        try:
            yield
        finally:
            for layout in layouts:
                layout.setEnabled(True)
                layout.invalidate()
            for layout in layouts:
                layout.activate()
            self.arrangement.room_changed.emit()

    def open_dialog(self, dialog: QDialog) -> None:
        """Show a dialog and delete it after it is closed."""
        dialog.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        dialog.open()

    def run_task(self, words: str, steps: Generator[None, None, None], **functions: Any) -> None:
        """Run a long task in short steps. ``ChunkedTask`` describes ``functions``."""
        ChunkedTask(
            words, steps, clock=self.controller.clock, parent=self.window, **functions
        ).begin()

    def ask_for_new_file(
        self, title: str, kind: str, name: str, save: Save, parent: QWidget | None = None
    ) -> None:
        """Ask for the name of a new file, and call ``save`` with its path. ``name`` is a suggestion."""
        self.ask_for_file_and_kind(title, {kind: save}, name, parent)

    def ask_for_file_and_kind(
        self, title: str, kinds: Mapping[str, Save], name: str, parent: QWidget | None = None
    ) -> None:
        """Ask for the name and the type of a new file, and save it with ``kinds[type]``."""

        def remember(save: Save, path: Path) -> None:
            self._saved.append(path)
            save(path)

        folder = self._saved[-1].parent if self._saved else Path.cwd()
        savers = {kind: partial(remember, save) for kind, save in kinds.items()}
        SaveDialog(parent or self.window, title, savers).open(folder / name)

    def save_file(self, path: Path, write: Callable[[], object], warning: str = "") -> None:
        """Call ``write``, and then show the path of the saved file, or why it could not be saved."""
        try:
            write()
        except OSError as error:
            reason = error.strerror or error
            self.controller.show_status(f"Couldn't save the file to {path}: {reason}.")
        else:
            self.controller.show_saved_file(path, warning)

    def register(self, feature: Feature) -> Feature:
        """Return an object, such as a controller. ``get`` returns the same object by its class."""
        self._registered[type(feature)] = feature
        return feature

    def get(self, kind: type[Feature]) -> Feature:
        """Return the object of this class that was stored with ``register``."""
        feature = self._registered[kind]
        assert isinstance(feature, kind)
        return feature

    def show_panel(self, panel: str) -> None:
        """Show the panel with this id, and give it the keyboard focus."""
        for uncover in self.before_showing_panel.copy():  # A function can remove another one.
            uncover(panel)
        if panel in self.stage_parts:
            self.arrangement.uncover_stage()
            self.stage_parts[panel].setFocus()
        elif panel in self.panel_widgets:
            self.arrangement.open(panel)
            if panel in self.panels:
                self.panels[panel].open()
            if self.is_panel_shown(panel):  # A slide can refuse it.
                self.panel_widgets[panel].setFocus()

    @overload
    def open_panel(self, panel: PanelId) -> View: ...
    @overload
    def open_panel(self, panel: PanelId, kind: type[Feature]) -> Feature: ...
    def open_panel(self, panel: PanelId, kind: type[object] = View) -> object:
        """Show a panel, and return its widget, which has the class ``kind``.

        The caller names the class, because this package may not import panels, not even for their types.
        """
        self.show_panel(panel)
        view = self.panels[panel].view
        assert isinstance(view, kind)
        return view

    def hide_panel(self, panel: str) -> None:
        """Close the panel with this id, unless it is a fixed part of the window in its present mode."""
        self.arrangement.close(panel)

    def is_panel_shown(self, panel: str) -> bool:
        """Return whether the user can see the panel with this id."""
        return panel in self.arrangement.shown

    def show_in_panel(self, panel: PanelId, thing: object) -> None:
        """Open a panel that shows details about an object, such as a rule or an event."""
        self.open_panel(panel).look_at(thing)
