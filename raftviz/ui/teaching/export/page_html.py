"""Joins the files of ``ui/teaching/export/web`` and the data of a page into one HTML file."""

import base64
import hashlib
from collections.abc import Mapping
from html import escape
from pathlib import Path
from string import Template
from urllib.parse import unquote

from markdown_it.tree import SyntaxTreeNode

from raftviz.core.reference.glossary import entry_of, plain_meaning
from raftviz.core.reference.rule_links import linked_rule
from raftviz.files import page_file
from raftviz.teaching.lessons.markup.markdown import markdown

WEB_FILES = Path(__file__).with_name("web")
"""The folder with the HTML, CSS, and JavaScript of all pages."""


def text_tree(text: str, pictures: Mapping[str, str]) -> object:
    """Return Markdown as nested lists of a tag and its contents. Only links to words and rules stay links."""

    def convert(node: SyntaxTreeNode) -> object:
        match node.type:
            case "text":
                return node.content
            case "softbreak" | "hardbreak":
                return " "
            case "code_inline" | "fence" | "code_block":
                return ["code" if node.type == "code_inline" else "pre", node.content]
            case "link":
                if meaning := _meaning_of(unquote(str(node.attrs["href"]))):
                    return ["word", meaning, *map(convert, node.children)]
            case "image":
                picture = pictures.get(str(node.attrs["src"]))
                return (
                    ["picture", picture.partition(",")[2], node.content]
                    if picture
                    else node.content
                )
        is_plain = node.type in ("root", "inline", "link")
        start = [node.attrs.get("start", 1)] if node.type == "ordered_list" else []
        return ["span" if is_plain else node.tag, *start, *map(convert, node.children)]

    return convert(SyntaxTreeNode(markdown().parse(text)))


def _meaning_of(link: str) -> str:
    """Return what a link to a word or to a rule shows in place. For other links, return an empty text."""
    scheme, _, word = link.partition(":")
    if scheme == "word" and (entry := entry_of(word)):
        return plain_meaning(entry)
    rule = linked_rule(link)
    return f"Raft's rule: {rule}" if rule else ""


def page_html(name: str, title: str, *libraries: str, **contents: object) -> bytes:
    """Return the page whose body, styles and script have this name. ``libraries`` are further scripts.

    The result is ASCII, so that it stays the same if a web server names another encoding.
    """
    script = "".join(_asset(f"{part}.js") for part in ("common", "scrolling", *libraries, name))
    check = Template(_asset("start_check.js")).substitute(length=len(script))
    template = _asset("common.html").replace("$body\n", _asset(f"{name}.html"))
    text = Template(template).substitute(
        {key: page_file.packed(content) for key, content in contents.items()},
        title=escape(title),
        hash=_policy_hash(script),
        check=base64.b64encode(check.encode()).decode(),
        check_hash=_policy_hash(check),
        script=script,
        style=_asset("common.css") + _asset(f"{name}.css"),
    )
    return text.encode("ascii", "xmlcharrefreplace")


def cover_html(title: str, assignment: object) -> bytes:
    """Return a page without a script, which contains an assignment and says how to open it in the window."""
    template = Template(_asset("homework_cover.html"))
    text = template.substitute(title=escape(title), assignment=page_file.packed(assignment))
    return text.encode("ascii", "xmlcharrefreplace")


def _policy_hash(script: str) -> str:
    return f"sha256-{base64.b64encode(hashlib.sha256(script.encode()).digest()).decode()}"


def _asset(name: str) -> str:
    return (WEB_FILES / name).read_text(encoding="utf-8")
