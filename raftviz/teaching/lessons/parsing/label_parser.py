"""Read ``{labels}``, with which a step gives servers labels such as “the voter”."""

import re

import attrs

from raftviz.core.scenario.typed_text import known_word
from raftviz.core.sim.staging import ServerLabels
from raftviz.raft.addresses import name as server_name
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_rules import elided, name_fault
from raftviz.teaching.lessons.model.blocks import Block
from raftviz.teaching.lessons.parsing.directive import Directive

LONGEST_LABEL = 16
"""The maximum number of characters in a label, so that it fits beside a disc and on a card."""

LABEL_FORM = "one line per server, such as “S1: the voter”"

_LINE = re.compile(r"(\w+) ?[:：] ?(.*)")


@attrs.frozen
class LabelDirective(Block):
    """A parsed ``{labels}``. It is not among a step's blocks, because stored moves contain their indexes."""

    labels: ServerLabels


def read_labels(directive: Directive, servers: int) -> LabelDirective:
    """Read the labels for a cluster of this size. Raises ScriptError."""
    if directive.rest:
        raise directive.error("move the text after “{labels}” to its own line")
    numbers = {server_name(server): server for server in range(1, servers + 1)}
    labels: dict[int, str] = {}
    for at, line in enumerate(directive.lines):
        if not line.strip():
            continue
        found = _LINE.fullmatch(" ".join(line.split()))
        if found is None:
            raise directive.error(f"“{{labels}}” needs {LABEL_FORM}", at)
        name, label = known_word(found[1], numbers), found[2]
        if name is None:
            message = f"unknown server “{elided(found[1], 40)}”; choose from {', '.join(numbers)}"
            raise directive.error(message, at)
        if numbers[name] in labels:
            raise directive.error(f"{name} has two labels; delete one of the lines", at)
        if fault := name_fault(label, f"{name}'s label", LONGEST_LABEL):
            raise directive.error(fault, at)
        labels[numbers[name]] = label
    return LabelDirective(directive.line, tuple(sorted(labels.items())))


def split_labels(blocks: list[Block]) -> tuple[ServerLabels, list[Block]]:
    """Return the labels of a step, and its other blocks. Raises ScriptError."""
    found = [block for block in blocks if isinstance(block, LabelDirective)]
    if len(found) > 1:
        message = (
            f"this step already has “{{labels}}” on line {found[0].line}; move these lines there"
        )
        raise ScriptError(message, found[1].line, 1)
    return found[0].labels if found else (), [block for block in blocks if block not in found]
