"""The bug of the week: a lesson with a hidden bug that depends only on the ISO week.

The files ``hunt-*.md`` in ``assets/weekly-bugs`` take turns in the order of their names. Each file
has five parts, which lines with ``---`` separate: the settings, the task, the diagnosis, the repair
and the summary. ``template.md`` puts them into steps, and keeps the panels of the task open.
Each week has its own lesson name, and therefore its own progress.
"""

import re
from collections.abc import Mapping
from datetime import UTC, date, datetime
from pathlib import Path
from string import Template

from raftviz.resources import asset_path

NAME = "bug-of-the-week"
"""The name that always stands for the lesson of the current week."""

_FOLDER = "weekly-bugs"

_PARTS = ("settings", "hunt", "diagnosis", "repair", "summary")


def today() -> date:
    """Return the date in UTC, so that the week changes at the same moment on all computers."""
    return datetime.now(UTC).date()


def name_of_week(day: date) -> str:
    """Return the name of the lesson in the week of this day, such as ``bug-of-the-week-2027-05``."""
    year, week, _ = day.isocalendar()
    return f"{NAME}-{year:04}-{week:02}"


def day_of_week(name: str) -> date | None:
    """Return the Monday of the week whose lesson has this name. For other names, return None."""
    match = re.fullmatch(rf"{NAME}-([0-9]{{4}})-([0-9]{{1,2}})", name)
    try:
        return date.fromisocalendar(int(match[1]), int(match[2]), 1) if match else None
    except ValueError:  # this year has no such week
        return None


def hunt_files() -> list[Path]:
    """Return the files with the bugs, in the order in which they take turns."""
    return sorted(asset_path(_FOLDER).glob("hunt-*.md"))


def weekly_lesson(day: date, files: Mapping[str, str] | None = None) -> str:
    """Return the text of the lesson in the week of this day. ``files`` replaces the texts in the folder."""
    if files is None:
        paths = (*hunt_files(), asset_path(_FOLDER, "template.md"))
        files = {path.name: path.read_text(encoding="utf-8") for path in paths}
    hunts = sorted(name for name in files if name.startswith("hunt-"))
    # Day 1 is a Monday. Unlike the number of the ISO week, this count continues at New Year.
    weeks = (day.toordinal() - 1) // 7
    text = files[hunts[weeks % len(hunts)]]
    parts = dict(zip(_PARTS, map(str.strip, text.split("---\n")[1:]), strict=True))
    panels = parts["hunt"].partition("panels: ")[2].partition("\n")[0]
    year, week, _ = day.isocalendar()
    title = f"Bug of week {week}, {year}"
    return Template(files["template.md"]).substitute(parts, title=title, panels=panels)
