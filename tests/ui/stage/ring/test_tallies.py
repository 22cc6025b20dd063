"""A server that waits for a majority has a tally, which is full when the server acts."""

from itertools import pairwise

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION, Secrecy, Viewpoint
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.frames import beside_ring, cluster_picture
from raftviz.ui.stage.widget import Stage
from tests.core.sim.worlds import played
from tests.ui.stage.descriptions import row_words
from tests.ui.stage.random_runs import every_moment
from tests.ui.stage.tally_check import covered_by_tallies, tally_faults
from tests.ui.worlds import now

RING, SMALL_RING = (385.0, 535.0), (240.0, 395.0)

ASKS = "cluster 5; whiteboard on; elect S1 with S2"
WROTE = "cluster 5 no_op=off; whiteboard on; elect S1 with S2 S3 S4; request x=1 to S1"
OLD = f"{WROTE}; copy S1 -> S2; crash S1; restart S1; elect S1 with S2 S3 S4; copy S1 -> S3"
LED = "timeout S1; run 100ms"
JOINT = f"cluster 5 members=3; {LED}; members S1 S2 S3 S4 S5; until joint_consensus; crash S2; crash S3; crash S4; run 60ms"
READS = f"cluster 3 reads=index; {LED}; request get x to S1; deliver ClientRequest C1 -> S1"


def run_of(script):
    return played(script.replace("; ", "\n")).world


def with_variant(script, variant):
    return script.replace("; ", f"; variant {variant}; ", 1)


def ring_at(moment, size=RING):
    return cluster_picture(still_frame(moment), size)


def test_a_joint_tally_says_what_its_rows_count():
    keys = [shape.key[:2] for shape, _, _ in shapes.tallies(ring_at(now(run_of(JOINT))).tallies)]
    assert ("tally heading", "copies of #3") in keys


def words_after(script, **changes):
    ring = ring_at(attrs.evolve(now(run_of(script)), **changes))
    return [sign.tally.words.removeprefix("Tally ") for sign in ring.tallies]


@pytest.mark.parametrize(
    ("script", "words"),
    [
        (ASKS, "“votes”: S1, S2, 1 empty slot"),
        (f"{ASKS} S3", "“votes”: S1, S2, S3, full"),
        ("cluster 3 pre_vote=on; timeout S1", "“pre-votes”: S1, 1 empty slot"),
        (f"{WROTE}; copy S1 -> S2 but hold response", "“#1”: S1, 2 empty slots"),
        (f"{WROTE}; copy S1 -> S4; copy S1 -> S2", "“#1”: S1, S4, S2, full"),
        (READS, "“still leader?”: S1, 1 empty slot"),
        (JOINT, "“#3”: old: S1, 1 empty slot; new: S1, S5, 1 empty slot"),
        (f"{OLD}; request x=2 to S1", "“#2”: S1, 2 empty slots"),
        (with_variant(ASKS, '"wins: votes >= 4"'), "“votes”: S1, S2, 2 empty slots"),
    ],
)
def test_a_tally_has_a_slot_for_each_needed_server(script, words):
    assert words_after(script) == [words]


@pytest.mark.parametrize(
    "script",
    [
        OLD,
        "cluster 1; timeout S1",
        f"{ASKS}; crash S1",
        f"cluster 3; {LED}",
    ],
)
def test_only_a_server_that_waits_for_a_plain_count_has_a_tally(script):
    assert words_after(script) == []


@pytest.mark.parametrize(
    ("voters", "slots"),
    [
        ("2", "S2, 1 empty slot"),
        ("22", "S2, S2, full"),
        ("23", "S2, S3, full"),
        ("5", "S5, 1 empty slot"),
    ],
)
def test_a_vote_that_counts_twice_fills_two_slots(voters, slots):
    script = with_variant(ASKS.replace("5", "7"), "votes_counted_not_set")
    script += "".join(f"; reach S1 -> S{voter}" for voter in voters)
    assert words_after(script) == [f"“votes”: S1, S2, {slots}"]


@pytest.mark.parametrize("script", [ASKS, WROTE, READS, JOINT, ASKS.replace("5", "9")])
def test_a_tally_without_its_empty_slots_is_only_drawn_with_the_words_so_far(script):
    moment = attrs.evolve(now(run_of(script)), secrecy=Secrecy().before_answer)
    for size in RING, SMALL_RING:
        signs = ring_at(moment, size).tallies
        assert sum("so far" in str(it.key) for it, _, _ in shapes.tallies(signs)) == len(signs)


def test_a_read_without_its_empty_slots_asks_no_question():
    (words,) = words_after(READS, secrecy=OPEN_QUESTION)
    assert words.startswith("“confirmed so far”")


def test_a_narrow_ring_names_a_voter_that_counts_twice():
    script = with_variant(f"{ASKS}; reach S1 -> S2", "votes_counted_not_set")
    (sign,) = ring_at(now(run_of(script)), (270.0, 535.0)).tallies
    assert sign.form.has_names


def test_in_a_narrow_ring_the_words_so_far_get_their_own_line():
    moment = now(run_of("cluster 5; whiteboard on; elect S5 with S4"))
    (sign,) = ring_at(attrs.evolve(moment, secrecy=OPEN_QUESTION), (205.0, 535.0)).tallies
    assert [shape.key[1] for shape, _, _ in shapes.tallies([sign])][2:] == ["votes", "so far"]


@pytest.mark.parametrize("server", ["S2", "S5"])
def test_in_a_narrow_ring_a_question_names_the_voters_of_a_server_at_the_side(server):
    moment = now(run_of(f"cluster 5; whiteboard on; elect {server} with S4"))
    (sign,) = ring_at(attrs.evolve(moment, secrecy=OPEN_QUESTION), (205.0, 535.0)).tallies
    assert sign.form.has_names


