"""Prepares slides with all their stops."""

from pathlib import Path

from raftviz.teaching.slides.class_plan import Slide, read_plan
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.prepared_slide import PreparedSlide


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


def slide_run(*settings: str, scenario: str = "leader-crashes") -> PreparedSlide:
    lines = "\n".join(("```{moment}", f"scenario: {scenario}", *settings, "```"))
    return prepared(read_plan(f"---\ntitle: A\n---\n- 1 min: B\n{lines}".encode()).slides[0])
