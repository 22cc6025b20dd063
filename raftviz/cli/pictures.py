"""The commands that save images and pages: ``raftviz screenshot`` and ``raftviz export``."""

from pathlib import Path
from typing import TYPE_CHECKING, Any

import attrs
import click

from raftviz.cli.open_window import need_libraries
from raftviz.cli.option_types import FILE, IntRange, TimeRange
from raftviz.cli.output import check_output_file, exit_on, exit_with_error, writing
from raftviz.cli.report import open_logs, pattern_option
from raftviz.files.document_kind import LESSONS, DocumentKind, kind_of_file, several_files_fault
from raftviz.files.scenario_files import UnreadableError
from raftviz.progress_bar import run_with_progress
from raftviz.raft.addresses import use_names
from raftviz.scenario.typed_text import keyword, whole_number
from raftviz.sim.units import ms
from raftviz.ui.common.layout_names import LAYOUTS
from raftviz.ui.common.theme import LIGHT, THEMES

if TYPE_CHECKING:
    from raftviz.lessons.shared_run import SharedRun
    from raftviz.session.session import Session

# Import Qt only when one of these commands runs, because the import is slow.
# ruff: noqa: PLC0415

_SCENARIO_HELP = (
    "The scenario, session or recording to show: the name of its file, or the name of a scenario that "
    "comes with raftviz."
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
            self.fail(f"expected a size such as 1600x1000, not “{value}”", param, ctx)
        if not (640 <= width <= 8000 and 480 <= height <= 8000):
            self.fail("the size must be between 640x480 and 8000x8000", param, ctx)
        return width, height


@click.command()
@click.argument("out", type=FILE)
@click.option("--session", "scenario", help=_SCENARIO_HELP)
@click.option("--lesson", help="The lesson to show: its name or the name of its file.")
@click.option("--step", type=IntRange(1), default=1, help="The number of the lesson step to show.")
@click.option("--at", "at_ms", type=_TIME_MS, help="The simulated time to show, in milliseconds.")
@click.option(
    "--theme",
    type=click.Choice(sorted(THEMES)),
    help="The colors of the window. The default is light.",
)
@click.option("--size", type=_Size(), default="1600x1000", help="The size of the window in pixels.")
@click.option(
    "--layout",
    type=click.Choice(LAYOUTS),
    help="The layout of the window, which determines which panels are visible.",
)
def screenshot(
    out: Path,
    scenario: str | None,
    lesson: str | None,
    step: int,
    at_ms: float | None,
    theme: str | None,
    size: tuple[int, int],
    layout: str | None,
) -> None:
    """Save a screenshot of the window as a .png file.

    OUT is the new file. This command works without a display.
    """
    if scenario is not None and lesson is not None:
        raise click.UsageError("Use either --session or --lesson, not both.")
    check_output_file(out, scenario or lesson or "")
    need_libraries()
    from raftviz.ui.screenshot import ScreenshotOptions, render_screenshot

    still = ScreenshotOptions(scenario, lesson, step, at_ms, THEMES.get(theme or ""), size, layout)
    with exit_on(UnreadableError, OSError):
        render_screenshot(still, out)


@click.command("export")
@click.argument("run", nargs=-1, required=True)
@click.argument("out", type=FILE)
@click.option(
    "--from",
    "from_ms",
    type=_TIME_MS,
    help="The simulated time at which to start, in milliseconds.",
)
@click.option(
    "--to",
    "to_ms",
    type=_TIME_MS,
    help="The simulated time at which to end, in milliseconds. The default is the end of the run.",
)
@click.option("--title", help="The title of the page. The default is the title of the run.")
@click.option(
    "--step", type=IntRange(1), help="RUN is a lesson: save the step with this number as a page."
)
@pattern_option
@click.option("--size", type=_Size(), default="800x500", help="The size of an animation in pixels.")
@click.option(
    "--theme",
    type=click.Choice(sorted(THEMES)),
    default=LIGHT.name,
    help="The colors of an animation. A page is light or dark, as the reader's system is.",
)
def export(
    run: tuple[str, ...],
    out: Path,
    from_ms: float | None,
    to_ms: float | None,
    title: str | None,
    step: int | None,
    pattern: Path | None,
    size: tuple[int, int],
    theme: str,
) -> None:
    """Save a run as a page that plays in every browser, or as an animation.

    RUN is the file of a scenario, a session or a recording, or the name of a scenario that comes with
    raftviz. It can also be the logs of a real cluster: one file for each server.

    OUT is the new file: a page (.html) or an animation (.gif). Without --from and --to, a page contains the
    whole session, so that raftviz can open and continue it.
    """
    is_page = out.suffix.lower() in (".html", ".htm")
    if not is_page and out.suffix.lower() != ".gif":
        exit_with_error(f"the name of the new file must end in .html or .gif, not “{out.name}”")
    if not is_page and (title or step):
        exit_with_error("--title and --step are for pages, whose names end in .html")
    if step and (from_ms, to_ms, len(run)) != (None, None, 1):
        exit_with_error("--step needs one lesson, and cannot be used with --from or --to")
    for name in run:
        check_output_file(out, name)
    need_libraries()
    from raftviz.lessons.shared_run import ShareError
    from raftviz.ui.qapplication import application
    from raftviz.ui.share.model import AnimationError

    application(screen=False)
    with exit_on(UnreadableError, AnimationError, ShareError), writing(out):
        if is_page:
            _save_page(
                _step(run[0], step) if step else _run(_open(run, pattern), from_ms, to_ms),
                title,
                out,
            )
            length = ""
        else:
            length = _save_animation(_open(run, pattern), from_ms, to_ms, out, theme, size)
    click.echo(f"Saved {out}: {length}{out.stat().st_size:,} bytes.")


def _open(names: tuple[str, ...], pattern: Path | None) -> "Session":
    from raftviz.files.startup_document import open_session

    kind = kind_of_file(names[0])
    if kind in LESSONS and not pattern:
        raise UnreadableError(f"{names[0]} is {kind.about}; choose a step of a lesson with --step")
    if pattern or len(names) > 1 or kind is DocumentKind.LOG:
        if fault := several_files_fault(names):
            raise UnreadableError(fault)
        session = open_logs(names, pattern, has_events=True).session
    else:
        session = open_session(names[0])
    use_names(session.server_names)
    return session


def _run(session: "Session", from_ms: float | None, to_ms: float | None) -> "SharedRun":
    from raftviz.lessons.shared_run import shared_session, sides_of

    if not session.end_of(session.branch):
        session.simulate_until(ms(_FIRST_MS))
    times = (None if time_ms is None else ms(time_ms) for time_ms in (from_ms, to_ms))
    return shared_session(sides_of(session), session.title, *times)


def _step(name: str, step: int) -> "SharedRun":
    from raftviz.lessons.catalog import (
        LessonNotFoundError,
        errors_of,
        find_lesson,
        read_with_pictures,
    )
    from raftviz.lessons.shared_run import shared_step

    with exit_on(LessonNotFoundError):
        path = find_lesson(name)
        lesson = read_with_pictures(path)
        if step > len(lesson.steps):
            exit_with_error(
                f"{name} has no step {step}; choose a step from 1 to {len(lesson.steps)}"
            )
        with errors_of(path):
            return shared_step(lesson, step - 1)


def _save_page(shared: "SharedRun", title: str | None, out: Path) -> None:
    from raftviz.ui.share.page import PageExport

    shared = attrs.evolve(shared, title=title or shared.title or out.stem)
    page = PageExport(shared.title, [shared], out)
    run_with_progress("Writing", page)


def _save_animation(
    session: "Session",
    from_ms: float | None,
    to_ms: float | None,
    out: Path,
    theme: str,
    size: tuple[int, int],
) -> str:
    from raftviz.ui.screenshot import go_to
    from raftviz.ui.share.animation import AnimationExport
    from raftviz.ui.share.model import animation_times, duration_ms

    go_to(session, to_ms)
    times = animation_times(session, from_ms or 0, session.time_us / 1_000)
    run_with_progress("Writing", AnimationExport(session, times, out, THEMES[theme], size))
    return f"{duration_ms(times) / 1_000:.1f} seconds, "
