"""Compile a lab with the driver. An overlay adds and replaces files, so the lab's folder does not change."""

import json
import re
import threading
from functools import partial
from pathlib import Path

import attrs

from raftviz.extras.check.go_lab.build_failure import MISSING_MODULE, failure_reason
from raftviz.extras.check.go_lab.imports import with_imports
from raftviz.extras.check.go_lab.layout import (
    LabLayout,
    go_files,
    package_name,
    read_source,
    used_sources,
)
from raftviz.extras.check.go_lab.toolchain import find_go, run_go
from raftviz.extras.check.program import ProgramError, Trouble

GO_FILES = Path(__file__).with_name("go")
"""The folder with the driver, and with the Go packages that replace those of a lab."""

_PORCUPINE = "github.com/anishathalye/porcupine"
_TESTER_FILES = frozenset({"config.go", "proxy.go", "server.go", "test.go"})
"""The files of the package that only the course's tests need."""

_REPLACED = ("sync", "time")
"""The standard packages for which the driver has its own."""

_MODULE_SETTING = re.compile(r"^(?:module|go)[ \t].*", re.MULTILINE)
_FILE_WITH_ERROR = re.compile(r"^(?:\.[/\\])?([\w.-]+\.go):\d+")
_USES_REPLACEMENT = re.compile(r"raftviz/(?:sync|time)\b|undefined: (?:sync|time)\.")
_NO_RACE_DETECTOR = re.compile(r"C compiler|runtime/cgo|-race (?:is not supported|requires)")
_SHOWN_LINES = 20


@attrs.frozen
class _Recipe:
    """How to compile. The first attempt needs the least from the lab."""

    uses_requirements: bool = False
    hides_tester: bool = False
    replaced: tuple[str, ...] = _REPLACED
    replaces_everywhere: bool = False
    """Whether the lab's other packages get the replacements too, because they share a mutex with it."""


def build(
    layout: LabLayout, scratch: Path, cancelled: threading.Event, *, detects_races: bool = False
) -> Path:
    """Return the executable, which is in ``scratch``. Raises ProgramError and CheckCancelledError.

    With the race detector, the lab must run in real time. It keeps the standard packages, because the
    replacements synchronize all goroutines, which hides races.
    """
    executable = scratch / ("lab-race.exe" if detects_races else "lab.exe")
    command = [find_go(cancelled), "test", "-c", "-vet=off", "-ldflags=-s -w", f"-o={executable}"]
    if detects_races:
        command.append("-race")

    def attempt(recipe: _Recipe) -> tuple[bool, list[str]]:
        overlay = _overlay_option(layout, recipe, scratch)
        options = _module_options(layout, recipe, scratch)
        return run_go([*command, overlay, *options], layout.package, cancelled)

    recipe = _Recipe(replaced=() if detects_races else _REPLACED)
    while True:
        has_succeeded, lines = attempt(recipe)
        if has_succeeded:
            return executable
        if (following := _next_recipe(recipe, lines)) == recipe:
            break
        recipe = following
    lines = [line for line in lines if not line.startswith(("FAIL", "go: downloading"))]
    if detects_races and any(map(_NO_RACE_DETECTOR.search, lines)):
        trouble = Trouble.MISSING
        sentence = "Go's race detector needs a 64-bit computer and a C compiler, such as gcc."
    elif recipe.replaces_everywhere and attempt(attrs.evolve(recipe, replaced=()))[0]:
        trouble = Trouble.BUILD
        sentence = (
            "The program compiles, but not with the versions of the time and sync packages that raftviz uses "
            "for virtual time. To check it, avoid the names or types mentioned in these lines."
        )
    else:
        trouble, sentence = Trouble.BUILD, failure_reason(layout, lines)
    shown = [line for line in lines if not line.startswith("#")]
    raise ProgramError(trouble, sentence, shown[:_SHOWN_LINES])


def _next_recipe(recipe: _Recipe, lines: list[str]) -> _Recipe:
    """Return the same recipe if no other can help."""
    if any(map(MISSING_MODULE.search, lines)):
        return attrs.evolve(recipe, uses_requirements=True)
    files = {found[1] for found in map(_FILE_WITH_ERROR.match, lines) if found}
    if files and files <= _TESTER_FILES and not recipe.hides_tester:
        return attrs.evolve(recipe, hides_tester=True)
    if any(map(_USES_REPLACEMENT.search, lines)):
        return attrs.evolve(recipe, replaces_everywhere=True)
    return recipe


def _module_text(layout: LabLayout) -> str:
    if layout.module is None:
        return f"module {layout.root_import}\ngo {layout.go_version}\n"
    return read_source(layout.module / "go.mod")


