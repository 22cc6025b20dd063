"""Configure the Markdown parser for lessons, and find links and pictures.

Links can only lead to targets inside raftviz: ``server:S3``, ``word:majority``, ``rule:may_vote``,
``variant:no_sessions``, ``lesson:split-votes`` or ``view:Timeline``. Pictures must be in the lesson's
folder. Links to drawn things are in ``pointer_marks.py``.
"""

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from urllib.parse import unquote

from markdown_it import MarkdownIt
from markdown_it.rules_block import StateBlock, blockquote, list_block, paragraph
from markdown_it.rules_core import StateCore
from markdown_it.rules_inline import StateInline
from markdown_it.token import Token

from raftviz.files.document_kind import JPEG_ENDINGS
from raftviz.system.wide_text import estimated_words
from raftviz.teaching.lessons.markup.escapes import ESCAPE, INLINE_MARKUP, escaped, one_line
from raftviz.teaching.lessons.markup.fences import CODE_IN_DIRECTIVE
from raftviz.teaching.lessons.markup.pointer_marks import (
    POINTER,
    link_of,
    pointer_mistake,
    without_pointers,
)

LINKS = ("server", "word", "rule", "variant", "lesson", "view")
"""The possible beginnings of a link target. For example, ``server:S3`` begins with ``server``."""

PICTURES = (".png", ".svg", *JPEG_ENDINGS)
"""The file types of pictures that a lesson can show."""

SHOWN_COMMENT = "students will see the comment in this line; move it to a paragraph"

_MAX_NESTING = 12
"""The maximum depth of nested lists. Deeper lists and quotes are shown as plain paragraphs."""

_MAX_LEVEL = 2 * _MAX_NESTING
"""The same depth as the parser counts it. A list and its item are two levels, and a quote is one."""


# The length of the target is limited. Otherwise, parsing a long line of spaces would take quadratic
# time.
_OF_SEVERAL_WORDS = re.compile(
    rf"""\]\((
    (?:{"|".join(LINKS)}):[^()<>\n ]{{0,80}}[ ][^()<>\n]{{0,200}}
    | (?:(?!\]\()[^<>\n]){{1,200}}?(?:{"|".join(map(re.escape, PICTURES))})
    )\)""",
    re.VERBOSE | re.IGNORECASE,
)

_BROKEN_LINK = re.compile(
    rf"\]\s*([\[(（]\s*(?:{'|'.join(LINKS)})\s*[:：][^\])）]*[\])）]?)", re.IGNORECASE
)
_HTML = re.compile(
    r"<!--|</?(?:[abiu]|br|hr|em|strong|font|span|div|center|su[bp]|table|img|video|iframe)"
    r"(?:\s*/?>|\s+[\w-]+=[^>]*>?)",
    re.IGNORECASE,
)


class _LessonMarkdown(MarkdownIt):
    def normalizeLink(self, url: str) -> str:  # noqa: N802 - overrides a method
        return unquote(url).replace("\\", "/")


def _new_parser(kind: type[MarkdownIt] = MarkdownIt) -> MarkdownIt:
    # At “maxNesting”, the parser drops the rest of the text. ``_too_deep`` stays below this level.
    parser = kind("commonmark", {"html": False, "maxNesting": _MAX_LEVEL + 2})
    parser.block.ruler.before("blockquote", "too-deep", _too_deep)
    return parser.enable("table")


def _too_deep(state: StateBlock, start: int, end: int, silent: bool) -> bool:  # noqa: FBT001 - the parser calls it
    """Read a list or a quote as a paragraph if it is nested too deeply."""
    return (
        state.level >= _MAX_LEVEL
        and any(rule(state, start, end, silent=True) for rule in (blockquote, list_block))
        and paragraph(state, start, end, silent)
    )


@cache
def markdown() -> MarkdownIt:
    """Return the Markdown parser for lessons. It ignores HTML and limits how deeply lists can be nested.

    Unlike in standard Markdown, the target of a link and the name of a picture can contain spaces:
    ``[this](word:split vote)``. They can also be written as ``%20``.
    """
    parser = _new_parser(_LessonMarkdown).enable("strikethrough")
    parser.core.ruler.before("normalize", "several-words", _join_words)
    parser.inline.ruler.before("link", "pointer", _pointer)
    return parser


def _pointer(state: StateInline, silent: bool) -> bool:  # noqa: FBT001 - the parser calls it
    """Read a pointer as a link."""
    end = state.posMax
    found = POINTER.match(state.src, state.pos, end)
    if found is None:
        return False
    if not silent:
        state.push("link_open", "a", 1).attrs = {"href": link_of(found)}
        state.pos, state.posMax = found.span("words")
        state.md.inline.tokenize(state)
        state.push("link_close", "a", -1)
    state.pos, state.posMax = found.end(), end
    return True


@cache
def block_parser() -> MarkdownIt:
    """Return a faster parser that finds paragraphs and lists, but no links and no formatting.

    Unlike in standard Markdown, the first line of a directive can contain code: ``{until} Press `K`.``
    """
    parser = _new_parser()
    parser.core.ruler.before("block", "hide-code", _hide_code_in_directives)
    parser.core.ruler.after("block", "restore-code", _restore_code)
    return parser.disable("inline")


