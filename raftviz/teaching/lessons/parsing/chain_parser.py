"""Read ``{chain}``, which draws successive leaders in place of the stage."""

import re

import attrs

from raftviz.core.session.staged_diagram import ChainLeader, LeaderChain
from raftviz.teaching.lessons.model.blocks import DiagramRequest, ViewDirective
from raftviz.teaching.lessons.parsing.directive import Directive

MOST_LEADERS = 6

_LEADER = re.compile(r"(has|lacks)\s+([^\s:：][^:：]*)([:：]?)(.*)", re.IGNORECASE)
_NAME_AND_NOTE = re.compile(r"(?:[A-Z]?[0-9]+|[B-Z]|\S+\s+\S+)\s+\S")
"""Matches a leader's name with a note but no colon, such as “1 commits” or “leader U wins”."""
_TERM = re.compile(r"[0-9]{1,9}")


def read_chain(directive: Directive, links: dict[tuple[str, str], int]) -> ViewDirective:
    """Return the block that shows a chain, and add probable mistakes to ``links``. Raises ScriptError."""
    leaders, sentences = [], []
    other_lines = [""] * len(directive.lines)
    for at, line in enumerate(map(str.strip, directive.lines)):
        if match := _LEADER.fullmatch(line):
            verb, name, colon, note = map(str.strip, match.groups())
            if not colon and _NAME_AND_NOTE.match(name):
                sentence = (
                    f"all of “{name}” is read as the leader's name; put a colon after the name, as in “has 2: "
                    "commits it”"
                )
                links.setdefault(("mistake", sentence), directive.line_at(at))
            term = int(name) if _TERM.fullmatch(name) else 0
            has_entry = verb.lower() == "has"
            leaders.append(ChainLeader(f"term {term}" if term else name, term, has_entry, note))
        elif line.startswith("- "):
            sentences.append(line[2:])
        else:
            other_lines[at] = line
    settings = attrs.evolve(directive, lines=other_lines).settings(("entry", "arrows"))
    if not 2 <= len(leaders) <= MOST_LEADERS:
        message = f"“{{chain}}” needs 2 to {MOST_LEADERS} lines such as “has 2” or “lacks 3”"
        raise directive.error(message)
    entry, _ = settings.get("entry", ("entry", 0))
    arrow_label, _ = settings.get("arrows", ("", 0))
    chain = LeaderChain(directive.sentence, entry, tuple(leaders), arrow_label, tuple(sentences))
    request = DiagramRequest(directive.line, None, frozenset(), None, is_off=False, chain=chain)
    return ViewDirective(directive.line, (), None, (), pause=False, diagram=request)
