"""Finds a lesson or a ready-made class by the path it had when ``lessons`` had no subfolders."""

import re
from pathlib import Path

from raftviz.resources import lesson_path


def current_path(file: str) -> str:
    """Return where a file is now, given a path from settings or a backup. Most paths stay as they are."""
    old, folder = Path(file), lesson_path()
    if old.parent != folder or old.exists():
        return file
    moved = (path for path in folder.glob("*/*.md") if _unnumbered(path) == _unnumbered(old))
    return str(next(moved, file))


def _unnumbered(path: Path) -> str:
    return re.sub(r"^\d+-", "", path.name)
