"""Find blocks in the syntax of other tools, such as ``:::{hint}`` of MyST or ``::: notes`` of Pandoc.

They are no directives, because a further task or question would change stored homework. They cause a warning.
"""

import re
from collections.abc import Collection, Iterator, Sequence

from raftviz.core.scenario.typed_text import keyword
from raftviz.system.input_errors import ScriptError

_BEGINNING = re.compile(
    r"(?:(?P<colons>:{2,}+)|[!?]{3}\+?|\.\.(?= .*::))\s*+[{(\[]?\s*+\.?(?P<name>[\w-]+)"
)

FOREIGN_BLOCK = "“{}” isn't a directive; start the block with ```{{{}}} and end it with a line that contains only ```"


def foreign_block_warning(line: str, directives: Collection[str]) -> str:
    """If a line begins a block of another tool, say how to write the directive. Else return ""."""
    found = _BEGINNING.match(keyword(line))
    if found is None:
        return ""
    if found["name"] in directives:
        return FOREIGN_BLOCK.format(line.strip(), found["name"])
    return FOREIGN_BLOCK.format(line.strip(), "NAME") if found[0].startswith(":::") else ""


def foreign_blocks(
    lines: Sequence[str], first: int, directives: Collection[str]
) -> Iterator[ScriptError]:
    """Yield a warning for each block of another tool. The lines begin with the number ``first``."""
    for number, line in enumerate(lines, first):
        if message := foreign_block_warning(line, directives):
            yield ScriptError(message, number, 1)


def private_lines(lines: Sequence[str], code: Collection[int]) -> Iterator[int]:
    """Yield the indexes of the lines in such blocks named ``notes``, which students must not see.

    A block ends with a line of colons, or with its indentation if it begins without colons. It also ends with its step.
    The lines with the indexes in ``code`` neither begin nor end a block.
    """
    block = None
    for at, line in enumerate(lines):
        text = "" if at in code else keyword(line)
        is_heading = text and line.startswith("# ")
        if block and (is_heading or not (block["colons"] or line[:1] in " \t")):
            block = None
        if (found := _BEGINNING.match(text)) and found["name"] == "notes":
            block = found
        if block:
            yield at
        if text.startswith("::") and not text.strip(":"):
            block = None
