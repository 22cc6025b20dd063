"""Opens what a link in the text of a lesson leads to."""

from collections.abc import Callable

from PySide6.QtGui import QGuiApplication

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.selection import PickedServer
from raftviz.teaching.lessons.model.panel_names import names_figure_16, panel_id
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext


def follow_link(context: AppContext, open_lesson: Callable[[str, str], object], link: str) -> None:
    """Follow a link such as ``word:majority``. ``open_lesson`` takes a lesson's name and a step's id."""
    kind, _, target = link.partition(":")
    if kind == "word":
        context.show_in_panel(PanelId.GLOSSARY, target)
    elif kind in ("rule", "variant"):
        context.show_in_panel(PanelId.GLOSSARY, link)
    elif kind == "server" and target[1:].isdigit():
        context.controller.select(PickedServer(int(target[1:])))
    elif kind == "view" and names_figure_16(target):
        context.show_in_panel(PanelId.OUTCOMES, link)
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
