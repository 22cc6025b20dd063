"""The panel *Trace*: the lines of Figure 2 that one server has just run."""

from html import escape

from PySide6.QtCore import Qt, QUrl

from raftviz.core.explain.trace.hidden_lines import hides_trace
from raftviz.core.explain.trace.step_trace import StepTrace, step_trace
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.rulebook import RULES, FigureBox
from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import link_button
from raftviz.ui.base.widgets.labels import LinkLabel
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.panels.rules.trace_html import (
    DECIDED,
    DIFFERENCES,
    place_width,
    style_sheet,
    trace_html,
)

ANSWER_FIRST = "Answer the question first. The lines might reveal the answer."
LATER = "The lines appear once this step no longer hides what they'd reveal."
OWN_CODE = "The servers run your code here. Solve the exercise to see its lines of Figure 2."
STEP_FIRST = "Press Step to see which lines of Figure 2 a server runs, with their values."
PAUSE_FIRST = "Pause or step to see which lines of Figure 2 a server runs."


def shown_trace(controller: SessionController, *, looks_back: bool = False) -> StepTrace | None:
    """Return the trace of the step that the caption tells, for the selected server if it takes part."""
    caption, session = controller.caption, controller.session
    told = controller.explained.moment.count - 1 if caption.event is None else caption.event
    selected = controller.selected_server or 0
    return step_trace(session.moment, told, caption.wave, selected, looks_back=looks_back)


class TraceView(View):
    """Follows the steps and the selection. It stays empty during playback, which is too fast to read."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context, self._controller = context, context.controller
        self.trace: StepTrace | None = None
        self._html = ""
        self._position: object = None
        self._opened: set[int] = set()
        """The groups that the user has unfolded at this position."""
        self._looks_back = False
        """Whether the user has selected a server at this position, and so wants its lines even if they're old."""
        self.heading = LinkLabel(wordWrap=True)
        self.heading.setMinimumWidth(1)
        self.heading.setTextInteractionFlags(
            Qt.TextInteractionFlag.LinksAccessibleByMouse
            | Qt.TextInteractionFlag.LinksAccessibleByKeyboard
        )
        self.heading.linkActivated.connect(lambda link: self.picked.emit(PickedServer(int(link))))
        self.all_lines = link_button(
            "All of Figure 2",
            lambda: context.show_panel(PanelId.RULES),
            tip="Show every line (F2).",
        )
        self.all_lines.setProperty("accent", "true")
        self.lines = PageBrowser("The lines that just ran", margin=0)
        self.lines.anchorClicked.connect(self._follow)
        self.lines.highlighted.connect(self._show_tip)
        top = row_layout(None, (self.heading, 1), self.all_lines, margins=(5, 0, 0, 0))
        column_layout(self, top, (self.lines, 1), margins=(8, 4, 8, 6), spacing=4)
        self._controller.playback_changed.connect(self._show_trace)
        self._controller.explained_moment_changed.connect(self._show_trace)
        self._controller.selection_changed.connect(self._follow_selection)

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self.lines.document().setDefaultStyleSheet(style_sheet(theme))
        self._html = ""
        self._show_trace()

    def show_session(self, _: Session) -> None:
        """Show the lines of the caption's step."""
        self._show_trace()

    def show_seen(self, *, seen: bool) -> None:
        """Let Esc close the panel, unless an author has asked for it."""
        if seen:
            context, panel = self._context, PanelId.TRACE
            mode = Mode(
                "Close the trace",
                lambda: context.is_panel_shown(panel) and context.arrangement.is_requested(panel),
                lambda: context.hide_panel(panel),
            )
            context.modes.enter(mode, has_hint=True)
            context.update_actions()
            self._show_trace()

    def _follow(self, url: QUrl) -> None:
        link = url.toString()
        if link.isdigit():
            self._opened.add(int(link))
            scrolled = self.lines.verticalScrollBar().value()
            self._show_trace()
            self.lines.verticalScrollBar().setValue(scrolled)
        elif link == DIFFERENCES:
            self._context.show_in_panel(PanelId.RULES, FigureBox.BEYOND)
        else:
            self.rule_wanted.emit(link)

    def _follow_selection(self) -> None:
        session = self._controller.session
        self._position, self._opened, self._looks_back = (
            (session.branch, session.count),
            set(),
            True,
        )
        self._show_trace()

    def _show_trace(self) -> None:
        if not self._context.is_panel_shown(PanelId.TRACE):
            return
        session = self._controller.session
        if (position := (session.branch, session.count)) != self._position:
            self._position, self._opened, self._looks_back = position, set(), False
        is_playing, moment = session.playback.playing, session.moment
        self.trace = trace = (
            None if is_playing else shown_trace(self._controller, looks_back=self._looks_back)
        )
        if trace is None:
            heading, html = "", f'<p class="muted">{_why_empty(moment, is_playing=is_playing)}</p>'
        else:
            heading, html = (
                _heading(trace, moment),
                trace_html(trace, moment, place_width(self.lines), self._opened),
            )
        self.heading.show_html(heading)
        if html != self._html:
            self._html = html
            self.lines.setHtml(html)
            self._reveal_decision()

    def _reveal_decision(self) -> None:
        """Scroll only as far as the deciding line needs."""
        bar = self.lines.verticalScrollBar()
        if bar.maximum():
            self.lines.scrollToAnchor(DECIDED)
            bar.setValue(bar.value() - self.lines.viewport().height() // 2)

    def _show_tip(self, url: QUrl) -> None:
        rule, secrecy = RULES.get(url.toString()), self._controller.session.moment.secrecy
        tip = f"{rule.text_for(secrecy)} ({rule.section})" if rule else ""
        self.lines.setToolTip(tip and f"<p>{escape(tip)}</p>")


def _why_empty(moment: Moment, *, is_playing: bool) -> str:
    if moment.secrecy.hides_rafts_rules:
        return OWN_CODE
    if hides_trace(moment):
        return ANSWER_FIRST if moment.secrecy.hides_conclusions else LATER
    return PAUSE_FIRST if is_playing else STEP_FIRST


def _heading(trace: StepTrace, moment: Moment) -> str:
    """Return whose lines these are, with a link to each other server of the step."""
    naming, name = moment.naming, f"<b>{escape(moment.naming.name(trace.server))}</b>"
    heading = f"{name} just ran these lines."
    if trace.earlier_us is not None:
        when = moment.history.times.when("at", trace.earlier_us, 0) or " earlier"
        heading = f"{name} did nothing in this step. It ran these lines{when}."
    links = [
        f'<a href="{server}">{escape(naming.name(server))}</a>'
        for server in trace.servers
        if server != trace.server
    ]
    also = "Just now" if trace.earlier_us is not None else "Also"
    return f"{heading} {also}: {', '.join(links)}" if links else heading
