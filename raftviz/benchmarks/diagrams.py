"""Measure the diagrams of the stored stories, and *Why?* in a short and a long run."""

import time
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from statistics import median

from raftviz.benchmarks.workload import REFERENCE, Figures, seconds
from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.pages.page_builder import build_page
from raftviz.core.reference.catalogue.suppositions import SUPPOSITIONS
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.selection import PickedEvent
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.core.sim.world import World, new_history
from raftviz.system.garbage_collection import relax_gc
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.qapplication import application
from raftviz.ui.stage.diagram.drawing.glyphs import sheet_drawing
from raftviz.ui.stage.diagram.events.causes import event_scope
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.fitting import lay_out
from raftviz.ui.stage.diagram.layout.sizes import DiagramSizes
from raftviz.ui.teaching.decisions.played_consequence import of_changed_rule

_STAGE_SIZE, _COLUMN_WIDTH = (850, 615), 280
"""The room for the diagrams in a window of 1366 × 768 pixels."""

_REPETITIONS, _COMMITS = 3, 50


def measure(
    changes: Sequence[str] = tuple(SUPPOSITIONS), lengths: Sequence[int] = (10_000, 100_000)
) -> Figures:
    """Return processor times in ms, for the stories of these changed rules and for runs of these lengths."""
    sizes = DiagramSizes(QtTypeface(application(screen=False).font().family()))
    relax_gc()
    stories_ms = [
        median(_time_ms(partial(_draw_story, scopes, sizes)) for _ in range(_REPETITIONS))
        for scopes in _stories(changes)
    ]
    return {
        "stories": len(stories_ms),
        "story_ms": median(stories_ms),
        "slowest_story_ms": max(stories_ms),
        "why": [_measure_why(events, sizes) for events in lengths],
    }


def _time_ms(task: Callable[[], object]) -> float:
    return 1_000 * seconds(task, time.process_time)


def _stories(changes: Sequence[str]) -> Iterator[list[DiagramScope]]:
    for change in changes:
        if (verdict := stored_verdict([change])) and verdict.story:
            endings = of_changed_rule(change, NO_SECRETS).endings or ()
            yield [ending.titled_scope for ending in endings]


def _draw_story(scopes: Sequence[DiagramScope], sizes: DiagramSizes) -> object:
    sheet = lay_out([*map(DiagramDraft, scopes)], *_STAGE_SIZE, sizes)
    return [*sheet_drawing(sheet, LIGHT)]


def _measure_why(events: int, sizes: DiagramSizes) -> Figures:
    """Explain the last commits of a run. Before its first answer, *History* reads all events once."""
    world = World.at(new_history(REFERENCE))
    while len(world.branch) < events:
        world.step()
    causality = CausalityIndex(world.moment.history, world.branch)
    reading_ms = _time_ms(causality.extend)
    commits = [at for at in range(events) if ChangeKind.COMMIT in kinds_of(world.branch[at])]
    ends = (moment_after(world.moment, number + 1) for number in commits[-_COMMITS:])
    answers_ms = [_time_ms(partial(_explain, causality, end, sizes)) for end in ends]
    return {"events": events, "answer_ms": median(answers_ms), "reading_ms": reading_ms}


def _explain(causality: CausalityIndex, end: Moment, sizes: DiagramSizes) -> object:
    page = build_page(causality, end, PickedEvent(end.count - 1))
    scope = event_scope(causality, end)
    assert scope is not None
    sheet = lay_out([DiagramDraft(scope)], _COLUMN_WIDTH, 0, sizes)
    return page, [*sheet_drawing(sheet, LIGHT)]


def lines(figures: Figures) -> Iterator[str]:
    """Return the results as lines of text."""
    yield (
        "both diagrams of a story: {story_ms:.1f} ms (median of {stories}), {slowest_story_ms:.1f} ms at most"
    ).format_map(figures)
    for times in figures["why"]:
        yield (
            "“Why?” after {events:,} events: {answer_ms:.1f} ms (median); reading the events before the "
            "first answer takes {reading_ms:,.0f} ms"
        ).format_map(times)
