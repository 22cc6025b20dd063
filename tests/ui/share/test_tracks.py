"""The tracks of a shared page skip most events, and still show the same as the window after each event."""

from bisect import bisect_right

import pytest

from raftviz.files.startup_document import open_session
from raftviz.sim.units import ms
from raftviz.ui.cluster.scene import cluster_picture
from raftviz.ui.share import diagram_tracks
from raftviz.ui.share.diagram_tracks import SIZE, TEXT_SCALE, DiagramSymbols, DiagramTracks
from raftviz.ui.share.drawings import Drawings
from tests.ui.share.pages import session_of, whole

pytestmark = pytest.mark.usefixtures("qapp")

BUSY = """cluster 5 seed=3 loss=5%
requests every 40ms
timeout S1
at 300ms partition S1 S2 | S3 S4 S5
request lost=1 to S1 from C2
at 700ms heal
at 800ms crash S4
at 850ms pause S2
at 1000ms restart S4
resume S2
at 1200ms
"""
STEADY = "cluster 5 seed=4\nrequests every 100ms\ntimeout S1\nat 2s"


def stretch_of(run: str):
    if "\n" in run:
        return whole(session_of(run)).stretches[0]
    session = open_session(run)
    return whole(session, 0, min(session.end_of(session.branch), ms(1200))).stretches[0]


def value_at(track, count: int):
    at = bisect_right(track[::2], count)
    return track[2 * at - 1] if at else 0


RUNS = pytest.mark.parametrize(
    "run", [BUSY, "figure-7", "returning-server", "lost-entry"], ids=lambda run: run[:9]
)


def ring_tracks(stretch):
    symbols = DiagramSymbols(Drawings(), "")
    tracks = DiagramTracks(symbols, 0)
    for count, moment in enumerate(stretch.moments()):
        tracks.note(count, moment, {})
    return symbols, tracks.data


@RUNS
def test_the_ring_equals_that_of_the_window_after_each_event(run):
    stretch = stretch_of(run)
    symbols, data = ring_tracks(stretch)
    for count, moment in enumerate(stretch.moments()):
        picture = cluster_picture(moment, moment.time_us, SIZE, text_scale=TEXT_SCALE)
        for layer in ("links", "resting", "servers"):
            shown = data["lists"][value_at(data[layer], count)]
            assert shown == tuple(getattr(symbols, layer)(picture)), (count, layer)
        flying = [one[2] for one in data["messages"] if one[0] <= count < one[0] + one[1]]
        assert sorted(flying) == sorted(map(symbols.message, picture.messages.ways))


def test_most_events_do_not_arrange_the_ring_again(monkeypatch):
    calls, stretch = [], stretch_of(STEADY)
    monkeypatch.setattr(
        diagram_tracks,
        "cluster_picture",
        lambda *given, **named: calls.append(1) or cluster_picture(*given, **named),
    )
    ring_tracks(stretch)
    assert len(calls) < len(stretch) / 5
