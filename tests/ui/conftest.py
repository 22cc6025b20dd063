"""Fixtures for the tests of the window."""

from collections.abc import Iterator
from functools import cache

import pytest
from PySide6.QtWidgets import QApplication, QWidget

from raftviz.ui.teaching.write_raft import file_choice
from tests.ui.user import SharedWindow


@pytest.fixture(scope="module")
def shared_window(qapp: QApplication) -> Iterator[SharedWindow]:
    """Open one window for all tests of a module."""
    shared = SharedWindow()
    yield shared
    shared.close()


@pytest.fixture
def discards_window(shared_window: SharedWindow) -> Iterator[None]:
    """Replace the shared window after a test that changes more than ``SharedWindow`` restores."""
    yield
    shared_window.replace()


@pytest.fixture
def shared_plots() -> Iterator[None]:
    """Accept the hidden widgets that pyqtgraph creates for the plots in a shared window.

    These widgets have no parent. They exist as long as the panel with the plots.
    """
    yield
    for widget in QApplication.topLevelWidgets():
        if type(widget) is QWidget and widget.isHidden():
            widget.setProperty("shared", True)


@pytest.fixture(autouse=True)
def empty_documents(
    tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Keep the files that students type in *Write Raft* out of the user's documents."""
    folder = cache(lambda: tmp_path_factory.mktemp("documents"))
    monkeypatch.setattr(file_choice, "documents_folder", folder)
