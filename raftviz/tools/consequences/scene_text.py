"""Tell a scene of a continuation in the words of the stories on the page *Rules*."""

from raftviz.core.explain.moves.story_text import move_text
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.history import Moment
from raftviz.raft.addresses import name

OPENINGS: dict[type, str] = {
    acts.Whiteboard: "from here on, only the named messages arrive",
    acts.Heal: "the network is repaired",
}
"""The words for actions whose titles would sound like commands to the user."""


def scene_text(
    decision: OpenDecision, act: acts.Action | None, before: Moment, after: Moment, *, is_last: bool
) -> str:
    """Return the action of a scene and its effects. Only the last scene says what followers commit."""
    opening = OPENINGS.get(type(act), "")
    match act:
        case acts.Decide():
            opening = f"you {decision.deed(act.answer)}"
        case acts.EnableVariant(server=int(server)):
            opening = f"{name(server)} follows the same rule"
    return move_text(before, after, is_decisive=is_last, opening=opening)
