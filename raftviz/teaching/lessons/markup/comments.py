"""Find an author's comments in Markdown: ``<!-- text -->``, and lines such as ``[//]: # (text)``.

A comment can't contain a step's heading or a directive, because these count for points wherever they are.
"""

import re
from typing import Any

from raftviz.teaching.lessons.markup.markdown import block_parser

EMPTY_COMMENT = "<!---->"
"""Replaces a private line. Any text between two directives affects the run, so the line can't just be deleted."""

EMPTY_DEFINITION = "[//]: #"
"""Replaces a private line that Markdown doesn't read as text."""

_BARRIER = "\0"
_IN_CODE = str.maketrans("<[`", "...")
_CODE_OR_COMMENT = re.compile(
    r"""
    \\. | (?P<ticks>`++) (?: (?: (?!\n\s*\n) [^\0] )*? (?<!`) (?P=ticks) (?!`) )?
    | (?P<html> <!-- [^\0]*? --> )
    | (?P<line> ^[ \t]*+ \[ [^\]\n]*+ \]: [ \t]*+ (?:\#|<>) (?!\S) .* )
    | <!-- [^\0]*
    """,
    re.VERBOSE | re.MULTILINE,
)
_EMPTIED = re.compile(
    rf"^[ \t]*+{EMPTY_COMMENT}[ \t]*+(?:\n|\Z)| {EMPTY_COMMENT}(?!\w)|{EMPTY_COMMENT}", re.MULTILINE
)


def without_comments(text: str) -> str:
    """Return the Markdown that readers see."""
    return _EMPTIED.sub("", with_empty_comments(text))


def with_empty_comments(text: str) -> str:
    """Return Markdown whose comments have no words. All other lines and blocks keep their places."""
    if "<!--" not in text and "]:" not in text:
        return text
    found: dict[str, Any] = {}
    tokens, lines = block_parser().parse(text, found), text.split("\n")
    searched = [*lines]
    for token in tokens:
        is_directive = token.type == "fence" and token.info.lstrip().startswith("{")
        for at in range(*token.map or (0, 0)):
            if not token.level and (is_directive or token.tag == "h1"):
                searched[at] = _BARRIER * len(lines[at])
            elif token.type in ("fence", "code_block"):
                searched[at] = lines[at].translate(_IN_CODE)
    for definition in (*found.get("references", {}).values(), *found.get("duplicate_refs", ())):
        begin, end = definition["map"]
        if definition["href"] in ("", "#"):
            start = lines[begin].partition("[")[0]
            lines[begin:end] = [start + EMPTY_DEFINITION] * (end - begin)
            searched[begin:end] = ["." * len(line) for line in lines[begin:end]]
    text, parts, end = "\n".join(lines), list[str](), 0
    for match in _CODE_OR_COMMENT.finditer("\n".join(searched)):
        if match["html"] or match["line"]:
            emptied = "\n".join(EMPTY_COMMENT for _ in match[0].split("\n"))
            parts += text[end : match.start()], emptied
            end = match.end()
    return "".join((*parts, text[end:]))
