"""Divides lessons and runs between the students' sheets and the solutions of a handout.

A lesson continues from the result of each question, so its later texts often state earlier answers.
Later questions need these texts, so whatever follows a question begins on the next page. Only the
solutions contain the text that follows the last question of a step, and the summary of the lesson.
"""

import re
from collections.abc import Generator, Mapping, Sequence
from html import escape
from itertools import islice
from math import inf

import attrs

from raftviz.lab.exercises import exercise_of
from raftviz.lab.starting_code import starting_code_of
from raftviz.lessons import model
from raftviz.lessons.answers import SolvedLesson, answer_words, solving_lesson
from raftviz.lessons.paper_text import on_paper
from raftviz.lessons.shared_run import Prediction, SharedRun
from raftviz.raft.plurals import counted
from raftviz.raft.rules import RULES
from raftviz.raft.variants import VARIANTS
from raftviz.reference.source_code import source_of, without_docstring
from raftviz.scenario.action_grammar import act_to_text
from raftviz.scenario.syntax_tree import ActionStatement
from raftviz.session.selection import PickedMessage
from raftviz.session.stretch import Stretch
from raftviz.sim.history import Moment
from raftviz.sim.secrecy import OPEN_QUESTION
from raftviz.ui.cluster.commands import COMMANDS, DISK_COMMANDS, MESSAGE_COMMANDS
from raftviz.ui.common.theme import LIGHT
from raftviz.ui.inspector.model import inspect
from raftviz.ui.lessons.handout_picture import picture_html
from raftviz.ui.widgets.code_comparison import comparison_html
from raftviz.ui.widgets.markdown import rich_text
from raftviz.ui.widgets.python_code import code_block

_LINE = "_" * 76
_CODE_LINES = 6
"""The number of empty lines in which students write a rule by hand."""
_PAPER_LINES = 4
"""The number of empty lines below a part that is only a title."""
_MOST_MESSAGES = 4


@attrs.frozen
class HandoutPart:
    """A part of a handout.

    ``content`` is a lesson with the indexes of its steps, or a run. If it is None, the title is a
    question with lines for an answer. ``note`` is Markdown that only the solutions contain.
    """

    title: str
    content: tuple[model.Lesson, range] | SharedRun | None
    note: str = ""


@attrs.frozen
class HandoutSection:
    """HTML that stays together on one page if it fits."""

    html: str
    begins_page: bool = False


def composing(
    title: str, parts: Sequence[HandoutPart], *, answers: bool
) -> Generator[None, None, list[HandoutSection]]:
    """Return the sections of a handout, and yield between small pieces of work. Raises ScriptError."""
    composer = _Composer(title)
    for part in parts:
        yield from composer.add_part(part, has_heading=len(parts) > 1 or part.title != title)
    sheets, solutions = composer.sheets.finish(), composer.solutions.finish()
    return sheets + solutions if answers else sheets


class _Pages:
    """Collects sections. A heading stays with the section that follows it."""

    def __init__(self, title: str, *, begins_page: bool) -> None:
        self.title, self.heading, self.begins_page = title, "", begins_page
        self._sections: list[HandoutSection] = []

    def add(self, html: str) -> None:
        if html:
            self._sections.append(
                HandoutSection(self.title + self.heading + html, self.begins_page)
            )
            self.title, self.heading, self.begins_page = "", "", False

    def end_page(self, html: str) -> None:
        """Append HTML to the previous section, and let the next section begin a page."""
        previous = self._sections.pop()
        self._sections.append(attrs.evolve(previous, html=previous.html + html))
        self.begins_page = True

    def finish(self) -> list[HandoutSection]:
        return self._sections or [HandoutSection(self.title, self.begins_page)]


