"""Reads the position that a user has named in a terminal or a program."""

from collections.abc import Iterable
from pathlib import Path

import attrs

from raftviz.core.analysis.position import Position
from raftviz.core.analysis.position_text import read_position
from raftviz.core.analysis.typed_names import servers_named
from raftviz.system.text_file import MAX_SIZE, decode_text, read_start


def given_position(source: str | Path, down: Iterable[str]) -> Position:
    """Return the position in a text or a file, in which more servers are down. Raises ScriptError or OSError."""
    text = (
        decode_text(read_start(source, MAX_SIZE + 1), kind="position")
        if isinstance(source, Path)
        else source
    )
    position = read_position(text)
    named = {*servers_named(" ".join(down), position)}
    return attrs.evolve(position, down=position.down | named, leaders=position.leaders - named)
