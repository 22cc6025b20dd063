"""Finds the page *Why?* in a window."""

from raftviz.core.reference.panel_titles import PanelId


def why_page(person):
    return person.window.panels[PanelId.WHY].view


def is_why_open(person):
    return person.window.context.is_panel_shown(PanelId.WHY)
