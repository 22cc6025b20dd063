"""What a shared page shows: a run or a step of a lesson, with texts and questions."""

from collections.abc import Iterator, Mapping, Sequence

import attrs

from raftviz.core.explain.events.outcomes import headline
from raftviz.core.reason_words.table import reason_phrase
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.scenario.condition_parser import Condition, parse_condition
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.session import MAX_EVENTS_OF_A_LESSON, Session
from raftviz.core.session.staged_diagram import DiagramStop, StagedDiagram, with_diagram
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.stop_context import StopContext
from raftviz.core.session.stretch import Stretch
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.details import USUAL_DETAILS, Details
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import NO_SECRETS, Secrecy
from raftviz.core.sim.secrecy.sources import of_slide
from raftviz.core.sim.staging import UNSTAGED, Staging
from raftviz.core.sim.units import US_PER_S, ms_text
from raftviz.raft.sentences import paragraph
from raftviz.raft.server import Candidate
from raftviz.teaching.lessons.model.blocks import (
    Block,
    Bugfix,
    PlayedAction,
    Prose,
    SliderBlock,
    SliderTask,
    Task,
)
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.paper_text import on_paper
from raftviz.teaching.lessons.model.pointing import without_answers
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Option, Question
from raftviz.teaching.lessons.running.attacks import Attack, solution_attack
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import StepPart, walk
from raftviz.teaching.lessons.running.step_diagrams import step_diagram
from raftviz.teaching.lessons.running.step_progress import shared_events
from raftviz.teaching.lessons.running.stop_contexts import answer_context
from raftviz.teaching.lessons.sharing.lesson_parts import (
    PagePart,
    omission_texts,
    panels_below_stage,
    parts_of_step,
)
from raftviz.teaching.lessons.sharing.page_passages import (
    check_case,
    narrated_blocks,
    only_closes,
    played_blocks,
    proof_texts,
    result_position,
    work_sentence,
)
from raftviz.teaching.lessons.sharing.slider_texts import prepared_markdown
from raftviz.tools.experiments.studies import SliderStudy

MAX_SHARED_EVENTS = 100_000
"""The maximum number of events that a page shows in each branch. A browser would need too long for more."""

_MOST_ENTRIES = 3
"""The maximum number of log entries about which raftviz suggests a question."""

_OWN_PANELS = (PanelId.HISTORY, PanelId.WHY, PanelId.RULES, PanelId.SYMBOLS)
"""The panels whose contents a shared page shows in its own way."""


class ShareError(ValueError):
    """Raised if a run cannot be shared. The message explains the reason."""


@attrs.frozen
class Prediction:
    """A question that is asked at the position ``asked``. The answer is visible at the position ``known``.

    ``correct`` is the index of an option or a number. It is None if no answer is correct.
    """

    question: Question
    asked: Cursor
    known: Cursor
    correct: float | None
    story_start: Cursor | None = None
    """Where the story of a wrong decision begins, or None if none plays. ``asked`` can be on another branch."""

    @property
    def has_viewpoint(self) -> bool:
        """Whether readers see only what one server knows."""
        return isinstance(self.question, DecisionQuestion) or bool(self.question.own_server)

    def is_asked_after(self, moment: Moment) -> bool:
        """Return whether readers can see a moment before they answer."""
        if moment.branch is self.known.branch:
            return moment.count <= self.asked.count
        return moment.time_us <= self.asked.time_us

    def has_answer_at(self, moment: Moment) -> bool:
        """Return whether readers reach a moment only after they have answered."""
        if moment.branch is self.asked.branch:
            return moment.count > self.asked.count
        return moment.time_us > self.asked.time_us

    def is_open_at(self, moment: Moment) -> bool:
        """Return whether readers can see a moment before they see the answer."""
        if moment.branch is self.known.branch:
            return moment.count <= self.asked.count or moment.count < self.known.count
        return moment.time_us <= self.known.time_us

    @property
    def text(self) -> str:
        """The facts that readers need, and the question."""
        return " ".join([*self.question.facts, self.question.question])


@attrs.frozen
class PlayedWork:
    """Tasks or a ``{play}`` that a page plays from ``start`` to ``end``. Their own effect is visible at ``result``."""

    blocks: tuple[Block, ...]
    start: Cursor
    result: Cursor
    end: Cursor

    @property
    def text(self) -> str:
        """The sentences in Markdown."""
        return "\n\n".join(map(block_text, self.blocks))


