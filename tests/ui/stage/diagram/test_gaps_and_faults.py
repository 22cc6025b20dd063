"""A diagram names its silences and faults, and treats alike events alike."""

import attrs
import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.host import shown_log
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.lanes import log_columns
from raftviz.ui.stage.diagram.events.model import NETWORK
from raftviz.ui.stage.diagram.events.scope import DiagramFilter
from raftviz.ui.stage.diagram.events.silences import TimedDraft
from raftviz.ui.stage.diagram.events.tiles import starting_tiles
from raftviz.ui.teaching.export.diagram_picture import exported_sheet
from tests.ui.stage.diagram import oracle
from tests.ui.stage.diagram.picture import tears_and_tints
from tests.ui.stage.diagram.sheets import after_script, labels_of, scope_of, sheet_of

LED = "timeout S1\nrun 30ms\n"

STOLEN_SEAT = """\
variant no_log_check
server S3 term=1 log="1:book Cy,1:book Dan,1:book Eve,1:book Fay"
server S1 term=1
server S2 term=1
whiteboard on
elect S1 with S2
request book Bob to S1
copy S1 -> S2
crash S1
elect S3 with S2
elect S3 with S2
request book Joe to S3
copy S3 -> S2
"""


def scope_after(script, settings="3", **fields):
    return scope_of(after_script(f"raft 1\ncluster {settings} seed=1\n{script}"), **fields)


def gap_words(marks):
    return [mark.words.partition(" for ")[0] for mark in marks if mark.covered]


@pytest.mark.parametrize(
    ("script", "words"),
    [
        ("request a=1 to S1\nrun 900ms", "only heartbeats"),
        ("crash S2\ncrash S3\nrun 400ms", "no message arrived"),
        ("crash S2\ncrash S3\nrun 4s", "no message arrived"),
        ("cut S2 -> S1\ncut S3 -> S1\nrequest a=1 to S1\nrun 2s", "retries"),
    ],
)
def test_a_gap_says_which_messages_have_arrived(script, words):
    assert gap_words(TimedDraft(scope_after(LED + script)).marks)[-1].endswith(words)


def test_an_export_has_its_gaps(qapp):
    sheet = exported_sheet([scope_after(f"{LED}run 900ms\nrequest b=1 to S1\nrun 30ms")], LIGHT)
    assert gap_words(sheet.panels[0].places.diagram.marks) == ["only heartbeats"]


def test_each_of_two_equal_violations_has_a_red_note():
    bookings = "request book Ann to S1\nrun 60ms\nrequest book Bob to S1 from C2\nrun 60ms"
    scope = scope_after(f"variant ack_before_commit\n{LED}{bookings}", "3 machine=seats")
    notes = [note for mark in DiagramDraft(scope).marks for note in mark.notes]
    assert [note.text for note in notes if note.form == "harm"] == [
        "confirmed a request too early"
    ] * 2


def test_the_red_frame_is_on_the_entry_that_the_red_note_blames():
    scope = scope_after(
        "variant match_is_current_len\ntimeout S1\nuntil leader\nrun 3ms\n"
        "request x=1 to S1 wait\nrun 1100ms"
    )
    assert scope.harms[-1].index == 1
    assert scope.harm.tiles == {(1, 2)}


def test_each_index_at_which_two_servers_have_executed_different_commands_is_red():
    scope = scope_after(
        'variant pipeline_unchecked\nserver S3 term=1 log="1:book Dan,1:book Eve"\n'
        "server S1 term=1\nserver S2 term=1\nwhiteboard on\ncrash S3\nelect S1 with S2\n"
        "request book Bob to S1\nrequest book Fay to S1\ncopy S1 -> S2\n"
        "elect S2 with S1\nrequest book Gus to S2\ncopy S2 -> S1\nrestart S3\ncopy S2 -> S3",
        "3 machine=seats no_op=off skip_terms=off",
    )
    assert {index for server, index in scope.harm.tiles if server == 3} == {1, 2}


@pytest.fixture(scope="module")
def theft():
    return scope_after(STOLEN_SEAT, "3 machine=seats no_op=off")


def test_the_entry_that_takes_a_seat_shares_no_tile(theft):
    marks = DiagramDraft(theft).marks
    tiles = [sign.text for mark in marks if mark.lane == 2 for sign in mark.signs if sign.indexes]
    assert tiles[-3:] == ["Cy", "#2–4", "Joe"]


def test_the_logs_show_the_stolen_entry_and_the_one_whose_copies_were_counted(theft):
    assert [*log_columns([DiagramDraft(theft).diagram()], 3)] == [1, 2, 5]


def test_a_followed_entry_is_drawn_with_the_entry_that_commits_it(theft):
    first = shown_log(theft.end.state.hosts[3]).slice(1, 1)[0]
    marks = DiagramDraft(attrs.evolve(theft, filter=DiagramFilter(entry=first))).marks
    assert {sign.text for mark in marks for sign in mark.signs if sign.indexes} == {
        "Cy",
        "Bob",
        "Joe",
    }


def test_a_followed_entry_is_drawn_with_the_entry_that_lets_its_rival_win():
    scope = scope_after(
        'server S1 term=2 log="2:b=1"\nserver S2 term=2\nserver S3 term=2 log="1:a=1"\n'
        "whiteboard on\nelect S3 with S2\nrequest c=1 to S3\ncrash S3\nrestart S3\nelect S3 with S1",
        "3 no_op=off",
    )
    lost = shown_log(scope.end.state.hosts[1]).slice(1, 1)[0]
    marks = DiagramDraft(attrs.evolve(scope, filter=DiagramFilter(entry=lost))).marks
    assert "c=1" in {sign.text for mark in marks for sign in mark.signs}


