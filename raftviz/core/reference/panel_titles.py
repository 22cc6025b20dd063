"""The ids and the titles of the window's panels.

Lessons can contain these titles. The titles are not in ``raftviz.ui``, so that lessons can be checked
without Qt.
"""

from enum import StrEnum

from raftviz.core.scenario.typed_text import keyword


class PanelId(StrEnum):
    """The panels, named like their titles. Files store the values, so these never change."""

    CLUSTER = "cluster"
    HISTORY = "story"
    SELECTION = "inspector"
    LESSON = "lessons"
    WHAT_HAPPENED = "what-happened"
    WHY = "why"
    RULES = "rules"
    DECIDING_RULE = "deciding-rule"
    ELECTION_TIMEOUTS = "election-timeouts"
    TRY_A_SETTING = "try-a-setting"
    FUTURES = "futures"
    WRITE_RAFT = "write-raft"
    GUIDES = "guides"
    RAFT_IN_TEN_PICTURES = "ten-pictures"
    GLOSSARY = "glossary"
    SYMBOLS = "legend"
    LOGS = "logs"
    STATE_MACHINES = "state-machines"
    DIAGRAM = "diagram"
    TIMELINE = "timeline"
    CLIENTS = "clients"
    PLOTS = "plots"


PANEL_TITLES: dict[str, tuple[str, ...]] = {
    PanelId.CLUSTER: ("Cluster",),  # this panel is always visible
    PanelId.HISTORY: ("History", "Story"),
    "moves": ("Moves",),
    "answers": ("Answers",),
    PanelId.SELECTION: ("Selection", "Inspector"),
    PanelId.LESSON: ("Lesson",),
    "next-events": ("Next",),
    PanelId.WHY: ("Why",),
    "branches": ("Branches",),
    PanelId.WHAT_HAPPENED: ("What happened",),
    PanelId.RULES: ("Rules",),
    PanelId.DECIDING_RULE: ("Deciding rule",),
    "variants": ("Bugs", "Variants"),
    "counterexample-search": ("Counterexamples", "Find"),
    PanelId.ELECTION_TIMEOUTS: ("Election timeouts",),
    PanelId.TRY_A_SETTING: ("Try a setting",),
    PanelId.FUTURES: ("Futures",),
    PanelId.WRITE_RAFT: ("Write Raft",),
    "decisions": ("Decisions",),
    PanelId.GUIDES: ("Guides",),
    PanelId.RAFT_IN_TEN_PICTURES: ("Raft in ten pictures",),
    PanelId.GLOSSARY: ("Glossary",),
    PanelId.SYMBOLS: ("Symbols", "Legend"),
    PanelId.LOGS: ("Logs",),  # this panel is always visible, too
    PanelId.STATE_MACHINES: ("State machines", "State machine"),
    PanelId.DIAGRAM: ("Diagram",),
    PanelId.TIMELINE: ("Timeline",),
    PanelId.CLIENTS: ("Clients",),
    PanelId.PLOTS: ("Plots",),
}
"""The titles of each panel, by id. The window shows only the first title.

To rename a panel, add the new title before the old titles. Lessons can still use the old titles.
"""

PANEL_NAMES = frozenset(map(str, PANEL_TITLES)).union(
    keyword(titles[0]) for titles in PANEL_TITLES.values()
)
"""The ids and current titles, among which an error message looks for a mistyped name."""

MERGED_PANELS: dict[str, str] = {
    "moves": PanelId.HISTORY,
    "branches": PanelId.HISTORY,
    "answers": PanelId.SELECTION,
    "decisions": PanelId.SELECTION,
    "next-events": PanelId.SELECTION,
    "variants": PanelId.RULES,
    "counterexample-search": PanelId.RULES,
}
"""The ids that lessons, links and plans can use for a part of another panel, each with this panel's id."""


def panel_for(panel: str) -> str:
    """Return the id of the panel that shows what ``panel`` stands for."""
    return str(MERGED_PANELS.get(panel, panel))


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
            return str(panel)
    return None
