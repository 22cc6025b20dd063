"""Turn the outcomes of all situations into a report. If raftviz is in doubt, it reports no finding.

For each rule, the report has at most one mistake without snapshots and one with them. In a Go lab, a
leader that backs up one entry at a time gets a note, because the course's tests often fail on it.
"""

from collections import Counter
from collections.abc import Mapping, Sequence

import attrs

from raftviz.extras.check.case import CheckCase
from raftviz.extras.check.parts import PartEvidence, state_of
from raftviz.extras.check.program import Ability, ProgramError, Trouble
from raftviz.extras.check.report import (
    CheckVerdict,
    Finding,
    LabPart,
    Omission,
    PartState,
    Problem,
    Report,
    Severity,
)
from raftviz.extras.check.situations.outcome import Result, SituationOutcome, Trait
from raftviz.extras.check.transcript import Transcript

_STOPS_A_VERDICT = (Trouble.CRASH, Trouble.HANG, Trouble.FLOOD, Trouble.NOT_UNDERSTOOD)

_NOT_REPEATED = "The server made a mistake in only one of several runs, so raftviz isn't reporting it as a finding."
BLOCKED = "One of the findings in this report may affect these situations. Fix it and check again."
_SAME_RULE = "These situations also failed, possibly because of a finding in this report. Fix it and check again."
_HIDDEN = "The program stopped before these situations were over. One of the findings shows why."
_TOO_FEW = "raftviz couldn't get the server into enough situations to reach a verdict."


def is_failure(outcome: SituationOutcome) -> bool:
    """Return whether a run shows a mistake. A crash does so only after the opening of the situation."""
    if outcome.result is Result.FAILED or outcome.error is None:
        return outcome.result is Result.FAILED
    is_crash = outcome.error.trouble is Trouble.CRASH
    return outcome.error.is_diagnosed or (is_crash and outcome.has_begun)


