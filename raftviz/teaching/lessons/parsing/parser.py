"""Parse a lesson file, which contains Markdown, settings and directives.

Each heading with a single ``#`` begins a step. A directive is a code block with a word in braces in its
first line. This example is a task with its condition:

    ```{until} Crash the leader.
    crashed(S1)
    ```
"""

import re
from collections.abc import Iterable, Iterator
from itertools import groupby, pairwise
from typing import Any

import attrs
from markdown_it.token import Token

from raftviz.core.scenario.syntax_tree import OpenBranch
from raftviz.core.sim.details import USUAL_DETAILS, DetailChange
from raftviz.system.input_errors import ScriptError
from raftviz.system.text_file import decode_text
from raftviz.teaching.lessons.markup.comments import with_empty_comments
from raftviz.teaching.lessons.markup.markdown import SHOWN_COMMENT, block_parser
from raftviz.teaching.lessons.model.blocks import (
    AttemptResult,
    Block,
    LessonAction,
    PlayedAction,
    Prose,
    SliderBlock,
    SliderTask,
    Task,
    TextBlock,
    ViewDirective,
)
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.ideas import WrongIdea
from raftviz.teaching.lessons.model.lesson import Lesson, LessonHead, LessonStep
from raftviz.teaching.lessons.model.need_words import booked_names
from raftviz.teaching.lessons.model.paper_text import on_paper
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.case_parser import check_case_is_alone
from raftviz.teaching.lessons.parsing.challenge_rules import read_rules
from raftviz.teaching.lessons.parsing.detail_settings import read_details
from raftviz.teaching.lessons.parsing.directive import (
    blaming,
    color_mistakes,
    heading_mistake,
    markup_mistakes,
    read_directive,
)
from raftviz.teaching.lessons.parsing.directive_parser import DirectiveParser
from raftviz.teaching.lessons.parsing.drawn_bug import read_candidates, with_drawn_name
from raftviz.teaching.lessons.parsing.fix_parser import check_fixes
from raftviz.teaching.lessons.parsing.foreign_blocks import foreign_blocks, private_lines
from raftviz.teaching.lessons.parsing.label_parser import split_labels
from raftviz.teaching.lessons.parsing.outline import (
    BUG_HUNTS,
    QUESTION_ID,
    STEP_ID,
    FrontMatter,
    own_or_derived_id,
    split_title,
)
from raftviz.teaching.lessons.parsing.question_lines import answer_warnings
from raftviz.teaching.lessons.parsing.rewording import without_was
from raftviz.teaching.lessons.parsing.rules_and_parts import split_part, split_rules
from raftviz.teaching.lessons.parsing.slider_parser import check_after_sliders

MAX_SIZE = 60_000
"""The maximum size of a lesson file in bytes. Files of this size can be read within a second."""

MAX_STEPS = 60
MAX_BLOCKS = 60

_NO_BREAK_SPACE = re.compile(r"^([ ]*(?:#+|[-*+]))\xa0", re.MULTILINE)
"""On some keyboards, people type this space after “#”. In Markdown, the line is then no heading."""


def decode_lesson(
    data: bytes, name: str, folder: str = "", seed: int | None = None, draw: int = 0
) -> Lesson:
    """Read a lesson from the bytes of its file. Raises ScriptError if the lesson has an error."""
    return read_lesson(decode_text(data, MAX_SIZE, "lesson"), name, folder, seed, draw)


def decode_head(data: bytes, name: str) -> LessonHead:
    """Read only the front matter from the bytes of a lesson's file. Raises ScriptError."""
    head = FrontMatter(_split_lines(decode_text(data, MAX_SIZE, "lesson")))
    return LessonHead(name, head.former_names, read_candidates(head))


def _split_lines(text: str) -> list[str]:
    return _NO_BREAK_SPACE.sub(r"\1 ", text).splitlines()


def read_lesson(
    text: str, name: str, folder: str = "", seed: int | None = None, draw: int = 0
) -> Lesson:
    """Read a lesson from its text. ``seed`` replaces the seed in the file.

    If students must find one of several bugs, the number ``draw`` determines which one. Raises ScriptError
    if the lesson has an error.
    """
    mistakes = [*color_mistakes(text.splitlines())]
    with blaming(mistakes):
        return _read_lesson(text, name, folder, seed, draw, mistakes)


