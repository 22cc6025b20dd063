"""Remove the private notes and comments from a run. Every run in a file for other people passes through here.

A *note* is for the person who wrote it, and a *caption* is for the audience. Both describe a branch or a
bookmark. Pictures, pages and slides only draw captions, so only a file that contains the run could have a note.
"""

import json
from collections.abc import Iterable, Iterator
from contextlib import suppress

from raftviz.core.scenario.parser import TEXT_LINE, parse_scenario
from raftviz.core.scenario.syntax_tree import BookmarkStatement, OpenBranch
from raftviz.core.scenario.tokens import without_comment


def without_notes(
    lines: Iterable[str], *, is_recording: bool, keeps_comments: bool = False
) -> Iterator[str]:
    """Yield the lines of a scenario or a recording without its notes and comments. Raises ScriptError."""
    if is_recording:
        return map(_recorded_line, lines)
    public = _scenario_lines([*lines])
    return public if keeps_comments else map(_without_comment, public)


def _without_comment(line: str) -> str:
    """A comment leaves an empty line, so that a caption below it doesn't join the bookmark above."""
    return line if "#" not in line or TEXT_LINE.fullmatch(line) else without_comment(line)


def _scenario_lines(lines: list[str]) -> Iterator[str]:
    found = (TEXT_LINE.fullmatch(line) for line in lines)
    notes = {number for number, text in enumerate(found, 1) if text and text["note"]}
    # The parser decides, because the “note” lines of an old scenario in a plan can be captions.
    statements = parse_scenario("\n".join(lines), is_for_class=True).statements if notes else ()
    has_note = {
        placed.line: bool(placed.statement.note)
        for placed in statements
        if isinstance(placed.statement, BookmarkStatement | OpenBranch)
    }
    is_private = False
    for number, line in enumerate(lines, 1):
        is_private = has_note.get(number, is_private)
        if not (is_private and number in notes):
            yield line


def _recorded_line(line: str) -> str:
    if '"note"' in line:
        with suppress(ValueError):  # The reader reports a broken line.
            match json.loads(line):
                case {"note": _, **rest} if str(rest.get("kind")) in ("branch", "bookmark"):
                    return json.dumps(rest, ensure_ascii=False, separators=(",", ":"))
    return line
