"""What a teacher chooses for an exam, and the questions that follow from it."""

import secrets
from collections.abc import Generator, Iterable, Sequence
from itertools import cycle, islice, zip_longest
from typing import Annotated

import attrs
from msgspec import Meta

from raftviz.system.generators import result_of
from raftviz.system.plurals import counted
from raftviz.system.progress_bar import counting_bar
from raftviz.teaching.exams.question import QUESTION_POINTS, ExamQuestion, drawing_question
from raftviz.teaching.puzzles.kinds import PUZZLES
from raftviz.teaching.rounds.topics import BOXES, SUBJECTS, TOPICS

TITLE = "Exam: The Raft Consensus Algorithm"
EXAM_SUBJECTS = {**SUBJECTS, "puzzles": ("Log puzzles", (*PUZZLES,))}
USUAL_TOPICS = ("elections", "replication", "commit")
QUESTIONS, GROUPS = 3, 2
"""The usual numbers of questions and groups."""
MOST_QUESTIONS, LONGEST_TITLE = 10, 120
_MOST_FOR_A_RULE = 2

QuestionCache = dict[tuple[str, str, int], ExamQuestion]
"""The questions that were drawn, by the arguments of ``drawing_question``."""


@attrs.frozen
class ExamChoices:
    """Everything that determines the questions of an exam.

    ``topics`` are names for ``topics_of``. ``replaced`` has the numbers of the questions that the teacher has
    replaced, in this order. A replacement keeps the topic, and asks about its next unused rule, if there is one.
    If the exam comes from a file, ``saved`` has its questions, and only the replacements are drawn.
    """

    topics: tuple[str, ...]
    questions: int
    groups: int
    seed: int
    replaced: tuple[int, ...] = ()
    saved: tuple[ExamQuestion, ...] = ()

    def rules(self) -> list[str]:
        """Return the id in ``TOPICS`` or ``PUZZLES`` of each question. Raises ValueError with a message for the user."""
        if not self.saved and self.questions > (most := most_questions(self.topics)):
            raise ValueError(
                f"you asked for {self.questions} questions, but these topics only have enough for {most}. "
                "Choose more topics or fewer questions"
            )
        by_topic = [topics_of([name]) for name in self.topics]
        in_turn = dict.fromkeys(rule for turn in zip_longest(*by_topic) for rule in turn if rule)
        chosen = [question.topic for question in self.saved] or [
            *islice(cycle(in_turn), self.questions)
        ]
        for number in self.replaced:
            if not 1 <= number <= self.questions:
                raise ValueError(
                    f"can't replace question {number} because the exam has only {counted(self.questions, 'question')}"
                )
            old = chosen[number - 1]
            rules = next((group for group in by_topic if old in group), (old,))
            after = rules.index(old) + 1
            unused = (rule for rule in rules[after:] + rules[:after] if rule not in chosen)
            chosen[number - 1] = next(unused, old)
        return chosen

    def omitted_topics(self) -> list[str]:
        """Return the topics that get no question, because a new exam has too few. Raises ValueError as ``rules``."""
        rules, topics = {*self.rules()}, () if self.saved else self.topics
        return [name for name in topics if rules.isdisjoint(topics_of([name]))]


@attrs.frozen
class Exam:
    """The content of an exam. ``topics`` are the names that the teacher has chosen, for later replacements."""

    title: Annotated[str, Meta(max_length=LONGEST_TITLE)]
    topics: tuple[str, ...]
    questions: Annotated[tuple[ExamQuestion, ...], Meta(min_length=1, max_length=MOST_QUESTIONS)]

    @property
    def groups(self) -> int:
        """The number of groups."""
        return len(self.questions[0].parts)

    @property
    def has_extensions(self) -> bool:
        """Whether a question needs a rule that the paper's Figure 2 lacks."""
        topics = (TOPICS.get(question.topic) for question in self.questions)
        return any(topic.place.box not in BOXES for topic in topics if topic)

    def choices(self, seed: int, replaced: tuple[int, ...]) -> ExamChoices:
        """Return the choices that keep all questions but the ``replaced`` ones."""
        count = len(self.questions)
        return ExamChoices(self.topics, count, self.groups, seed, replaced, self.questions)

    @property
    def points(self) -> int:
        """The possible points."""
        return len(self.questions) * QUESTION_POINTS


def topics_of(names: Iterable[str]) -> tuple[str, ...]:
    """Return the ids of the topics that names of ``EXAM_SUBJECTS`` or ``TOPICS`` stand for, each once.

    Raises ValueError with a message for the user if a name is unknown.
    """
    found: list[str] = []
    for name in names:
        if name not in EXAM_SUBJECTS and name not in TOPICS:
            raise ValueError(f"unknown topic “{name}”. Choose from {', '.join(EXAM_SUBJECTS)}")
        found += EXAM_SUBJECTS[name][1] if name in EXAM_SUBJECTS else (name,)
    return (*dict.fromkeys(found),)


def most_questions(topics: Sequence[str]) -> int:
    """Return how many questions an exam about these topics can have. Raises ValueError."""
    return min(MOST_QUESTIONS, _MOST_FOR_A_RULE * len(topics_of(topics)))


def random_seed() -> int:
    """Return a seed that students cannot guess."""
    return secrets.randbits(64)


def group_name(group: int) -> str:
    """Return the name of a group, such as “Group A” for 0."""
    return f"Group {chr(ord('A') + group)}"


def drawing_exam(
    choices: ExamChoices, cache: QuestionCache, title: str = TITLE
) -> Generator[None, None, Exam]:
    """Return an exam. Yield after each few milliseconds of work. Raises ValueError, as ``rules`` does."""
    questions = []
    for number, rule in enumerate(choices.rules(), 1):
        if choices.saved and number not in choices.replaced:
            questions.append(choices.saved[number - 1])
            continue
        seed = f"{choices.seed} {number} {choices.replaced.count(number)}"
        drawn = rule, seed, choices.groups
        if drawn not in cache:
            cache[drawn] = yield from drawing_question(*drawn)
        questions.append(cache[drawn])
    return Exam(title, choices.topics, (*questions,))


def draw_exam(choices: ExamChoices, title: str = TITLE) -> Exam:
    """Return the result of ``drawing_exam`` without pauses. If this takes long, show a progress bar."""
    with counting_bar("Choosing questions", "steps") as bar:
        return result_of(drawing_exam(choices, {}, title), bar.update)