def _read_lesson(
    text: str, name: str, folder: str, seed: int | None, draw: int, mistakes: list[ScriptError]
) -> Lesson:
    """Read a lesson, and add the mistakes in its markup to ``mistakes``."""
    lines = _split_lines(text)
    head, hidden = FrontMatter(lines), ""
    candidates = read_candidates(head)
    if candidates:
        hidden = candidates[draw % len(candidates)]
        lines = [with_drawn_name(line, hidden) for line in lines]
        head = FrontMatter(lines)
    if body := lines[head.end :]:
        lines[head.end :] = with_empty_comments("\n".join(body)).split("\n")
    directives = DirectiveParser(candidates, hidden)
    settings, start = directives.start(head, seed)
    reader = _StepReader(lines, directives, mistakes)
    steps = tuple(reader.steps(head.end, _details_of(head)))
    if len(steps) > MAX_STEPS:
        message = f"a lesson can have at most {MAX_STEPS} steps"
        raise ScriptError(message, steps[MAX_STEPS].line, 1)
    if not steps:
        message = "a lesson needs at least one step; start each step with a “# heading”"
        raise ScriptError(message, len(lines), 1)
    if steps[0].part_title:
        message = (
            "the first part needs no “{part}”; move it to the step that begins the second part"
        )
        raise ScriptError(message, steps[0].line, 1)
    for warning in directives.draft.warnings:
        if warning.is_mistake:
            directives.add_mistake(warning.sentence, warning.line)
    named = (attrs.evolve(step, id=id_) for step in steps for id_ in (step.id, *step.former_ids))
    _check_ids("step", named, STEP_ID)
    _check_ids("question", (q for step in steps for q in step.predictions), QUESTION_ID)
    check_fixes(steps)
    passengers = booked_names(text)
    last_fix = max((step.line for step in steps if step.fix), default=0)
    is_hunt = bool(candidates) or head.part == BUG_HUNTS or head.has("needs")
    return Lesson(
        name=name,
        title=head.title,
        part=head.part,
        order=head.order,
        minutes=head.minutes,
        goals=head.several("goals", "[term, vote]"),
        settings=settings,
        seeded=head.has("seed"),
        start=start,
        steps=tuple(
            attrs.evolve(step, passengers=passengers, precedes_fix=step.line < last_fix)
            for step in steps
        ),
        about=head.words("about", ""),
        skill=head.words("skill", ""),
        folder=folder,
        former_names=head.former_names,
        candidates=candidates,
        hidden_variant=hidden,
        hides_bug=is_hunt or any(step.case for step in steps),
        rules=read_rules(head, steps),
        links=directives.links,
        markup_warnings=tuple((warning.line, warning.message) for warning in reader.warnings),
        new_servers=directives.draft.new_servers,
    )


def _details_of(head: FrontMatter) -> DetailChange:
    """Return the details of a whole lesson. Its texts can rely on the usual ones, whatever the user's level is."""
    settings = {
        key: (head.words(key, "").strip("[]"), head.line_of(key)) for key in ("show", "hide")
    }
    own = read_details(settings, lambda message, line: ScriptError(message, line, 1))
    return DetailChange(USUAL_DETAILS, postponed=own.hidden).then(own)


@attrs.define
class _StepReader:
    """Divides the Markdown of a lesson into steps, and each step into prose and directives."""

    lines: list[str]
    directives: DirectiveParser
    markup_mistakes: list[ScriptError]
    warnings: list[ScriptError] = attrs.field(factory=list)
    private_lines: frozenset[int] = frozenset()

    def steps(self, first: int, details: DetailChange) -> Iterator[LessonStep]:
        """Yield the steps of the lesson, which begin after the line ``first``."""
        found: dict[str, Any] = {}
        tokens = block_parser().parse("\n".join(self.lines[first:]), found)
        for definition in (*found.get("references", {}).values(), *found.get("duplicate_refs", ())):
            if definition["href"] not in ("", "#"):  # “[//]: # (text)” is a comment.
                line = first + definition["map"][0]
                sentence = (
                    f"Markdown will hide the line “{self.lines[line].strip()}”; put a “\\” before the “[” to "
                    "show it"
                )
                self.directives.add_mistake(sentence, line + 1)
        fences = (_lines_of(token) for token in tokens if token.type == "fence")
        code = {first + at for begin, end in fences for at in range(begin, end)}
        self.private_lines = frozenset(private_lines(self.lines, code))
        self.markup_mistakes += markup_mistakes(tokens, first, DirectiveParser.DIRECTIVES)
        for mistake in self.markup_mistakes:
            self.directives.add_mistake(mistake.message, mistake.line)
        parts = [at for at, token in enumerate(tokens) if not token.level and token.nesting >= 0]
        headings = [number for number, at in enumerate(parts) if tokens[at].tag == "h1"]
        if parts and headings[:1] != [0]:
            line = first + _lines_of(tokens[parts[0]])[0]
            message = heading_mistake(self.lines[line]) or (
                "this text comes before the first step; start a step above it with “#”, a space and a title"
            )
            raise ScriptError(message, line + 1, 1)
        for number, following in pairwise([*headings, len(parts)]):
            heading = parts[number]
            title = " ".join(tokens[heading + 1].content.split("\n"))
            line = first + _lines_of(tokens[heading])[0] + 1
            if "<!--" in title:
                self.directives.add_mistake(SHOWN_COMMENT, line)
            blocks = [tokens[at] for at in parts[number + 1 : following]]
            yield (step := _step(title, line, [*self._blocks(blocks, first)], details))
            details = attrs.evolve(details, introduced=details.introduced | step.details.shown)

    def _blocks(self, tokens: list[Token], first: int) -> Iterator[Block]:
        """Yield the blocks of a step, such as paragraphs and tasks.

        The line numbers in the tokens begin after the line ``first``.
        """
        for number, token in enumerate(tokens):
            begin, end = (first + line for line in _lines_of(token))
            if number == MAX_BLOCKS:
                message = (
                    f"a step can have at most {MAX_BLOCKS} parts, such as paragraphs and questions"
                )
                raise ScriptError(message, begin + 1, 1)
            directive = read_directive(token, begin) if token.type == "fence" else None
            if directive is None:
                yield self._prose(begin, end, is_code=token.type in ("fence", "code_block"))
            elif self.directives.is_for_drawn_bug(directive := without_was(directive)):
                self.warnings += answer_warnings(directive)
                block = self.directives.parse(directive)
                if isinstance(block, WrongIdea):
                    continue
                if isinstance(block, CaseQuestion):
                    yield self.directives.case_moves
                if isinstance(block, SliderBlock) and directive.rest:
                    yield self.directives.text_block(Prose, directive.rest, directive.line)
                yield block
                if isinstance(block, SliderTask):
                    yield SliderBlock(block.line, block.study)
        self.directives.forget_ideas(())

    def _prose(self, begin: int, end: int, *, is_code: bool) -> TextBlock:
        """Return the text between these indexes of lines, without the teacher's private lines."""
        shown = (self.lines[at] for at in range(begin, end) if at not in self.private_lines)
        text = "\n".join(shown)
        if is_code:
            return Prose(begin + 1, text)
        self.warnings += foreign_blocks(
            self.lines[begin:end], begin + 1, DirectiveParser.DIRECTIVES
        )
        return self.directives.text_block(Prose, text, begin + 1)


