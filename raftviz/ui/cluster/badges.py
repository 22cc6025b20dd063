"""Places texts in free areas of the cluster diagram: badges, and the labels of a partition's sides."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import product
from math import hypot

from raftviz.explain.bug_text import title_of
from raftviz.raft.immutable import value
from raftviz.raft.plurals import counted
from raftviz.raft.quorum import Configuration, is_quorum, majority
from raftviz.sim.partition import PartitionSide
from raftviz.sim.secrecy import Secrecy
from raftviz.ui.cluster.layout import line_height
from raftviz.ui.cluster.layout_types import Layout, arc_room
from raftviz.ui.cluster.symbol_data import TIMER_REACH, Label, RulesMark, Tone, VoterSets, VotersKey
from raftviz.ui.common.geometry import Box, Line, text_width

MARGIN = 10.0
"""The distance in pixels between a text and the edge of the diagram."""

MARK = 1.5
"""The width of the symbol before each text of the legend for voters, as a multiple of the text size."""

_STEPS = 10
"""The number of steps in which a text is moved to the right to find a free area.

The text is moved down in the same number of steps.
"""


def mark(plan: Layout, on: tuple[str, ...], *, is_named: bool = True) -> RulesMark | None:
    """Return the badge for the enabled bugs, or None if no bug is enabled.

    A bug is a deliberate mistake in the Raft algorithm. If one bug is enabled, the badge shows its
    title. If the title does not fit or is hidden, or if several bugs are enabled, the badge shows the
    number of bugs.
    """
    if not on:
        return None
    reaches = ((plan.servers, TIMER_REACH * plan.radius), (plan.clients, plan.client_width))
    taken = [Box.around(s.x, s.y, r, r) for spots, r in reaches for s in spots.values()]
    taken += [slot.box for slot in plan.slots.values()]
    size, texts = min(plan.font, 15.0), [f"{counted(len(on), 'bug')} enabled"]
    if len(on) == 1 and is_named:
        texts.insert(0, f"Bug: {title_of(on[0])}")
    badges = []
    for words in texts:
        wide, high = text_width(words, size, bold=True) + 2.9 * size, 2.0 * size
        right, low = plan.width - wide - MARGIN, plan.height - high - MARGIN
        corners = [(x, y) for y in (MARGIN, low) for x in (MARGIN, right)]
        badges += [RulesMark(words, Box(x, y, wide, high), size) for x, y in corners]
    free = (badge for badge in badges if not any(badge.box.touches(other) for other in taken))
    return next(free, badges[-1])


@value(eq=False)
class FreeSpace:
    """The free areas of a diagram.

    Texts in these areas do not cover the ring of servers, the clients, the ``labels`` of servers, the
    badges in ``marks`` and the partition lines in ``walls``.
    """

    plan: Layout
    labels: Sequence[Label]
    walls: Sequence[Line]
    marks: Sequence[Box]

    def sizes(self, largest: float) -> Iterator[tuple[float, list[Box]]]:
        """Yield the text sizes to try, each with the boxes that the text must not cover.

        At first, keep the areas free that are reserved for the labels of servers.
        """
        plan = self.plan
        reach = plan.radius + arc_room(plan.radius)
        taken = [*self.marks, *(Box.around(s.x, s.y, reach, reach) for s in plan.servers.values())]
        wide, high = plan.client_width + 2 * plan.message, plan.client + plan.message
        taken += [Box.around(s.x, s.y, wide, high) for s in plan.clients.values()]
        shown = [*taken, *(label.box for label in self.labels)]
        yield largest * plan.font, [*taken, *(slot.box for slot in plan.slots.values())]
        yield largest * plan.font, shown
        yield 0.85 * plan.font, shown

    def place(
        self, size: tuple[float, float], taken: Iterable[Box], sides: Iterable[int], *, low: bool
    ) -> Box | None:
        """Return the free area of this size that is nearest to a corner, or None.

        ``sides`` contains -1 for the corner on the left, and 1 for the corner on the right. If
        ``low`` is True, these are the lower corners.
        """
        plan, (wide, high) = self.plan, size
        room_x, room_y = plan.width - 2 * MARGIN - wide, plan.height - 2 * MARGIN - high
        if room_x < 0 or room_y < 0:
            return None
        lefts, top = [room_x if side > 0 else 0.0 for side in sides], room_y if low else 0.0
        steps = [
            (min(hypot(x - left, y - top) for left in lefts), Box(MARGIN + x, MARGIN + y, *size))
            for i, j in product(range(_STEPS + 1), repeat=2)
            for x, y in [(room_x * i / _STEPS, room_y * j / _STEPS)]
        ]
        steps.sort(key=lambda step: step[0])
        return next((box for _, box in steps if self._is_free(box, taken)), None)

    def _is_free(self, box: Box, taken: Iterable[Box]) -> bool:
        plan, ring = self.plan, self.plan.ring
        if any(box.grown(4, 4).touches(other) for other in taken):
            return False
        if any(box.grown(6, 6).is_crossed_by(*wall) for wall in self.walls):
            return False
        # Messages move inside the ellipse of servers.
        dx, dy = box.distances(ring.x, ring.y)
        return hypot(dx / (ring.a + plan.message), dy / (ring.b + plan.message)) >= 1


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
    if not changes or not space.plan.slots:
        return None
    old = new = ""
    if len(changes) == 1:
        old, new = (f": {majority(len(voters))} of {len(voters)} votes" for voters in changes.pop())
    for words in ((f"old members{old}", f"new members{new}"), (f"old{old}", f"new{new}")):
        for font, taken in space.sizes(1.0):
            wide = max(text_width(text, font) for text in words) + MARK * font
            box = space.place((wide, 2 * line_height(font)), taken, (-1, 1), low=False)
            if box is not None:
                return VotersKey(*words, box, font)
    return None


def partition_labels(
    space: FreeSpace, sides: tuple[PartitionSide, ...], secrecy: Secrecy
) -> tuple[Label, ...]:
    """Return the labels that describe the sides of a partition. Each label consists of two lines.

    Each label uses the list of members that its side of the partition knows. In a small diagram, the
    text can be smaller. If the diagram has no room for a label, omit this label.
    """
    found: tuple[Label, ...] = ()
    for font, taken in space.sizes(1.08):
        found = tuple(_labels(space, sides, taken, font, secrecy))
        if len(found) == (1 if secrecy.hides_conclusions else 2) * len(sides):
            break
    return found


def _labels(
    space: FreeSpace,
    sides: tuple[PartitionSide, ...],
    taken: list[Box],
    font: float,
    secrecy: Secrecy,
) -> Iterator[Label]:
    plan, ring, step = space.plan, space.plan.ring, line_height(font)
    all_vote = all(side.members.has_vote(server) for side in sides for server in plan.servers)
    for side in sides:
        count = _count(side, "servers" if all_vote else "members", secrecy)
        verdict = "can commit" if side.can_commit else "cannot commit"
        verdict = "" if secrecy.hides_conclusions else verdict
        wide = max(text_width(words, font, bold=True) for words in (count, verdict))
        spots = [plan.servers[server] for server in side.servers]
        x = sum(spot.x - ring.x for spot in spots) / len(spots)
        y = sum(spot.y - ring.y for spot in spots) / len(spots)
        near = [to for to in (-1, 1) if to * x > -0.1 * ring.a]
        box = space.place((wide, 2 * step), taken, near, low=y > ring.b / 2)
        if box is not None:
            taken.append(box)
            align = -1 if box.x + wide / 2 < ring.x else 1
            above, below = Box(box.x, box.y, wide, step), Box(box.x, box.y + step, wide, step)
            yield Label(count, above, font, bold=True, align=align)
            tone: Tone = "good" if side.can_commit else "broken"
            if verdict:
                yield Label(verdict, below, font, bold=True, align=align, tone=tone)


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
