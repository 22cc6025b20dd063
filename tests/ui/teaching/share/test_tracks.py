"""The tracks of a shared page skip most events, and still show the same as the window after each event."""

import re
from bisect import bisect_right

import attrs
import pytest
from raftviz.ui.teaching.share.diagram_symbols import DiagramSymbols

from raftviz.core.explain.decision_steps import decision_line
from raftviz.core.explain.subject import subject_of
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import open_session
from raftviz.raft.reasons import ALREADY_DURABLE
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.logs.layout import LogsRoom, grid_for
from raftviz.ui.stage.logs.model import logs_table
from raftviz.ui.stage.logs.pieces import SignLook
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.ring.scene import cluster_picture, trajectories
from raftviz.ui.teaching.share import diagram_tracks, sentence_tracks
from raftviz.ui.teaching.share.diagram_tracks import DiagramTracks
from raftviz.ui.teaching.share.drawings import Drawings, Table
from raftviz.ui.teaching.share.log_tracks import LogTracks
from raftviz.ui.teaching.share.page import TEXT_SCALE
from tests.ui.teaching.share.pages import session_of, whole

pytestmark = pytest.mark.usefixtures("qapp")

SIZE, LOGS = (500, 410), (400, 410)

BUSY = """cluster 5 seed=3 loss=5%
requests every 40ms
timeout S1
at 300ms partition S1 S2 | S3 S4 S5
request lost=1 to S1 from C2
at 700ms heal
at 750ms damage S5
at 800ms crash S4
at 850ms pause S2
at 1000ms restart S4
resume S2
at 1200ms
"""
SNAPSHOTS = """cluster 3 seed=9 snapshot_every=4 loss=10% duplication=10%
requests every 30ms
timeout S1
at 100ms crash S3
at 600ms restart S3
at 700ms damage S2
at 800ms
"""
MEMBERS = """cluster 5 seed=2 members=3 reads=lease
requests every 60ms
timeout S1
at 200ms members S1 S2 S4 S5
request get x from C2
at 500ms partition S1 S2 | S3 S4 S5
at 900ms heal
at 1100ms
"""
MINORITY = """cluster 5 seed=6 loss=5% pre_vote={}
requests every 150ms
timeout S1
at 100ms partition S1 S2 S3 | S4 S5
at 500ms pause S5
at 800ms resume S5
at 1000ms heal
at 1300ms
"""
READS = """cluster 3 seed=2 reads=index
timeout S1
at 100ms fail-apply S2
request x=1 to S1 from C1
at 140ms request get x to S2 from C2
request get x to S1 from C3
at 300ms partition S1 | S2 S3
request get x to S1 from C2
at 500ms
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


SCRIPTS = {
    "busy": BUSY,
    "snapshots": SNAPSHOTS,
    "members": MEMBERS,
    "reads": READS,
    "badges": "cluster 3\nrun 20ms\ndisk 50ms for S2\nrun 20ms\nloss 10% for S3\ndisk 1..2ms\nrun 20ms\n",
    "minority": MINORITY.format("off"),
    "pre-votes": MINORITY.format("on"),
}
FILES = ["figure-7", "returning-server", "lost-entry"]
RUNS = pytest.mark.parametrize("run", [*SCRIPTS.values(), *FILES], ids=[*SCRIPTS, *FILES])


def ring_tracks(stretch):
    symbols = DiagramSymbols(Drawings(), "")
    tracks = DiagramTracks(symbols, 0, SIZE, TEXT_SCALE)
    for count, moment in enumerate(stretch.moments()):
        tracks.note(count, moment, {})
    return symbols, tracks.data


@pytest.mark.slow
@RUNS
def test_the_ring_equals_that_of_the_window_after_each_event(run):
    stretch = stretch_of(run)
    symbols, data = ring_tracks(stretch)
    for count, moment in enumerate(stretch.moments()):
        picture = cluster_picture(moment, moment.time_us, SIZE, text_scale=TEXT_SCALE)
        for layer in ("links", "clients", "resting", "servers"):
            shown = data["lists"][value_at(data[layer], count)]
            assert shown == tuple(getattr(symbols, layer)(picture)), (count, layer)
        flying = [one for one in data["messages"] if one[0] <= count < one[1]]
        ways = picture.messages.ways
        assert sorted(one[2] for one in flying) == sorted(map(symbols.message, ways))
        assert {one[-1]: one[6] for one in flying if one[6:]} == {
            way.flight_id: symbols.caption(way.caption.face) for way in ways if way.caption
        }


class Looks(Drawings):
    """Gives each symbol a number without painting it."""

    def __init__(self) -> None:
        super().__init__()
        self.keys = [None]

    def symbol(self, key, *_) -> int:
        self.keys.append(key)
        return len(self.keys) - 1


@pytest.mark.slow
@RUNS
def test_the_logs_equal_those_of_the_window_after_each_event(run):
    stretch, looks = stretch_of(run), Looks()
    tracks, state = LogTracks(looks, "", stretch, LOGS), None
    for count, moment in enumerate(stretch.moments()):
        tracks.note(count, state := stage_state(moment, previous=state))
    data = tracks.data
    for count, moment in [*enumerate(stretch.moments())][::3]:
        layers = [(track, 0) for track in (*data["below"], *data["above"])]
        for server, y, *_ in value_at(data["places"], count):
            layers += [(data["rows"][server][part], y) for part in ("head", "body")]
        shown = {
            (looks.keys[symbol][0], round(x, 1), round(top + y, 1))
            for track, top in layers
            for symbol, x, y, *_ in data["lists"][value_at(track, count)]
        }
        told = stretch.cursor.milestones.told_moment(
            attrs.evolve(moment, time_us=moment.time_us + 1)
        )
        table = logs_table(stage_state(moment), subject_of(told))
        assert shown == {
            (one.look, round(one.box.x, 1), round(one.box.y, 1))
            for one in logs_pieces(table, grid_for(table, LogsRoom(*LOGS)))
            if one.look != SignLook("halo")
        }, count


@pytest.mark.parametrize(
    ("words", "is_shared"), [("x=34", True), ("y=34", False), ("x=345", False)]
)
def test_symbols_that_differ_only_in_digits_are_painted_once(words, is_shared):
    drawings, painted = Drawings(), set()
    for text in ("x=12", words):
        drawings.symbol(
            text,
            Box(0, 0, 9, 9),
            lambda p, _, text=text: (painted.add(text), p.drawText(0, 0, text)),
        )
    assert (words not in painted) == is_shared
    assert drawings.data["symbols"][-1][-1] == ({"12": "34"} if is_shared else None)


def test_a_symbol_is_painted_again_if_a_number_has_two_meanings():
    drawings = Drawings()
    for text in ("x=2", "x=3"):
        drawings.symbol(
            text, Box(0, 0, 9, 9), lambda p, _, text=text: p.drawText(0, 0, f"t2 {text}")
        )
    assert "t2 x=3" in str(drawings.data["parts"])


def test_a_number_that_is_not_painted_does_not_replace_an_equal_term():
    drawings = Drawings()
    for command in ("x=1", "x=2", "x=3"):
        drawings.symbol((1, command), Box(0, 0, 9, 9), lambda p, _: p.drawText(0, 0, "t1"))
    assert all("1" not in (symbol[-1] or {}) for symbol in drawings.data["symbols"][1:])


@pytest.mark.slow
@RUNS
def test_each_lost_message_fades_as_in_the_window(run):
    stretch, lost = stretch_of(run), set()
    symbols, data = ring_tracks(stretch)
    for moment in stretch.moments():
        laid = trajectories(moment, SIZE, TEXT_SCALE)
        lost |= {(symbols.message(way), time_us) for way, time_us, _ in laid.losses}
    assert lost <= {(path[1], path[2]) for path in data["fading"]}


@pytest.mark.slow
def test_a_long_page_keeps_all_sentences_and_the_steps_of_an_election(monkeypatch):
    def texts() -> list[list[str]]:
        table = Table("")
        tracks = sentence_tracks.SentenceTracks(table, stretch)
        for count, moment in enumerate(stretch.moments()):
            tracks.note(count, moment, (), lacks_leader=True)
        rows = table.rows
        return [[rows[number] for number in column] for column in tracks.data["events"][2:]]

    stretch = stretch_of(STEADY)
    *sentences, steps = texts()
    monkeypatch.setattr(sentence_tracks, "MOST_DECISIONS", 10)
    *long_sentences, long_steps = texts()
    assert long_sentences == sentences
    assert steps == [decision_line(moment) for moment in stretch.moments()]
    assert any(long_steps[:20])
    assert all(one in ("", other) for one, other in zip(long_steps, steps, strict=True))


@pytest.mark.slow
@pytest.mark.parametrize(
    "run",
    [STEADY, STEADY.replace("seed=4", "seed=4 reads=lease"), SCRIPTS["minority"]],
    ids=["steady", "lease", "minority"],
)
def test_most_events_do_not_arrange_the_ring_again(monkeypatch, run):
    calls, stretch = [], stretch_of(run)
    monkeypatch.setattr(
        diagram_tracks,
        "cluster_picture",
        lambda *given, **named: calls.append(1) or cluster_picture(*given, **named),
    )
    ring_tracks(stretch)
    assert len(calls) < len(stretch) / 5


class Compared(Drawings):
    """Also paints each symbol alone, and compares its texts with those of the shared drawing."""

    def symbol(self, key, box, paint, *rest) -> int:
        is_new, number = not self.known(key), super().symbol(key, box, paint, *rest)
        if is_new:
            alone = Drawings()
            assert written(self, number) == written(alone, alone.symbol(key, box, paint)), key
        return number


def written(drawings: Drawings, number: int) -> list[str]:
    *_, light, _, changes = drawings._symbols[number]
    parts = [drawings._parts.rows[part] for part in light]
    texts = [part[1] for part in parts if len(part) > 2]
    return [re.sub(r"\d+", lambda old: (changes or {}).get(old[0], old[0]), one) for one in texts]


@pytest.mark.slow
def test_shared_drawings_have_the_right_numbers_in_narrow_tiles_and_high_terms():
    terms = "".join(f"at {100 * at}ms timeout S{at}\n" for at in range(1, 9))
    stretch, drawings = stretch_of(f"cluster 9\nrequests every 30ms\n{terms}at 900ms"), Compared()
    ring = DiagramTracks(DiagramSymbols(drawings, ""), 0, SIZE, TEXT_SCALE)
    logs = LogTracks(drawings, "", stretch, (250, 410))
    for count, moment in enumerate(stretch.moments()):
        ring.note(count, moment, {})
        logs.note(count, stage_state(moment))
    assert any(symbol[-1] for symbol in drawings.data["symbols"][1:])


def test_a_long_page_words_a_finished_disk_write_once_for_each_server(monkeypatch):
    stretch, worded = stretch_of(STEADY), []
    headline = sentence_tracks.milestone_headline
    monkeypatch.setattr(sentence_tracks, "MOST_DECISIONS", 10)
    monkeypatch.setattr(
        sentence_tracks,
        "milestone_headline",
        lambda moment, milestone: worded.append(moment.last) or headline(moment, milestone),
    )
    tracks = sentence_tracks.SentenceTracks(Table(""), stretch)
    for count, moment in enumerate(stretch.moments()):
        tracks.note(count, moment, (), lacks_leader=False)
    writes = [one for one in worded if [why.reason for why in one.because] == [ALREADY_DURABLE]]
    assert sorted(one.part for one in writes) == [1, 2, 3, 4, 5]
