"""Find the paragraphs of a step that a student's actions may have made false.

raftviz cannot know what a sentence claims, and a paragraph can also contain what the task needs. So such a
paragraph stays, below a caption that says which cluster it describes.

An earlier paragraph gets a caption if it names servers, terms, entries, durations or “this
cluster”. A paragraph after the task gets one if its servers or terms differ from the solution. On
the whiteboard, commands and indexes count, too.
"""

import re
from collections.abc import Callable, Sequence

from raftviz.teaching.lessons.blocks import Prose
from raftviz.teaching.lessons.running.explanations import COMMAND, INDEX, SERVER, TERM
from raftviz.teaching.lessons.running.step_progress import StepProgress

EARLIER = "Before you acted"
OTHER_WAY = "In the lesson's solution"

_SETUP = re.compile(
    r"\b\d+ ?(?:ms|seconds)\b|\b(?:this cluster|the cluster (?:has|is))\b", re.IGNORECASE
)
"""A duration or a statement about the whole cluster, which an action can change, too."""


def describes_position(text: str) -> bool:
    """Return whether an author's text names a server, term, index or command."""
    return any(pattern.search(text) for pattern in (SERVER, TERM, INDEX, COMMAND))


def prose_captions(
    step: StepProgress, actions: Sequence[int], fits_result: Callable[[str], bool]
) -> dict[int, str]:
    """Return captions by the indexes of blocks. ``actions`` are the numbers of the student's events."""
    if not actions:
        return {}
    captions, appeared = {}, 0
    for at, block in enumerate(step.step.blocks[: step.block_index]):
        if at in step.done_tasks:
            appeared = max(appeared, step.done_tasks[at].count)
        elif at in step.answers:
            appeared = max(appeared, step.answers[at].count)
        elif isinstance(block, Prose) and max(actions) >= appeared:
            if describes_position(block.text) or _SETUP.search(block.text):
                captions[at] = EARLIER
        elif isinstance(block, Prose) and not fits_result(block.text):
            captions[at] = OTHER_WAY
    return captions
