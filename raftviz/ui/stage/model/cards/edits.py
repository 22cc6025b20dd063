"""What the cards offer while the user edits the position, instead of making moves."""

from collections.abc import Iterator, Sequence

from raftviz.core.analysis.position import MOST_ENTRIES
from raftviz.core.analysis.position_edits import PositionEdit, PositionPart
from raftviz.raft.server import Leader
from raftviz.ui.stage.model.cards.offers import PLUS, CardOffer
from raftviz.ui.stage.model.state import StageState


def edit_offers(state: StageState, server: int, indexes: Sequence[int]) -> Iterator[CardOffer]:
    """Yield the edits of a card. The server and each of its tiles take a term."""
    host = state.cluster.hosts[server]
    term, log = host.server.current_term, host.server.log
    yield CardOffer(server, "server", PositionEdit(PositionPart.TERM, server, term=term))
    for index in indexes:
        if index <= min(log.last_index + 1, MOST_ENTRIES):
            term = log.term_at(index) or log.last_term or 1
            edit = PositionEdit(PositionPart.ENTRY, server, index, term)
            yield CardOffer(server, "slot", edit, PLUS if index > log.last_index else (), index)
    is_leader = host.is_up and isinstance(host.server.role, Leader)
    labels = {
        PositionPart.DOWN: "Down" if host.is_up else "Up",
        PositionPart.LEADER: "Follower" if is_leader else "Leader",
    }
    if len(state.servers) > 1:
        labels[PositionPart.REMOVED] = "×"
    for number, (part, label) in enumerate(labels.items()):
        yield CardOffer(server, "button", PositionEdit(part, server), (label,), number)
