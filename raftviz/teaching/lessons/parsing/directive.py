"""The directives of a lesson file: code blocks with a word in braces in their first line.

This module also finds parts of a lesson or a class plan that are probably meant as directives or headings, but
that Markdown reads as text. Students would not see the task in such a part, or would see the text of a hint at
once. Such a *mistake* fails the check, but the file still opens, because stored homework can contain it.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager

import attrs
from markdown_it.token import Token

from raftviz.core.scenario.typed_text import keyword
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.teaching.lessons.markup.comments import without_comments
from raftviz.teaching.lessons.markup.escapes import ESCAPE, unescaped
from raftviz.teaching.lessons.markup.pointer_marks import POINTER, without_pointers
from raftviz.teaching.lessons.markup.window_marks import in_window, outside_window

_FIRST_LINE = re.compile(r"\{([\w-]+)\}\s*(.*)")
SETTING = re.compile(r"(\w+)\s*[:：]\s*(.*)")

SENTENCE = -1
"""The index of a directive's first line, which comes before its contents."""

MISSING_COLON = "add a colon after “{}”"
COLOR_CODES = "this line contains invisible terminal color codes; delete it and type it again"


@attrs.define
class Directive:
    """A directive of a lesson file: its name, the rest of its first line, its contents and its line number."""

    name: str
    rest: str
    lines: list[str]
    line: int
    first_wordings: dict[int, str] = attrs.field(factory=dict, kw_only=True, repr=False)
    """What ``rewording.without_was`` has found, by the index of the line where each reworded text begins."""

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
    def was(self) -> str | None:
        """The first wording of the ``sentence``, or None if it was never reworded."""
        rest = self.first_wordings.get(SENTENCE)
        return rest and attrs.evolve(self, rest=rest).sentence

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
            match = SETTING.fullmatch(line.strip())
            key = keyword(match[1]) if match else ""
            if not match and (word := _first_word(line)) in known:
                raise self.error(MISSING_COLON.format(word), at)
            if not match or key not in known:
                word = match[1] if match else line.strip()
                message = f"unknown setting “{word}” in “{{{self.name}}}”"
                raise self.error(message + did_you_mean(word, known), at)
            if key in values:
                raise self.error(f"“{key}” is set twice; delete one of the lines", at)
            values[key] = (value_of(match), at)
        return values

    def check_colon(self, *keys: str) -> None:
        """Raise ScriptError if these keys begin lines, but none is followed by a colon."""
        lines = {at: line for at, line in enumerate(self.lines) if _first_word(line) in keys}
        if lines and not any(SETTING.match(keyword(line)) for line in lines.values()):
            at = min(lines)
            raise self.error(MISSING_COLON.format(_first_word(lines[at])), at)

    @property
    def unused_rest(self) -> str:
        """A warning that the text after ``{name}`` has no effect, or "" if there is no text."""
        return self.rest and (
            f"“{self.rest}” has no effect after “{{{self.name}}}”; move it to its own line"
        )

    def is_yes(self, values: dict[str, tuple[str, int]], key: str, default: str) -> bool:
        """Return whether a setting is ``yes``. Raises ScriptError if the setting is not ``yes`` or ``no``.

        As in YAML, ``true`` and ``on`` also mean ``yes``.
        """
        word, at = values.get(key, (default, 0))
        is_yes = keyword(word) in ("yes", "true", "on")
        if not is_yes and keyword(word) not in ("no", "false", "off"):
            raise self.error(f"“{key}” must be yes or no", at)
        return is_yes


def value_of(setting: re.Match[str]) -> str:
    """Return the value of a ``SETTING`` without its comment."""
    # An explanation is prose, in which “#” begins no comment, as in “entry #3”.
    if keyword(setting[1]) in ("because", "cause"):
        return without_comments(setting[2]).strip()
    return re.split("[ \t]#", setting[2])[0].strip()


def _first_word(line: str) -> str:
    return re.split(r"[\s:]", keyword(line), maxsplit=1)[0]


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
    return Directive(keyword(match[1]), match[2].strip(), block.content.splitlines(), first + 1)


