"""The code with which both programs of the app start.

raftviz starts Python for its child processes. In the app, these programs take the place of Python, so
they understand the arguments of ``multiprocessing`` and of ``python_command``.
"""

import multiprocessing
import os
import runpy
import sys
from collections.abc import MutableMapping
from pathlib import Path

from raftviz.system.platforms import IS_LINUX, IS_WINDOWS
from raftviz.system.platforms.python_command import WINDOW_PROGRAM


def main() -> None:
    """Run a child process or a command of raftviz, or open the window."""
    _replace_missing_streams()
    if IS_LINUX:
        restore_library_path(os.environ)
    if IS_WINDOWS and hasattr(sys, "_MEIPASS"):
        _reset_dll_folder(sys._MEIPASS)  # noqa: SLF001 - PyInstaller documents this name
    multiprocessing.freeze_support()  # in a process of multiprocessing, this does not return
    match sys.argv[1:]:
        case ["-P", "-m", module, *arguments]:
            sys.argv[1:] = arguments
            runpy.run_module(module, run_name="__main__", alter_sys=True)
        case ["-P", "-c", code, *arguments]:
            sys.argv[:] = ["-c", *arguments]
            exec(compile(code, "<string>", "exec"), {"__name__": "__main__"})
        case arguments:
            from raftviz.cli import entry_point  # noqa: PLC0415 - children start faster without it

            if arguments and Path(sys.executable).stem == WINDOW_PROGRAM:
                # The user has dropped files on the program. It has no terminal for errors.
                sys.argv[1:] = ["open", "--in-window", *arguments]
            entry_point.main()


def _replace_missing_streams() -> None:
    """On Windows, a program without a console has no standard streams. Discard its output."""
    for name, mode in (("stdin", "r"), ("stdout", "w"), ("stderr", "w")):
        if getattr(sys, name) is None:
            setattr(sys, name, Path(os.devnull).open(mode, encoding="utf-8"))  # noqa: SIM115 - stays open


def restore_library_path(environment: MutableMapping[str, str]) -> None:
    """Keep other programs, such as the user's editor, from loading the libraries of the app.

    This process has already read the path. Each child of the app must then set the path again.
    """
    environment.pop("LD_LIBRARY_PATH", None)
    if original := environment.pop("LD_LIBRARY_PATH_ORIG", None):
        environment["LD_LIBRARY_PATH"] = original
    environment["PYINSTALLER_RESET_ENVIRONMENT"] = "1"


def _reset_dll_folder(folder: str) -> None:
    """On Windows, keep other programs from loading the libraries in the folder of the app.

    Children inherit the folder that PyInstaller sets, but not a folder that is added for Python's modules.
    """
    import ctypes  # noqa: PLC0415 - needed only on Windows

    # mypy knows these names only on Windows.
    getattr(os, "add_dll_directory")(folder)  # noqa: B009
    getattr(ctypes, "windll").kernel32.SetDllDirectoryW(None)  # noqa: B009


if __name__ == "__main__":
    main()
