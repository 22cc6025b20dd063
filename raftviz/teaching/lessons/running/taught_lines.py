"""The lines of Figure 2 that a lesson shows after an answer: those that just ran and have been taught."""

from collections.abc import Iterator, Set
from math import inf

import attrs

from raftviz.core.explain.trace.hidden_lines import shown_lines
from raftviz.core.explain.trace.line import Mark, TraceLine
from raftviz.core.explain.trace.step_trace import DEFINED_BY, StepTrace, step_trace
from raftviz.core.reference.rule_links import rule_at
from raftviz.core.reference.rulebook import CHAPTER_OF, RULES, FigureBox
from raftviz.core.sim.decisions.decision import COMMIT, DELETE, SAVE
from raftviz.core.sim.needs import Need, spaced
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.parts import part_with
from raftviz.teaching.lessons.model.passages import is_work
from raftviz.teaching.lessons.parsing.outline import lesson_numbers
from raftviz.teaching.lessons.running.open_questions import open_questions
from raftviz.teaching.lessons.running.passage_texts import is_same_moment
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer

_MOST_LINES = 3

_RULES_OF_DECISIONS = {
    COMMIT: ("commit", "own-term-only", "follower-commits"),
    DELETE: ("replace-entries",),
    SAVE: ("persist-first",),
}
"""The lines that can make a decision which isn't always the main reason of its event."""


@attrs.frozen
class AnswerLines:
    """Some of the lines that a server has just run, in order."""

    server: int
    lines: tuple[TraceLine, ...]
    deciding: TraceLine


def lines_after_answer(run: LessonRun) -> AnswerLines | None:
    """Return the lines behind the answer that the column explains. Without the deciding one, show none."""
    if _could_spoil(run) or (at := _explained_block(run)) is None:
        return None
    moment, answer = run.session.moment, run.current.answers[at]
    taught, later = _taught_rules(run), _later_rules(run)
    for trace in _traces(run, at, answer):
        deciding = (
            _line_of_decision(trace, run, answer) if answer.decision else _subject_line(trace, run)
        )
        # With a bug, the table's words aren't what the server did.
        if not deciding or deciding.rule not in taught or moment.network.variants_of(trace.server):
            continue
        # The student has just made this decision, so its values are no secret.
        own = deciding if answer.decision else None
        group = next(group for group in trace.groups if deciding in group)
        known = (line for line in group if line.rule in taught)
        lines = [line for line in known if line is own or any(shown_lines([line], moment.secrecy))]
        if deciding in lines:
            chosen = _nearest(lines, deciding)
            for line in chosen:
                _omit_untaught_values(line, later)
            return AnswerLines(trace.server, chosen, deciding)
    return None


def _could_spoil(run: LessonRun) -> bool:
    """Return whether a question or a ``{fix}`` is still to come, or the student has to find a bug."""
    lesson = run.lesson
    rest = lesson.steps[run.number : part_with(lesson.parts, run.number).stop]
    is_puzzle = lesson.is_test or lesson.hides_bug
    return is_puzzle or any(step.fix for step in rest) or bool(open_questions(run.current))


def _explained_block(run: LessonRun) -> int | None:
    """Return the index of the question whose outcome the picture shows, if a run has answered it."""
    for text in run.folding.unfolded:
        answer = run.current.answers.get(text.blocks[0])
        is_shown = answer and answer.has_verdict and is_same_moment(text.moment, run.session.cursor)
        if answer and is_shown and answer.correct.events and not answer.question.is_marked:
            return text.blocks[0]
    return None


def _traces(run: LessonRun, at: int, answer: Answer) -> Iterator[StepTrace]:
    """Yield the traces of the servers that a question is about, without what its step has hidden for it."""
    shown = run.session.moment
    moment = attrs.evolve(shown, secrecy=shown.secrecy.after_last_answer)
    if (trace := step_trace(moment, moment.count - 1, None)) is None:
        return
    own = answer.decision.server.id if answer.decision else answer.question.own_server
    needs = run.current.step.block_needs[at]
    named = [server for server in trace.servers if Need("name", spaced(f"S{server}")) in needs]
    for server in [own] if own else named or [trace.server]:
        if (found := step_trace(moment, moment.count - 1, None, server)) and found.server == server:
            yield found


