"""The texts of a lesson for handouts, slides and pages. Only the author's marks change them."""

from raftviz.teaching.lessons.model.blocks import Block, PlayedAction, Prose, Task
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.questions import Question


def on_paper(block: Block) -> str:
    """Return a paragraph, a task, a question or the sentence of a ``{play}``. Other blocks have no text."""
    if block.paper_text is not None:
        return block.paper_text
    match block:
        case Prose():
            return block.text
        case Task() | PlayedAction():
            return block.sentence
        case Question() | Fix():
            return block.question
    return ""


def slide_question(question: Question) -> str:
    """Return the text of a question for a slide, with its pointers and escapes."""
    linked = question.linked_text if question.paper_text is None else ""
    return linked or on_paper(question)
