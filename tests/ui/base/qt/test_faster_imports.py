"""Tests of imports after PySide6 was imported."""

import inspect
from pathlib import Path
from types import ModuleType

import pytest

from raftviz.ui.base.qt.faster_imports import make_imports_faster


def test_pyside6_does_not_read_the_source_of_new_modules(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "module_with_pyside6.py").write_text("import PySide6\n")
    monkeypatch.syspath_prepend(tmp_path)
    read: list[ModuleType] = []
    monkeypatch.setattr(inspect, "getsource", read.append)

    make_imports_faster()
    __import__("module_with_pyside6")  # PySide6 changes this function, but not import_module

    assert read == []
