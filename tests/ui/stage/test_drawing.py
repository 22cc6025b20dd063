"""The whole stage in exported pictures of random runs: its texts are few, large enough, and cover nothing."""

from collections.abc import Iterator
from itertools import combinations, product
from math import hypot
from random import Random
from statistics import median
from typing import NamedTuple
from unittest.mock import patch

import attrs
import pytest
from PySide6.QtCore import QPointF, QRect, QRectF
from PySide6.QtGui import QFontMetricsF, QImage, QPainter

from raftviz.core.explain.events.subject import subject_of
from raftviz.core.sim.details import LEVELS, USUAL_DETAILS, Details
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.teaching.lessons.sharing.picture_pages import PictureSide
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook
from raftviz.ui.base.theme.theme import LIGHT, PROJECTOR, Theme
from raftviz.ui.stage import drawing
from raftviz.ui.stage.logs import painter as logs_painter
from raftviz.ui.stage.logs.pieces import BlockLook
from raftviz.ui.stage.ring import shape_painter
from raftviz.ui.stage.ring.message_data import MessageFace
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.teaching.export.picture import PicturePainter
from tests.ui.stage.random_runs import every_moment, random_run

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("qapp")]

SIZE = (1000, 520)


class Text(NamedTuple):
    """A painted text. ``box`` contains its letters, and ``owner`` is the tile or the symbol that wrote it."""

    text: str
    box: Box
    size: float
    owner: object


class Recorder(QPainter):
    """Exports the picture of a moment, and keeps its texts, its tiles and its cluster diagram."""

    diagram: ClusterPicture

    def __init__(self, moment: Moment, theme: Theme) -> None:
        self.image = QImage(1, 1, QImage.Format.Format_RGB32)
        super().__init__(self.image)
        self.texts, self.tiles, self.owner = list[Text](), list[Box](), None
        side = PictureSide(moment, (), "A sentence.", False, subject_of(moment))
        draw_look, paint_placed = logs_painter.draw_look, shape_painter.paint_placed

        def look(look, box, *rest):
            self.owner = self.in_picture(QRectF(*box))
            if isinstance(look, TileLook | BlockLook | SnapshotLook):
                self.tiles.append(self.owner)
            return draw_look(look, box, *rest)

        def placed(p, placed, *rest):
            self.owner = placed[0].key
            paint_placed(p, placed, *rest)

        def diagram(p, picture, *rest):
            self.diagram = picture
            shape_painter.paint_diagram(p, picture, *rest)

        with (
            self,
            patch.object(logs_painter, "draw_look", look),
            patch.object(shape_painter, "paint_placed", placed),
            patch.object(drawing, "paint_diagram", diagram),
        ):
            PicturePainter(theme, SIZE).paint(self, (side,), QRect(0, 0, *SIZE))

    def in_picture(self, box) -> Box:
        return Box(*self.transform().mapRect(box).getRect())

    def drawText(self, place, *flags_and_text) -> None:
        text, metrics = flags_and_text[-1], QFontMetricsF(self.font())
        if not isinstance(place, QPointF):
            line = self.boundingRect(place, *flags_and_text)
            place = line.topLeft() + QPointF(0, metrics.ascent())
        box = self.in_picture(metrics.tightBoundingRect(text).translated(place))
        size = self.font().pixelSize() * self.transform().m11()
        self.texts.append(Text(text, box, size, self.owner))


def random_moments(servers: int, seed: int, count: int, details: Details) -> Iterator[Moment]:
    """Yield moments of a random run, each at a time between two events."""
    random = Random(f"{servers} {seed}")
    moments = [*every_moment(random_run(servers, random))]
    for at in sorted(random.sample(range(len(moments) - 1), count)):
        time_us = random.randint(moments[at].time_us, moments[at + 1].time_us)
        yield attrs.evolve(moments[at], time_us=time_us, secrecy=Secrecy(details=details))


def overlaps(seen: Recorder) -> Iterator[str]:
    """Describe each text that overlaps another text, or a tile or a server to which it does not belong."""
    for text, other in combinations(seen.texts, 2):
        # Tokens may pass over each other. ring/test_token_courses.py limits how often they do.
        are_tokens = all(isinstance(owner, MessageFace) for owner in (text.owner, other.owner))
        if text.box.touches(other.box) and not are_tokens:
            yield f"“{text.text}” overlaps “{other.text}”"
    for text, tile in product(seen.texts, seen.tiles):
        if text.owner is not tile and text.box.touches(tile):
            yield f"“{text.text}” overlaps a tile"
    for text, server in product(seen.texts, seen.diagram.servers):
        if text.owner != server.face and covers(text.box, server):
            yield f"“{text.text}” overlaps {server.face.name}"


def covers(box: Box, server) -> bool:
    return hypot(*box.distances(server.x, server.y)) < server.radius


def misplaced_tokens(diagram: ClusterPicture) -> Iterator[str]:
    """Describe each token that covers a server, or is not on a visible curve from its sender."""
    plan = diagram.plan
    for sign in diagram.tokens:
        look, curve = sign.trajectory.look, sign.curve
        drawn = next((sign for sign in diagram.curves if sign.curve == curve), None)
        if (
            not curve.meets(sign.box)  # It can swerve around an oncoming token.
            or drawn is None
            or sender_of(plan, drawn) != look.source
        ):
            yield f"“{sign.face.words}” is not on its curve"
        if any(covers(sign.box, server) for server in diagram.servers):
            yield f"“{sign.face.words}” covers a server"


def sender_of(plan, sign) -> int:
    """Return the server or client at which a curve begins."""
    start = sign.curve[:2]
    return min((*plan.servers, *plan.clients), key=lambda address: gap(plan, address, *start))


def gap(plan, address: int, x: float, y: float) -> float:
    """Return the distance between a point and the edge of a server or a client."""
    if address < 0:
        return hypot(*plan.clients[address].distances(x, y))
    return hypot(x - plan.servers[address].x, y - plan.servers[address].y) - plan.radius


def has_short_logs(moment: Moment) -> bool:
    return all(host.server.log.last_index <= 5 for host in moment.state.hosts.values())


@pytest.mark.slow
def test_a_stage_without_the_other_servers_draws_only_s1() -> None:
    for moment in random_moments(3, 1, 20, USUAL_DETAILS - {"other_servers"}):
        assert [sign.id for sign in Recorder(moment, LIGHT).diagram.servers] == [1]


@pytest.mark.long
@pytest.mark.parametrize("servers", range(3, 10))
def test_no_text_covers_anything_and_each_token_lies_on_its_curve(servers: int) -> None:
    tokens = 0
    for seed, details in enumerate(LEVELS):
        theme = PROJECTOR if seed == servers % 3 else LIGHT
        for moment in random_moments(servers, seed, 5, details):
            seen = Recorder(moment, theme)
            assert [*overlaps(seen), *misplaced_tokens(seen.diagram)] == [], (seed, moment.count)
            tokens += len(seen.diagram.tokens)
    assert tokens


@pytest.mark.long
@pytest.mark.parametrize(
    ("theme", "least_px"), [(LIGHT, 12), (PROJECTOR, 18)], ids=["light", "projector"]
)
def test_a_picture_has_few_texts_and_no_small_ones(theme: Theme, least_px: int) -> None:
    every = (
        moment for servers in range(3, 8) for moment in random_moments(servers, 3, 6, USUAL_DETAILS)
    )
    pictures = [Recorder(moment, theme).texts for moment in every if has_short_logs(moment)]
    assert 15 < median(map(len, pictures)) <= 70
    assert [text.text for texts in pictures for text in texts if text.size < least_px] == []
