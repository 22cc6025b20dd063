"""Save a simulation in a file, or show it in a window.

Everything that needs Qt runs in another process, which reads a temporary copy of the run. A process can have
only one Qt application, with one platform, in its main thread. So Qt in the user's process would conflict with
the user's own windows, with Matplotlib, and with a later ``show`` after a ``save`` without a display.
"""

import contextlib
import os
import subprocess
import sys
import tempfile
import threading
import warnings
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import IO

from raftviz.api.arguments import duration_us
from raftviz.api.errors import Error, as_error
from raftviz.cli.exit_codes import BAD_INPUT
from raftviz.core.session.session import Session
from raftviz.core.sim.units import in_ms
from raftviz.files.export_marks import TextMark
from raftviz.files.output_file import EXPORTS, PICTURES, OutputFile, OutputKind, ProtectedFileError
from raftviz.files.session_writer import SessionWriter, UnwritableError, outline_of
from raftviz.files.trace_files import FORMATS, Export
from raftviz.resources import PACKAGE_FOLDER
from raftviz.system.atomic_write import write_atomically
from raftviz.system.platforms.processes import end_with_this_process
from raftviz.system.platforms.python_command import OWN_CONSOLE, console_flags, python_command
from raftviz.system.plurals import counted
from raftviz.system.progress_bar import progress_bar, run_with_progress

KINDS = {
    "raft": OutputKind.SESSION,
    **{ending: form.kind for ending, form in FORMATS.items()},
    **{ending.removeprefix("."): kind for ending, kind in EXPORTS.items()},
}
"""What a file contains, by the ending of its name."""


def save(
    session: Session, path: Path, times_ms: Mapping[str, float | None], *, force: bool
) -> None:
    """Save a run in the format that the ending of ``path`` names. Raises Error.

    ``times_ms`` has the values of the options ``from``, ``to`` and ``at``.
    """
    ending = path.suffix.lower().removeprefix(".")
    if (kind := KINDS.get(ending)) is None:
        endings = ", ".join(f".{known}" for known in KINDS)
        raise Error(f"the new file's name must end in one of {endings}, but you gave “{path.name}”")
    options = _time_options(session, kind, times_ms)
    if kind is OutputKind.SESSION and session.is_recording:
        raise Error("a recording can't be saved as a .raft file. Use a name that ends in .jsonl.")
    try:
        with OutputFile(path, kind).writing(force=force) as out:
            if kind is OutputKind.SESSION or ending in FORMATS:
                _write(session, out, ending)
            else:
                write_atomically(out, _drawn(session, ending, options))
    except ProtectedFileError as error:
        raise Error(
            f"can't write {path}: {error.strerror}. Choose a different name, or pass force=True to replace it."
        ) from None
    except (OSError, ValueError) as error:  # ValueError: the name is not valid
        reason = error.strerror if isinstance(error, OSError) else None
        raise Error(f"can't write {path}: {reason or error}") from None
    if kind is not OutputKind.SESSION and (notice := session.history.export_notice):
        warnings.warn(notice, stacklevel=3)


def _time_options(
    session: Session, kind: OutputKind, times_ms: Mapping[str, float | None]
) -> list[str]:
    """Return the options of the command line for these times. Raises Error if they do not fit the file."""
    times_us = {key: duration_us(at) for key, at in times_ms.items() if at is not None}
    if times_us.keys() - {"at"} and kind not in (OutputKind.PAGE, OutputKind.GIF):
        raise Error("from_ms and to_ms only work for pages (.html) and animations (.gif)")
    if "at" in times_us and kind not in PICTURES.values():
        raise Error("at_ms only works for pictures (.png, .svg, and .pdf)")
    if times_us.get("at", 0) > session.time_us:
        raise Error(f"at_ms is too late: the run ends at {in_ms(session.time_us)} ms")
    if kind in PICTURES.values() and not session.time_us:
        times_us["at"] = 0  # without a time, the command line would first run the cluster
    return [f"--{key}={in_ms(at_us)}" for key, at_us in times_us.items()]


