"""Find the links, paths, commands and names in a page that do not exist in the project.

A name exists if the code contains it outside comments and docstrings. Words in capitals, such as
``FEATURE`` in a path, stand for any word. Names that begin with ``my`` are files of the reader.
"""

import ast
import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from functools import cached_property
from pathlib import Path

import click

from raftviz.cli.commands import main as command_line

BLOCK = re.compile(r"^ *(```|~~~~)([^\n]*)\n(.*?)^ *\1$", re.MULTILINE | re.DOTALL)
SPAN = re.compile(r"(?<!`)(`+)(?!`)(.+?)(?<!`)\1(?!`)", re.DOTALL)

FILE = re.compile(r"[\w*-][\w.*-]*\.(py|md|toml|js|css|json|ipynb|typed)")
PATH = re.compile(r"\.?[A-Za-z_][\w.*-]*(/[\w.*-]*)+")
NAME = re.compile(r"[A-Za-z_]\w*(\.[A-Za-z_]\w*)*")
OTHER_FILE = re.compile(r".*\.(raft|html|jsonl|png|gif|pdf|log|sqlite|shiviz|csv|txt)")
COMMENT = re.compile(r'^ *r?""".*?"""|(?:^| )# [^\n]*', re.MULTILINE | re.DOTALL)

NOT_IN_THE_PROJECT = ("example.py", "actionlint", "pandas.", "plt.")
"""The beginnings of examples, and of names that belong to other programs."""


def prose(page: Path) -> str:
    """Return the text of a page without its blocks of code."""
    return BLOCK.sub("", page.read_text(encoding="utf-8"))


def anchors(page: Path) -> set[str]:
    """Return the names of a page's headings in links, such as ``exit-codes``."""
    headings = re.findall(r"^#+ (.*)$", prose(page), re.MULTILINE)
    return {re.sub(r"[^\w-]", "", heading.lower().replace(" ", "-")) for heading in headings}


def broken_links(page: Path) -> Iterator[str]:
    """Yield the links and pictures of a page whose file or heading does not exist."""
    for link in re.findall(r"\]\((?!https:)([^)\s]+)\)", SPAN.sub("", prose(page))):
        file, _, heading = link.partition("#")
        target = page.parent / file if file else page
        if not target.exists() or (heading and heading not in anchors(target)):
            yield link


