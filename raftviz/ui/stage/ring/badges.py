"""The badges and keys of the cluster diagram, and the labels of a partition's sides."""

from collections.abc import Iterable

from raftviz.core.explain.bug_text import title_of
from raftviz.core.sim.links.partition import PartitionSide
from raftviz.core.sim.secrecy import Secrecy
from raftviz.raft.quorum import Configuration, is_quorum, majority
from raftviz.system.plurals import counted
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.ring.free_space import ATTEMPTS, SMALLEST_TEXT, FreeSpace, near_servers
from raftviz.ui.stage.ring.layout_types import Layout, line_height
from raftviz.ui.stage.ring.symbol_data import Label, RulesMark, Tone, VoterSets, VotersKey

MARK = 1.5
"""The width of the symbol before each text of the legend for voters, as a multiple of the text size."""

_DOTS = "● heartbeat   ○ its response   × one of them, lost"
_KEYS = f"■ message with a label   {_DOTS}", _DOTS
"""The texts that explain the symbols of messages. The second one is for narrow diagrams."""


def mark(plan: Layout, on: tuple[str, ...], *, is_named: bool = True) -> RulesMark | None:
    """Return the badge for the enabled bugs, or None if no bug is enabled.

    A bug is a deliberate mistake in the Raft algorithm. If one bug is enabled, the badge shows its
    title. If the title does not fit or is hidden, or if several bugs are enabled, the badge shows the
    number of bugs.
    """
    if not on:
        return None
    size, texts = min(plan.font, 15.0), [f"{counted(len(on), 'bug')} enabled"]
    if len(on) == 1 and is_named:
        texts.insert(0, f"Bug: {title_of(on[0])}")
    widths = {words: text_width(words, size, bold=True) + 2.9 * size for words in texts}
    words = next((words for words in texts if widths[words] <= plan.footer.w), texts[-1])
    return RulesMark(words, plan.footer._replace(w=widths[words]), size)


def heartbeat_key(plan: Layout, badge: RulesMark | None) -> tuple[Label, ...]:
    """Return the label that explains heartbeats, if the footer has room."""
    font, footer = 0.88 * plan.font, plan.footer
    for text in _KEYS:
        wide = text_width(text, font) + font
        box = footer._replace(x=footer.x + footer.w - wide - font, w=wide)
        if box.x >= 0 and (badge is None or not badge.box.touches(box)):
            return (Label(text, box, font, align=1, tone="muted"),)
    return ()


def voter_sets(server: int, members: Configuration) -> VoterSets:
    """Return whether a server is an old voter, a new voter or both, during joint consensus.

    At other times, return "". If only one server joins or leaves, no decision needs both majorities.
    """
    if not members.outgoing:
        return ""
    is_new = server in members.voters
    if server in members.outgoing:
        return "both" if is_new else "old"
    return "new" if is_new else ""


def voters_key(space: FreeSpace, sides: Iterable[Configuration]) -> VotersKey | None:
    """Return the legend that explains the symbols of old and new voters.

    If no server uses joint consensus, or if the diagram has no room for the legend, return None.

    ``sides`` contains the members that each side of a partition knows. If two sides change their
    voters in different ways, the legend does not say how many votes are needed.
    """
    changes = {(side.outgoing, side.voters) for side in sides if side.outgoing}
    if not changes or not space.plan.has_labels:
        return None
    old = new = ""
    if len(changes) == 1:
        old, new = (f": {majority(len(voters))} of {len(voters)} votes" for voters in changes.pop())
    for on_links, part in ATTEMPTS:
        font = max(SMALLEST_TEXT, part * space.plan.font)
        for words in ((f"old members{old}", f"new members{new}"), (f"old{old}", f"new{new}")):
            wide = max(text_width(text, font) for text in words) + MARK * font
            box = near_servers(
                space, tuple(space.plan.servers), (wide, 2 * line_height(font)), on_links=on_links
            )
            if box is not None:
                return VotersKey(*words, box, font)
    return None


def partition_labels(
    space: FreeSpace, sides: tuple[PartitionSide, ...], secrecy: Secrecy
) -> tuple[FreeSpace, tuple[Label, ...]]:
    """Return the space that is left, and the labels that describe the sides of a partition.

    Each label uses the list of members that its side of the partition knows. In a small diagram, the
    text can be smaller. If the diagram has no room for a label, omit this label.
    """
    plan, labels = space.plan, list[Label]()
    all_vote = all(side.members.has_vote(server) for side in sides for server in plan.servers)
    for side in sides:
        count = _count(side, "servers" if all_vote else "members", secrecy)
        lines: list[tuple[str, Tone]] = [(count, "text")]
        if not secrecy.hides_conclusions:
            lines.append(("can commit", "good") if side.can_commit else ("cannot commit", "broken"))
        for on_links, part in ATTEMPTS:
            font = max(SMALLEST_TEXT, part * plan.font)
            step = line_height(font)
            wide = max(text_width(words, font, bold=True) for words, _ in lines)
            box = near_servers(space, side.servers, (wide, len(lines) * step), on_links=on_links)
            if box is not None:
                space = space.without(box)
                for at, (words, tone) in enumerate(lines):
                    line = Box(box.x, box.y + at * step, wide, step)
                    labels.append(Label(words, line, font, bold=True, tone=tone))
                break
    return space, tuple(labels)


def _count(side: PartitionSide, noun: str, secrecy: Secrecy) -> str:
    """Return how many voting members are on a side, such as “2 of 3 members”.

    During joint consensus, a side without a majority of the old members cannot commit. For such a
    side, count only the old members, to show the reason.
    """
    old = side.members.outgoing
    voters = {*side.members.voters, *old}
    if not secrecy.hides_conclusions and not is_quorum(side.servers, Configuration(old)):
        voters, noun = {*old}, "old members"
    return f"{len(voters.intersection(side.servers))} of {len(voters)} {noun}"