@attrs.frozen
class OfferedRules:
    """The rules of a ``{fix}``, which readers try against the solution's attack."""

    fix: Fix
    attack: Attack

    @property
    def text(self) -> str:
        """The question and the rules."""
        return " ".join([self.fix.question, *(option.text for option in self.fix.options)])


RunPassage = str | Prediction | PlayedWork | OfferedRules


@attrs.frozen
class CaptionedStop:
    """A position at which the page of a talk waits for the reader, with its caption as plain text."""

    position: Cursor
    caption: str
    follows_question: bool


@attrs.frozen
class ReaderChoice:
    """What a page plays after the reader has pressed the button with the text ``label``."""

    label: str
    stretch: Stretch
    forks: "tuple[Fork, ...]"

    def all_stretches(self) -> Iterator[Stretch]:
        """Yield the stretch of this choice, and those of all later choices."""
        yield self.stretch
        for fork in self.forks:
            for choice in fork.choices:
                yield from choice.all_stretches()


@attrs.frozen
class Fork:
    """A position at which readers can leave a stretch. ``label`` is the text of the button that stays."""

    position: Cursor
    label: str
    choices: tuple[ReaderChoice, ...]


@attrs.frozen
class DiagramCue:
    """After these numbers of events and of revealed answers, a page shows this diagram, or the stage."""

    count: int
    answers: int
    diagram: StagedDiagram | None


@attrs.frozen
class SharedRun:
    """A run on a shared page. A comparison has two stretches, and all other runs have one.

    ``passages`` are texts in Markdown, and questions. Readers see a passage after they have answered the
    questions and watched the tasks before it. If ``is_whole`` is True, the page contains the whole session
    with all branches.
    """

    title: str
    stretches: tuple[Stretch, ...]
    passages: tuple[RunPassage, ...] = ()
    pictures: Mapping[str, str] = attrs.field(factory=dict)
    is_whole: bool = False
    shows_notes: bool = True
    """Whether the page shows the bookmarks and the notes of the branches."""
    staging: Staging = attrs.field(default=UNSTAGED, kw_only=True)
    secrecy: Secrecy = NO_SECRETS
    """What the page omits even after all answers, such as terms that its lesson has not introduced."""
    played: ReaderChoice | None = None
    """If readers can choose, the first stretch with its forks. It can end later than in ``stretches``."""
    omitted_choices: int = 0
    """The number of branches and faults that readers cannot choose, because of the limits of a page."""
    has_cluster: bool = True
    """See ``Lesson.has_cluster``."""
    parts: frozenset[PagePart] = frozenset(PagePart)
    panels: tuple[str, ...] = ()
    """The ids of the panels below the stage."""
    study: SliderStudy | None = None
    """The study of sliders, whose timelines the passages need as further pictures."""
    lesson: str = ""
    """If the run is a step, the name of its lesson. The page then shows one passage at a time."""
    closing: Cursor | None = None
    """In a step, the moment of the texts after the last question or task."""
    proof: tuple[str, ...] = ()
    tells_significant_events: bool = False
    """Whether a pause tells the last significant event, as in free play. Lessons and slides tell the last milestone."""
    diagrams: tuple[DiagramCue, ...] = ()
    stops: tuple[CaptionedStop, ...] = ()
    case_end: Moment | None = None
    """If the step has a case, its last position with the secrecy of the open case."""

    def diagram_at(self, count: int, answers: int) -> StagedDiagram | None:
        """Return the diagram after these numbers of events and of revealed answers."""
        reached = [cue for cue in self.diagrams if cue.count <= count and cue.answers <= answers]
        return reached[-1].diagram if reached else None

    def diagram_moments(self, answers: int) -> Iterator[Moment]:
        """Yield the moments that readers can reach after this number of revealed answers, with their diagrams."""
        waiting = [passage for passage in self.passages if isinstance(passage, Prediction)][
            answers:
        ]
        for moment in attrs.evolve(self, passages=tuple(waiting)).moments(self.stretches[0]):
            if not waiting or moment.count <= waiting[0].known.count:
                yield with_diagram(moment, self.diagram_at(moment.count, answers))

    @property
    def texts(self) -> list[str]:
        """The passages, with the words of each question in its place, and the captions."""
        texts = (passage if isinstance(passage, str) else passage.text for passage in self.passages)
        return [*filter(None, texts), *self.proof, *(stop.caption for stop in self.stops)]

    def stop_context_at(self, moment: Moment, stretch: Stretch) -> StopContext | None:
        """If a page stops after these events for a question, an answer or its end, return what this is about."""
        questions = (
            passage for passage in reversed(self.passages) if isinstance(passage, Prediction)
        )
        for prediction in questions if stretch is self.stretches[0] else ():
            if moment.count == prediction.asked.count:
                return StopContext()
            if moment.count == prediction.known.count:
                return answer_context(prediction.question, prediction.known, moment)
        ends = [passage.end for passage in self.passages if isinstance(passage, PlayedWork)]
        ends += (stop.position for stop in self.stops)
        is_end = any(moment.count == end.count for end in (*ends, stretch.end))
        return StopContext(since=stretch.start.count) if is_end else None

    def moments(self, stretch: Stretch) -> Iterator[Moment]:
        """Yield the moments of a stretch. Those that readers can see before an answer keep it secret."""
        questions = [passage for passage in self.passages if isinstance(passage, Prediction)]
        asking, playing = self.secrecy.with_open_question, self.secrecy.before_answer
        for moment in stretch.moments(self.secrecy, self.staging):
            unanswered = [prediction for prediction in questions if prediction.is_open_at(moment)]
            views = (
                prediction.question.viewpoint_at(moment)
                for prediction in unanswered
                if prediction.asked.count == moment.count
            )
            if viewpoint := next(filter(None, views), None):
                yield attrs.evolve(moment, secrecy=asking.seen_from(viewpoint))
            elif any(prediction.is_asked_after(moment) for prediction in unanswered):
                yield attrs.evolve(moment, secrecy=asking)
            elif not unanswered:
                yield moment
            elif all(prediction.has_answer_at(moment) for prediction in unanswered):
                yield attrs.evolve(moment, secrecy=playing.on_way_to(self.secrecy))
            else:
                yield attrs.evolve(moment, secrecy=playing)


