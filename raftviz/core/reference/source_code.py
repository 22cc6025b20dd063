"""Find the source code of a function or class, to show it in the window."""

import ast
import inspect
from collections.abc import Callable
from textwrap import dedent
from typing import Any

import attrs


@attrs.frozen
class Source:
    """The source code of a function or class.

    ``path`` is the path of the file, such as ``raftviz/raft/log.py``. ``line`` is the number of the
    first line.
    """

    path: str
    line: int
    text: str


class SourceMissingError(Exception):
    """The file that contains the source code is not installed, for example in a bundled program.

    The message names the file.
    """


def source_of(thing: Callable[..., Any]) -> Source:
    """Return the source code of a function or class.

    Raises SourceMissingError if the source file is not installed.
    """
    path = thing.__module__.replace(".", "/") + ".py"
    try:
        lines, first = inspect.getsourcelines(thing)
    except (OSError, TypeError) as error:
        raise SourceMissingError(
            f"this installation of raftviz doesn't include the file {path}"
        ) from error
    return Source(path, first, dedent("".join(lines)).rstrip() + "\n")


def without_docstring(source: Source) -> Source:
    """Return the source code of a function without its decorators and its docstring."""
    tree = ast.parse(source.text).body[0]
    if not isinstance(tree, ast.FunctionDef):
        return source
    lines = source.text.splitlines()
    said = tree.body[0] if ast.get_docstring(tree) is not None else None
    kept = [
        line
        for number, line in enumerate(lines, 1)
        if number >= tree.lineno
        and not (said is not None and said.lineno <= number <= (said.end_lineno or 0))
    ]
    text = "\n".join(line.partition("  # noqa")[0] for line in kept).rstrip() + "\n"
    return Source(source.path, source.line + tree.lineno - 1, text)


def short_code(function: Callable[..., Any], name: str) -> str:
    """Return the code of a function under another name, without types and docstring.

    So the code of a variant does not name the bug. Raises SourceMissingError.
    """
    text = without_docstring(source_of(function)).text
    tree = ast.parse(text).body[0]
    assert isinstance(tree, ast.FunctionDef)
    assert tree.returns is not None
    parameters = ", ".join(argument.arg for argument in tree.args.args)
    body = text.splitlines()[tree.returns.end_lineno :]
    return "\n".join((f"def {name}({parameters}):", *body))