def _lines_of(token: Token) -> list[int]:
    """Return the index of the first line of a Markdown block, and the index after its last line."""
    assert token.map is not None  # only parts of a line have no map
    return token.map


def _check_ids(kind: str, things: Iterable[LessonStep | Question], form: str) -> None:
    """Raise ScriptError if two steps or two questions have the same id."""
    lines: dict[str, int] = {}
    for thing in things:
        if thing.id in lines:
            message = (
                f"the {kind} on line {lines[thing.id]} already has the ID “{thing.id}”; give this one its own, "
                f"such as {form.format(f'{thing.id}-2')}"
            )
            raise ScriptError(message, thing.line, 1)
        lines[thing.id] = thing.line


def _step(title: str, line: int, blocks: list[Block], details: DetailChange) -> LessonStep:
    """Create a step. Consecutive paragraphs become one block."""
    words, own, former = split_title(title)
    labels, blocks = split_labels(blocks)
    rule_ids, blocks = split_rules(blocks)
    part_title, blocks = split_part(blocks)
    if not words:
        raise ScriptError("this step's heading is empty; add a title after “#”", line, 1)
    if not blocks:
        raise ScriptError(f"the step “{title}” is empty; add some text below its heading", line, 1)
    joined: list[Block] = []
    for kind, group in groupby(_with_results_in_tasks(blocks), type):
        same = [*group]
        if kind is Prose:
            texts = (block.text for block in same if isinstance(block, Prose))
            is_marked = any(block.paper_text is not None for block in same)
            paper_text = "\n\n".join(filter(None, map(on_paper, same))) if is_marked else None
            same = [Prose(same[0].line, "\n\n".join(texts), paper_text=paper_text)]
        joined += same
    _check_behind_questions(joined)
    check_case_is_alone(joined)
    check_after_sliders(joined)
    for block in joined:
        if isinstance(block, ViewDirective):
            details = details.then(block.details)
    ids = [own_or_derived_id(id_, words, STEP_ID, line) for id_ in (own, *former)]
    return LessonStep(
        words, line, tuple(joined), ids[0], details, tuple(ids[1:]), labels, rule_ids, part_title
    )


def _with_results_in_tasks(blocks: list[Block]) -> list[Block]:
    """Return the blocks of a step, with each ``{attempt}`` inside the ``{until}`` above it."""
    kept: list[Block] = []
    for block in blocks:
        if not isinstance(block, AttemptResult):
            kept.append(block)
            continue
        tasks = [(at, task) for at, task in enumerate(kept) if type(task) is Task]
        if not tasks:
            raise ScriptError(
                "“{attempt}” needs an “{until}” above it in the same step", block.line, 1
            )
        at, task = tasks[-1]
        kept[at] = attrs.evolve(task, results=(*task.results, block))
    return kept


def _check_behind_questions(blocks: list[Block]) -> None:
    """Raise ScriptError if the lesson creates a branch directly after a question.

    raftviz finds the correct answer by continuing the branch of the question. On the new branch,
    another answer could be correct.
    """
    behind = False
    for block in blocks:
        is_action = isinstance(block, LessonAction) and not isinstance(block, PlayedAction)
        behind = isinstance(block, Question) or (behind and is_action)
        if behind and isinstance(block, LessonAction) and block.when is None:
            for placed in block.statements:
                if isinstance(placed.statement, OpenBranch):
                    message = "you can't open a branch right after a question; open it before the question instead"
                    raise ScriptError(message, placed.line, 1)
