"""Tables in the guides that repeat the code: settings, conditions, limits and others.

In a guide, each of these tables follows a hidden line such as ``[//]: # (table: Actions)``. Where the app
explains the names itself, the guide only lists them, after a line such as ``[//]: # (list: Panels)``.
After changing the code, run ``python -m tests.guides.tables`` to update both kinds, and the guide to Figure 2.
"""

import re
from collections.abc import Iterable
from pathlib import Path

from raftviz.cli.scenario_language import LANGUAGE
from raftviz.core.properties.properties import FIGURE_3
from raftviz.core.reference.panel_titles import PanelId, panel_title
from raftviz.core.reference.rulebook import CHAPTERS
from raftviz.core.scenario.typed_text import keyword
from raftviz.core.sim.server_fields import SERVER_FIELDS
from raftviz.files.scenario_files import shipped_scenarios
from raftviz.teaching.lessons.model.cases import CASE_RULES
from raftviz.teaching.lessons.model.need_words import NEED_WORDS
from tests.guides.figure_2 import figure_guide
from tests.guides.limits import LIMITS, limit_value

GUIDES = Path(__file__).parents[2] / "docs"

FIGURE_GUIDE = GUIDES / "figure-2.md"

TABLE = re.compile(r"^(\[//\]: # \(table: (.+)\)\n)\n*(?:\|.*\n)*\n*", re.MULTILINE)

LIST = re.compile(r"^(\[//\]: # \(list: (.+)\)\n)\n*(?:> .*\n)*\n*", re.MULTILINE)

LISTS = {
    "Panels": [keyword(panel_title(panel)) for panel in PanelId],
    "Scenarios": shipped_scenarios(),
    "Other properties": [row[0] for row in LANGUAGE["Properties"][len(FIGURE_3) :]],
}

HEADINGS = {
    "Actions": "action, effect",
    "Other lines": "line, effect",
    "Settings and their defaults": "setting and default, meaning",
    "Values for the reads setting": "`reads`, how servers answer",
    "State machines": "`machine`, commands",
    "Names in conditions": "name, value",
    "Server fields in conditions": "field, value",
    "Log entry fields in conditions": "field, value",
    "Message fields in conditions": "field, value",
    "Functions in conditions": "function, value",
}
"""The headings of the tables that ``raftviz actions`` prints."""


def rule_id(rule: str) -> str:
    """Return the id of a rule, in bold if a case accepts it."""
    return f"**{code(rule)}**" if rule in CASE_RULES else code(rule)


def code(text: str) -> str:
    """Format the syntax of a line as code, but not the remark that follows after three spaces."""
    syntax, _, remark = text.partition("   ")
    return f"`{syntax}` {remark}".rstrip()


def prose(text: str) -> str:
    """Format words in typographic quotation marks as code."""
    return re.sub("“([^”]+)”", r"`\1`", text)


def table(name: str) -> str:
    """Return a table in Markdown."""
    rows: Iterable[tuple[str, ...]]
    if name in HEADINGS:
        headings = HEADINGS[name]
        rows = [(code(word), prose(text)) for word, text, *_examples in LANGUAGE[name]]
    elif name in LIMITS:
        headings = "limit, value"
        rows = [(limit, limit_value(*value)) for limit, value in LIMITS[name].items()]
    else:
        headings, rows = {
            "Properties in Figure 3": (
                "property, meaning",
                [(code(row[0]), row[1]) for row in LANGUAGE["Properties"][: len(FIGURE_3)]],
            ),
            "Further fields of a server": (
                "field, meaning",
                [
                    (code(key), prose(field.about))
                    for key, field in SERVER_FIELDS.items()
                    if field.about
                ],
            ),
            "Words that change the picture": (
                "words, place, effect",
                [
                    (
                        prose(row.words),
                        ", ".join(str(place.name).lower() for place in row.places),
                        row.effect,
                    )
                    for row in NEED_WORDS
                ],
            ),
            "Rules": (
                "chapter, ids",
                [
                    (chapter.title, ", ".join(rule_id(rule.id) for rule in chapter.rules))
                    for chapter in CHAPTERS
                ],
            ),
        }[name]
    heads = headings.split(", ")
    cells = ([cell.replace("|", "\\|") for cell in row] for row in rows)
    lines = [f"| {' | '.join(row)} |\n" for row in (heads, *cells)]
    return "".join((lines[0], "|---" * len(heads), "|\n", *lines[1:]))


def with_current_tables(guide: str) -> str:
    """Return the text of a guide with the tables that belong to the current code."""
    text = TABLE.sub(lambda found: f"{found[1]}\n{table(found[2])}\n", guide)
    text = LIST.sub(
        lambda found: f"{found[1]}\n> {', '.join(map(code, LISTS[found[2]]))}\n\n", text
    )
    return text.rstrip("\n") + "\n"


def main() -> None:
    """Update the tables of all guides."""
    FIGURE_GUIDE.write_text(figure_guide(), encoding="utf-8", newline="\n")
    for path in GUIDES.rglob("*.md"):
        text = with_current_tables(path.read_text(encoding="utf-8"))
        path.write_text(text, encoding="utf-8", newline="\n")


if __name__ == "__main__":
    main()
