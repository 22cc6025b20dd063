"""The commands that save images and pages: ``raftviz screenshot`` and ``raftviz export``."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

import attrs
import click

from raftviz.cli.file_arguments import FILE_OR_NAME
from raftviz.cli.lesson_runs import NoClusterError
from raftviz.cli.open_window import need_libraries
from raftviz.cli.option_types import FILE, IntRange, TimeRange, force_option, pattern_option
from raftviz.cli.output import (
    checked,
    exit_on,
    exit_with_error,
    print_saved,
    print_warning,
    writing,
)
from raftviz.cli.run_source import RunSource, step_option
from raftviz.core.scenario.typed_text import keyword, whole_number
from raftviz.core.sim.details import BASIC_DETAILS, DETAIL_TITLES, NAMED_LEVELS, Details
from raftviz.core.sim.units import ms
from raftviz.files.document_kind import LESSONS, DocumentKind
from raftviz.files.output_file import EXPORTS, PICTURES, OutputFile, OutputKind
from raftviz.files.scenario_files import UnreadableError
from raftviz.system.atomic_write import atomic_file
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.plurals import counted
from raftviz.system.progress_bar import run_with_progress
from raftviz.teaching.homework.page_output import page_output
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonNotFoundError
from raftviz.teaching.lessons.sharing.shared_run import (
    SharedRun,
    ShareError,
    shared_session,
    sides_of,
)
from raftviz.teaching.slides.class_plan import read_plan_bytes
from raftviz.ui.base.layout_names import LAYOUTS, PRESENTER
from raftviz.ui.base.theme.theme import LIGHT, THEMES

if TYPE_CHECKING:
    from raftviz.core.session.session import Session
    from raftviz.teaching.homework.assignment import Assignment
    from raftviz.ui.teaching.export.picture import PictureContents
    from raftviz.ui.teaching.export.saving import PaintingExport

# Import Qt only when one of these commands runs, because the import is slow.
# ruff: noqa: PLC0415

_SCENARIO_HELP = (
    "The run to show. Use any file or name that works with “raftviz run”. To show several "
    "log files, repeat this option for each one."
)

_FIRST_MS = 2_000
"""If a run has no events yet, a page shows this many simulated ms."""

_TIME_MS = TimeRange(0, 86_400_000)


class _Size(click.ParamType):  # type: ignore[type-arg]  # generic only in newer versions of click
    """The type of options such as ``--size 1600x1000``: a width and a height in pixels."""

    name = "WIDTHxHEIGHT"

    def convert(
        self, value: Any, param: click.Parameter | None, ctx: click.Context | None
    ) -> tuple[int, int]:
        width, height = map(whole_number, keyword(str(value)).partition("x")[::2])
        if width is None or height is None:
            self.fail(f"expected a size such as 1600x1000, but found “{value}”", param, ctx)
        if not (640 <= width <= 8000 and 480 <= height <= 8000):
            self.fail("the size must be between 640x480 and 8000x8000", param, ctx)
        return width, height


def _read_level(_context: click.Context, _option: click.Parameter, text: str) -> Details:
    """Return the details of all levels and names in a list such as ``normal,disks``."""
    known = NAMED_LEVELS | {name: frozenset({name}) for name in DETAIL_TITLES}
    words = [*map(keyword, text.split(","))]
    for word in (word for word in words if word not in known):
        hint = did_you_mean(word, known) or f". Choose from {', '.join(known)}."
        raise click.BadParameter(f"unknown level or detail “{word}”{hint}")
    return BASIC_DETAILS.union(*(known[word] for word in words))


_detail_option = click.option(
    "--detail",
    "level",
    default="normal",
    callback=_read_level,
    metavar="LEVEL",
    help="The level of detail: “basic”, “normal” (the default), or “full”. You can also add individual "
    "details, as in “normal,disks”.",
)


@click.command()
@click.argument("out", type=FILE)
@click.option("--session", "scenario", type=FILE_OR_NAME, multiple=True, help=_SCENARIO_HELP)
@pattern_option
@click.option("--lesson", type=FILE_OR_NAME, help="The name or file of the lesson to show.")
@click.option(
    "--step",
    type=IntRange(1),
    default=1,
    help="Show the lesson step or class plan slide that has this number.",
)
@click.option("--at", "at_ms", type=_TIME_MS, help="The simulated time to show, in milliseconds.")
@click.option(
    "--theme",
    type=click.Choice(sorted(THEMES)),
    help="The color theme. The default is “light”.",
)
@click.option("--size", type=_Size(), default="1600x1000", help="The window size in pixels.")
@click.option(
    "--layout",
    type=click.Choice(LAYOUTS),
    help="The window layout, which controls which panels are shown.",
)
@_detail_option
@force_option
@exit_on(UnreadableError)
def screenshot(
    out: Path,
    scenario: tuple[str, ...],
    pattern: Path | None,
    lesson: str | None,
    step: int,
    at_ms: float | None,
    theme: str | None,
    size: tuple[int, int],
    layout: str | None,
    level: Details,
) -> None:
    """OUT is the file to create. You don't need a display."""
    if scenario and lesson is not None:
        raise click.UsageError("Use either --session or --lesson, not both.")
    source = None
    if lesson is not None:
        with exit_on(LessonNotFoundError):
            source = RunSource.of_lesson(find_lesson(lesson))
    elif scenario:
        source = RunSource.of(scenario, pattern)
    file = checked(OutputFile(out, OutputKind.PNG, source.files if source else ()))
    need_libraries()
    from raftviz.ui.screenshot import ScreenshotOptions, render_screenshot

    shown: str | Session | None = source.file if source else None
    plan = None
    if source and source.kind is DocumentKind.LESSON:
        shown, lesson = None, source.file
    elif source and source.kind in (DocumentKind.LOG, DocumentKind.CLASS_PLAN):
        try:
            shown, lesson = attrs.evolve(source, step=step).session(), None
        except NoClusterError:
            if at_ms is not None:
                raise
            shown, lesson, plan, layout = None, None, source.file, layout or PRESENTER
    still = ScreenshotOptions(
        shown, lesson, step, at_ms, THEMES.get(theme or ""), size, layout, level, plan
    )
    with writing(file) as path:
        _warn(render_screenshot(still, path))


