"""Drop the failures that would tell the student nothing new."""

from collections.abc import Mapping, Sequence

from raftviz.extras.check.case import CheckCase
from raftviz.extras.check.report import LabPart, Severity
from raftviz.extras.check.situations.outcome import Result, SituationOutcome, Trait

_RULES_THAT_KEEP_ENTRIES = frozenset(
    {"entries-match", "replace-entries", "store-entries", "persist-first"}
)

_SHORT_REQUESTS = frozenset({Trait.COMMITS_PAST_REQUEST, Trait.HOLDS_BACK_ENTRIES})


def relevant(
    outcomes: Mapping[CheckCase, Sequence[SituationOutcome]],
) -> dict[CheckCase, Sequence[SituationOutcome]]:
    """Let a case pass if its failure is explained elsewhere, or cannot matter to this program.

    A mistake that deletes entries shows in the probes of many situations, which are about other rules.
    And a follower may commit past the end of a request, if its leaders always send all entries.
    """
    traits = {trait for runs in outcomes.values() for run in runs for trait in run.traits}
    is_explained = any(
        case.rule in _RULES_THAT_KEEP_ENTRIES
        and case.severity is not Severity.NOTE
        and case.harmless_without is None
        and case.part is not LabPart.SNAPSHOTS
        and sum(run.result is Result.FAILED and not run.rule for run in runs) > 1
        for case, runs in outcomes.items()
    )

    def judged(case: CheckCase, run: SituationOutcome) -> SituationOutcome:
        if run.rule and run.transcript.lost and run.transcript.probe is not None:
            is_irrelevant = is_explained
        else:
            is_harmless = traits.isdisjoint(_SHORT_REQUESTS) and run.result is Result.FAILED
            is_irrelevant = is_harmless and case.harmless_without is Trait.COMMITS_PAST_REQUEST
        if is_irrelevant:
            return SituationOutcome(Result.PASSED, run.transcript, traits=run.traits)
        return run

    return {case: [judged(case, run) for run in runs] for case, runs in outcomes.items()}
