"""Creates the pictures of symbols that the legend shows.

The pictures consist of the same objects as the cluster diagram, the log diagram and the timeline.
"""

from functools import cache
from typing import Any, get_args

import attrs
import numpy as np

from raftviz.core.explain.message_words import Importance, MessageWords
from raftviz.core.explain.vote_states import VoteState
from raftviz.core.session.selection import PickedServer, PickedVote
from raftviz.core.sim.host import Status
from raftviz.core.sim.members import ClusterRole
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import new_history
from raftviz.raft.log import Command, Entry
from raftviz.raft.quorum import Configuration
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.event_codes import Fate, Kind, RoleCode, StatusCode
from raftviz.ui.base.theme.geometry import Box, Line
from raftviz.ui.base.theme.message_symbols import SHAPES, Shape
from raftviz.ui.base.theme.time_axis import Lanes, TimeScale
from raftviz.ui.stage.logs.pieces import BandLook, BlockLook, CopiesLook, Look, Piece, SignLook
from raftviz.ui.stage.ring import message_layout as flying
from raftviz.ui.stage.ring.captions import caption_face
from raftviz.ui.stage.ring.message_data import CaptionSign, JumpSign, LostSign, Messages, Route, Way
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.symbol_data import (
    ClientSign,
    CutMark,
    Label,
    LinkLine,
    Pip,
    RulesMark,
    ServerFace,
    ServerSign,
)
from raftviz.ui.stage.timeline.index import TimelineIndex
from raftviz.ui.stage.timeline.scene import (
    Arrows,
    Band,
    Fork,
    Mark,
    Split,
    TimelinePicture,
    timeline_picture,
)
from raftviz.ui.stage.timeline.shown_messages import Shown

WIDTH, HEIGHT = 116.0, 52.0
"""The width and the height of each picture in the legend, in logical pixels."""

_X, _Y = WIDTH / 2, HEIGHT / 2
_RADIUS, _SIZE = 19.0, 11.0

LogsSample = tuple[Piece, ...]
Sample = ClusterPicture | LogsSample | TimelinePicture

_FACE = ServerFace(3, "S3", 2, "2", "follower", Status.UP, _RADIUS, is_small=True)

_FAR = ServerSign(ServerFace(1, "S1", 1, "1", "follower", Status.UP, _RADIUS), x=-4 * _RADIUS, y=_Y)
"""A server outside the visible part of each picture.

Symbols on links, such as the symbol of a cut, depend on the size of this server.
"""


def _cluster(**changes: Any) -> ClusterPicture:
    """Return a picture of the cluster diagram that contains only the given symbols."""
    messages = Messages((), [], [], 0.0)
    empty = ClusterPicture(WIDTH, HEIGHT, (), (), messages, (), (_FAR,), (), (), ())
    return attrs.evolve(empty, **changes)


def _server(
    *, timer: float | None = None, selected: bool = False, highlighted: bool = False, **face: Any
) -> ClusterPicture:
    """Return a picture of a server. ``face`` contains fields of ``ServerFace``."""
    picked = PickedServer(_FACE.id)
    return _cluster(
        servers=(ServerSign(attrs.evolve(_FACE, **face), _X, _Y, timer),),
        selected=picked if selected else None,
        highlighted=frozenset({picked} if highlighted else ()),
    )


def _terms(*numbers: int) -> ClusterPicture:
    """Return a picture of servers in different terms."""
    signs = []
    for at, term in enumerate(numbers):
        face = ServerFace(
            at + 1, f"S{at + 1}", term, str(term), "follower", Status.UP, 15.0, is_small=True
        )
        signs.append(ServerSign(face, WIDTH * (at + 0.5) / len(numbers), _Y))
    return _cluster(servers=tuple(signs))


def _pip(state: VoteState, *, is_pre_vote: bool = False) -> ClusterPicture:
    """Return a picture of a vote."""
    return _cluster(pips=(Pip(PickedVote(1, 0, 3, is_pre_vote), state, _X, _Y, (8.5, 8.5)),))


_TEXTS: dict[Shape, str] = {
    "vote": "vote for me?",
    "granted": "yes",
    "refused": "no: voted for S2",
    "stack": "store #4",
    "accepted": "stored #4",
    "rejected": "no: I lack #3",
    "pre_vote": "would you vote?",
    "pre_granted": "yes, I would",
    "pre_refused": "no",
    "crown": "start an election",
    "lens": "what is committed?",
    "lens_answer": "#4 is committed",
    "box": "snapshot to #20",
    "received": "got a part",
    "ask": "request x=1",
    "done": "done: x=1",
    "hint": "no: ask S2",
}
"""An example of the caption of each kind of message."""


