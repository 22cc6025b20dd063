"""The results and files that commands write, and the errors that they report."""

import contextlib
import json
import os
import shutil
import sys
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING, Any, NoReturn

from raftviz.cli.exit_codes import BAD_INPUT
from raftviz.system.platforms.terminal import file_name_fault, is_closed_pipe

if TYPE_CHECKING:
    from raftviz.files.output_file import OutputFile


def print_warning(sentence: str) -> None:
    """Print a message that is not a part of the result."""
    sys.stderr.write(f"raftviz: {sentence}\n")


def exit_with_error(sentence: str) -> NoReturn:
    """Print an error message and exit with the code for invalid input."""
    print_warning(sentence)
    sys.exit(BAD_INPUT)


@contextlib.contextmanager
def exit_on(*kinds: type[Exception]) -> Iterator[None]:
    """If one of these exceptions is raised, print its message and exit. This also works as a decorator."""
    try:
        yield
    except kinds as error:
        exit_with_error(str(error))


_RENAME = "Choose a different name"


def checked(out: "OutputFile", remedy: str = _RENAME, advice: str = "") -> "OutputFile":
    """Return ``out``. If the file must not or cannot be written, print an error and exit.

    ``remedy`` says how to get another name. If the file is protected, ``advice`` ends the message.
    """
    with _exit_if_unwritable(out, remedy, advice):
        out.check(force=_is_forced())
    return out


def check_existing(
    files: Iterable["OutputFile"], refuse: Callable[[str], NoReturn] = exit_with_error
) -> None:
    """Check the files that a command may write into a folder, which doesn't have to exist yet."""
    for file in files:
        if os.path.lexists(file.path):
            with _exit_if_unwritable(file, refuse=refuse):
                file.check(force=_is_forced())


@contextlib.contextmanager
def writing(out: "OutputFile", *, creates_folder: bool = False) -> Iterator[Path]:
    """Yield the path to write with ``raftviz.system.atomic_write``. All commands write their files in this block.

    If the file must not or cannot be written, print an error and exit.
    """
    with _exit_if_unwritable(out):
        if creates_folder:
            out.path.parent.mkdir(parents=True, exist_ok=True)
        with out.writing(force=_is_forced()) as path:
            yield path


def _is_forced() -> bool:
    import click  # noqa: PLC0415 - the first start imports this module before click is installed

    return bool(click.get_current_context().meta["force"])


@contextlib.contextmanager
def _exit_if_unwritable(
    out: "OutputFile",
    remedy: str = _RENAME,
    advice: str = "",
    refuse: Callable[[str], NoReturn] = exit_with_error,
) -> Iterator[None]:
    from raftviz.files.output_file import ProtectedFileError  # noqa: PLC0415 - opening the window doesn't need it

    start = f"can't write {out.path}"
    if fault := file_name_fault(out.path.name):
        refuse(f"{start}: {fault}. Choose a different name.")
    try:
        yield
    except ProtectedFileError as error:
        refuse(
            f"{start}: {error.strerror}. {remedy}, or add --force to replace it. {advice}".strip()
        )
    except shutil.SameFileError as error:
        refuse(f"{start}: {error.strerror}. {remedy}.")
    except OSError as error:
        if is_closed_pipe(error):
            raise  # the reader needs no more data, so a message would only disturb
        refuse(f"{start}: {error.strerror or error}")


def print_saved(out: "OutputFile", sentence: str) -> None:
    """Say that a file was written. If the file is the standard output, keep the sentence out of it."""
    (sys.stderr if out.descriptor == 1 else sys.stdout).write(f"{sentence}\n")


def print_json(result: Any) -> None:
    """Print the result of a command for other programs."""
    sys.stdout.write(f"{json.dumps(result, indent=1)}\n")
