"""Texts use the words of Raft and plain English. Each phrase here has a replacement."""

import ast
import io
import re
import tokenize
from collections.abc import Iterator
from pathlib import Path

import pytest

pytestmark = pytest.mark.slow

REPLACEMENTS = {
    r"whoever|somebody|nobody|anybody": "a name, such as the server or the user",
    r"foretell|foretold": "predict",
    r"mend(s|ed|ing)?": "disable the bug; repair",
    r"patience": "election timeout",
    r"ballots?": "vote request",
    r"by lot": "at random",
    r"in vain": "without an effect",
    r"anew": "again",
    r"let time pass": "play; continue the simulation",
    r"befall(s|en)?": "happen to",
}
"""Regular expressions of phrases that readers found odd, and what to write."""

ALLOWED = {
    "raftviz/core/recordings": {"nobody", "anew"},  # words of the file format
    "assets/guides/sessions-and-recordings.md": {"nobody", "anew"},
    "assets/guides/debug-your-raft.md": {"nobody"},
    "raftviz/tools/log_files/patterns/fact_values.py": {"nobody"},  # a word in logs
    "raftviz/ui/stage/ring": {"mend"},  # the id of a command
}
"""The phrases that are allowed in a file or folder."""

WINDOW_WORDS = re.compile(
    r"\b(the|cluster) diagram\b|\b(the|each) stage\b|\b[Ss]end a request\b|\b[Rr]egular requests\b"
    r"|\b([Ss]aved|[Uu]nsaved|your|(Save|Copy) the) session\b|\bThe session was\b"
    r"|\*(Story|Moves|Why|Branches|Inspector|Answers|Decisions|Network and timers)\*"
)
"""Words that users do not read. They read “picture”, “write”, “run”, “History” and “Selection”."""

FOR_CONTRIBUTORS = ("architecture.md", "file-formats.md")
"""The guides that use the words of the code."""

MOST_WORDS = 20
"""The maximum number of words in a sentence of a first line."""

PHRASE = re.compile("|".join(rf"\b({phrase})\b" for phrase in REPLACEMENTS), re.IGNORECASE)


def texts_of(path: Path) -> Iterator[tuple[int, str]]:
    """Yield the texts of a file that contains a phrase, with line numbers: of code, only strings and comments."""
    source = path.read_text(encoding="utf-8")
    if not PHRASE.search(source):
        return
    if path.suffix != ".py":
        yield from enumerate(source.splitlines(), 1)
        return
    for token in tokenize.generate_tokens(io.StringIO(source).readline):
        if token.type in (tokenize.STRING, tokenize.COMMENT):
            yield token.start[0], token.string


def documents(clone: Path) -> list[Path]:
    pages = [clone / name for name in ("README.md", "CONTRIBUTING.md")]
    return [*pages, *(clone / "assets" / "guides").glob("*.md"), *(clone / "raftviz").rglob("*.py")]


def test_texts_have_no_phrase_that_readers_found_odd(clone: Path) -> None:
    found = []
    for path in documents(clone):
        name = path.relative_to(clone).as_posix()
        allowed = {
            word for place, words in ALLOWED.items() if name.startswith(place) for word in words
        }
        for line, text in texts_of(path):
            for match in PHRASE.finditer(text):
                if match[0].lower() not in allowed:
                    wanted = next(
                        new
                        for old, new in REPLACEMENTS.items()
                        if re.fullmatch(old, match[0], re.IGNORECASE)
                    )
                    found.append(f"{name}:{line}: “{match[0]}”. Write: {wanted}")
    assert not found


def shown_texts(path: Path) -> Iterator[tuple[int, str]]:
    """Yield the lines of a guide, or the strings of a module without docstrings and former titles."""
    source = path.read_text(encoding="utf-8")
    if path.suffix != ".py":
        yield from enumerate(source.splitlines(), 1)
    elif WINDOW_WORDS.search(source):
        nodes = list(ast.walk(ast.parse(source)))
        hidden: set[ast.AST] = {node.value for node in nodes if isinstance(node, ast.Expr)}
        for node in nodes:
            if isinstance(node, ast.keyword) and node.arg == "formerly":
                hidden.update(ast.walk(node))
        for node in nodes:
            if isinstance(node, ast.Constant) and node not in hidden:
                yield node.lineno, str(node.value)


def test_the_window_and_the_guides_use_one_word_for_one_thing(clone: Path) -> None:
    guides = (clone / "assets" / "guides").glob("*.md")
    found = [
        f"{path.relative_to(clone)}:{line}: “{match[0]}”"
        for path in (*guides, *(clone / "raftviz" / "ui").rglob("*.py"))
        if path.name not in FOR_CONTRIBUTORS
        for line, text in shown_texts(path)
        for match in WINDOW_WORDS.finditer(text)
    ]
    assert not found


def statements_of(node: ast.AST) -> Iterator[ast.AST]:
    """Yield a node and all statements in it, but no expressions, because these are many."""
    yield node
    for child in ast.iter_child_nodes(node):
        if isinstance(child, ast.stmt | ast.excepthandler | ast.match_case):
            yield from statements_of(child)


def test_the_first_line_of_a_docstring_is_one_short_sentence(clone: Path) -> None:
    found = []
    for path in (clone / "raftviz").rglob("*.py"):
        for node in statements_of(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.Module | ast.ClassDef | ast.FunctionDef):
                first = (ast.get_docstring(node) or "A.").splitlines()[0]
                if (
                    not first.endswith((".", "?", ":"))
                    or max(map(len, map(str.split, first.split(". ")))) > MOST_WORDS
                ):
                    found.append(f"{path.relative_to(clone)}: {first}")
    assert not found