class _Composer:
    """Writes the sheets and the solutions together, so that their questions have the same numbers."""

    def __init__(self, title: str) -> None:
        heading = f"<h1>{escape(title)}</h1><p>Name: {_LINE[:40]}</p>"
        self.sheets = _Pages(heading, begins_page=False)
        self.solutions = _Pages(f"<h1>Solutions: {escape(title)}</h1>", begins_page=True)
        self._questions = 0
        self._asked: set[str] = set()
        """The names of the lessons from which the sheets already contain a question."""
        self._picture = ""
        self._follows_question = False

    def add_part(self, part: HandoutPart, *, has_heading: bool) -> Generator[None, None, None]:
        is_headed = has_heading and part.content is not None
        heading = f"<h2>{escape(part.title)}</h2>" if is_headed else ""
        self.sheets.heading = self.solutions.heading = heading
        if part.content is None:
            question = self._numbered(part.title)
            self.sheets.add(question + _lines(_PAPER_LINES))
            self.solutions.add(question + _text(part.note))
            return
        if isinstance(part.content, SharedRun):
            yield from self._add_run(part.content)
        else:
            yield from self._add_lesson(*part.content)
        self.solutions.add(_text(part.note))

    def _add_lesson(self, lesson: model.Lesson, numbers: range) -> Generator[None, None, None]:
        solved = yield from solving_lesson(lesson, max(numbers, default=-1) + 1)
        if len(numbers) == len(lesson.steps):
            about = f"{escape(lesson.part)} · {counted(lesson.minutes, 'minute')}"
            self.solutions.heading += f"<p>{about}</p>"
        if lesson.hidden_variant:
            bug = escape(VARIANTS[lesson.hidden_variant].title)
            self.solutions.add(
                f"<p>Students can have different bugs. These answers are for this bug: {bug}.</p>"
            )
        for number in numbers:
            yield from self._add_step(lesson, lesson.steps[number], solved, numbers)

    def _add_step(
        self, lesson: model.Lesson, step: model.LessonStep, solved: SolvedLesson, numbers: range
    ) -> Generator[None, None, None]:
        title, earlier = f"<h3>{escape(step.title)}</h3>", self.solutions.heading
        self.solutions.heading += title
        has_asked = lesson.name in self._asked
        public = _for_students(lesson, step, numbers)
        # The title of a step can be the answer to its own question.
        sheet = title if public and not has_asked and not step.predictions else ""
        moment = solved.moments.get(step.line)
        for block in step.blocks:
            if isinstance(block, model.Question):
                # Students have different bugs, and a picture would show the effect of only one.
                asked = None if block.about_bug else solved.moments.get(block.line)
                sheet += self._new_picture([asked] if asked else [])
                sheet += _messages_html(asked) if asked and _needs_inspector(step) else ""
                answer = solved.answers.get(block.line)
                self._add_question(sheet, block, lesson.settings.servers, answer)
                self._asked.add(lesson.name)
                sheet = ""
            elif block not in public:
                self.solutions.add(_block_html(block, lesson) + _solution_html(block))
            else:
                if isinstance(block, model.Task) and moment is not None:
                    sheet, moment = sheet + self._new_picture([moment]), None
                sheet += _block_html(block, lesson)
                sheet += _lines(_CODE_LINES) if isinstance(block, model.WritingTask) else ""
                self.solutions.add(_solution_html(block))
            yield
        self._add_to_sheets(sheet)
        if self.solutions.heading:  # The step has added nothing to the solutions.
            self.solutions.heading = earlier

    def _add_run(self, run: SharedRun) -> Generator[None, None, None]:
        sheet, has_asked = "", False
        asked = [at for at, one in enumerate(run.passages) if isinstance(one, Prediction)]
        for at, passage in enumerate(run.passages):
            if isinstance(passage, Prediction):
                moments = [_moment_of(stretch, passage) for stretch in run.stretches]
                question, correct = passage.question, passage.correct
                answer = None if correct is None else answer_words(question, correct)
                servers = len(moments[0].state.hosts)
                self._add_question(sheet + self._new_picture(moments), question, servers, answer)
                sheet, has_asked = "", True
            elif has_asked and at > asked[-1]:
                self.solutions.add(_text(passage, run.pictures))
            else:
                sheet += _text(_on_paper(passage), run.pictures)
            yield
        if not has_asked:
            starts = [stretch.moment(stretch.start.count) for stretch in run.stretches]
            self._add_to_sheets(sheet + self._new_picture(starts))
            yield

    def _new_picture(self, moments: Sequence[Moment]) -> str:
        """Return a picture of each branch, or a sentence if the previous picture is the same.

        Students can turn back to each picture, so it must not answer a later question either.
        """
        picture = "".join(
            (f"<p><i>Branch: {escape(moment.branch.name)}</i></p>" if len(moments) > 1 else "")
            + f"<p>{picture_html(attrs.evolve(moment, secrecy=OPEN_QUESTION))}</p>"
            for moment in moments
        )
        if picture and picture == self._picture:
            return "<p><i>The cluster is the same as in the previous picture.</i></p>"
        self._picture = picture or self._picture
        return picture

    def _numbered(self, question: str) -> str:
        self._questions += 1
        return f"<p><b>Question {self._questions}. {escape(question)}</b></p>"

    def _add_question(
        self, introduction: str, question: model.Question, servers: int, answer: str | None
    ) -> None:
        head = self._numbered(question.question)
        if question.about_bug == "code":
            # This question has only empty lines, which cannot reveal the previous answer.
            self._follows_question = False
        self._add_to_sheets(introduction + head + _answer_form(question, servers))
        self._follows_question = True
        self.solutions.add(head + _answer_html(question, answer))

    def _add_to_sheets(self, html: str) -> None:
        """Add a section. If the section can show the answer to a question, begin the next page."""
        if html and self._follows_question:
            self.sheets.end_page("<p><i>Write your answer before you turn the page.</i></p>")
            self._follows_question = False
        self.sheets.add(html)


def _moment_of(stretch: Stretch, prediction: Prediction) -> Moment:
    """Return the state of a stretch at the time of a question."""
    asked, branch = prediction.asked, stretch.branch
    count = asked.count if branch is asked.branch else branch.count_at(asked.time_us)
    return Moment(stretch.history, branch, count, int(asked.time_us))


