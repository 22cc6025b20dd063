"""Opens the guides from commands, the search and other panels."""

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.questions import SUMMARY_GUIDE
from raftviz.ui.base.session.app_context import AppContext


def show_guides(context: AppContext, guide: str = "", heading: str = "") -> None:
    """Open the guides, optionally at a heading of one guide. The summary has a page of its own."""
    from raftviz.ui.help.guide_reader import GuideReader  # noqa: PLC0415 - slow to import

    panel = PanelId.RAFT_IN_TEN_PICTURES if guide == SUMMARY_GUIDE else PanelId.GUIDES
    view = context.open_panel(panel, GuideReader)
    if guide:
        view.show_section(guide, heading)