@attrs.frozen
class _ExportOptions:
    """The options of ``raftviz export`` that say what the new file contains."""

    kind: OutputKind
    from_ms: float | None
    to_ms: float | None
    choices_ms: float | None
    at_ms: float | None
    title: str | None
    step: int | None
    size: tuple[int, int] | None
    theme: str
    stops: bool
    logs_only: bool
    diagram: bool

    @property
    def is_page(self) -> bool:
        return self.kind is OutputKind.PAGE

    @property
    def is_picture(self) -> bool:
        return self.kind in PICTURES.values()

    @property
    def has_range(self) -> bool:
        return (self.from_ms, self.to_ms) != (None, None)


@click.command("export")
@click.argument("run", nargs=-1, required=True, type=FILE_OR_NAME)
@click.argument("out", type=FILE)
@click.option(
    "--from",
    "from_ms",
    type=_TIME_MS,
    help="The simulated time to start at, in milliseconds.",
)
@click.option(
    "--to",
    "to_ms",
    type=_TIME_MS,
    help="The simulated time to stop at, in milliseconds. The default is the end of the run.",
)
@click.option(
    "--choices-at",
    "choices_ms",
    type=_TIME_MS,
    help="Let the page's readers crash or isolate any server at this simulated time, in "
    "milliseconds.",
)
@click.option(
    "--at",
    "at_ms",
    type=_TIME_MS,
    help="The simulated time to show in a picture, in milliseconds. The default is the end of the run.",
)
@click.option(
    "--stops",
    is_flag=True,
    help="Save a PDF page for each point where a class plan pauses. Add --step to include just one slide.",
)
@click.option("--title", help="The page title. The default is the run's title.")
@step_option
@pattern_option
@click.option(
    "--size",
    type=_Size(),
    help="The size in pixels. The default is 800x500 for an animation and 900x500 for a picture "
    "(before cropping). With --stops, the default is 1280x720 for each page. By default, a "
    "diagram grows to fit its events, up to 3000 pixels wide.",
)
@click.option(
    "--theme",
    type=click.Choice(sorted(THEMES)),
    default=LIGHT.name,
    help="The color theme for an animation or a picture. A web page uses the light or dark theme, "
    "depending on the reader's settings.",
)
@_detail_option
@click.option(
    "--logs-only",
    is_flag=True,
    help="Leave the ring of servers out of the picture and show only the logs.",
)
@click.option(
    "--diagram",
    is_flag=True,
    help="Draw a diagram of what happened between --from and --to, with a lane for each server.",
)
@force_option
@exit_on(UnreadableError)
def export(
    run: tuple[str, ...], out: Path, pattern: Path | None, level: Details, **chosen: Any
) -> None:
    """RUN is a scenario, session, recording, shared page, lesson, or class plan. It can be a file or
    the name of a built-in scenario or lesson. You can also use logs from a real cluster.

    OUT is the file to create. Use .html for a page that plays in any browser, or .gif for an
    animation. Use .pdf, .svg, or .png for a picture of the servers and their logs.

    Unless you use --from or --to, a page contains the whole session. You can open that page in
    raftviz and continue the session. For a lesson or class plan, the page has one slide per step.
    For an assignment, it's the page for your students. With the setting “form: page”, they do their
    homework in the page itself. Linked lessons and scenarios are copied into the assignment's file.
    """
    options = _ExportOptions(_kind_of(out), **chosen)
    if options.diagram:
        _check_diagram_options(options)
    else:
        _check_picture_options(options)
    _check_page_options(options)
    source = attrs.evolve(RunSource.of(run, pattern, options.step), level=level)
    if options.choices_ms is not None and (not options.is_page or source.kind in LESSONS):
        exit_with_error(
            "--choices-at only works when you export a scenario or a saved run as a page (.html)"
        )
    is_whole = not (options.step or options.has_range)
    if options.is_page and is_whole and (assignment := source.lesson.page_assignment()):
        titled = attrs.evolve(assignment, title=options.title or assignment.title)
        page = checked(page_output(out, [assignment.id], source.files))
        _export_homework(titled, Path(source.lesson.file), page)
    else:
        _export_run(source, options, checked(OutputFile(out, options.kind, source.files)))


