"""Divides lessons and runs between the students' sheets and the solutions of a handout.

A lesson continues from the result of each question, so its later texts often state earlier answers.
Later questions need these texts, so whatever follows a question begins on the next page. Only the
solutions contain the text that follows the last question of a step, and the summary of the lesson.
"""

from collections.abc import Generator, Sequence
from html import escape
from math import inf

import attrs

from raftviz.core.session.staged_diagram import diagram_of, with_diagram
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.details import USUAL_DETAILS, Details
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Viewpoint
from raftviz.raft.variants import VARIANTS
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.model.blocks import (
    Block,
    PlayedAction,
    Prose,
    SliderBlock,
    Task,
    WritingTask,
)
from raftviz.teaching.lessons.model.final_test_numbers import MAX_NUMBER, number_of_test
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep, uses_cluster
from raftviz.teaching.lessons.model.paper_text import on_paper, rules_on_paper
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.answers import answer_prose, correct_words
from raftviz.teaching.lessons.running.attacks import solution_attack
from raftviz.teaching.lessons.running.solution_walk import StepPart, solving_lesson
from raftviz.teaching.lessons.running.step_diagrams import request_at
from raftviz.teaching.lessons.sharing.key_moment import key_moments, start_moments
from raftviz.teaching.lessons.sharing.shared_run import Prediction, SharedRun
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.prepared_slide import ExportedPicture
from raftviz.teaching.slides.slide_notes import note_of_slide
from raftviz.teaching.slides.slide_pictures import ExportedSlide
from raftviz.ui.teaching.lessons.handouts.handout_blocks import (
    CODE_LINES,
    LINE,
    answer_form,
    answer_html,
    block_html,
    empty_lines,
    messages_html,
    needs_selection,
    solution_html,
    text_html,
)
from raftviz.ui.teaching.lessons.handouts.handout_case import harm_html, moves_html
from raftviz.ui.teaching.lessons.handouts.handout_fix import attack_html, outcomes_html, rules_form
from raftviz.ui.teaching.lessons.handouts.handout_picture import picture_html, slide_picture_html

_PAPER_LINES = 4
"""The number of empty lines below a part that is only a title."""

_Cluster = tuple[int, int] | None
"""The number of servers and the seed. Runs that share them can have the same events, such as the first leader.

None stands for a part with texts, which can state the answer to a question about any cluster.
"""

_NO_CLUSTER = 0, 0
"""Stands for a question without a run. No later picture can show its answer."""


