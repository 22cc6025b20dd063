"""Writes the guide ``docs/figure-2.md`` from the table of rules. ``python -m tests.guides.tables`` saves it."""

from collections.abc import Iterator
from itertools import groupby

from raftviz.core.reference.rulebook import CHAPTERS, Chapter, FigureBox, Rule
from raftviz.core.reference.rulebook.compaction_and_clients import COMPACTION
from raftviz.core.reference.rulebook.extensions import CHAPTERS as EXTENSIONS
from raftviz.core.reference.rulebook.rule import ADDED_MARK
from raftviz.raft.cluster import Options

INTRODUCTION = """\
# Figure 2: Raft's rules

[//]: # (Generated from raftviz/core/reference/rulebook by: python -m tests.guides.tables)

Figure 2 of the [Raft paper](https://raft.github.io/raft.pdf) sums up the algorithm on one page. Here it is in our \
own words, with the paper's four boxes, names, and step numbers, ready to print. \
*You* means the server, and the § numbers refer to the extended paper.

*Implied* marks what your code needs even though the figure doesn't say it. The last part, *Beyond Figure 2*, \
describes what else raftviz's servers do. Its optimizations and extensions are optional, but every Raft has to settle \
*What the figure leaves open*. raftviz's code numbers servers from 1 and uses 0 for an empty `votedFor`."""

ONLY_NAMED = (COMPACTION, *EXTENSIONS)
"""The chapters whose rules would make the guide too long."""


def rule_item(rule: Rule) -> str:
    """Return a rule as an item of a list. Several rules can share a step, so the numbers are plain text."""
    step = f"Step {rule.number}: " if rule.number else ""
    source = f"{rule.section}; {ADDED_MARK}" if rule.is_added else rule.section
    lines = [" ".join(filter(None, (f"- **{step}{rule.title}.**", rule.detail, f"({source})")))]
    if rule.used_if:
        lines[0] += " *On by default.*" if rule.used_if(Options(), ()) else " *Off by default.*"
    lines += [f"  - {name}: {meaning}" for name, meaning in rule.fields.items()]
    if rule.implied:
        lines.append(f"  - *Implied:* {rule.implied}")
    return "\n".join(lines)


def box_blocks(box: FigureBox, chapters: list[Chapter]) -> Iterator[str]:
    """Yield the headings and lists of a box."""
    yield f"## {box}"
    for chapter in chapters:
        yield f"### {chapter.heading}"
        yield "\n".join(map(rule_item, chapter.rules))


def figure_guide() -> str:
    """Return the whole guide in Markdown."""
    blocks = [INTRODUCTION]
    printed = (chapter for chapter in CHAPTERS if chapter not in ONLY_NAMED)
    for box, chapters in groupby(printed, lambda chapter: chapter.box):
        blocks += box_blocks(box, list(chapters))
    blocks += "### Extensions", "You'll find the rules for these extensions in the app:"
    blocks.append("\n".join(f"- {chapter.heading}" for chapter in ONLY_NAMED))
    return "\n\n".join(blocks) + "\n"
