"""The exit codes that all commands share.

Python and click end a program with the code 1 after any error. For raftviz, 1 means that the command has found
a mistake, such as a violation of Raft. So all other errors get their own codes here.
"""

import contextlib
import errno
import os
import sys
from collections.abc import Iterator
from types import TracebackType
from typing import NoReturn

from raftviz.system.platforms.desktop import NoFontError
from raftviz.system.platforms.terminal import is_closed_pipe

FAILED = 1
"""The exit code if a property of Raft was violated, or if a check failed."""

BAD_INPUT = 2
"""The exit code if a command cannot run, for example because of invalid input."""

INTERNAL_ERROR = 70
"""The exit code after a bug in raftviz, or if memory ran out. Other programs call it ``EX_SOFTWARE``."""

INTERRUPTED = 130
"""The exit code after Ctrl+C, as in a shell."""

CLOSED_PIPE = 141
"""The exit code if the program that reads the output has ended, as in a shell."""

_NO_SPACE = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)


@contextlib.contextmanager
def exit_on_any_error(*handled: type[Exception]) -> Iterator[None]:
    """Exit with the right code after any exception, except those that the caller handles."""
    try:
        try:
            yield
        finally:
            if sys.stdout is not None:
                sys.stdout.flush()
    except handled:
        raise
    except KeyboardInterrupt:
        _exit(INTERRUPTED, "Stopped.")
    except NoFontError as error:
        _exit(BAD_INPUT, f"raftviz: {error}")
    except MemoryError:
        _exit(INTERNAL_ERROR, "raftviz: out of memory")
    except Exception as error:  # noqa: BLE001 - this is the last handler
        if is_closed_pipe(error):
            _exit(CLOSED_PIPE)
        if isinstance(error, OSError) and error.errno in _NO_SPACE:
            _exit(BAD_INPUT, f"raftviz: can't write the output: {error.strerror}")
        import traceback  # noqa: PLC0415 - rarely needed

        _exit_after_bug(traceback.format_exc())


@contextlib.contextmanager
def exit_on_errors_in_qt() -> Iterator[None]:
    """If Qt has reported an exception in this block, exit with the code for internal errors at its end.

    Qt passes the exceptions of its callbacks to ``sys.excepthook``, and continues.
    """
    previous, has_failed = sys.excepthook, False

    def report(kind: type[BaseException], error: BaseException, at: TracebackType | None) -> None:
        nonlocal has_failed
        has_failed = has_failed or isinstance(error, Exception)
        previous(kind, error, at)

    sys.excepthook = report
    try:
        yield
    finally:
        sys.excepthook = previous
        if has_failed:
            _exit_after_bug("")


def _exit_after_bug(details: str) -> NoReturn:
    _exit(INTERNAL_ERROR, f"{details}raftviz: internal error. This is a bug in raftviz.")


def _exit(code: int, message: str = "") -> NoReturn:
    """Print a message and exit with this code, even if the output cannot be written."""
    for stream, text in ((sys.stdout, ""), (sys.stderr, message and f"{message}\n")):
        try:
            if stream is not None:
                stream.write(text)
                stream.flush()
        except OSError:
            # Python would try to write the rest again when it ends, and then change the exit code.
            os.dup2(os.open(os.devnull, os.O_WRONLY), stream.fileno())
    sys.exit(code)
