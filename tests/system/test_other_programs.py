"""Programs that the app starts do not inherit its folders."""

import os
import sys

import pytest
from PySide6.QtGui import QDesktopServices

from raftviz.system.platforms import desktop
from raftviz.system.platforms.other_programs import starting_other_program, without_app_folders
from raftviz.system.platforms.process_tree import ProcessTree
from raftviz.ui.base.files.editor import edit_file


@pytest.fixture
def app(tmp_path, monkeypatch):
    """Let this process look like the app, and return the folder of its libraries."""
    folder = tmp_path / "_internal"
    monkeypatch.setattr(sys, "_MEIPASS", str(folder), raising=False)
    monkeypatch.setenv("TCL_LIBRARY", str(folder / "_tcl_data"))
    return folder


def test_a_search_path_loses_only_the_folders_of_the_app(app) -> None:
    others = [f"{app}2", "", str(app.parent)]
    path = os.pathsep.join([str(app / "PySide6"), *others, str(app)])

    assert without_app_folders({"PATH": path, "EMPTY": ""}) == {
        "PATH": os.pathsep.join(others),
        "EMPTY": "",
    }


def test_the_data_of_a_bundle_of_macos_belongs_to_the_app(tmp_path, monkeypatch) -> None:
    contents = tmp_path / "raftviz.app" / "Contents"
    monkeypatch.setattr(sys, "_MEIPASS", str(contents / "Frameworks"), raising=False)

    assert not without_app_folders({"QML2_IMPORT_PATH": str(contents / "Resources" / "qml")})


def test_the_app_gets_its_folders_back(app) -> None:
    before = dict(os.environ)

    with pytest.raises(FileNotFoundError), starting_other_program():
        raise FileNotFoundError

    assert dict(os.environ) == before


@pytest.mark.parametrize("environment", [None, os.environ], ids=["inherited", "given"])
def test_a_checked_program_does_not_get_the_folders(app, environment) -> None:
    program = "import os; print('TCL_LIBRARY' in os.environ)"
    tree = ProcessTree([sys.executable, "-c", program], None, environment)
    output, _ = tree.root.communicate()
    tree.end()

    assert output.strip() == b"False"


@pytest.mark.parametrize("on_windows", [False, True])
def test_the_editor_does_not_get_the_folders(app, monkeypatch, on_windows) -> None:
    seen = []

    def start(*_) -> None:
        seen.append(os.environ.get("TCL_LIBRARY"))

    monkeypatch.setattr(desktop, "IS_WINDOWS", on_windows)
    monkeypatch.setattr(desktop, "IS_MACOS", False)
    monkeypatch.setattr(os, "startfile", start, raising=False)
    monkeypatch.setattr(QDesktopServices, "openUrl", start)

    edit_file(app.parent / "exercises.py")

    assert seen == [None]
