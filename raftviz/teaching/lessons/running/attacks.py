"""Find the attack that a ``{fix}`` replays: the student's own, or else the solution's."""

import attrs

from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.scenario.condition_parser import Condition
from raftviz.core.sim.history import Moment
from raftviz.core.sim.staging import ServerLabels
from raftviz.raft.variants import VARIANTS
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.running.against_raft_offer import has_had_bug, wins_in
from raftviz.teaching.lessons.running.runner import LessonRun


@attrs.frozen
class Attack:
    """The moves that reached a ``goal`` under a bug, in the step ``number`` of a ``run``."""

    run: LessonRun
    number: int
    prepared: int
    """The number of events before the step's first move."""
    end: Moment
    goal: Condition
    is_own: bool
    labels: ServerLabels = ()
    """The labels of the step with the ``{fix}``."""

    @property
    def violations(self) -> list[Violation]:
        """The harmful violations that the moves have caused, without those of the step's preparation."""
        found = harmful(self.run.session.checker.violations_at(self.end.branch, self.end.count))
        return [violation for violation in found if violation.event >= self.prepared]


def attack_for(run: LessonRun, fix: Fix) -> Attack:
    """Return the student's own attack, or the solution's if there's none. Raises ScriptError."""
    solved = solution_attack(run.lesson, fix)
    own = attack_in(run, solved.number)
    return attrs.evolve(own, labels=solved.labels) if own and own.is_own else solved


def solution_attack(lesson: Lesson, fix: Fix) -> Attack:
    """Return the attack of the lesson's solution, in a run of its own. Raises ScriptError if there's none."""
    run = LessonRun(lesson, solved=iter(()))
    fixing = next(at for at, step in enumerate(lesson.steps) if step.fix is fix)
    if fix.attack:
        named = lesson.ids.steps.index(fix.attack)
        candidates = range(named, named + 1)
    else:
        candidates = range(fixing)
    run.go(candidates.stop)
    # The bug's title would state the rule.
    run.session.history.hidden_variants = frozenset(VARIANTS)
    for number in reversed(candidates):
        if attack := attack_in(run, number):
            return attrs.evolve(attack, labels=lesson.steps[fixing].labels)
    steps = f"the step “{fix.attack}” isn't" if fix.attack else "no earlier step is"
    message = f"“{{fix}}” has no attack to replay: {steps} won under a bug; add “variant-on” before its task"
    raise ScriptError(message, fix.line, 1)


def attack_in(run: LessonRun, number: int) -> Attack | None:
    """Return the last win of a step, if all its tasks are finished and a bug was enabled."""
    step = run.steps.get(number)
    if step is None or len(step.done_tasks) < len(step.step.tasks):
        return None
    for at, win in wins_in(run, number):
        if has_had_bug(win.end):
            goal = next(task for task in step.step.tasks if task is step.step.blocks[at]).condition
            is_own = not (step.is_solved_by_lesson or step.has_lost_moves)
            return Attack(run, number, win.prepared, win.end, goal, is_own)
    return None
