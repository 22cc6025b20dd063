"""The panel *Sites*. It shows the answers for a cluster with sites, and otherwise the form that starts one."""

from functools import partial

import attrs
from PySide6.QtCore import Qt
from PySide6.QtGui import QFocusEvent
from PySide6.QtWidgets import QWidget

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.core.sim.members import members_at
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import option_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import PageArea, column_layout, row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.panels.sites.answers import SiteAnswers
from raftviz.ui.panels.sites.draft import ClusterDraft, FieldError, draft_of, settings_from
from raftviz.ui.panels.sites.form import SitesForm
from raftviz.ui.panels.sites.model import LeaderRow, sites_report
from raftviz.ui.panels.sites.warm_up import wait_for_leader, warm_up

HIDDEN = "These answers are hidden while a question is open."
NO_TRANSFER = "The leader didn't move to {}. A transfer has to finish within one election timeout."


class SitesView(View):
    """Switches between the form and the answers, and starts the cluster that the form describes."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context, self._controller = context, context.controller
        self._opener = context.get(SessionOpener)
        self._is_editing = False
        self._filled: ClusterDraft | None = None
        """What the form got from the cluster. If the form has other texts, the user has typed them."""
        self._basis: tuple[object, ...] = ()
        self._trouble = ""
        """Why the cluster that the form has just started has no leader."""
        self.form, self.answers, self.warning = (
            SitesForm(),
            SiteAnswers(),
            text_label(tone="strong"),
        )
        self.edit = option_button("Edit sites…", partial(self._set_editing, is_editing=True))
        self.outcomes = option_button(
            "Outcomes", partial(context.show_in_panel, PanelId.OUTCOMES, None)
        )
        self.outcomes.setToolTip(
            "Repeat a failure in many runs, and compare timeouts or other settings."
        )
        self.outcomes.setProperty("primary", "true")
        self._results, area = QWidget(), PageArea()
        area.setWidget(self.answers)
        area.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        foot = row_layout(None, (self.edit, 1), (self.outcomes, 1))
        # Below the answers, a warning moves no button.
        column_layout(self._results, (area, 1), self.warning, foot, margins=0, spacing=6)
        column_layout(self, self.form, self._results, margins=(6, 0, 0, 0))
        self.form.submitted.connect(self._start)
        self.form.cancelled.connect(partial(self._set_editing, is_editing=False))
        self.answers.chosen.connect(self._controller.actions.take)
        self.answers.leader_chosen.connect(self._move_leader)
        self._controller.session_changed.connect(self._forget_run)

    def set_theme(self, theme: Theme) -> None:
        """Do nothing, because the style sheet has all colors."""

    def show_session(self, session: Session) -> None:
        """Show the form or the answers. Most events change neither."""
        moment = session.moment
        hosts, has_sites = moment.state.hosts.values(), bool(moment.network.sites)
        servers = [(it.status, it.can_write, type(it.server.role)) for it in hosts]
        basis = moment.network, servers, members_at(moment), moment.secrecy, moment.staging
        if basis == self._basis:
            return
        self._basis, shows_form = basis, self._is_editing or not has_sites
        if self._filled in (None, self.form.draft):
            self._fill_form()
        self.form.cancel.setVisible(has_sites)
        self.form.setVisible(shows_form)
        self._results.setVisible(not shows_form)
        if shows_form:
            return
        report, is_hidden = sites_report(moment), moment.secrecy.hides_conclusions
        self.answers.show_report(report)
        self.answers.setVisible(not is_hidden)
        self.warning.setText(
            HIDDEN if is_hidden else report.warning and (self._trouble or report.warning)
        )
        self.warning.setVisible(bool(self.warning.text()))

    @guarded
    def focusInEvent(self, event: QFocusEvent) -> None:
        """Pass the focus on to the form, so that the user can type at once."""
        super().focusInEvent(event)
        if not self.form.isHidden():
            self.form.focus_first_field()

    def _fill_form(self) -> None:
        if (draft := draft_of(self._opener.own_settings)) != self._filled:
            self.form.show_draft(draft)
            self._filled = draft

    def _forget_run(self) -> None:
        self._basis, self._trouble = (), ""

    def _set_editing(self, *, is_editing: bool) -> None:
        self._is_editing, self._basis = is_editing, ()
        if not is_editing:
            self._filled = None
        self.show_session(self._controller.session)
        if is_editing:
            self.form.focus_first_field()
        else:
            self.edit.setFocus()

    def _start(self) -> None:
        try:
            settings = settings_from(self.form.draft, self._opener.own_settings)
        except FieldError as error:
            self.form.show_error(error)
            return
        session = self._opener.own_session(attrs.evolve(settings, load=0))
        trouble = warm_up(session, settings)

        def show() -> None:
            self._trouble = trouble
            self._context.show_panel(PanelId.SITES)  # A lesson that has closed had its own panels.
            self._set_editing(is_editing=False)
            self._context.show_panel(PanelId.CLUSTER)  # No page covers it, and Space plays the run.

        self._opener.open_paused(session, show)

    def _move_leader(self, row: LeaderRow) -> None:
        """Transfer leadership. If the clock is paused, also go on until the transfer has ended."""
        controller, session = self._controller, self._controller.session
        assert row.transfer is not None
        before = session.cursor
        controller.actions.take(row.transfer)
        if session.playback.playing or session.is_on_whiteboard or session.cursor == before:
            return

        def go_on() -> None:
            if not wait_for_leader(session, row.heir):
                controller.show_status(NO_TRANSFER.format(row.site))

        controller.travel(go_on)
