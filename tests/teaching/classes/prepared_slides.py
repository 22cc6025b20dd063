"""Prepares slides with all their stops."""

from collections.abc import Sequence
from pathlib import Path

from raftviz.teaching.classes.class_plan import Slide, read_plan
from raftviz.teaching.classes.prepared_slide import PreparedSlide
from raftviz.teaching.classes.slides import preparing
from raftviz.teaching.classes.stop_choices import read_choices


def prepared(slide: Slide, *folders: Path) -> PreparedSlide:
    """Prepare a slide and all its stops."""
    steps = preparing(slide, None, folders)
    try:
        while True:
            next(steps)
    except StopIteration as end:
        result = end.value
    while result.has_stop(len(result.stops)):
        pass
    return result


def presses_to_summary(slides: Sequence[Slide]) -> int:
    """Count the presses up to the summary's last stop, in a plan that names all its stops."""
    end = next(at for at, slide in enumerate(slides, 1) if slide.title.startswith("Summary"))
    choices = [read_choices(slide.stops) for slide in slides[:end]]
    assert all(it.skips_to_ending for it in choices if it.shows_other_answer)
    return sum(max(1, len(it.sentences)) + it.skips_to_ending for it in choices) - 1


def moment(*settings: str, scenario: str = "leader-crashes") -> PreparedSlide:
    lines = "\n".join(("```{moment}", f"scenario: {scenario}", *settings, "```"))
    return prepared(read_plan(f"---\ntitle: A\n---\n- 1 min: B\n{lines}".encode()).slides[0])