def _message(shape: Shape, *, held: bool = False, tail: float = 0.0) -> ClusterPicture:
    return _cluster(messages=Messages((_way(shape, held=held),), [_X], [_Y], tail))


def _caption(shape: Shape) -> ClusterPicture:
    entries = (Entry(4, 2, Command("x=1")),) if shape == "stack" else ()
    words = MessageWords(_TEXTS[shape], Importance.REQUEST, entries)
    faces = (caption_face(words, shape, _way(shape).face.term, font) for font in (12, 11, 10, 9, 8))
    face = next(face for face in faces if 2 * face.half_w <= WIDTH)
    return _cluster(captions=(CaptionSign(1, face, _X, _Y, _X, _Y),))


def _way(shape: Shape, *, held: bool = False) -> Way:
    clients = shape in ("ask", "done", "hint")
    face = flying.face(shape, 0 if clients else 2, _SIZE, held=held)
    return Way(1, 1, 2, face, Line(0.0, _Y, WIDTH, _Y), 0, 0.5, 0.0)


def _link(y: float = _Y, **cut: bool) -> LinkLine:
    """Return a link between two servers. ``cut`` contains the last fields of ``CutMark``."""
    mark = CutMark(_X, _Y, 1.0, 0.0, **cut) if cut else None
    return LinkLine(1, 2, Line(6.0, y, WIDTH - 6.0, y), mark)


_TILE = Box(_X - 24, _Y - 20, 48, 40)


def _tile(dx: float = 0.0, **look: Any) -> Piece:
    """Return a log entry. ``look`` contains fields of ``TileLook``."""
    return Piece(TileLook(**{"term": 2, "text": "x=1", **look}), _TILE.moved(dx, 0))


def _marked_tile(look: Look, x: float, y: float, half: float = 5.0) -> LogsSample:
    """Return a log entry with a sign, whose center is at this distance from that of the entry."""
    return _tile(), Piece(look, Box.around(_X + x, _Y + y, half, half))


LANES = Lanes(1, 4.0, HEIGHT - 8.0, 6.0)
_PAIR = Lanes(2, 2.0, HEIGHT - 4.0, 4.0)
_FOLLOWERS = tuple(
    Band(lane, 4.0, WIDTH - 4.0, 2, RoleCode.FOLLOWER, StatusCode.UP, 0, 0) for lane in (1, 2)
)


@cache
def _quiet() -> TimelinePicture:
    """Return a timeline without events, to which other functions add a symbol for the legend."""
    history = new_history(Settings(servers=1))
    index = TimelineIndex(history, history.root)
    index.extend()
    scale = TimeScale(0.0, 1_000.0, WIDTH)
    picture = timeline_picture(index, scale, LANES, round(scale.end_us) + 1_000)
    return attrs.evolve(picture, bands=(), ticks=(), head_x=WIDTH + 1)


def _band(
    role: RoleCode = RoleCode.FOLLOWER, status: StatusCode = StatusCode.UP, **changes: Any
) -> TimelinePicture:
    """Return a picture of a server on the timeline."""
    piece = Band(1, 4.0, WIDTH - 4.0, 2, role, status, 0, 0)
    return attrs.evolve(_quiet(), bands=(piece,), **changes)


def _arrow(kind: Kind, fate: Fate = Fate.ARRIVED, *, held: bool = False) -> TimelinePicture:
    """Return a picture of a message on the timeline."""
    top, bottom = _PAIR.y(1), _PAIR.y(2)
    part = 0.5 if fate is Fate.LOST else 1.0
    y1 = top if held else top + part * (bottom - top)
    columns = ([0], [28.0], [top], [28.0 + part * 60.0], [y1], [kind], [2], [fate], [int(held)])
    arrows = Arrows(*(np.array(column) for column in columns))
    return attrs.evolve(_quiet(), lanes=_PAIR, shown=Shown.ALL, arrows=arrows, bands=_FOLLOWERS)


