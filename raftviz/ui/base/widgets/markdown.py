"""Converts Markdown to HTML for Qt, in the colors of a theme.

The result is safe for untrusted texts: it contains no HTML from the source and loads no files or
web pages.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from html import escape, unescape

from markdown_it.common.utils import escapeHtml
from markdown_it.renderer import RendererHTML
from markdown_it.token import Token
from markdown_it.utils import EnvType, OptionsDict

from raftviz.system.platforms.keyboard import native_code, native_keys
from raftviz.teaching.lessons.markup.markdown import is_lesson_link, markdown
from raftviz.teaching.lessons.markup.pointer_marks import FACT, POINTER, is_pointer, link_of
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.line_breaks import unbroken

EMPHASIS = re.compile(r"(?<![\w*])(\*{1,2})([^\s*](?:[^*]*[^\s*])?)\1(?![\w*])")
"""Words between asterisks. A product such as 2*3*4 does not match."""

_ATTRIBUTES: dict[str, dict[str, str | int | float]] = {
    "paragraph_open": {"style": "line-height: 135%"},
    "list_item_open": {"style": "line-height: 135%"},
    "blockquote_open": {"style": "margin-left: 16px"},
    "th_open": {"align": "left"},
    # Without this space, the background of code hides the underscores in the line above it.
    "td_open": {"style": "line-height: 115%"},
    "table_open": {
        "cellspacing": 0,
        "cellpadding": 5,
        "border": 1,
        "style": "border-collapse: collapse",
    },
}
"""The attributes of HTML tags, by the type of the Markdown token."""


def is_step_link(href: str) -> bool:
    """Return whether a link works in a text beside the stage."""
    return is_lesson_link(href) or is_pointer(href)


def pointers_in_html(html: str) -> list[str]:
    """Return the pointers and facts in a result of this module."""
    links = map(unescape, re.findall(r'<a (?:href|name)="([^"]*)"', html))
    return [*filter(is_pointer, links)]


def pointing_html(sentence: str, theme: Theme) -> str:
    """Return a plain sentence with pointers and emphasis as HTML."""
    parts: list[str] = []
    end = 0
    for found in POINTER.finditer(sentence):
        before, end = sentence[end : found.start()], found.end()
        parts += escape(before), _anchor(link_of(found), theme), escape(found["words"]), "</a>"
    html = EMPHASIS.sub(r"<em>\2</em>", "".join(parts) + escape(sentence[end:]))
    return html.replace("&amp;#00", "&#00")  # An escape of a lesson is also one of HTML.


def _anchor(href: str, theme: Theme) -> str:
    """Return the tag that opens a link. A pointer is underlined, and a fact looks like other text."""
    if href.startswith(FACT):
        return f'<a name="{escape(href)}">'
    style = f"color: {theme.accent}; text-decoration: none"
    if is_pointer(href):
        style = f"color: {theme.text}; text-decoration: underline; text-decoration-color: {theme.accent}"
    return f'<a href="{escape(href)}" style="{style}">'


def rich_text(
    text: str,
    theme: Theme,
    pictures: Mapping[str, str],
    *,
    is_link: Callable[[str], bool] = is_lesson_link,
    on_slide: bool = False,
    is_large: bool = False,
) -> str:
    """Return Markdown as HTML for a QTextDocument, with the shortcuts of this system.

    ``pictures`` contains the images as data URLs, by file name. Links for which ``is_link`` returns
    False become plain text. On a slide, code is as large as the text, and numbers stay with their words.
    Large text needs less space between its lines.
    """
    parser = markdown()
    renderer = _Renderer(theme, pictures, is_link, on_slide=on_slide)
    return renderer.render(parser.parse(text), parser.options, {"is_large": is_large})


def rich_sentences(text: str, theme: Theme, *, on_slide: bool = False) -> str:
    """Return Markdown that has only emphasis, code and links as HTML. Line breaks stay."""
    parser = markdown()
    renderer = _Renderer(theme, {}, is_step_link, on_slide=on_slide)
    html = renderer.render(parser.parseInline(text), parser.options, {})
    return html.replace("\n", "<br>")


class _Renderer(RendererHTML):
    """Converts parsed Markdown to HTML. Each method converts the type of token with its name."""

    def __init__(
        self,
        theme: Theme,
        pictures: Mapping[str, str],
        is_link: Callable[[str], bool],
        *,
        on_slide: bool,
    ) -> None:
        super().__init__()
        self._theme, self._pictures, self._is_link = theme, pictures, is_link
        self._on_slide = on_slide
        self._in_link = False

    def renderToken(
        self, tokens: Sequence[Token], idx: int, options: OptionsDict, env: EnvType
    ) -> str:
        token = tokens[idx]
        token.hidden = False  # Show lists with and without empty lines alike.
        token.attrs = _ATTRIBUTES.get(token.type, {})
        if env.get("is_large") and token.type in ("paragraph_open", "list_item_open"):
            token.attrs = {"style": "line-height: 115%"}
        if token.type == "paragraph_open" and tokens[idx + 1].content.startswith("!["):
            token.attrs = {}  # The spacing of lines would add a third of the picture's height.
        if token.type == "paragraph_open" and self._on_slide:
            token.attrs = {}  # Its lines are as close as those of the other texts.
        if token.type.startswith("heading"):
            token.tag = f"h{min(4, int(token.tag[1:]) + 1)}"
        return super().renderToken(tokens, idx, options, env)

    def link_open(self, tokens: Sequence[Token], idx: int, *_: object) -> str:
        href = str(tokens[idx].attrGet("href") or "")
        self._in_link = self._is_link(href)
        return _anchor(href, self._theme) if self._in_link else ""

    def link_close(self, *_: object) -> str:
        return "</a>" if self._in_link else ""

    def text(self, tokens: Sequence[Token], idx: int, *_: object) -> str:
        text = native_keys(tokens[idx].content)
        return escapeHtml(unbroken(text) if self._on_slide else text)

    def code_inline(self, tokens: Sequence[Token], idx: int, *_: object) -> str:
        style = f"background: {self._theme.raised}; color: {self._theme.text}"
        return (
            f'<code style="{style}">&nbsp;{escape(native_code(tokens[idx].content))}&nbsp;</code>'
        )

    def fence(self, tokens: Sequence[Token], idx: int, *_: object) -> str:
        """Return a block of code as HTML. Python code is shown in colors."""
        code = tokens[idx].content.rstrip()
        block = f'<pre style="margin: 0; white-space: pre-wrap">{escape(code)}</pre>'
        if tokens[idx].info.strip() == "python":
            from raftviz.ui.base.widgets.python_code import code_block  # noqa: PLC0415 - Pygments is only needed for code

            block = code_block(code, self._theme, on_slide=self._on_slide)
        cell = f'<td bgcolor="{self._theme.raised}">{block}</td>'
        return f'<table width="100%" cellpadding="8"><tr>{cell}</tr></table>'

    def code_block(self, tokens: Sequence[Token], idx: int, *_: object) -> str:
        return self.fence(tokens, idx)

    def image(self, tokens: Sequence[Token], idx: int, *_: object) -> str:
        source, text = str(tokens[idx].attrGet("src") or ""), escape(tokens[idx].content)
        if source not in self._pictures:
            return f"<i>[{text or escape(source)}]</i>"
        return f'<img src="{self._pictures[source]}" alt="{text}" style="max-width: 100%">'