def sides_of(session: Session) -> tuple[HistoryCursor, ...]:
    """Return the session, or the left and the right side of its comparison."""
    if session.compared is None:
        return (session,)
    return (session.compared, session) if session.is_right else (session, session.compared)


def shared_session(
    sides: Sequence[HistoryCursor], title: str, from_us: int | None = None, to_us: int | None = None
) -> SharedRun:
    """Return the current branches of the sides between two times. Raises ShareError.

    Without times, the page contains the whole session. If a branch ends before ``to_us``, continue its
    simulation.
    """
    end_us = max(side.end_of(side.branch) for side in sides) if to_us is None else to_us
    end_us = max(int(side.simulate_until(end_us, MAX_SHARED_EVENTS + 1)) for side in sides)
    start_us = max(from_us or 0, *(side.branch.begins_us for side in sides))
    if start_us >= end_us:
        times = f"{ms_text(start_us, 0)} ms and {ms_text(end_us, 0)} ms"
        raise ShareError(f"nothing happens between {times}; choose a different time range")
    stretches = tuple(Stretch.of_times(side, start_us, end_us) for side in sides)
    if any(len(stretch) > MAX_SHARED_EVENTS for stretch in stretches):
        raise ShareError(
            f"a page can show at most {MAX_SHARED_EVENTS:,} events; choose a shorter time range"
        )
    secrecy = of_slide(sides[0].spoilers.secrecy.shown_details)
    is_whole = from_us is None and to_us is None
    return SharedRun(
        title, stretches, is_whole=is_whole, secrecy=secrecy, tells_significant_events=True
    )


