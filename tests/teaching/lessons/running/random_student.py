"""A seeded student who takes detours in every step, and then does what the screen says.

Run ``python -m tests.teaching.lessons.running.random_student [--seeds N] [LESSON ...]``.

Each task must leave a way on, each answer must get a verdict, and the work must replay.
"""

import argparse
import sys
from collections import Counter
from contextlib import suppress
from random import Random

from raftviz.core.sim.actions.action import ActionError
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.model.evidence import Attempt, Evidence
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.progress.evidence_replay import replay
from raftviz.teaching.lessons.running.attempts import feedback_of
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.trials import WAITING_US, solution_of
from tests.course import shipped_lessons
from tests.teaching.lessons.running import wanderer

# ruff: noqa: T201

MOST_TURNS = 60
"""A step that needs more turns is a dead end."""


class RandomStudent:
    """Plays a lesson as the window does. ``ends_detours=False`` keeps the student's cluster, whatever follows."""

    def __init__(self, lesson: Lesson, seed: int, *, ends_detours: bool = True) -> None:
        self.run, self._seed, self._ends_detours = LessonRun(lesson), seed, ends_detours
        self._chance = Random()
        self.faults: list[tuple[int, str]] = []
        """The number of a step, from 1, and what has gone wrong in it."""
        self.counts = Counter[str]()
        self.sentences: list[str] = []

    def play(self, steps: int | None = None) -> list[tuple[int, str]]:
        """Play from the current step to the end, or for this number of steps. Return the faults."""
        run = self.run
        for step in run.lesson.steps[run.number :][:steps]:
            self._chance.seed(f"{self._seed} {step.id}")
            self.counts.update(steps=1, returns=run.current.returned_to is not None)
            self._play_step()
            if not run.current.is_done:
                self._fail("dead end")
                run.reset(is_exact=True)
                run.solve(step)
            self._check_replay()
            self._detour()
            (run.next_without_detour if self._ends_detours else run.next)()
        return self.faults

    def _fail(self, fault: str) -> None:
        self.faults.append((self.run.number + 1, fault))

    def _play_step(self) -> None:
        run, visited = self.run, set[int]()
        for _ in range(MOST_TURNS):
            step = run.current
            is_new = step.block_index not in visited
            visited.add(step.block_index)
            if step.is_done:
                return
            if step.action_to_play:
                run.play_action()
            elif step.open_measurements:
                run.observer.accept_measurements(step.open_measurements)
            elif step.question:
                self._answer()
            elif is_new:
                self._detour()
            elif step.open_fix:
                run.blocks.finish_fix()
            else:
                self._follow_screen()

    def _detour(self) -> None:
        self.counts["detours"] += 1
        wander = (
            wanderer.wander if self.run.session.is_on_whiteboard else wanderer.wander_with_clock
        )
        with suppress(ActionError):  # The window refuses the move, and says why.
            wander(self.run, self._chance)

    def _follow_screen(self) -> None:
        run = self.run
        step, forecast = run.current, wanderer.forecast_of(run, is_paused=True)
        feedback, done = feedback_of(run, forecast), len(step.done_tasks)
        back = run.look_ahead.before_last_move(step, run.session.cursor)
        if feedback:
            self.sentences.append(feedback.sentence)
        if feedback and run.lesson.is_challenge:
            self.counts["retries"] += 1
            run.reset()  # No hint names a move, so the student clicks “Start again”.
        elif forecast.needs_time:
            wanderer.wait(run, 10 * WAITING_US, lambda: len(step.done_tasks) > done)
        elif forecast.next_move:
            wanderer.make_move(run, forecast.next_move.move)
        elif feedback and feedback.retry:
            self.counts["retries"] += 1
            run.undo(feedback.retry)
        elif feedback and forecast.way and back and self._chance.random() < 0.5:
            self.counts["undos"] += 1
            run.undo(back)
        else:
            if not feedback and run.look_ahead.actions(step.position, run.session.cursor):
                self._fail("silence")
            with suppress(ActionError):
                wanderer.follow_way(run, forecast.way or solution_of(step))

    def _answer(self) -> None:
        run = self.run
        if self._ends_detours and self._chance.random() < 0.3:
            self._detour()
        if self._ends_detours and not run.questions.check_verdict():
            self.counts["returns"] += 1
            run.return_to_question()
        question = run.current.question
        assert question is not None
        answer = run.questions.answer(
            self._chance.choice([*question.choices(run.lesson.servers)] or [1])
        )
        assert answer is not None
        run.observe()
        wanderer.wait(run, question.within_us + 10 * WAITING_US, lambda: answer.is_revealed)
        self.counts["answers"] += 1
        if not answer.has_verdict or answer.correct.value is None:
            self._fail("no verdict")

    def _check_replay(self) -> None:
        """Check that homework would get the points that the student has seen in this step."""
        step = self.run.current
        verdicts = {
            answer.question.id: answer.is_right
            for answer in step.answers.values()
            if answer.question.is_offered(answer.value)
        }
        attempt = Attempt((*verdicts, *step.done_task_ids), step.log.changes)
        result = replay(Evidence((attempt,)), lambda _: self.run.lesson)
        replayed = {id_: answer.is_right for id_, answer in result.answers.items()}
        if (replayed, result.tasks) != (verdicts, {*step.done_task_ids}):
            self._fail(result.problem or "the replay gives other points")


def main() -> int:
    """Play lessons, and print each fault. Return 1 if there are any."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("lessons", nargs="*", help="names or files; the default is all lessons")
    parser.add_argument("--seeds", type=int, default=1)
    parser.add_argument("--sentences", action="store_true", help="print what the student reads")
    options, counts = parser.parse_args(), Counter[str]()
    chosen = [read_file(find_lesson(name)) for name in options.lessons]
    for lesson in chosen or [found.lesson for found in shipped_lessons() if found.lesson]:
        for seed in range(options.seeds):
            student = RandomStudent(lesson, seed)
            try:
                student.play()
            except Exception as error:  # noqa: BLE001 - the other lessons still run
                student.faults.append((student.run.number + 1, repr(error)))
            for step, fault in student.faults:
                print(f"{lesson.name}, step {step}, seed {seed}: {fault}", flush=True)
            for sentence in dict.fromkeys(student.sentences) if options.sentences else ():
                print(f"  {lesson.name}: {sentence}", flush=True)
            counts.update(student.counts, runs=1, faults=len(student.faults))
    print(", ".join(f"{count} {kind}" for kind, count in counts.items()))
    return int(counts["faults"] > 0)


if __name__ == "__main__":
    sys.exit(main())
