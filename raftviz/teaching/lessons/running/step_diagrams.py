"""Decide where a step shows a diagram in place of the stage."""

from collections.abc import Iterator

from raftviz.core.session.session import Session
from raftviz.core.session.staged_diagram import StagedDiagram
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Branch, Moment
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.blocks import Block, DiagramRequest, PlayedAction, Task
from raftviz.teaching.lessons.model.pointing import PointQuestion
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.passage_texts import continues_result, narration_of, work_of
from raftviz.teaching.lessons.running.step_progress import StepProgress, shared_events


def needs_stage(block: Block | None) -> bool:
    """Return whether students act or answer on the stage while the lesson waits at a block."""
    if isinstance(block, Task | PointQuestion):
        return True
    return isinstance(block, Question) and block.kind in ("point", "decide")


def request_at(progress: StepProgress, seen: int) -> DiagramRequest | None:
    """Return the diagram that a step asks for after this number of blocks."""
    step = progress.step
    requests = [request for at, request in step.diagrams.items() if at < seen]
    if not requests or requests[-1].is_off or any(map(needs_stage, step.blocks[seen : seen + 1])):
        return None
    return requests[-1]


def seen_with_result(progress: StepProgress, passage: int) -> int:
    """Return the number of blocks that choose the picture for the result of a passage."""
    step = progress.step
    if continues_result(progress, passage + 1):
        return len(step.blocks)
    work = work_of(progress, passage + 1)
    plays_next = bool(work) and isinstance(step.blocks[work[0]], PlayedAction)
    if plays_next and not narration_of(progress, passage + 1):
        return work[0]  # The student has read the result while this action was waiting.
    return step.passages[passage][-1]


def step_diagram(session: Session, progress: StepProgress, seen: int) -> StagedDiagram | None:
    """Return the diagram that a step shows after this number of blocks."""
    request = request_at(progress, seen)
    start = start_of(request, session, progress) if request else None
    return staged(request, start, session.branch) if request and start else None


def start_of(request: DiagramRequest, session: Session, progress: StepProgress) -> Cursor | None:
    """Return where the diagram of a step begins, or None if this run has not set its bookmark."""
    if request.bookmark is None:
        return progress.start
    mark = session.named_positions.get(request.bookmark)
    return Cursor(mark.branch, mark.count, mark.time_us) if mark else None


def staged(request: DiagramRequest, start: Cursor, branch: Branch) -> StagedDiagram:
    """Return the diagram for a branch. If the branch forks before ``start``, the diagram begins at the fork."""
    first = shared_events(start, branch)
    return StagedDiagram(
        first, request.servers, request.followed, chain=request.chain, has_combs=request.has_combs
    )


def diagram_errors(
    request: DiagramRequest, start: Cursor | None, ends: list[Moment]
) -> Iterator[ScriptError]:
    """Yield an error if the run lacks the bookmark or the entry of a diagram that is shown at these moments."""
    if start and request.bookmark:
        ends = [end for end in ends if shared_events(start, end.branch) == start.count <= end.count]
    if start is None or not ends:
        message = (
            f"the bookmark “{request.bookmark}” doesn't come before this diagram; choose an earlier one on the "
            "same branch"
        )
        yield ScriptError(message, request.line, 1)
    elif request.followed and not any(
        staged(request, start, end.branch).entry_until(end) for end in ends
    ):
        server, index = request.followed
        message = f"unknown entry “S{server} {index}” in “follow”: S{server} has no entry at index {index} during this diagram"
        yield ScriptError(message, request.line, 1)
