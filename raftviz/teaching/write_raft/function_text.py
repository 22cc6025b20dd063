"""Read and replace the body of one function in a student's file, without changing anything else."""

import ast
import io
import re
import warnings
from functools import lru_cache

import attrs

from raftviz.teaching.write_raft.rule_file import RuleError, reason_of
from raftviz.teaching.write_raft.starting_code import starting_code_of

INDENT = "    "
"""One level of indentation in a body, even if the file uses tabs."""

_PLACEHOLDER = "raise NotImplementedError"


@attrs.frozen
class FunctionText:
    """The last definition of a function in a file, which is the one that Python uses.

    - ``header``: the lines from ``def`` to the colon. The first one has the number ``line``.
    - ``body``: the code after the docstring, without the function's indentation. It's empty if the
      student hasn't begun.
    - ``start`` and ``end``: the slice of the file's lines that contains the body.
    - ``same_line``: the part of the header that shares its line with the body, as in ``def f(): return 1``.
    - ``is_repeated``: whether the file has an earlier function with this name.
    """

    header: str
    line: int
    body: str
    start: int
    end: int
    indentation: str
    same_line: str
    is_repeated: bool


@lru_cache(maxsize=2)
def parse_quietly(text: str) -> ast.Module:
    """Parse Python code without printing warnings about it. Callers share the tree, so don't change it."""
    with warnings.catch_warnings(action="ignore"):
        return ast.parse(text)


def function_in(text: str, rule: str) -> FunctionText | None:
    """Return a rule's function, or None if there's no ``def`` for it. The text must be valid Python."""
    nodes = [
        node
        for node in parse_quietly(text).body
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef) and node.name == rule
    ]
    if not nodes:
        return None
    node, lines = nodes[-1], [line.rstrip("\r\n") for line in _lines(text)]
    first, *rest = node.body
    start = min(part.lineno for part in (first, *getattr(first, "decorator_list", ()))) - 1
    before = lines[start].encode()[: first.col_offset].decode(errors="ignore")
    same_line, indentation = (before, INDENT) if before.strip() else ("", before)
    while not same_line and lines[start - 1].lstrip()[:1] in ("", "#"):
        start -= 1
    header = "\n".join([*lines[node.lineno - 1 : start], same_line]).rstrip()
    shares_line = same_line or (rest and rest[0].lineno == first.end_lineno)
    if ast.get_docstring(node) is not None and not shares_line:
        start = first.end_lineno or start
    end = _end_of(node, lines)
    body = "\n".join(
        _with_spaces(line.removeprefix(indentation))
        for line in "\n".join(lines[start:end]).removeprefix(same_line).split("\n")
    ).rstrip()
    if body.strip() == _PLACEHOLDER:
        body = ""
    return FunctionText(
        header, node.lineno, body, start, end, indentation, same_line, len(nodes) > 1
    )


def _end_of(node: ast.stmt, lines: list[str]) -> int:
    """Return the number of a function's last line, counting indented comments after its code."""
    end = node.end_lineno or node.lineno
    for number, line in enumerate(lines[end:], end + 1):
        if line.strip():
            if not line.startswith((" ", "\t")):
                break
            end = number
    return end


def with_function(text: str, rule: str) -> tuple[str, FunctionText]:
    """Return a file that has a function for a rule, and this function. A missing one is added at the end."""
    function = function_in(text, rule)
    if function is None:
        return with_function(with_addition(text, starting_code_of(rule)), rule)
    return text, function


def with_body(text: str, rule: str, body: str) -> str:
    """Return a file with a new body for a rule's function. Raises RuleError if the body isn't valid there."""
    text, function = with_function(text, rule)
    lines, newline = _lines(text), _newline_of(text)
    code = (body.rstrip() or _PLACEHOLDER).split("\n")
    if function.indentation == "\t":
        code = _with_tabs(code)
    new = [function.indentation + line if line.strip() else "" for line in code]
    before = "".join(lines[: function.start])
    if before and not before.endswith(("\r", "\n")):
        before += newline
    if function.same_line:
        before += function.same_line.rstrip() + newline
    changed = before + newline.join(new) + newline + "".join(lines[function.end :])
    # The editor numbers the body from the line where it began, even if it has moved below the header.
    shift = len(_lines(before)) - function.start
    for number, line in enumerate(code, function.start + 1):
        if re.match(rf"def {rule}\(", line):
            raise RuleError(
                "leave out the “def” line, because it's already above your code", number
            )
    try:
        with warnings.catch_warnings(action="ignore"):
            compile(changed, "", "exec", dont_inherit=True)
    except (SyntaxError, ValueError, RecursionError, MemoryError) as error:
        found = (getattr(error, "lineno", None) or 1) - shift
        number = min(max(found, function.start + 1), function.start + len(code))
        raise RuleError(reason_of(error), number) from error
    return changed


def with_addition(text: str, code: str) -> str:
    """Return a file with more code at its end, after two empty lines and with the file's line endings."""
    present = len(re.findall(r"\r\n?|\n", text[len(text.rstrip()) :]))
    gap = "\n" * max(0, 3 - present) if text else ""
    return text + (gap + code).replace("\n", _newline_of(text))


def _lines(text: str) -> list[str]:
    """Split a text as Python's parser does. ``str.splitlines`` would also split at form feeds."""
    return io.StringIO(text, newline="").readlines()


def _newline_of(text: str) -> str:
    found = re.search(r"\r\n?|\n", text)
    return found[0] if found else "\n"


def _with_spaces(line: str) -> str:
    return re.sub(r"^[ \t]+", lambda found: found[0].expandtabs(len(INDENT)), line)


def _with_tabs(lines: list[str]) -> list[str]:
    """Indent with tabs, unless some line would need both tabs and spaces."""
    tabbed = [
        re.sub(f"^({INDENT})+", lambda found: found[0].replace(INDENT, "\t"), line)
        for line in lines
    ]
    return lines if any(re.match(r"\t* +\S", line) for line in tabbed) else tabbed
