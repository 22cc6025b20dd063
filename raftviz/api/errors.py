"""The exception that the interface for Python programs raises."""

import contextlib
from collections.abc import Iterator

from raftviz.system.input_errors import ScriptError


class Error(Exception):
    """A mistake, such as an unknown setting, a condition that does not become true, or an unreadable file."""

    __module__ = "raftviz"  # tracebacks show the name that programs use


@contextlib.contextmanager
def as_error(*kinds: type[Exception], has_lines: bool = False) -> Iterator[None]:
    """Convert these exceptions to Error. Keep the line of a ScriptError only if the text ``has_lines``."""
    try:
        yield
    except kinds as error:
        is_short = isinstance(error, ScriptError) and not has_lines
        raise Error(error.args[0] if is_short else str(error)) from None
