"""Decide which positions of sliders meet a goal, and store positions as one number."""

from functools import lru_cache

from raftviz.system.input_errors import ScriptError
from raftviz.tools.experiments.stories import Positions, SliderStory
from raftviz.tools.experiments.sweep import run_story

NO_SOLUTION = (
    "no prepared position meets the goal; write a line “prepare” with the first values of the sliders, "
    "and another one with a solution"
)


@lru_cache(maxsize=256)
def meets_goal(story: SliderStory, positions: Positions) -> bool:
    """Return whether the run with these positions meets the story's goal."""
    return run_story(story, positions).meets_goal


def solution_of(story: SliderStory, line: int) -> Positions:
    """Return the first prepared positions that meet the goal. Raises ScriptError for this line."""
    for positions in story.prepared:
        if meets_goal(story, positions):
            return positions
    raise ScriptError(NO_SOLUTION, line, 1)


def positions_number(story: SliderStory, positions: Positions) -> int:
    """Return the number with which progress and handed-in files store positions."""
    number = 0
    for slider, position in zip(story.sliders, positions, strict=True):
        number = number * len(slider.values) + position
    return number


def numbered_positions(story: SliderStory, number: int) -> Positions:
    """Return the positions for a result of ``positions_number``."""
    positions: Positions = ()
    for slider in reversed(story.sliders):
        number, position = divmod(number, len(slider.values))
        positions = position, *positions
    return positions
