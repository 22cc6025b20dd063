"""Diagrams don't read or lay out what they have no room to show."""

import pytest
from PySide6.QtWidgets import QWidget

from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.panels.compare import diagrams as branch_diagrams
from raftviz.ui.stage.diagram.events.branches import forked
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout import fitting
from raftviz.ui.stage.diagram.widgets import view as diagram_view
from raftviz.ui.stories.diagram_switch import DiagramSwitch
from raftviz.ui.teaching.student_decisions.played_consequence import of_changed_rule
from tests.ui.stage.diagram.sheets import after_script

pytestmark = pytest.mark.slow

START = "raft 1\ncluster 3 latency=10ms..10ms seed=1\ntimeout S1\nrun 125ms\n"


def results_of(monkeypatch, module, name):
    """Return a list that collects the results of a function."""
    results, function = [], getattr(module, name)

    def recorded(*arguments, **options):
        results.append(function(*arguments, **options))
        return results[-1]

    monkeypatch.setattr(module, name, recorded)
    return results


def compared(qtbot, requests, height):
    writes = "".join(f"request x={number} to S1\nrun 50ms\n" for number in range(requests))
    ends = (after_script(START + fault + writes).moment for fault in ("crash S3\n", ""))
    scopes = forked(*map(DiagramScope, ends), after_script(START).count)
    qtbot.addWidget(view := branch_diagrams.BranchDiagrams(lambda: scopes))
    view.resize(900, height)
    view.redraw()
    return view


@pytest.mark.parametrize("height", [200, 700])
def test_long_branches_are_laid_out_once_from_their_latest_events(qtbot, monkeypatch, height):
    view, frames = compared(qtbot, 40, height), results_of(monkeypatch, fitting, "_tight_fit")
    panels = view.sheet.panels
    assert len(frames) == 1
    for places in (panel.places for panel in panels):
        count = places.diagram.scope.end.count
        assert count / 2 < places.draft.since < places.diagram.since


def test_the_unread_events_would_not_be_shown(qtbot):
    view = compared(qtbot, 25, 700)
    drafts = [*map(DiagramDraft, view._current_scopes())]
    sheets = view.sheet, fitting.lay_out(drafts, *view.room)
    shown, expected = ([panel.places.xs for panel in sheet.panels] for sheet in sheets)
    assert shown == expected


def test_branches_that_fit_a_wider_sheet_begin_at_their_fork(qtbot):
    view = compared(qtbot, 9, 700)
    assert view.sheet.is_whole
    assert view.sheet.width > view.width()


def test_a_story_with_pages_places_no_sheet_that_would_scroll(qtbot, monkeypatch):
    sheets = results_of(monkeypatch, diagram_view, "lay_out")
    frames = results_of(monkeypatch, fitting, "frame_of")
    qtbot.addWidget(view := DiagramSwitch(QWidget()))
    view.show_scopes(
        [it.titled_scope for it in of_changed_rule("commit_any_term", Secrecy()).endings]
    )
    view.resize(500, 900)
    view.show()
    assert view.tabs.page_count > 1
    assert sheets
    assert max(frame.panels[0].title.w for frame in frames) <= view.width()