@attrs.frozen
class HandoutPart:
    """A part of a handout.

    ``content`` is a lesson with the indexes of its steps, a run, or a picture. If it is None, the title is a
    question with lines for an answer. ``note`` is Markdown that only the solutions contain.
    """

    title: str
    content: tuple[Lesson, range] | SharedRun | ExportedPicture | None
    note: str = ""
    level: Details = USUAL_DETAILS
    """The level of detail to which a lesson adds its own details."""
    image: ExportedPicture | None = None
    """The picture of a poll that has no cluster."""

    @classmethod
    def of_slide(cls, slide: Slide, prepared: ExportedSlide) -> "HandoutPart":
        """Return the part for a slide of a class plan. Raises ScriptError."""
        if isinstance(prepared, ExportedPicture):
            return cls(slide.shown_title, prepared, slide.note)
        if prepared is not None and prepared.slide_run is not None:
            run = prepared.printed_run(slide.shown_title)
            return cls(slide.shown_title, run, note_of_slide(slide, prepared), image=prepared.image)
        if prepared is not None and prepared.run is not None:
            return cls(slide.shown_title, (prepared.retold_lesson(), prepared.steps), slide.note)
        return cls(slide.shown_title, None, slide.note)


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
    for at, part in enumerate(parts):
        composer.later = parts[at + 1 :]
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
        self.later: Sequence[HandoutPart] = ()
        """The parts after the current one."""
        heading = f"<h1>{escape(title)}</h1><p>Name: {LINE[:40]}</p>"
        self.sheets = _Pages(heading, begins_page=False)
        self.solutions = _Pages(f"<h1>Solutions: {escape(title)}</h1>", begins_page=True)
        self._questions = 0
        self._asked: set[str] = set()
        """The names of the lessons from which the sheets already contain a question."""
        self._picture = ""
        self._cluster: _Cluster = None
        """The cluster of the current part."""
        self._open: set[_Cluster] = set()
        """The clusters about which the current page asks a question."""

    def add_part(self, part: HandoutPart, *, has_heading: bool) -> Generator[None, None, None]:
        is_headed = has_heading and part.content is not None
        heading = f"<h2>{escape(part.title)}</h2>" if is_headed else ""
        self.sheets.heading = self.solutions.heading = heading
        self._cluster = _cluster_of(part)
        if part.content is None:
            question = self._numbered(part.title)
            self.sheets.add(question + empty_lines(_PAPER_LINES))
            self.solutions.add(question + text_html(part.note))
            return
        if part.image or isinstance(part.content, ExportedPicture):
            self.sheets.heading = ""  # The page has its own title.
        if isinstance(part.content, ExportedPicture):
            self._add_to_sheets(slide_picture_html(part.content, part.title))
            yield
        elif isinstance(part.content, SharedRun):
            yield from self._add_run(part.content, part.image)
        else:
            yield from self._add_lesson(*part.content, part.level)
        self.solutions.add(text_html(part.note))

    def _add_lesson(
        self, lesson: Lesson, numbers: range, level: Details
    ) -> Generator[None, None, None]:
        solved = yield from solving_lesson(lesson, max(numbers, default=-1) + 1, level)
        # All generated tests have the part and the minutes of the final test, even two rounds.
        is_chosen_by_teacher = number_of_test(lesson.name) > MAX_NUMBER
        if len(numbers) == len(lesson.steps) and not (is_chosen_by_teacher or _is_slide(lesson)):
            about = f"{escape(lesson.part)} · {counted(lesson.minutes, 'minute')}"
            self.solutions.heading += f"<p>{about}</p>"
        if lesson.hidden_variant:
            bug = escape(VARIANTS[lesson.hidden_variant].title)
            self.solutions.add(
                f"<p>Students may get different bugs. These answers assume this one: {bug}.</p>"
            )
        for number in numbers:
            yield from self._add_step(lesson, lesson.steps[number], solved, numbers)

    def _add_step(
        self,
        lesson: Lesson,
        step: LessonStep,
        solved: dict[int, StepPart],
        numbers: range,
    ) -> Generator[None, None, None]:
        title = "" if _is_slide(lesson) else f"<h3>{escape(step.title)}</h3>"
        earlier = self.solutions.heading
        self.solutions.heading += title
        has_asked = lesson.name in self._asked
        public = _for_students(lesson, step, numbers)
        # The title of a step can be the answer to its own question.
        is_titled = public and not has_asked and not step.predictions
        # But the title of a case names its harm.
        sheet = title if is_titled or step.case else ""
        needs_picture = True
        for block in step.blocks:
            part = solved.get(block.line)
            answer = part.answer if part else None
            if isinstance(block, Fix) and part:
                self._add_fix(sheet, block, lesson, part)
                sheet = ""
            elif isinstance(block, Question):
                # Students have different bugs, and a picture would show the effect of only one.
                has_picture = lesson.has_cluster and not (block.about_bug or step.is_only_study)
                asked = part.start.moment if part and answer and has_picture else None
                sheet += self._question_picture(asked, step) if asked else ""
                sheet += messages_html(asked) if asked and needs_selection(step) else ""
                sheet += _case_table(part)
                question = answer.question if answer else block
                self._add_question(sheet, question, lesson.servers, correct_words(answer))
                self._asked.add(lesson.name)
                sheet = ""
            elif block not in public:
                self.solutions.add(block_html(block, lesson) + solution_html(block))
            else:
                if isinstance(block, Task) and uses_cluster(block) and part and needs_picture:
                    sheet, needs_picture = sheet + self._new_picture([part.start.moment]), False
                sheet += block_html(block, lesson)
                sheet += empty_lines(CODE_LINES) if isinstance(block, WritingTask) else ""
                self.solutions.add(solution_html(block))
            yield
        for moment in _finished_diagrams(step, solved):
            if public and not (step.predictions or step.tasks):
                sheet += self._new_picture([moment])
            else:
                self.solutions.add(f"<p>{picture_html(moment)}</p>")
        rules = "".join(block_html(block, lesson) for block in rules_on_paper(step))
        if public and not (step.has_work or step.fix):
            sheet += rules
        else:
            self.solutions.add(rules)
        self._add_to_sheets(sheet)
        if self.solutions.heading:  # The step has added nothing to the solutions.
            self.solutions.heading = earlier

    def _add_fix(self, introduction: str, fix: Fix, lesson: Lesson, part: StepPart) -> None:
        attack, head = solution_attack(lesson, fix), self._numbered(on_paper(fix))
        self.solutions.add(head + outcomes_html(fix, attack))
        self._picture = attack_html(attack, part.start.moment.secrecy)
        form = rules_form(fix) + empty_lines(2, "Why? ")
        self._add_to_sheets(introduction + self._picture + head + form)
        self._open.add(self._cluster)
        self._asked.add(lesson.name)

    def _add_run(
        self, run: SharedRun, image: ExportedPicture | None
    ) -> Generator[None, None, None]:
        sheet, has_asked = slide_picture_html(image, run.title) if image else "", False
        asked = [at for at, passage in enumerate(run.passages) if isinstance(passage, Prediction)]
        for at, passage in enumerate(run.passages):
            if isinstance(passage, Prediction):
                moments = [_moment_of(stretch, passage) for stretch in run.stretches]
                question, correct = passage.question, passage.correct
                answer = None if correct is None else answer_prose(question, correct)
                servers = len(moments[0].state.hosts)
                self._add_question(
                    sheet + self._run_picture(run, moments, question.viewpoint_at(moments[0])),
                    question,
                    servers,
                    answer,
                )
                sheet, has_asked = "", True
            elif not isinstance(passage, str):
                continue
            elif has_asked and at > asked[-1]:
                self.solutions.add(text_html(passage, run.pictures))
            else:
                sheet += text_html(passage, run.pictures)
            yield
        if not has_asked:
            # What happens during this slide can be the answer to a later question about its cluster.
            is_secret = any(_asks_about(part, run) for part in self.later)
            moments = (start_moments if is_secret else key_moments)(run.stretches)
            self._add_to_sheets(sheet + self._run_picture(run, moments))
            yield
        diagrams = [cue.diagram for cue in run.diagrams if cue.diagram]
        if diagrams:  # The whole diagram can show an answer.
            stops = [stop.moment for stop in diagrams[-1].stops]
            end = next(stop for stop in reversed(stops) if stop.branch is run.stretches[0].branch)
            self.solutions.add(f"<p>{picture_html(with_diagram(end, diagrams[-1]))}</p>")

    def _question_picture(self, asked: Moment, step: LessonStep) -> str:
        if step.case is None:
            return self._new_picture([asked])
        self._picture = harm_html(asked)
        return self._picture

    def _run_picture(
        self, run: SharedRun, moments: Sequence[Moment], viewpoint: Viewpoint | None = None
    ) -> str:
        if not run.has_cluster:
            return ""
        secrecy = run.secrecy.with_viewpoint(viewpoint)
        return self._new_picture(
            [
                with_diagram(
                    attrs.evolve(moment, secrecy=secrecy, staging=run.staging),
                    run.diagram_at(moment.count, 0),
                )
                for moment in moments
            ]
        )

    def _new_picture(self, moments: Sequence[Moment]) -> str:
        """Return a picture of each branch, or a sentence if the previous picture is the same.

        Students can turn back to each picture, so it must not answer a later question either.
        """
        picture = "".join(
            (f"<p><i>Branch: {escape(moment.branch.name)}</i></p>" if len(moments) > 1 else "")
            + f"<p>{picture_html(attrs.evolve(moment, secrecy=moment.secrecy.with_open_question))}</p>"
            for moment in moments
        )
        if picture and picture == self._picture:
            return "<p><i>The cluster hasn't changed since the last picture.</i></p>"
        self._picture = picture or self._picture
        return picture

    def _numbered(self, question: str, facts: Sequence[str] = ()) -> str:
        self._questions += 1
        known = f"<p>{escape(' '.join(facts))}</p>" if facts else ""
        return f"{known}<p><b>Question {self._questions}. {escape(question)}</b></p>"

    def _add_question(
        self, introduction: str, question: Question, servers: int, answer: str | None
    ) -> None:
        head = self._numbered(on_paper(question), question.facts)
        if question.about_bug == "code":
            # This question has only empty lines, which cannot reveal the previous answer.
            self._open.clear()
        has_run = self._cluster != _NO_CLUSTER
        self._add_to_sheets(introduction + head + answer_form(question, servers, has_run=has_run))
        if has_run:
            self._open.add(self._cluster)
        self.solutions.add(head + answer_html(question, answer))

    def _add_to_sheets(self, html: str) -> None:
        """Add a section. If the section can show the answer to a question, begin the next page."""
        if html and self._open and (self._cluster is None or self._open & {None, self._cluster}):
            self.sheets.end_page("<p><i>Write your answer before you turn the page.</i></p>")
            self._open.clear()
        self.sheets.add(html)


