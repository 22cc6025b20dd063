"""The teacher's private note of a slide, which includes the notes in the slide's run."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path

import attrs

from raftviz.compat.scenario_notes import is_first_version
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.sim.history import BranchLabel
from raftviz.files.private_notes import without_notes
from raftviz.files.scenario_files import UnreadableError, read_text
from raftviz.system.input_errors import ScriptError
from raftviz.system.word_lists import listed
from raftviz.teaching.lessons.markup.markdown import as_markdown
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.slides.class_plan import RUNS, Slide
from raftviz.teaching.slides.prepared_slide import PreparedSlide
from raftviz.teaching.slides.slide_runs import own_scenario


def with_notes(text: str, described: Iterable[Bookmark | BranchLabel]) -> str:
    """Add the notes of bookmarks and branches to a slide's note, unless it already has them."""
    notes = (as_markdown(f"{item.name}: {item.note}") for item in described if item.note)
    return "\n\n".join(filter(None, (text, *(note for note in notes if note not in text))))


def note_of_slide(slide: Slide, prepared: PreparedSlide | None) -> str:
    """Return everything that only the teacher reads about a slide, in Markdown."""
    slide_run = prepared.slide_run if prepared else None
    return with_notes(slide.note, slide_run.noted if slide_run else ())


def without_run_notes(directives: Sequence[Directive]) -> tuple[Directive, ...]:
    """Return a slide's directives without the notes in its runs. Comments stay. Raises ScriptError."""
    return tuple(
        attrs.evolve(run, lines=_without_notes(run.lines, is_recording=run.name == "recording"))
        if run.name in RUNS
        else run
        for run in directives
    )


def _without_notes(lines: list[str], *, is_recording: bool) -> list[str]:
    return [*without_notes(lines, is_recording=is_recording, keeps_comments=True)]


def former_captions_notice(slides: Iterable[Slide], folder: Path) -> str:
    """Tell a teacher which slides have notes that earlier releases showed to the class, or return ""."""
    titles = [f"“{slide.title}”" for slide in slides if _has_former_captions(slide, folder)]
    if not titles:
        return ""
    return (
        f"Your class no longer sees the notes on the bookmarks and branches in {listed(titles)}. They're now "
        "part of your speaker notes. To show one again, edit the slide and type it as a step's caption."
    )


def _has_former_captions(slide: Slide, folder: Path) -> bool:
    texts = [directive.text for directive in slide.directives if directive.name == "session"]
    with suppress(ScriptError, UnreadableError):  # The slide shows the error.
        if path := own_scenario(slide.directives, folder):
            texts.append(read_text(str(path)))
        old_runs = (text.splitlines() for text in texts if is_first_version(text))
        return any(_without_notes(run, is_recording=False) != run for run in old_runs)
    return False
