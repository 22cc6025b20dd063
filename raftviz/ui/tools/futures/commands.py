"""The commands that lead to *Outcomes*."""

from typing import TYPE_CHECKING

from raftviz.core.explain.findings.election_start import leader_at, win_of
from raftviz.core.reference.panel_titles import PanelId
from raftviz.ui.base.activities import Activities
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires

if TYPE_CHECKING:
    from raftviz.ui.tools.futures.panel import OutcomesView


def open_outcomes(context: AppContext) -> "OutcomesView":
    """Show *Outcomes*, and return its widget."""
    from raftviz.ui.tools.futures.panel import OutcomesView  # noqa: PLC0415 - slow to import

    return context.open_panel(PanelId.OUTCOMES, OutcomesView)


def _repeat_figure_16(context: AppContext) -> None:
    activities = context.get(Activities)
    if activities.is_at_home:  # The experiment needs no run, so it doesn't resume a lesson.
        activities.begin_page()
    open_outcomes(context).measure()


def _leader(context: AppContext) -> int | None:
    return leader_at(context.controller.session.moment, context.controller.selected_server)


def _ask_how_likely(context: AppContext) -> None:
    leader = _leader(context)
    win = None if leader is None else win_of(context.controller.session.moment, leader)
    open_outcomes(context).ask_how_likely(win)


@requires("There's no leader right now. Go to a point after an election.")
def _has_leader(context: AppContext) -> bool:
    return _leader(context) is not None


@requires("Compare two branches first.")
def _comparing(context: AppContext) -> bool:
    return context.controller.comparing.beside is not None


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand.for_panel(
        PanelId.OUTCOMES, "Branch", ("Shift+F8",),
        "Repeat your failure many times, or simulate many futures, to see how long writes stall with each setting.",
    ),
    WindowCommand(
        "election-timeouts", "Election timeouts (Figure 16)", "View", ("Shift+F5",),
        "Repeat the paper's experiment: measure how long it takes to replace a crashed leader with different timeouts.",
        _repeat_figure_16,
    ),
    WindowCommand(
        "how-likely", "How likely was this leader?", "Branch", ("Shift+F9",),
        "Rerun this leader's election many times to see whether it won by luck.",
        _ask_how_likely, _has_leader, short="How likely was this?",
    ),
    WindowCommand(
        "compare-futures", "Compare futures", "Branch", ("Shift+F12",),
        "Simulate many futures for the two branches you're comparing, and see the results side by side.",
        lambda c: open_outcomes(c).compare_sides(), _comparing,
    ),
)  # fmt: skip
