"""Remove what only a teacher may read from a lesson or a directive: notes and comments.

The result means the same as the original, but it can have another edition. See ``editions.edition_changes``.
"""

import re
from collections.abc import Callable, Sequence

import attrs

from raftviz.core.scenario import condition_parser, tokens
from raftviz.core.scenario.parser import TEXT_LINE
from raftviz.core.scenario.typed_text import keyword, list_item
from raftviz.files.private_notes import without_notes
from raftviz.teaching.lessons.markup.comments import (
    EMPTY_COMMENT,
    EMPTY_DEFINITION,
    with_empty_comments,
)
from raftviz.teaching.lessons.markup.fences import WAS
from raftviz.teaching.lessons.markup.markdown import block_parser
from raftviz.teaching.lessons.parsing.case_parser import move_without_comment
from raftviz.teaching.lessons.parsing.directive import SETTING, Directive, read_directive, value_of
from raftviz.teaching.lessons.parsing.foreign_blocks import private_lines
from raftviz.teaching.lessons.parsing.outline import FrontMatter
from raftviz.teaching.lessons.parsing.question_lines import OPTION_START, joined_lines, with_hyphens

_CONDITIONS = ("check", "answer", "until", "stop_at", "where")
_WITHOUT_SENTENCE = ("solution", "watch", "bugfix", "moment", "session", "recording")
_IF = re.compile(r"(?<=`if )[^`]+(?=`)")
_BECAUSE = re.compile(r"(?<=`because[:：])[^`]+(?=`)")
_VERSION_2 = re.compile(r"\s*raft\s+2\b", re.IGNORECASE)


def without_teacher_notes(lines: Sequence[str]) -> list[str]:
    """Return the lines of a lesson without its notes and comments. Raises ScriptError."""
    head = FrontMatter(lines)
    text = with_empty_comments("\n".join(lines[head.end :]))
    blocks = block_parser().parse(text)
    # Markdown hides a line such as “[to do]: more”, because it defines a link.
    shown = {at for block in blocks for at in range(*block.map or (0, 0))}
    body = [
        line if at in shown else line.strip() and EMPTY_DEFINITION
        for at, line in enumerate(text.split("\n"))
    ]
    fences = [block for block in blocks if block.type == "fence"]
    spans = [range(*fence.map or (0, 0)) for fence in fences]
    code = {at for span in spans for at in span}
    for at in {*private_lines(body, code)} - code:
        body[at] = body[at].strip() and EMPTY_COMMENT
    for fence, span in zip(reversed(fences), reversed(spans), strict=True):
        directive = None if fence.level else read_directive(fence, head.end + span.start)
        if directive and (public := public_directive(directive)) != directive:
            opening = f"{fence.markup}{{{public.name}}} {public.rest}".rstrip()
            body[span.start : span.stop] = opening, *public.lines, fence.markup
    return [*public_front_matter(lines, head), *body]


def public_front_matter(lines: Sequence[str], head: FrontMatter) -> list[str]:
    """Return the lines of a front matter without comments. Raises ScriptError."""
    written = [*lines[: head.end]]
    if not any("#" in line or TEXT_LINE.fullmatch(line) for line in written):
        return written
    public: list[str] = []
    for key in head.keys:
        if key != "start":
            public += head.written_without_comments(key)
        elif start := _statements(head.words(key, "").splitlines()):
            # A single line can be the short form, as in “leader S1 in term 2”.
            public += "start: |", *(f"  {line}".rstrip() for line in start)
    return ["---", *public, "---"]


def public_directive(directive: Directive) -> Directive:
    """Return a directive of a lesson or a slide without its notes and comments. Raises ScriptError."""
    name, rest = directive.name, directive.rest
    if name in ("notes", "note"):
        return attrs.evolve(directive, rest="", lines=[])
    if name in ("hint", "claim", "proof", "paragraph"):
        rest, *lines = with_empty_comments("\n".join((rest, *directive.lines))).split("\n")
        return attrs.evolve(directive, rest=rest, lines=lines)
    if name == "do":
        word, space, condition = rest.partition(" ")
        rest = word + space + condition_parser.without_comment(condition)
    elif name in _WITHOUT_SENTENCE:
        rest = tokens.without_comment(rest)
    return attrs.evolve(directive, rest=rest, lines=_public_lines(directive))


def _public_lines(directive: Directive) -> list[str]:
    name, lines = directive.name, directive.lines
    match name:
        case "session" | "recording":
            lines = [*without_notes(lines, is_recording=name == "recording")]
        case "do" | "play" | "solution":
            lines = _statements(lines)
        case "sliders":  # In version 1, their notes are captions.
            lines = _statements(lines, keeps_notes=not any(map(_VERSION_2.match, lines)))
        case "idea":
            lines = _statements(lines, _idea_line)
        case "until" | "attempt":
            condition = " ".join(lines).strip()
            public = condition_parser.without_comment(condition)
            lines = lines if public == condition else [public]
        case "watch" | "moment" | "futures" | "chain":
            lines = [*map(_setting, lines)]
        case "predict" | "point" | "decide" | "fix" | "case":
            joined = joined_lines(with_hyphens(directive), (), {})
            shown = [_question_line(line, name) for line in joined]
            lines = lines if shown == joined else shown
    return lines


def _statements(
    lines: Sequence[str],
    without_comment: Callable[[str], str] = tokens.without_comment,
    *,
    keeps_notes: bool = False,
) -> list[str]:
    """Return statements without their notes, their comments, and the first wordings of these comments."""
    public, above = list[str](), ""
    for line in lines:
        if text := TEXT_LINE.fullmatch(line):
            public += [line] if keeps_notes or not text["note"] else []
        elif not WAS.match(line.strip()):
            public.append(without_comment(line))
        elif not above.startswith("#"):
            public.append(tokens.without_comment(line))
        above = line.strip() or above
    return public


def _idea_line(line: str) -> str:
    if list_item(line.strip()).startswith("- "):
        return line
    return _setting(line) if SETTING.fullmatch(line.strip()) else tokens.without_comment(line)


def _question_line(line: str, directive: str) -> str:
    if not OPTION_START.match(line):
        return _setting(line)
    if directive == "case":
        return move_without_comment(line)
    if directive == "predict":
        line = _IF.sub(lambda condition: condition_parser.without_comment(condition[0]), line)
        line = _BECAUSE.sub(lambda because: with_empty_comments(because[0]), line)
    return line


def _setting(line: str) -> str:
    setting = SETTING.fullmatch(line.strip())
    if setting is None or WAS.match(setting[0]):
        return line
    value = value_of(setting)
    if keyword(setting[1]) in _CONDITIONS:
        value = condition_parser.without_comment(value)
    return line if value == setting[2] else f"{setting[1]}: {value}"
