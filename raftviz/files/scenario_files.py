"""Find and read scenario files, including the scenarios that come with raftviz."""

import errno
import os
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.resources import asset_path
from raftviz.system.input_copy import InputName, copied_if_stream
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.platforms.terminal import is_device_name
from raftviz.system.terminal_command import terminal_command
from raftviz.system.text_file import MAX_SIZE, decode_text
from raftviz.system.text_rules import words_in

if TYPE_CHECKING:
    from raftviz.core.scenario.syntax_tree import Scenario

SUFFIX = ".raft"
LESSON_SUFFIX = ".md"


class UnreadableError(ValueError):
    """A file that cannot be read. The message names the file, the line and the problem."""


def shipped_scenarios() -> dict[str, Path]:
    """Return the names and paths of the scenarios that come with raftviz, in alphabetical order."""
    return dict(sorted((path.stem, path) for path in asset_path("scenarios").glob(f"*{SUFFIX}")))


def path_exists(name: str) -> bool:
    """Return whether a file or folder exists. For an invalid file name, return False."""
    try:
        return Path(name).exists()
    except (OSError, ValueError):
        return False


def with_pipes_copied(names: Sequence[str]) -> list[InputName]:
    """Replace the names of pipes by copies of their data. “-” is the standard input. Raises UnreadableError."""
    inputs = []
    for name in names:
        try:
            inputs.append(copied_if_stream(name))
        except OSError as error:
            raise UnreadableError(f"can't read {name}: {error.strerror or error}") from error
    return inputs


def is_bundled(path: Path) -> bool:
    """Return whether a file is a scenario that comes with raftviz and must not be changed."""
    return path.resolve().is_relative_to(asset_path("scenarios").resolve())


def path_of(name: str) -> Path:
    """Return the path of a file or a scenario.

    ``name`` is a path, or the name of a scenario that comes with raftviz.
    """
    if not path_exists(name) and name.removesuffix(SUFFIX) in (shipped := shipped_scenarios()):
        return shipped[name.removesuffix(SUFFIX)]
    return Path(name)


def file_name_for(title: str) -> str:
    """Convert the title of a session to a file name. The result has no extension."""
    without_joiners = title.lower().translate({0x200C: None, 0x200D: None})
    name = "-".join(words_in(without_joiners))[:60] or "session"
    return f"{name}-1" if is_device_name(name) else name  # also on Linux, because users share files


def read_text(name: str) -> str:
    """Return the text of a file or a scenario. Raises UnreadableError.

    ``name`` is a path, or the name of a scenario that comes with raftviz.
    """
    path = path_of(name)
    try:
        with path.open("rb") as file:
            data = file.read(MAX_SIZE + 1)
    except FileNotFoundError as error:
        hint = did_you_mean(name, shipped_scenarios())
        raise UnreadableError(f"there's no file or scenario named “{name}”{hint}") from error
    except (OSError, ValueError) as error:
        reason = error.strerror if isinstance(error, OSError) and error.strerror else str(error)
        if os.path.isdir(path):  # noqa: PTH112 - Path.is_dir raises errors for invalid names
            reason = os.strerror(errno.EISDIR)  # Windows says “Permission denied”
        raise UnreadableError(f"can't read {name}: {reason}") from error
    kind = kind_of_file(path)
    if kind is not DocumentKind.SCENARIO:
        hint = f". To use this file, run: {terminal_command(*kind.command, name)}"
        raise UnreadableError(f"{name} contains {kind.about}, not a scenario{hint}")
    try:
        return decode_text(data)
    except ScriptError as error:
        raise UnreadableError(f"{name}: {error}") from error


def read_scenario(name: str) -> "Scenario":
    """Read a scenario. Raises UnreadableError.

    ``name`` is a path, or the name of a scenario that comes with raftviz.
    """
    from raftviz.core.scenario.parser import parse_scenario  # noqa: PLC0415 - imported only if a file is read

    text = read_text(name)
    try:
        return parse_scenario(text)
    except ScriptError as error:
        raise UnreadableError(f"{name}: {error}") from error
