"""Two students take turns at one computer, and neither gets or loses an answer."""

from collections.abc import Iterator
from itertools import product
from pathlib import Path

import pytest
from PySide6.QtWidgets import QDialog
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.write_raft.starting_code import starting_file
from raftviz.ui.base.preferences import Preferences
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.teaching.homework.identity_dialog import CorrectionDialog, IdentityDialog, WhoDialog
from raftviz.ui.teaching.homework.item_list import ItemList
from tests.teaching.homework.two_students import ANN, BOB, QUESTIONS, TURN_ORDERS, Student
from tests.ui.teaching.homework.homework_window import (
    answer,
    correct,
    identify,
    open_item,
    points,
    save_in,
    shown,
)
from tests.ui.user import ManualClock, Person

pytestmark = pytest.mark.long

MORE_ITEMS = (
    "- 1 point: [Do you remember?](lesson:a-leader-falls#do-you-remember)\n"
    "- 1 point: [Voting](exercise:may_vote)\n"
)


class Computer:
    """The settings and the progress file that all users share."""

    def __init__(self, qtbot: QtBot, folder: Path) -> None:
        self._qtbot, self.folder = qtbot, folder
        self._preferences = Preferences()
        self.homework = folder / "week.plan.md"
        self.homework.write_text(f"---\ntitle: Week\n---\n\n{QUESTIONS}{MORE_ITEMS}", "utf-8")
        self._start()

    def _start(self) -> None:
        store = ProgressStore(self.folder / "progress.sqlite", self._preferences.student)
        clock = ManualClock()
        controller = SessionController(Session.of_settings(Settings()), clock=clock)
        window = MainWindow(controller, preferences=self._preferences, progress=store)
        self._qtbot.addWidget(window)
        window.show()
        self.person = Person(window, clock)

    def close_dialogs(self) -> None:
        for dialog in self.person.window.findChildren(QDialog):
            if dialog.isVisible():
                dialog.reject()

    def quit(self) -> None:
        self.close_dialogs()
        self.person.window.filing.let_go()
        self.person.window.close()

    def restart(self) -> Person:
        self.quit()
        self._start()
        return self.person

    def open_homework(self) -> Person:
        self.close_dialogs()
        self.person.drop(self.homework)
        return self.person

    def hand_in(self) -> tuple[str, str, list[float], int]:
        """Save the file, and return its name, its id, the questions' points and the number of answers."""
        person = self.person
        if any(dialog.isVisible() for dialog in person.window.findChildren(ConfirmDialog)):
            person.answer("save")
        file = read_submission(save_in(person, self.folder).read_bytes())
        person.answer("close")
        items = score(person.window.homework.assignment, file).items[:3]
        return file.name, file.student_id, [item.points for item in items], len(file.evidence)


@pytest.fixture
def computer(qtbot: QtBot, tmp_path: Path) -> Iterator[Computer]:
    computer = Computer(qtbot, tmp_path)
    yield computer
    computer.quit()


def own_work(person: Person, student: Student) -> str | None:
    """Return the work without a name that a student recognizes by its number of answers."""
    unnamed = person.window.progress.unnamed_work()
    return next((name for name in unnamed if unnamed[name] == len(student.answers)), None)


def sign_in(person: Person, student: Student) -> None:
    identify(person, student.name, student.id, own_work(person, student))


def stay_unnamed(person: Person, student: Student) -> None:
    dialog = shown(person, WhoDialog)
    if dialog.claims:
        dialog.claims[own_work(person, student)].click()
    dialog.later.click()


def work(person: Person, student: Student) -> None:
    for number, text in student.answers.items():
        answer(person, number, text)


@pytest.mark.parametrize("named_first", [*product([True, False], repeat=2)], ids=str)
@pytest.mark.parametrize("order", TURN_ORDERS, ids=", ".join)
@pytest.mark.parametrize("quits", [True, False])
def test_each_file_has_exactly_its_students_answers(
    computer: Computer, order: tuple[str, ...], named_first: tuple[bool, bool], *, quits: bool
) -> None:
    files, last = {}, None
    for turn in order:
        student = ANN if turn.startswith(ANN.name) else BOB
        person = computer.person
        if student is not last:
            if quits and last:
                person = computer.restart()
                person.window.homework.bar.list.click()
            else:
                computer.open_homework()
            (sign_in if named_first[student is BOB] else stay_unnamed)(person, student)
        last = student
        if turn.endswith("answers"):
            work(person, student)
        else:
            shown(person, ItemList).hand_in.click()
            sign_in(person, student)
            files[student.name] = computer.hand_in()
    assert files == {student.name: student.file for student in (ANN, BOB)}


