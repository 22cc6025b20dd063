"""Choose the steps of the installation from facts about the system."""

import sys
from collections.abc import Sequence
from enum import Enum
from pathlib import Path
from typing import NamedTuple

from raftviz.system.platforms.terminal import python_name, quote, venv_python_name

# The system packages that Qt needs on Debian and Ubuntu, each with one of its libraries. If Python
# cannot load the library, the package is missing.
QT_LIBRARIES = {
    "libegl1": "libEGL.so.1",
    "libgl1": "libGL.so.1",
    "libglib2.0-0": "libglib-2.0.so.0",
    "libdbus-1-3": "libdbus-1.so.3",
    "libfontconfig1": "libfontconfig.so.1",
    "libxkbcommon0": "libxkbcommon.so.0",
}
X11_LIBRARIES = {
    "libxkbcommon-x11-0": "libxkbcommon-x11.so.0",
    "libxcb-cursor0": "libxcb-cursor.so.0",
    "libxcb-icccm4": "libxcb-icccm.so.4",
    "libxcb-keysyms1": "libxcb-keysyms.so.1",
    "libxcb-shape0": "libxcb-shape.so.0",
}
WAYLAND_LIBRARIES = {
    "libwayland-client0": "libwayland-client.so.0",
    "libwayland-cursor0": "libwayland-cursor.so.0",
    "libwayland-egl1": "libwayland-egl.so.1",
}


class Goal(Enum):
    """What the user started."""

    WINDOW = "the window"
    COMMAND = "a command in the terminal"
    TEST = "the tests"


class Venv(Enum):
    """The state of the folder ``.venv``, which contains the virtual environment of raftviz."""

    ABSENT = "missing or empty"
    UNFINISHED = "created by raftviz, but the installation was interrupted"
    MISPLACED = "created by raftviz for a different Python version or folder"
    OUTDATED = "created by raftviz for other dependencies"
    WITHOUT_TEST_TOOLS = "created by raftviz for the app, but the user has started the tests"
    READY = "created by raftviz and complete for the goal"
    FOREIGN = "not created by raftviz, so raftviz does not change it"


# If the virtual environment is in one of these states, raftviz creates a new one.
MUST_BE_CREATED = frozenset({Venv.ABSENT, Venv.UNFINISHED, Venv.MISPLACED})
# In these states, raftviz keeps the virtual environment and installs more packages in it.
MUST_BE_UPDATED = frozenset({Venv.OUTDATED, Venv.WITHOUT_TEST_TOOLS})


class Facts(NamedTuple):
    """The facts about the system from which ``choose_steps`` chooses the steps."""

    goal: Goal
    clone: Path | None = None
    """The folder of the clone, or None if raftviz is installed as a package."""
    complete: bool = False
    """Whether raftviz and all its dependencies are installed for the running Python interpreter."""
    inside: bool = False
    """Whether the running Python interpreter belongs to the folder ``.venv`` of the clone."""
    venv: Venv = Venv.ABSENT
    venv_pip: bool = True
    """Whether Python has pip or ensurepip. A new virtual environment needs one of them."""
    packages: tuple[str, ...] = ()
    """The Debian packages that are missing on this system and that the goal needs."""
    apt: bool = False
    """Whether the program apt-get exists."""
    root: bool = False


class InstallationStep(Enum):
    """The steps of the installation, in the order in which they run."""

    INSTALL_PACKAGES = "Installing system packages with apt-get"
    MAKE_VENV = "Creating a virtual environment in .venv"
    INSTALL_PROJECT = "Installing raftviz and its dependencies"
    GO_INSIDE = "Continuing in .venv"


class Refused(Exception):  # noqa: N818 - shown to the user, not a program error
    """The installation cannot continue. The error message says why, and what the user can do."""


def choose_steps(facts: Facts) -> list[InstallationStep]:
    """Return the installation steps that are needed before the app or the tests can start.

    Raises Refused if the user must do something first.
    """
    if facts.clone is None:
        if facts.goal is Goal.TEST:
            raise Refused(
                "This copy of raftviz doesn't include the tests. Run them from a clone of the repository."
            )
        return []
    if facts.complete and not (facts.goal is Goal.TEST and facts.packages):
        return []
    if facts.inside and not facts.complete:
        return _plan_inside(facts.venv)
    steps: list[InstallationStep] = []
    wanted = packages_to_install(facts)
    if wanted:
        # Only a user who opens the window expects that raftviz changes the system.
        if not (facts.goal is Goal.WINDOW and facts.apt and facts.root):
            raise Refused(how_to_install(wanted, apt=facts.apt, root=facts.root))
        steps.append(InstallationStep.INSTALL_PACKAGES)
    if facts.venv in MUST_BE_CREATED:
        steps.append(InstallationStep.MAKE_VENV)
    if facts.venv in MUST_BE_CREATED | MUST_BE_UPDATED:
        steps.append(InstallationStep.INSTALL_PROJECT)
    return [*steps, InstallationStep.GO_INSIDE]


def _plan_inside(venv: Venv) -> list[InstallationStep]:
    """Choose the installation steps for the case that raftviz already runs in ``.venv``.

    The Python interpreter of ``.venv`` can install missing dependencies there, but it cannot delete
    ``.venv`` and create it again.
    """
    if venv is Venv.FOREIGN:
        raise Refused(
            "Some dependencies are missing from .venv, and raftviz won't change an environment it didn't "
            f"create. Run `uv sync` or `{venv_python_name()} -m pip install -e {quote('.[test]')}`, or delete "
            ".venv and start raftviz again."
        )
    if venv in MUST_BE_CREATED:
        raise Refused(
            "The virtual environment in .venv is incomplete or was made for a different folder. To rebuild "
            f"it, run `deactivate` and then `{python_name()} -m raftviz`."
        )
    return [InstallationStep.INSTALL_PROJECT, InstallationStep.GO_INSIDE]


def packages_to_install(facts: Facts) -> tuple[str, ...]:
    """Return the system packages that must be installed before raftviz can create ``.venv``.

    On Debian, Python needs a separate package to create virtual environments.
    """
    if not facts.complete and facts.venv in MUST_BE_CREATED and not facts.venv_pip:
        return (*facts.packages, "python{}.{}-venv".format(*sys.version_info))
    return facts.packages


def how_to_install(packages: Sequence[str], *, apt: bool, root: bool) -> str:
    """Return sentences that tell the user how to install missing system packages."""
    if apt:
        sudo = "" if root else "sudo "
        install = f"{sudo}apt-get install --no-install-recommends {' '.join(packages)}"
        return (
            f"Some system packages are missing. Install them with `{sudo}apt-get update && {install}`, then "
            "start raftviz again."
        )
    known = {**QT_LIBRARIES, **X11_LIBRARIES, **WAYLAND_LIBRARIES, "git": "Git"}
    wanted = ", ".join(
        known.get(package, "Python's venv and ensurepip modules") for package in packages
    )
    return f"Some system packages are missing. Install the packages that provide {wanted}."
