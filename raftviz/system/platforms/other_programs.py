"""Keep the libraries of the app away from other programs, such as the user's editor.

PyInstaller, PySide6 and Tk add folders of the app to the search paths of the process. Other programs would
inherit these paths, and load libraries that do not fit them. See "Common Issues and Pitfalls" in the manual of
PyInstaller. The app resets two paths at its start (``app/launcher.py``). It needs the others while it runs.
"""

import os
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path


def without_app_folders(environment: Mapping[str, str]) -> dict[str, str]:
    """Return the environment for another program. Outside of the app, return an unchanged copy."""
    if not hasattr(sys, "_MEIPASS"):
        return dict(environment)
    folder = Path(sys._MEIPASS)  # noqa: SLF001 - PyInstaller documents this name
    if folder.parent.name == "Contents":  # A bundle of macOS has its data beside its libraries.
        folder = folder.parent
    own = folder, folder.resolve()
    cleaned = {}
    for name, value in environment.items():
        parts = value.split(os.pathsep)
        if kept := [part for part in parts if not any(map(Path(part).is_relative_to, own))]:
            cleaned[name] = os.pathsep.join(kept)
    return cleaned


@contextmanager
def starting_other_program() -> Iterator[None]:
    """Remove the folders of the app from ``os.environ`` in this block, for calls that take no environment."""
    cleaned = without_app_folders(os.environ)
    before = {name: value for name, value in os.environ.items() if cleaned.get(name) != value}
    for name in before:
        if name in cleaned:
            os.environ[name] = cleaned[name]
        else:
            del os.environ[name]
    try:
        yield
    finally:
        os.environ.update(before)
