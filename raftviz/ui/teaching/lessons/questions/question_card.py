"""The card with a question: the possible answers, and the correct answer."""

import attrs
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from raftviz.core.explain.rule_checks.decision_text import answer_line
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.markup.pointer_marks import without_pointers
from raftviz.teaching.lessons.model.paper_text import slide_question
from raftviz.teaching.lessons.model.pointing import (
    lettered_choices,
    marked_words,
    mistaken_marks,
    targets_of,
)
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.editions import OWN_LESSON
from raftviz.teaching.lessons.running.answers import answer_prose, order_name
from raftviz.teaching.lessons.running.deciding_event import stop_position
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer, Poll
from raftviz.teaching.slides.class_vote import GOES_ON, wrong_vote
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.session.picture_form import PictureForm
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.answer_forms import AnswerForm, ListForm, NumberForm, choice_button
from raftviz.ui.base.widgets.buttons import CodeButton, OptionButton, link_button, push_button
from raftviz.ui.base.widgets.labels import EXPLANATION_SCALE, READING_SCALE, TASK_SCALE, text_label
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.lessons.cards.boxes import (
    QuestionCard,
    explanation_label,
    mark_icon,
    sentence_label,
)
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.polls.widgets import PollForm, PollResult
from raftviz.ui.teaching.lessons.questions.point_answers import (
    PointResult,
    are_all_drawn,
    point_answers,
    point_instruction,
)
from raftviz.ui.teaching.student_decisions.cards import verdict_label

YOUR_ANSWER = "your answer"
RIGHT, WRONG = "✓ Correct.", "✗ Not correct."
"""The verdicts on an answer that is code, and so does not fit into a line."""

NO_MISTAKE = "That means the explanation doesn't apply, and your answer won't count as a mistake."
_WATCH = "Watch the simulation. The correct answer will appear here."
ONLY_A_GUESS = "That's OK, it was only a guess."
RIGHT_SO_FAR = "That's right so far, but there's more. What else would you add?"
SEVERAL_HANDS = "Raise your hand for every answer you think is right."
VOTE_AGAIN = "Convince your neighbor, then vote again."
TRY_AGAIN = "Try another answer."
STILL_COUNTS = "That means the explanation doesn't apply, but your answer still counts."
WITHOUT_CHANGE = "Here's what happens without your change:"
RETURN_FIRST = "Go back to that cluster before you answer. The tasks you've finished still count."


def _needs_stage(run: LessonRun) -> bool:
    """Return whether the student has to click in the picture, for a task or for the open question."""
    if question := run.current.question:
        return question.kind != "choose" or bool(targets_of(question, run.lesson.servers))
    return bool(run.current.current_tasks)


def _is_guess(question: Question, lessons: LessonController) -> bool:
    """Return whether a wrong answer costs nothing. In homework, each question has its points."""
    return question.is_guess and not lessons.is_homework


def question_title(question: Question, lessons: LessonController) -> str:
    """Return the word above an open question."""
    if _is_guess(question, lessons):
        return "Guess"
    if question.kind == "decide":
        return "Decide"
    if question.about_bug:  # The title of the step says the same, and code needs the room.
        return ""
    if not question.is_simulated:
        return "Question"
    item = lessons.homework_item
    is_own = item.is_question if item else lessons.run and not lessons.run.lesson.has_cluster
    return "Question" if is_own else "Predict"


def _name_for_order(run: LessonRun, lessons: LessonController) -> str:
    """Return the name that determines the order of the answers."""
    if lessons.active.stakes.follows_page():
        return order_name(lessons.progress.store.student_id())
    stand_in = lessons.stand_in_name if run.lesson.name.startswith(OWN_LESSON) else ""
    return lessons.progress.store.student or stand_in


def add_slide_question(
    card: QuestionCard, question: Question, lessons: LessonController, theme: Theme
) -> None:
    """Begin the card of a slide with the text of its question."""
    label = sentence_label(slide_question(question), lessons, theme)
    card.remove_box()
    card.column.setContentsMargins(0, 8, 0, 2)
    card.add(label)