def shared_step(lesson: Lesson, number: int, level: Details = USUAL_DETAILS) -> SharedRun:
    """Return the step with this index, in which the lesson has done the tasks. Raises ScriptError."""
    run = LessonRun(lesson)
    run.session.spoilers.level = level
    step, parts = lesson.steps[number], [*walk(run, range(number, number + 1))]
    check_case(parts[0])
    start, end = parts[0].start.cursor, parts[-1].end.cursor
    follows_answer = len(parts) > 1 and parts[-2].answer and only_closes(parts[-1])
    lead = lesson.title if lesson.title.endswith("?") else f"{lesson.title}:"
    return SharedRun(
        step.title if step.study and step.title == lesson.title else f"{lead} {step.title}",
        (Stretch(run.session, _on_last_branch(start, end), end),),
        (*omission_texts(step, _OWN_PANELS), *_step_passages(lesson, parts, end)),
        lesson.pictures,
        shows_notes=False,
        secrecy=without_answers(run.view.secrecy, step.predictions),
        staging=attrs.evolve(run.view.staging, diagram=None),
        diagrams=tuple(_diagram_cues(run, parts)) if step.diagrams else (),
        has_cluster=lesson.has_cluster and not step.is_only_study,
        study=step.study,
        parts=parts_of_step(lesson, number, hides_bug=run.session.history.is_bug_hunt),
        panels=panels_below_stage(step),
        lesson=lesson.name or lesson.title,
        closing=_on_last_branch(parts[-2].result, end) if follows_answer else end,
        proof=proof_texts(step),
        case_end=parts[0].start.moment if step.case else None,
    )


def _diagram_cues(run: LessonRun, parts: Sequence[StepPart]) -> Iterator[DiagramCue]:
    """Yield the picture of each part of a solved step. A diagram grows up to the last part that shows it."""
    session, end = run.session, parts[-1].end.cursor
    diagrams = [
        step_diagram(session, run.current, part.start.state.current.block_index) for part in parts
    ]
    for at, (part, diagram) in enumerate(zip(parts, diagrams, strict=True)):
        stops = tuple(
            DiagramStop.at(session, _on_last_branch(position.cursor, end), position.moment.secrecy)
            for other, shown in zip(parts, diagrams, strict=True)
            for position in (other.start, other.end)
            if diagram and shown == diagram and not position.moment.secrecy.hides_cluster
        )
        closes = at and part.is_last and parts[at - 1].answer and only_closes(part)
        start = _on_last_branch(parts[at - 1].result if closes else part.start.cursor, end)
        answers = sum(bool(earlier.answer) for earlier in parts[:at])
        yield DiagramCue(
            start.count, answers, attrs.evolve(diagram, stops=stops) if diagram else None
        )


def _on_last_branch(position: Cursor, end: Cursor) -> Cursor:
    """Move a position to the branch of a step's end, because a step can go back to a bookmark."""
    count = shared_events(position, end.branch)
    time_us = position.time_us if count == position.count else end.branch.time_at(count)
    return Cursor(end.branch, count, min(time_us, end.time_us))


def _step_passages(lesson: Lesson, parts: Sequence[StepPart], end: Cursor) -> Iterator[RunPassage]:
    """Yield the passages of a solved step that ends at the position ``end``."""
    for part in parts:
        positions = part.start.cursor, result_position(part), part.end.cursor
        start, result, following = (_on_last_branch(position, end) for position in positions)
        yield from filter(None, map(block_text, narrated_blocks(part)))
        if answer := part.answer:
            story_start = answer.asked_at if answer.decision and not lesson.is_test else None
            yield Prediction(answer.question, start, result, answer.correct.value, story_start)
        elif fix := part.start.state.current.open_fix:
            yield OfferedRules(fix, solution_attack(lesson, fix))
        elif (played := played_blocks(part)) and following.count > start.count:
            yield PlayedWork(tuple(played), start, result, following)
        else:  # Nothing plays, so the texts would fold unread.
            yield from filter(None, map(block_text, played))


def block_text(block: Block) -> str:
    """Return what readers see of a block. They see no hints, no solutions and no notes for teachers."""
    match block:
        case Prose() | PlayedAction():
            return on_paper(block)
        case SliderBlock():
            return prepared_markdown(block.study)
        case SliderTask():
            return f"> *Task in the raftviz app:* {work_sentence(block)}"
        case Task():
            return f"> *Task (this page does it for you):* {work_sentence(block)}"
        case Bugfix():
            return f"With the bug:\n~~~\n{block.bug}\n~~~\nCorrect:\n~~~\n{block.correct}\n~~~"
    return ""


# Questions about any moment of a run

QUESTION_US = 2 * US_PER_S
"""How long a run continues after a question if its answer is not known earlier."""