def _case_table(part: StepPart | None) -> str:
    """Return the moves of the case that a part asks, or an empty text for another question."""
    case = part.start.state.current.case if part else None
    return moves_html(case, part.start.moment) if part and case else ""


def _finished_diagrams(step: LessonStep, solved: dict[int, StepPart]) -> list[Moment]:
    """Return the last moment of each diagram of a step, unless a question already has this picture."""
    parts = (solved[block.line] for block in step.blocks if block.line in solved)
    last = {
        request_at(position.state.current, position.state.current.block_index): position
        for part in parts
        for position in (part.start, part.end)
        if diagram_of(position.moment)
    }
    return [position.moment for position in last.values() if not position.state.is_asking]


def _is_slide(lesson: Lesson) -> bool:
    """Return whether a lesson only wraps the sliders of a slide, and repeats its title."""
    first, *others = lesson.steps
    return not others and first.is_only_study and first.title == lesson.title


def _cluster_of(part: HandoutPart) -> _Cluster:
    if not isinstance(part.content, SharedRun) or any(
        isinstance(passage, str) for passage in part.content.passages
    ):
        return None
    return _cluster_of_run(part.content)


def _cluster_of_run(run: SharedRun) -> _Cluster:
    settings = run.stretches[0].history.settings
    return (settings.servers, settings.seed) if run.has_cluster else _NO_CLUSTER


