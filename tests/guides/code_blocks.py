"""Finds the examples in a guide."""

import re
from pathlib import Path

BLOCK = re.compile(r"^(````?|~~~~)(\w*)\n(.*?)^\1$", re.MULTILINE | re.DOTALL)


def blocks(page: Path) -> list[tuple[str, str]]:
    """Return the language and the text of each block of code."""
    return [(kind, text) for _, kind, text in BLOCK.findall(page.read_text(encoding="utf-8"))]
