"""A half-done step keeps its progress when another step changes, and homework keeps its points."""

from pathlib import Path

import pytest

from raftviz.compat.archived_lessons import archived_ids, archived_text
from raftviz.teaching.lessons.library.source import GeneratedLesson, LessonText
from raftviz.teaching.lessons.parsing.editions import archived_edition, edition_of, work_keys
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.progress.carried_places import find_place, left_step
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from tests.teaching.lessons.progress.student import Student
from tests.teaching.lessons.sample_hunts import BUGS
from tests.teaching.lessons.slider_lessons import STUDY

HEAD = "---\ntitle: A\nservers: 5\nseed: 7\nstart: leader S1 in term 2\n---\n"


def question(text: str) -> str:
    return f"```{{predict}} {text}\n- [ ] Yes\n- [x] No\n```\n"


def task(server: str) -> str:
    return f"```{{until}} Crash it.\ncrashed({server})\n```\n```{{solution}}\ncrash {server}\n```\n"


FIRST = "# First\n\nA text.\n" + question("Is S1 down?") + task("S5")
LEFT = "# Left\n\nA text.\n" + question("And now?") + task("S4")
LAST = "# Last\n\nA text.\n"
ADDED = "# Added\n\nA text.\n" + question("Really?")
LONGER = FIRST + LEFT + ADDED + LAST


def text_of(body: str) -> LessonText:
    return LessonText(Path("own.md"), (HEAD + body).encode())


def leave(student: Student) -> None:
    student.save()
    student.store.set_place("own", edition_of(student.run.lesson.data), place_of(student.run))


def resume(student: Student, body: str) -> None:
    text = text_of(body)
    student.run = resumed_run(text.parse(), find_place(student.store, text))
    leave(student)


@pytest.fixture
def student() -> Student:
    """A student who has made a detour in the first step, and a mistake and a move in the second one."""
    student = Student(text_of(FIRST + LEFT + LAST).parse())
    student.answer(1)
    student.wait(30_000)
    student.crash(2, 5)
    student.run.next()
    student.answer(0)
    student.crash(3)
    leave(student)
    return student


KEPT = {
    "later step added": LONGER,
    "earlier step added": ADDED + FIRST + LEFT + LAST,
    "earlier step changed": FIRST.replace("Yes", "Sure") + LEFT + LAST,
    "more events before": FIRST + "```{do}\nheal\n```\n" + LEFT + LAST,
    "earlier step inherited": LONGER.replace("# First", "# Heir {#heir #first}"),
    "step inherited": LONGER.replace("# Left", "# Heir {#heir #left}"),
    "only the id changed": FIRST + LEFT.replace("# Left", "# Heir {#heir #left}") + LAST,
    "question appended": FIRST + LEFT + question("Really?") + LAST,
    "question reworded": FIRST + LEFT.replace("And now?", "Now?\nid: and-now") + LAST,
}
LOST = {
    "other task": FIRST + LEFT.replace("S4", "S1") + LAST,
    "other question": LONGER.replace("And now?", "Why?"),
    "other start": FIRST + "```{do}\ncrash S1\n```\n" + LEFT + LAST,
    "step removed": FIRST + LAST,
    "question put first": FIRST + LEFT.replace("A text.\n", question("Really?")) + LAST,
}


@pytest.mark.parametrize("change", KEPT)
def test_an_unchanged_step_keeps_its_answer_and_its_move(student, change):
    resume(student, KEPT[change])
    (answer,), hosts = student.run.current.answers.values(), student.run.session.moment.state.hosts
    assert (answer.value, answer.is_own, hosts[3].is_up) == (0, True, False)


@pytest.mark.parametrize("change", LOST)
def test_a_changed_step_has_no_place(student, change):
    assert find_place(student.store, text_of(LOST[change])) is None


def test_an_answer_in_a_changed_earlier_step_is_not_the_students_own(student):
    resume(student, KEPT["earlier step changed"])
    assert [answer.is_own for answer in student.run.steps[0].answers.values()] == [False]


def test_carried_work_is_no_evidence_even_after_another_pause(student):
    resume(student, LONGER)
    resume(student, LONGER)
    student.run.go(0)
    student.save()
    assert not student.store.evidence.stored(work_keys(student.run.lesson))


@pytest.mark.parametrize("change", [change for change in KEPT if change != "only the id changed"])
def test_only_later_work_counts(student, change):
    resume(student, KEPT[change])
    student.crash(4)
    result = student.replayed()
    assert (len(result.tasks), result.answers, result.problem) == (1, {}, "")


@pytest.mark.parametrize("has_resumed", [False, True])
def test_an_assignment_asks_carried_questions_again(student, has_resumed):
    if has_resumed:
        resume(student, LONGER)
    assigned = LessonText.read(GeneratedLesson("own", lambda: HEAD + LONGER))
    assert find_place(student.store, assigned) is None


@pytest.mark.parametrize("text", ["", "no lesson"])
def test_a_place_without_its_lesson_is_ignored(student, text):
    ((edition, place),) = student.store.places("own").items()
    student.store.set_place("own", edition, place._replace(text=text))
    assert find_place(student.store, text_of(LONGER)) is None


