"""Check that each wrong rule of a ``{fix}`` is refuted, and that Raft's rule stops every attack."""

from collections.abc import Iterator

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.model.fixes import RuleOption
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.running.attacks import Attack, solution_attack
from raftviz.teaching.lessons.running.rule_trials import refutation_with_raft, replay_attack


def check_fix(lesson: Lesson, step: LessonStep) -> Iterator[LessonFault]:
    """Yield the errors of a step's ``{fix}``. Raises ScriptError if it has no attack to replay."""
    if (fix := step.fix) is None:
        return
    attack = solution_attack(lesson, fix)
    for option in fix.options:
        try:
            _check_option(option, attack)
        except ScriptError as error:
            yield LessonFault(error.line, error.message)


def _check_option(option: RuleOption, attack: Attack) -> None:
    if not option.is_rafts:
        refutation_with_raft(option)
    elif replay_attack(attack, option).ending:
        title = attack.run.lesson.steps[attack.number].title
        message = (
            f"the solution of “{title}” still works under Raft's rule, “{option.text}”; give that step a task "
            "that needs the bug, or name another step with “attack: ID”"
        )
        raise ScriptError(message, option.line, 1)
