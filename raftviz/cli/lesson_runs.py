"""Open the runs of a lesson's steps or a class plan's slides for a command."""

import contextlib
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import TYPE_CHECKING

import attrs

from raftviz.cli.output import print_warning
from raftviz.core.sim.details import Details
from raftviz.files.document_kind import (
    DocumentKind,
    is_assignment_page,
)
from raftviz.files.scenario_files import (
    UnreadableError,
    path_exists,
    path_of,
    shipped_scenarios,
)
from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.progress_bar import counting_bar
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.packing import self_contained
from raftviz.teaching.lessons.library import catalog
from raftviz.teaching.lessons.library.source import (
    GeneratedLesson,
    LessonNotFoundError,
    LessonSource,
)
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.parsing.pictures import picture_files
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import begin_steps
from raftviz.teaching.lessons.sharing.shared_run import SharedRun, shared_step
from raftviz.teaching.slides import slide_pictures
from raftviz.teaching.slides.class_plan import ENDING, ClassPlan, Slide, read_plan, read_plan_bytes
from raftviz.teaching.slides.example_tests import with_example_test
from raftviz.teaching.slides.preparation import SharedSlides, preparing
from raftviz.teaching.slides.prepared_slide import ExportedPicture, PreparedSlide, SlideError
from raftviz.teaching.slides.slide_notes import former_captions_notice
from raftviz.teaching.slides.slide_runs import picture_of

if TYPE_CHECKING:
    from raftviz.core.session.session import Session
    from raftviz.teaching.slides.stop_pages import StopPage


class NoClusterError(UnreadableError):
    """The chosen slide has no run, because it shows only a picture or its title."""


