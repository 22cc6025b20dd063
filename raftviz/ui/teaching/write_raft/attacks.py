"""Attacks the functions in a student's file in separate processes, and keeps what came of it."""

from collections.abc import Callable, Iterable
from functools import partial
from typing import TYPE_CHECKING

import attrs
from PySide6.QtCore import QObject, Signal

from raftviz.teaching.write_raft.exercises import (
    ERROR,
    EXERCISES,
    NOT_WRITTEN,
    STORM,
    SURVIVED,
    VIOLATES,
)
from raftviz.teaching.write_raft.rule_file import WrittenRule, changed_rules
from raftviz.tools.search.results import SearchFinding, SearchProgress
from raftviz.tools.search.search_process import SearchFailed
from raftviz.ui.base.activities import Activities
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.background_job import BackgroundJob, Begin, Computation
from raftviz.ui.teaching.write_raft.attack_stage import AttackStage

if TYPE_CHECKING:
    from raftviz.teaching.write_raft.attack_run import AttackScript
    from raftviz.teaching.write_raft.rule_search import RuleRequest, RuleResult

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415


@attrs.frozen
class AttackOutcome:
    """The last result of a function. If it ``is_earlier``, the student has changed the code since."""

    result: "RuleResult"
    is_earlier: bool = False
    is_repair: bool = False
    """Whether the function has survived an attack that beat an earlier version of it."""
    is_final: bool = True
    """False if the function has survived the stored attacks, but not all random runs yet."""
    is_late: bool = False
    """Whether the random runs have found a mistake in code that already counted as solved."""


def _start_process(request: "RuleRequest") -> Computation:
    from raftviz.teaching.write_raft.rule_search import RuleProcess

    return RuleProcess(request)


