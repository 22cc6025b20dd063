"""Decide which positions of sliders meet a goal, and store positions as one number."""

from functools import lru_cache

from raftviz.system.input_errors import ScriptError
from raftviz.tools.experiments.studies import Positions, SliderStudy
from raftviz.tools.experiments.sweep import run_study

NO_SOLUTION = (
    "none of the prepared positions meets the goal; add one “prepare” line with the sliders' starting values "
    "and another with a solution"
)


@lru_cache(maxsize=256)
def meets_goal(study: SliderStudy, positions: Positions) -> bool:
    """Return whether the run with these positions meets the study's goal."""
    return run_study(study, positions).meets_goal


def solution_of(study: SliderStudy, line: int) -> Positions:
    """Return the first prepared positions that meet the goal. Raises ScriptError for this line."""
    for positions in study.prepared:
        if meets_goal(study, positions):
            return positions
    raise ScriptError(NO_SOLUTION, line, 1)


def positions_number(study: SliderStudy, positions: Positions) -> int:
    """Return the number with which progress and handed-in files store positions."""
    number = 0
    for slider, position in zip(study.sliders, positions, strict=True):
        number = number * len(slider.values) + position
    return number


def numbered_positions(study: SliderStudy, number: int) -> Positions:
    """Return the positions for a result of ``positions_number``."""
    positions: Positions = ()
    for slider in reversed(study.sliders):
        number, position = divmod(number, len(slider.values))
        positions = position, *positions
    return positions
