"""Stores the user's settings, the recent files and the positions of the splitters."""

from collections.abc import Callable
from fractions import Fraction
from pathlib import Path
from typing import Any, Generic, TypeVar

from PySide6.QtCore import QByteArray, QObject, QRect, QSettings, QStandardPaths, Qt, Signal
from PySide6.QtGui import QGuiApplication

from raftviz.compat.moved_files import current_path
from raftviz.core.session.playback import SPEEDS
from raftviz.ui.base.theme.theme import THEMES

SCALES = (0.8, 0.9, 1.0, 1.15, 1.3, 1.5, 1.75, 2.0)
"""The text sizes that users can choose. 1.0 is the normal size."""

MOST_RECENT = 10
"""The maximum length of the lists of recent files and recent commands."""

_RESETTABLE = ("look", "playback", "lessons/folder", "lessons/student", "start", "layout")
"""The groups of settings that the button *Reset to defaults* deletes.

The lists of recent files and commands, and the number of a begun final test, aren't among them.
"""

_LARGEST_FACTOR = 20
"""A saved size that is this many times its default size cannot come from a splitter."""

_LARGE = Qt.WindowState.WindowMaximized | Qt.WindowState.WindowFullScreen


Value = TypeVar("Value")


class _Setting(Generic[Value]):
    """A setting, which is saved under a key.

    ``read`` converts the saved value. If this is not possible, the setting has its default value.
    ``write`` returns the value to save. If other processes add to the value, it ``is_shared``.
    """

    def __init__(
        self,
        key: str,
        default: Value,
        read: Callable[[Any], Value],
        write: Callable[[Value], object] = str,
        *,
        is_shared: bool = False,
    ) -> None:
        self._key, self._default, self._read, self._write = key, default, read, write
        self._is_shared = is_shared

    def __get__(self, preferences: "Preferences", _: type) -> Value:
        if self._is_shared:
            preferences.sync()
        kept = preferences.value(self._key)
        try:
            return self._default if kept is None else self._read(kept)
        except (KeyError, TypeError, ValueError):
            return self._default

    def __set__(self, preferences: "Preferences", value: Value) -> None:
        preferences.keep(self._key, self._write(value))
        if self._is_shared:
            preferences.sync()


def _switch(key: str, *, default: bool) -> _Setting[bool]:
    """Return a setting that is saved as “yes” or “no”."""
    texts = {True: "yes", False: "no"}
    return _Setting(key, default, {"yes": True, "no": False}.__getitem__, texts.__getitem__)


def system_reduces_motion() -> bool:
    """Return whether the system's accessibility settings ask for less motion. Qt knows this from 6.12 on."""
    style_hints = QGuiApplication.styleHints()  # PySide invalidates ``hints`` when this object goes
    hints = style_hints.accessibility()
    return (
        hasattr(hints, "motionPreference")
        and hints.motionPreference() is Qt.MotionPreference.ReducedMotion
    )


def saved_settings() -> QSettings:
    """Return the user's settings. Tests choose another default format, to avoid the registry of Windows."""
    return QSettings(QSettings.defaultFormat(), QSettings.Scope.UserScope, "raftviz", "raftviz")


