"""Show a case on a slide: its harm, each move, the vote, the illegal move, and what follows the answer."""

from collections.abc import Iterable, Iterator

import attrs

from raftviz.core.session.undo import Cursor
from raftviz.teaching.lessons.model.blocks import Bugfix, Prose
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.running.step_progress import StepProgress
from raftviz.teaching.slides.prepared_slide import Stop


def with_case_stops(groups: Iterable[list[Stop]]) -> Iterator[list[Stop]]:
    """Replace the two stops of each case, which are its question and its answer."""
    for group in groups:
        stop = group[-1]
        assert stop.state is not None
        step = stop.state.current
        if step.case is None:
            yield group
        else:
            stops = _stops_of_question if step.question else _stops_of_answer
            yield [*group[:-1], *stops(stop, step, step.case)]


def _stops_of_question(stop: Stop, step: StepProgress, case: CaseQuestion) -> Iterator[Stop]:
    yield attrs.evolve(stop, name="harm")
    for number in range(1, len(case.moves) + 1):
        shown = attrs.evolve(step, slide_stop=number)
        yield _changed(stop, shown, f"move {number}", step.position_after(number - 1))
    vote = attrs.evolve(step, slide_stop=len(case.moves) + 1)
    yield _changed(stop, vote, "question", stop.cursor)


def _stops_of_answer(stop: Stop, step: StepProgress, case: CaseQuestion) -> Iterator[Stop]:
    step, at, blocks = attrs.evolve(step, slide_stop=0), max(step.answers), step.step.blocks
    cursor = step.position_after(case.solution.move) if case.solution else stop.cursor
    if any(isinstance(block, Prose | Bugfix) for block in blocks[at + 1 :]):
        shortened = attrs.evolve(step.step, blocks=blocks[: at + 1])
        yield _changed(stop, attrs.evolve(step, step=shortened, block_index=at), "answer", cursor)
        yield _changed(stop, step, "done", cursor)
    else:
        yield _changed(stop, step, "answer", cursor)


def _changed(stop: Stop, step: StepProgress, name: str, cursor: Cursor) -> Stop:
    assert stop.state is not None
    return Stop(cursor, stop.state.with_current(step), name=name)