def _export_run(source: RunSource, options: _ExportOptions, file: OutputFile) -> None:
    need_libraries()
    from raftviz.ui.qapplication import application
    from raftviz.ui.teaching.export.model import AnimationError

    application(screen=False)
    with exit_on(AnimationError, ShareError), writing(file) as path:
        length = ""
        if options.diagram:
            _save_diagram(source, options, path)
        elif options.is_picture:
            length = _save_picture(source, options, path)
        elif not options.is_page:
            length = _save_animation(_exported(source), options, path)
        elif source.kind in LESSONS and not options.has_range:
            own_title, runs = source.lesson.shared_steps()
            _save_page(runs, options.title or own_title, path)
        else:
            shared = _run(_exported(source), options.from_ms, options.to_ms, options.choices_ms)
            _save_page([shared], options.title or shared.title, path)
        written = path.stat().st_size
    print_saved(file, f"Saved {file.path}: {length}{written:,} bytes.")


def _exported(source: RunSource) -> "Session":
    session = source.session()
    if notice := session.history.export_notice:
        print_warning(notice)
    return session


def _export_homework(assignment: "Assignment", plan: Path, file: OutputFile) -> None:
    need_libraries()
    from raftviz.ui.qapplication import application
    from raftviz.ui.teaching.export.homework_page import HomeworkPageExport

    application(screen=False)
    with (
        exit_on(LessonNotFoundError, ScriptError, ShareError),
        _keeping_copies(assignment, plan),
        writing(file) as path,
    ):
        run_with_progress("Writing", HomeworkPageExport(assignment, path))
        written = path.stat().st_size
    items = counted(len(assignment.items), "item")
    print_saved(file, f"Saved {file.path}: homework with {items}, {written:,} bytes.")


@contextmanager
def _keeping_copies(assignment: "Assignment", plan: Path) -> Iterator[None]:
    """After the block, save the lessons and scenarios that students get, because grading needs exactly these."""
    copies = f"the linked lessons and scenarios into {plan}"
    try:
        if read_plan_bytes(plan) == assignment.data:
            yield
            return
        with atomic_file(plan) as file:
            file.write(assignment.data)
            yield
    except OSError as error:
        exit_with_error(
            f"can't copy {copies}, which needs them for grading: {error.strerror or error}"
        )
    print_warning(f"copied {copies}, which needs them for grading. From now on, edit them there.")


def _kind_of(out: Path) -> OutputKind:
    kind = EXPORTS.get(out.suffix.lower())
    if kind is None:
        exit_with_error(
            f"the new file's name must end in .html, .gif, .pdf, .svg, or .png, but you gave “{out.name}”"
        )
    return kind


def _check_page_options(options: _ExportOptions) -> None:
    if not options.is_page and options.title:
        exit_with_error("--title only works for pages (.html)")
    if options.is_page and options.step and options.has_range:
        exit_with_error(
            "a page always shows the whole step, so you can't use --step with --from or --to"
        )


def _check_picture_options(options: _ExportOptions) -> None:
    if options.stops and options.kind is not OutputKind.PDF:
        exit_with_error("--stops creates multiple pages, so the file name must end in .pdf")
    if options.stops and (options.has_range or options.at_ms is not None):
        exit_with_error(
            "each stop has its own time, so you can't use --stops with --at, --from, or --to"
        )
    if options.is_picture and options.has_range:
        exit_with_error(
            "a picture shows a single moment. Use --at instead of --from and --to, or add --diagram."
        )
    if not options.is_picture and options.at_ms is not None:
        exit_with_error(
            "--at only works for pictures. For a page or an animation, use --from and --to."
        )
    if options.logs_only and not options.is_picture:
        exit_with_error("--logs-only can only be used with pictures (.pdf, .svg, or .png)")


