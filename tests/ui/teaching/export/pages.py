"""Writes shared pages, and reads what they contain."""

import json
import re
from bisect import bisect_right
from pathlib import Path
from typing import Any

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.files.page_file import PageOpening, unpacked
from raftviz.teaching.lessons.library.catalog import find_lesson, read_with_pictures
from raftviz.teaching.lessons.sharing.shared_run import (
    SharedRun,
    shared_session,
    shared_step,
    sides_of,
)
from raftviz.ui.teaching.export.page import PageExport


def session_of(text: str) -> Session:
    return Session.of_scenario(parse_scenario(f"raft 1\n{text}"))


def whole(session: Session, *times_us: int) -> SharedRun:
    return shared_session(sides_of(session), session.title or "A run", *times_us)


def step_of(lesson: str, number: int) -> SharedRun:
    return shared_step(read_with_pictures(find_lesson(lesson)), number - 1)


def write_page(path: Path, *runs: SharedRun) -> Path:
    for _ in PageExport(runs[0].title, runs, path).working():
        pass
    return path


def reopened(path: Path) -> Session:
    opening = PageOpening(str(path))
    for _ in opening.working():
        pass
    return opening.session


def block_of(path: Path, name: str) -> Any:
    """Return the packed data in the element with this id."""
    return unpacked(re.search(f'id="{name}">([^<]*)', path.read_text(encoding="utf-8"))[1])


def everything_in(path: Path) -> str:
    """Return the text of a page together with its unpacked data."""
    blocks = [block_of(path, name) for name in ("data", "raftviz-runs")]
    return path.read_text(encoding="utf-8") + json.dumps(blocks, ensure_ascii=False)


BRANCHES = """cluster 3 seed=1
timeout S1
at 1ms bookmark "votes"
at 100ms bookmark "elected"
at 600ms
branch "crash" from "elected"
at 150ms crash leader
at 200ms bookmark "down"
at 700ms
branch "restart" from "down"
restart S1
branch "drop" from "votes"
drop RequestVote S1 -> S2
"""
"""A run with two forks in its first branch, and one more in the branch “crash”."""

REPAIR = """cluster 3 seed=3
timeout S1
at 50ms partition S1
request lost=1 to S1 from C2
timeout S2
at 100ms request y=2 to S2 from C1
at 150ms timeout S3
at 200ms heal
at 400ms
"""


def caption_lines(widget) -> tuple[str, str, str]:
    """Return the headline of the window's caption, its steps and all other sentences."""
    line = widget._decision.line if widget._decision else ""
    first, others = widget.caption.headline.lines
    return str(first), line and widget.steps.prefix + line, f"{others} {widget._silence}".strip()


def value_at(track, count: int):
    at = bisect_right(track[::2], count)
    return track[2 * at - 1] if at else 0
