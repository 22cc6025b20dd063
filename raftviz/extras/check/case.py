"""What a check needs to know about a situation of any kind, to run it and to judge it."""

from collections.abc import Callable, Sequence

import attrs

from raftviz.extras.check.dialect.dialect import Dialect
from raftviz.extras.check.program import Ability, Program
from raftviz.extras.check.report import LabPart, Severity
from raftviz.extras.check.situations.outcome import SituationOutcome, Trait
from raftviz.extras.check.situations.situation_network import Pace
from raftviz.extras.check.situations.steps import Need

Run = Callable[[Program, Dialect, Pace], SituationOutcome]
"""Runs a situation once, in any thread. It raises only CheckCancelledError."""


@attrs.frozen(eq=False)
class CheckCase:
    """A situation, and what it means if the program fails it twice."""

    id: str
    title: str
    rule: str
    """The id of the rule in the rule book."""
    severity: Severity
    part: LabPart
    run: Run
    needs: frozenset[Need] = frozenset()
    waits: float = 0
    """Roughly how many election timeouts a run takes. The longest cases begin first."""
    relies_on: Sequence[str] = ()
    """If the program fails one of these cases, a failure here can have that cause, and says nothing."""
    variant: str = ""
    remark: str = ""
    """Why the mistake is harmless, if it is only a note."""
    harmless_without: Trait | None = None
    harmless_with: Ability | None = None
