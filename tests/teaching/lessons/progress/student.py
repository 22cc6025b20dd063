"""A simulated student whose progress is stored after each change."""

import random

from raftviz.core.sim.actions.types import Crash
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.blocks import Solution
from raftviz.teaching.lessons.model.evidence import Evidence
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.editions import work_keys
from raftviz.teaching.lessons.progress.evidence_replay import ReplayResult, replay
from raftviz.teaching.lessons.progress.place import LessonPlace
from raftviz.teaching.lessons.progress.resuming import place_of, resumed_run
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.progress.work_recorder import record_work
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Poll
from tests.teaching.lessons.sample_lessons import CRASH, PREDICTION, lesson

TWO_STEPS = lesson(CRASH + PREDICTION)
YES, NO = 0.0, 1.0


class Student:
    """Works on a lesson, and stores the progress after each change, as the window does."""

    def __init__(self, of: Lesson, store: ProgressStore | None = None) -> None:
        self.run, self.store = LessonRun(of), store or ProgressStore()

    def save(self) -> None:
        record_work(self.store, self.run)

    def observe(self) -> None:
        self.run.observe()
        self.save()

    def crash(self, *servers: int) -> None:
        for server in servers:
            self.run.session.dispatch(Crash(server))
            self.observe()

    def answer(self, value: float, poll: Poll | None = None) -> None:
        self.run.questions.answer(value, poll)
        self.save()

    def wait(self, duration_us: float) -> None:
        self.run.session.advance_to(self.run.session.time_us + duration_us)
        self.observe()

    def show_me(self) -> None:
        self.run.show_solution()
        self.save()

    def work(self, chance: random.Random, extras: float = 0.0) -> None:
        """Follow the solutions with random answers. ``extras`` is the probability of each detour."""
        run = self.run
        while True:
            if chance.random() < extras:
                self.wait(chance.uniform(0, 90_000))
                self.crash(chance.randint(1, len(run.session.moment.state.hosts)))
                self.answer_all(chance)
                run.reset()
            self.answer_all(chance)
            for placed in (
                statement
                for block in run.current.step.all(Solution)
                for statement in block.statements
            ):
                if chance.random() < extras:
                    self.wait(chance.uniform(0, 3_000))
                try:
                    run.session.run_statements((placed,))
                except ScriptError:
                    break
                self.observe()
                self.answer_all(chance)
            if not run.current.is_done:
                self.show_me()
                for _ in range(200):
                    if not run.current.is_done:
                        self.wait(100_000)
            if not run.next():
                return

    def answer_all(self, chance: random.Random) -> None:
        run = self.run
        while (
            (question := run.current.question) or run.current.open_measurements or run.awaits_play
        ):
            if run.awaits_play:
                run.play_action()
                continue
            if question is None:
                run.observer.accept_measurements(run.current.open_measurements)
                self.save()
                continue
            correct = run.questions.correct_answer(question).value
            self.answer(chance.choice([correct or 0.0, 1.0]))
            while waiting := run.current.hidden_answer:
                self.wait(
                    max(0, waiting.correct.time_us - run.session.time_us) + chance.random() * 99
                )

    def replayed(self) -> ReplayResult:
        of = self.run.lesson
        return replay(Evidence(tuple(self.store.evidence.attempts(work_keys(of)))), lambda _: of)


def results(found: ReplayResult) -> dict[str, bool]:
    return {id_: answer.is_right for id_, answer in found.answers.items()}


def after_restart(run: LessonRun) -> LessonRun:
    """Return the run that the stored text of a run's place leads to."""
    return resumed_run(run.lesson, LessonPlace.from_json(place_of(run).to_json()))