@pytest.fixture
def ann(computer: Computer) -> Person:
    """Ann has entered her name and answered her questions."""
    person = computer.open_homework()
    sign_in(person, ANN)
    work(person, ANN)
    return person


def anns_points(computer: Computer) -> list[float]:
    person = computer.open_homework()
    shown(person, WhoDialog).known[ANN.name].click()
    return points(person)[:3]


def test_bob_is_asked_who_he_is_before_he_hands_in(computer: Computer, ann: Person) -> None:
    bob = computer.restart()
    bob.window.homework.bar.hand_in.click()
    dialog = shown(bob, WhoDialog)
    assert (dialog.name.text(), dialog.student_id.text()) == ("", "")


def test_bobs_name_in_anns_hand_in_dialog_is_another_student(
    computer: Computer, ann: Person
) -> None:
    shown(ann, ItemList).hand_in.click()
    sign_in(ann, BOB)
    assert computer.hand_in() == (BOB.name, BOB.id, [0, 0, 0], 0)
    assert anns_points(computer) == ANN.points


def test_a_correction_cannot_turn_ann_into_bob(computer: Computer, ann: Person) -> None:
    correct(ann, BOB.name, BOB.id)
    assert shown(ann, CorrectionDialog).error.text()
    assert anns_points(computer) == ANN.points


def test_a_corrected_name_keeps_its_answers(ann: Person) -> None:
    correct(ann, "Anne", ANN.id)
    assert (ann.window.progress.students(), points(ann)[:3]) == (["Anne"], ANN.points)


@pytest.mark.parametrize("button", ["go_on", "later"])
def test_work_without_a_name_goes_to_nobody_by_default(computer: Computer, button: str) -> None:
    stay_unnamed(computer.open_homework(), ANN)
    work(computer.person, ANN)
    dialog = shown(computer.open_homework(), WhoDialog)
    dialog.name.setText(BOB.name)
    dialog.student_id.setText(BOB.id)
    getattr(dialog, button).click()
    assert dialog.isVisible()
    assert computer.person.window.progress.students() == [""]


@pytest.mark.usefixtures("first_edition_course")
def test_a_lesson_of_the_homework_asks_who_has_opened_it(computer: Computer, ann: Person) -> None:
    bob = computer.restart()
    bob.window.lessons.resume("a-leader-falls")
    sign_in(bob, BOB)
    assert (bob.window.progress.student, bob.window.lessons.run.number) == (BOB.name, 0)


@pytest.mark.usefixtures("first_edition_course")
def test_a_lesson_closes_if_nobody_says_who_they_are(computer: Computer, ann: Person) -> None:
    bob = computer.restart()
    bob.window.lessons.resume("a-leader-falls")
    shown(bob, WhoDialog).reject()
    assert bob.window.lessons.run is None


@pytest.mark.parametrize(("names", "asks"), [(["Ann"], False), (["Ann", "Bob"], True)])
def test_other_lessons_ask_only_on_a_shared_computer(
    computer: Computer, names: list[str], *, asks: bool
) -> None:
    window = computer.person.window
    for name in names:
        window.progress.add_student(name)
    window.lessons.resume("a-leader-falls")
    assert bool(window.findChildren(IdentityDialog)) == asks


@pytest.fixture
def anns_code(computer: Computer, ann: Person) -> Path:
    """Ann's open file, with which she has passed the exercise."""
    path = computer.folder / "my_raft.py"
    ann.window.lab.create_file(path)
    ann.window.progress.evidence.set_code("may_vote", starting_file(path.name))
    return path


@pytest.mark.parametrize(("student", "opens"), [(ANN, True), (BOB, False)], ids=["Ann", "Bob"])
def test_an_exercise_opens_only_the_students_own_code(
    computer: Computer, anns_code: Path, student: Student, *, opens: bool
) -> None:
    person = computer.open_homework()
    sign_in(person, BOB)
    sign_in(computer.open_homework(), student)
    open_item(person, 4)
    assert (person.window.lab.path == anns_code.resolve()) == opens


def test_write_raft_asks_before_it_stores_code(
    computer: Computer, anns_code: Path, qtbot: QtBot
) -> None:
    bob, path = computer.restart(), computer.folder / "bob.py"
    bob.window.lab.create_file(path)
    qtbot.waitUntil(lambda: bool(bob.window.findChildren(WhoDialog)))
    assert bob.window.lab.path is None
    sign_in(bob, BOB)
    assert bob.window.lab.path == path.resolve()
