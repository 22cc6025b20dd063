"""A ring with a group that can commit, and a group that can elect."""

import attrs
from msgspec.structs import replace
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QWidget

from raftviz.core.explain.events.subject import SentenceSubject
from raftviz.core.explain.majorities.argument import MajorityArgument, ServerGroup
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.raft.sentences import Phrase
from raftviz.raft.variants.proofs.quorums import Quorums
from raftviz.system.word_lists import listed
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.chart_style import Style
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.panels.rules.story import LEAST_PICTURE_PX
from raftviz.ui.stage.model.frame import StageFrame, still_frame
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.shape_painter import paint_diagram


class QuorumRing(QWidget):
    """Draws the two groups that share the fewest servers. The accessible name says the same in words."""

    def __init__(self) -> None:
        super().__init__()
        self.theme = LIGHT
        self.frame: StageFrame | None = None
        self.setMinimumHeight(LEAST_PICTURE_PX)

    def show_quorums(self, quorums: Quorums) -> None:
        """Show safe quorums, with which a cluster can elect and commit."""
        committing, electing = map(frozenset, quorums.farthest_groups())
        shared = tuple(sorted(committing & electing))
        moment = Session.of_settings(Settings(servers=quorums.servers)).moment
        words = (
            "Even when these two groups overlap as little as possible, they share "
            f"{listed(map(moment.naming.name, shared))}."
        )
        groups = (
            ServerGroup(committing, f"{len(committing)} to commit", 1),
            ServerGroup(electing, f"{len(electing)} to elect", 2),
        )
        argument = MajorityArgument(groups, shared[0], Phrase((words,)))
        self.frame = still_frame(moment, (), SentenceSubject(actors=shared, argument=argument))
        self.setAccessibleName(words)
        self.setAccessibleDescription(f"{listed(group.name for group in groups)}.")
        self.update()

    @guarded
    def paintEvent(self, _: QPaintEvent) -> None:
        if self.frame is None:
            return
        scale = Style.of(self.theme, self.font()).unit
        picture = cluster_picture(self.frame, (self.width(), self.height()), scale)
        servers = tuple(attrs.evolve(server, timer=None) for server in picture.servers)
        with QPainter(self) as painter:
            timeless = replace(picture, servers=servers, clients=())
            paint_diagram(painter, timeless, self.theme, self.font().family())
