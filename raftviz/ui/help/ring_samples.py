"""Creates the pictures of the ring's symbols that the legend shows."""

from typing import Any, Literal, get_args

import attrs
from msgspec.structs import replace

from raftviz.core.explain.event_words.message_words import MessageWords
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.host import Status
from raftviz.core.sim.members import ClusterRole
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.message_symbols import SHAPES, Shape
from raftviz.ui.stage.bug_badge import RulesMark
from raftviz.ui.stage.model.clients import ClientState
from raftviz.ui.stage.model.load_figures import LoadCounts
from raftviz.ui.stage.model.sides import SideState
from raftviz.ui.stage.model.sites import SiteFault
from raftviz.ui.stage.model.tallies import Tally, TallyRow
from raftviz.ui.stage.ring import symbol_data as symbols
from raftviz.ui.stage.ring.group_areas import GroupArea, GroupsSign
from raftviz.ui.stage.ring.layout import layout
from raftviz.ui.stage.ring.layout_types import SideArea, SiteArea
from raftviz.ui.stage.ring.link_curves import LinkCurve
from raftviz.ui.stage.ring.message_data import (
    Dots,
    LossSign,
    MessageLook,
    TokenCurve,
    TokenTile,
    Trajectory,
)
from raftviz.ui.stage.ring.picture import ClusterPicture, Marks
from raftviz.ui.stage.ring.site_layout import site_outline
from raftviz.ui.stage.ring.tally_forms import TallyForm
from raftviz.ui.stage.ring.token_faces import token_face, with_badges

WIDTH, HEIGHT = 116.0, 52.0
"""The width and the height of each picture in the legend, in logical pixels."""

_X, _Y = WIDTH / 2, HEIGHT / 2
_FONT, _TOKEN = 12, 7.5

_FACE = symbols.ServerFace("S3", 2, "follower", Status.UP, 18.0, _FONT, ("t2",))
_CURVE = LinkCurve(6.0, _Y + 5, _X, _Y - 5, WIDTH - 6.0, _Y + 5)


def _cluster(**parts: Any) -> ClusterPicture:
    """Return a picture of the cluster diagram that contains only the given symbols."""
    return ClusterPicture(layout((WIDTH, HEIGHT), (1,)), **parts)


def _server(x: float = _X, timer: float | None = None, **face: Any) -> symbols.ServerSign:
    """Return a server. ``face`` contains fields of ``ServerFace``."""
    return symbols.ServerSign(3, replace(_FACE, **face), x, _Y + 1, timer=timer)


def _alone(**face: Any) -> ClusterPicture:
    return _cluster(servers=(_server(**face),))


def _with_role(role: ClusterRole) -> ClusterPicture:
    if role == "learner":
        return _alone(role=role, radius=23.0, lines=(role,))
    if role == "leader":  # The crown needs room above the disc.
        return _cluster(servers=(attrs.evolve(_server(role=role), y=_Y + 6),))
    return _alone(role=role)


def _tally() -> ClusterPicture:
    tally = Tally(3, "votes", (TallyRow("votes", ("S3",), 1),))
    form = TallyForm(_FONT, 1, 2, 44, has_names=True)
    wide, high = form.size
    sign = symbols.TallySign(tally, form, Box.around(_X, _Y, wide / 2, high / 2), 2)
    return _cluster(tallies=(sign,))


_TEXTS: dict[Shape, str] = {
    "vote": "vote for S2?",
    "granted": "yes",
    "refused": "no",
    "stack": "#3 Cy",
    "accepted": "#5",
    "rejected": "rejects",
    "pre_vote": "pre-vote?",
    "pre_granted": "would vote",
    "pre_refused": "no",
    "crown": "time out",
    "lens": "read index?",
    "lens_answer": "read #4",
    "box": "snapshot",
    "received": "part",
    "ask": "x=1",
    "done": "ok",
    "hint": "ask S2",
}
"""An example of the words of each kind of message."""


