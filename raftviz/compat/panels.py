"""The former ids and titles of panels, which stored lessons, plans and layouts still use."""

from raftviz.core.reference.panel_titles import PanelId

FORMER_PANELS = {
    "answers": PanelId.SELECTION,
    "branches": PanelId.HISTORY,
    "bugs": PanelId.RULES,
    "counterexample-search": PanelId.RULES,
    "counterexamples": PanelId.RULES,
    "deciding rule": PanelId.TRACE,
    "decisions": PanelId.SELECTION,
    "find": PanelId.RULES,
    "futures": PanelId.OUTCOMES,
    "moves": PanelId.HISTORY,
    "next": PanelId.SELECTION,
    "next-events": PanelId.SELECTION,
    "state machine": PanelId.STATE_MACHINES,
    "variants": PanelId.RULES,
}
