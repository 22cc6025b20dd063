"""The scope for the diagram of *Why?*."""

from collections.abc import Iterable, Sequence

from raftviz.core.properties.properties import Violation
from raftviz.core.sim.history import Moment
from raftviz.ui.stage.diagram.events.scope import Citations, DiagramScope


def why_scope(
    now: Moment,
    sentences: Sequence[Sequence[int]],
    compared: Iterable[tuple[int, int]] = (),
    violations: Iterable[Violation] = (),
) -> DiagramScope:
    """Return the scope for the events of each sentence, and the ``compared`` servers and indexes."""
    cited = tuple(tuple(at for at in events if 0 <= at < now.count) for events in sentences)
    first = min((at for events in cited for at in events), default=now.count)
    return DiagramScope(now, first, tuple(violations), cited=Citations(cited, frozenset(compared)))
