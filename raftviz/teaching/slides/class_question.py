"""The question that a slide has asked last, and the wrong answers that servers can follow."""

import attrs

from raftviz.core.session.undo import Cursor
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.teaching.lessons.markup.markdown import without_markup
from raftviz.teaching.lessons.markup.pointer_marks import without_pointers
from raftviz.teaching.lessons.model.pointing import lettered_choices
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.running.answers import answer_prose
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.wrong_ideas import idea_error
from raftviz.teaching.slides.class_vote import WrongVote, wrong_vote
from raftviz.teaching.slides.prepared_slide import PreparedSlide

RIGHT = "That's the right answer."


@attrs.frozen
class ClassQuestion:
    """A question that was asked at ``start``. While it ``is_open``, the class has not seen its answer."""

    slide: PreparedSlide
    run: LessonRun
    place: tuple[int, int]
    """The indexes of the step and of the question's block."""
    question: Question
    start: Cursor
    correct: float
    is_open: bool

    @property
    def decision(self) -> OpenDecision | None:
        """The decision of a server, or None for other questions."""
        return self.question.decision if isinstance(self.question, DecisionQuestion) else None

    @property
    def answers(self) -> list[float]:
        """The choices in the order of the poll. A question for a number has none."""
        return [*self.question.choices(self.run.lesson.servers)]

    @property
    def wrong_answers(self) -> list[float]:
        """The ``answers`` that are no part of the correct one."""
        return [
            value for value in self.answers if not self.question.is_part_of(value, self.correct)
        ]

    def can_follow(self, value: float) -> bool:
        """Return whether an answer is wrong, and servers can act as if it were right."""
        if value not in self.wrong_answers or not self.slide.has_cluster:
            return False
        if idea := self.question.idea(value):
            return idea_error(idea, self.slide.session, self.start) is None
        belief, hidden = self.question.belief(value), self.slide.session.history.hidden_variants
        return bool(self.decision or (belief and belief not in hidden))

    @property
    def worst_answer(self) -> float | None:
        """A wrong answer that servers can follow, if possible an unsafe one, or None."""
        return max(
            filter(self.can_follow, self.answers),
            key=lambda value: bool(self.decision and self.decision.is_unsafe(int(value))),
            default=None,
        )

    @property
    def commonest_mistake(self) -> float | None:
        """The wrong answer with the most hands that servers can follow, or else the ``worst_answer``."""
        poll = self.run.progress.polls.get(self.place)
        choices = lettered_choices(self.question, self.run.lesson.servers)
        hands = dict(zip(choices, poll.last_counted.hands if poll else (), strict=False))
        chosen = (value for value in hands if hands[value] and self.can_follow(value))
        return max(chosen, key=hands.__getitem__, default=self.worst_answer)

    @property
    def playable_vote(self) -> WrongVote | None:
        """The answer of the class, if it is wrong and servers can follow it."""
        poll = self.run.progress.polls.get(self.place)
        if poll is None:
            return None
        vote = wrong_vote(self.question, self.run.lesson.servers, poll, self.correct)
        return vote if vote and self.can_follow(vote.value) else None

    @property
    def solution(self) -> str:
        """A sentence that names the right answer."""
        return f"The right answer is “{answer_prose(self.question, self.correct)}”."

    def what_if(self, value: float) -> str:
        """Return the title above the story of an answer."""
        return f"What if the answer is {self._quoted(value)}?"

    def verdict_title(self, value: float) -> str:
        """Return the title above the verdict on an answer that no server follows."""
        is_wrong = value in self.wrong_answers
        return f"Why not {self._quoted(value)}?" if is_wrong else self.what_if(value)

    def _quoted(self, value: float) -> str:
        answer = answer_prose(self.question, value)
        return answer if answer.startswith("“") and answer.endswith("”") else f"“{answer}”"

    def verdict(self, value: float) -> str:
        """Say whether an answer is right, and why."""
        question = self.question
        verdict, reason = RIGHT, question.because
        if value in self.wrong_answers:
            verdict, reason = self.solution, question.why_wrong(value) or reason
        return f"{verdict} {without_markup(without_pointers(reason))}".strip()


def asked_question(slide: PreparedSlide | None) -> ClassQuestion | None:
    """Return the open or last answered question of the current step.

    Without a right answer, return None. A case also gives None, because no server can follow an accusation.
    """
    if slide is None or (run := slide.run) is None or run.current.case:
        return None
    step = run.current
    if (question := step.question) is not None:
        at, start, is_open = step.block_index, step.position, True
        correct = None if step.question_departure else slide.correct_answer(question)
    elif step.answers:
        answer = step.answers[at := max(step.answers)]
        question, start, is_open = answer.question, answer.asked_at, not answer.is_revealed
        correct = None if answer.departure else answer.correct.value
    else:
        return None
    if correct is None:
        return None
    return ClassQuestion(slide, run, (run.number, at), question, start, correct, is_open)