def test_a_question_shows_who_has_agreed_but_no_empty_slots():
    assert words_after(ASKS, secrecy=OPEN_QUESTION) == ["“votes so far”: S1, S2"]


@pytest.mark.parametrize(
    ("script", "detail"), [(ASKS, "votes"), (ASKS, "other_servers"), (WROTE, "commits")]
)
def test_a_hidden_detail_has_no_tally(script, detail):
    assert words_after(script, secrecy=Secrecy(details=USUAL_DETAILS - {detail})) == []


def test_a_deciding_server_sees_only_its_own_tally():
    secrecy = Secrecy().seen_from(Viewpoint(4, 0))
    assert words_after(f"{ASKS}; elect S4 with S5", secrecy=secrecy) == ["“votes so far”: S4, S5"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "script",
    [
        f"{READS}; run 50ms",
        f"cluster 3 pre_vote=on; {LED}; members S2 S3; run 100ms",
        f"{JOINT}; restart S2; run 150ms",
    ],
)
def test_the_tallies_are_true_after_every_event(script):
    for moment in every_moment(run_of(script)):
        assert [*tally_faults(ring_at(moment), moment)] == [], moment.count


def test_the_check_notices_a_missing_or_wrong_tally():
    moment = now(run_of(ASKS))
    ring, other = ring_at(moment), ring_at(now(run_of(ASKS.replace("S2", "S3"))))
    assert [*tally_faults(replace(ring, tallies=()), moment)]
    assert [*tally_faults(other, moment)]


def test_a_name_keeps_its_slot():
    states = map(stage_state, every_moment(run_of(f"cluster 7 seed=3; {LED}")))
    for old, new in pairwise(tally.rows[0] for state in states for tally in state.tallies):
        assert old.label != new.label or new.names[: len(old.names)] == old.names


@pytest.mark.long
@pytest.mark.parametrize("size", [RING, SMALL_RING, (396.0, 300.0), (590.0, 800.0)])
@pytest.mark.parametrize("fault", ["heal", "partition S1", "partition S2 S3"])
@pytest.mark.parametrize("servers", [3, 4, 5, 6, 7, 9])
def test_all_servers_have_room_for_a_tally_at_once(servers, fault, size):
    timeouts = "; ".join(f"timeout S{server + 1}" for server in range(servers))
    ring = ring_at(now(run_of(f"cluster {servers}; {fault}; request x=1 to S1; {timeouts}")), size)
    assert (len(ring.tallies), [*covered_by_tallies(ring)]) == (servers, [])


@pytest.mark.long
@pytest.mark.parametrize("leader", ["S1", "S2", "S3", "S4", "S5"])
def test_the_tokens_of_a_leader_keep_clear_of_its_tally(leader):
    script = f"cluster 5; timeout {leader}; run 70ms; request x=1 to {leader}; run 50ms"
    for ring in map(ring_at, every_moment(run_of(script))):
        assert not any(
            sign.box.touches(token.box) for sign in ring.tallies for token in ring.tokens
        )


@pytest.mark.parametrize(
    ("script", "size", "line"),
    [
        (ASKS, RING, "needs 1 more vote"),
        (WROTE, RING, "#1 needs 2 more acknowledgments"),
        (JOINT, RING, "#3 needs 1 more old and 1 more new voter"),
        (ASKS, (0, 0), "votes from S1 S2 · needs 1 more"),
        (ASKS.replace("5", "9"), RING, "votes from S1 S2 · needs 3 more"),
    ],
)
def test_a_card_has_the_names_only_if_the_ring_lacks_them(script, size, line):
    state = beside_ring(stage_state(now(run_of(script))), size)
    assert logs_table(state).rows[0].note.lines == (line,)


def test_the_names_move_to_the_card_when_the_window_shrinks(qtbot):
    stage = Stage()
    qtbot.addWidget(stage)
    stage.show()
    stage.show_moment(now(run_of(ASKS)))
    assert "S2" not in stage.logs.table.rows[0].note.lines[0]
    stage.resize(600, 300)
    assert "S2" in stage.logs.table.rows[0].note.lines[0]


def test_a_screen_reader_gets_the_names_with_the_card():
    state = beside_ring(stage_state(now(run_of(ASKS))), RING)
    assert state.tallies[0].words in str(row_words(state, logs_table(state).rows[0]))


@pytest.mark.long
@pytest.mark.parametrize("start", ["cluster 5; timeout S1", "cluster 5 pre_vote=on"])
def test_the_tokens_of_rivals_keep_clear_of_all_tallies(start):
    script = f"{start}; timeout S2; timeout S5; run 20ms"
    for ring in map(ring_at, every_moment(run_of(script))):
        assert not any(
            sign.box.touches(token.box) for sign in ring.tallies for token in ring.tokens
        )


def test_a_click_on_a_tally_selects_its_server():
    ring = ring_at(now(run_of(ASKS)))
    assert ring.at(*ring.tallies[0].box.at(0.5, 0.5)) == PickedServer(1)


def test_no_tally_names_an_entry_while_an_author_asks_a_leader():
    secrecy = Secrecy(given=frozenset({"commits"})).seen_from(Viewpoint(1, -1))
    assert words_after(WROTE, secrecy=secrecy) == []


@pytest.mark.parametrize("size", [RING, SMALL_RING, (435.0, 530.0)])
def test_rivals_have_tallies_of_one_form(size):
    tallies = ring_at(now(run_of("cluster 5; timeout S1; timeout S2; timeout S3")), size).tallies
    assert len(tallies) == 3
    assert len({sign.form.detail for sign in tallies}) == 1