class TestMergedSteps:
    CRASH = "\nMore text.\n```{do}\ncrash S3\n```\n"
    ONE, TWO = "# One\n\nA text.\n" + question("First?"), CRASH + question("Second?") + task("S4")
    MERGED = ONE.replace("# One", "# One {#one #two}") + TWO + LAST

    @pytest.fixture
    def student(self) -> Student:
        """A student who has finished the first of two steps with a mistake."""
        student = Student(text_of(f"{self.ONE}# Two\n{self.TWO}{LAST}").parse())
        student.answer(0)
        leave(student)
        return student

    def test_a_finished_first_half_leads_into_the_second(self, student):
        resume(student, self.MERGED)
        step = student.run.current
        assert [answer.value for answer in step.answers.values()] == [0]
        assert step.question.id == "second"
        assert not student.run.session.moment.state.hosts[3].is_up

    def test_the_second_half_keeps_the_work_of_both(self, student):
        student.run.next()
        student.answer(1)
        student.crash(2)
        leave(student)
        resume(student, self.MERGED)
        answers = student.run.current.answers.values()
        assert [(answer.value, answer.is_own) for answer in answers] == [(0, True), (1, True)]
        assert not student.run.session.moment.state.hosts[2].is_up

    def test_an_added_action_that_can_change_the_answer_keeps_no_place(self, student):
        body = self.ONE + "```{do}\ncrash S3\n```\n" + task("S4") + LAST
        assert find_place(student.store, text_of(body)) is None


class TestTries:
    @pytest.fixture
    def student(self) -> Student:
        """A student who has moved sliders and tried a wrong answer before the lesson got another step."""
        retry = question("Faster?").replace("No\n", "No\ntry_again: yes\n")
        body = f"# Left\n\nA text.\n```{{sliders}} Try.\n{STUDY}```\n{retry}{LAST}"
        student = Student(text_of(body).parse())
        student.run.current.slider_positions = (2, 0)
        student.run.questions.answer(0, may_retry=True)
        leave(student)
        resume(student, ADDED + body)
        return student

    def test_an_unchanged_step_keeps_its_sliders(self, student):
        assert student.run.current.slider_positions == (2, 0)

    def test_an_unchanged_step_keeps_its_wrong_answer(self, student):
        step = student.run.current
        assert step.tried(step.question) == [0]

    def test_a_carried_wrong_answer_is_no_evidence(self, student):
        assert not student.store.evidence.stored(work_keys(student.run.lesson))


@pytest.mark.parametrize("damage", [{"tried": [["and-now", "yes"]]}, {"sliders": [1]}])
def test_a_damaged_place_is_ignored(student, damage):
    ((edition, place),) = student.store.places("own").items()
    student.store.set_place("own", edition, place._replace(**damage))
    assert not student.store.places("own")


def test_a_changed_step_is_found_by_its_former_id(student):
    body = ADDED + LOST["other task"].replace("# Left", "# Heir {#heir #left}")
    assert left_step(student.store, text_of(body)).number == 2


class TestRewrittenStep:
    REWRITTEN = text_of(FIRST.replace("S5", "S2") + LEFT.replace("S4", "S1") + LAST)

    @pytest.mark.parametrize("shown", [0, 1])
    def test_the_student_continues_after_the_finished_steps(self, student, shown):
        student.crash(4)
        student.run.go(shown)
        leave(student)
        assert left_step(student.store, self.REWRITTEN).following == 2

    def test_a_half_done_repetition_is_not_skipped(self, student):
        student.store.step_done("own", "left")
        assert left_step(student.store, self.REWRITTEN).following is None

    @pytest.mark.parametrize("rest", [LEFT, "# Left\n\nA text.\n" + LAST], ids=["last", "text"])
    def test_the_last_step_or_a_mere_text_is_not_skipped(self, student, rest):
        student.crash(4)
        leave(student)
        assert left_step(student.store, text_of(FIRST + rest)).following == 1


def test_a_renamed_lesson_keeps_the_place(student):
    head = HEAD.replace("seed:", "former_names: [own]\nseed:")
    renamed = LessonText(Path("new.md"), (head + LONGER).encode())
    assert find_place(student.store, renamed).step == "left"


def hunt(bugs) -> LessonText:
    head = HEAD.replace("seed:", f"variant: hidden {' '.join(bugs)}\nseed:")
    return LessonText(Path("own.md"), (head + FIRST + LEFT + LAST).encode())


@pytest.mark.parametrize(
    ("bugs", "number", "draw"), [(BUGS[::-1], 1, 1), ([BUGS[1], "count_next_index"], None, 0)]
)
def test_a_changed_hunt_continues_only_with_the_same_bug(bugs, number, draw):
    student = Student(hunt(BUGS).parse())
    student.run.go(1)
    leave(student)
    left = left_step(student.store, hunt(bugs))
    assert (left.number, left.draw) == (number, draw)


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize("archive", ["fifth", "sixth", "eighth"])
class TestEarlierReleases:
    def test_each_step_leads_to_a_step_of_today(self, archive):
        today = {summary.name: summary.ids for summary in shipped_summaries()}
        steps = [(ids.name, step) for ids in archived_ids(archive) for step in ids.steps]
        assert not [(name, step) for name, step in steps if today[name].step_index(step) is None]

    def test_each_lesson_is_found_for_the_replay(self, archive):
        for ids in archived_ids(archive):
            edition = edition_of(archived_text(archive, ids.name).encode())
            assert archived_edition(ids.name, edition), ids.name


class TestStepThatRewindsAfterItsQuestion:
    BODY = (
        '# Rewind\n\nA text.\n```{do}\nbookmark "early"\nrun 500ms\n```\n'
        + question("Is S1 down?")
        + '\nLet\'s go back.\n```{do}\nbranch "again" from "early"\n```\n'
        + task("S5")
        + LEFT
    )

    @pytest.fixture
    def student(self) -> Student:
        student = Student(text_of(self.BODY).parse())
        student.answer(1)
        student.crash(5)
        leave(student)
        return student

    def test_it_resumes(self, student):
        resume(student, self.BODY)
        assert student.run.current.is_done

    def test_its_task_earns_its_points(self, student):
        result = student.replayed()
        assert (len(result.tasks), result.problem) == (1, "")