_DIRECTIVE_WITH_CODE = re.compile(rf"^( {{0,3}}{CODE_IN_DIRECTIVE})(.*`.*)", re.MULTILINE)
_HIDDEN_BACKTICK = "\ufdd0"


def _hide_code_in_directives(state: StateCore) -> None:
    state.src = _DIRECTIVE_WITH_CODE.sub(
        lambda line: line[1] + line[2].replace("`", _HIDDEN_BACKTICK), state.src
    )


def _restore_code(state: StateCore) -> None:
    for token in state.tokens:
        token.info = token.info.replace(_HIDDEN_BACKTICK, "`")
        token.content = token.content.replace(_HIDDEN_BACKTICK, "`")


def _join_words(state: StateCore) -> None:
    state.src = _OF_SEVERAL_WORDS.sub(r"](<\1>)", state.src)


def is_safe_link(href: str) -> bool:
    """Return whether a link leads to a target inside raftviz, such as ``server:S3``."""
    kind, colon, target = href.partition(":")
    return bool(colon) and kind in LINKS and bool(target)


def is_web_link(href: str) -> bool:
    """Return whether a link leads to a web page. The window only shows its address."""
    return re.fullmatch(r"https://[a-z0-9.-]+(/[!-~]*)?", href) is not None


def is_lesson_link(href: str) -> bool:
    """Return whether a lesson may contain this link."""
    return is_safe_link(href) or is_web_link(href)


def is_safe_picture(source: str, endings: tuple[str, ...] = PICTURES) -> bool:
    """Return whether a picture's path leads to a file in the lesson's folder or its subfolders."""
    if not re.fullmatch(r"""[^\0-\x1f\x7f:\\*?"<>|]+""", source) or source.startswith("/"):
        return False
    path = Path(source)
    return ".." not in path.parts and path.suffix.lower() in endings


def references(text: str) -> Iterator[tuple[str, str, int]]:
    """Yield all links and pictures in a text.

    Each item consists of the word “link” or “picture”, the target, and the number of the line.

    Also yield mistakes because of which students would see the source text of a link or a picture.
    Such an item consists of the word “mistake”, a sentence, and the number of the line.
    """
    if "[" not in text and "<" not in text:
        # Parsing takes noticeably long, so do not parse a text that cannot contain links.
        return
    for token in markdown().parse(ESCAPE.sub("…", text)):  # An escaped sign is no mistake.
        line = token.map[0] if token.map else 0
        for child in token.children or []:
            line += 1 if child.type in ("softbreak", "hardbreak") else 0
            if child.type == "text" and "![" in child.content:
                sentence = f"“{child.content}” won't show as a picture; write it like this: ![a plan](plan.png)"
                yield "mistake", sentence, line
            elif child.type == "text" and (broken := _BROKEN_LINK.search(child.content)):
                sentence = f"“{broken[1]}” won't work as a link; write it like this: [majority](word:majority)"
                yield "mistake", sentence, line
            elif child.type == "text" and (mistake := pointer_mistake(child.content)):
                yield "mistake", mistake, line
            elif child.type == "text" and (tag := _HTML.search(child.content)):
                sentence = (
                    f"students will see “{tag[0]}” as plain text; use Markdown instead of HTML, as in ![a "
                    "plan](plan.png)"
                )
                yield "mistake", sentence, line
            if child.type == "link_open":
                yield "link", str(child.attrGet("href") or ""), line
            elif child.type == "image":
                yield "picture", str(child.attrGet("src") or ""), line


def raw_link_mistake(sentence: str) -> str:
    """If a task, question or answer has a link, picture or comment that only works in paragraphs, say so."""
    if "<!--" in sentence:
        return SHOWN_COMMENT
    for kind, target, _ in references(without_pointers(sentence)):
        if kind == "picture" or (kind == "link" and is_lesson_link(target)):
            return f"students will see the {kind} “{target}” as raw Markdown here; move it to a paragraph"
    return ""


def without_markup(text: str) -> str:
    """Return sentences without the marks for emphasis, code and links."""
    return text_of(markdown().parseInline(text)[0])


def text_of(inline: Token) -> str:
    """Return the plain text of a parsed paragraph, heading or cell."""
    children = inline.children or []
    return "".join(" " if token.type.endswith("break") else token.content for token in children)


def words_in(text: str, *, only_spaced: bool = False) -> int:
    """Return the number of words in a text. Words in code are not counted.

    For Chinese and Japanese, the number is an estimate. With ``only_spaced``, only spaces separate words.
    """
    count = 0
    for token in markdown().parse(text):
        for child in token.children or []:
            if child.type == "text":
                words = child.content
                count += len(words.split()) if only_spaced else estimated_words(words)
    return count


def as_markdown(sentence: str) -> str:
    """Return Markdown that shows a plain sentence as it is."""
    return re.sub(r"[\\`*_\[\]<>&#~]", r"\\\g<0>", sentence)


def as_paragraph(text: str) -> str:
    """Return a paragraph of a lesson that shows a plain text, even if it looks like a list or a directive."""
    return escaped(
        one_line(text), rf"{INLINE_MARKUP}|[\[\]<]|^[^\w\U00010000-\U0010ffff]|^\d(?=\d*[.)])"
    )
