"""Check that each wrong rule of a ``{fix}`` is refuted, and that Raft's rule stops the attack."""

from collections.abc import Iterator

import attrs

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.model.fixes import RuleOption
from raftviz.teaching.lessons.model.ideas import WrongIdea
from raftviz.teaching.lessons.model.lesson import Lesson, LessonStep
from raftviz.teaching.lessons.running.attacks import Attack, solution_attack
from raftviz.teaching.lessons.running.rule_trials import refuting_run, replay_attack, run_of_idea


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
        refuting_run(option)
    elif replay_attack(attack, option).ending:
        title = attack.run.lesson.steps[attack.number].title
        message = (
            f"the solution of “{title}” still works under Raft's rule, “{option.text}”; give that step a task "
            "that needs the bug, or name another step with “attack: ID”"
        )
        raise ScriptError(message, option.line, 1)
    if option.idea and _fails_with_raft(option.idea):
        message = (
            f"this idea ends the same way under Raft's rules, so it doesn't refute “{option.text}”; check "
            "for something that only this rule causes"
        )
        raise ScriptError(message, option.idea.line, 1)


def _fails_with_raft(idea: WrongIdea) -> bool:
    assert idea.settings is not None  # the parser of ``{fix}`` has set them
    try:
        run_of_idea(attrs.evolve(idea, settings=attrs.evolve(idea.settings, variants=())))
    except ScriptError:
        return False
    return True