def page_of(session: Session) -> str:
    """Return the page that plays a run. Raises Error."""
    with as_error(OSError):
        return _drawn(session, "html", []).decode()


def session_text(session: Session) -> str:
    """Return the text of a session file. Raises Error."""
    with as_error(UnwritableError):
        return SessionWriter(session.history).write(outline_of(session))


def show(session: Session, *, wait: bool) -> None:
    """Open a window, which stays open after this process has ended. Raises Error."""
    with as_error(OSError), _copy_of(session) as copy, tempfile.TemporaryFile() as errors:
        # In a session of its own, the window does not receive Ctrl+C from a terminal or a notebook.
        process = _start(["show", str(copy)], errors, start_new_session=True)
        assert process.stdout is not None
        with process.stdout:
            is_open = bool(process.stdout.readline())
        if not is_open:
            raise _failure(process.wait(), errors)
    waiter = threading.Thread(target=process.wait, daemon=True)
    waiter.start()
    if wait:
        waiter.join()


def _write(session: Session, path: Path, ending: str, *, keeps_notes: bool = False) -> None:
    if ending not in FORMATS:
        write_atomically(path, TextMark.RUN.add_to(session_text(session)))
        return
    export = Export(
        session.history, session.title, path, ending, is_marked=True, keeps_notes=keeps_notes
    )
    run_with_progress("Writing", export)


@contextlib.contextmanager
def _copy_of(session: Session) -> Iterator[Path]:
    """Yield a file with the run, in a temporary folder."""
    ending = "raft" if session.history.is_repeatable else "jsonl"
    with tempfile.TemporaryDirectory(prefix="raftviz-") as folder:
        path = Path(folder, f"run.{ending}")
        _write(session, path, ending, keeps_notes=True)
        yield path


def _drawn(session: Session, ending: str, options: list[str]) -> bytes:
    """Return the page, the animation or the picture that the command line creates."""
    settings = session.history.settings
    with _copy_of(session) as copy, tempfile.TemporaryFile() as errors:
        # The name of a page is its title if the run has no title.
        out = copy.with_name(
            f"{counted(len(session.moment.servers), 'server')}, seed {settings.seed}.{ending}"
        )
        command = ["screenshot", "--session"] if ending == "png" else ["export"]
        with _start([*command, str(copy), str(out), *options], errors) as process:
            try:
                end_with_this_process(process.pid)
                printed = _output_of(process)
            finally:
                process.kill()  # after Ctrl+C, the process may still run
        if process.returncode:
            raise _failure(process.returncode, errors)
        for warning in printed.decode(errors="replace").splitlines():
            warnings.warn(warning, stacklevel=4)  # the line that called the ``Simulation``
        return out.read_bytes()


def _output_of(process: "subprocess.Popen[bytes]") -> bytes:
    """Wait for what a process prints. If this takes long, show the time in the terminal."""
    with progress_bar(bar_format="Drawing {elapsed}", delay=1.0, leave=False, disable=None) as bar:
        while True:
            with contextlib.suppress(subprocess.TimeoutExpired):
                return process.communicate(timeout=1)[0]
            bar.update()


def _start(
    words: list[str], errors: IO[bytes], *, start_new_session: bool = False
) -> "subprocess.Popen[bytes]":
    """Start ``qt_process``. It finds the same modules as this process, also after a change of the folder."""
    folders = [*filter(os.path.isabs, map(str, sys.path)), str(PACKAGE_FOLDER.parent)]
    return subprocess.Popen(
        python_command("-m", "raftviz.api.qt_process", *words),
        creationflags=OWN_CONSOLE if start_new_session else console_flags(),
        env={**os.environ, "PYTHONPATH": os.pathsep.join(folders), "PYTHONIOENCODING": "utf-8"},
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=errors,
        start_new_session=start_new_session,
    )


def _failure(code: int, errors: IO[bytes]) -> Error:
    """Return the error with the message that the process has printed."""
    errors.seek(0)
    text = errors.read().decode(errors="replace").strip()
    message = text.rpartition("raftviz: ")[2] if code == BAD_INPUT else text
    return Error(message or f"the process that draws the run exited with code {code}")
