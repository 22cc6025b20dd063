"""Run the steps of the installation, and show their progress."""

import os
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO

from raftviz.bootstrap.failures import failure_message
from raftviz.bootstrap.plan import (
    Goal,
    Refused,
    Venv,
)
from raftviz.bootstrap.venv_folder import (
    APP_ONLY,
    STAMP,
    site_packages,
    stamp_of,
    venv_python,
    venv_state,
)
from raftviz.system.platforms import files
from raftviz.system.platforms.installation import (
    inherited,
)
from raftviz.system.platforms.python_command import python_command, python_program

# With these variables, pip would skip packages, or install them outside of .venv.
_HIDDEN_FROM_PIP = frozenset(
    {
        "PYTHONPATH",
        "PIP_USER",
        "PIP_TARGET",
        "PIP_PREFIX",
        "PIP_ROOT",
        "PIP_PYTHON",
        "PIP_NO_DEPS",
    }
)
# These variables override the file pip.conf. Unlike options, they also reach the second pip, which installs
# the tools that build raftviz. ``no-dependencies`` and ``no-deps`` are two names of one setting.
# A quiet pip would print neither its progress, nor the cause of a failure, nor its settings.
_SET_FOR_PIP = {"PIP_NO_DEPENDENCIES": "0", "PIP_DRY_RUN": "0", "PIP_QUIET": "0"}
# If one of these settings is enabled, ``pip config list`` reads only one of the files with settings.
_ALL_SETTINGS_FILES = {"PIP_USER": "0", "PIP_SITE": "0", "PIP_GLOBAL": "0"}


def install_packages(packages: Sequence[str]) -> None:
    """Install system packages with apt-get. Raises Refused."""
    say(f"  {' '.join(packages)}")
    quiet = {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}
    install = ["apt-get", "install", "--yes", "--quiet", "--no-install-recommends", *packages]
    # Without a network, `apt-get update` only shows a warning, and then `apt-get install` fails. So
    # look in the output of both commands for the reason.
    update = _run(["apt-get", "update", "--quiet"], env=quiet)
    done = _run(install, env=quiet)
    if done.returncode:
        raise Refused(
            failure_message("Couldn't install the system packages", update.stdout + done.stdout)
        )


def make_venv(clone: Path) -> None:
    """Create an empty virtual environment in the clone. Raises Refused."""
    try:
        venv = _prepare_folder(clone)
        # Create an empty marker file first. It stays empty if the installation is interrupted.
        (venv / STAMP).touch()
    except OSError as error:
        raise Refused(
            f"Couldn't create .venv in {clone}: {error.strerror}. Nothing was installed."
        ) from None
    # apt-get may have just installed the Python module ensurepip. This process may not find the new
    # module, so try to import it in a new process.
    bare = _run(python_command("-c", "import ensurepip")).returncode != 0
    options = ["--without-pip"] if bare else []
    done = _run(python_command("-m", "venv", *options, os.fspath(venv)))
    if done.returncode:
        raise Refused(failure_message("Couldn't create the virtual environment", done.stdout))


def _prepare_folder(clone: Path) -> Path:
    """Return the folder for a new virtual environment. Raises Refused or OSError.

    If ``.venv`` is a link, the folder behind it belongs to the user, so nothing in it is deleted.
    """
    venv = clone.resolve() / ".venv"
    target = Path(os.path.realpath(venv))  # This also follows a junction of Windows.
    if target != venv or venv.is_symlink():
        advice = "Remove the link or point it to an empty folder. Then start raftviz again."
        if not target.is_dir():
            raise Refused(f".venv is a link to {target}, which isn't a folder. {advice}")
        if venv_state(clone) is Venv.MISPLACED:
            raise Refused(
                f".venv is a link to {target}, which was set up for a different Python or clone. {advice}"
            )
        return target
    if venv.is_file():
        raise Refused(
            f"{venv} is a file, but raftviz needs that name for a folder. Rename the file and start raftviz again."
        )
    if venv.exists():
        shutil.rmtree(venv)
    venv.mkdir()
    return venv


def pip_environment() -> dict[str, str]:
    """Return the environment variables with which pip installs all packages into ``.venv``."""
    kept = {name: value for name, value in os.environ.items() if name not in _HIDDEN_FROM_PIP}
    return kept | _SET_FOR_PIP