def _for_students(
    lesson: model.Lesson, step: model.LessonStep, numbers: range
) -> list[model.Block]:
    """Return the texts and tasks of a step that belong on sheets with the steps ``numbers``."""
    # The code of a hidden bug would reveal which rule contains the bug.
    kinds = model.Task if lesson.hidden_variant else (model.Task, model.WritingTask)
    end = step.predictions[-1].line if step.predictions else inf
    before = [block for block in step.blocks if block.line < end]
    tasks: list[model.Block] = [block for block in before if isinstance(block, kinds)]
    if any(question.about_bug == "code" for question in step.predictions):
        return tasks  # The text describes versions of the code, which the sheets omit.
    questions = [one.line for number in numbers for one in lesson.steps[number].predictions]
    is_summary = questions and max(questions) < step.line
    # In a challenge or a search for a bug, the text says what the tasks allow.
    if is_summary and not (tasks and (lesson.is_challenge or lesson.hidden_variant)):
        return tasks
    return tasks + [block for block in before if isinstance(block, model.Prose)]


def _needs_inspector(step: model.LessonStep) -> bool:
    return any("(view:inspector)" in block.text for block in step.all(model.Prose))


def _messages_html(moment: Moment) -> str:
    """Return the contents of the messages in flight, which students otherwise read in the *Inspector*."""
    moment = attrs.evolve(moment, secrecy=OPEN_QUESTION)
    messages = (inspect(moment, PickedMessage(number), ()) for number in moment.state.flights)
    return "".join(
        f"<p><b>{escape(one.title)}</b>: "
        + escape("; ".join(f"{row.title}: {row.text}" for row in one.rows))
        + "</p>"
        for one in islice(messages, _MOST_MESSAGES)
    )


def _on_paper(text: str) -> str:
    titles = {
        key: one.title for one in (*COMMANDS, *DISK_COMMANDS, *MESSAGE_COMMANDS) for key in one.keys
    }
    return on_paper(
        text,
        {key: re.sub(r" (to )?the selected \w+|…", "", title) for key, title in titles.items()},
    )


def _text(markdown: str, pictures: Mapping[str, str] | None = None) -> str:
    """Return Markdown as HTML without links, which are useless on paper."""
    return re.sub(r"</?a\b[^>]*>", "", rich_text(markdown, LIGHT, pictures or {}))


def _block_html(block: model.Block, lesson: model.Lesson) -> str:
    """Return the HTML of a text or a task. For all other blocks, return an empty text."""
    match block:
        case model.Prose():
            return _text(_on_paper(block.text), lesson.pictures)
        case model.GraphTask():
            return f"<p>☐ &nbsp;In raftviz, measure the election timeouts: “{escape(block.graph)}”.</p>"
        case model.Task():
            sentence = _on_paper(block.sentence)
            return f"<p>☐ &nbsp;{escape(sentence)}</p>" if sentence else ""
        case model.WritingTask():
            code = starting_code_of(block.rule, block.variant)
            code = code.partition("    raise NotImplementedError")[0]
            word, title = "Repair" if block.variant else "Write", exercise_of(block.rule).title
            return f"<p>☐ &nbsp;{word} this rule: {escape(title)}</p>{code_block(code, LIGHT)}"
    return ""


def _solution_html(block: model.Block) -> str:
    """Return what only the solutions say about a block, or an empty text."""
    match block:
        case model.Bugfix():
            return comparison_html(block.bug, block.correct, LIGHT, wide=True)
        case model.WritingTask():
            solution = without_docstring(source_of(getattr(RULES, block.rule))).text
            return f"<p><i>Solution:</i></p>{code_block(solution, LIGHT)}"
        case model.Notes():
            return _text(f"*Notes:* {block.text}")
        case model.Solution():
            statements = (placed.statement for placed in block.statements)
            acts = [act_to_text(one.act) for one in statements if isinstance(one, ActionStatement)]
            return f"<p><i>Solution:</i> {escape('; '.join(acts))}.</p>" if acts else ""
    return ""


def _answer_form(question: model.Question, servers: int) -> str:
    """Return the options of a question, and lines for the student's answer."""
    if question.about_bug == "code":
        # Do not print the versions of the code from which students choose. They would reveal the
        # answer to another question: which rule contains the bug.
        return _lines(_CODE_LINES, "Correct code: ")
    options = [f"☐ &nbsp;{escape(text)}" for text in question.choices(servers).values()]
    if question.kind == "point":
        options = [" &nbsp; ".join(options)]
    form = "".join(f'<p class="option">{option}</p>' for option in options)
    form += f'<p class="line">Your answer: {_LINE[:12]}</p>' if question.kind == "number" else ""
    return form + _lines(2, "Why? ") + ("" if question.about_bug else _lines(1, "What happened? "))


def _answer_html(question: model.Question, answer: str | None) -> str:
    because = escape(question.because)
    if question.about_bug == "code" and answer:
        return f"<p>Correct answer:</p>{code_block(answer, LIGHT)}<p>{because}</p>"
    return f"<p>Correct answer: {escape(answer or 'it depends on earlier actions')}. {because}</p>"


def _lines(count: int, label: str = "") -> str:
    """Return lines for handwriting. The first line begins with ``label``."""
    lines = [label + _LINE[len(label) :], *[_LINE] * (count - 1)]
    return "".join(f'<p class="line">{line}</p>' for line in lines)
