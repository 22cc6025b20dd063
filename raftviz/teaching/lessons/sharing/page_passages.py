"""What a web page needs to know about a solved passage, so that it folds its texts as the window does.

Shared pages and homework pages both use it. ``ui/teaching/export/web/passages.js`` draws their folded lines and
verdicts.
"""

from collections.abc import Iterable

from raftviz.core.session.undo import Cursor
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.pointer_marks import POINTER
from raftviz.teaching.lessons.model.blocks import (
    Block,
    PlayedAction,
    ProofLine,
    Prose,
    SliderTask,
    Task,
)
from raftviz.teaching.lessons.model.lesson import LessonStep
from raftviz.teaching.lessons.model.paper_text import on_paper
from raftviz.teaching.lessons.model.passages import folded_line, has_only_words
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.passage_texts import continues_result, texts_up_to, work_of
from raftviz.teaching.lessons.running.solution_walk import StepPart


def check_case(part: StepPart) -> None:
    """Raise ScriptError if a part has a case that no accusation solves."""
    if (case := part.start.state.current.case) and case.solution is None:
        message = (
            "to go on a web page, a case must have exactly one illegal move; run “raftviz lessons check” for "
            "details"
        )
        raise ScriptError(message, case.line, 1)


def played_blocks(part: StepPart) -> list[Block]:
    """Return the tasks or the ``{play}`` that a page plays at the end of a part. It cannot move sliders."""
    step = part.start.state.current
    blocks = () if part.is_last else map(step.block_at, work_of(step, step.passage))
    return [
        block
        for block in blocks
        if isinstance(block, Task | PlayedAction) and not isinstance(block, SliderTask)
    ]


def narrated_blocks(part: StepPart) -> list[Block]:
    """Return the blocks that fold when the reader answers or plays."""
    played = played_blocks(part)
    others = (block for block in part.blocks if block not in played)
    return [block for block in others if not isinstance(block, Question | ProofLine)]


def line_of(texts: Iterable[str]) -> str:
    """Return the line to which texts in Markdown fold. Without texts, it is empty."""
    paragraphs = [Prose(0, text) for text in texts if text]
    return folded_line(paragraphs) if paragraphs else ""


def is_lasting(texts: Iterable[str]) -> bool:
    """Return whether texts can stay whole beside any picture. A page cannot test pointers and facts."""
    return all(has_only_words(Prose(0, text)) and not POINTER.search(text) for text in texts)


def work_sentence(block: Block) -> str:
    """Return the sentence of a task or a ``{play}``. A task needs one even if all its words are for the window."""
    return on_paper(block) or (block.sentence if isinstance(block, Task) else "")


def proof_texts(step: LessonStep) -> tuple[str, ...]:
    """Return the lines that a step adds to the proof. They never fold."""
    return tuple(map(on_paper, step.all(ProofLine)))


def result_position(part: StepPart) -> Cursor:
    """Return the moment of a part's result, which precedes the actions of the next passage."""
    if part.answer or part.is_last:
        return part.result
    following = part.start.state.current.passage + 1
    texts = texts_up_to(part.end.moment.history, part.end.state.current, following)
    return [text.moment for text in texts if text.is_result][-1]


def only_closes(part: StepPart) -> bool:
    """Return whether a part only adds closing words to the result before it."""
    step = part.start.state.current
    return step.passage > 0 and continues_result(step, step.passage)
