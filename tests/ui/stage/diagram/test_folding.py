"""How a diagram saves room, and what it does with unusual clusters and runs."""

from itertools import groupby

import attrs
import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.secrecy.rules import NO_SECRETS, Viewpoint
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.messages import DELAYED, DUPLICATE, STILL_LEADER
from raftviz.ui.stage.diagram.events.model import SHORTFALL
from raftviz.ui.stage.diagram.events.scope import DiagramFilter
from raftviz.ui.stage.diagram.layout.folding import columns_of
from tests.core.sim.whiteboards import COMMITTED, FIGURE_8_D, WRITTEN, board, play
from tests.ui.stage.diagram import oracle
from tests.ui.stage.diagram.picture import picture_of
from tests.ui.stage.diagram.reader import DiagramReader
from tests.ui.stage.diagram.sheets import (
    WHOLE_WIDTH,
    after_script,
    in_recording,
    labels_of,
    scope_of,
    sheet_of,
)
from tests.work_counter import work_of

FAILURES = "elect S1; elect S1; elect S1"


def joined(moves):
    return DiagramDraft(scope_of(board(moves))).diagram(joins_elections=True)


def candidates(diagram):
    return [mark.lane for mark in diagram.marks if mark.kind is Kind.ELECTION]


def stages(scope, describe, widths=range(1500, 200, -15)):
    """Return the different descriptions of a diagram while its sheet gets narrower."""
    sheets = (sheet_of(scope, width=width) for width in widths)
    return [stage for stage, _ in groupby(describe(sheet.panels[0].places) for sheet in sheets)]


@pytest.mark.slow
def test_the_first_broadcast_and_the_decisive_one_fold_last():
    followers = "S2 S3 S4 S5 S6 S7"
    session = board(f"elect S1 with {followers}", "7")
    elected = session.count
    for value in "ABC":
        play(session, f"request x={value} to S1; copy S1 -> {followers}")
    scope = scope_of(session, first=elected)
    arrows = DiagramDraft(scope).arrows
    first, middle, decisive = sorted({arrow.broadcast for arrow in arrows})

    def open_broadcasts(places):
        combs = {it.arrow.broadcast for it in places.arrows if it.is_branch}
        return {first, middle, decisive} - combs

    found = stages(attrs.evolve(scope, focus=arrows[-1].end), open_broadcasts, range(1100, 700, -5))
    assert found[:4] == [{first, middle, decisive}, {first, decisive}, {decisive}, set()]


@pytest.mark.slow
def test_elections_are_joined_before_the_diagram_begins_later():
    scope = scope_of(board(f"{FAILURES}; {COMMITTED}"))
    found = stages(scope, lambda places: (places.diagram.joins_elections, places.diagram.is_cut))
    assert found == [(False, False), (True, False), (True, True)]


@pytest.mark.slow
def test_a_comb_keeps_its_responses_if_a_recording_does_not_say_which_were_counted():
    scope = attrs.evolve(in_recording(1), filter=DiagramFilter(has_combs=True))
    places = sheet_of(scope, width=WHOLE_WIDTH).panels[0].places
    responses = {arrow for arrow in places.diagram.arrows if arrow.is_response}
    assert responses
    assert responses <= {placed.arrow for placed in places.arrows}


def test_text_never_shrinks():
    sheet = sheet_of(scope_of(board(FIGURE_8_D)), width=450, height=100)
    assert {label.size for label in labels_of(sheet)} == {13}


def test_failed_elections_of_several_terms_become_one_mark():
    assert [mark.words for mark in joined(FAILURES).marks] == ["3 failed elections"]


@pytest.mark.parametrize("voters", ["S4", "S3 S4"], ids=["split vote", "with a winner"])
def test_the_rivals_of_one_term_are_never_joined(voters):
    draft = DiagramDraft(scope_of(board(f"elect S1 with S2; elect S5 with {voters}")))
    assert draft.diagram(joins_elections=True).marks == draft.diagram().marks


def test_elections_are_not_joined_across_a_partition():
    assert candidates(joined(f"{FAILURES}; partition S1; {FAILURES}")) == [1, 1]


def test_a_later_start_has_the_role_the_term_and_the_log_of_each_lane():
    session = board(f"{WRITTEN}; copy S1 -> S2; crash S3")
    since = session.count
    starts = DiagramDraft(scope_of(play(session, "copy S1 -> S4"))).diagram(since).starts
    assert [[sign.text or sign.kind for sign in starts[lane].signs] for lane in (1, 2, 3)] == [
        ["term 1", Kind.WIN, "x=A"],
        ["term 1", "x=A"],
        ["term 1", "crashed"],
    ]


def test_a_later_start_has_the_tiles_that_only_one_server_stores():
    session = board(f"{WRITTEN}; request x=B to S1")
    start = DiagramDraft(scope_of(session)).diagram(session.count).starts[1]
    assert [sign.text for sign in start.signs if sign.indexes] == ["x=A", "x=B"]


