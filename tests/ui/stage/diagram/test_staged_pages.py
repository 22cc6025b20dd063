"""An author's diagram that is too wide has its beginning on earlier pages."""

import pytest

from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.staged_diagram import DiagramStop, StagedDiagram, with_diagram
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.drawing.glyphs import ONLY_THE_END
from raftviz.ui.stage.diagram.layout.placement import PlacedMark
from raftviz.ui.stage.diagram.widgets.staged_view import StagedDiagramView
from tests.ui.stage.diagram.sheets import after_script, labels_of

RUN = "raft 1\ncluster 3\nwhiteboard on\nelect S1 with S2\n" + "".join(
    f"request x={value} to S1\ncopy S1 -> S2\n" for value in range(12)
)


@pytest.fixture
def end():
    moment = after_script(RUN).moment
    return with_diagram(moment, StagedDiagram(0, stops=(DiagramStop(moment, ()),)))


@pytest.fixture
def view(qtbot, end):
    qtbot.addWidget(view := StagedDiagramView(LIGHT))
    view.resize(800, 500)
    view.show_moment(end, (), None)
    view.show()
    return view


def marks(view):
    return [it.item.mark.spot for it in view.targets if isinstance(it.item, PlacedMark)]


def test_it_opens_on_the_page_of_the_present(view):
    assert view.tabs.page == view.tabs.page_count - 1 > 0


def test_each_mark_is_on_one_page(view):
    paged = []
    for page in range(view.tabs.page_count):
        view.tabs.page_chosen.emit(page)
        paged += marks(view)
    view.resize(8000, 500)
    assert paged == marks(view)


def test_no_page_says_that_events_are_left_out(view):
    assert not any(ONLY_THE_END in label.text for label in labels_of(view.sheet))


def test_an_earlier_page_ends_with_the_logs_of_its_own_time(view):
    view.tabs.turn(-1)
    assert view.present.count == view.sheet.panels[0].places.diagram.scope.end.count


def test_a_page_has_no_tab_before_it_begins(view, end):
    view.show_moment(moment_after(end, 2), (), None)
    assert not view.tabs.isVisible()
