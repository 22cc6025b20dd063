"""Fixtures that separate all tests from the screen, from the user's settings and from each other."""

import ctypes
import gc
import multiprocessing
import os
import shutil
from collections.abc import Iterator
from itertools import count
from multiprocessing.context import BaseContext
from pathlib import Path

import pytest
from hypothesis import settings
from hypothesis.internal.conjecture import providers
from hypothesis.internal.constants_ast import Constants
from hypothesis.internal.entropy import deterministic_PRNG

from raftviz.compat import ARCHIVE

# Do not show the windows of tests on the screen.
os.environ["QT_QPA_PLATFORM"] = "offscreen"

from PySide6.QtCore import QCoreApplication, QEvent, QObject, QSettings, QTimer
from PySide6.QtGui import QCursor
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot
from shiboken6 import Shiboken

from raftviz.resources import DATA_VARIABLE
from raftviz.system import process_context
from raftviz.system.platforms import IS_WINDOWS
from raftviz.system.platforms.letter_case import use_english_letter_case
from raftviz.ui.qapplication import prepare_fonts
from tests.course import shipped_course, use_sample_course
from tests.virtual_screens import virtual_screens

# Show the compared values if an assertion fails in a helper module.
pytest.register_assert_rewrite(
    *(f"tests.{path.name}" for path in Path(__file__).parent.iterdir() if path.is_dir())
)

use_sample_course()

# pytest-qt creates the QApplication of the tests.
prepare_fonts()

# Draw the same few examples in every run and ignore the machine's speed. Hypothesis defines the profile "ci".
settings.register_profile("dev", settings.get_profile("ci"), max_examples=15)
# Draw many new examples: `python3 -m raftviz test --hypothesis-profile=campaign`. The parent is named
# because the default one is "ci" wherever the variable CI is set.
settings.register_profile(
    "campaign",
    settings.get_profile("default"),
    max_examples=2_000,
    deadline=None,
    print_blob=True,
)
settings.load_profile("dev")

# A time limit only ends a test that hangs. The default limits are too short for a busy machine.
for _wait in (QtBot.waitActive, QtBot.waitExposed, QtBot.waitSignal, QtBot.waitUntil):
    _wait.__kwdefaults__["timeout"] = 300_000

# Hypothesis also draws numbers and strings from the source of each imported module outside site-packages.
# The examples would depend on the tests that ran before in the same process. No setting disables this.
providers._get_local_constants = Constants


# Collecting the tests creates many objects and leaves no garbage.
gc.disable()

# Hypothesis registers its random number generator before the first random test. This reads all objects that exist,
# so do it before the tests are collected.
with deterministic_PRNG():
    pass


def _is_wine() -> bool:
    return IS_WINDOWS and hasattr(ctypes.CDLL("ntdll"), "wine_get_version")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--slow", action="store_true", help="Run the slow tests instead of the quick ones."
    )


def pytest_configure(config: pytest.Config) -> None:
    """Choose the quick or the slow tests. A path, -k, -m and a campaign choose from all tests."""
    option = config.option
    if option.help:  # pytest stops parsing at --help, so other options may be missing
        return
    if option.slow:
        option.markexpr = f"slow and ({option.markexpr})" if option.markexpr else "slow"
    elif not (option.file_or_dir or option.keyword or option.markexpr or option.hypothesis_profile):
        option.markexpr = "not slow"