@attrs.frozen
class LessonRuns:
    """The fields are those of the ``RunSource``. All methods raise UnreadableError."""

    kind: DocumentKind
    name: str
    file: str
    step: int | None
    generated: GeneratedLesson | None
    level: Details

    def needed_files(self) -> list[Path]:
        """Return the lessons and pictures that raftviz reads for these runs."""
        file, found = path_of(self.file), list[Path]()
        lessons = [file] if self.kind is DocumentKind.LESSON else []
        if self.kind is DocumentKind.CLASS_PLAN:
            slides = self._plan(accepts_page=True).slides
            links = {slide.lesson.partition("#") for slide in slides if not slide.directives}
            folder = file.parent
            found += slide_pictures.picture_files(slides, folder)
            sources = (lesson_named(name, folder, step=step) for name, _, step in links if name)
            lessons = [source for source in sources if isinstance(source, Path)]
        for path in lessons:
            with _as_unreadable(path):
                found += [path, *picture_files(catalog.read_file(path))]
        return found

    def session(self) -> "Session":
        """Return the run of the chosen slide, or of the lesson after it has done its own tasks."""
        path = Path(self.file)
        with _as_unreadable(path):
            if self.kind is DocumentKind.CLASS_PLAN:
                return self._slide_session()
            run = LessonRun(catalog.read_with_pictures(self.generated or path))
            for _ in begin_steps(run, range(self._chosen(len(run.lesson.steps)).stop)):
                run.solve(run.current.step)
            run.session.history.hidden_variants = hidden_variants(run.lesson, run.steps)
            return run.session

    def shared_steps(self) -> tuple[str, list[SharedRun]]:
        """Return the title and the slides of a page for all steps, or for the chosen step."""
        path = Path(self.file)
        with _as_unreadable(path):
            if self.kind is DocumentKind.LESSON:
                lesson = catalog.read_with_pictures(self.generated or path)
                title = lesson.title
                steps = counting_bar("Reading", "steps", self._chosen(len(lesson.steps)))
                runs = [shared_step(lesson, at, self.level) for at in steps]
            else:
                plan, shared = self._plan(), SharedSlides()
                for slide in self._chosen_slides(plan):
                    shared.add(slide, self._prepared(slide))
                title, runs = plan.title, shared.runs
        if not runs:
            raise UnreadableError(f"{self.name}: a page needs at least one slide with a cluster")
        return runs[0].title if self.step else title, runs

    def page_assignment(self) -> Assignment | None:
        """Return the assignment with everything its items link to, or None if the file isn't one."""
        if self.kind is not DocumentKind.CLASS_PLAN:
            return None
        path, plan = Path(self.file), self._plan(accepts_page=True)
        is_exported = is_assignment_page(path)
        if not (plan.is_page or (plan.has_points and not is_exported)):
            return None
        with _as_unreadable(path):
            data = read_plan_bytes(path)
            return read_assignment(data if is_exported else self_contained(data, path.parent))

    def prepared_plan(
        self, *, answers: bool = True
    ) -> tuple[ClassPlan, list[slide_pictures.ExportedSlide]]:
        """Return a class plan, and the run of each slide for a handout with or without ``answers``."""
        plan = self._plan(accepts_page=not answers)
        with _as_unreadable(Path(self.file)):
            return plan, [self._prepared(slide) for slide in self._chosen_slides(plan)]

    def is_logs_only(self) -> bool:
        """Return whether the run is a slide whose pictures show only the logs."""
        if self.kind is not DocumentKind.CLASS_PLAN:
            return False
        slides = self._plan().slides
        return picture_of(slides[self._chosen(len(slides))[0]].directives) != "stage"

    def stop_pages(self) -> tuple[str, list["StopPage"]]:
        """Return the title of a class plan, and the pages of the chosen slides."""
        from raftviz.teaching.slides.stop_pages import stop_pages  # noqa: PLC0415 - rarely needed

        if self.kind is not DocumentKind.CLASS_PLAN:
            raise UnreadableError(
                f"{self.name} is {self.kind.about}, and only class plans have stops. Leave out --stops."
            )
        plan, pages = self._plan(), []
        for slide in self._chosen_slides(plan):
            with _as_unreadable(Path(self.file)):
                pages += result_of(stop_pages(slide.shown_title, self._prepared(slide)))
        if not any(page.sides or page.image or page.result for page in pages):
            raise UnreadableError(
                f"{self.name}: there are no stops to export. Only slides with a cluster have stops."
            )
        return plan.title, pages

    def _chosen_slides(self, plan: ClassPlan) -> Iterable[Slide]:
        slides = [plan.slides[at] for at in self._chosen(len(plan.slides))]
        return counting_bar("Reading", "slides", slides)

    def _chosen(self, count: int) -> range:
        """Return a range with the index of the chosen step or slide, or all indexes if none is chosen."""
        number = self.step
        if number is None:
            return range(count)
        if number > count:
            raise UnreadableError(
                f"{self.name} doesn't have a step {number}. Choose one from 1 to {count}."
            )
        return range(number - 1, number)

    def _plan(self, *, accepts_page: bool = False) -> ClassPlan:
        """Return the class plan. Its slides solve themselves, so by default the students' page is refused."""
        if is_assignment_page(self.file) and not accepts_page:
            raise UnreadableError(
                f"{self.name} is the students' page, so raftviz won't show its answers or solutions. Use the "
                f"teacher's file, which ends in {ENDING}."
            )
        with _as_unreadable(Path(self.file)):
            plan = read_plan(read_plan_bytes(Path(self.file)))
            return attrs.evolve(plan, slides=tuple(map(with_example_test, plan.slides)))

    def _prepared(self, slide: Slide) -> slide_pictures.ExportedSlide:
        for warning in slide.warnings:
            print_warning(f"{self.name}, line {warning.line}: {warning.message}")
        if notice := former_captions_notice([slide], Path(self.file).parent):
            print_warning(f"{self.name}, line {slide.line}: {notice}")
        if prepared := result_of(preparing(slide, Path(self.file).parent, ())):
            if prepared.step_fault:
                print_warning(f"{self.name}, line {slide.line}: {prepared.step_fault}")
            if prepared.unknown_stops:  # An export must not omit a sentence unnoticed.
                raise prepared.unknown_stops[0]
            prepared.session.spoilers.level = self.level
        picture = self._picture(slide) if slide.picture else None
        return slide_pictures.with_picture(prepared, picture)

    def _picture(self, slide: Slide) -> ExportedPicture | None:
        """Return the picture of a slide, or None if the slide can do without its unreadable picture."""
        try:
            picture = slide_pictures.SlidePicture.find(slide.picture, Path(self.file).parent)
            return picture.exported()
        except SlideError as error:
            if slide.needs_picture or isinstance(error, slide_pictures.LostPageError):
                raise
            rest = "question" if slide.directives else "title"
            print_warning(
                f"{self.name}, line {slide.line}: {error}. The slide shows its {rest} instead."
            )
            return None

    def _slide_session(self) -> "Session":
        slides = self._plan().slides
        chosen = self._chosen(len(slides))
        if len(chosen) > 1:
            raise UnreadableError(
                f"{self.name} is a class plan, and each slide has its own run. Use --step to choose a slide "
                f"from 1 to {len(slides)}."
            )
        prepared = self._prepared(slides[chosen[0]])
        if not isinstance(prepared, PreparedSlide):
            raise NoClusterError(f"slide {chosen[0] + 1} of {self.name} doesn't have a cluster")
        stops = 1
        while prepared.has_stop(stops):
            stops += 1
        prepared.restore(prepared.stops[-1])
        return prepared.session


def lesson_named(name: str, *folders: Path, step: str = "") -> LessonSource | None:
    """Return the source of the lesson with this name, or None if there is no such lesson."""
    try:
        return catalog.find_lesson(name, folders, step)
    except LessonNotFoundError:
        return None


def check_scenario_name(name: str) -> None:
    """Raise UnreadableError, with a similar scenario or lesson, unless raftviz has a scenario with this name."""
    if not path_exists(str(path_of(name))):
        known = [*shipped_scenarios(), *(summary.name for summary in shipped_summaries())]
        raise UnreadableError(
            f"there's no file, scenario, or lesson named “{name}”{did_you_mean(name, known)}"
        )


@contextlib.contextmanager
def _as_unreadable(path: Path) -> Iterator[None]:
    """Convert the errors of a lesson or a class plan to UnreadableError."""
    try:
        yield
    except LessonNotFoundError as error:
        raise UnreadableError(str(error)) from error
    except (ScriptError, SlideError) as error:
        raise UnreadableError(f"{path}: {error}") from error
    except OSError as error:
        raise UnreadableError(f"can't read {path}: {error.strerror or error}") from error
