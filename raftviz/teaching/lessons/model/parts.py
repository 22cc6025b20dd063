"""The parts of a long lesson, between which a student can stop. Each is a range of step indexes."""

from collections.abc import Iterable, Sequence
from itertools import pairwise

from raftviz.system.word_lists import listed


def parts_from(firsts: Iterable[int], steps: int) -> list[range]:
    """Return the parts of a lesson with this many steps, of which the ``firsts`` have a ``{part}``."""
    return [range(first, end) for first, end in pairwise((0, *firsts, steps))]


def part_number(parts: Sequence[range], step: int) -> int:
    """Return the number of the part with a step, from 1."""
    return sum(part.start <= step for part in parts)


def part_with(parts: Sequence[range], step: int) -> range:
    """Return the part with a step."""
    return parts[part_number(parts, step) - 1]


def steps_text(parts: Sequence[range], steps: Sequence[int]) -> str:
    """Name steps by the numbers that students see, such as “steps 2 and 3” or “step 1 of part 2”."""
    texts = []
    for number, part in enumerate(parts, 1):
        if own := [str(step - part.start + 1) for step in steps if step in part]:
            text = f"{'steps' if len(own) > 1 else 'step'} {listed(own)}"
            texts.append(f"{text} of part {number}" if len(parts) > 1 else text)
    return ", and ".join(texts)


def part_label(parts: Sequence[range], step: int) -> str:
    """Return a text such as “Part 1 of 2”. It's empty if the lesson has one part."""
    return f"Part {part_number(parts, step)} of {len(parts)}" if len(parts) > 1 else ""
