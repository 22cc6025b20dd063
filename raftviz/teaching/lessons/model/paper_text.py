"""The texts of a lesson for handouts, slides and pages. Only the author's marks change them."""

from collections.abc import Iterable

from raftviz.core.reference.rulebook import CHAPTER_OF, CHAPTERS, FigureBox, Rule
from raftviz.teaching.lessons.model.blocks import Block, PlayedAction, Prose, Task
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.lesson import LessonStep
from raftviz.teaching.lessons.model.questions import Question


def rules_heading(rule_ids: Iterable[str]) -> str:
    """Return the sentences above these lines of the table of rules."""
    if all(CHAPTER_OF[id_].box is FigureBox.BEYOND for id_ in rule_ids):
        return "These rules go beyond Figure 2. “You” means a server."
    return "From Figure 2, the Raft paper's summary of its rules. “You” means a server."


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


def rules_on_paper(step: LessonStep) -> tuple[Prose, ...]:
    """Return the lines of a step's ``{rules}`` as one text, or nothing. It follows the step's blocks."""
    lines: list[str] = []
    for chapter in CHAPTERS:
        if rules := [rule.for_beginners for rule in chapter.rules if rule.id in step.rule_ids]:
            lines += "", f"*{chapter.title}*", "", *map(rule_item, rules)
    return (Prose(step.line, "\n".join((rules_heading(step.rule_ids), *lines))),) if lines else ()


def rule_item(rule: Rule) -> str:
    """Return a line of Figure 2 as an item of a Markdown list."""
    title = f"Step {rule.number}: {rule.title}" if rule.number else rule.title
    head = f"- **{title}** ({rule.mark})." if rule.mark else f"- **{title}.**"
    return " ".join((head, *rule.paragraphs()))


def slide_question(question: Question) -> str:
    """Return the text of a question for a slide, with its pointers and escapes."""
    linked = question.linked_text if question.paper_text is None else ""
    return linked or on_paper(question)
