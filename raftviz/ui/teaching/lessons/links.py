"""Opens what a link in the text of a lesson leads to."""

from collections.abc import Callable

from PySide6.QtGui import QGuiApplication

from raftviz.core.reference.panel_titles import PanelId, panel_id
from raftviz.core.session.selection import PickedServer
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.panels.rules.commands import open_rules

_PANELS = {"word": PanelId.GLOSSARY, "rule": PanelId.RULES}
"""The kinds of links that lead to an entry of a panel, and the ids of these panels."""


def follow_link(context: AppContext, open_lesson: Callable[[str, str], object], link: str) -> None:
    """Follow a link such as ``word:majority``. ``open_lesson`` takes a lesson's name and a step's id."""
    kind, _, target = link.partition(":")
    if kind in _PANELS:
        context.show_in_panel(_PANELS[kind], target)
    elif kind == "variant":
        open_rules(context).describe(target)
    elif kind == "server" and target[1:].isdigit():
        context.session.select(PickedServer(int(target[1:])))
    elif kind == "view" and (panel := panel_id(target)) is not None:
        context.show_panel(panel)
    elif kind == "lesson":
        name, _, step = target.partition("#")
        open_lesson(name, step)
    elif kind == "https":
        # Lessons come from other people, so they never open a page.
        context.get(DocumentController).ask(
            "To read this page, paste its address into your browser.",
            link,
            ("copy", "Copy address", lambda: QGuiApplication.clipboard().setText(link)),
            ("cancel", "Cancel", nothing),
        )