def yes_or_no(text: str, check: Condition, until: Condition | None = None) -> Question:
    """Return a question whose answer is yes if ``check`` is true as soon as ``until`` is true.

    Without ``until``, the answer is yes if ``check`` becomes true.
    """
    options = (Option("Yes", check, 0), Option("No", check.negated, 0))
    question = Question(0, text, "", options, "", None, until or check, QUESTION_US)
    return attrs.evolve(question, asks_whether=True, is_shuffled=False)


def suggested_questions(moment: Moment) -> Iterator[Question]:
    """Yield questions about what happens after a moment."""
    hosts = moment.state.hosts

    def condition(text: str) -> Condition:
        return parse_condition(text, len(hosts))

    for host in hosts.values():
        if host.is_up and isinstance(host.server.role, Candidate):
            me, term = f"S{host.id}", host.server.current_term
            wins = condition(f"leader == {me} and {me}.term == {term}")
            ends = condition(f"leader.term >= {term} or {me}.term > {term}")
            yield yes_or_no(
                f"Will {moment.naming.name(host.id)} win the election in term {term}?", wins, ends
            )
    leader = leader_of(hosts)
    elected = condition(f"leader.term > {leader.server.current_term if leader else 0}")
    text = "Which server will be the next leader?"
    yield Question(0, text, "", (), "", condition("leader"), elected, QUESTION_US)
    if leader is not None:
        yield yes_or_no(
            f"Will the servers elect another leader after {moment.naming.name(leader.id)}?", elected
        )
    committed = moment.committed
    logs = [host.server.log for host in hosts.values()]
    commands = {
        entry.command.text: None
        for log in logs
        for entry in log.slice_with_compacted(committed.last_index_in(log) + 1, log.last_index)
        if entry.command is not None and len(entry.text) < 30 and not {*'"\\'} & {*entry.text}
    }
    # The command of a repeated request can already be committed in an earlier entry.
    open_commands = [command for command in commands if not committed.has_command(command)]
    for command in open_commands[:_MOST_ENTRIES]:
        yield yes_or_no(f"Will {command} be committed?", condition(f'committed("{command}")'))
    yield yes_or_no(
        "Will the servers violate one of Raft's properties?", condition("any_violation")
    )


def predicted(cursor: HistoryCursor, asked: Cursor, question: Question) -> Prediction:
    """Find the answer to a question in the later events of a branch. Raises ShareError.

    Later actions in the branch count, too. If the branch ends too early, continue its simulation.
    """
    branch, end_us = asked.branch, asked.time_us + question.within_us
    scene = StateCursor(cursor.history, branch, asked.count, asked.count, cursor.checker)
    question, until = question.asked_in(scene), question.until
    if until is not None and until.holds(scene):
        raise ShareError(
            "readers can already see the answer at this point; choose a different question"
        )
    simulator = cursor.second_cursor()
    simulator.restore_cursor(asked)
    if until is not None:
        end_us = max(end_us, cursor.end_of(branch))
    is_due = False
    while question.is_simulated and not is_due and simulator.next_us <= end_us:
        if simulator.count - asked.count >= MAX_EVENTS_OF_A_LESSON:
            break
        simulator.step()
        scene.at(simulator.count)
        is_due = until is not None and until.holds(scene)
    known, correct = simulator.cursor, question.answer_in(scene)
    if correct is None or not (is_due or until is None or question.asks_whether):
        raise ShareError("this run doesn't answer that question; choose a different one")
    record = branch[known.count - 1] if is_due else None
    is_whiteboard = cursor.history.network_at(branch, known.count).is_whiteboard
    limit = "" if is_whiteboard else f" up to {ms_text(int(known.time_us), 0)} ms"
    because = f"That's the answer for this run{limit}." if until else ""
    if record is not None:
        found = cursor.checker.violations_at(branch, known.count)
        violated = [violation for violation in found if violation.event == known.count - 1]
        naming = cursor.history.naming_in(branch)
        sentences = [reason_phrase(reason) for reason in record.because] or [
            headline(record, naming).phrase
        ]
        because = str(naming.renamed(violated[0].account if violated else paragraph(*sentences)))
    return Prediction(
        attrs.evolve(question, because=question.because or because), asked, known, correct
    )
