"""Say why a lab does not compile, and what the student can do."""

import re

from raftviz.extras.check.go_lab.imports import imports_of
from raftviz.extras.check.go_lab.layout import LabLayout, read_source, used_sources

MISSING_MODULE = re.compile(
    r"module lookup disabled|missing go\.sum entry|no required module|cannot find module"
)
_MODULE_NAME = re.compile(r"\b[a-z][\w-]*(?:\.[a-z][\w-]*)+/[\w./-]*\w")
_REQUIREMENT = re.compile(r"([\w.~/-]+)[ \t]+v\d")
_MISSING_FOLDER = re.compile(r"is not in std|relative import|local import")
_LATER_GO = re.compile(r"requires go >= (\S+) \(running go ([^;)]+)")
_ERROR_IN_DRIVER = re.compile(r"raftviz(?:_test|[/\\]driver[/\\]\w+)?\.go:\d")


def failure_reason(layout: LabLayout, lines: list[str]) -> str:
    """Return the reason and the advice for the lines that Go has printed."""
    text = "\n".join(lines)
    if found := _LATER_GO.search(text):
        return f"The program needs Go {found[1]}, but this computer has Go {found[2]}. Install a newer version."
    if MISSING_MODULE.search(text) or _MISSING_FOLDER.search(text):
        missing = _missing_imports(layout, text)
        for path in missing:
            if path.startswith(f"{layout.root_import}/") or not _MODULE_NAME.fullmatch(path):
                return (
                    f"The program imports {path}, which isn't in the standard library or in {layout.root}. Fix "
                    "the import or add the missing folder."
                )
        # If no import is missing, a module lacks one of its own requirements.
        if missing := missing or _MODULE_NAME.findall(text)[:1]:
            return _how_to_get(layout, missing)
    errors = [line for line in lines if re.search(r"\.go:\d", line)]
    if errors and all(map(_ERROR_IN_DRIVER.search, errors)):
        return (
            "raftviz can't connect to this lab. It needs the Raft type, the Make function, and your course's "
            "labrpc and labgob packages. If you changed any of them, restore the originals."
        )
    return "The program doesn't compile."


def _missing_imports(layout: LabLayout, errors: str) -> list[str]:
    """Return the imports at the lines that Go's errors name. The errors often lack the import itself."""
    missing: set[str] = set()
    for file, source in used_sources(layout):
        place = "" if file.parent == layout.package else rf".*{re.escape(file.parent.name)}[/\\]"
        numbers = re.findall(rf"(?m)^{place}{re.escape(file.name)}:(\d+):", errors)
        named = [line for at, line in enumerate(source.split("\n"), 1) if str(at) in numbers]
        missing.update(
            path
            for path in imports_of(source)
            if any(f'"{path}"' in line for line in named)
            and not layout.folder_of(path, file.parent)
        )
    return sorted(missing)


def _how_to_get(layout: LabLayout, missing: list[str]) -> str:
    need = f"The program needs {', '.join(missing)}, but raftviz doesn't download dependencies."
    get = f"go get {' '.join(missing)}"
    if layout.has_short_imports:
        return (
            f"{need} This lab doesn't use modules, so copy the code to {layout.root / missing[0]}."
        )
    if layout.module is None:
        start = f"go mod init {layout.root_import}"
        return f"{need} Run “{start}” and “{get}” in {layout.root}, then check again."
    required = _REQUIREMENT.findall(read_source(layout.module / "go.mod"))
    is_required = all(
        any(f"{path}/".startswith(f"{module}/") for module in required) for path in missing
    )
    # "go mod tidy" would fail if another lab of the course has a wrong import.
    command = "go mod download" if is_required else get
    return f"{need} Run “{command}” in {layout.module}, then check again."
