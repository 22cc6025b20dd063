"""Collect the facts about the system that the installation depends on."""

import os
import shutil
import sys
from collections.abc import Iterator, Mapping, Sequence
from importlib.util import find_spec
from itertools import takewhile
from pathlib import Path

from raftviz.bootstrap.plan import (
    MUST_BE_UPDATED,
    QT_LIBRARIES,
    WAYLAND_LIBRARIES,
    X11_LIBRARIES,
    Facts,
    Goal,
    Venv,
    how_to_install,
)
from raftviz.bootstrap.venv_folder import (
    venv_state,
)
from raftviz.system.platforms import IS_LINUX
from raftviz.system.platforms.installation import (
    is_root,
)

PACKAGE = Path(__file__).resolve().parents[1]


def goal_of(arguments: Sequence[str]) -> Goal:
    """Return what the user wants to start with these arguments of the command line."""
    if arguments[:1] == ["test"]:
        return Goal.TEST
    opens_window = arguments[:1] in ([], ["open"]) and "--help" not in arguments
    return Goal.WINDOW if opens_window else Goal.COMMAND


def look(goal: Goal) -> Facts:
    """Return the facts about the system, the running Python interpreter and the folder ``.venv``."""
    clone = PACKAGE.parent if (PACKAGE.parent / "pyproject.toml").is_file() else None
    if clone is None:
        return Facts(goal)
    facts = Facts(
        goal,
        clone,
        inside=Path(sys.prefix).resolve() == Path(os.path.realpath(clone / ".venv")),
        venv=venv_state(clone, goal),
        apt=Path("/usr/bin/apt-get").exists(),
        root=is_root(),
    )
    # In an outdated environment, packages can be too old, even if none is missing.
    complete = facts.inside and facts.venv is Venv.READY
    if not complete and not (facts.inside and facts.venv in MUST_BE_UPDATED):
        complete = has_everything(clone, goal)
    if complete and goal is not Goal.TEST:
        return facts._replace(complete=True)
    return facts._replace(
        complete=complete,
        venv_pip=find_spec("ensurepip") is not None or find_spec("pip") is not None,
        packages=missing_packages(goal, os.environ),
    )


def missing_packages(goal: Goal, environ: Mapping[str, str]) -> tuple[str, ...]:
    """Return the Debian packages that the window or the tests need and that are missing."""
    if goal is Goal.COMMAND or not IS_LINUX:
        # Commands that draw a window check the libraries themselves. On Windows and macOS, the Python
        # packages contain all libraries.
        return ()
    wanted = dict(QT_LIBRARIES)
    if goal is Goal.WINDOW and environ.get("DISPLAY"):
        wanted |= X11_LIBRARIES
    if goal is Goal.WINDOW and environ.get("WAYLAND_DISPLAY"):
        wanted |= WAYLAND_LIBRARIES
    missing = tuple(package for package, library in wanted.items() if not _can_open(library))
    if goal is Goal.TEST and shutil.which("git") is None:
        missing = (*missing, "git")
    if missing and not Path("/etc/ssl/certs/ca-certificates.crt").exists():
        # On Debian, pip needs these certificates to download packages.
        return (*missing, "ca-certificates")
    return missing


def missing_libraries_sentence() -> str | None:
    """If system packages are missing, return a sentence that says how to install them."""
    packages = missing_packages(Goal.WINDOW, os.environ)
    if not packages:
        return None
    return how_to_install(packages, apt=Path("/usr/bin/apt-get").exists(), root=is_root())


def _can_open(library: str) -> bool:
    import ctypes  # noqa: PLC0415 - slow to import, and needed only on Linux

    try:
        ctypes.CDLL(library)
    except OSError:
        return False
    return True


def has_everything(clone: Path, goal: Goal) -> bool:
    """Return whether this interpreter has raftviz and all its dependencies installed."""
    # If PySide6 is missing, skip the slow check of the other packages.
    if find_spec("PySide6") is None:
        return False
    import tomllib  # noqa: PLC0415 - not needed without PySide6
    from importlib.metadata import PackageNotFoundError, distribution  # noqa: PLC0415

    project = tomllib.loads((clone / "pyproject.toml").read_text(encoding="utf-8"))["project"]
    requirements = [*project["dependencies"]]
    if goal is Goal.TEST:
        requirements += project["optional-dependencies"]["test"]
    try:
        for name, pinned, lowest in _distributions([project["name"], *requirements]):
            version = distribution(name).version
            if (pinned and version != pinned) or _release(version) < _release(lowest):
                return False
    except PackageNotFoundError:
        return False
    return True


def _distributions(requirements: Sequence[str]) -> Iterator[tuple[str, str, str]]:
    """Yield the name of each required package, its only allowed version, and its lowest one."""
    for requirement in requirements:
        if ";" not in requirement:
            name, _, pinned = requirement.partition("==")
            lowest = requirement.partition(">=")[2].partition(",")[0]
            yield "".join(takewhile(lambda letter: letter not in "[<>!~ ", name)), pinned, lowest


def _release(version: str) -> list[int]:
    """Return the numbers at the start of a version. The package ``packaging`` may not be installed yet."""
    return [int(part) for part in takewhile(str.isdecimal, version.split("."))]
