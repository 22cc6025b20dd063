"""What supports a verdict: the story of each answer, and the two groups of a safe size."""

from functools import partial
from itertools import zip_longest

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from raftviz.raft.variants.proofs.quorums import Quorums
from raftviz.raft.variants.variant import Extension
from raftviz.system.plurals import counted
from raftviz.tools.search.verdict.model import Safety, Verdict, VerdictAnswer
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, order_focus
from raftviz.ui.panels.rules.game import RuleGame
from raftviz.ui.panels.rules.quorum_ring import QuorumRing
from raftviz.ui.panels.rules.story import StoryView

Evidence = Quorums | VerdictAnswer


def evidence_for(verdict: Verdict) -> list[Evidence]:
    """Return the groups of the size that a verdict is about, then the answers with harm, then the stuck one."""
    safe = (size.quorums for size in verdict.sizes if size.safety is Safety.SAFE)
    groups = (it for it in safe if it.servers == verdict.servers and all(it.farthest_groups()))
    answers = sorted(verdict.answers, key=lambda answer: answer.safety is not Safety.UNSAFE)
    return [*groups, *(answer for answer in answers if answer.story)]


def _title(evidence: Evidence) -> str:
    if isinstance(evidence, Quorums):
        return "How the groups overlap"
    if evidence.safety is not Safety.UNSAFE:
        return "How it gets stuck"
    return f"What goes wrong if {evidence.extension}" if evidence.extension else "What goes wrong"


class EvidenceView(QWidget):
    """Shows one story or the groups. If a verdict has several of them, ``tabs`` choose."""

    chosen = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._evidence: list[Evidence] = []
        self.answer: VerdictAnswer | None = None
        """The answer whose story is shown."""
        self.tabs = [
            option_button("", partial(self._choose, at)) for at in range(2 + len(Extension))
        ]
        for tab in self.tabs:
            tab.setCheckable(True)
            tab.setProperty("small", "true")
        self._tab_row, self.caption = FlowRow(*self.tabs), text_label(tone="strong")
        self.story: StoryView | None = None
        """The view of the stories, which is created for the first one."""
        self.ring = QuorumRing()
        parts = self._tab_row, self.caption, (self.ring, 1)
        self._column = column_layout(self, *parts, margins=0, spacing=4)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.ring.theme = theme
        if self.story is not None:
            self.story.set_theme(theme)

    def _story_view(self) -> StoryView:
        if self.story is None:
            self.story = StoryView()
            self.story.set_theme(self.ring.theme)
            self._column.addWidget(self.story, 1)
            order_focus(self)
        return self.story

    def show_evidence(self, evidence: list[Evidence]) -> None:
        """Offer this evidence, and show the first. If it is the same as before, the user's choice stays."""
        if evidence == self._evidence:
            return
        self._evidence, self.answer = evidence, None
        for tab, title in zip_longest(self.tabs, map(_title, evidence)):
            tab.setText(title or "")
            tab.setVisible(bool(title))
        self._tab_row.setVisible(len(evidence) > 1)
        if evidence:
            self._show(0)

    def _choose(self, at: int) -> None:
        self._show(at)
        self.chosen.emit()

    def _show(self, at: int) -> None:
        evidence, self.answer = self._evidence[at], None
        if isinstance(evidence, Quorums):
            self.ring.show_quorums(evidence)
            self.caption.setText(self.ring.accessibleName())
        elif story := evidence.story:
            self.answer = evidence
            self._story_view().show_story(story, is_solution=RuleGame.can_start(evidence))
            size = counted(story.servers, "server")
            self.caption.setText(f"{_title(evidence)}, in a run with {size}:")
        for tab in self.tabs:
            tab.setChecked(tab is self.tabs[at])
        if self.story is not None:
            self.story.setVisible(self.answer is not None)
        self.ring.setVisible(self.answer is None)
