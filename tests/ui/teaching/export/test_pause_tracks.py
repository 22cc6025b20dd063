"""The paused page of a run tells the same event as the window, with the same marks."""

import pytest

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.sim.host import shown_log
from raftviz.core.sim.units import ms
from raftviz.ui.stage.model.cards.focus import focus_of
from raftviz.ui.stage.model.state import stage_state
from tests.ui.teaching.export.pages import REPAIR, block_of, session_of, value_at, whole, write_page

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("qapp")]


@pytest.fixture(scope="module")
def pane(qapp, tmp_path_factory):
    path = write_page(tmp_path_factory.mktemp("pages") / "run.html", whole(session_of(REPAIR)))
    return block_of(path, "data")["slides"][0]["panes"][0]


def test_a_pause_tells_the_event_that_the_window_tells(pane):
    session = session_of(REPAIR)
    for time_us in range(1, ms(400), 500):
        session.seek(time_us)
        assert session.count - pane["sinceNews"][session.count] == session.told_moment.count


def test_each_event_has_the_outlines_of_the_window(pane):
    session = session_of(REPAIR)
    for number in range(len(session.branch)):
        session.seek_event(number)
        subject, state = shown_caption(session, session.moment).subject, stage_state(session.moment)
        places = [
            [server, index]
            for server, host in state.cluster.hosts.items()
            for index in sorted(focus_of(state, subject).outlined_indexes(server, shown_log(host)))
        ]
        actors, *entries = value_at(pane["subjects"], number + 1)
        assert actors == ([*subject.actors] if subject.is_outlined else []), number
        assert entries == ([0, 0, places] if places else []), number


def test_the_page_of_a_period_begins_with_the_last_significant_event(tmp_path):
    session = session_of(REPAIR)
    data = block_of(write_page(tmp_path / "end.html", whole(session, ms(275), ms(285))), "data")
    session.seek(ms(275))
    lines = [data["texts"][track[0]] for track in data["slides"][0]["panes"][0]["events"][2:4]]
    assert lines == [*map(str, shown_caption(session, session.told_moment).headline.lines)]
