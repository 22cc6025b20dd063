"""Opens a window with stored progress, and does the steps of an assignment."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from PySide6.QtWidgets import QDialog
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.model.blocks import Solution
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.teaching.homework.item_list import ItemList
from tests.ui.teaching.homework.homework_window import (
    postpone_name,
)
from tests.ui.user import ManualClock, Person


@contextmanager
def window_of(qtbot: QtBot, folder: Path, student: str) -> Iterator[Person]:
    """Open a window with the progress in ``folder``, and show the list of the homework."""
    clock, store = ManualClock(), ProgressStore(folder / "progress.db", student)
    controller = SessionController(Session.of_settings(Settings()), clock=clock)
    window = MainWindow(controller, progress=store)
    qtbot.addWidget(window)
    window.show()
    window.homework.open(str(folder / "week.plan.md"))
    postpone_name(person := Person(window, clock))
    wait_for_list(qtbot, person)
    yield person
    for dialog in window.findChildren(QDialog):
        dialog.reject()
    window.filing.let_go()
    window.close()


def wait_for_list(qtbot: QtBot, person: Person) -> None:
    lists = person.window.findChildren
    qtbot.waitUntil(
        lambda: any(item_list.isVisible() for item_list in lists(ItemList)), timeout=60_000
    )


def answer_questions(person: Person, *, right: bool) -> None:
    lessons = person.window.lessons
    run = lessons.run
    while (question := run.current.question) or run.current.open_measurements or run.awaits_play:
        if run.awaits_play:
            run.play_action()
            lessons.active.update()
            continue
        if question is None:
            run.observer.accept_measurements(run.current.open_measurements)
            lessons.active.update()
            continue
        value = run.questions.correct_answer(question).value
        others = question.choices(run.lesson.settings.servers) or (value + 1,)
        lessons.steps.answer(value if right else next(other for other in others if other != value))
        lessons.steps.skip_to_verdict()
        lessons.side_trips.close()
        if waiting := run.current.hidden_answer:
            run.session.advance_to(waiting.correct.time_us)
            person.window.controller.refresh()


def do_steps(person: Person, count: int, wrong: int = -1) -> None:
    """Do steps, and click the main button after each. Answer wrongly in the step with the index ``wrong``."""
    for _ in range(count):
        run = person.window.lessons.run
        answer_questions(person, right=run.number != wrong)
        for placed in (
            statement for part in run.current.step.all(Solution) for statement in part.statements
        ):
            run.session.run_statements((placed,))
            person.window.controller.refresh()
            answer_questions(person, right=run.number != wrong)
        assert run.current.is_done
        if person.window.lessons.can_finish:
            person.window.lessons.go_forward()
        person.window.panels["lessons"].view.buttons.on.click()
