"""Choose the questions that handouts and exports show for an assignment's rounds and personal tests."""

import attrs

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.final_test.links import numbers_of_link
from raftviz.teaching.lessons.final_test.numbers import name_of_test
from raftviz.teaching.lessons.slides.class_plan import Slide


def with_example_test(slide: Slide) -> Slide:
    """If each student gets other questions for a slide, return a slide with an example. Raises ScriptError."""
    if not slide.activity.startswith("test:"):
        return slide
    try:
        number = numbers_of_link(slide.activity)[0]
    except ValueError as error:
        raise ScriptError(str(error), slide.line, 1) from error
    title = f"{slide.title} (example)"
    return attrs.evolve(slide, title=title, lesson=name_of_test(number), activity="")
