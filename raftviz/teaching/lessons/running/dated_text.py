"""Find the paragraphs of a step that a student's actions may have made false.

raftviz cannot know what a sentence claims, and a paragraph can also contain what the task needs. So such a
paragraph stays, below a caption that says which cluster it describes.
"""

from collections.abc import Callable, Sequence

from raftviz.teaching.lessons.blocks import Prose
from raftviz.teaching.lessons.running.step_progress import StepProgress

EARLIER = "Before you acted"
OTHER_WAY = "In the lesson's solution"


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
            captions[at] = EARLIER
        elif isinstance(block, Prose) and not fits_result(block.text):
            captions[at] = OTHER_WAY
    return captions
