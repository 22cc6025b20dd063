"""The directives of a lesson file: code blocks with a word in braces in their first line.

This module also finds parts of a lesson that are probably meant as directives or headings, but that
Markdown reads as text. Students would not see the task in such a part, or would see the text of a hint at
once.
"""

import re
from collections.abc import Collection, Iterable, Iterator

import attrs
from markdown_it.token import Token

from raftviz.core.scenario.typed_text import keyword
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.teaching.lessons.markup.escapes import ESCAPE, unescaped
from raftviz.teaching.lessons.markup.pointer_marks import POINTER, without_pointers
from raftviz.teaching.lessons.markup.window_marks import in_window, outside_window

_FIRST_LINE = re.compile(r"\{([\w-]+)\}\s*(.*)")
_SETTING = re.compile(r"(\w+)\s*[:：]\s*(.*)")


@attrs.define
class Directive:
    """A directive of a lesson file: its name, the rest of its first line, its contents and its line number."""

    name: str
    rest: str
    lines: list[str]
    line: int
    missing_end: str = ""
    """If the closing fence seems to be missing, a sentence that says so."""

    @property
    def text(self) -> str:
        """The contents of the directive, without its first line."""
        return "\n".join(self.lines)

    @property
    def whole_text(self) -> str:
        """The rest of the first line, and the contents."""
        return f"{self.rest}\n{self.text}".strip()

    @property
    def sentence(self) -> str:
        """The rest of the first line as plain text, without pointers and the backticks around code."""
        return unescaped(without_pointers(in_window(self.rest)).replace("`", ""))

    @property
    def linked_sentence(self) -> str:
        """The ``sentence`` with its pointers and escapes, or "" if it has none."""
        has_marks = POINTER.search(self.rest) or ESCAPE.search(self.rest)
        return in_window(self.rest).replace("`", "") if has_marks else ""

    @property
    def paper_sentence(self) -> str | None:
        """The ``sentence`` for handouts, slides and pages, or None if it is the same."""
        sentence = outside_window(self.rest)
        return sentence and unescaped(without_pointers(sentence).replace("`", ""))

    def line_at(self, at: int) -> int:
        """Return the number of a line in the lesson file.

        ``at`` is the index of this line in the contents of the directive. -1 means the first line
        of the directive.
        """
        return self.line + 1 + at

    def error(self, message: str, at: int = -1) -> ScriptError:
        """Create an error that refers to a line of this directive. ``line_at`` explains ``at``."""
        return ScriptError(message, self.line_at(at), 1)

    def unknown(self, kind: str, name: str, known: Collection[str], at: int = -1) -> ScriptError:
        """Create an error for an unknown name, such as the name of a variant."""
        return self.error(f"unknown {kind} “{name}”" + did_you_mean(name, known), at)

    def settings(self, known: Collection[str]) -> dict[str, tuple[str, int]]:
        """Return the settings in this directive, which are written as ``key: value``.

        Each value comes with the index of its line in the directive. Raises ScriptError if a line is
        not a setting, or if its key is not in ``known``.
        """
        values: dict[str, tuple[str, int]] = {}
        for at, line in enumerate(self.lines):
            if not line.strip():
                continue
            match = _SETTING.fullmatch(line.strip())
            key = keyword(match[1]) if match else ""
            if not match or key not in known:
                word = match[1] if match else line.strip()
                message = f"unknown setting “{word}” in “{{{self.name}}}”"
                raise self.error(message + did_you_mean(word, known), at)
            if key in values:
                raise self.error(f"“{key}” is set twice; delete one of the lines", at)
            # An explanation is prose, in which “#” begins no comment, as in “entry #3”.
            value = match[2] if key == "because" else match[2].split(" #")[0]
            values[key] = (value.strip(), at)
        return values

    def is_yes(self, values: dict[str, tuple[str, int]], key: str, default: str) -> bool:
        """Return whether a setting is ``yes``. Raises ScriptError if the setting is not ``yes`` or ``no``.

        As in YAML, ``true`` and ``on`` also mean ``yes``.
        """
        word, at = values.get(key, (default, 0))
        is_yes = keyword(word) in ("yes", "true", "on")
        if not is_yes and keyword(word) not in ("no", "false", "off"):
            raise self.error(f"“{key}” must be yes or no", at)
        return is_yes


def directive_text(name: str, lines: Iterable[str], rest: str = "") -> str:
    """Return a directive as text for a lesson file. ``rest`` is the text after the name."""
    return "\n".join((f"```{{{name}}} {rest}".rstrip(), *lines, "```", ""))


