"""Saves a whole class plan as a handout, a web page, or a PDF of its stops."""

from collections.abc import Callable, Generator
from functools import partial
from pathlib import Path

from raftviz.files.scenario_files import file_name_for
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.example_tests import with_example_test
from raftviz.teaching.slides.preparation import SharedSlides
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.slide_pictures import ExportedSlide, SlidePicture, with_picture
from raftviz.teaching.slides.stop_pages import StopPage, stop_pages
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.export.stop_painter import StopsExport
from raftviz.ui.teaching.slides.plans import ClassPlans

# Imports inside functions make a class plan open faster.
# ruff: noqa: PLC0415


def _with_slides(
    context: AppContext,
    plans: ClassPlans,
    take: Callable[[Slide, ExportedSlide], Generator[None, None, None] | None],
    done: Callable[[str], object],
    row: int | None = None,
) -> None:
    """Call ``take`` for each slide, and then ``done`` with the plan's title. If a slide has an error, stop.

    If ``take`` returns a generator, run its steps. With ``row``, take only the slide with this index.
    """
    show, plan = plans.show, plans.plan
    assert show is not None
    assert plan is not None

    def working() -> Generator[None, None, None]:
        for number, slide in enumerate(plan.slides, 1):
            if row not in (None, number - 1):
                continue
            try:
                shown = with_example_test(slide)
                if prepared := (yield from show.cache.fresh(shown)):
                    prepared.session.spoilers.level = context.controller.level
                picture = None
                if slide.picture and not (prepared and slide.content in show.cache.omissions):
                    picture = SlidePicture.find(slide.picture, plans.folder).exported()
                yield from take(shown, with_picture(prepared, picture)) or ()
            except (SlideError, ScriptError) as error:
                raise SlideError(
                    f"nothing was saved because slide {number} has a problem: {error}"
                ) from error
            yield

    context.run_task(
        "Reading the slides…",
        working(),
        done=lambda: done(plan.title),
        failed=lambda error: context.controller.show_status(as_sentence(str(error))),
        failures=(SlideError,),
    )


def ask_for_handout(context: AppContext, plans: ClassPlans) -> None:
    """Ask for a file name, and save the slides as one handout."""
    from raftviz.ui.teaching.lessons.handouts.handout import ask_for_class_handout
    from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart

    parts: list[HandoutPart] = []

    def take(slide: Slide, prepared: ExportedSlide) -> None:
        parts.append(HandoutPart.of_slide(slide, prepared))

    _with_slides(context, plans, take, lambda title: ask_for_class_handout(context, title, parts))


def ask_for_stops(context: AppContext, plans: ClassPlans, row: int | None = None) -> None:
    """Ask for a file name. Save the stops of the slide in ``row``, or of all slides, as pages of a PDF file."""
    from raftviz.ui.teaching.export.saving import chosen_theme, save_painted

    pages: list[StopPage] = []

    def take(slide: Slide, prepared: ExportedSlide) -> Generator[None, None, None]:
        pages.extend((yield from stop_pages(slide.shown_title, prepared)))

    def done(title: str) -> None:
        def save(chosen: list[StopPage], path: Path) -> None:
            export = StopsExport(chosen, path, chosen_theme(context), title)
            save_painted(context, "PDF file", export, path)

        has_images = any(page.image for page in pages)
        if has_images or any(page.sides or page.result or page.box for page in pages):
            # The plan can have the name of the teacher's own PDF file.
            name = file_name_for(title) + ("-with-raftviz.pdf" if has_images else ".pdf")
            logs = [page.without_ring for page in pages]
            kinds = {
                "PDF (*.pdf)": partial(save, pages),
                "PDF with only the logs (*.pdf)": partial(save, logs),
            }
            context.ask_for_file_and_kind("Export PDF pages", kinds, name)
        else:
            context.controller.show_status("Only slides with a cluster have stops to export.")

    _with_slides(context, plans, take, done, row)


def ask_for_class_page(context: AppContext, plans: ClassPlans) -> None:
    """Ask for a file name, and save the slides as one page. It contains no notes for teachers."""
    from raftviz.ui.teaching.export.saving import save_page

    shared = SharedSlides()

    def done(title: str) -> None:
        if shared.runs:
            save_page(context, title, shared.runs)
        else:
            context.controller.show_status(
                "To share a page, you need at least one slide with a cluster."
            )

    _with_slides(context, plans, shared.add, done)
