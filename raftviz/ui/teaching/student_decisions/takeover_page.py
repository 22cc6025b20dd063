"""The questions and verdicts that *Selection* shows while the user has taken over a server."""

from functools import partial

from PySide6.QtGui import QCloseEvent
from PySide6.QtWidgets import QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.raft.addresses import name
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.buttons import link_button, option_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import StretchingPageArea, column_layout, row_layout
from raftviz.ui.panels.selection.panel import SelectionView
from raftviz.ui.teaching.student_decisions.cards import DecisionCard, VerdictCard, what_if_links
from raftviz.ui.teaching.student_decisions.consequence_view import ConsequenceView
from raftviz.ui.teaching.student_decisions.missing_rule import change_of, missing_rule
from raftviz.ui.teaching.student_decisions.takeover import Takeover

WAITING = (
    "The cluster pauses whenever a message needs a decision from you. If nothing happens, send a command to the "
    "leader or crash the leader."
)


class TakeoverPage(QWidget):
    """Shows the state of a ``Takeover``."""

    def __init__(self, context: AppContext, view: SelectionView) -> None:
        super().__init__(view)
        self._context, self._controller, self._view = context, context.controller, view
        self.takeover = takeover = Takeover(context, self)
        self.card: DecisionCard | None = None
        self.consequences: ConsequenceView | None = None
        self._judged: VerdictCard | None = None
        self._page = StretchingPageArea()
        self._page.setAccessibleName("Your decisions")
        self._end = link_button("Give the server back", takeover.end, tip="Let Raft decide   Esc")
        self.go_on = option_button("Continue", takeover.go_on)
        buttons = row_layout(None, self._end, None, self.go_on, margins=0)
        column_layout(self, (self._page, 1), buttons, margins=(14, 10, 8, 8), spacing=6)
        self.setFocusProxy(self._page)
        takeover.changed.connect(self._refresh)
        self._controller.playback_changed.connect(self._follow_stage)

    def _refresh(self) -> None:
        if self.card is not None:
            self.card.withdraw()
        self.card = self.consequences = self._judged = None
        focus: QWidget | None = self.window().focusWidget()
        had_focus = focus is not None and self.isAncestorOf(focus)
        if had_focus:  # A key that is pressed too late must not answer the next question.
            self._page.setFocus()
        page, widgets = QWidget(), self._widgets()
        column_layout(page, *widgets, None, margins=(0, 0, 6, 0), spacing=10)
        self._page.show_page(page)
        self._follow_stage()
        self._view.show_guest(self if self.takeover.server else None)
        is_deciding = any(isinstance(widget, DecisionCard | ConsequenceView) for widget in widgets)
        is_deciding |= self.takeover.is_at_verdict
        self._context.arrangement.set_deciding(is_deciding=is_deciding)
        if self.takeover.question is not None:
            self._context.arrangement.open(PanelId.SELECTION)

    def _widgets(self) -> list[QWidget]:
        takeover = self.takeover
        answered, player = takeover.answered, takeover.what_if or takeover.player
        if not takeover.server:
            return []
        if takeover.question is not None and takeover.what_if is None:
            self.card = DecisionCard(self._controller, takeover.question, takeover.answer)
            note = "The cluster will continue with your answer, right or wrong."
            widgets = [self.card, text_label(note, tone="muted")]
            if answered is not None:  # The question can follow the last answer at once.
                widgets += [
                    text_label("Your last decision", tone="muted"),
                    *self._verdict(*answered),
                ]
            return widgets
        if answered is not None and player is not None:
            show_rule = partial(self._context.show_in_panel, PanelId.RULES)
            rule = missing_rule(change_of(*answered), self._controller.session.moment, show_rule)
            self.consequences = ConsequenceView(player, takeover.go_on, *rule, tells_moves=False)
            player.changed.connect(self._follow_stage)
            self._judged = VerdictCard(*answered, explains=takeover.is_at_verdict)
            return [self._judged, self.consequences]
        title = text_label(f"You are {name(takeover.server)}", scale=1.3, bold=True)
        verdict = self._verdict(*answered) if answered else []
        if takeover.is_at_verdict:
            return verdict
        return [title, *verdict, text_label(WAITING, tone="muted")]

    def _verdict(self, decision: OpenDecision, answer: int) -> list[QWidget]:
        links = what_if_links(decision, self.takeover.imagine) if decision.is_right(answer) else []
        return [VerdictCard(decision, answer, explains=self.takeover.is_at_verdict), *links]

    def _follow_stage(self) -> None:
        takeover, session = self.takeover, self._controller.session
        decides = bool(takeover.server) and session is self._controller.own_session
        can_go_on = decides and takeover.question is None and not session.playback.playing
        if self.go_on.hasFocus() and not can_go_on:
            self._page.setFocus()
        if self._judged is not None:
            self._judged.reason.setVisible(decides and takeover.is_at_verdict)
        self._end.setVisible(decides)
        self.go_on.setVisible(can_go_on)

    @guarded
    def closeEvent(self, event: QCloseEvent) -> None:
        """End the takeover and its searches."""
        self.takeover.end()
        super().closeEvent(event)
