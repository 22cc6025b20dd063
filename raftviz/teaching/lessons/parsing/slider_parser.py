"""Read the directive ``{sliders}``. It contains a study or names a ready one, but never a file."""

from collections.abc import Sequence

from raftviz.core.scenario.typed_text import keyword
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.blocks import Block, SliderBlock, SliderTask
from raftviz.teaching.lessons.model.lesson import uses_cluster
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.tools.experiments import studies

MOST_PREPARED = 8
"""The maximum number of prepared positions. Each needs a run, and a picture in each export."""


def read_sliders(directive: Directive) -> studies.SliderStudy:
    """Return the study of a directive. Raises ScriptError."""
    study = _study(directive)
    if not study.sliders:
        raise directive.error("“{sliders}” needs a line such as “slider pipeline 1..8”")
    if study.goal and not directive.rest:
        raise directive.error("after “{sliders}”, add a sentence that tells the student the goal")
    if len(study.prepared) > MOST_PREPARED:
        raise directive.error(f"“{{sliders}}” can have at most {MOST_PREPARED} “prepare” lines")
    return study


def _study(directive: Directive) -> studies.SliderStudy:
    lines = dict(enumerate(directive.lines, directive.line_at(0)))
    words = [keyword(line).partition("#")[0].replace(":", " ").split() for line in directive.lines]
    for at, line in enumerate(words):
        if line[:1] == ["story"]:
            name, known = " ".join(line[1:]), studies.shipped_studies()
            if name not in known:
                raise directive.error(f"unknown story “{name}”; choose from {', '.join(known)}", at)
            del lines[directive.line_at(at)]
            return studies.with_lines(studies.shipped_study(name), lines.items())
    first_words = {line[0] for line in words if line}
    if "cluster" not in first_words:
        raise directive.error(
            "“{sliders}” needs either a line such as “story pipelining” or a scenario with a “cluster” line"
        )
    # The empty lines give each statement its line number in the lesson's file.
    head = "" if "raft" in first_words else "raft 1"
    return studies.read_study(head + "\n" * directive.line + directive.text, is_for_class=True)


def check_after_sliders(blocks: Sequence[Block]) -> None:
    """Raise ScriptError if a block of a step needs the stage while a timeline covers it."""
    line = 0
    for block in blocks:
        if line and (uses_cluster(block) or isinstance(block, SliderBlock | SliderTask)):
            message = f"the sliders on line {line} replace the picture for the rest of the step; start a new step here"
            raise ScriptError(message, block.line, 1)
        if isinstance(block, SliderBlock):
            line = block.line
