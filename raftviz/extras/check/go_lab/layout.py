"""Find the parts of a Go lab."""

import os
import re
from collections.abc import Iterator
from pathlib import Path

import attrs

from raftviz.extras.check.go_lab.imports import imports_of
from raftviz.extras.check.program import ProgramError, Trouble

_PARENTS = ("", "src/", "*/src/", "*/", "*/*/src/")
_PLACES = (".", *(parent + name for parent in _PARENTS for name in ("raft1", "raft")))
_MAKE = re.compile(r"^func Make\(", re.MULTILINE)
_PACKAGE = re.compile(r"^package (\w+)", re.MULTILINE)
_GO_VERSION = re.compile(r"^go[ \t]+(\S+)", re.MULTILINE)
_MODULE = re.compile(r'^module[ \t]+"?([^\s"]+)', re.MULTILINE)
_OWN_MODULE = "lab"
_OTHER_PROGRAMS = (
    "To check a Maelstrom program in any language, put the command that starts it after “--”: raftviz check "
    "-- COMMAND"
)


@attrs.frozen
class LabLayout:
    """The folders of a lab, as absolute paths."""

    package: Path
    package_name: str
    module: Path | None
    """The folder with ``go.mod``, or None if no such file fits the lab's imports."""
    go_version: str
    """The version of the language, which decides what loop variables mean."""
    root: Path
    """The folder that contains ``labrpc``."""
    root_import: str
    """The import path of ``root``, such as ``6.5840``."""

    @property
    def has_short_imports(self) -> bool:
        """Whether the lab imports ``labrpc`` or ``../labrpc``, as Go allows only without modules."""
        return self.module is None and self.root_import == _OWN_MODULE

    def folder_of(self, path: str, importer: Path) -> Path | None:
        """Return the lab's folder that a package imports with a path, or None if it is not the lab's."""
        if path.startswith("."):
            folder = Path(os.path.normpath(importer / path))
        elif self.has_short_imports or path.startswith(f"{self.root_import}/"):
            folder = self.root / path.removeprefix(f"{self.root_import}/")
        else:
            return None
        return folder if folder.is_relative_to(self.root) and go_files(folder) else None


def read_source(file: Path) -> str:
    """Return the text of a file. Raises ProgramError."""
    try:
        return file.read_text("utf-8-sig", "replace")
    except OSError as error:
        raise ProgramError(Trouble.MISSING, f"Can't read {file}: {error.strerror}.") from error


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
        state = "isn't a folder" if folder.exists() else "doesn't exist"
        raise ProgramError(
            Trouble.MISSING,
            f"{folder} {state}. Choose the folder that contains your Go lab. {_OTHER_PROGRAMS}",
        )
    base = folder.resolve()
    for place in _PLACES:
        packages = [base] if place == "." else sorted(base.glob(place))
        labs = [(package, name) for package in packages if (name := _name_with_make(package))]
        if len(labs) > 1:
            names = ", ".join(str(folder / package.relative_to(base)) for package, _ in labs)
            raise ProgramError(
                Trouble.MISSING, f"{folder} contains more than one lab. Choose one: {names}"
            )
        if labs:
            return _layout(*labs[0])
    raise ProgramError(
        Trouble.MISSING,
        f"raftviz couldn't find a Go lab in {folder}. If you have one, choose the folder with the Go file that "
        f"defines Make. {_OTHER_PROGRAMS}",
    )


def source_files(folder: Path) -> list[Path]:
    """Return the files that a student edits, or none if the folder contains no lab."""
    try:
        return _sources(find_layout(folder).package)
    except ProgramError:
        return []


def _sources(package: Path) -> list[Path]:
    return [file for file in go_files(package) if not file.name.endswith("_test.go")]


def used_sources(layout: LabLayout) -> Iterator[tuple[Path, str]]:
    """Yield the files and texts of the package, and of the lab's packages that it or the driver needs."""
    folders = [layout.package, layout.root / "labrpc", layout.root / "labgob"]
    for folder in folders:
        for file in _sources(folder):
            source = read_source(file)
            yield file, source
            for path in imports_of(source):
                if (imported := layout.folder_of(path, folder)) and imported not in folders:
                    folders.append(imported)


def _name_with_make(package: Path) -> str:
    sources = map(read_source, _sources(package))
    return next((package_name(source) for source in sources if _MAKE.search(source)), "")


def _layout(package: Path, name: str) -> LabLayout:
    paths = (path for file in _sources(package) for path in imports_of(read_source(file)))
    labrpc = next((path for path in paths if path.rpartition("/")[2] == "labrpc"), None)
    if labrpc is None:
        raise ProgramError(
            Trouble.MISSING,
            f"{package} doesn't import labrpc, which raftviz uses to connect to a Go lab. "
            + _OTHER_PROGRAMS,
        )
    folders = [package, *package.parents]
    root = next((path for path in folders if (path / "labrpc").is_dir()), None)
    if root is None:
        raise ProgramError(
            Trouble.MISSING,
            f"The lab imports labrpc, but there's no labrpc folder in {package.parent}. Copy it there from "
            "your course's starter code.",
        )
    settings = {
        path: read_source(path / "go.mod") for path in folders if (path / "go.mod").is_file()
    }
    version = _GO_VERSION.search(next(iter(settings.values()), ""))
    if labrpc == "labrpc" or labrpc.startswith("."):
        # Without modules, Go compiles the language of 1.21.
        return LabLayout(package, name, None, version[1] if version else "1.21", root, _OWN_MODULE)
    modules = (
        folder
        for folder, text in settings.items()
        if (declared := _MODULE.search(text)) and labrpc.startswith(f"{declared[1]}/")
    )
    module, root_import = next(modules, None), labrpc.removesuffix("/labrpc")
    return LabLayout(package, name, module, version[1] if version else "1.25", root, root_import)