def _asks_about(part: HandoutPart, run: SharedRun) -> bool:
    other = part.content
    if not isinstance(other, SharedRun) or _cluster_of_run(other) != _cluster_of_run(run):
        return False
    return any(isinstance(passage, Prediction) for passage in other.passages)


def _moment_of(stretch: Stretch, prediction: Prediction) -> Moment:
    """Return the state of a stretch at the time of a question."""
    asked, branch = prediction.asked, stretch.branch
    count = asked.count if branch is asked.branch else branch.count_at(asked.time_us)
    return Moment(stretch.history, branch, count, int(asked.time_us))


def _question_lines(step: LessonStep) -> list[int]:
    return [block.line for block in step.blocks if isinstance(block, Question | Fix)]


def _for_students(lesson: Lesson, step: LessonStep, numbers: range) -> list[Block]:
    """Return the texts and tasks of a step that belong on sheets with the steps ``numbers``."""
    # The code of a hidden bug would reveal which rule contains the bug.
    kinds = Task if lesson.hidden_variant else (Task, WritingTask)
    end = max(_question_lines(step), default=inf)
    before = [block for block in step.blocks if block.line < end]
    tasks: list[Block] = [block for block in before if isinstance(block, (kinds, SliderBlock))]
    if any(question.about_bug == "code" for question in step.predictions):
        return tasks  # The text describes versions of the code, which the sheets omit.
    questions = [line for number in numbers for line in _question_lines(lesson.steps[number])]
    is_summary = questions and max(questions) < step.line
    # In a challenge or a search for a bug, the text says what the tasks allow.
    if is_summary and not (tasks and (lesson.is_challenge or lesson.hidden_variant)):
        return tasks
    return tasks + [block for block in before if isinstance(block, Prose | PlayedAction)]
