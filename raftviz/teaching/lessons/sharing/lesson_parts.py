"""Which parts of a shared page a lesson uses, and which words of the glossary."""

from collections.abc import Iterable
from enum import StrEnum
from urllib.parse import unquote

from raftviz.core.reference.glossary import GLOSSARY, GlossaryEntry, entry_of, words_in
from raftviz.core.reference.panel_titles import PANEL_TITLES, PanelId
from raftviz.core.sim.needs import Need
from raftviz.teaching.lessons.markup.markdown import markdown, text_of
from raftviz.teaching.lessons.model import step_needs
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep


class PagePart(StrEnum):
    """What a page can show besides the stage, its sentence and the texts."""

    TIMELINE = "timeline"
    CHRONICLE = "story"
    REASONS = "reasons"
    """The steps of each decision, and the button *Why?*."""
    VIOLATIONS = "violations"
    """The explanations of violated properties."""
    BUGS = "bugs"
    """The descriptions of enabled bugs. They could answer a lesson's question, so no step shows them."""
    BUG_BADGE = "badge"


def parts_of_step(lesson: Lesson, number: int, *, hides_bug: bool) -> frozenset[PagePart]:
    """Return the parts that the window shows in the step with this index."""
    step = lesson.steps[number]
    panels = step_needs.panels_of(step)
    is_shown = {
        PagePart.TIMELINE: Need("timeline") in step.needs,
        PagePart.CHRONICLE: PanelId.HISTORY in panels,
        PagePart.REASONS: step_needs.uses_rules(lesson, step) or PanelId.WHY in panels,
        PagePart.VIOLATIONS: PanelId.WHY in panels,
        PagePart.BUG_BADGE: step_needs.has_mentioned_bugs(lesson, number) or not hides_bug,
    }
    return frozenset(part for part in is_shown if is_shown[part])


def panels_below_stage(step: LessonStep) -> tuple[str, ...]:
    """Return the ids of the panels of a step that a page shows below its stage."""
    panels = PanelId.CLIENTS, PanelId.STATE_MACHINES, PanelId.SELECTION
    return tuple(panel for panel in panels if step_needs.uses_panel(step, panel))


def omission_texts(step: LessonStep, shown: Iterable[str]) -> list[str]:
    """Return a sentence in Markdown for each panel of a step that a page lacks.

    ``shown`` has the panels that only this kind of page has. A timeline is only omitted as in the window.
    """
    known = {
        "cluster",
        "logs",
        "timeline",
        "lessons",
        "glossary",
        *panels_below_stage(step),
        *shown,
    }
    titles = (
        title
        for panel, title in PANEL_TITLES.items()
        if panel not in known and step_needs.uses_panel(step, panel)
    )
    return [f"*The “{title}” panel is only available in the raftviz app.*" for title in titles]


def glossary_of(texts: Iterable[str]) -> list[GlossaryEntry]:
    """Return the entries for the words that texts in Markdown use or link to, in the glossary's order."""
    used: set[GlossaryEntry | None] = set()
    for paragraph in (token for text in texts for token in markdown().parse(text)):
        used.update(words_in(text_of(paragraph)))
        for token in paragraph.children or ():
            scheme, _, word = unquote(str(token.attrs.get("href", ""))).partition(":")
            if scheme == "word":
                used.add(entry_of(word))
    return [entry for entry in GLOSSARY if entry in used]