def install_project(clone: Path, goal: Goal, lock: BinaryIO) -> None:
    """Install raftviz and its dependencies in the virtual environment. Raises Refused."""
    extra, mark = ("[test]", "") if goal is Goal.TEST else ("", APP_ONLY)
    venv = clone / ".venv"
    python = os.fspath(venv_python(clone))
    # If the virtual environment has no pip, use the pip of the running Python.
    own = _run([python, "-P", "-c", "import pip"], env=pip_environment()).returncode == 0
    pip = [python if own else python_program(), "-P", "-m", "pip", "--python", python]
    options = ["--disable-pip-version-check", "--no-input", "--progress-bar", "off"]
    # The file pip.conf can name another place, too.
    options += ["--no-user", "--target=", f"--prefix={venv.resolve()}"]
    options += ["--editable", f"{clone}{extra}"]
    log = venv / "set-up.log"
    # pip doesn't compile an editable project, so the first start would. Do it while pip is downloading.
    compiling = [python, "-P", "-m", "compileall", "-qq", os.fspath(clone / "raftviz")]
    with subprocess.Popen(compiling, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
        code = _run_pip([*pip, "install", *options], log, site_packages(clone), lock)
    if code != 0:
        output = log.read_text(encoding="utf-8", errors="replace")
        settings = _run(
            [*pip, "config", "list"], env=pip_environment() | _ALL_SETTINGS_FILES
        ).stdout
        failure = failure_message("Couldn't install the packages raftviz needs", output, settings)
        raise Refused(f"The full output from pip is in {log}.\n{failure}")
    (venv / STAMP).write_text(stamp_of(clone) + mark, encoding="utf-8")


def _run_pip(command: Sequence[str], log: Path, packages: Path, lock: BinaryIO) -> int:
    """Run pip, show its progress, and return its exit code. ``packages`` is the folder site-packages.

    pip writes to a file and not to a pipe. So if this process is killed, pip can finish its work.
    """
    with log.open("wb") as output, log.open(encoding="utf-8", errors="replace") as lines:
        process = subprocess.Popen(
            command,
            env=pip_environment(),
            # If this process is killed, pip continues to run. So let pip hold the lock, too. Then no
            # other process can start an installation before pip has finished.
            pass_fds=inherited(lock),
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=subprocess.STDOUT,
        )
        progress = PipProgress(packages)
        while True:
            try:
                code = process.wait(timeout=0.5)
            except subprocess.TimeoutExpired:
                code = None
            for sentence in progress.read(lines):
                say(f"  {sentence}")
            if code is not None:
                return code


class PipProgress:
    """Describes what pip is doing.

    pip prints a line for each download, but nothing while it unpacks the downloaded packages, which takes
    up to a minute. So count the folders that pip creates in the folder ``packages``.
    """

    def __init__(self, packages: Path) -> None:
        self._packages = packages
        self._unpacked = 0
        self._before = 0
        self._total = 0

    def read(self, lines: Iterable[str]) -> Iterator[str]:
        """Yield a sentence for each step since the last call. ``lines`` are the new lines of pip."""
        for line in lines:
            if download := re.match(r"\s*Downloading (?:\S*/)?(\S+) (\(.+\))$", line):
                file, size = download.groups()
                if not file.endswith(".metadata"):
                    yield f"Downloading {' '.join(file.split('-')[:2])} {size}"
            elif line.startswith("Installing collected packages: "):
                self._total = line.count(",") + 1
                self._before = self._count()
                yield "Unpacking the packages"
        unpacked = self._count() - self._before if self._total else 0
        if unpacked >= self._unpacked + 10:
            self._unpacked = unpacked
            yield f"Unpacked {unpacked} of {self._total} packages"

    def _count(self) -> int:
        return sum(1 for _ in self._packages.glob("*.dist-info"))


def _run(
    command: Sequence[str], *, env: dict[str, str] | None = None
) -> subprocess.CompletedProcess[str]:
    """Run a command, wait until it has finished, and return its exit code and its output."""
    return subprocess.run(
        command,
        env=env,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        encoding="utf-8",
        errors="replace",
        check=False,
    )


@contextmanager
def alone(clone: Path) -> Iterator[BinaryIO]:
    """Allow only one process at a time to install dependencies into the clone.

    The process locks a file. If the process is killed, the operating system releases the lock.
    """
    try:
        file = (clone / ".venv.lock").open("wb")
    except OSError as error:
        raise Refused(
            f"Couldn't write to {clone}: {error.strerror}. Nothing was installed."
        ) from None
    with file:
        if not _locked(file):
            say("Waiting for another process to finish installing raftviz…")
            while not _locked(file):
                time.sleep(0.2)
        yield file


def _locked(file: BinaryIO) -> bool:
    """Try to lock a file. Return False if another process has locked it."""
    with suppress(OSError):
        files.lock(file)
        return True
    return False


def say(sentence: str) -> None:
    """Print a sentence that is not a part of the result of a command."""
    print(sentence, file=sys.stderr, flush=True)