def pytest_itemcollected(item: pytest.Item) -> None:
    """Count each long test among the slow ones."""
    if item.get_closest_marker("long"):
        item.add_marker("slow")


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Skip the tests that this system cannot run, with the reasons in their marks."""
    lacks = {"posix": IS_WINDOWS, "not_in_wine": _is_wine()}
    for name in (name for name, is_lacking in lacks.items() if is_lacking):
        for item in items:
            if mark := item.get_closest_marker(name):
                item.add_marker(pytest.mark.skip(reason=f"{name}: {mark.args[0]}"))


def pytest_collection_finish() -> None:
    """Make the garbage collector ignore the collected tests and the imported modules.

    Checking all of them takes 0.2 seconds. With the default thresholds, this would happen often.
    """
    gc.set_threshold(50_000, 20, 20)
    gc.freeze()
    gc.enable()


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_runtest_protocol(item: pytest.Item, nextitem: pytest.Item | None) -> Iterator[None]:
    """After the tests of a file, free their garbage, and let the collector ignore what remains."""
    result = yield
    if nextitem is None or nextitem.path != item.path:
        gc.collect()
        gc.freeze()
    return result


@pytest.fixture(scope="session", autouse=True)
def started_qt(request: pytest.FixtureRequest) -> None:
    """Start Qt with two virtual screens, before a tested command can start it with one."""
    with virtual_screens():
        request.getfixturevalue("qapp")
    use_english_letter_case()


@pytest.fixture(scope="session")
def settings_folders(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """Yield paths of folders that do not exist yet. QSettings creates a folder when it saves a file."""
    parent = tmp_path_factory.mktemp("settings")
    return (parent / str(number) for number in count())


@pytest.fixture(autouse=True)
def empty_settings(settings_folders: Iterator[Path]) -> None:
    """Let QSettings use a new folder for each test."""
    folder = os.fspath(next(settings_folders))
    # The native format ignores the path on Windows and macOS. There, it would change the user's settings.
    QSettings.setDefaultFormat(QSettings.Format.IniFormat)
    for scope in (QSettings.Scope.UserScope, QSettings.Scope.SystemScope):
        QSettings.setPath(QSettings.Format.IniFormat, scope, folder)


@pytest.fixture
def shipped() -> Iterator[None]:
    """Let the test see the lessons that come with raftviz instead of the sample course."""
    with shipped_course():
        yield


@pytest.fixture(scope="session")
def first_edition_folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("first-edition")
    shutil.unpack_archive(ARCHIVE / "first-edition.zip", folder)
    return folder


@pytest.fixture
def first_edition_course(first_edition_folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the test see the lessons on which students of the first releases have worked."""
    monkeypatch.setenv(DATA_VARIABLE, os.fspath(first_edition_folder))


@pytest.fixture(scope="session", autouse=True)
def empty_user_folders(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Keep raftviz and its child processes away from the user's progress and automatic copies."""
    folder = os.fspath(tmp_path_factory.mktemp("user"))
    with pytest.MonkeyPatch.context() as patch:
        for name in ("XDG_CONFIG_HOME", "XDG_DATA_HOME", "WIN_PD_OVERRIDE_LOCAL_APPDATA"):
            patch.setenv(name, folder)
        yield


@pytest.fixture(autouse=True)
def returned_pointer() -> Iterator[None]:
    """Put the mouse pointer back after each test. Otherwise, it would hover over the next test's window."""
    before = QCursor.pos()
    yield
    if QCursor.pos() != before:
        QCursor.setPos(before)


@pytest.fixture(autouse=True)
def nothing_left_running(request: pytest.FixtureRequest) -> Iterator[None]:
    """Fail if a test does not stop its timers or close its windows, which could disturb later tests."""
    yield
    # Look only after tests that use Qt, because this takes milliseconds.
    if "qapp" not in request.fixturenames:
        return
    left = _left_behind()
    if left:
        # Delete unused objects that refer to each other. This is slow, so do it only if necessary.
        gc.collect()
        left = _left_behind()
    if left:
        # The test may have frozen its own objects.
        gc.unfreeze()
        gc.collect()
        left = _left_behind()
    assert not left, f"left behind by this test: {', '.join(left)}"


def _left_behind() -> list[str]:
    # Closed by pytest-qt, but deleted only by an event loop that no test has.
    QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete.value)
    timers = [
        wrapper
        for wrapper in Shiboken.getAllValidWrappers()
        if isinstance(wrapper, QTimer) and wrapper.isActive()
    ]
    left = (*timers, *QApplication.topLevelWidgets())
    return [repr(thing) for thing in left if not _is_shared(thing)]


def _is_shared(thing: QObject | None) -> bool:
    """Return whether an object belongs to a window that several tests of a module use."""
    while thing is not None:
        if thing.property("shared"):
            return True
        thing = thing.parent()
    return False


def use_fork_server() -> BaseContext:
    """Return a context that starts processes in milliseconds, as copies of a process that has imported raftviz."""
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload(["raftviz.teaching.write_raft.rule_search", "distributed"])
    return context


@pytest.fixture
def quick_processes(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Let raftviz start its processes with a fork server. Windows has none."""
    if not IS_WINDOWS:
        monkeypatch.setattr(process_context, "_Context", use_fork_server)
    process_context.process_context.cache_clear()
    yield
    process_context.process_context.cache_clear()


@pytest.fixture
def clone() -> Path:
    """The checkout that these tests are part of."""
    return Path(__file__).resolve().parent.parent