def _module_options(layout: LabLayout, recipe: _Recipe, scratch: Path) -> list[str]:
    """Write a copy of ``go.mod``. It keeps the version of Go, which decides what loop variables mean."""
    if recipe.uses_requirements and layout.module and (layout.module / "vendor").is_dir():
        return ["-mod=vendor"]
    text = _module_text(layout)
    if not recipe.uses_requirements:
        # Go would look for all required modules, even if only later labs import them.
        text = "\n".join(_MODULE_SETTING.findall(text))
    elif layout.module and (sums := layout.module / "go.sum").is_file():
        (scratch / "go.sum").write_text(read_source(sums), "utf-8")
    if not re.search(rf"{re.escape(_PORCUPINE)}.*=>", text):
        stand_in = json.dumps(str(GO_FILES / "porcupine"), ensure_ascii=False)
        text += f"\nreplace {_PORCUPINE} => {stand_in}\n"
    if f"{_PORCUPINE} v" not in text:
        text += f"require {_PORCUPINE} v1.0.0\n"
    (scratch / "go.mod").write_text(text, "utf-8")
    return ["-mod=mod", f"-modfile={scratch / 'go.mod'}"]


def _overlay_option(layout: LabLayout, recipe: _Recipe, scratch: Path) -> str:
    replacements = {}
    for number, (file, text) in enumerate(_overlay(layout, recipe).items()):
        replacement = scratch / str(number) / file.name
        if text is not None:
            replacement.parent.mkdir(exist_ok=True)
            # The comment makes the compiler's errors name the original file.
            comment = f"//line {file}:1:1\n" if file.suffix == ".go" else ""
            replacement.write_text(comment + text, "utf-8")
        replacements[str(file)] = "" if text is None else str(replacement)
    (scratch / "overlay.json").write_text(json.dumps({"Replace": replacements}), "utf-8")
    return f"-overlay={scratch / 'overlay.json'}"


def _import_path(layout: LabLayout, recipe: _Recipe, importer: Path, path: str) -> str:
    """Return the path that an import has in the module which raftviz compiles."""
    if path in recipe.replaced and (importer == layout.package or recipe.replaces_everywhere):
        return f"{layout.root_import}/raftviz/{path}"
    if folder := layout.folder_of(path, importer):
        return f"{layout.root_import}/{folder.relative_to(layout.root).as_posix()}"
    return path


def _changed_files(layout: LabLayout, recipe: _Recipe) -> dict[Path, str | None]:
    """Return the lab's files that get other imports, or are hidden."""
    files: dict[Path, str | None] = dict.fromkeys(layout.package.glob("*_test.go"))
    for file, source in used_sources(layout):
        changed = with_imports(source, partial(_import_path, layout, recipe, file.parent))
        if file.parent == layout.package and (
            package_name(source) not in {layout.package_name, ""}
            or (recipe.hides_tester and file.name in _TESTER_FILES)
        ):
            files[file] = None
        elif changed != source:
            files[file] = changed
        if file.parent != layout.module and (inner := file.with_name("go.mod")).is_file():
            files[inner] = None
    return files


def _overlay(layout: LabLayout, recipe: _Recipe) -> dict[Path, str | None]:
    """Return the texts of the added and the replaced files. A hidden file has None."""

    def own(file: Path) -> str:
        return read_source(file).replace('"6.5840/', f'"{layout.root_import}/')

    files = _changed_files(layout, recipe)
    if layout.module is None:
        files[layout.root / "go.mod"] = _module_text(layout)
    if not go_files(layout.root / "labgob"):
        files[layout.root / "labgob" / "raftviz.go"] = own(GO_FILES / "hooks" / "labgob.go")
    for package in ("driver", *_REPLACED):
        for file in go_files(GO_FILES / package):
            files[layout.root / "raftviz" / package / file.name] = own(file)
    files[layout.root / "labrpc" / "raftviz.go"] = own(GO_FILES / "hooks" / "labrpc.go")
    test = own(GO_FILES / "hooks" / "raft_test.go")
    files[layout.package / "raftviz_test.go"] = test.replace(
        "\npackage raft\n", f"\npackage {layout.package_name}\n"
    )
    if (annotator := layout.root / "tester1" / "annotator.go").is_file():
        source = files.get(annotator) or read_source(annotator)
        files[annotator] = source.replace("rpcc.RPCMarshall(", "raftvizDiscard(")
        files[annotator.with_name("raftviz.go")] = own(GO_FILES / "hooks" / "tester.go")
    return files
