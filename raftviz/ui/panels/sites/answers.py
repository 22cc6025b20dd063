"""The two answers of *Sites*, with the buttons that act on a site or move the leader."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout, QPushButton, QWidget

from raftviz.core.offers.offer import Offer
from raftviz.core.sim.links.sites import MOST_SITES
from raftviz.system.text_rules import elided
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.labels import ElidedLabel, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.panels.sites.model import CANNOT_LEAD, LeaderRow, LossRow, SitesReport

_VERBS = {
    "crash-site": "Crash",
    "restart-site": "Restart",
    "isolate-site": "Isolate",
    "reconnect-site": "Reconnect",
}

_LONGEST_NAME = 11
"""The most characters of a site's name on a button of the table."""

_RIGHT = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter


def _button(run: Callable[[], object]) -> QPushButton:
    """Return a small button that a click doesn't focus, so that Space still plays and pauses."""
    button = option_button("", run)
    button.setProperty("small", "true")
    button.setFocusPolicy(Qt.FocusPolicy.TabFocus)
    return button


def _show_offer(button: QPushButton, text: str, offer: Offer | None) -> None:
    """Let a button show an offer. It's hidden without one, or if the offer isn't possible."""
    button.setVisible(offer is not None and not offer.obstacle)
    if offer:
        button.setText(literal(text))
        button.setObjectName(offer.id)
        button.setAccessibleName(offer.title)
        button.setToolTip(offer.title)


class _LossLine(QWidget):
    """A site's verdict with its reason, the time of a write without it, and the two buttons for its faults."""

    chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._offers: tuple[Offer, ...] = ()
        self.verdict, self.reason = text_label(), text_label(tone="muted")
        self.latency = text_label()
        self.latency.setToolTip(
            "A write's time without this site, for all sites with clients. If the\nleader is lost, it also covers each server that can take over."
        )
        self.buttons = [_button(partial(self._choose, at)) for at in range(2)]
        lower = row_layout(None, (self.latency, 1), *self.buttons, spacing=3)
        column_layout(self, self.verdict, self.reason, lower, margins=0, spacing=0)

    def show_row(self, row: LossRow) -> None:
        self._offers = row.offers
        self.verdict.setText(row.verdict)
        set_style_property(self.verdict, "tone", "good" if row.survives else "broken")
        self.reason.setText(row.reason)
        self.latency.setText(row.latency)
        for button, offer in zip(self.buttons, row.offers, strict=True):
            _show_offer(button, _VERBS[offer.id], offer)

    def _choose(self, at: int) -> None:
        self.chosen.emit(self._offers[at])


class SiteAnswers(QWidget):
    """Shows a ``SitesReport``. It reuses its widgets, so that a pressed button keeps the focus."""

    chosen = Signal(object)
    """Emitted with the ``Offer`` that acts on a site."""
    leader_chosen = Signal(object)
    """Emitted with the ``LeaderRow`` of the site to which the user moves the leader."""

    def __init__(self) -> None:
        super().__init__()
        self._leaders: tuple[LeaderRow, ...] = ()
        self.losses = [_LossLine() for _ in range(MOST_SITES)]
        for line in self.losses:
            line.chosen.connect(self.chosen)
        self._clients = [ElidedLabel() for _ in range(MOST_SITES)]
        self.places = [_button(partial(self._choose, at)) for at in range(MOST_SITES)]
        self._names = [text_label(wraps=False) for _ in self.places]
        """These stand in for the buttons of the sites to which the leader can't move."""
        self._hint = text_label("Click a site to move the leader there.", tone="muted")
        self.times = [[text_label(wraps=False) for _ in range(MOST_SITES)] for _ in self.places]
        self._grid = self._table()
        self._assumptions = text_label(tone="muted")
        column_layout(
            self,
            text_label("Does the cluster survive a site's loss?", bold=True),
            *self.losses,
            6,
            text_label("Write latency as a client sees it (ms)", bold=True),
            self._grid,
            self._hint,
            self._assumptions,
            None,
            margins=0,
            spacing=4,
        )

    def _table(self) -> QGridLayout:
        grid = QGridLayout()
        grid.setSpacing(3)
        grid.addWidget(
            text_label("Client in", tone="muted"), 0, 1, 1, MOST_SITES, Qt.AlignmentFlag.AlignCenter
        )
        grid.addWidget(text_label("Leader in", tone="muted", wraps=False), 1, 0)
        for at, label in enumerate(self._clients, 1):
            label.setAlignment(_RIGHT)
            grid.addWidget(label, 1, at)
        for row, (button, cells) in enumerate(zip(self.places, self.times, strict=True), 2):
            grid.addWidget(button, row, 0)
            grid.addWidget(self._names[row - 2], row, 0)
            for at, cell in enumerate(cells, 1):
                cell.setAlignment(_RIGHT)
                grid.addWidget(cell, row, at)
        return grid

    def show_report(self, report: SitesReport) -> None:
        """Show the answers."""
        self._leaders, homes = report.leaders, report.client_sites
        for at, (line, label) in enumerate(zip(self.losses, self._clients, strict=True)):
            if at < len(report.losses):
                line.show_row(report.losses[at])
            line.setVisible(at < len(report.losses))
            label.show_text(homes[at] if at < len(homes) else "")
            label.setToolTip(label.accessibleName())
            self._grid.setColumnStretch(at + 1, 1 if at < len(homes) else 0)
            self._show_leader(at, homes)
        self._hint.setVisible(not all(button.isHidden() for button in self.places))
        self._assumptions.setText(report.assumptions)

    def _show_leader(self, at: int, homes: tuple[str, ...]) -> None:
        row = self._leaders[at] if at < len(self._leaders) else None
        name, button = elided(row.site, _LONGEST_NAME) if row else "", self.places[at]
        _show_offer(button, name, row.transfer if row else None)
        self._names[at].setVisible(row is not None and button.isHidden())
        for column, cell in enumerate(self.times[at]):
            cell.setVisible(row is not None and column < len(homes))
        if row is None:
            return
        self._names[at].setText(f"{name} (now)" if row.is_current else name)
        set_style_property(self._names[at], "tone", "accent" if row.is_current else None)
        times = row.times or ("–",) * len(homes)
        for cell, home, time in zip(self.times[at], homes, times, strict=False):
            cell.setText(time)
            cell.setToolTip(row.about)
            cell.setAccessibleName(
                f"Leader in {row.site}, client in {home}: {time if row.times else CANNOT_LEAD}"
            )
            set_style_property(cell, "tone", "accent" if row.is_current else None)

    def _choose(self, at: int) -> None:
        self.leader_chosen.emit(self._leaders[at])
