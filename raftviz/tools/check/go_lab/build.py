"""Compile a lab with the driver. An overlay adds and replaces files, so the lab's folder does not change."""

import json
import re
import threading
from pathlib import Path

import attrs

from raftviz.resources import asset_path
from raftviz.tools.check.go_lab.layout import LabLayout, go_files, package_name, read_source
from raftviz.tools.check.go_lab.toolchain import find_go, run_go
from raftviz.tools.check.program import ProgramError, Trouble

_PORCUPINE = "github.com/anishathalye/porcupine"
_TESTER_FILES = frozenset({"config.go", "proxy.go", "server.go", "test.go"})
"""The files of the package that only the course's tests need."""

_REPLACED = ("sync", "time")
"""The standard packages for which the driver has its own."""

_IMPORT = r'(?m)^([ \t]*(?:import[ \t(]+)?(?:\w+[ \t]+)?)"{}"'
_DECLARATION = re.compile(r"^(?=(?:func|type|var|const)\b)", re.MULTILINE)
_MODULE_SETTING = re.compile(r"^(?:module|go)[ \t].*", re.MULTILINE)
_FILE_WITH_ERROR = re.compile(r"^(?:\.[/\\])?([\w.-]+\.go):\d+")
_MISSING_MODULE = re.compile(
    r"module lookup disabled|missing go\.sum entry|no required module|cannot find module"
)
_MODULE_NAME = re.compile(r"\b[a-z][\w-]*(?:\.[a-z][\w-]*)+/[\w./-]*\w")
_SHOWN_LINES = 20


@attrs.frozen
class _Recipe:
    """How to compile. The first attempt needs the least from the lab."""

    uses_requirements: bool = False
    hides_tester: bool = False
    replaced: tuple[str, ...] = _REPLACED


def build(layout: LabLayout, scratch: Path, cancelled: threading.Event) -> Path:
    """Return the executable, which is in ``scratch``. Raises ProgramError and CheckCancelledError."""
    go, executable = find_go(cancelled), scratch / "lab.exe"
    recipe: _Recipe | None = _Recipe()
    lines: list[str] = []
    while recipe:
        options = [
            _overlay_option(layout, recipe, scratch),
            *_module_options(layout, recipe, scratch),
        ]
        command = [go, "test", "-c", "-vet=off", "-ldflags=-s -w", f"-o={executable}", *options]
        has_succeeded, lines = run_go(command, layout.package, cancelled)
        if has_succeeded:
            return executable
        recipe = _next_recipe(recipe, lines)
    raise _build_error(lines)


def _next_recipe(recipe: _Recipe, lines: list[str]) -> _Recipe | None:
    if any(map(_MISSING_MODULE.search, lines)):
        return None if recipe.uses_requirements else attrs.evolve(recipe, uses_requirements=True)
    files = {found[1] for found in map(_FILE_WITH_ERROR.match, lines) if found}
    if files and files <= _TESTER_FILES and not recipe.hides_tester:
        return attrs.evolve(recipe, hides_tester=True)
    kept = tuple(name for name in recipe.replaced if not any(name in line for line in lines))
    return None if kept == recipe.replaced else attrs.evolve(recipe, replaced=kept)


def _build_error(lines: list[str]) -> ProgramError:
    lines = [line for line in lines if not line.startswith(("#", "FAIL", "go: downloading"))]
    sentence = "The program does not compile."
    for line in lines:
        if _MISSING_MODULE.search(line) and (module := _MODULE_NAME.search(line)):
            sentence = (
                f"The program needs {module[0]}, which raftviz does not download: "
                'run "go mod tidy" in the folder of go.mod.'
            )
            break
    return ProgramError(Trouble.BUILD, sentence, lines[:_SHOWN_LINES])


def _module_options(layout: LabLayout, recipe: _Recipe, scratch: Path) -> list[str]:
    """Write a copy of ``go.mod``. It keeps the version of Go, which decides what loop variables mean."""
    if recipe.uses_requirements and (layout.module / "vendor").is_dir():
        return ["-mod=vendor"]
    text = read_source(layout.module / "go.mod")
    if not recipe.uses_requirements:
        # Go would look for all required modules, even if only later labs import them.
        text = "\n".join(_MODULE_SETTING.findall(text))
    elif (sums := layout.module / "go.sum").is_file():
        (scratch / "go.sum").write_text(read_source(sums), "utf-8")
    if not re.search(rf"{re.escape(_PORCUPINE)}.*=>", text):
        stand_in = json.dumps(str(asset_path("go-driver", "porcupine")), ensure_ascii=False)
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
            replacement.write_text(f"//line {file}:1:1\n{text}", "utf-8")
        replacements[str(file)] = "" if text is None else str(replacement)
    (scratch / "overlay.json").write_text(json.dumps({"Replace": replacements}), "utf-8")
    return f"-overlay={scratch / 'overlay.json'}"


def _with_own_imports(source: str, layout: LabLayout, recipe: _Recipe) -> str:
    """Change only the text before the first declaration, because later texts can look like imports."""
    head, *rest = _DECLARATION.split(source, 1)
    for name in recipe.replaced:
        own = rf'\1"{layout.root_import}/raftviz/{name}"'
        head = re.sub(_IMPORT.format(name), own, head)
    return "".join([head, *rest])


def _overlay(layout: LabLayout, recipe: _Recipe) -> dict[Path, str | None]:
    """Return the texts of the added and the replaced files. A hidden file has None."""
    driver = asset_path("go-driver")

    def own(file: Path) -> str:
        return read_source(file).replace('"6.5840/', f'"{layout.root_import}/')

    files: dict[Path, str | None] = {}
    for file in go_files(layout.package):
        source = read_source(file)
        if (
            file.name.endswith("_test.go")
            or package_name(source) not in {layout.package_name, ""}
            or (recipe.hides_tester and file.name in _TESTER_FILES)
        ):
            files[file] = None
        elif (changed := _with_own_imports(source, layout, recipe)) != source:
            files[file] = changed
    for package in ("driver", *_REPLACED):
        for file in go_files(driver / package):
            files[layout.root / "raftviz" / package / file.name] = own(file)
    files[layout.root / "labrpc" / "raftviz.go"] = own(driver / "hooks" / "labrpc.go")
    test = own(driver / "hooks" / "raft_test.go")
    files[layout.package / "raftviz_test.go"] = test.replace(
        "\npackage raft\n", f"\npackage {layout.package_name}\n"
    )
    if (annotator := layout.root / "tester1" / "annotator.go").is_file():
        files[annotator] = read_source(annotator).replace("rpcc.RPCMarshall(", "raftvizDiscard(")
        files[annotator.with_name("raftviz.go")] = own(driver / "hooks" / "tester.go")
    return files
