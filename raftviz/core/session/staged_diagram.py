"""The diagram that an author shows in place of the stage.

It is a part of a moment's ``Staging``, so the window, slides, pages and paper all find it in the same way.
"""

from itertools import chain

import attrs

from raftviz.core.properties.properties import Violation
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.raft.log import Entry


@attrs.frozen
class DiagramStop:
    """A moment up to which a diagram grows, with the violations until then."""

    moment: Moment
    violations: tuple[Violation, ...] = attrs.field(converter=tuple[Violation, ...], eq=False)

    @classmethod
    def at(cls, run: HistoryCursor, position: Cursor, secrecy: Secrecy) -> "DiagramStop":
        """Return the stop at a position of a run."""
        branch, count = position.branch, position.count
        moment = Moment(run.history, branch, count, int(position.time_us), secrecy)
        return cls(moment, run.checker.violations_at(branch, count))


@attrs.frozen
class ChainLeader:
    """A leader in a chain. Its ``term`` is 0 if the argument gives it no number."""

    name: str
    term: int
    has_entry: bool
    note: str


@attrs.frozen
class LeaderChain:
    """Successive leaders that have or lack an entry.

    The author describes them, because a proof by contradiction is about leaders that no run can have.
    """

    title: str
    entry: str
    leaders: tuple[ChainLeader, ...]
    arrow_label: str
    """Unless this is empty, each leader without the entry has an arrow to the previous leader."""
    sentences: tuple[str, ...]


@attrs.frozen
class StagedDiagram:
    """A diagram from the event ``first`` to the present. Without ``servers``, each server can have a lane."""

    first: int
    servers: frozenset[int] = frozenset()
    followed: tuple[int, int] | None = None
    """The server and the index of an entry to follow."""
    stops: tuple[DiagramStop, ...] = ()
    """The known stops, in order. The layout leaves room for later ones, which can belong to a copy of the run."""
    chain: LeaderChain | None = None
    """What the diagram shows instead of events."""
    has_combs: bool = False

    def entry_until(self, end: Moment) -> Entry | None:
        """Return the first entry that the followed server has at the followed index during the diagram."""
        if self.followed is None:
            return None
        server, index = self.followed
        at_start = attrs.evolve(end, count=self.first).state.hosts.get(server)
        records = end.branch.records(self.first, end.count)
        for host in chain(
            [at_start], (record.after for record in records if record.part == server)
        ):
            if isinstance(host, Host) and index <= host.server.log.last_index:
                return next(iter(host.server.log.slice_with_compacted(index, index)), None)
        return None


def diagram_of(moment: Moment) -> StagedDiagram | None:
    """Return the diagram that replaces the stage at a moment. A decision always has the stage."""
    diagram = moment.staging.diagram
    if not isinstance(diagram, StagedDiagram) or moment.secrecy.hides_cluster:
        return None
    return diagram if diagram.first <= moment.count else None


def with_diagram(moment: Moment, diagram: StagedDiagram | None) -> Moment:
    """Return a moment that shows this diagram, or the stage."""
    return attrs.evolve(moment, staging=attrs.evolve(moment.staging, diagram=diagram))
