"""Create the paragraphs and cards of a lesson step."""

from collections.abc import Callable, Iterator
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QWidget

from raftviz.teaching.lessons.model.blocks import (
    Block,
    Bugfix,
    PlayedAction,
    Prose,
    RunComparison,
    SliderBlock,
    SliderTask,
    Task,
    WritingTask,
)
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.passages import is_narration, is_work
from raftviz.teaching.lessons.model.pointing import lettered_choices
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.model.step_needs import suspect_rules
from raftviz.teaching.lessons.running.against_raft_offer import compared_win
from raftviz.teaching.lessons.running.answers import result_of_test
from raftviz.teaching.lessons.running.attention import needs_return_note
from raftviz.teaching.lessons.running.folding import Folding
from raftviz.teaching.lessons.running.hints import OfferedHint
from raftviz.teaching.lessons.running.offered_exercises import offered_exercises
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.slider_goals import meets_goal
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.teaching.lessons.running.task_result import only_plays
from raftviz.teaching.lessons.running.task_status import stopwatch_text
from raftviz.teaching.lessons.running.taught_lines import lines_after_answer
from raftviz.teaching.slides.slide_text import SlideText
from raftviz.ui.base.qt.announcements import UNSPOKEN
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.labels import (
    EXPLANATION_SCALE,
    PROSE_SCALE,
    READING_SCALE,
    TASK_SCALE,
    text_label,
)
from raftviz.ui.base.widgets.markdown import is_step_link, rich_text
from raftviz.ui.base.widgets.plain_text import set_html
from raftviz.ui.panels.rules.excerpt import FigureExcerpt
from raftviz.ui.teaching.lessons.cards.against_raft_cards import (
    AgainstRaftCard,
    against_raft_button,
    attempt_widgets,
    raft_offers,
)
from raftviz.ui.teaching.lessons.cards.boxes import (
    CodeComparison,
    QuestionCard,
    RulesCard,
    StepCard,
    TaskCard,
    WritingCard,
    WritingLink,
    explanation_label,
    linked_label,
)
from raftviz.ui.teaching.lessons.cards.challenge_cards import MovesCard, wrong_rule_widgets
from raftviz.ui.teaching.lessons.cards.exercise_offer import ExerciseOffer
from raftviz.ui.teaching.lessons.cards.figure_lines import RanLinesCard
from raftviz.ui.teaching.lessons.cards.fix_cards import fix_cards, slide_rules_card, trial_card
from raftviz.ui.teaching.lessons.cards.mistake_cards import belief_cards, rule_after_tasks
from raftviz.ui.teaching.lessons.cards.proof_card import proof_cards
from raftviz.ui.teaching.lessons.cards.recap_card import RecapCard
from raftviz.ui.teaching.lessons.cards.result_card import result_card, solution_card
from raftviz.ui.teaching.lessons.column.case_slide import CaseSlide
from raftviz.ui.teaching.lessons.column.folded_lines import FoldedLines, premise_of
from raftviz.ui.teaching.lessons.column.slide_column import SlideColumn
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.control.homework_step import tasks_note
from raftviz.ui.teaching.lessons.polls.widgets import PollResult
from raftviz.ui.teaching.lessons.questions.case_card import CaseCard
from raftviz.ui.teaching.lessons.questions.decide_card import decide_card
from raftviz.ui.teaching.lessons.questions.mistake_card import MistakeCard
from raftviz.ui.teaching.lessons.questions.question_card import (
    SEVERAL_HANDS,
    PredictCard,
    add_slide_question,
)

RETURNED = "We reset the cluster here, so it may not be the way you left it."

GOOD_PLACE_TO_STOP = "This is a good place to stop. raftviz keeps your place."

EVENT_LABEL = "last-event"
"""The name of the label in which a slide shows the sentence about the last event."""

_USUAL_EVENT = (
    "S1 got votes from a majority, so it became the leader in term 2. Now it's sending heartbeats."
)
"""A slide reserves the room of this text for the sentence about an event."""


