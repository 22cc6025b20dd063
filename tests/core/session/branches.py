"""Creates a history, and adds branches and events to it."""

from raftviz.core.sim.history import Branch, History
from raftviz.core.sim.units import ms
from tests.ui.worlds import world


def played() -> History:
    """Return a history with one branch that lasts one second."""
    return world(until_ms=1_000).history


def fork(parent: Branch, at_ms: int, history: History, name: str = "") -> Branch:
    """Create a branch without events of its own; see ``grow``."""
    return history.open_branch(parent, parent.count_at(ms(at_ms)), ms(at_ms), name)


def grow(branch: Branch, events: int = 60) -> Branch:
    """Add copies of the events of the oldest ancestor to a branch."""
    root = branch
    while root.parent is not None:
        root = root.parent
    start = root.count_at(branch.forked_us)
    for record in list(root.records(start, start + events)):
        branch.append(record, {})
    return branch