def read_directive(block: Token, first: int) -> Directive | None:
    """Return the directive in a code block. If it is only code that students read, return None.

    The block begins after the line ``first``.
    """
    match = _FIRST_LINE.fullmatch(block.info.strip())
    if match is None:
        if block.info.strip().startswith("{"):
            message = "write a directive like this: ```{until} A task for the student"
            raise ScriptError(message, first + 1, 1)
        return None
    assert block.map is not None  # only parts of a line have no map
    begin, end = block.map
    lines = block.content.splitlines()
    is_closed = end - begin - 2 == len(lines) and not seems_unclosed(block)
    problem = "" if is_closed else missing_end(first + 1)
    return Directive(keyword(match[1]), match[2].strip(), lines, first + 1, problem)


def missing_end(line: int) -> str:
    """Return the error message for a code block that begins in this line and has no closing fence."""
    return f"the closing fence of line {line} is missing; end this block with a line that contains only ```"


def seems_unclosed(block: Token) -> bool:
    """Return whether a code block contains the first line of the next block, or a fence of quotation marks."""
    fence = re.escape(block.markup)
    next_line = rf"^ {{0,3}}(?:{fence}(?!.*{fence}).*\w|[’‘‚‛´′“”„]{{3,}}\s*$)"
    return bool(re.search(next_line, block.content, re.MULTILINE))


_QUOTE_MARKS = "['’‘‚‛´′\"“”„]"
"""Characters by which text editors replace backticks."""

_FENCE = rf"(?P<fence>`{{2,}}+|~{{3,}}+|{_QUOTE_MARKS}{{2,}}+)(?!.*(?P=fence))"
_BROKEN_END = re.compile(rf"\s*{_QUOTE_MARKS}{{3,}}\s*")


_SPACES = r"[\s\u00ad\u200b\u200e\u200f\u2060\ufeff]*+"
_HEADING = re.compile(rf"{_SPACES}([#＃]++)(?!\d){_SPACES}(.+)")


def heading_mistake(line: str) -> str:
    """If a line of text is probably meant as a heading, return a sentence that says how to write it.

    A line such as “#1 is the leader” is text.
    """
    match = _HEADING.fullmatch(line)
    if match is None:
        return ""
    mark = "#" * len(match[1])
    right = (
        f"write “{mark} {match[2]}” at the beginning of a line, with a normal space after “{mark}”"
    )
    return f"“{line.strip()}” is not a heading; {right}"


def markup_mistakes(
    blocks: Iterable[Token], after: int, directives: Iterable[str]
) -> Iterator[tuple[str, int]]:
    """Yield a sentence about each broken directive or heading, and its line number.

    The blocks begin after the line ``after``. ``directives`` are the names of all directives.
    """
    name = "|".join(directives)
    word = rf"[\[({{｛]\s*([\w-]+)\s*[\])}}｝]|({name})(?![\w.-])"
    fenced = re.compile(rf"\s*{_FENCE}\s*(?:{word})", re.IGNORECASE)
    without_fence = re.compile(rf"\s*[{{｛]\s*({name})\s*[}}｝]", re.IGNORECASE)
    for block in blocks:
        if block.map is None or block.type not in ("inline", "code_block", "fence"):
            continue
        first, lines = after + block.map[0] + 1, block.content.split("\n")
        if block.type == "fence":
            if seems_unclosed(block):
                yield missing_end(first), first
            if block.info.strip():
                is_directive = not block.level and block.info.strip().startswith("{")
                lines = [] if is_directive else [block.markup + block.info]
            else:
                first, lines = first + 1, list(filter(without_fence.match, lines[:1]))
        # In indented code with several lines, “#” probably begins a comment.
        can_be_heading = block.type == "inline" or (
            block.type == "code_block" and "\n" not in block.content.strip()
        )
        for at, line in enumerate(lines, first):
            if found := fenced.match(line) or without_fence.match(line):
                name = next(filter(None, reversed(found.groups()))).lower()
                right = f"```{{{name}}}"
                yield (
                    f"“{line.strip()}” is not a directive; write {right} at the beginning of a line",
                    at,
                )
            elif _BROKEN_END.fullmatch(line):
                yield f"“{line.strip()}” must be three backticks: ```", at
            elif can_be_heading and (mistake := heading_mistake(line)):
                yield mistake, at