def test_a_later_start_says_that_a_read_waits():
    session = board(f"{COMMITTED}; request get x to S1", "5 reads=index")
    first = session.count
    sheet = sheet_of(scope_of(play(session, "copy S1 -> S2 S3"), first=first))
    assert DiagramReader(picture_of(sheet)).checked["read"]


def test_the_heartbeats_for_a_read_do_not_share_the_token_of_a_read_index():
    reads = "request get x to S2 from C1; run 5ms; request get x to S3 from C2; run 100ms"
    script = f"raft 1; cluster 3 reads=index latency=10ms; timeout S1; run 100ms; {reads}"
    arrows = (
        sheet_of(scope_of(after_script(script.replace("; ", "\n"))), width=2500)
        .panels[0]
        .places.arrows
    )
    rounds = [it for it in arrows if it.arrow.label == STILL_LEADER]
    assert (
        {it.arrow.origin for it in rounds if it.notes}
        == {it.arrow.origin for it in rounds}
        != set()
    )


def test_a_broadcast_that_stays_short_says_what_it_needs():
    marks = joined(f"{WRITTEN}; copy S1 -> S2").marks
    assert [mark.words for mark in marks if mark.kind is SHORTFALL] == ["2 copies, needs 3"]


@pytest.mark.parametrize(
    ("action", "note"), [("crash S5", DELAYED), ("duplicate message {link}", DUPLICATE)]
)
@pytest.mark.parametrize(("held", "link"), [("request", "S1 -> S2"), ("response", "S2 -> S1")])
def test_a_delayed_or_duplicated_message_keeps_its_arrow_and_says_so(action, note, held, link):
    diagram = joined(
        f"{WRITTEN}; copy S1 -> S2 but hold {held}; {action.format(link=link)}; release message {link}"
    )
    heads = [column[0] for column in columns_of(diagram, (), is_tight=True)]
    (arrow,) = (arrow for arrow in diagram.arrows if arrow.note == note)
    assert arrow.end is None or arrow in [head.incoming for head in heads]
    assert any(note in label.text for label in labels_of(sheet_of(diagram.scope, width=700)))


@pytest.mark.parametrize("width", [450, 1300])
@pytest.mark.parametrize(
    "script",
    [
        "cluster 3",
        "cluster 1; timeout S1; run 50ms; request x=1 to S1; run 50ms",
        "cluster 9; timeout S5; run 80ms; request x=1 to S5; run 80ms",
        "cluster 2; timeout S1; run 80ms; new-server; members S1 S2 S3; run 300ms",
    ],
    ids=["no events", "one server", "nine servers", "added server"],
)
def test_an_unusual_cluster_has_a_true_and_complete_diagram(script, width):
    session = after_script(f"raft 1; {script}".replace("; ", "\n"))
    sheet = sheet_of(scope_of(session), width=width)
    oracle.check_sheet(sheet)
    assert {*DiagramReader(picture_of(sheet)).servers} == {*session.moment.servers}


def test_a_hidden_cluster_has_no_lanes():
    scope = scope_of(board(f"partition S5; {COMMITTED}"))
    end = attrs.evolve(scope.end, secrecy=NO_SECRETS.seen_from(Viewpoint(1, 0)))
    assert not labels_of(sheet_of(scope.until(end)))


def test_a_chosen_server_that_does_not_exist_yet_has_no_lane():
    sheet = sheet_of(
        scope_of(board(f"partition S5; {COMMITTED}"), filter=DiagramFilter(frozenset({6})))
    )
    oracle.check_labels(sheet)
    assert not sheet.panels[0].places.ys


@pytest.mark.long
def test_the_work_does_not_grow_with_a_busy_run():
    def work(seconds):
        scope = scope_of(after_script(f"raft 1\ncluster 3 requests=50ms\nrun {seconds}s"))
        assert DiagramReader(picture_of(sheet_of(scope))).checked["commit"]
        return work_of(lambda: sheet_of(scope))

    assert work(40) < 1.3 * work(10)


def test_a_copy_that_was_sent_before_a_commit_does_not_begin_there():
    writes = "request x=1 to S1; run 5ms; request x=2 to S1; run 60ms"
    script = f"raft 1; cluster 5 latency=10ms disk=0ms; timeout S1; run 55ms; {writes}"
    draft = DiagramDraft(scope_of(after_script(script.replace("; ", "\n"))))
    commits = [mark.number for mark in draft.diagram().marks if mark.kind is Kind.COMMIT]
    requests = [arrow for arrow in draft.arrows if not arrow.is_response]
    assert any(it.flight.cause < it.origin for it in requests)
    assert not any(it.flight.cause < at <= it.origin for it in requests for at in commits)