def directive_name(block: Token) -> str:
    """Return the name of the directive in a code block, or an empty text."""
    match = _FIRST_LINE.fullmatch(block.info.strip())
    return keyword(match[1]) if match else ""


def missing_end(line: int) -> ScriptError:
    """Return the error for a code block that begins in this line and has no closing fence."""
    message = f"the block that starts on line {line} is never closed; end it with a line that contains only ```"
    return ScriptError(message, line, 1)


def _is_unclosed(block: Token) -> bool:
    """Return whether a code block lacks its closing fence. The end of a list or a quote also closes it."""
    assert block.map is not None  # only parts of a line have no map
    begin, end = block.map
    has_last_line = block.level > 0 or end - begin - 2 == len(block.content.splitlines())
    return not has_last_line or contains_fence(block.content, block.markup)


def contains_fence(contents: str, opening: str = "```") -> bool:
    """Return whether a code block contains the first line of the next block, or a fence of quotation marks."""
    fence = re.escape(opening)
    next_line = rf"^ {{0,3}}(?:{fence}(?!.*{fence}).*\w|[’‘‚‛´′“”„]{{3,}}\s*$)"
    return bool(re.search(next_line, contents, re.MULTILINE))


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
    right = f"write “{mark} {match[2]}” at the start of a line, with a regular space after “{mark}”"
    return f"“{line.strip()}” isn't a heading; {right}"


def directive_mistake(line: str, directives: Iterable[str]) -> str:
    """If a line of text is probably meant to begin or end one of the directives, say how to write it."""
    name = "|".join(directives)
    word = rf"[\[({{｛]\s*([\w-]+)\s*[\])}}｝]|[{{｛]?({name})(?![\w.-])"
    pattern = rf"\s*(?:{_FENCE}\s*(?:{word})|[{{｛]\s*({name})\s*[}}｝])"
    if found := re.match(pattern, line, re.IGNORECASE):
        right = f"```{{{next(filter(None, reversed(found.groups()))).lower()}}}"
        return f"“{line.strip()}” isn't a directive; write {right} at the start of a line"
    return (
        f"replace “{line.strip()}” with three backticks: ```" if _BROKEN_END.fullmatch(line) else ""
    )


def markup_mistakes(
    blocks: Iterable[Token], after: int, directives: Collection[str], *, is_note: bool = False
) -> Iterator[ScriptError]:
    """Yield an error for each broken directive or heading.

    The blocks begin after the line ``after``. ``directives`` are the names of all directives.
    In the note of a slide, no block is a directive, headings do not matter, and code ends with the slide.
    """
    for block in blocks:
        if block.map is None or block.type not in ("inline", "code_block", "fence"):
            continue
        first, lines = after + block.map[0] + 1, block.content.split("\n")
        if block.type == "fence":
            can_stay_open = is_note and not (
                block.markup == "```" and contains_fence(block.content)
            )
            if _is_unclosed(block) and not can_stay_open:
                yield missing_end(first)
            if block.info.strip():
                is_directive = not (block.level or is_note) and block.info.strip().startswith("{")
                lines = [] if is_directive else [block.markup + block.info]
            else:
                first += 1
                lines = lines[:1] if lines[0].lstrip().startswith(("{", "｛")) else []
        # In indented code with several lines, “#” probably begins a comment.
        can_be_heading = not is_note and (
            block.type == "inline"
            or (block.type == "code_block" and "\n" not in block.content.strip())
        )
        for at, line in enumerate(lines, first):
            if mistake := directive_mistake(line, directives) or (
                heading_mistake(line) if can_be_heading else ""
            ):
                yield ScriptError(mistake, at, 1)


def color_mistakes(lines: Iterable[str], first: int = 1) -> Iterator[ScriptError]:
    """Yield an error for each line with terminal color codes, which can hide its markup."""
    for number, line in enumerate(lines, first):
        if "\x1b" in line:
            yield ScriptError(COLOR_CODES, number, 1)


@contextmanager
def blaming(mistakes: Iterable[ScriptError]) -> Iterator[None]:
    """If the block raises ScriptError, raise the first of ``mistakes``, its probable cause."""
    try:
        yield
    except ScriptError as error:
        for mistake in mistakes:
            raise ScriptError(mistake.message, mistake.line, 1) from error
        raise