def _message(
    shape: Shape, tag: str = "", *, is_held: bool = False, has_curve: bool = False
) -> ClusterPicture:
    """Return a picture of a token or a dot."""
    term = 0 if shape in {"ask", "done", "hint"} else 2
    words = MessageWords("", _TEXTS.get(shape, ""), is_routine=shape not in _TEXTS)
    face = with_badges(token_face(shape, term, words, _FONT), tag, is_held=is_held)
    if shape == "stack":
        face = replace(face, text="", tiles=(TokenTile("#3 Cy", term),))
    trajectory = Trajectory(1, MessageLook(1, 2, shape, _CURVE, face, words=words), 0, 0.5)
    curves = (TokenCurve(_CURVE, face, _TOKEN),)
    if face.is_dot:
        return _cluster(dots=Dots([trajectory], [_X], [_Y]), curves=curves)
    return _cluster(tokens=(trajectory.sign(0),), curves=curves if has_curve else ())


def _client(client: ClientState) -> ClusterPicture:
    sign = symbols.ClientSign(client, _X, _Y, (46.0, 17.0), _FONT)
    return _cluster(clients=(sign,))


def _link(kind: Literal["cut", "slow"], *, one_way: bool = False) -> ClusterPicture:
    return _cluster(links=(symbols.LinkSign(1, 2, _CURVE, kind, _TOKEN, one_way),))


_SIDES = tuple(
    symbols.SideSign(SideArea((), ((_X, _Y), *edge)), SideState((), "", None), number, _FONT)
    for number, edge in (
        (1, ((45, 48), (4, 48), (4, 4), (71, 4))),
        (2, ((71, 4), (112, 4), (112, 48), (45, 48))),
    )
)
_AREAS = tuple(
    GroupArea(((x, _Y), (_X, _Y)), 24, (), (((x, _Y), (_X, _Y)),), term)
    for term, x in ((2, 26), (3, 90))
)

_LOAD = LoadCounts("", 12, 0, 0, 2)
_TITLE, _SPOTS = Box(56, _Y - 10, 48, 22), ((28, _Y + 1),)
_SITE = symbols.SiteSign(
    SiteArea("Oslo", (3,), _SPOTS, site_outline(_SPOTS, 24, _TITLE), _TITLE, _TITLE),
    24,
    _FONT,
    SiteFault(is_crashed=False, is_isolated=False),
)

RING_SAMPLES: dict[str, ClusterPicture] = {
    "term": _cluster(
        servers=tuple(
            _server(WIDTH * (term - 0.5) / 3, name=f"S{term}", color=term, lines=(f"t{term}",))
            for term in (1, 2, 3)
        )
    ),
    **{f"role:{role}": _with_role(role) for role in get_args(ClusterRole)},
    "tally": _tally(),
    "timer:election": _alone(timer=0.7),
    **{
        f"status:{status.value}": _alone(status=status, radius=23.0, lines=(status.value,))
        for status in Status
    },
    "broken": _alone(is_broken=True),
    "selected": _cluster(servers=(_server(),), marks=Marks(PickedServer(3))),
    "highlighted": _cluster(servers=(_server(),), subjects=(PickedServer(3),)),
    **{f"shape:{shape}": _message(shape) for shape in SHAPES},
    "lane": _message("vote", has_curve=True),
    "outdated": _message("stack", "term 2"),
    "lost": _cluster(losses=(LossSign(_message("vote", has_curve=True).curves[0], 0.5),)),
    "held": _message("stack", is_held=True, has_curve=True),
    "client": _client(ClientState(-1, "C1", receipts=("ok: x=1",))),
    "client:broken": _client(ClientState(-1, "C1", receipts=("ok: x=1",), is_broken=True)),
    "client:waiting": _client(ClientState(-1, "C1", "x=1", "S3")),
    "client:load": _client(ClientState(-1, _LOAD.title, load=_LOAD)),
    "site": _cluster(sites=(_SITE,), servers=(_server(_SITE.area.spots[0][0]),)),
    "side": _cluster(sides=_SIDES),
    "groups": _cluster(
        groups=GroupsSign(_AREAS, (), _FONT, 19), servers=(_server(),), subjects=(PickedServer(3),)
    ),
    "link": _cluster(idle_links=symbols.IdleLinksSign(((_CURVE, False),))),
    "link:dotted": _cluster(idle_links=symbols.IdleLinksSign(((_CURVE, True),))),
    "cut:both": _link("cut"),
    "cut:one way": _link("cut", one_way=True),
    "slow:both": _link("slow"),
    "slow:one way": _link("slow", one_way=True),
    "rules": _cluster(rules=RulesMark("Bug: name", Box(4, _Y - 11, WIDTH - 8, 22), _FONT)),
}
"""The picture of each symbol of the ring, by its id in the legend."""
