"""Open the run that a command takes: a scenario, session, recording, page, lesson, class plan or logs."""

import os
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

import attrs
import click

from raftviz.cli.option_types import IntRange
from raftviz.cli.output import print_warning
from raftviz.core.sim.details import USUAL_DETAILS, Details
from raftviz.extras_loader.logs import log_opening
from raftviz.files.document_kind import (
    LESSONS,
    DocumentKind,
    kind_of_file,
    several_files_fault,
)
from raftviz.files.scenario_files import (
    UnreadableError,
    path_exists,
    path_of,
    read_text,
    with_pipes_copied,
)
from raftviz.system.input_copy import InputName
from raftviz.system.progress_bar import run_with_progress

if TYPE_CHECKING:
    from raftviz.cli.lesson_runs import LessonRuns
    from raftviz.core.session.session import Session
    from raftviz.teaching.lessons.library.source import GeneratedLesson, LessonSource

# Each kind of file imports what it needs, so that a scenario starts without lessons and pages.
# ruff: noqa: PLC0415

step_option = click.option(
    "--step",
    type=IntRange(1),
    help="Use the lesson step or class plan slide that has this number.",
)


@attrs.frozen
class RunSource:
    """The files that contain a run. All methods raise UnreadableError.

    Only logs can have several ``names``, and a ``pattern``. ``step`` is the number of a step of a lesson, or of
    a slide of a class plan, from 1.
    """

    kind: DocumentKind
    names: tuple[InputName, ...]
    pattern: Path | None = None
    step: int | None = None
    generated: "GeneratedLesson | None" = None
    """The lesson, if it has no file."""
    level: Details = USUAL_DETAILS
    """The level of detail of the run's pictures and pages."""

    @classmethod
    def of(
        cls, names: Sequence[str], pattern: Path | None = None, step: int | None = None
    ) -> "RunSource":
        """Find the run that the user has named. Scenarios and lessons of raftviz can be named without a path."""
        inputs = with_pipes_copied(names)
        name = inputs[0]
        if pattern or len(names) > 1:
            if fault := several_files_fault(inputs):
                raise UnreadableError(fault)
        elif isinstance(name, str):
            is_folder = path_exists(name) and Path(name).is_dir()
            is_missing = not path_exists(name) and (step or not path_exists(str(path_of(name))))
            if is_folder or is_missing:
                from raftviz.cli.lesson_runs import check_scenario_name, lesson_named

                if lesson := lesson_named(name):
                    return cls.of_lesson(lesson, step)
                if is_missing:
                    check_scenario_name(name)
        kind = DocumentKind.LOG if pattern or len(names) > 1 else kind_of_file(name)
        if step and kind not in LESSONS:
            raise UnreadableError(
                f"{name} is {kind.about}, so it doesn't have steps. Leave out --step."
            )
        return cls(kind, (name, *inputs[1:]), pattern, step)

    @classmethod
    def of_lesson(cls, source: "LessonSource", step: int | None = None) -> "RunSource":
        """Return the run of a lesson or a class plan that ``catalog.find_lesson`` has found."""
        if isinstance(source, Path):
            return cls(kind_of_file(source), (str(source),), step=step)
        return cls(DocumentKind.LESSON, (source.name,), step=step, generated=source)

    @property
    def name(self) -> str:
        """The name of the first file."""
        return str(self.names[0])

    @property
    def file(self) -> str:
        """The name under which the first file can be read. For a pipe, it is the name of a copy."""
        return os.fspath(self.names[0])

    @property
    def files(self) -> list[Path]:
        """All files that raftviz reads for this run."""
        if self.generated:
            return []
        found = [*(path_of(os.fspath(name)) for name in self.names), *filter(None, [self.pattern])]
        return found + (self.lesson.needed_files() if self.kind in LESSONS else [])

    @property
    def lesson(self) -> "LessonRuns":
        """The steps or slides, if the file is a lesson or a class plan."""
        from raftviz.cli.lesson_runs import LessonRuns

        return LessonRuns(self.kind, self.name, self.file, self.step, self.generated, self.level)

    def scenario_text(self) -> str | None:
        """Return the scenario or session that simulates the run, or None if the run has no such text."""
        if self.kind is DocumentKind.PAGE:
            from raftviz.files.page_file import PageOpening

            text, shown = PageOpening(self.file).read_runs()[0]
            return None if shown else text
        has_text = self.kind not in (DocumentKind.RECORDING, DocumentKind.LOG, *LESSONS)
        return read_text(self.file) if has_text else None

    def session(self, warn: Callable[[str], object] = print_warning) -> "Session":
        """Return the run. A lesson does its own tasks, until the end of the chosen step or of its last step.

        ``warn`` receives sentences about logs or recordings that were skipped or are incomplete.
        """
        session = self._opened(warn)
        if session.notice:
            warn(session.notice)
        session.spoilers.level = self.level
        return session

    def _opened(self, warn: Callable[[str], object]) -> "Session":
        if self.kind is DocumentKind.LOG:
            opening = log_opening(self.names, self.pattern, has_events=True)
            run_with_progress("Reading", opening)
            for note in opening.notes:
                warn(str(note))
            return opening.session
        if self.kind in LESSONS:
            return self.lesson.session()
        from raftviz.files.startup_document import open_session

        return open_session(self.file)
