"""Decide which stops of a slide show a diagram, and up to which stops it grows."""

from collections.abc import Iterator

import attrs

from raftviz.core.session.staged_diagram import DiagramStop, StagedDiagram
from raftviz.core.sim.details import Details
from raftviz.core.sim.secrecy.sources import of_slide
from raftviz.core.sim.staging import Staging
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.teaching.lessons.model.blocks import DiagramRequest
from raftviz.teaching.lessons.running.open_questions import secrecy_of
from raftviz.teaching.lessons.running.passage_texts import leads_to
from raftviz.teaching.lessons.running.step_diagrams import (
    diagram_errors,
    needs_stage,
    request_at,
    staged,
)
from raftviz.teaching.slides.prepared_slide import PreparedSlide, Stop
from raftviz.teaching.slides.slide_runs import SlideRunDiagram


def stage_diagrams(slide: PreparedSlide) -> None:
    """Let the moments of a slide carry its diagrams, if it has any."""
    if slide.slide_run and slide.slide_run.diagram:
        diagrams = _SlideRunDiagrams(slide, slide.slide_run.diagram)
        slide.session.spoilers.add_diagram, slide.diagram_at = diagrams.add_to, diagrams.at
        slide.unknown_stops += diagrams.errors()
    elif slide.run and any(step.diagrams for step in slide.run.lesson.steps):
        slide.session.spoilers.add_diagram = _LessonDiagrams(slide).add_to


class _SlideDiagrams:
    def __init__(self, slide: PreparedSlide) -> None:
        self._slide = slide
        self._found: dict[tuple[DiagramRequest, Details, bool], tuple[DiagramStop, ...]] = {}

    def _shows(self, stop: Stop, request: DiagramRequest, /) -> bool:
        raise NotImplementedError

    def _stops(self, request: DiagramRequest) -> tuple[DiagramStop, ...]:
        """Return the stops of the current step that show a diagram."""
        slide = self._slide
        key = request, slide.session.spoilers.level, slide.session.spoilers.has_paper_words
        if key not in self._found:
            stops = slide.stops_of_step(slide.run.number if slide.run else 0)
            self._found[key] = tuple(
                self._with_secrecy(stop) for stop in stops if self._shows(stop, request)
            )
        return self._found[key]

    def _with_secrecy(self, stop: Stop) -> DiagramStop:
        guard, session = (
            self._slide.session.spoilers,
            (self._slide.rehearsal or self._slide).session,
        )
        servers = len(session.history.servers_at(stop.cursor.branch, stop.cursor.count))
        step = (
            secrecy_of(stop.state.current, servers, guard.details, guard.given)
            if stop.state
            else None
        )
        secrecy = of_slide(guard.level, guard.of_slide, guard.needs, step)
        if guard.has_paper_words:
            secrecy = secrecy.with_paper_words
        return DiagramStop.at(session, stop.cursor, secrecy.known_until())


class _LessonDiagrams(_SlideDiagrams):
    """A lesson chooses its diagrams itself. The slide adds the later stops, from its rehearsal."""

    def _shows(self, stop: Stop, request: DiagramRequest) -> bool:
        assert stop.state is not None
        return request_at(stop.state.current, stop.state.current.block_index) == request

    def add_to(self, staging: Staging) -> Staging:
        run = self._slide.run
        assert run is not None
        request = request_at(run.current, run.current.block_index)
        if request is None or not isinstance(staging.diagram, StagedDiagram):
            return staging
        return attrs.evolve(
            staging, diagram=attrs.evolve(staging.diagram, stops=self._stops(request))
        )


class _SlideRunDiagrams(_SlideDiagrams):
    """On its way to a stop, a slide run already has the picture of this stop."""

    def __init__(self, slide: PreparedSlide, diagram: SlideRunDiagram) -> None:
        super().__init__(slide)
        self._diagram = diagram

    def _shows(self, stop: Stop, _: DiagramRequest, /) -> bool:
        if stop.state and needs_stage(stop.state.current.question):
            return False
        return not self._diagram.stops or stop.name in self._diagram.stops

    def at(self, stop: Stop) -> StagedDiagram | None:
        request = self._diagram.request
        if not self._shows(stop, request):
            return None
        return attrs.evolve(
            staged(request, self._diagram.start, stop.cursor.branch), stops=self._stops(request)
        )

    def add_to(self, staging: Staging) -> Staging:
        slide, cursor = self._slide, self._slide.session.cursor
        coming = (
            stop
            for stop in slide.stops
            if cursor.time_us <= stop.cursor.time_us and leads_to(cursor, stop.cursor)
        )
        stop = slide.current_stop or next(coming, None)
        return attrs.evolve(staging, diagram=self.at(stop) if stop else None)

    def errors(self) -> Iterator[ScriptError]:
        request, names = self._diagram.request, [stop.name for stop in self._slide.all_stops]
        for name in self._diagram.stops:
            if name not in names:
                message = f"unknown stop “{name}” in “diagram_at”{did_you_mean(name, names)}"
                yield ScriptError(message, request.line, 1)
        if ends := [stop.moment for stop in self._stops(request)]:
            yield from diagram_errors(request, self._diagram.start, ends)
