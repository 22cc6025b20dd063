"""Read the situations from ``assets/situations``.

A situation is a scripted test for one server of a user's Raft program. To add one:

1. Add a table to a file in ``assets/situations``. ``Situation`` explains the keys. The name appears in the
   JSON output, so it never changes.
2. Write the ``steps``, in which ``X`` is the tested server. ``actions.py``, ``expectations.py`` and
   ``timer_expectations.py`` define the words.
3. In ``relies_on``, name each simpler situation whose mistake also fails yours. Otherwise, the report blames
   a rule that the program does not break.
4. The tests need a wrong program that fails the situation. If no built-in bug does, add such a program to
   ``tests/extras/check``.

Situations about snapshots work only with Go programs, and are Python functions in
``extras/check/snapshots/cases.py``.

Run ``tests/extras/check``.
"""

import tomllib
from collections.abc import Sequence
from functools import cache

import attrs

from raftviz.extras.check.program import Ability
from raftviz.extras.check.report import LabPart, Severity
from raftviz.extras.check.situations.actions import ACTIONS
from raftviz.extras.check.situations.expectations import EXPECTATIONS
from raftviz.extras.check.situations.outcome import MistakeError, NotReachedError, Trait
from raftviz.extras.check.situations.situation_network import SituationNetwork
from raftviz.extras.check.situations.steps import Need, RaftPart, SituationStep, StepForm
from raftviz.extras.check.situations.timer_expectations import TIMER_EXPECTATIONS
from raftviz.resources import asset_path

_FILES = ("votes", "entries", "candidates", "leaders", "restarts")


@cache
def parse_step(text: str) -> SituationStep:
    """Return the step in a line. Raises ValueError if the line has no known form."""
    word, _, rest = text.partition(" ")
    if word not in ("expect", "require"):
        return _parse(text, ACTIONS)
    step = _parse(rest, EXPECTATIONS + TIMER_EXPECTATIONS)

    def require(trial: SituationNetwork) -> None:
        try:
            step.perform(trial)
        except MistakeError as mistake:
            raise NotReachedError("didn't reach the state this situation needs") from mistake

    return SituationStep(text, require if word == "require" else step.perform, step.needs)


def _parse(text: str, forms: Sequence[StepForm]) -> SituationStep:
    for form in forms:
        if step := form.parse(text, parse_step):
            return step
    raise ValueError(f"unknown step “{text}”")


def _steps(text: str) -> tuple[SituationStep, ...]:
    return tuple(parse_step(line.strip()) for line in text.splitlines() if line.strip())


@attrs.frozen(eq=False)
class Situation:
    """A situation in which a server can make a typical mistake.

    Each situation begins with the same opening: S2 is the leader, and all servers know that ``x=1`` is
    committed. The tested server is S3.
    """

    id: str
    title: str
    rule: str
    """The id of the rule in the rule book."""
    severity: Severity = attrs.field(converter=Severity)
    sentence: str
    """The mistake, with fields such as ``{term}`` for the values."""
    steps: tuple[SituationStep, ...] = attrs.field(converter=_steps)
    variant: str = ""
    """A variant that makes the same mistake."""
    relies_on: Sequence[str] = ()
    """If the program fails one of these situations, a failure here can have that cause, and says nothing."""
    remark: str = ""
    """Why the mistake is harmless, if it is only a note."""
    harmless_without: Trait | None = attrs.field(
        default=None, converter=attrs.converters.optional(Trait)
    )
    """The mistake is only a note, unless the program's leaders show this trait."""
    harmless_with: Ability | None = attrs.field(
        default=None, converter=attrs.converters.optional(Ability)
    )
    """The mistake is only a note if raftviz has this ability, because another situation then tests the harm."""
    size: int = 5
    left_out: int = 0
    """A server that receives nothing in the opening, so that its log is empty."""

    @property
    def needs(self) -> frozenset[Need]:
        """What raftviz and the program must be able to do."""
        return frozenset[Need]().union(*(step.needs for step in self.steps))

    @property
    def part(self) -> LabPart:
        """The latest part of the lab that the steps need."""
        if Ability.RESTART in self.needs:
            return LabPart.PERSISTENCE
        return LabPart.LOG if RaftPart.ENTRIES in self.needs else LabPart.ELECTIONS


@cache
def all_situations() -> tuple[Situation, ...]:
    """Return the situations in the order of the report."""
    texts = (asset_path("situations", f"{name}.toml").read_text("utf-8") for name in _FILES)
    return tuple(
        Situation(id_, **fields) for text in texts for id_, fields in tomllib.loads(text).items()
    )


def situation_named(id_: str) -> Situation:
    """Return the situation with this id. Raises KeyError."""
    return {situation.id: situation for situation in all_situations()}[id_]
