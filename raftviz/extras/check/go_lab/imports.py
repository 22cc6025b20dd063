"""Read and change the imports of a Go file."""

import re
from collections.abc import Callable, Iterator

_TOKEN = re.compile(
    r'//[^\n]*|/\*.*?\*/|["`](?P<path>[^"`\n]*)["`]|\b(?P<declaration>func|type|var|const)\b',
    re.DOTALL,
)


def imports_of(source: str) -> list[str]:
    """Return the paths that a file imports."""
    return [found["path"] for found in _paths(source)]


def with_imports(source: str, change: Callable[[str], str]) -> str:
    """Return a file with other import paths. All lines keep their numbers."""
    for found in reversed(list(_paths(source))):
        start, end = found.span("path")
        source = source[:start] + change(found["path"]) + source[end:]
    return source


def _paths(source: str) -> Iterator[re.Match[str]]:
    """Before the first declaration, each string outside comments is an import path."""
    for found in _TOKEN.finditer(source):
        if found["declaration"]:
            return
        if found["path"]:
            yield found