@pytest.mark.parametrize(("pause", "places"), [("", 1), ("run 1ms\n", 3)])
def test_only_the_crashes_of_one_instant_stand_above_each_other(pause, places):
    sheet = sheet_of(scope_after(f"{LED}crash S1\n{pause}crash S2\n{pause}crash S3"))
    marks = sheet.panels[0].places.marks
    assert len({it.box.x for it in marks if it.mark.kind is Kind.CRASH}) == places
    oracle.check_covering(sheet.panels[0].places)


def test_the_lane_of_a_created_server_begins_with_its_start():
    marks = DiagramDraft(scope_after(f"{LED}new-server\nrun 10ms")).marks
    assert [mark.words for mark in marks if mark.lane == 4] == ["starts"]


@pytest.mark.parametrize(
    ("script", "words"),
    [
        ("cut S1 <-> S5", "cut S1 ↔ S5"),
        ("cut S5 -> S1", "cut S5 → S1"),
        ("cut S1 <-> S5\nheal", "restored S1 ↔ S5"),
        ("cut S1 <-> S4\ncut S1 <-> S5\ncut S2 -> S3\nheal", "restored S1 ↔ S4 S5, S2 → S3"),
        ("partition S1 S2\nheal", "partition heals"),
    ],
)
def test_a_change_of_the_network_is_named(script, words):
    marks = DiagramDraft(scope_after(script, "5")).marks
    assert [mark.words for mark in marks if mark.lane == NETWORK][-1] == words


def test_a_message_that_arrives_after_its_link_was_cut_says_that_it_was_sent_before():
    scope = scope_after("timeout S1\nrun 9ms\ncut S1 -> S2\nrun 30ms", "3 latency=10ms..10ms")
    arrows = DiagramDraft(scope).arrows
    assert [it.lanes for it in arrows if it.note == "sent earlier"] == [(1, 2)]


def test_a_delayed_message_from_the_past_leaves_before_the_starting_state_of_its_sender():
    scope = scope_after(
        "whiteboard on\nelect S1 with S2 S3\nrequest x=1 to S1\ncopy S1 -> S2 but hold response\n"
        "elect S2 with S3 S4\nrelease message S2 -> S1",
        "5 no_op=off",
    )
    release = max(scope.end.branch.act_numbers(0, scope.end.count))
    places = sheet_of(attrs.evolve(scope, first=release)).panels[0].places
    (response,) = places.arrows
    assert all(response.path[0][0] < start.box.x for start in places.starts)


@pytest.mark.parametrize(
    ("servers", "earlier", "later", "words"),
    [
        (5, "S2", "S3", "S2 responded earlier"),
        (7, "S2 S3", "S4", "S2 and S3 responded earlier"),
        (7, "S2", "S3 S7", "S2 responded earlier"),
        (11, "S2 S3 S4 S7", "S6", "4 servers responded earlier"),
    ],
)
@pytest.mark.parametrize("fault", ["", "partition S5 {later}"])
def test_a_response_that_arrived_earlier_is_a_stub(servers, earlier, later, words, fault):
    start = (
        f"whiteboard on\nelect S5 with {earlier} {later}\nrequest x=1 to S5\ncopy S5 -> {earlier}\n"
    )
    first = scope_after(start, f"{servers} no_op=off").end.count
    script = f"{start}{fault.format(later=later)}\ncopy S5 -> {later}"
    sheet = sheet_of(scope_after(script, f"{servers} no_op=off", first=first))
    assert words in [label.text for label in labels_of(sheet)]
    oracle.check_sheet(sheet)


@pytest.mark.parametrize(
    ("servers", "sides", "torn", "tinted"),
    [
        (5, ["S1 S3"], 1, 0),
        (5, ["S1 S3", "S3", "S2 S5"], 3, 0),
        (7, ["S1 S4", "S4", "S1 S4 S7", "S1"], 3, 1),
        (9, ["S2", "S2 S5", "S9", "S9 S3"], 4, 0),
        (5, ["S1 S2", "S1 S3"], 1, 1),
        (3, ["S1", "S2", "S3"], 2, 1),
    ],
)
def test_sides_are_tinted_only_if_their_lanes_cannot_be_neighbors(servers, sides, torn, tinted):
    script = "".join(f"partition {side}\ncrash S1\nrestart S1\n" for side in sides)
    sheet = sheet_of(scope_after(script, str(servers)))
    tears, tints = tears_and_tints(sheet)
    assert (len(tears), len(tints)) == (torn, tinted * servers)
    oracle.check_sheet(sheet)


def test_a_server_created_during_a_partition_splits_no_side():
    oracle.check_sheet(sheet_of(scope_after("partition S2\nnew-server\ntimeout S1\nrun 30ms")))


def test_with_the_clock_a_message_on_its_way_reaches_the_last_event():
    cluster = "3 election_timeout=120..150ms latency=100ms disk=0ms"
    (panel,) = sheet_of(scope_after("timeout S1\nrun 200ms", cluster)).panels
    tips = [it.path[-1][0] for it in panel.places.arrows if it.arrow.fate == "flying"]
    assert min(tips) >= max(panel.places.xs.values())


def test_a_starting_tile_joins_no_committed_entries_with_open_ones():
    writes = "".join(f"request x={number} to S1\n" for number in range(5))
    start = f"whiteboard on\nelect S1 with S2\n{writes}copy S1 -> S2 up to 3\n"
    scope = scope_after(start, "3 no_op=off")
    tiles = starting_tiles(scope, scope.end.state.hosts[1], shared=0)
    assert [(it.text, it.is_committed) for it in tiles] == [("#1–3", True), ("#4–5", False)]
