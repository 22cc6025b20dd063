"""The class report: how many first answers of the students are correct, and the most frequent mistakes."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import starmap

import attrs

from raftviz.raft.variants import VARIANTS
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.library.source import LessonText, final_test_source
from raftviz.teaching.lessons.model.final_test_numbers import (
    MAX_NUMBER,
    QUESTIONS,
    Selection,
    ids_of_test,
    number_of_test,
    selection_of,
    title_of_test,
)
from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.editions import OWN_LESSON
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.progress.answer_editions import (
    CURRENT,
    asked_questions,
    edition_of_answer,
)
from raftviz.teaching.lessons.progress.asked_question import AskedQuestion
from raftviz.teaching.lessons.progress.student_progress import ProgressStore, StudentAnswer
from raftviz.teaching.lessons.running.answers import believers_text, todays_decision, todays_words
from raftviz.teaching.puzzles.kinds import PUZZLES
from raftviz.teaching.rounds.topics import TOPICS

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
    edition: str = ""
    """Tells the texts of a lesson apart, for programs. Tests and rounds have none."""


def class_report(lessons: Iterable[Lesson], stores: Sequence[ProgressStore]) -> list[LessonReport]:
    """Return a report for each edition of a lesson that has answers, for tests, and for practice.

    Each item of ``stores`` contains the progress of a different group of students.
    """
    lessons = list(lessons)
    known = [lesson.ids for lesson in lessons]
    others = sorted({other.name for store in stores for other in store.other_lessons(known)})
    return [
        *(report for lesson in lessons for report in _reports_of_editions(lesson, stores)),
        *_reports_without_text([name for name in others if not number_of_test(name)], stores),
        *_reports_of_tests(sorted(filter(None, map(number_of_test, others))), stores),
        *_report_of_practice(stores),
    ]


def _answers(lesson: LessonIds, stores: Sequence[ProgressStore]) -> list[StudentAnswer]:
    return [
        attrs.evolve(answer, student=f"{number} {answer.student}")
        for number, store in enumerate(stores)
        for answer in store.first_answers(lesson)
    ]


def _students(answers: Iterable[StudentAnswer]) -> int:
    return len({answer.student for answer in answers})


def _report(title: str, answers: Sequence[StudentAnswer], edition: str = "") -> LessonReport:
    students, test_length = _students(answers), max(answer.asked.test_length for answer in answers)
    asked = max(len(answers), students * test_length)
    correct = sum(answer.is_right for answer in answers)
    return LessonReport(title, students, asked, correct, tuple(_mistakes(answers)), edition)


def _reports_of_editions(lesson: Lesson, stores: Sequence[ProgressStore]) -> Iterator[LessonReport]:
    editions: dict[str, list[StudentAnswer]] = {}
    questions = asked_questions(lesson)
    todays = {question.id: question for step in lesson.steps for question in step.predictions}
    for answer in _answers(lesson.ids, stores):
        name, asked = edition_of_answer(lesson, questions, answer.question, answer.asked)
        shown = _in_todays_words(attrs.evolve(answer, asked=asked), todays.get(answer.question))
        editions.setdefault(name, []).append(shown)
    return (_report(lesson.title, answers, name) for name, answers in sorted(editions.items()))


def _in_todays_words(answer: StudentAnswer, question: Question | None = None) -> StudentAnswer:
    if question is None:
        return attrs.evolve(answer, chosen=todays_decision(answer.chosen))
    asked = answer.asked._replace(
        text=answer.asked.text if question.was is None else question.question,
        beliefs={todays_words(question, text): bug for text, bug in answer.asked.beliefs.items()},
    )
    return attrs.evolve(answer, chosen=todays_words(question, answer.chosen), asked=asked)


def _reports_without_text(
    names: list[str], stores: Sequence[ProgressStore]
) -> Iterator[LessonReport]:
    """Yield a report for each lesson of which only the name is known. Join those from assignments."""
    by_title: dict[str, list[StudentAnswer]] = {}
    for name in names:
        title = "Your own homework questions" if name.startswith(OWN_LESSON) else name
        by_title.setdefault(title, []).extend(
            map(_in_todays_words, _answers(LessonIds(name), stores))
        )
    return (_report(title, answers) for title, answers in by_title.items() if answers)


def _reports_of_tests(
    numbers: list[int], stores: Sequence[ProgressStore]
) -> Iterator[LessonReport]:
    """Yield a report for each final test that several students took, and one for each other kind of test."""
    kinds: dict[Selection, dict[int, list[StudentAnswer]]] = {}
    finals: dict[int, list[StudentAnswer]] = {}
    for number in numbers:
        if answers := _answers(ids_of_test(number), stores):
            tests = finals if number <= MAX_NUMBER else kinds.setdefault(selection_of(number), {})
            tests[number] = [*map(_in_todays_words, answers)]
    single = {number: answers for number, answers in finals.items() if _students(answers) == 1}
    for number, answers in finals.items():
        if number not in single or len(single) == 1:
            yield _report(title_of_test(number), _with_questions(number, answers))
    if len(single) > 1:
        yield _report_of_different_tests(single)
    yield from starmap(_report_of_topics, kinds.items())


def _report_of_topics(selection: Selection, tests: dict[int, list[StudentAnswer]]) -> LessonReport:
    """Sum up the personal tests or rounds of an assignment, in which each student has other questions."""
    answers = [answer for of_test in tests.values() for answer in of_test]
    length = counted(selection.questions, selection.question_noun)
    title = f"{selection.title} on {', '.join(selection.topics)} ({length})"
    asked = selection.questions * sum(map(_students, tests.values()))
    correct = sum(answer.is_right for answer in answers)
    return LessonReport(title, _students(answers), asked, correct, ())


def _report_of_practice(stores: Sequence[ProgressStore]) -> Iterator[LessonReport]:
    """If students have practiced, yield a report with the rules in which most of them made a mistake."""
    every = (store.rounds(student) for store in stores for student in store.students())
    students = [rounds for rounds in every if rounds]
    mistakes = []
    for id_, topic in (TOPICS | PUZZLES).items():
        results = [[done.is_right for done in rounds if done.topic == id_] for rounds in students]
        if wrong := sum(not all(of_student) for of_student in results):
            asked = counted(sum(map(bool, results)), "student")
            mistakes.append(
                Mistake(wrong, f"{wrong} of {asked} made a mistake in “{topic.title}”.")
            )
    if answers := [done.is_right for rounds in students for done in rounds]:
        frequent = tuple(_most_frequent(mistakes))
        yield LessonReport("Practice", len(students), len(answers), sum(answers), frequent)


def _questions_of_test(number: int) -> dict[str, AskedQuestion]:
    return asked_questions(LessonText.read(final_test_source(number)).parse())


def _with_questions(number: int, answers: list[StudentAnswer]) -> list[StudentAnswer]:
    """Return the answers in a test. If the progress lacks their questions, generate the test again."""
    if all(answer.asked.test_length for answer in answers):
        return answers
    questions, unknown = _questions_of_test(number), AskedQuestion()
    return [
        attrs.evolve(answer, asked=answer.asked.completed(questions.get(answer.question, unknown)))
        for answer in answers
    ]


def _report_of_different_tests(tests: dict[int, list[StudentAnswer]]) -> LessonReport:
    """Sum up tests of one student each. In all tests, the questions at the same place have the same topic."""
    answers = [answer for of_test in tests.values() for answer in of_test]
    correct = Counter(answer.question for answer in answers if answer.is_right)
    titles = {summary.name: summary.title for summary in shipped_summaries()}
    mistakes = []
    questions = _questions_of_test(min(tests))
    questions |= {answer.question: answer.asked for answer in answers if answer.asked.topic}
    for place, (id_, question) in enumerate(questions.items(), 1):
        if wrong := len(tests) - correct[id_]:
            topic = titles.get(question.topic, question.topic)
            text = f"Question {place} (“{topic}”) wasn't answered correctly in {wrong} of {len(tests)} tests."
            mistakes.append(Mistake(wrong, text))
    title, asked = f"{len(tests)} different final tests", QUESTIONS * len(tests)
    return LessonReport(
        title, _students(answers), asked, correct.total(), tuple(_most_frequent(mistakes))
    )


def _most_frequent(mistakes: Iterable[Mistake]) -> list[Mistake]:
    return sorted(mistakes, key=lambda mistake: -mistake.students)[:MOST_MISTAKES]


def _mistakes(answers: Sequence[StudentAnswer]) -> list[Mistake]:
    """Return the most frequent mistakes, beginning with the most frequent one."""
    texts = {answer.question: answer.asked.text for answer in answers if answer.asked.text}
    asked: dict[str, set[str]] = {}
    """For each question and each variant of Raft, the students who answered a question about it."""
    wrong: dict[tuple[str, str], set[str]] = {}
    """The students with the same mistake.

    Each key is a variant of Raft in which their answers would be correct, and an empty text. If there is
    no such variant, the key is the id of the question, and the answer.
    """
    for answer in answers:
        beliefs = {text: id_ for text, id_ in answer.asked.beliefs.items() if id_ in VARIANTS}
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
            question = f"“{texts[topic]}”" if topic in texts else f"with the ID “{topic}”"
            text = f"{of} answered “{chosen}” to the question {question}"
        found.append(Mistake(count, text))
    return _most_frequent(found)


def report_text(reports: Sequence[LessonReport]) -> str:
    """Return the reports of several lessons as one text in Markdown."""
    if not reports:
        return "No one has answered a question yet."
    parts = []
    changed: set[str] = set()
    for report in reports:
        note = ""
        if report.edition not in ("", CURRENT):
            note = f" (on {'another' if report.lesson in changed else 'an'} earlier version of this lesson)"
            changed.add(report.lesson)
        share = round(100 * report.correct / report.answers)
        students = counted(report.students, "student")
        parts.append(f"**{report.lesson}**: {students}, {share}% of answers correct{note}")
        if report.mistakes:
            parts.append("\n".join(f"- {mistake.text}" for mistake in report.mistakes))
    return "\n\n".join(parts)