SAMPLES: dict[str, Sample] = {
    # Servers. Some are smaller, so that there is room for the ring around them.
    "term": _terms(1, 2, 3),
    **{f"role:{role}": _server(role=role) for role in get_args(ClusterRole)},
    "lease": _server(role="leader", lease=True),
    "voters": _server(voters="old"),
    "timer:election": _server(timer=0.7),
    "timer:heartbeat": _server(role="leader", timer=0.4),
    **{f"status:{status.value}": _server(status=status) for status in Status},
    "unwritten": _server(unwritten=True, term_words="term 2", radius=1.3 * _RADIUS),
    "broken": _server(broken="Log Matching"),
    "tone:accent": _cluster(
        labels=(Label("disk 500 ms", Box(0, _Y - 8, WIDTH, 16), 11, bold=True, tone="accent"),)
    ),
    "selected": _server(selected=True, radius=0.85 * _RADIUS),
    "highlighted": _server(highlighted=True, radius=0.55 * _RADIUS),
    # Votes, messages and clients
    **{f"pip:{state}": _pip(state) for state in get_args(VoteState)},
    "pip:pre-vote": _pip("granted", is_pre_vote=True),
    **{
        f"shape:{shape}": _caption(shape) if shape in _TEXTS else _message(shape)
        for shape in SHAPES
    },
    "tail": _message("stack", tail=20.0),
    "route": _cluster(routes=(Route(Line(10.0, _Y, WIDTH - 10.0, _Y), 2, _SIZE),)),
    "held": _message("stack", held=True),
    "lost": _cluster(links=(_link(18.0),), lost=(LostSign(_way("dot"), _X, 38.0, _X, 18.0, 0.85),)),
    "jump": _cluster(jumps=(JumpSign(_way("stack"), 24.0, _Y, WIDTH - 14.0, _Y, 1.0),)),
    "client": _cluster(clients=(ClientSign(-1, "C1", "", _X, _Y, (22.0, 15.0)),)),
    "client:waiting": _cluster(
        clients=(ClientSign(-1, "C1", "x=1", 44.0, _Y, (42.0, 17.0)),),
        links=(LinkLine(-1, 1, Line(88.0, _Y, WIDTH - 6.0, _Y)),),
    ),
    # Links and bugs
    "cut:both": _cluster(links=(_link(both=True, by_partition=False),)),
    "cut:one way": _cluster(links=(_link(both=False, by_partition=False),)),
    "wall": _cluster(
        links=(_link(both=True, by_partition=True),),
        walls=(Line(14.0, HEIGHT - 6.0, WIDTH - 14.0, 6.0),),
        labels=(
            Label("cannot commit", Box(2, 3, 80, 12), 9, bold=True, align=-1, tone="broken"),
            Label("can commit", Box(34, HEIGHT - 15, 80, 12), 9, bold=True, align=1, tone="good"),
        ),
    ),
    "rules": _cluster(rules=RulesMark("Bug: name", Box(4.0, _Y - 11.0, WIDTH - 8.0, 22.0), 11.0)),
    # Logs
    "cell:committed": (
        Piece(BandLook(((WIDTH - 4, 0), (WIDTH - 4, HEIGHT)), 0), Box(2, 0, WIDTH - 4, HEIGHT)),
        _tile(-26),
        _tile(26, text="y=2", has_term=False),
    ),
    "cell:uncommitted": (_tile(is_dashed=True),),
    "cell:no-op": (Piece(TileLook(2, is_no_op=True), _TILE.grown(-12, 0)),),
    "cell:members": (_tile(text="config", members=Configuration((1, 2, 3), learners=(4,))),),
    "cell:struck": (_tile(is_dashed=True, is_struck=True),),
    "cell:crashed": (_tile(is_inactive=True),),
    "cell:fold": (Piece(BlockLook((), 12, is_fold=True), _TILE),),
    "cell:snapshot": (Piece(BlockLook(("snapshot",), 12), _TILE.grown(24, 0)),),
    "cell:memory": (_tile(is_in_memory=True),),
    "mark:slot": (Piece(SignLook("slot", 2), _TILE),),
    "mark:check": _marked_tile(SignLook("match"), -23, -18, 7),
    "mark:copies": (Piece(CopiesLook(((1, 3),), 2), _TILE),),
    "mark:commit_index": (_tile(), Piece(SignLook("commit_index"), Box(_X + 19, 3, 9, HEIGHT - 6))),
    "mark:match_index": _marked_tile(SignLook("match_index"), 0, 20),
    "mark:next_index": _marked_tile(SignLook("next_index"), 0, 20),
    # Timeline
    **{f"band:{role.name.lower()}": _band(role) for role in RoleCode},
    **{f"band:{status.name.lower()}": _band(status=status) for status in StatusCode},
    **{f"arrow:{kind.name.lower()}": _arrow(kind) for kind in Kind},
    "fate:lost": _arrow(Kind.ENTRIES, Fate.LOST),
    "fate:held": _arrow(Kind.ENTRIES, Fate.FLYING, held=True),
    "act": _band(marks=(Mark(WIDTH / 2, 1, 0),)),
    "split": attrs.evolve(
        _quiet(),
        lanes=_PAIR,
        bands=_FOLLOWERS,
        splits=(Split(24.0, WIDTH - 24.0, ((1,), (2,)), 0, 0),),
    ),
    "fork:own": _band(forks=(Fork(WIDTH / 2, "what if", own=True, color=1),)),
    "fork:other": _band(forks=(Fork(WIDTH / 2, "what if", own=False, color=1),)),
}
"""The picture of each symbol, by its id in the legend."""
