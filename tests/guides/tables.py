"""Tables in the guides that repeat the code: settings, conditions, limits and others.

In a guide, each of these tables follows a hidden line such as ``[//]: # (table: Actions)``. Where the app or
``raftviz actions`` explains the names, the guide only lists them, after a line such as ``[//]: # (list: Panels)``.
After changing the code, run ``python -m tests.guides.tables`` to update both kinds, and the guide to Figure 2.
"""

import re
from collections.abc import Iterable
from itertools import groupby
from pathlib import Path

from raftviz.cli.scenario_language import LANGUAGE
from raftviz.core.reference.panel_titles import PanelId, panel_title
from raftviz.core.reference.rulebook import CHAPTERS, Chapter, FigureBox
from raftviz.core.scenario.action_grammar import usage_of
from raftviz.core.scenario.cluster_grammar import SETTINGS
from raftviz.core.scenario.condition_fields import ATTRIBUTES
from raftviz.core.scenario.statement_grammar import STATEMENTS
from raftviz.core.scenario.typed_text import keyword
from raftviz.core.sim.actions.types import ACTIONS
from raftviz.core.sim.server_fields import SERVER_FIELDS
from raftviz.core.sim.settings import CORRECTIONS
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
    "Properties": [row[0] for row in LANGUAGE["Properties"]],
    "Lines of saved runs": [STATEMENTS[word].usage for word in ("look", "trace", "end")],
    "Corrections": [setting.key for setting in SETTINGS if setting.field in CORRECTIONS],
    "Server fields in conditions": [*ATTRIBUTES],
}

ONLY_LISTED = {
    *LISTS["Lines of saved runs"],
    *(setting.example for setting in SETTINGS if setting.field in CORRECTIONS),
}
"""The rows of ``raftviz actions`` that a list replaces in the guide."""

ACTION_TOPICS = {
    "clients": "clients and [loads](#a-load)",
    "servers": "servers",
    "disks": "disks",
    "network": "the network",
    "sites": "[sites](#sites)",
    "messages": "messages in flight",
    "decisions": "[decisions](#deciding-for-a-server)",
    "cluster": "[members](#changing-the-members) and options",
    "settings": "[timing](#settings-for-one-server)",
    "variants": "bugs",
    "chance": "random numbers",
    "moves": "[whiteboard moves](whiteboard.md#make-moves)",
}
"""The topic of the actions in each module."""

HEADINGS = {
    "Other lines": "line, effect",
    "Settings and their defaults": "setting and default, meaning",
    "State machines": "`machine`, commands",
    "Names in conditions": "name, value",
    "Log entry fields in conditions": "field, value",
    "Message fields in conditions": "field, value",
    "Functions in conditions": "function, value",
}
"""The headings of the tables that ``raftviz actions`` prints."""


def rule_id(rule: str) -> str:
    """Return the id of a rule, in bold if a case accepts it."""
    return f"**{code(rule)}**" if rule in CASE_RULES else code(rule)


def rule_topic(chapter: Chapter) -> str:
    """Return the name of the row that lists a chapter's rules. A small box has only one row."""
    is_large = chapter.box in (FigureBox.SERVERS, FigureBox.BEYOND)
    return chapter.heading if is_large else str(chapter.box)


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
        rows = [
            (code(word), prose(text))
            for word, text, *_examples in LANGUAGE[name]
            if word not in ONLY_LISTED
        ]
    elif name in LIMITS:
        headings = "limit, value"
        rows = [(limit, limit_value(*value)) for limit, value in LIMITS[name].items()]
    else:
        headings, rows = {
            "Actions": (
                "topic, actions",
                [
                    (ACTION_TOPICS[module], ", ".join(code(usage_of(kind)) for kind in kinds))
                    for module, kinds in groupby(
                        ACTIONS, lambda kind: kind.__module__.rpartition(".")[2]
                    )
                ],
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
                "topic, ids",
                [
                    (
                        topic,
                        ", ".join(
                            rule_id(rule.id) for chapter in chapters for rule in chapter.rules
                        ),
                    )
                    for topic, chapters in groupby(CHAPTERS, rule_topic)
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
