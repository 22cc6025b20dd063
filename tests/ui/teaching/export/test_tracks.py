"""The tracks of a shared page store only changes, and still show the same as the window after each event."""

import re
from unittest.mock import Mock

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.explain.events.subject import subject_of
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import open_session
from raftviz.raft.reasons import ALREADY_DURABLE
from raftviz.system.generators import result_of
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitives import (
    Label,
)
from raftviz.ui.stage.layout import stage_layout
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import SUBJECT
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.frames import beside_ring, cluster_picture
from raftviz.ui.teaching.export import diagram_tracks, log_tracks, sentence_tracks
from raftviz.ui.teaching.export.drawings import Drawings, Table
from raftviz.ui.teaching.export.page import STAGE, TEXT_SCALE
from raftviz.ui.teaching.export.stage_tracks import StageTracks
from tests.core.explain.moments import decision_line
from tests.ui.teaching.export.pages import session_of, value_at, whole

pytestmark = pytest.mark.usefixtures("qapp")

AREAS = stage_layout(STAGE)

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
MINORITY = """cluster 5 seed=6 loss=5% pre_vote=on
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
LINKS = """cluster 5 seed=3
timeout S1
timeout S3
at 4ms hold RequestVote S1 -> S2
drop RequestVote S3 -> S4
cut S1 -> S5
at 100ms cut S3 <-> S2
release RequestVote S1 -> S2
at 300ms
"""
STEADY = "cluster 5 seed=4\nrequests every 100ms\ntimeout S1\nat 2s"


def stretch_of(run: str):
    if "\n" in run:
        return whole(session_of(run)).stretches[0]
    session = open_session(run)
    return whole(session, 0, min(session.end_of(session.branch), ms(1200))).stretches[0]


SCRIPTS = {
    "busy": BUSY,
    "snapshots": SNAPSHOTS,
    "members": MEMBERS,
    "reads": READS,
    "badges": "cluster 3\nrun 20ms\ndisk 50ms for S2\nrun 20ms\nloss 10% for S3\ndisk 1..2ms\nrun 20ms\n",
    "links": LINKS,
    "pre-votes": MINORITY,
}
FILES = ["figure-7", "returning-server", "lost-entry"]


class Keys(Drawings):
    """Gives each symbol a number without painting it."""

    def __init__(self) -> None:
        super().__init__()
        self.keys = [None]

    def symbol(self, key, *_) -> int:
        self.keys.append(key)
        return len(self.keys) - 1


def labeled(text: str) -> list[Label]:
    return [Label(text, 0, 0, 9, "#000000", "", 12, bold=False)]


def stage_data(stretch, drawings, areas=AREAS):
    tracks = StageTracks(drawings, "", stretch, areas, TEXT_SCALE)
    result_of(tracks.observing(stretch.moments(), {}))
    return tracks.data


def ring_of_page(ring, keys, count: int, time_us: int):
    """Return the symbols that stand still, the timers and the messages after ``count`` events."""
    ground, words, clients, servers, tallies = (
        ring["lists"][value_at(ring[layer], count)]
        for layer in ("ground", "sideWords", "clients", "servers", "tallies")
    )
    spots = [*ground, *words, *tallies, *(spot for _, spot, _ in clients)]
    placed = [(keys[symbol], x, y) for symbol, x, y in spots]
    for _, (disc, x, y), _, _, crown, *_ in servers:
        placed += [(keys[disc][0], x, y), *([(keys[crown[0]], *crown[1:])] if crown else [])]
    timers = [value_at(track, count) for track in ring["timers"]]
    messages = []
    for first, last, look, _, since_us, duration, *rest in ring["messages"]:
        if first <= count < last:
            route, token, *_ = ring["looks"][look]
            curve, *_ = ring["routes"][route]
            part = sum(rest[:1]) + (duration and (time_us - since_us) / duration)
            messages.append(((curve, keys[token][0]), min(1, part)))
    left = [timer and max(0, 1 - (time_us - timer[0]) / timer[1]) for timer in timers]
    return placed, left, sorted(messages, key=repr)


def ring_of_window(frame):
    picture, time_us = cluster_picture(frame, AREAS.ring[2:], TEXT_SCALE), frame.time_us
    # The groups of an argument depend on the sentence, which the script chooses.
    plain = replace(picture, groups=None, idle_links=picture.idle_links._replace(is_fainter=False))
    ground = *shapes.ground(plain), *shapes.side_captions(picture)
    placed = [*ground, *shapes.tallies(picture.tallies), *map(shapes.client, picture.clients)]
    for sign in picture.servers:
        placed += [shapes.server(sign), *([shapes.crown(sign)] if sign.face.has_crown else [])]
    messages = []
    for trajectory in [sign.trajectory for sign in picture.messages]:
        look = trajectory.look
        curve = tuple(round(at, 2) for at in look.curve)
        messages.append(((curve, look.token), trajectory.part(time_us)))
    return (
        [
            (shape.key, round(x - shape.center[0], 1), round(y - shape.center[1], 1))
            for shape, x, y in placed
        ],
        pytest.approx([sign.timer for sign in picture.servers]),
        [(look, pytest.approx(part, abs=0.002)) for look, part in sorted(messages, key=repr)],
    )


def logs_of_page(logs, keys, count: int):
    layers = [(track, 0) for track in logs["around"]]
    for server, y, *_ in value_at(logs["places"], count):
        layers += [(logs["rows"][server][part], y) for part in ("head", "body", "side")]
    return {
        (keys[symbol][0], round(x, 1), round(top + y, 1))
        for track, top in layers
        for symbol, x, y, *_ in logs["lists"][value_at(track, count)]
    }


def logs_of_window(frame):
    table = logs_table(beside_ring(frame.state, AREAS.ring[2:], TEXT_SCALE), frame.subject)
    return {
        (piece.look, round(piece.box.x, 1), round(piece.box.y, 1))
        for piece in logs_pieces(table, grid_for(table, LogsRoom(*AREAS.logs[2:])))
        if piece.look != SUBJECT
    }


@pytest.mark.long
@pytest.mark.parametrize("run", [*SCRIPTS.values(), *FILES], ids=[*SCRIPTS, *FILES])
def test_the_stage_equals_that_of_the_window_after_each_event(run):
    stretch, drawings = stretch_of(run), Keys()
    data, keys = stage_data(stretch, drawings), drawings.keys
    for count, moment in enumerate(stretch.moments()):
        later = attrs.evolve(moment, time_us=moment.time_us + 1)
        frame = still_frame(moment, (), subject_of(stretch.cursor.milestones.told_moment(later)))
        ring = ring_of_page(data["diagram"], keys, count, moment.time_us)
        assert ring == ring_of_window(frame), count
        assert logs_of_page(data["logs"], keys, count) == logs_of_window(frame), count
        assert value_at(data["subjects"], count)[0] == subject_of(moment).actors, count


@pytest.mark.parametrize(
    ("words", "is_shared"), [("x=34", True), ("y=34", False), ("x=345", False)]
)
def test_symbols_that_differ_only_in_digits_are_painted_once(words, is_shared):
    drawings, painted = Drawings(), set()
    for text in ("x=12", words):
        drawings.symbol(
            text,
            Box(0, 0, 9, 9),
            lambda _, text=text: painted.add(text) or labeled(text),
        )
    assert (words not in painted) == is_shared
    assert drawings.data["symbols"][-1][-1] == ({"12": "34"} if is_shared else None)


@pytest.mark.parametrize(("words", "is_shared"), [("x=134", True), ("x=234", False)])
def test_shortened_texts_share_a_drawing_if_their_visible_digits_are_equal(words, is_shared):
    drawings = Drawings()
    for text in ("x=112", words):
        drawings.symbol(text, Box(0, 0, 9, 9), lambda _, text=text: labeled(f"{text[:3]}…"))
    assert (drawings.data["symbols"][-1][-1] is not None) == is_shared
    assert written(drawings, 2) == [f"{words[:3]}…"]


def test_structs_that_differ_only_in_digits_share_a_drawing():
    drawings = Drawings()
    for (label,) in map(labeled, ("x=56", "x=34")):
        drawings.symbol(label, Box(0, 0, 9, 9), lambda _, label=label: [label])
    assert drawings.data["symbols"][-1][-1] == {"56": "34"}


def test_texts_that_were_already_shortened_in_their_keys_share_a_drawing():
    drawings = Drawings()
    for text in ("…123", "…124"):
        drawings.symbol(text, Box(0, 0, 9, 9), lambda _, text=text: labeled(text))
    assert drawings.data["symbols"][-1][-1] == {"123": "124"}
    assert written(drawings, 2) == ["…124"]


def test_a_symbol_is_painted_again_if_a_number_has_two_meanings():
    drawings = Drawings()
    for text in ("x=2", "x=3"):
        drawings.symbol(text, Box(0, 0, 9, 9), lambda _, text=text: labeled(f"t2 {text}"))
    assert "t2 x=3" in str(drawings.data["parts"])


def test_a_number_that_is_not_painted_does_not_replace_an_equal_term():
    drawings = Drawings()
    for command in ("x=1", "x=2", "x=3"):
        drawings.symbol((1, command), Box(0, 0, 9, 9), lambda _: labeled("t1"))
    assert all("1" not in (symbol[-1] or {}) for symbol in drawings.data["symbols"][1:])


@pytest.mark.slow
def test_a_long_page_keeps_all_sentences_and_the_steps_of_an_election(monkeypatch):
    def texts() -> list[list[str]]:
        table = Table("")
        tracks = sentence_tracks.SentenceTracks(table, stretch)
        for count, moment in enumerate(stretch.moments()):
            tracks.observe(count, moment, (), lacks_leader=True)
        rows = table.rows
        *others, checks, outcomes = (
            [rows[number] for number in column] for column in tracks.data["events"][2:]
        )
        return [*others, [*map("".join, zip(checks, outcomes, strict=True))]]

    stretch = stretch_of(STEADY)
    *sentences, steps = texts()
    monkeypatch.setattr(sentence_tracks, "MOST_DECISIONS", 10)
    *long_sentences, long_steps = texts()
    assert long_sentences == sentences
    checks = [re.sub(r"^S\d: ", "", line) for line in steps]
    assert checks == [decision_line(moment) for moment in stretch.moments()]
    assert any(long_steps[:20])
    assert all(long_step in ("", other) for long_step, other in zip(long_steps, steps, strict=True))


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
    return [re.sub(r"\d+", lambda old: (changes or {}).get(old[0], old[0]), text) for text in texts]


@pytest.mark.long
def test_shared_drawings_have_the_right_numbers_in_narrow_tiles_and_high_terms():
    terms = "".join(f"at {100 * at}ms timeout S{at}\n" for at in range(1, 9))
    stretch, drawings = stretch_of(f"cluster 9\nrequests every 30ms\n{terms}at 900ms"), Compared()
    stage_data(stretch, drawings, stage_layout((600, 410)))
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
        tracks.observe(count, moment, (), lacks_leader=False)
    writes = [
        record for record in worded if [why.reason for why in record.because] == [ALREADY_DURABLE]
    ]
    assert sorted(write.part for write in writes) == [1, 2, 3, 4, 5]


def test_before_a_question_a_whiteboard_begins_with_the_sentence_of_the_window():
    stretch, table = stretch_of("cluster 3\nwhiteboard on\n"), Table("")
    tracks = sentence_tracks.SentenceTracks(table, stretch)
    tracks.observe(
        0, stretch.moment(stretch.end.count, NO_SECRETS.only_facts), (), lacks_leader=True
    )
    (sentence,) = tracks.data["events"][2]
    assert table.rows[sentence] == "The cluster doesn't have a leader."


@pytest.mark.slow
def test_heartbeats_do_not_calculate_the_logs_again(monkeypatch):
    monkeypatch.setattr(log_tracks, "logs_table", counted := Mock(wraps=logs_table))
    stretch = stretch_of("cluster 3\ntimeout S1\nrun 2s")
    stage_data(stretch, Keys())
    assert counted.call_count < len(stretch) / 4


def test_the_motions_of_the_ring_share_a_picture_while_only_logs_change(monkeypatch):
    motions = Mock(wraps=diagram_tracks.ring_motions)
    monkeypatch.setattr(diagram_tracks, "ring_motions", motions)
    stage_data(stretch_of("cluster 5\ntimeout S1\nrun 40ms\nrequest x=1\nrun 120ms"), Keys())
    pictures = [call.args[1:3] for call in motions.call_args_list]
    assert sum(old is new for old, new in pictures) > len(pictures) / 3
