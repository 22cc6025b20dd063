"""Keeps the page of one assignment from replacing the page of another."""

from collections.abc import Collection, Sequence
from pathlib import Path

from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.slides.class_plan import read_plan, read_plan_bytes


def page_output(path: Path, ids: Collection[str], inputs: Sequence[Path] = ()) -> OutputFile:
    """Return the file for a page of homework. It replaces only the page of an assignment with one of these ids."""

    def objection(page: Path) -> str:
        return "" if assignment_id_in(page) in ids else "isn't for this assignment"

    return OutputFile(path, OutputKind.HOMEWORK_PAGE, inputs, objection)


def assignment_id_in(path: Path) -> str | None:
    """Return the id of the assignment in a teacher's file or a page, or None if it can't be read."""
    try:
        return read_plan(read_plan_bytes(path)).assignment_id if path.is_file() else None
    except (OSError, ScriptError):
        return None