def _line_of_decision(trace: StepTrace, run: LessonRun, answer: Answer) -> TraceLine | None:
    """Return the line that decided. A granted vote has passed several checks, of which the lesson's own counts."""
    if rules := answer.decision and _RULES_OF_DECISIONS.get(answer.decision.name):
        lines = (trace.deciding, *reversed(trace.lines))
        return next((line for line in lines if line and line.rule in rules), None)
    linked = _linked_rules(run)
    if trace.deciding is None or trace.deciding.rule != "grant-vote" or "grant-vote" in linked:
        return trace.deciding
    passed = (line for line in reversed(trace.lines) if line.mark is Mark.PASSED)
    return next((line for line in passed if line.rule in linked), trace.deciding)


def _subject_line(trace: StepTrace, run: LessonRun) -> TraceLine | None:
    """Return the line that a prediction is about. The rule that its step links beats the event's main reason."""
    linked = _linked_rules(run, run.current.step.line)
    named = [line for line in trace.lines if line.rule in linked and line.mark is not Mark.IDLE]
    return named[-1] if named and trace.deciding not in named else trace.deciding


def _linked_rules(run: LessonRun, first_line: int = 0) -> set[str]:
    """Return the rules that the lesson first links between this line and the end of what the student has read."""
    end, links = _first_unread_line(run), run.lesson.links
    read = (
        target for (kind, target), at in links.items() if kind == "link" and first_line <= at < end
    )
    return {rule.id for rule in map(rule_at, read) if rule}


def _taught_rules(run: LessonRun) -> set[str]:
    """Return the lines of earlier lessons, and those that this one has listed or linked so far."""
    lesson, numbers = run.lesson, lesson_numbers()
    number = numbers.get(lesson.name, 0)
    # A line beyond the figure names a related lesson, which may not teach it.
    figure = (rule for rule in RULES.values() if CHAPTER_OF[rule.id].box is not FigureBox.BEYOND)
    taught = {rule.id for rule in figure if numbers.get(rule.lesson, inf) < number}
    taught.update(_linked_rules(run), *(step.rule_ids for step in lesson.steps[: run.number]))
    fixes = (step.fix for step in lesson.steps[run.number :] if step.fix)
    changes = (change for fix in fixes for option in fix.options for change in option.changes)
    return taught - {rule.id for change in changes if (rule := rule_at(f"variant:{change}"))}


def _later_rules(run: LessonRun) -> set[str]:
    numbers = lesson_numbers()
    number = numbers.get(run.lesson.name, inf)
    return {rule.id for rule in RULES.values() if numbers.get(rule.lesson, 0) > number}


def _first_unread_line(run: LessonRun) -> float:
    ahead = run.current.step.blocks[max(run.folding.blocks) + 1 :]
    unread = [block.line for block in ahead if isinstance(block, Prose) or is_work(block)]
    return min((*unread, *(step.line for step in run.lesson.steps[run.number + 1 :])), default=inf)


def _nearest(lines: list[TraceLine], deciding: TraceLine) -> tuple[TraceLine, ...]:
    """Return the deciding line, and the closest ones that check or change something."""
    others = [line for line in lines if line.mark is not Mark.IDLE and (line.check or line.sets)]
    others.sort(key=lambda line: abs(lines.index(line) - lines.index(deciding)))
    chosen = [*dict.fromkeys((deciding, *others))][:_MOST_LINES]
    return tuple(line for line in lines if line in chosen)


def _omit_untaught_values(line: TraceLine, later: Set[str]) -> None:
    """Leave out the fields of messages, and the variables that ``later`` lines define."""
    line.sets = {key: new for key, new in line.sets.items() if DEFINED_BY.get(key[0]) not in later}
    line.messages = [
        attrs.evolve(sent, fields=()) for sent in line.messages if not sent.is_received
    ]