@attrs.define
class Judgement:
    """Collects the cases in the order of the report."""

    abilities: frozenset[Ability]
    traits: frozenset[Trait]
    _findings: dict[object, tuple[Finding, LabPart]] = attrs.field(factory=dict, init=False)
    _ranks: dict[object, tuple[int, bool]] = attrs.field(factory=dict, init=False)
    _problems: dict[str, Problem] = attrs.field(factory=dict, init=False)
    _passed: list[str] = attrs.field(factory=list, init=False)
    _omitted: dict[str, list[CheckCase]] = attrs.field(factory=dict, init=False)
    _exclusion_reasons: set[str] = attrs.field(factory=set, init=False)
    _faulted: list[CheckCase] = attrs.field(factory=list, init=False)
    _unjudged: int = attrs.field(default=0, init=False)
    _evidence: dict[LabPart, Counter[PartEvidence]] = attrs.field(
        factory=lambda: {part: Counter() for part in LabPart}, init=False
    )

    @property
    def has_faults(self) -> bool:
        """Whether a finding so far is worse than a note."""
        return any(finding.severity is not Severity.NOTE for finding, _ in self._findings.values())

    def omit(self, case: CheckCase, reason: str, evidence: PartEvidence | None = None) -> None:
        """Note that a case was not judged. Without ``evidence``, that says nothing about its part."""
        self._omitted.setdefault(reason, []).append(case)
        if evidence is not None:
            self._evidence[case.part][evidence] += 1

    def exclude(self, case: CheckCase, reason: str) -> None:
        """Note that a case is only for another kind of program."""
        self.omit(case, reason)
        self._exclusion_reasons.add(reason)

    def omit_after(self, case: CheckCase, error: ProgramError) -> None:
        """Note that a trouble kept a case from being judged."""
        evidence = (
            PartEvidence.SUSPECT if error.trouble in _STOPS_A_VERDICT else PartEvidence.UNJUDGED
        )
        if error.trouble is Trouble.UNFINISHED:
            evidence = PartEvidence.UNFINISHED
        self.omit(case, _HIDDEN if _stop_key(error) in self._findings else str(error), evidence)

    def add_problem(self, error: ProgramError) -> None:
        """Note a trouble, once."""
        self._problems.setdefault(str(error), Problem(error.trouble, str(error), error.lines))

    def add_first_hang(self, error: ProgramError, part: LabPart) -> None:
        """Note a diagnosed hang that has repeated before the first situation."""
        rule = "win" if part is LabPart.ELECTIONS else "commit"
        title = "A cluster starts, elects a leader, and receives commands"
        finding = Finding(
            rule,
            Severity.LIVENESS,
            str(error),
            "first-run",
            title,
            Transcript(3, 1, 0, ()),
            lines=error.lines,
            is_stop=True,
        )
        key = _stop_key(error)
        self._findings[key], self._ranks[key] = (finding, part), (0, False)

    def add_all(self, outcomes: Mapping[CheckCase, Sequence[SituationOutcome]]) -> None:
        """Judge the cases by the outcomes of their runs."""
        failures = {
            case: next(
                filter(is_failure, reversed(runs))
            )  # A later run knows more about a deadlock.
            for case, runs in outcomes.items()
            if sum(map(is_failure, runs)) > 1
        }
        for case, runs in outcomes.items():
            last = runs[-1]
            if case in failures and (causes := _possible_causes(case, failures)):
                is_due_to_note = all(case.severity is Severity.NOTE for case in causes)
                self.omit(
                    case, BLOCKED, PartEvidence.UNJUDGED if is_due_to_note else PartEvidence.SUSPECT
                )
            elif case in failures:
                self.add_mistake(case, failures[case])
            elif last.error is not None:
                self.add_problem(last.error)
                self.omit_after(case, last.error)
            elif any(map(is_failure, runs)):
                self.omit(case, _NOT_REPEATED, PartEvidence.UNJUDGED)
            elif last.result is Result.PASSED:
                self._passed.append(case.id)
                self._evidence[case.part][PartEvidence.PASSED] += 1
            else:
                self._unjudged += 1
                self.omit(case, last.sentence, PartEvidence.UNJUDGED)

    def add_mistake(self, case: CheckCase, outcome: SituationOutcome) -> None:
        """Note a mistake that has repeated. One mistake often shows in several cases.

        So a rule has at most one fault and one note, and a crash or a hang is named once. Snapshots have
        their own code, so their mistakes are counted separately.
        """
        finding = self._finding(case, outcome)
        is_note = finding.severity is Severity.NOTE
        key = _stop_key(outcome.error or "") or (
            finding.rule,
            is_note,
            case.part is LabPart.SNAPSHOTS,
        )
        # The situation that was made for a rule shows its mistake best.
        rank = _rank(finding), finding.rule != case.rule
        if key not in self._findings or rank < self._ranks[key]:
            self._findings[key], self._ranks[key] = (finding, case.part), rank
        if is_note:
            self._evidence[case.part][PartEvidence.PASSED] += 1
        else:
            self._faulted.append(case)

    def _finding(self, case: CheckCase, outcome: SituationOutcome) -> Finding:
        severity, sentence, lines = case.severity, outcome.sentence, outcome.lines
        trait, rule = case.harmless_without, outcome.rule or case.rule
        if case.harmless_with in self.abilities or (trait and trait not in self.traits):
            severity = Severity.NOTE
        severity = outcome.severity or severity
        if outcome.error is not None:
            sentence, lines = str(outcome.error), outcome.error.lines
            severity = Severity.LIVENESS if severity is Severity.SAFETY else severity
        return Finding(
            rule,
            severity,
            sentence,
            case.id,
            case.title,
            outcome.transcript,
            case.variant if rule == case.rule and outcome.error is None else "",
            case.remark if severity is Severity.NOTE else "",
            lines,
            is_stop=outcome.error is not None,
        )

    def report(self, mapping: str) -> Report:
        """End the judgement, and return the report."""
        findings = tuple(sorted((finding for finding, _ in self._findings.values()), key=_rank))
        problems = [*self._problems.values()]
        verdict = CheckVerdict.CLEAN
        if self.has_faults:
            verdict = CheckVerdict.FAULTS
        elif any(problem.trouble in _STOPS_A_VERDICT for problem in problems):
            verdict = CheckVerdict.NOT_UNDERSTOOD
        elif len(self._passed) <= 2 * self._unjudged:
            verdict = CheckVerdict.NOT_UNDERSTOOD
            problems.append(Problem(Trouble.NOT_UNDERSTOOD, _TOO_FEW))
        faulty = {
            part
            for finding, part in self._findings.values()
            if finding.severity is not Severity.NOTE
        }
        shown = {finding.situation for finding in findings}
        for case in self._faulted:
            if case.id not in shown:
                self.omit(case, _SAME_RULE, PartEvidence.SUSPECT)
        omissions = tuple(
            Omission(
                reason,
                tuple(case.id for case in cases),
                tuple(case.title for case in cases),
                can_apply=reason not in self._exclusion_reasons,
            )
            for reason, cases in self._omitted.items()
        )
        parts = {
            part: PartState.FAULTY if part in faulty else state_of(evidence)
            for part, evidence in self._evidence.items()
        }
        no_ops = Ability.SERVICE in self.abilities and Trait.APPENDS_NO_OPS in self.traits
        return Report(
            verdict,
            findings,
            tuple(problems),
            tuple(self._passed),
            omissions,
            mapping,
            parts,
            no_ops,
        )


def _possible_causes(
    case: CheckCase, failures: Mapping[CheckCase, SituationOutcome]
) -> list[CheckCase]:
    """Return the other failed cases whose mistakes can explain the failure of this one."""
    own = failures[case]
    return [
        other
        for other, outcome in failures.items()
        if other.id in case.relies_on
        and outcome.severity is not Severity.NOTE
        and not (own.stands_alone and (outcome.rule or other.rule) != (own.rule or case.rule))
    ]


def _stop_key(error: object) -> str:
    """Two panics at one line are the same, also if Go prints other indexes in its brackets."""
    return str(error).partition(" [")[0]


def _rank(finding: Finding) -> int:
    return [*Severity].index(finding.severity)
