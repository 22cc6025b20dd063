"""Read the name of a panel in a lesson, a plan, a link or a layout."""

from raftviz.compat.panels import FIGURE_16_NAMES, FORMER_PANELS
from raftviz.core.reference.panel_titles import PanelId, panel_title
from raftviz.core.scenario.typed_text import keyword

PANEL_NAMES = {
    keyword(name): panel for panel in PanelId for name in (panel.value, panel_title(panel))
}
"""The panel for each id and current title. Error messages suggest these names."""

_ALL_NAMES = {keyword(name): panel for name, panel in FORMER_PANELS.items()} | PANEL_NAMES


def names_figure_16(name: str) -> bool:
    """Return whether a panel's name asks for the paper's experiment in *Outcomes*."""
    return keyword(name) in map(keyword, FIGURE_16_NAMES)


def panel_id(name: str) -> str | None:
    """Return today's id of the panel with this id, title or former name, ignoring case."""
    panel = _ALL_NAMES.get(keyword(name))
    return panel.value if panel else None