def _event_label() -> QLabel:
    label = text_label()
    label.setObjectName(EVENT_LABEL)
    label.setProperty(UNSPOKEN, "true")  # It is announced as a result.
    return label


class StepWidgets:
    """Creates the widgets for the blocks that the student may already see."""

    def __init__(self, lessons: LessonController, controller: SessionController) -> None:
        self._lessons, self._controller = lessons, controller
        self.theme: Theme = LIGHT
        self.hint: QWidget | None = None
        """The card with the latest hint, or None."""
        self.new_sliders: Callable[[], QWidget] = QWidget
        """Creates the sliders of the current step."""
        self.sample_sliders: Callable[[tuple[int, ...]], QWidget] = lambda _: QWidget()
        """Creates the sliders at the given positions, to measure them."""

    @property
    def task_note(self) -> str:
        """What a series of lessons says about the open task."""
        return self._lessons.series.task_note if self._lessons.series else ""

    def _size(self, scale: float) -> float:
        """Return the size of the author's words. A projector enlarges the whole page instead."""
        return READING_SCALE if self._lessons.audience.is_enlarged else scale

    def for_slide(self, run: LessonRun | None, text: SlideText) -> SlideColumn:
        """Return the text of a slide's stop, with its question or its sliders."""
        self.hint = None
        texts = self._slide_texts(run, text)
        if text.shows_case:
            return CaseSlide(text, self._lessons, self.theme, is_sample=False).column(texts)
        if text.open_fix:
            return SlideColumn(texts, [slide_rules_card(text.open_fix, self._lessons, self.theme)])
        step, at = run.current if run else None, text.question
        if text.tells_events and not (step and (step.study or (step.question and at is not None))):
            texts.append(_event_label())
        if run is None or step is None:
            return SlideColumn(texts)
        sliders = [self.new_sliders()] if step.study and step.question is None else []
        # The lesson reaches another stop before its text does.
        if at is None or not (at in step.answers or (step.question and at == step.block_index)):
            return SlideColumn(texts, sliders, has_sliders=bool(sliders))
        card = next(self._cards(step.step.blocks[at], at, run))
        remarks = card.remarks if isinstance(card, PredictCard) else []
        # After an answer, the lesson's texts continue its explanation.
        texts = [*remarks, *texts] if text.blocks and at in step.answers else [*texts, *remarks]
        return SlideColumn([*texts, *sliders], [card])

    def slide_sample(self, run: LessonRun | None, text: SlideText, event: str = "") -> SlideColumn:
        """Return a column without controls for any stop. ``event`` is the sentence about its last event."""
        texts, step, question = self._slide_texts(run, text), text.step, text.asked
        if text.shows_case:
            return CaseSlide(text, self._lessons, self.theme, is_sample=True).column(texts)
        if text.open_fix:
            return self.for_slide(run, text)
        if text.tells_events and not (step and step.study):
            texts.append(text_label(event or _USUAL_EVENT))
        if run is None or step is None:
            return SlideColumn(texts)
        # The lesson can reach another step before its text does.
        has_sliders = step.study and step.study is run.current.study and step.question is None
        sliders = [self.sample_sliders(step.slider_positions)] if has_sliders else []
        if question is None:
            return SlideColumn(texts, sliders, has_sliders=bool(sliders))
        is_open = step.question is not None
        remark = " ".join(question.brief_facts) if is_open else question.because
        if text.explains and remark:
            texts.append(explanation_label(remark, self._lessons, self.theme))
        if is_open and question.kind == "several":
            texts.append(text_label(SEVERAL_HANDS))
        card, answers = QuestionCard(""), lettered_choices(question, run.lesson.servers)
        add_slide_question(card, question, self._lessons, self.theme)
        answer = None if text.question is None else step.answers.get(text.question)
        truth = answer.correct.value if answer and answer.is_revealed else None
        right = [value for value in answers if question.is_part_of(value, truth)]
        result = PollResult(
            answers, Poll(()), self.theme, right, is_code=text.hides_picture, on_slide=True
        )
        result.clicked.connect(self._lessons.audience.answer_clicked)
        card.add(result)
        return SlideColumn([*texts, *sliders], [card])

    def _slide_texts(self, run: LessonRun | None, text: SlideText) -> list[QWidget]:
        texts: list[QWidget] = [text_label(text.sentence)] if text.sentence else []
        if run is None:
            return texts
        for block in text.blocks:
            if isinstance(block, Prose):
                texts.append(self._prose(block.text, run, scale=1.0))
            elif isinstance(block, Bugfix):
                texts.append(CodeComparison(block, self.theme, on_slide=True))
            else:
                texts += self._cards(block, 0, run)
        return texts

    def _block_widgets(self, run: LessonRun) -> list[QWidget]:
        """Return the folded lines, the unfolded texts and the open work. A side trip has only its answer."""
        step, folding, widgets = run.current, run.folding, list[QWidget]()
        if decided := self._lessons.side_trips.decided:
            return [MistakeCard(decided, run, self._lessons, self.theme)]
        for at, answer in step.answers.items():
            if self._lessons.side_trips.is_about(answer):
                return [*self._cards(step.step.blocks[at], at, run)]
        # Words that stand alone below the lines explain a result, and have the room for it.
        is_alone = not (step.study or any(is_work(step.block_at(at)) for at in folding.blocks))
        scale = self._size(EXPLANATION_SCALE if is_alone and folding.folded else PROSE_SCALE)
        for at, block in enumerate(step.step.blocks):
            if (is_narration(block) or is_work(block)) and at not in folding.blocks:
                continue
            if block is run.lesson.wrong_rule:
                continue
            if isinstance(block, PlayedAction):
                card = self._card_for("Watch", widgets)
                card.add_task(block, self._lessons, done=at not in folding.work, only_watches=True)
            elif isinstance(block, Task):
                self._add_task(block, at, run, self._card_for("Try it", widgets))
            elif isinstance(block, Prose) and is_narration(block):
                widgets.append(self._prose(block.text, run, scale))
            else:
                widgets += self._cards(block, at, run)
        # The lines keep their places while one is open, and never push sliders down.
        lines = self._lines(run.passages.opened.folding if run.passages.opened else folding, run)
        return [*widgets, *lines] if step.study else [*lines, *widgets]

    def _lines(self, folding: Folding, run: LessonRun) -> Iterator[QWidget]:
        if run.current.case:  # The list of moves needs the room.
            return
        blocks, rule = run.current.step.blocks, run.lesson.wrong_rule
        earlier = [
            text
            for text in folding.folded
            if text not in folding.later and any(blocks[at] is not rule for at in text.blocks)
        ]
        if earlier:
            premise = premise_of(run.current, folding)
            yield FoldedLines("Earlier", earlier, run, self._lessons, premise)
        if folding.later:
            yield FoldedLines("Later", folding.later, run, self._lessons)

    def _add_task(self, task: Task, at: int, run: LessonRun, card: TaskCard) -> None:
        card.add_task(
            task,
            self._lessons,
            done=at in run.current.done_tasks,
            only_watches=only_plays(run.current, task),
        )
        card.add_stopwatch(partial(stopwatch_text, run.current, at, run.session))
        if isinstance(task, SliderTask) and run.current.study:
            card.add(8, self.new_sliders())
            if at in run.current.done_tasks:
                positions = run.current.slider_positions or task.study.start
                card.mark_last_task(done=meets_goal(task.study, positions))

    def _card_for(self, title: str, widgets: list[QWidget]) -> TaskCard:
        """Return the last widget if it is a list with this title. Otherwise, append such a list."""
        card = widgets[-1] if widgets else None
        if not isinstance(card, TaskCard) or card.accessibleName() != title:
            card = TaskCard(self.theme, title, self._size(TASK_SCALE))
            widgets.append(card)
        return card

    def for_page(self, run: LessonRun) -> list[QWidget]:
        """Return the widgets of a replay, of the closing screen, or of the current step."""
        if player := self._lessons.side_trips.against_raft:
            self.hint = None
            card = AgainstRaftCard(player, self._lessons)
            if self._lessons.audience.slide_text:
                return [card, _event_label()]
            fixes = run.current.step.all(Bugfix) if run.current.case else ()
            return [card, *(CodeComparison(fix, self.theme) for fix in fixes)]
        if player := self._lessons.side_trips.solution:
            self.hint = None
            return [solution_card(player, self._lessons)]
        if attempt := self._lessons.side_trips.attempt:
            self.hint = None
            return attempt_widgets(attempt, self._lessons, self._controller, self.theme)
        if self._lessons.is_closing:
            return [*self.for_closing(run), *raft_offers(run, self._lessons)]
        return self.for_step(run)

    def for_step(self, run: LessonRun) -> list[QWidget]:
        """Return the widgets of the current step, with its hints and notices."""
        step, is_trial = run.current, self._lessons.fixes.player is not None
        widgets: list[QWidget] = (
            [trial_card(self._lessons, self.theme)] if is_trial else self._block_widgets(run)
        )
        self._add_move_cards(run, widgets)
        if not step.step.blocks:  # A slide keeps its question from the class until its stop.
            widgets += [
                StepCard("There's a poll later in this slide", text_label(asked.question))
                for asked in run.lesson.steps[run.number].predictions
            ]
        if note := self.task_note:
            self._card_for("Try it", widgets).add(text_label(note, tone="accent"))
        if step.current_tasks and (rules := suspect_rules(run.lesson, run.number)):
            widgets.append(StepCard("The bug is in one of these rules", *map(text_label, rules)))
        self.hint = None
        for hint in self.open_hints(run):
            self.hint = StepCard(hint.title, self._hint_label(hint, run))
            widgets.append(self.hint)
        if needs_return_note(run) and not self._lessons.rules_cover_stage:
            widgets.insert(0, text_label(RETURNED, tone="accent"))
        tasks_count = self._lessons.is_homework and not self._lessons.active.stakes.follows_page()
        if tasks_count and (note := tasks_note(self._lessons.progress.store, run)):
            widgets.insert(0, text_label(note, tone="accent"))
        if self._lessons.side_trips.is_away or run.reveals.approached:
            return widgets
        if not run.passages.opened:
            widgets += raft_offers(run, self._lessons)
            widgets += rule_after_tasks(run, self._lessons)
        widgets += proof_cards(run, self._lessons, self.theme)
        if run.lesson.rules is not None and not (run.is_finished or run.lesson.lists_moves):
            widgets.append(RulesCard(run.lesson.rules))
        return [*widgets, *self._figure_lines(run), *self._footnotes(run)]

    def _figure_lines(self, run: LessonRun) -> Iterator[QWidget]:
        """Yield the lines behind an answer, and those of a finished step. The former could answer graded questions."""
        lessons, step, show = self._lessons, run.current, self._lessons.side_trips.show_rule
        is_graded = lessons.is_homework or lessons.active.stakes.is_open_homework(run.lesson)
        if not (is_graded or lessons.side_trips.player) and (ran := lines_after_answer(run)):
            yield RanLinesCard(ran, run.session.moment, self.theme, show)
        if step.is_done and step.step.rule_ids and not lessons.rules_cover_stage:
            yield FigureExcerpt(step.step.rule_ids, self.theme, show)
        if step.is_done and lessons.next_part:
            yield text_label(GOOD_PLACE_TO_STOP, tone="accent", scale=READING_SCALE)

    def _add_move_cards(self, run: LessonRun, widgets: list[QWidget]) -> None:
        """Put the wrong rule at the top, and the moves with their result below the task."""
        added: list[QWidget] = (
            [MovesCard(run.session, run.observer.count_actions, self._controller)]
            if run.lesson.lists_moves
            else []
        )
        if result := result_card(run, self._lessons):
            added.append(result)
        tasks = (
            at for at, card in enumerate(widgets, 1) if isinstance(card, TaskCard | FoldedLines)
        )
        below = max(tasks, default=0)
        widgets[below:below] = added
        if rule := run.lesson.wrong_rule:
            widgets[:0] = wrong_rule_widgets(rule, self._lessons, self.theme)

    def _footnotes(self, run: LessonRun) -> Iterator[QWidget]:
        """Yield the limits of the sliders' model, and the links to the step's Python exercises."""
        if (study := run.current.study) and study.omits:
            yield text_label(f"What the model leaves out: {study.omits}", tone="muted")
        if run.lesson.has_work and run.current.is_done:
            for task in run.current.step.all(WritingTask):
                yield WritingLink(task, self._lessons)
        lessons = self._lessons
        is_studying = lessons.is_in_course and not lessons.audience.is_enlarged
        if is_studying and (rules := offered_exercises(run.lesson, run.number)):
            yield ExerciseOffer(rules, lessons)

    def open_hints(self, run: LessonRun) -> list[OfferedHint]:
        """Return the hints for which the student has asked."""
        return [hint for hint in self._lessons.tasks.hints if hint.level <= run.current.hints]

    def _hint_label(self, hint: OfferedHint, run: LessonRun) -> QLabel:
        if hint.is_markdown:
            return self._prose(hint.text, run)
        return text_label(hint.text, scale=READING_SCALE)

    def _cards(self, block: Block, at: int, run: LessonRun) -> Iterator[QWidget]:
        """Yield the widgets for the block with the index ``at``. Most blocks have one widget or none."""
        match block:
            case SliderBlock() if run.current.study and not block.study.goal:
                yield self.new_sliders()
            case Bugfix():
                yield CodeComparison(block, self.theme)
            case WritingTask() if not run.lesson.has_work:
                yield WritingCard(block, self.theme, self._lessons)
            case RunComparison() if win := compared_win(run, at):
                yield against_raft_button(run, win, self._lessons, is_primary=True)
            case Fix():
                yield from fix_cards(run, self._lessons, self.theme)
            case CaseQuestion() if not self._lessons.audience.slide_text:
                yield CaseCard(run, self._lessons, self._controller, self.theme)
            case Question() if own := decide_card(
                at, run, self._lessons, self._controller, self.theme
            ):
                yield own
            case Question():
                question = run.current.posed.get(at, block)
                card = PredictCard(question, at, self._lessons, self._controller, self.theme)
                yield card
                if card.is_finished:
                    yield from belief_cards(run.current.answers[at], run, self._lessons, self.theme)

    def for_closing(self, run: LessonRun) -> list[QWidget]:
        """Return the closing screen: the student's result, and the optional lessons and challenges that follow."""
        self.hint, card = None, self._result(run)
        card.remove_box()
        cards: list[QWidget] = [card]
        if self._lessons.homework_item:
            return cards
        for title, offers in (
            ("Optional lesson", self._lessons.optional_lessons()),
            ("Optional challenges", self._lessons.following_challenges()),
        ):
            if links := "\n\n".join(f"[{found.title}](lesson:{found.name})" for found in offers):
                cards.append(StepCard(title, self._prose(links, run)))
        return cards

    def _result(self, run: LessonRun) -> StepCard:
        """Return the result of a test, or the recap of a lesson."""
        answers = self._lessons.progress.answers(run)
        if answers and (result := result_of_test(run.lesson, answers)):
            return StepCard("", self._prose(result, run))
        return RecapCard(
            run, self._lessons, lambda text: self._prose(text, run, self._size(PROSE_SCALE))
        )

    def _prose(self, text: str, run: LessonRun, scale: float = READING_SCALE) -> QLabel:
        label = linked_label(self._lessons, scale=scale)
        on_slide = self._lessons.audience.sees_slide
        pictures, is_large = run.lesson.pictures, scale > READING_SCALE
        html = rich_text(
            text, self.theme, pictures, is_link=is_step_link, on_slide=on_slide, is_large=is_large
        )
        set_html(label, html)
        has_links = "href=" in label.text()
        label.setProperty("links", has_links)
        label.setFocusPolicy(Qt.FocusPolicy.TabFocus if has_links else Qt.FocusPolicy.ClickFocus)
        return label
