"""Saves a whole class plan as one handout, or as one page that plays in a browser."""

from collections.abc import Callable, Generator

import attrs

from raftviz.lessons.class_plan import Slide
from raftviz.lessons.slides import PreparedSlide, SharedSlides, SlideError
from raftviz.scenario.errors import ScriptError
from raftviz.ui.classes.plans import ClassPlans
from raftviz.ui.session.app_context import AppContext
from raftviz.ui.widgets.plain_text import as_sentence

# Imports inside functions make a class plan open faster.
# ruff: noqa: PLC0415


def _with_slides(
    context: AppContext,
    plans: ClassPlans,
    take: Callable[[Slide, PreparedSlide | None], object],
    done: Callable[[str], object],
) -> None:
    """Call ``take`` for each slide, and then ``done`` with the plan's title. If a slide has an error, stop."""
    show, plan = plans.show, plans.plan
    assert show is not None
    assert plan is not None

    def working() -> Generator[None, None, None]:
        for number, slide in enumerate(plan.slides, 1):
            try:
                take(slide, (yield from show.fresh(slide)))
            except (SlideError, ScriptError) as error:
                raise SlideError(
                    f"nothing was saved, because of slide {number}: {error}"
                ) from error
            yield

    context.run_task(
        "Reading the slides …",
        working(),
        done=lambda: done(plan.title),
        failed=lambda error: context.session.show_status(as_sentence(str(error))),
        failures=(SlideError,),
    )


def ask_for_handout(context: AppContext, plans: ClassPlans) -> None:
    """Ask for a file name, and save the slides as one handout."""
    from raftviz.ui.lessons.handout import HandoutPart, ask_for_class_handout

    parts: list[HandoutPart] = []

    def take(slide: Slide, prepared: PreparedSlide | None) -> None:
        part = HandoutPart(slide.title, None, slide.note)
        if prepared is not None and prepared.moment is not None:
            part = attrs.evolve(part, content=prepared.shared_runs(slide.title)[0])
        elif prepared is not None and prepared.run is not None:
            part = attrs.evolve(part, content=(prepared.run.lesson, prepared.steps))
        parts.append(part)

    _with_slides(context, plans, take, lambda title: ask_for_class_handout(context, title, parts))


def ask_for_class_page(context: AppContext, plans: ClassPlans) -> None:
    """Ask for a file name, and save the slides as one page. It contains no notes for teachers."""
    from raftviz.ui.share.page_dialog import save_page

    shared = SharedSlides()

    def done(title: str) -> None:
        if shared.runs:
            save_page(context, title, shared.runs)
        else:
            context.session.show_status("A page needs at least one slide with a cluster.")

    _with_slides(context, plans, shared.add, done)
