"""Show sliders on a slide, with a stop at each of their prepared positions."""

import json
from collections.abc import Iterable, Iterator

import attrs

from raftviz.teaching.lessons.library.source import GeneratedLesson
from raftviz.teaching.lessons.parsing.directive import Directive, directive_text
from raftviz.teaching.lessons.parsing.slider_parser import read_sliders
from raftviz.teaching.lessons.running.slider_goals import solution_of
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.prepared_slide import Stop


def sliders_of(slide: Slide) -> Directive | None:
    """Return the slide's own ``{sliders}``, or None. Raises ScriptError."""
    sliders = next(
        (directive for directive in slide.directives if directive.name == "sliders"), None
    )
    if sliders is None or slide.lesson:
        return None
    for other in slide.directives:
        if other.name != sliders.name:
            raise other.error(
                f"a slide with sliders can't also have a “{{{other.name}}}”. Start a new slide"
            )
    return sliders


def slider_lesson(slide: Slide) -> GeneratedLesson | None:
    """Return a lesson whose only step has the slide's own sliders, or None. Raises ScriptError."""
    if (sliders := sliders_of(slide)) is None:
        return None
    if (study := read_sliders(sliders)).goal:  # Errors must name the lines of the plan.
        solution_of(study, sliders.line)
    title = " ".join(slide.shown_title.split())[:200] or "Sliders"
    head = f"---\ntitle: {json.dumps(title, ensure_ascii=False)}\nseed: 1\n---\n# {title} {{#sliders}}\n"
    return GeneratedLesson(
        "sliders", lambda: head + directive_text(sliders.name, sliders.lines, sliders.rest)
    )


def with_slider_stops(groups: Iterable[list[Stop]]) -> Iterator[list[Stop]]:
    """Add the stops of each step's sliders. If a question follows the sliders, they wait for its answer."""
    moved: set[int] = set()
    for group in groups:
        stops = []
        for stop in group:
            assert stop.state is not None
            stops.append(stop)
            number, step = stop.state.number, stop.state.current
            if step.study is None or number in moved or step.question or step.hidden_answer:
                continue
            moved.add(number)
            # The stop at which the task is done shows the solution, unless a question takes its room.
            task = step.slider_task if len(step.answers) == len(step.step.predictions) else None
            solution = solution_of(task.study, task.line) if task else None
            later = [positions for positions in step.study.prepared[1:] if positions != solution]
            for at, positions in enumerate(later, 1):
                shown = attrs.evolve(step, slider_positions=positions, slide_stop=at)
                stops.append(
                    Stop(stop.cursor, stop.state.with_current(shown), name=f"position {at + 1}")
                )
        yield stops