def _check_diagram_options(options: _ExportOptions) -> None:
    if not options.is_picture:
        exit_with_error("--diagram only works for pictures (.pdf, .svg, or .png)")
    if options.stops or options.logs_only:
        other = "--stops" if options.stops else "--logs-only"
        exit_with_error(f"use either --diagram or {other}, not both")
    if options.at_ms is not None:
        exit_with_error("a diagram covers a period of time, so use --from and --to instead of --at")
    if options.to_ms is not None and (options.from_ms or 0) > options.to_ms:
        exit_with_error("--from is later than --to. Choose an earlier start time.")


def _save_diagram(source: RunSource, options: _ExportOptions, out: Path) -> None:
    from raftviz.ui.screenshot import go_to
    from raftviz.ui.teaching.export.diagram_picture import SHOWS_ONLY_END, period_sheet

    session, from_us = _exported(source), ms(options.from_ms or 0)
    if options.to_ms is not None or source.kind not in LESSONS:  # A step or a slide is at its end.
        go_to(session, options.to_ms)
    if from_us > session.time_us:
        raise ShareError(
            f"the run ends at {session.time_us // 1000} ms, so choose an earlier time for --from"
        )
    sheet = period_sheet(session, from_us, session.time_us, THEMES[options.theme], options.size)
    _write_picture(sheet, session.title, options, out)
    if sheet.is_cut:
        click.echo(f"{SHOWS_ONLY_END} To see earlier events, use --to or a wider --size.", err=True)


def _save_picture(source: RunSource, options: _ExportOptions, out: Path) -> str:
    from raftviz.teaching.lessons.sharing.picture_pages import logs_only, shown_page
    from raftviz.ui.screenshot import go_to
    from raftviz.ui.teaching.export.stop_painter import PAGE_SIZE, StopsExport

    if options.stops:
        title, pages = source.lesson.stop_pages()
        pages = [page.without_ring for page in pages] if options.logs_only else pages
        _paint(StopsExport(pages, out, THEMES[options.theme], title, options.size or PAGE_SIZE))
        return f"{counted(len(pages), 'page')}, "
    session = _exported(source)
    if options.at_ms is not None or source.kind not in LESSONS:  # A step or a slide is at its end.
        go_to(session, options.at_ms)
    page = shown_page(session)
    page = logs_only(page) if options.logs_only or source.lesson.is_logs_only() else page
    _write_picture(page, session.title, options, out)
    return ""


def _write_picture(page: "PictureContents", title: str, options: _ExportOptions, out: Path) -> None:
    from raftviz.ui.teaching.export.picture import PICTURE_SIZE, PictureExport, PicturePainter

    painter = PicturePainter(THEMES[options.theme], options.size or PICTURE_SIZE)
    _paint(PictureExport(page, out, painter, title))


def _paint(export: "PaintingExport") -> None:
    run_with_progress("Writing", export)
    _warn(export.font_warning)


def _warn(warning: str) -> None:
    """Print a warning, if any, to the stream in click's ``Context.obj``, or else to stderr."""
    if warning:
        click.echo(warning, click.get_current_context().obj, err=True)


def _run(
    session: "Session", from_ms: float | None, to_ms: float | None, choices_ms: float | None
) -> SharedRun:
    from raftviz.teaching.lessons.sharing.run_choices import (
        omission_text,
        position_at,
        with_choices,
    )

    if not session.end_of(session.branch):
        session.simulate_until(ms(_FIRST_MS))
    times = (None if time_ms is None else ms(time_ms) for time_ms in (from_ms, to_ms))
    run = shared_session(sides_of(session), session.title, *times)
    run = with_choices(run, None if choices_ms is None else position_at(run, ms(choices_ms)))
    if omission := omission_text([run]):
        click.echo(omission, err=True)
    return run


def _save_page(runs: list["SharedRun"], title: str, out: Path) -> None:
    from raftviz.ui.teaching.export.page import PageExport

    title = title or out.stem
    if len(runs) == 1:
        runs = [attrs.evolve(runs[0], title=title)]
    run_with_progress("Writing", PageExport(title, runs, out))


def _save_animation(session: "Session", options: _ExportOptions, out: Path) -> str:
    from raftviz.ui.screenshot import go_to
    from raftviz.ui.teaching.export.animation import SIZE, AnimationExport
    from raftviz.ui.teaching.export.model import animation_times, duration_ms

    go_to(session, options.to_ms)
    times = animation_times(session, options.from_ms or 0, session.time_us / 1_000)
    _paint(AnimationExport(session, times, out, THEMES[options.theme], options.size or SIZE))
    return f"{duration_ms(times) / 1_000:.1f} seconds, "