class Attacks(QObject):
    """Runs the attack that the student has asked for, and plays it on the ``stage``.

    A second process quietly judges the other functions that have no verdict, one after another. Lessons and
    homework need those verdicts, and so does a student who uses another editor.
    """

    changed = Signal()
    """Emitted when an attack begins or ends, and when an outcome no longer fits the code."""

    def __init__(self, context: AppContext, parent: QObject, begin: Begin = _start_process) -> None:
        super().__init__(parent)
        self.stage = AttackStage(context, self)
        self.is_in_old_assignment: Callable[[str], bool] = lambda _rule: False
        """Returns whether the student's homework grades a rule without attacks."""
        self.subject = ""
        """The rule whose outcome the student looks at, or ``STORM``."""
        self._text = self._file_name = ""
        self._rules: dict[str, WrittenRule] = {}
        self._outcomes: dict[str, AttackOutcome] = {}
        self._without_attacks: dict[str, RuleResult] = {}
        """For an old assignment, the second verdict on each function that an attack has beaten."""
        self._won: dict[str, AttackScript] = {}
        """The last attack that beat each function."""
        self._typed: set[str] = set()
        """The functions that the student is working on. Half-written code gets no verdict."""
        self._watched, self._quiet = BackgroundJob(begin), BackgroundJob(begin)
        self._running: dict[BackgroundJob, tuple[str, RuleRequest]] = {}
        for job in (self._watched, self._quiet):
            job.setParent(self)
            job.progressed.connect(partial(self._take_progress, job))
            job.ended.connect(partial(self._end, job))
        context.get(Activities).add_part(self.judge_typed_code)

    # What is known

    def outcome_of(self, rule: str) -> AttackOutcome | None:
        """Return the last outcome of a function or of the ``STORM``, even if the code has changed since."""
        return self._outcomes.get(rule)

    @property
    def results(self) -> "dict[str, RuleResult]":
        """The final verdicts on the present code, by rule. They're the ones that count for lessons and homework."""
        from raftviz.teaching.write_raft.rule_search import RuleResult

        results = {}
        for name, rule in self._rules.items():
            if not rule.is_written:
                results[name] = RuleResult(name, ERROR, line=rule.line, message=NOT_WRITTEN)
            elif result := self._without_attacks.get(name) or self._final_result(name):
                results[name] = result
        return results

    @property
    def survivors(self) -> set[str]:
        """The rules whose present code has survived its attacks."""
        results = {name: self._present_result(name) for name in self._rules}
        return {name for name, result in results.items() if result and result.verdict == SURVIVED}

    @property
    def late_failures(self) -> list[str]:
        """The rules whose present code counted as solved, until the random runs found a mistake."""
        outcomes = self._outcomes.items()
        return [name for name, outcome in outcomes if outcome.is_late and not outcome.is_earlier]

    @property
    def can_storm(self) -> bool:
        """Whether all exercises have survived."""
        return self.survivors >= EXERCISES.keys()

    def is_attacking(self, rule: str) -> bool:
        """Return whether a process is attacking a function, or running the ``STORM``."""
        return any(name == rule for name, _ in self._running.values())

    def _present_result(self, rule: str) -> "RuleResult | None":
        outcome = self._outcomes.get(rule)
        return None if outcome is None or outcome.is_earlier else outcome.result

    def _final_result(self, rule: str) -> "RuleResult | None":
        result = self._present_result(rule)
        return result if result and self._outcomes[rule].is_final else None

    # Follow the student's file

    def set_code(
        self, text: str, file_name: str, rules: Iterable[WrittenRule], *, is_typed: bool = False
    ) -> None:
        """Take a new version of the file, which must be valid Python, and judge what has changed.

        Code that ``is_typed`` in the window waits for ``attack`` or ``judge_typed_code``.
        """
        before, self._rules = self._rules, {rule.name: rule for rule in rules}
        changed = changed_rules(self._text, text, before.keys() | self._rules.keys())
        self._typed = self._typed | changed if is_typed else self._typed - changed
        if changed:
            changed.add(STORM)
        has_new_lines = text != self._text
        self._text, self._file_name = text, file_name
        for name, outcome in self._outcomes.items():
            if name in changed or (has_new_lines and outcome.result.verdict == ERROR):
                self._outcomes[name] = attrs.evolve(outcome, is_earlier=True)
                self._without_attacks.pop(name, None)
        for job, (name, _) in [*self._running.items()]:
            if name in changed:
                self._cancel(job)
        if unjudged := [name for name in self._unjudged() if name in changed]:
            self._begin(self._quiet, unjudged[0])  # The student waits for this one.
        self._judge_next()

    def judge_typed_code(self) -> None:
        """Judge the functions that the student has changed in the window without attacking them."""
        self._typed.clear()
        self._judge_next()

    def forget(self) -> None:
        """Forget the file and its outcomes, because another file or another student follows."""
        self.stop()
        self._text, self._rules, self._typed = "", {}, set()
        self._outcomes, self._without_attacks, self._won = {}, {}, {}
        self.stage.rest_on(None)
        self.changed.emit()

    def stop(self) -> None:
        """End all processes."""
        for job in [*self._running]:
            self._cancel(job)

    # Attack

    def look_at(self, rule: str) -> None:
        """Make another exercise the ``subject``, and let the stage rest on the end of its run."""
        self.subject, outcome = rule, self._outcomes.get(rule)
        self.stage.rest_on(outcome.result.run if outcome else None)
        self.judge_typed_code()

    def attack(self, rule: str) -> None:
        """Attack a function, and play the result. This replaces an attack that hasn't ended yet."""
        from raftviz.teaching.write_raft.rule_search import RuleResult

        self.subject = rule
        self._typed.discard(rule)
        written, known = self._rules.get(rule), self._present_result(rule)
        if written is None or not written.is_written:
            line = written.line if written else 0
            result = RuleResult(rule, ERROR, line=line, message=NOT_WRITTEN)
            self._outcomes[rule] = AttackOutcome(result)
            self.stage.rest_on(None)
        elif known and known.run:  # The same code would meet the same attack.
            self.watch(rule)
        else:
            self._begin_watched(rule)
        self._judge_next()

    def storm(self) -> None:
        """Run all of the student's functions through the storm, and play it."""
        self.subject = STORM
        self._begin_watched(STORM)
        self._judge_next()

    def _begin_watched(self, name: str) -> None:
        if self.is_attacking(name):
            self._cancel(self._quiet)
        self._begin(self._watched, name)

    def watch(self, rule: str) -> None:
        """Play the run of the last outcome of a function or of the ``STORM``, if there is one."""
        outcome = self._outcomes.get(rule)
        if outcome and outcome.result.run:
            self.stage.play(outcome.result.run, is_storm=rule == STORM)

    def _request(self, name: str, *, attacks: bool) -> "RuleRequest":
        from raftviz.teaching.write_raft.attack_list import stored_attacks
        from raftviz.teaching.write_raft.attack_run import AttackScript
        from raftviz.teaching.write_raft.rule_search import RuleRequest, StormRequest

        if name == STORM:
            return StormRequest(self._text, self._file_name)
        line, won = self._rules[name].line, self._won.get(name)
        if won is None and attacks and name in EXERCISES:
            # A student who's right at once also gets to watch an attack fail.
            won = AttackScript(stored_attacks(name)[0].story)
        return RuleRequest(self._text, self._file_name, name, line, attacks=attacks, won=won)

    def _begin(self, job: BackgroundJob, name: str, *, attacks: bool = True) -> None:
        request = self._request(name, attacks=attacks)
        self._running[job] = name, request
        job.begin(request)

    def _cancel(self, job: BackgroundJob) -> None:
        job.stop()
        self._running.pop(job, None)

    def _unjudged(self) -> list[str]:
        return [
            name
            for name, rule in self._rules.items()
            if rule.is_written
            and not (self._final_result(name) or name in self._typed or self.is_attacking(name))
        ]

    def _needs_second_verdict(self, rule: str) -> bool:
        result = self._present_result(rule)
        is_beaten = result is not None and result.verdict in (VIOLATES, ERROR)
        is_open = self._rules[rule].is_written and rule not in self._without_attacks
        return is_beaten and is_open and self.is_in_old_assignment(rule)

    def _judge_next(self) -> None:
        if not self._quiet.runs:
            if beaten := next(filter(self._needs_second_verdict, self._rules), None):
                self._begin(self._quiet, beaten, attacks=False)
            elif unjudged := self._unjudged():
                self._begin(self._quiet, unjudged[0])
        self.changed.emit()

    def _take_progress(self, job: BackgroundJob, progress: SearchProgress) -> None:
        """Reward a function as soon as it has survived the stored attacks. The random runs go on."""
        from raftviz.teaching.write_raft.rule_search import result_of

        name, request = self._running[job]
        if progress.phase == SURVIVED and progress.best and not self._present_result(name):
            self._keep(job, result_of(name, request.line, progress.best), is_final=False)
            self.changed.emit()

    def _end(self, job: BackgroundJob, news: SearchFinding | SearchFailed) -> None:
        from raftviz.teaching.write_raft.rule_search import result_of

        name, request = self._running.pop(job)
        result, known = result_of(name, request.line, news), self._present_result(name)
        if result.verdict == ERROR and request.text != self._text:
            self._begin(job, name, attacks=request.attacks)  # The error's line can have moved.
        elif not request.attacks:
            self._without_attacks[name] = result
        elif known and known.verdict == result.verdict == SURVIVED:
            result = attrs.evolve(result, run=known.run)  # It may still be playing.
            self._outcomes[name] = attrs.evolve(self._outcomes[name], result=result, is_final=True)
        else:
            self._keep(job, result)
        self._judge_next()

    def _keep(self, job: BackgroundJob, result: "RuleResult", *, is_final: bool = True) -> None:
        if result.verdict != SURVIVED and result.run and not result.run.is_harm:
            result = attrs.evolve(result, run=None)  # A happy ending would contradict the verdict.
        name, run = result.name, result.run
        # A quiet verdict only takes the stage if it replaces an outcome, as after a save in another editor.
        is_awaited = name == self.subject and (job is self._watched or name in self._outcomes)
        is_repair = result.verdict == SURVIVED and name in self._won
        is_late = result.verdict in (VIOLATES, ERROR) and name in self.survivors
        self._outcomes[name] = AttackOutcome(
            result, is_repair=is_repair, is_final=is_final, is_late=is_late
        )
        if run and run.is_harm:
            self._won[name] = run.script
        if is_awaited and run and (job is self._watched or self.stage.is_shown):
            self.watch(name)
        elif is_awaited:
            self.stage.rest_on(None)
