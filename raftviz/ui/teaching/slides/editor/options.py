"""The menu with the rarely needed settings of a live slide."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any

import attrs
from PySide6.QtWidgets import QMenu

from raftviz.core.reference.panel_titles import PanelId, panel_title
from raftviz.core.scenario.typed_text import keyword
from raftviz.core.sim.details import DETAIL_TITLES, USUAL_DETAILS
from raftviz.teaching.slides.story_draft import StoryDraft
from raftviz.ui.teaching.slides.editor.edits import StoryEdit

_WAYS = {
    "steps": "Stop at each important event",
    "slowly": "Play slowly",
    "auto": "Play at automatic speed",
}

_USUAL_PANELS = ("timeline", PanelId.SELECTION)


def choice_edit(**changes: bool) -> StoryEdit:
    """Return the edit that changes fields of the story's ``StopChoices``."""
    fields: dict[str, Any] = changes
    return lambda story: story.changing(
        lambda part: part.choosing(attrs.evolve(part.choices, **fields))
    )


def fill_options(menu: QMenu, draft: StoryDraft, apply: Callable[[StoryEdit], object]) -> None:
    """Add an entry for each setting of the slide."""

    def add(to: QMenu, title: str, edit: StoryEdit, *, is_on: bool) -> None:
        entry = to.addAction(title, lambda: apply(edit))
        entry.setCheckable(True)
        entry.setChecked(is_on)

    def add_list(to: QMenu, key: str, titles: Mapping[str, str], chosen: Sequence[str]) -> None:
        for name, title in titles.items():
            toggled = [other for other in titles if (other in chosen) != (other == name)]
            add(to, title, _setting_edit(key, ", ".join(toggled)), is_on=name in chosen)

    is_on, settings = draft.choices.only_bookmarks, draft.settings
    places = (
        "your steps and bookmarks"
        if draft.prepared.slide_run
        else "new text, questions, and answers"
    )
    add(menu, f"Stop only at {places}", choice_edit(only_bookmarks=not is_on), is_on=is_on)
    if (slide_run := draft.prepared.slide_run) is None:
        return
    menu.addSeparator()
    play = "auto" if is_on and slide_run.play == "steps" else slide_run.play
    for way, title in _WAYS.items():
        if way != "steps" or not is_on:
            add(menu, title, _setting_edit("play", way), is_on=way == play)
    menu.addSeparator()
    panels = {panel: panel_title(panel) for panel in (*_USUAL_PANELS, *slide_run.panels)}
    add_list(menu.addMenu("Panels"), "panels", panels, slide_run.panels)
    named = [*map(keyword, settings.get("show", "").split(","))]
    details: dict[str, str] = {
        name: title
        for name, title in DETAIL_TITLES.items()
        if name not in USUAL_DETAILS or name in named
    }
    add_list(menu.addMenu("Details"), "show", details, named)


def _setting_edit(key: str, value: str) -> StoryEdit:
    return lambda draft: draft.setting({key: value})