def answered_question(question: Question, lessons: LessonController, theme: Theme) -> QLabel:
    """Return the small question above a verdict. Its links are about an earlier moment, so it has none."""
    text = without_pointers(question.linked_text) or question.question
    label = sentence_label(text, lessons, theme, scale=READING_SCALE, bold=False)
    label.setProperty("tone", "muted")
    return label


class PredictCard(QuestionCard):
    """Asks a question. After the answer, a line with the verdict and the explanation replace the choices.

    ``at`` is the index of the question in the current step.
    """

    def __init__(
        self,
        question: Question,
        at: int,
        lessons: LessonController,
        stage: SessionController,
        theme: Theme,
    ) -> None:
        run = lessons.run
        assert run is not None
        slide_text = lessons.audience.slide_text
        is_answered = at in run.current.answers
        super().__init__("" if slide_text or is_answered else question_title(question, lessons))
        self._slide_text = slide_text
        self.remarks: list[QWidget] = []
        """On a slide, the facts and the explanation. They stand with its text, so that the card keeps its size."""
        self._lessons, self._theme, self._question = lessons, theme, question
        self._add_question(question, is_answered=is_answered)
        step, self._is_test = run.current, run.lesson.is_test
        answer = step.answers.get(at)
        if answer is not None and answer is run.reveals.approached:
            answer = attrs.evolve(answer, is_revealed=False)
        self._answer, self._is_away = answer, lessons.side_trips.is_away
        self._tried = step.tried(question)
        self._is_incomplete = any(it.is_incomplete for it in step.tries(question)[-1:])
        self.is_finished = answer is not None and answer.is_revealed
        self._is_open = answer is None and at == step.block_index
        """Whether the student can answer now."""
        open_departure = step.question_departure if self._is_open else None
        self.departure = open_departure if answer is None else answer.departure
        self._is_open &= not lessons.steps.needs_return
        self.note = self.add_note(lessons, question, answer)
        self.choices: list[OptionButton] = []
        self.form: AnswerForm | None = None
        self.poll: PollForm | None = None
        self.result: PollResult | None = None
        of_class = lessons.audience.polling if answer is None else answer.poll is not None
        self._answers = _choices(question, run, lessons, of_class=of_class) or _numbers(answer)
        is_counted = of_class and (answer is not None or not lessons.audience.votes_elsewhere)
        has_rows = bool(self._answers and (is_counted or (slide_text and lessons.audience.polling)))
        if has_rows:
            self._add_rows()
        if answer is not None:
            self._add_judgement(answer, run)
        if targets_of(question, run.lesson.servers) and not is_counted:
            self._use_stage(at, run, stage)
        elif not has_rows:
            self._add_answers(is_code=question.about_bug == "code")
        # After a story, the cross on a single answer says enough.
        repeats_try = question.allows_retry or question.kind == "several"
        if answer is None and self._tried and self.departure is None and repeats_try:
            is_right = None if self._is_incomplete else False
            self._add_answer_line(self._tried[-1], run, is_right=is_right)
        self._add_verdict()
        self.way_back = self._add_way_back()
        self.again = self._add_again_button(run)

    def _add_rows(self) -> None:
        """Show the answers to a class: with fields for its votes, or with their result."""
        question, answer, answers = self._question, self._answer, self._answers
        on_slide = self._slide_text is not None
        is_code = on_slide and question.about_bug == "code"
        if answer is None and not self._lessons.audience.votes_elsewhere:
            self.poll = PollForm(answers, self._lessons, is_code=is_code, on_slide=on_slide)
            self.poll.setEnabled(self._is_open)
            self.add(self.poll)
            return
        truth = answer.correct.value if answer and answer.has_verdict else None
        right = [value for value in answers if question.is_part_of(value, truth)]
        poll = answer.poll if answer and answer.poll else Poll(())
        note = ""
        if on_slide and right and any(poll.hands) and question.kind != "several":
            note = f"{poll.hands[[*answers].index(right[0])]} of {sum(poll.hands)} chose the right answer"
        self.result = PollResult(
            answers, poll, self._theme, right, is_code=is_code, on_slide=on_slide, note=note
        )
        self.result.clicked.connect(self._lessons.audience.answer_clicked)
        self.marked.append(self.result)
        self.add(self.result)

    def _remark(self, widget: QWidget) -> None:
        if self._slide_text is None:
            self.add(widget)
        else:
            widget.setParent(self)
            self.remarks.append(widget)

    def _add_question(self, question: Question, *, is_answered: bool) -> None:
        explains = self._slide_text is None or self._slide_text.explains
        if question.facts and explains and not is_answered:
            facts = question.facts if self._slide_text is None else question.brief_facts
            self._remark(text_label(" ".join(facts)))
        if self._slide_text is not None:
            add_slide_question(self, question, self._lessons, self._theme)
            return
        self.remove_box()
        if is_answered:
            self.add(answered_question(question, self._lessons, self._theme))
        else:
            sentence = question.linked_text or question.question
            self.add(sentence_label(sentence, self._lessons, self._theme, scale=TASK_SCALE))

    def _add_verdict(self) -> None:
        explains = self.is_finished or (self._answer is None and bool(self._tried))
        tone = "" if explains or self.departure else "muted"
        scale = EXPLANATION_SCALE if explains and self._slide_text is None else 1.0
        text = "" if self._is_away else self._verdict()
        self.verdict = explanation_label(text, self._lessons, self._theme, scale=scale, tone=tone)
        self._remark(self.verdict)
        self.verdict.setHidden(not text)

    def _add_judgement(self, answer: Answer, run: LessonRun) -> None:
        """Repeat the student's own answer. As soon as it is known, say whether it is right."""
        is_judged = answer.has_verdict and answer.correct.value is not None
        is_judged &= answer.is_right or not _is_guess(self._question, self._lessons)
        if answer.is_own:
            self._add_answer_line(
                answer.value, run, is_right=answer.is_right if is_judged else None
            )

    def _add_answer_line(self, value: float, run: LessonRun, *, is_right: bool | None) -> None:
        question, servers = self._question, run.lesson.servers
        if question.about_bug == "code":
            if is_right is None:
                return
            line = RIGHT if is_right else WRONG
        elif targets_of(question, servers):
            line = answer_line(marked_words(question, servers, value), is_right=is_right)
        else:
            line = answer_line(answer_prose(question, value), is_right=is_right)
        self.add(verdict_label(line, is_right=is_right))

    def _add_again_button(self, run: LessonRun) -> QPushButton | None:
        answer = self._answer
        if answer is None or not answer.has_verdict or self._lessons.audience.votes_elsewhere:
            return None
        if self._slide_text is not None or self._is_away:
            return None
        if run.solution.is_demonstrating or stop_position(run.session.history, answer) is None:
            return None
        tip = "Replay what happened between the question and its answer."
        button = link_button(
            "Watch again", lambda: self._lessons.steps.watch_again(answer), tip=tip
        )
        button.setProperty("inline", "true")
        self.add((button, 0, Qt.AlignmentFlag.AlignLeft))
        return button

    def _add_way_back(self) -> QPushButton | None:
        if self.departure is None or self._answer or self._lessons.audience.votes_elsewhere:
            return None
        tip = "Show the cluster this question is about. Your own attempt stays in History."
        button = push_button("Go to that cluster", self._lessons.steps.return_to_question, tip=tip)
        self.add((button, 0, Qt.AlignmentFlag.AlignLeft))
        return button

    def _ask(self, form: AnswerForm) -> None:
        self.form = form
        if not (self.choices and self._question.allows_retry):
            for value in self._tried:
                form.rule_out(value)
        (self._remark if self.result else self.add)(form)
        if self._lessons.audience.votes_elsewhere:
            form.hide_button_until_selected()

    def _use_stage(self, at: int, run: LessonRun, stage: SessionController) -> None:
        """Let the stage take the answer, or show the result unless the next work needs the stage."""
        answer, step = self._answer, run.current
        if self._is_open:
            form = self._point_form(run, stage)
            if self.result is None or isinstance(form, PictureForm):  # One list is enough.
                self._ask(form)
        elif answer is not None and not self._is_away:
            result = PointResult(answer, run)
            self.marked.append(result)
            self._remark(result)
            if answer.has_verdict and answer.correct.value is not None:
                if self._slide_text is not None and self.result is None:
                    result.add_correct_answer(answer.correct.value)
                if at == max(step.answers) and not _needs_stage(run):
                    result.show_on_stage(stage, is_guess=_is_guess(self._question, self._lessons))
            result.setVisible(bool(result.text()))

    def _point_form(self, run: LessonRun, stage: SessionController) -> AnswerForm:
        """Return the form for marks on the stage, or a list if the stage hides one of the objects."""
        question, steps = self._question, self._lessons.steps
        answers = point_answers(question, run, run.current.position)
        at, view = run.current.position, run.view
        moment = Moment(
            run.session.history, at.branch, at.count, int(at.time_us), view.secrecy, view.staging
        )
        if not are_all_drawn(answers.values, question, moment):
            names = {value: self._answers[value] for value in answers.values.values()}
            words = answers.words if answers.several else None
            return ListForm(names, steps.selected_answer, steps.answer, sum_words=words)
        instruction = point_instruction(question, run.lesson.servers)
        form = PictureForm(stage, answers, instruction, steps.selected_answer, steps.answer)
        form.instruction.setHidden(self._lessons.audience.votes_elsewhere)
        return form

    def _add_answers(self, *, is_code: bool) -> None:
        if not self._is_open:
            if self._answer is None or is_code or self._slide_text is not None:
                self._list_answers(is_code=is_code)
        elif self._answers:
            self._ask_with_list(is_code=is_code)
        elif self._question.kind == "number":
            self._ask(NumberForm(self._lessons.steps.selected_answer, self._lessons.steps.answer))

    def _ask_with_list(self, *, is_code: bool) -> None:
        steps = self._lessons.steps
        form = ListForm(self._answers, steps.selected_answer, steps.answer, is_code=is_code)
        self.choices += form.buttons.values()
        for value in self._tried if self._question.allows_retry else ():
            form.buttons[value].setEnabled(False)
            self._judge(form.buttons[value], is_right=False)
        self._ask(form)

    def _list_answers(self, *, is_code: bool) -> None:
        """Show the answers of a question that is not open, with the student's choice and the correct one."""
        for value, text in self._answers.items():
            button = choice_button(text, is_code=is_code)
            button.setProperty("waits", self._answer is None)
            button.setEnabled(False)
            if value in self._tried:
                self._judge(button, is_right=False)
            elif self._answer is not None:
                self._mark(button, value, self._answer)
            self.choices.append(button)
            self.add(button)
            if self._answer is not None and self._slide_text is None:
                button.setVisible(button in self.marked)

    def _mark(self, button: OptionButton, value: float, answer: Answer) -> None:
        """Mark the student's answer, and the correct answer when it is visible."""
        is_students = value == answer.value and not answer.by_lesson
        is_right = answer.has_verdict and value == answer.correct.value
        if is_students or is_right:
            self.marked.append(button)
        if is_students:
            button.setProperty("chosen", "true")
            between = "\n\n" if isinstance(button, CodeButton) else " · "
            button.setText(f"{button.text()}{between}{YOUR_ANSWER}")
        counts = is_students and not _is_guess(self._question, self._lessons)
        if is_right or (answer.has_verdict and counts):
            self._judge(button, is_right=is_right)

    def _judge(self, button: OptionButton, *, is_right: bool) -> None:
        word = "right" if is_right else "wrong"
        button.setProperty(word, "true")
        button.setIcon(mark_icon(self._theme, right=is_right))
        button.setAccessibleName(f"{button.text()}, {word}")

    def _instruction(self) -> str:
        """Return how a class answers the open question. The form tells a single student."""
        question = self._question
        then = (
            " Then the simulation will show what happens."
            if question.is_simulated and not question.facts
            else ""
        )
        if self._lessons.audience.votes_elsewhere or (self.poll and self._slide_text):
            if (run := self._lessons.run) and run.progress.poll.first:
                return VOTE_AGAIN
            return SEVERAL_HANDS if question.kind == "several" else ""
        if self.poll is not None:
            return f"{self.poll.task}{then}"
        return "You can answer again for practice." if self.note else ""

    def _verdict(self) -> str:
        """Return what the student must do now, or the correct answer with its explanation."""
        question, answer = self._question, self._answer
        if self.departure is not None:
            result = STILL_COUNTS if self._is_test else NO_MISTAKE
            if answer and answer.has_verdict:
                result = f"{WITHOUT_CHANGE}\n\n{self._explanation(answer)}"
            return f"{self.departure.sentence} {RETURN_FIRST if answer is None else result}"
        if answer is None and self._is_incomplete:
            return RIGHT_SO_FAR
        # Only an author who has planned a second try has kept the right answer out of this text.
        if answer is None and self._tried and question.allows_retry:
            return f"{question.why_wrong(self._tried[-1])} {TRY_AGAIN}".strip()
        if answer is None:
            return self._instruction()
        if not answer.is_revealed:
            return "" if self._slide_text else _WATCH
        return self._explanation(answer)

    def _explanation(self, answer: Answer) -> str:
        question, truth = self._question, answer.correct.value
        if truth is None:
            return "In this run, none of the answers is correct."
        is_nothing = question.kind == "several" and not truth and self.result is not None
        is_marked = self._slide_text is not None and bool(self.marked) and not is_nothing
        if is_marked and self._slide_text and not self._slide_text.explains:
            return self._why_wrong(answer)
        words = question.source_of(answer_prose(question, truth))
        correct = "" if is_marked else with_full_stop(f"Correct answer: {words}")
        if answer.poll is not None and question.kind != "several" and not is_marked:
            place = [*self._answers].index(truth) if truth in self._answers else None
            correct = f"{answer.poll.words(place)} {correct}"
        elif answer.is_right and answer.is_own:
            correct = ""
        elif answer.is_own and question.kind == "several" and (run := self._lessons.run):
            correct = mistaken_marks(question, run.lesson.servers, answer.value, truth)
        elif question.about_bug == "code" and not is_marked:
            correct = "The correct answer has a check mark."
        if answer.is_own and not answer.is_right and _is_guess(question, self._lessons):
            correct = f"{correct} {ONLY_A_GUESS}"
        gap = " " if self._slide_text else "\n\n"
        explanation = f"{correct}{gap}{question.because}".strip()
        return "\n\n".join(filter(None, (self._why_wrong(answer), explanation)))

    def _why_wrong(self, answer: Answer) -> str:
        """Return what speaks against the answer of the student, or of most students of a class."""
        question, run = self._question, self._lessons.run
        if answer.poll is None or run is None:
            return "" if answer.is_right or answer.by_lesson else question.why_wrong(answer.value)
        if self._lessons.side_trips.had_bad_luck(answer):
            return GOES_ON
        vote = wrong_vote(question, run.lesson.servers, answer.poll, answer.correct.value)
        if vote and vote.is_playable and self._slide_text and not self._slide_text.explains:
            return ""  # The class has watched the effects.
        return without_pointers(question.why_wrong(vote.value)) if vote else ""


def _choices(
    question: Question, run: LessonRun, lessons: LessonController, *, of_class: bool
) -> dict[float, str]:
    """Return the answers by their values. On a slide, they have the same letters as on its exported page."""
    servers = run.lesson.servers
    if lessons.audience.sees_slide or (run.is_slide and question.about_bug != "code"):
        return lettered_choices(question, servers)
    return question.choices(servers, "" if of_class else _name_for_order(run, lessons))


def _numbers(answer: Answer | None) -> dict[float, str]:
    """Return the number that the student has entered and, when the correct number is visible, this number."""
    if answer is None:
        return {}
    numbers = [] if answer.by_lesson else [answer.value]
    if answer.has_verdict and answer.correct.value is not None:
        numbers.append(answer.correct.value)
    return {number: f"{number:g}" for number in numbers}