class Preferences(QObject):
    """Reads and writes settings, layouts and recent files. Invalid values are ignored.

    ``kept`` stores the values on disk. If it is None, the values are lost when raftviz closes.
    """

    recent_changed = Signal()

    theme = _Setting("look/theme", "system", {name: name for name in THEMES}.__getitem__)
    """The name of the theme, or ``"system"`` to use the desktop's theme."""
    text_scale = _Setting(
        "look/text_scale", 1.0, lambda kept: SCALES[SCALES.index(float(kept))], float
    )
    """The text size: one of ``SCALES``."""
    _motion = _Setting("look/reduced_motion", "system", str)
    """“yes” reduces motion and “never” doesn't. With any other value, the system decides."""
    speed = _Setting[Fraction | None](
        "playback/speed",
        None,
        {str(speed): speed for speed in SPEEDS}.__getitem__,
        lambda speed: str(speed or "auto"),
    )
    """The playback speed at startup, or None if raftviz chooses the speed (*Auto*)."""
    welcome = _switch("start/welcome", default=True)
    """Whether the home page appears at startup."""
    last_opened = _Setting("files/last", "", lambda kept: current_path(str(kept)))
    """The path of the file or lesson that was opened last. The home page lists it first.

    The path is empty if the last session was closed with unsaved changes.
    """
    student = _Setting("lessons/student", "", str)
    """The name of the current student, or an empty text if there is none."""
    lesson_folder = _Setting("lessons/folder", "", str)
    """The folder with the user's own lessons, or an empty text if there is none."""
    final_test = _Setting("lessons/final_test", 0, int)
    """The number of the final test that the user opened last, or 0.

    The questions of a final test depend on its number.
    """
    homework = _Setting("files/homework", "", str)
    """The file of the open assignment, or an empty text. The window offers it again after a restart."""
    solved_rules = _Setting[tuple[str, ...]](
        "rules/solved", (), lambda kept: tuple(str(kept).splitlines()), "\n".join, is_shared=True
    )
    """The changed rules with which the user has done harm in *Break it yourself*."""
    explained_plans = _Setting[tuple[str, ...]](
        "files/explained", (), lambda kept: tuple(str(kept).splitlines()), "\n".join, is_shared=True
    )
    """The paths of the class plans whose teacher has been told that some of their notes have become private."""
    window_area = _Setting[QRect | None]("layout/window", None, QRect, lambda area: area)
    """The saved position and size of the window. If the window is maximized, this is its normal size."""
    window_state = _Setting(
        "layout/window_state",
        Qt.WindowState.WindowNoState,
        lambda kept: Qt.WindowState(int(kept)) & _LARGE,
        lambda state: str((state & _LARGE).value),
    )
    """Whether the window is maximized or in full screen."""
    private_screen = _Setting("layout/private_screen", "", str)
    """The ``identity_of`` the screen on which the teacher has asked for the notes, or an empty text."""
    former_geometry = _Setting("layout/geometry", QByteArray(), QByteArray)
    """The position of the window in Qt's format, from an earlier version of raftviz, or an empty array."""
    drawer = _Setting[str | None]("layout/drawer", None, str)
    """The id of the panel in the open drawer, an empty text if it is closed, or None if nothing is saved."""
    former_layout = _Setting(
        "layout/state", b"", lambda kept: bytes(QByteArray(kept).data()), QByteArray
    )
    """The positions of the panels in Qt's format, from an earlier version of raftviz."""

    def __init__(self, kept: QSettings | None = None) -> None:
        super().__init__()
        self._kept = kept
        self._here: dict[str, object] = {}

    @property
    def reduced_motion(self) -> bool:
        """Whether messages move in steps instead of smoothly. Choosing what the system wants follows it again."""
        return self._motion == "yes" or (self._motion != "never" and system_reduces_motion())

    @reduced_motion.setter
    def reduced_motion(self, reduced: bool) -> None:
        if reduced == system_reduces_motion():
            self._motion = "system"
        else:
            self._motion = "yes" if reduced else "never"

    def check(self) -> str:
        """Return an error message if the settings cannot be saved, else an empty text."""
        kept = self._kept
        if kept is None or (kept.isWritable() and kept.status() == QSettings.Status.NoError):
            return ""
        return f"Your settings can't be saved. Check that {kept.fileName()} is writable."

    def value(self, key: str) -> object:
        """Return the value that is saved under a key, or None."""
        return self._here.get(key) if self._kept is None else self._kept.value(key)

    def keep(self, key: str, value: object) -> None:
        """Save a value under a key."""
        if self._kept is None:
            self._here[key] = value
        else:
            self._kept.setValue(key, value)

    def sync(self) -> None:
        """Write this process's changes and read those of others, which Qt would otherwise overwrite."""
        if self._kept is not None:
            self._kept.sync()

    def _put_first(self, key: str, item: str) -> None:
        """Put an item at the top of a saved list, such as the list of recent files."""
        others = [other for other in self._items(key) if other != item]
        self.keep(key, [item, *others][:MOST_RECENT])
        self.sync()

    def _items(self, key: str) -> list[str]:
        self.sync()
        kept = self.value(key)
        items = kept if isinstance(kept, list) else [kept]
        return [item for item in items if isinstance(item, str) and item][:MOST_RECENT]

    def reset(self) -> None:
        """Reset all settings and layouts. Keep the lists of recent files and recent commands."""
        for group in _RESETTABLE:
            self._remove(group)

    def _remove(self, group: str) -> None:
        if self._kept is not None:
            self._kept.remove(group)
        for key in [key for key in self._here if f"{key}/".startswith(f"{group}/")]:
            del self._here[key]

    @property
    def recent(self) -> list[str]:
        """The recently opened or saved files, latest first."""
        return [*dict.fromkeys(map(current_path, self._items("files/recent")))]

    def add_recent(self, file: str) -> None:
        """Add a file to the top of the list of recent files."""
        self._put_first("files/recent", file)
        self.last_opened = file
        self.recent_changed.emit()

    def forget_recent(self) -> None:
        """Delete all files from the list of recent files."""
        self.keep("files/recent", [])
        self.last_opened = ""
        self.recent_changed.emit()

    @property
    def own_code(self) -> list[str]:
        """The user's Python files that raftviz can run, latest first.

        The user has confirmed each file.
        """
        return self._items("lab/own_code")

    def add_own_code(self, file: str) -> None:
        """Store that the user has confirmed a Python file, so that raftviz can run this file."""
        self._put_first("lab/own_code", file)

    @property
    def own_programs(self) -> list[str]:
        """The implementations of Raft that the user has confirmed for a check, latest first."""
        return self._items("lab/own_programs")

    def add_own_program(self, program: str) -> None:
        """Store that the user has confirmed a program. ``program`` is the text of a ``CheckTarget``."""
        self._put_first("lab/own_programs", program)

    @property
    def recent_commands(self) -> list[str]:
        """The ids of the commands that the user ran from the command palette, latest first."""
        return self._items("palette/recent")

    def add_recent_command(self, command: str) -> None:
        """Add the id of a command to the top of the list of recent commands."""
        self._put_first("palette/recent", command)

    @property
    def lesson_folders(self) -> tuple[Path, ...]:
        """A tuple with the folder of the user's own lessons, or an empty tuple if there is none."""
        return (Path(self.lesson_folder),) if self.lesson_folder else ()

    def folder_for_own_files(self) -> Path:
        """Return the folder for new lessons and class plans. Raises OSError if it cannot be created.

        If the user has not chosen a folder, choose one in the user's documents.
        """
        documents = QStandardPaths.writableLocation(
            QStandardPaths.StandardLocation.DocumentsLocation
        )
        folder = Path(self.lesson_folder or Path(documents, "raftviz lessons"))
        folder.mkdir(parents=True, exist_ok=True)
        self.lesson_folder = str(folder)
        return folder

    def size_factor(self, name: str) -> float:
        """Return the size that the user has given to a part of the window, as a factor of its default."""
        try:
            factor = float(str(self.value(f"layout/sizes/{name}")))
        except ValueError:
            return 1.0
        return factor if 0 < factor < _LARGEST_FACTOR else 1.0

    def keep_size_factor(self, name: str, factor: float) -> None:
        """Save the size of a part of the window, as a factor of its default size."""
        self.keep(f"layout/sizes/{name}", factor)

    def forget_size_factors(self) -> None:
        """Give all parts of the window their default sizes."""
        self._remove("layout/sizes")
