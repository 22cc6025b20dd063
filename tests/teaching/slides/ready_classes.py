"""The three classes and the short talk that come with raftviz. Tests find their slides by title, so that slides can move."""

from functools import cache
from pathlib import Path

from raftviz.teaching.slides.class_plan import Slide, read_plan

CLASSES = ("class-of-45-minutes", "second-class", "third-class")

SHORT_TALK = "raft-in-ten-minutes"

_FOLDER = Path(__file__).parents[3] / "lessons" / "classes"


@cache
def slides_of(*plans: str) -> list[Slide]:
    files = (_FOLDER / f"{plan}.plan.md" for plan in plans)
    return [slide for file in files for slide in read_plan(file.read_bytes()).slides]


def place_of(title: str) -> tuple[str, int]:
    """Return the name of the class that has a slide, and the slide's index."""
    (place,) = (
        (plan, at)
        for plan in CLASSES
        for at, slide in enumerate(slides_of(plan))
        if slide.title == title
    )
    return place


def titled(title: str) -> Slide:
    plan, at = place_of(title)
    return slides_of(plan)[at]
