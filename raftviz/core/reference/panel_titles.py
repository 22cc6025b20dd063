"""The titles of the window's panels. All other code refers to panels by id.

Lessons can contain these titles. The titles are not in ``raftviz.ui``, so that lessons can be checked
without Qt.
"""

from raftviz.core.scenario.typed_text import keyword

PANEL_TITLES: dict[str, tuple[str, ...]] = {
    "cluster": ("Cluster",),  # this panel is always visible
    "story": ("History", "Story"),
    "moves": ("Moves",),
    "answers": ("Answers",),
    "inspector": ("Selection", "Inspector"),
    "lessons": ("Lesson",),
    "next-events": ("Next",),
    "why": ("Why",),
    "branches": ("Branches",),
    "what-happened": ("What happened",),
    "rules": ("Rules",),
    "variants": ("Bugs", "Variants"),
    "counterexample-search": ("Counterexamples", "Find"),
    "election-timeouts": ("Election timeouts",),
    "futures": ("Futures",),
    "write-raft": ("Write Raft",),
    "decisions": ("Decisions",),
    "guides": ("Guides",),
    "glossary": ("Glossary",),
    "legend": ("Symbols", "Legend"),
    "logs": ("Logs",),  # this panel is always visible, too
    "state-machines": ("State machines", "State machine"),
    "timeline": ("Timeline",),
    "clients": ("Clients",),
    "plots": ("Plots",),
}
"""The titles of each panel, by id. The window shows only the first title.

To rename a panel, add the new title before the old titles. Lessons can still use the old titles.
"""

PANEL_NAMES = frozenset(PANEL_TITLES).union(keyword(titles[0]) for titles in PANEL_TITLES.values())
"""The ids and current titles, among which an error message looks for a mistyped name."""

MERGED_PANELS: dict[str, str] = {
    "moves": "story",
    "why": "story",
    "branches": "story",
    "answers": "inspector",
    "decisions": "inspector",
    "next-events": "inspector",
    "variants": "rules",
    "counterexample-search": "rules",
}
"""The ids that lessons, links and plans can use for a part of another panel, each with this panel's id."""


def panel_for(panel: str) -> str:
    """Return the id of the panel that shows what ``panel`` stands for."""
    return MERGED_PANELS.get(panel, panel)


def panel_title(panel: str) -> str:
    """Return the title of a panel, given its id."""
    return PANEL_TITLES[panel][0]


def panel_id(name: str) -> str | None:
    """Return the id of the panel with this title, or None if there is no such panel.

    The id itself is also accepted. Upper and lower case make no difference.
    """
    wanted = keyword(name)
    for panel, titles in PANEL_TITLES.items():
        if wanted in (panel, *map(keyword, titles)):
            return panel
    return None
