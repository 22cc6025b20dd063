"""Start Python in a child process, from a clone, from an installed package and from the app.

The app contains no ``python``. It has two programs: one opens the window, and the other is the command
line. The command line also understands ``-P -m`` and ``-P -c``, so it takes the place of ``python``.
"""

import sys
from pathlib import Path

from raftviz.system.platforms import IS_WINDOWS

IS_APP: bool = getattr(sys, "frozen", False)
"""Whether this is the self-contained app. It has no pip, and nothing can be installed in it."""

CONSOLE_PROGRAM = "raftviz"
WINDOW_PROGRAM = "raftviz-window"

_CREATE_NO_WINDOW = 0x08000000

OWN_CONSOLE = _CREATE_NO_WINDOW if IS_WINDOWS else 0
"""The ``creationflags`` of a subprocess with a hidden console, which Ctrl+C in the terminal does not reach."""


def python_program() -> str:
    """Return the path of the Python interpreter. In the app, return the path of the command line."""
    if not IS_APP:
        return sys.executable
    return str(Path(sys.executable).with_stem(CONSOLE_PROGRAM))


def python_command(*arguments: str) -> list[str]:
    """Return the command that runs Python with these arguments, which begin with ``-m`` or ``-c``.

    With the option ``-P``, the child imports no modules from the current folder. Start the command
    with ``creationflags=console_flags()``.
    """
    return [python_program(), "-P", *arguments]


def console_flags() -> int:
    """Return the ``creationflags`` with which a child process opens no console window.

    Windows opens such a window if the parent has no console. Otherwise, the child shares the console
    of its parent, so that it can print there.
    """
    has_no_console = Path(sys.executable).stem.lower() in (WINDOW_PROGRAM, "pythonw")
    return _CREATE_NO_WINDOW if IS_WINDOWS and has_no_console else 0


def installation_advice(requirement: str) -> str:
    """Return a sentence that says how to get an optional package, such as ``distributed``."""
    if IS_APP:
        return "It isn't included in the packaged app, so start raftviz from a clone of its repository instead"
    program = f'"{sys.executable}"' if " " in sys.executable else sys.executable
    return f"Install it with: {program} -m pip install {requirement}"
