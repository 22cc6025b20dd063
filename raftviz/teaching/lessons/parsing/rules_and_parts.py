"""Read ``{rules}``, which shows lines of Figure 2, and ``{part}``, which begins a lesson's next part.

Neither is among a step's blocks, because stored moves contain their indexes.
"""

import attrs

from raftviz.core.reference.rulebook import RULES
from raftviz.core.scenario.typed_text import comma_separated, known_word
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.blocks import Block
from raftviz.teaching.lessons.parsing.directive import SENTENCE, Directive


@attrs.frozen
class RulesDirective(Block):
    """A parsed ``{rules}``."""

    rule_ids: tuple[str, ...]


@attrs.frozen
class PartDirective(Block):
    """A parsed ``{part}``."""

    title: str


def read_rule_ids(directive: Directive) -> RulesDirective:
    """Read ids that are separated by commas or lines. Raises ScriptError."""
    rule_ids = []
    for at, line in enumerate((directive.rest, *directive.lines), SENTENCE):
        for name in filter(None, comma_separated(line)):
            rule_id = known_word(name, RULES)
            if rule_id is None:
                raise directive.unknown("rule", name, RULES, at)
            rule_ids.append(rule_id)
    if not rule_ids:
        raise directive.error("“{rules}” needs the IDs of rules, such as “vote-once, win”")
    return RulesDirective(directive.line, tuple(rule_ids))


def read_part(directive: Directive) -> PartDirective:
    """Read the title of a part. Raises ScriptError."""
    if directive.text.strip():
        raise directive.error("leave “{part}” empty, and put the step's text below it", 0)
    return PartDirective(directive.line, directive.sentence)


def split_rules(blocks: list[Block]) -> tuple[tuple[str, ...], list[Block]]:
    """Return the ids in all of a step's ``{rules}``, and its other blocks."""
    found = [block for block in blocks if isinstance(block, RulesDirective)]
    rule_ids = dict.fromkeys(rule_id for block in found for rule_id in block.rule_ids)
    return tuple(rule_ids), [block for block in blocks if block not in found]


def split_part(blocks: list[Block]) -> tuple[str, list[Block]]:
    """Return the title of the part that a step begins, if any, and its other blocks. Raises ScriptError."""
    found = [block for block in blocks if isinstance(block, PartDirective)]
    if len(found) > 1:
        message = f"this step already has “{{part}}” on line {found[0].line}; delete one of them"
        raise ScriptError(message, found[1].line, 1)
    return found[0].title if found else "", [block for block in blocks if block not in found]
