"""The class report: how many first answers of the students are correct, and the most frequent mistakes."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

import attrs

from raftviz.system.plurals import counted
from raftviz.teaching.lessons.answers import answer_words, believers_text
from raftviz.teaching.lessons.final_test.numbers import QUESTIONS, ids_of_test, question_id
from raftviz.teaching.lessons.model import Lesson
from raftviz.teaching.lessons.parsing.outline import LessonIds, shipped_summaries
from raftviz.teaching.lessons.progress.student_progress import ProgressStore, StudentAnswer
from raftviz.teaching.lessons.source import LessonText, final_test_source

MOST_MISTAKES = 3
"""The maximum number of mistakes in the report of a lesson."""


@attrs.frozen
class Mistake:
    """A wrong answer, or a wrong belief that explains the answers of several students.

    ``students`` is the number of students with this mistake. ``text`` is a sentence that contains
    this number.
    """

    students: int
    text: str


@attrs.frozen
class LessonReport:
    """The answers to the questions of a lesson, and the most frequent mistakes."""

    lesson: str
    """The title of the lesson."""
    students: int
    answers: int
    """The number of first answers. In a test, unanswered questions count, too."""
    correct: int
    mistakes: tuple[Mistake, ...]


def class_report(lessons: Iterable[Lesson], stores: Sequence[ProgressStore]) -> list[LessonReport]:
    """Return a report for each of these lessons that has answers, and for the final tests.

    Each item of ``stores`` contains the progress of a different group of students.
    """
    answered = ((lesson, _answers(lesson.ids, stores)) for lesson in lessons)
    reports = [_report(lesson, answers) for lesson, answers in answered if answers]
    return [*reports, *_reports_of_tests(stores)]


def _answers(lesson: LessonIds, stores: Sequence[ProgressStore]) -> list[StudentAnswer]:
    return [
        attrs.evolve(answer, student=f"{number} {answer.student}")
        for number, store in enumerate(stores)
        for answer in store.class_answers(lesson)
    ]


def _students(answers: Iterable[StudentAnswer]) -> int:
    return len({answer.student for answer in answers})


def _report(lesson: Lesson, answers: Sequence[StudentAnswer]) -> LessonReport:
    students = _students(answers)
    asked = students * len(lesson.ids.questions) if lesson.is_test else len(answers)
    correct = sum(answer.is_right for answer in answers)
    return LessonReport(lesson.title, students, asked, correct, tuple(_mistakes(lesson, answers)))


def _reports_of_tests(stores: Sequence[ProgressStore]) -> Iterator[LessonReport]:
    """Yield a report for each test that several students took, and one report for all other tests."""
    numbers = sorted({number for store in stores for number in store.test_numbers()})
    tests = {n: answers for n in numbers if (answers := _answers(ids_of_test(n), stores))}
    single = {number: answers for number, answers in tests.items() if _students(answers) == 1}
    for number, answers in tests.items():
        if number not in single or len(single) == 1:
            yield _report(_test(number), answers)
    if len(single) > 1:
        yield _report_of_different_tests(single)


def _test(number: int) -> Lesson:
    return LessonText.read(final_test_source(number)).parse()


def _report_of_different_tests(tests: dict[int, list[StudentAnswer]]) -> LessonReport:
    """Sum up tests of one student each. In all tests, the questions at the same place have the same topic."""
    answers = [answer for of_test in tests.values() for answer in of_test]
    correct = Counter(answer.question for answer in answers if answer.is_right)
    titles = {summary.name: summary.title for summary in shipped_summaries()}
    mistakes = []
    for place, step in enumerate(_test(min(tests)).steps, 1):
        if wrong := len(tests) - correct[question_id(place)]:
            topic = titles[step.predictions[0].lesson]
            text = f"Question {place} (“{topic}”) has no correct answer in {wrong} of {len(tests)} tests."
            mistakes.append(Mistake(wrong, text))
    title, asked = f"{len(tests)} different final tests", QUESTIONS * len(tests)
    return LessonReport(
        title, _students(answers), asked, correct.total(), tuple(_most_frequent(mistakes))
    )


def _most_frequent(mistakes: Iterable[Mistake]) -> list[Mistake]:
    return sorted(mistakes, key=lambda mistake: -mistake.students)[:MOST_MISTAKES]


def _mistakes(lesson: Lesson, answers: Sequence[StudentAnswer]) -> list[Mistake]:
    """Return the most frequent mistakes, beginning with the most frequent one."""
    questions = {question.id: question for step in lesson.steps for question in step.predictions}
    asked: dict[str, set[str]] = {}
    """For each question and each variant of Raft, the students who answered a question about it."""
    wrong: dict[tuple[str, str], set[str]] = {}
    """The students with the same mistake.

    Each key is a variant of Raft in which their answers would be correct, and an empty text. If there is
    no such variant, the key is the id of the question, and the answer.
    """
    for answer in answers:
        question = questions[answer.question]
        beliefs = {
            answer_words(question, at): option.belief
            for at, option in enumerate(question.options)
            if option.belief
        }
        for topic in (answer.question, *beliefs.values()):
            asked.setdefault(topic, set()).add(answer.student)
        if answer.chosen and not answer.is_right:
            belief = beliefs.get(answer.chosen)
            mistake = (belief, "") if belief else (answer.question, answer.chosen)
            wrong.setdefault(mistake, set()).add(answer.student)
    found = []
    for (topic, chosen), students in wrong.items():
        count, total = len(students), len(asked[topic])
        if not chosen:
            text = believers_text(topic, count, total)
        else:
            of = f"{count} of {counted(total, 'student')}"
            text = f"{of} answered “{chosen}” to the question “{questions[topic].question}”"
        found.append(Mistake(count, text))
    return _most_frequent(found)


def report_text(reports: Sequence[LessonReport]) -> str:
    """Return the reports of several lessons as one text in Markdown."""
    if not reports:
        return "No student has answered a question yet."
    parts = []
    for report in reports:
        share = round(100 * report.correct / report.answers)
        students = counted(report.students, "student")
        parts.append(f"**{report.lesson}**: {students}, {share} % correct answers")
        if report.mistakes:
            parts.append("\n".join(f"- {mistake.text}" for mistake in report.mistakes))
    return "\n\n".join(parts)
