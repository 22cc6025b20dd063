"""Choose the questions that handouts and exports show for an assignment's rounds and personal tests."""

import attrs

from raftviz.teaching.lessons.final_test.links import is_test_link, read_link
from raftviz.teaching.lessons.library.source import final_test_source
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.embedded_files import file_directives


def with_example_test(slide: Slide) -> Slide:
    """If each student gets other questions for a slide, return a slide with an example. Raises ScriptError."""
    if not is_test_link(slide.activity):
        return slide
    source = final_test_source(read_link(slide.activity, slide.line).numbers[0])
    files = file_directives(source.name, source.generate(), {})
    title = f"{slide.title} (example)"
    return attrs.evolve(
        slide, title=title, lesson=source.name, directives=files, activity="", pool=None
    )
