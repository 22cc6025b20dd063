"""The syntax tree of a ``.raft`` file: a class for each kind of statement."""

import attrs

from raftviz.core.scenario.condition_parser import Condition
from raftviz.core.sim.actions.action import Action
from raftviz.core.sim.settings import Settings


@attrs.frozen
class ActionStatement:
    """Perform an action, such as ``crash leader``.

    If ``name`` is not empty, the server in this action gets this name, so that later statements can
    use it.
    """

    act: Action
    name: str = ""


@attrs.frozen
class RunUntilTime:
    """Run the cluster until this time in µs, including all events at this time.

    Several events can happen at exactly this time. If ``after`` is a number, run only this number
    of them. The other events run after the next statement.
    """

    time_us: int
    after: int | None = None


@attrs.frozen
class RunFor:
    """Run the cluster for this duration in µs."""

    duration_us: int


@attrs.frozen
class RunEvents:
    """Run the cluster until this number of events has happened."""

    events: int


@attrs.frozen
class RunUntilCondition:
    """Run the cluster until a condition is true.

    If the condition does not become true within ``within_us``, the scenario fails.
    """

    condition: Condition
    within_us: int


@attrs.frozen
class Expect:
    """Check whether a condition is true. If it is false, the scenario fails."""

    condition: Condition


@attrs.frozen
class BranchPosition:
    """A position in a branch: the branch's name and a time."""

    branch: str
    at: RunUntilTime


@attrs.frozen
class BookmarkStatement:
    """Add a bookmark at the current position. Without a name, add only its caption."""

    name: str
    note: str = ""
    caption: str = ""
    former_places: tuple[BranchPosition, ...] = ()


@attrs.frozen
class OpenBranch:
    """Start a new branch at a bookmark or at a position in another branch.

    ``start`` is the name of the bookmark, or the position. If ``start`` is None, no branch starts:
    the statement sets the name of the first branch. ``color`` is the index of the branch's color
    in the palette.
    """

    name: str
    start: str | BranchPosition | None
    note: str = ""
    color: int | None = None
    caption: str = ""


@attrs.frozen
class Trace:
    """Check that the first ``events`` events of the branch are the same as when the session was saved.

    ``fingerprint`` is a hash of the saved events. If the events now have another hash, the scenario
    fails.
    """

    events: int
    fingerprint: str


Statement = (
    ActionStatement
    | RunUntilTime
    | RunFor
    | RunEvents
    | RunUntilCondition
    | Expect
    | BookmarkStatement
    | OpenBranch
    | Trace
)


@attrs.frozen
class NumberedStatement:
    """A statement and its line number."""

    statement: Statement
    line: int


@attrs.frozen
class ScenarioWarning:
    """A probable mistake in a scenario that can still run: the line number, and a sentence.

    If ``is_mistake`` is False, the sentence only explains an unusual setting that can be intended.
    """

    line: int
    sentence: str
    is_mistake: bool = True


@attrs.frozen
class SavedCursor:
    """The branch and the time that the window showed when the session was saved.

    ``line`` is the line of the file that contains this position. If the window compared two
    branches, ``compared`` is the name of the second branch. ``is_right`` is True if the second
    branch was on the left side, and the branch in ``place`` on the right side.
    """

    place: BranchPosition
    line: int
    compared: str = ""
    is_right: bool = False


@attrs.frozen
class Scenario:
    """The content of a ``.raft`` file.

    In a saved session, ``look`` contains the branch and the time that the window showed.
    ``hidden_variants`` are the bugs that the file enables, but does not name. ``warnings`` are probable
    mistakes, such as unknown commands.
    """

    settings: Settings
    statements: tuple[NumberedStatement, ...] = ()
    title: str = ""
    look: SavedCursor | None = None
    hidden_variants: frozenset[str] = frozenset()
    warnings: tuple[ScenarioWarning, ...] = ()
    export_notice: str = ""
    """See ``History.export_notice``."""

    @property
    def events(self) -> int:
        """The total number of events in all branches, according to the ``trace`` lines of a saved session."""
        total = promised = 0
        for placed in self.statements:
            if isinstance(placed.statement, Trace):
                promised = placed.statement.events
            elif isinstance(placed.statement, OpenBranch):
                total, promised = total + promised, 0
        return total + promised
