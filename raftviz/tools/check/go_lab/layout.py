"""Find the parts of a Go lab."""

import re
from pathlib import Path

import attrs

from raftviz.tools.check.program import ProgramError, Trouble

_PLACES = (".", "raft1", "raft", "src/raft1", "src/raft", "*/src/raft1", "*/src/raft")
_MAKE = re.compile(r"^func Make\(", re.MULTILINE)
_LABRPC = re.compile(r'"([^"\s]+)/labrpc"')
_PACKAGE = re.compile(r"^package (\w+)", re.MULTILINE)


@attrs.frozen
class LabLayout:
    """The folders of a lab, as absolute paths."""

    package: Path
    package_name: str
    module: Path
    """The folder with ``go.mod``."""
    root: Path
    """The folder that contains ``labrpc``."""
    root_import: str
    """The import path of ``root``, such as ``6.5840``."""


def read_source(file: Path) -> str:
    """Return the text of a file. Raises ProgramError."""
    try:
        return file.read_text("utf-8-sig", "replace")
    except OSError as error:
        raise ProgramError(Trouble.MISSING, f"Cannot read {file}: {error.strerror}.") from error


def go_files(package: Path) -> list[Path]:
    """Return the files of a package, with its tests. Like Go, ignore names that begin with . or _."""
    return sorted(file for file in package.glob("[!._]*.go") if file.is_file())


def package_name(source: str) -> str:
    """Return the package that a Go file declares, or an empty text."""
    found = _PACKAGE.search(source)
    return found[1] if found else ""


def find_layout(folder: Path) -> LabLayout:
    """Return the lab in a repository, in its folder ``src``, or in its package. Raises ProgramError."""
    if not folder.is_dir():
        raise ProgramError(Trouble.MISSING, f"{folder} is not a folder.")
    base = folder.resolve()
    for place in _PLACES:
        for package in [base] if place == "." else sorted(base.glob(place)):
            for source in map(read_source, _sources(package)):
                if _MAKE.search(source) and (labrpc := _LABRPC.search(source)):
                    return _layout(package, package_name(source), labrpc[1])
    raise ProgramError(
        Trouble.MISSING,
        f"{folder} contains no Go lab: neither src/raft nor src/raft1 has the function Make.",
    )


def source_files(folder: Path) -> list[Path]:
    """Return the files that a student edits, or none if the folder contains no lab."""
    try:
        return _sources(find_layout(folder).package)
    except ProgramError:
        return []


def _sources(package: Path) -> list[Path]:
    return [file for file in go_files(package) if not file.name.endswith("_test.go")]


def _layout(package: Path, name: str, root_import: str) -> LabLayout:
    module = next((one for one in package.parents if (one / "go.mod").is_file()), None)
    root = next((one for one in package.parents if (one / "labrpc").is_dir()), None)
    if module is None or root is None:
        missing = "go.mod" if module is None else "labrpc"
        raise ProgramError(
            Trouble.MISSING, f"The lab is incomplete: {package.parent} has no {missing}."
        )
    return LabLayout(package, name, module, root, root_import)