class Project:
    """The files and the code of a clone."""

    def __init__(self, clone: Path) -> None:
        self.clone = clone
        folders = ("raftviz", "app", "tests", "assets", "docs", "lessons", ".ci", ".github")
        self.files = [
            *clone.iterdir(),
            *(p for folder in folders for p in (clone / folder).rglob("*") if p.suffix != ".pyc"),
        ]
        self.paths = [f"/{p.relative_to(clone).as_posix()}" for p in self.files if p.is_file()]

    @cached_property
    def code(self) -> dict[Path, str]:
        """The text of each file with code."""
        return {
            file: file.read_text(encoding="utf-8")
            for file in self.files
            if (file.suffix in (".py", ".toml", ".js") or file.parent.name == ".ci")
            and file.name not in ("mentions.py", "test_mentions.py")
        }

    @cached_property
    def words(self) -> set[str]:
        """All names and options in the code."""
        text = "\n".join(COMMENT.sub("", text) for text in self.code.values())
        return {*re.findall(r"\w+", text), *re.findall(r"--[a-z][\w-]*", text)}

    def unknown(self, page: Path) -> Iterator[str]:
        """Yield the paths, commands and names in a page that do not exist."""
        pieces = [" ".join(span.split()) for _, span in SPAN.findall(prose(page))]
        for _, kind, text in BLOCK.findall(page.read_text(encoding="utf-8")):
            if kind == "sh":
                pieces += [line.partition(" #")[0].strip() for line in text.splitlines()]
            else:
                pieces += re.findall(r"(?<![\w/.-])(?:raftviz|tests|assets)[./][\w./-]*\w", text)
                for module, names in re.findall(r"from (raftviz[\w.]*) import ([\w, ]+)", text):
                    pieces += [f"{module}.{name.split()[0]}" for name in names.split(",")]
        for piece in dict.fromkeys(pieces):
            if not piece.startswith(NOT_IN_THE_PROJECT) and not self.exists(piece):
                yield piece

    def exists(self, piece: str) -> bool:
        """Return whether everything exists that a piece of code mentions."""
        words = re.sub(r"^python3? -m (?=raftviz( |$))", "", piece).split()
        if len(words) > 1:
            inside = [
                w for w in words if re.match(r"(raftviz|tests|assets|docs|lessons|\.ci)[./]\w", w)
            ]
            return all(map(self.exists, inside)) and (
                words[0] != "raftviz" or self.has_command(words[1:])
            )
        word = re.split(r"[(\[=]", piece)[0].removeprefix("@")
        if re.search(r"(^|/)(\d+-)?my[-_]|^\.venv", word):
            return True
        if FILE.fullmatch(word) or PATH.fullmatch(word.partition("::")[0]):
            file, _, test = word.partition("::")
            return self.has_path(file) and (not test or test in self.words)
        if re.fullmatch(r"--[a-z][\w-]*", word):
            return word in self.words
        return not NAME.fullmatch(word) or bool(OTHER_FILE.fullmatch(word)) or self.has_name(word)

    def has_path(self, path: str) -> bool:
        """Return whether a path exists. Its first folders can be left out."""
        pattern = re.sub(r"\b[A-Z]{3,}\b(?!\.md)", "*", path.rstrip("/"))
        return any(fnmatchcase(f"{other_path}/", f"*/{pattern}/*") for other_path in self.paths)

    def has_name(self, name: str) -> bool:
        """Return whether a name exists, and belongs to the module or class before its dot."""
        first, *rest = parts = name.split(".")
        if first in ("raftviz", "tests"):
            place = self.clone / first
            while rest and any((place / rest[0]).rglob("*.py")):
                place /= rest.pop(0)
            is_module = rest and place / f"{rest[0]}.py" in self.code
            module = place / (f"{rest.pop(0)}.py" if is_module else "__init__.py")
            names = re.findall(r"\w+", COMMENT.sub("", self.code.get(module, "")))
            return not rest or (rest[0] in names and self.has_name(".".join(rest)))
        members = self.members(first) if rest and first[0].isupper() else set()
        if members and rest[0] not in members:
            return False
        return all(part in self.words or re.fullmatch(r"[A-Z]+\d*", part) for part in parts)

    def members(self, name: str) -> set[str]:
        """Return what the classes with this name and their bases define."""
        found = set()
        for text in self.code.values():
            if not (f"class {name}" in text and re.search(rf"^class {name}[(:\[]", text, re.M)):
                continue
            for node in ast.parse(text).body:
                if isinstance(node, ast.ClassDef) and node.name == name:
                    body = ast.unparse(node)
                    found |= set(
                        re.findall(r"(?:^    (?:(?:async )?def |class )?|self\.)(\w+)", body, re.M)
                    )
                    for base in {ast.unparse(base).partition("[")[0] for base in node.bases}:
                        found |= self.members(base) if base != name else set()
        return found

    def has_command(self, words: list[str]) -> bool:
        """Return whether a command of raftviz and its options exist."""
        if words[0] == "test":  # the entry point passes the other words to pytest
            return True
        command: click.Command = command_line
        context = click.Context(command)
        while (
            isinstance(command, click.Group) and words and re.fullmatch(r"[a-z][a-z-]*", words[0])
        ):
            if words[0] not in command.list_commands(context):
                return False
            command, words = command.get_command(context, words[0]), words[1:]
        known = {o for p in command.get_params(context) for o in (*p.opts, *p.secondary_opts)}
        options = {word.partition("=")[0] for word in words if re.match(r"--\w", word)}
        return options <= known
