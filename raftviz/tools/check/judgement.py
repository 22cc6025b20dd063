"""Turn the outcomes of all situations into a report. If raftviz is in doubt, it reports no finding."""

from collections.abc import Mapping, Sequence

import attrs

from raftviz.tools.check.case import Case
from raftviz.tools.check.program import Ability, ProgramError, Trouble
from raftviz.tools.check.report import Finding, Omission, Problem, Report, Severity, Verdict
from raftviz.tools.check.situations.outcome import Outcome, Result, Trait

_STOPS_A_VERDICT = (Trouble.CRASH, Trouble.HANG, Trouble.FLOOD, Trouble.NOT_UNDERSTOOD)

_NOT_REPEATED = "The server made a mistake once, but not again."
_BLOCKED = "These situations need a rule that the program breaks. Check again when it is fixed."
_TOO_FEW = "The server got into too few situations for a verdict."


def is_failure(outcome: Outcome) -> bool:
    """Return whether a run shows a mistake. A crash does so only after the opening of the situation."""
    is_crash = outcome.error is not None and outcome.error.trouble is Trouble.CRASH
    return outcome.result is Result.FAILED or (is_crash and outcome.has_begun)


@attrs.define
class Judgement:
    """Collects the situations in the order of the catalog."""

    abilities: frozenset[Ability]
    traits: frozenset[Trait]
    _findings: dict[object, Finding] = attrs.field(factory=dict, init=False)
    _problems: dict[str, Problem] = attrs.field(factory=dict, init=False)
    _passed: list[str] = attrs.field(factory=list, init=False)
    _omitted: dict[str, list[str]] = attrs.field(factory=dict, init=False)
    _unjudged: int = attrs.field(default=0, init=False)

    def omit(self, situation: Case, reason: str) -> None:
        """Note that a situation was not judged."""
        self._omitted.setdefault(reason, []).append(situation.id)

    def add_problem(self, error: ProgramError) -> None:
        """Note a trouble, once."""
        self._problems.setdefault(str(error), Problem(error.trouble, str(error), error.lines))

    def add_all(self, outcomes: Mapping[Case, Sequence[Outcome]]) -> None:
        """Judge the situations by the outcomes of their runs."""
        failed = {one.id for one, runs in outcomes.items() if sum(map(is_failure, runs)) > 1}
        for situation, runs in outcomes.items():
            last = runs[-1]
            if situation.id in failed and failed.isdisjoint(situation.relies_on):
                self._add_finding(situation, next(filter(is_failure, runs)))
            elif situation.id in failed:
                self.omit(situation, _BLOCKED)
            elif last.error is not None:
                self.add_problem(last.error)
                self.omit(situation, str(last.error))
            elif any(map(is_failure, runs)):
                self.omit(situation, _NOT_REPEATED)
            elif last.result is Result.PASSED:
                self._passed.append(situation.id)
            else:
                self._unjudged += 1
                self.omit(situation, last.sentence)

    def _add_finding(self, situation: Case, outcome: Outcome) -> None:
        """One mistake often shows in several situations.

        So a rule has at most one fault and one note, and a crash with the same message is named once.
        """
        finding = self._finding(situation, outcome)
        key = (
            str(outcome.error)
            if outcome.error
            else (finding.rule, finding.severity is Severity.NOTE)
        )
        self._findings[key] = min(self._findings.get(key, finding), finding, key=_rank)

    def _finding(self, situation: Case, outcome: Outcome) -> Finding:
        severity, sentence, variant = situation.severity, outcome.sentence, situation.variant
        lines: tuple[str, ...] = ()
        trait = situation.harmless_without
        if outcome.error is not None:
            title = situation.title[0].lower() + situation.title[1:]
            sentence = f"{str(outcome.error).removesuffix('.')} (in or on the way to this situation: {title})."
            lines, variant = outcome.error.lines, ""
            severity = Severity.LIVENESS if severity is Severity.SAFETY else severity
        if situation.harmless_with in self.abilities or (trait and trait not in self.traits):
            severity = Severity.NOTE
        return Finding(
            situation.rule,
            severity,
            sentence,
            situation.id,
            situation.title,
            outcome.transcript,
            variant,
            situation.remark if severity is Severity.NOTE else "",
            lines,
        )

    def report(self, mapping: str) -> Report:
        """Return the report."""
        findings = tuple(sorted(self._findings.values(), key=_rank))
        problems = [*self._problems.values()]
        verdict = Verdict.CLEAN
        if any(finding.severity is not Severity.NOTE for finding in findings):
            verdict = Verdict.FAULTS
        elif any(problem.trouble in _STOPS_A_VERDICT for problem in problems):
            verdict = Verdict.NOT_UNDERSTOOD
        elif len(self._passed) <= 2 * self._unjudged:
            verdict = Verdict.NOT_UNDERSTOOD
            problems.append(Problem(Trouble.NOT_UNDERSTOOD, _TOO_FEW))
        omissions = tuple(Omission(reason, tuple(ids)) for reason, ids in self._omitted.items())
        return Report(verdict, findings, tuple(problems), tuple(self._passed), omissions, mapping)


def _rank(finding: Finding) -> int:
    return [*Severity].index(finding.severity)
