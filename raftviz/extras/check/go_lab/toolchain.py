"""Find Go, and run it without the network."""

import os
import re
import shutil
import threading
from collections.abc import Sequence
from pathlib import Path

from raftviz.extras.check.child_process import ChildProcess, LineQueue, readable
from raftviz.extras.check.program import ProgramError, Trouble

OLDEST_GO = (1, 25)
"""The first version with ``testing/synctest``."""

_USUAL_FOLDERS = ("/usr/local/go/bin", "/opt/homebrew/bin", "/usr/local/bin")
"""An app that starts from the desktop does not get the PATH of the user's terminal."""

_SETTINGS = {
    "GO111MODULE": "on",
    "GOFLAGS": "-buildvcs=false",  # Go would replace an empty value by the user's stored setting.
    "GONOPROXY": "none",
    "GOPROXY": "off",
    "GOSUMDB": "off",
    "GOTOOLCHAIN": "local",
    "GOWORK": "off",
}
_IGNORED = frozenset({"GOOS", "GOARCH", "PWD"})
_MOST_LINES = 200


def find_go(cancelled: threading.Event) -> str:
    """Return the path of the command ``go``. Raises ProgramError if it is missing or too old."""
    go = shutil.which("go") or shutil.which("go", path=os.pathsep.join(_USUAL_FOLDERS))
    need = "To check a Go lab, you need Go {}.{} or later".format(*OLDEST_GO)
    if go is None:
        raise ProgramError(Trouble.MISSING, f"{need}. Install it and add it to your PATH.")
    _, lines = run_go([go, "version"], None, cancelled)
    found = re.search(r"go(\d+)\.(\d+)", " ".join(lines))
    if found is None:
        raise ProgramError(Trouble.MISSING, f"{need}, but {go} doesn't report its version.", lines)
    if (int(found[1]), int(found[2])) < OLDEST_GO:
        raise ProgramError(
            Trouble.MISSING,
            f"{need}, but {go} is Go {found[1]}.{found[2]}. Install a newer version.",
        )
    return go


def run_go(
    command: Sequence[str], folder: Path | None, cancelled: threading.Event
) -> tuple[bool, list[str]]:
    """Return whether a command succeeds, and its lines. Raises CheckCancelledError."""
    kept = {name: value for name, value in os.environ.items() if name not in _IGNORED}
    # With -race, Go looks for a C compiler, and refuses at once without one.
    if "-race" not in command:
        kept["CGO_ENABLED"] = "0"
    queue, lines = LineQueue(cancelled), []
    try:
        child = ChildProcess(command, queue, folder, kept | _SETTINGS)
    except OSError as error:
        raise ProgramError(
            Trouble.MISSING, f"Can't start {command[0]}: {error.strerror}."
        ) from error
    with child:
        while (line := queue.get(1)) is None or line.text is not None:
            if line and line.text:
                lines.append(readable(line.text))
        while (code := child.exit_code(1)) is None:
            queue.get(0)  # This notices a cancellation.
        return code == 0, [*child.last_lines(_MOST_LINES), *lines]
