"""The former ids and titles of panels, which stored lessons, plans and layouts still use."""

import re

from raftviz.core.reference.panel_titles import PanelId

FIGURE_16_NAMES = ("election timeouts", "election-timeouts")
"""The names of the panel that is now a preset of *Outcomes*."""

FORMER_PANELS = {
    "answers": PanelId.SELECTION,
    "branches": PanelId.HISTORY,
    "bugs": PanelId.RULES,
    "counterexample-search": PanelId.RULES,
    "counterexamples": PanelId.RULES,
    "deciding rule": PanelId.TRACE,
    "decisions": PanelId.SELECTION,
    **dict.fromkeys(FIGURE_16_NAMES, PanelId.OUTCOMES),
    "find": PanelId.RULES,
    "moves": PanelId.HISTORY,
    "next": PanelId.SELECTION,
    "next-events": PanelId.SELECTION,
    "state machine": PanelId.STATE_MACHINES,
    "variants": PanelId.RULES,
}

_FORMER_CONTROLS = (
    (r"\b((?:[Cc]lick|[Pp]ress) [“\"*]?)Start\b", r"\1Simulate"),
    (r"\b((?:panel|tab) [“\"*]?)(?:Futures|Election timeouts)\b", r"\1Outcomes"),
    (r"\b(?:Futures|Election timeouts)([”\"*]? (?:panel|tab))\b", r"Outcomes\1"),
)


def with_todays_controls(instruction: str) -> str:
    """Rename the panels and the button in the instruction of a ``{futures}`` or a ``{measure}``."""
    for former, present in _FORMER_CONTROLS:
        instruction = re.sub(former, present, instruction)
    return instruction
