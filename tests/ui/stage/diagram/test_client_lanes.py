"""The lanes of clients: their bars agree with the simulator, and only a stale answer is red."""

from functools import cache
from itertools import pairwise, permutations
from random import Random

import attrs
import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.properties.properties import LINEARIZABILITY
from raftviz.core.session.branch_index import Indexes
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.secrecy.rules import NO_SECRETS, Phase
from raftviz.core.sim.units import NEVER
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.events.answer_draft import draft_of
from raftviz.ui.stage.diagram.events.comparison import compared
from raftviz.ui.stage.diagram.events.counts import UNCONFIRMED
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.growth import shown_bars
from raftviz.ui.stage.diagram.layout.pages import DiagramPage, PageIndex
from tests.core.sim.whiteboards import board, play
from tests.ui.stage.diagram.answers import scope_for
from tests.ui.stage.diagram.sheets import (
    WHOLE_WIDTH,
    after_script,
    labels_of,
    moment_at,
    scope_of,
    sheet_of,
    story_scopes,
)
from tests.ui.stage.random_runs import random_sale
from tests.ui.worlds import now

LED = "elect S1 with S2 S3"
WRITE = "request x=1 to S1 from C1; copy S1 -> S2 S3"
STALE = (
    f"{LED}; {WRITE}; variant-on read_unconfirmed; partition S1 | S2 S3; elect S3 with S2; "
    "request x=2 to S3 from C2; copy S3 -> S2; request get x to S1 from C1"
)
REPEAT = f"{LED}; {WRITE} but lose result; wake C1 to S1; copy S1 -> S2 S3; copy S1 -> S2 S3"


def sheet_after(moves, options="3 reads=index"):
    return sheet_of(scope_of(board(moves, options)))


def places_after(moves):
    return sheet_after(moves).panels[0].places


@cache
def sale(seed, width):
    return sheet_of(DiagramScope(now(random_sale(Random(seed)))), width=width).panels[0].places


def requests_of(end):
    """Return the client, the first event and the last event of each request in the simulator."""
    spans = {}
    for number, record in enumerate(end.branch.records(0, end.count)):
        if isinstance(record.before, Client) and (old := record.before.operation):
            spans[old.command][2] = number
        if isinstance(record.after, Client) and (new := record.after.operation):
            spans.setdefault(new.command, [record.part, number, None])[2] = None
    return [*map(tuple, spans.values())]


def check_bars(places):
    diagram, lanes = places.diagram, {it.bar.client for it in places.bars}
    expected = {
        (client, max(first, diagram.since - 1), last)
        for client, first, last in requests_of(diagram.scope.end)
        if client in lanes and (last is None or last >= diagram.since)
    }
    assert expected == {
        (
            bar.client,
            max(bar.attempts[0].number, diagram.since - 1),
            bar.answer and bar.answer.number,
        )
        for bar in (it.bar for it in places.bars)
    }
    events = [(event, x) for it in places.bars for event, x in it.xs.items()]
    for (one, left), (other, right) in permutations(events, 2):
        assert left < right or not diagram.since <= one.number < other.number
    words = [box.grown(-0.1, 0) for it in places.bars for box in it.words.values()]
    assert not any(one.touches(other) for one, other in permutations(words, 2))


@pytest.mark.parametrize("width", [1100, WHOLE_WIDTH])
@pytest.mark.parametrize("seed", range(8))
def test_the_bars_are_the_requests_of_the_simulator_in_their_order(seed, width):
    check_bars(sale(seed, width))


def test_the_random_sales_have_reads_and_repeats():
    bars = [it.bar for seed in range(8) for it in sale(seed, WHOLE_WIDTH).bars]
    assert {"get", "retry"} <= {it.note.text for bar in bars for it in bar.attempts}


def test_the_check_finds_a_missing_bar():
    places = places_after(STALE)
    del places.bars[0]
    with pytest.raises(AssertionError):
        check_bars(places)


@pytest.mark.parametrize(
    ("moves", "clients"), [(f"{LED}; {WRITE}", set()), (REPEAT, {-1}), (STALE, {-1, -2})]
)
def test_clients_have_lanes_only_for_repeats_and_reads(moves, clients):
    assert {it.bar.client for it in places_after(moves).bars} == clients


@pytest.mark.parametrize(
    "moves",
    [f"{WRITE} but lose result", "request x=1 to S1 from C1; elect S2 with S3; wake C1 to S2"],
)
def test_a_client_has_a_lane_if_it_loses_its_result_or_is_told_to_ask_again(moves):
    assert places_after(f"{LED}; {moves}").bars


def test_a_read_that_waits_from_before_the_diagram_has_a_bar():
    session = board(f"{LED}; {WRITE}; request get x to S1 from C1", "3 reads=index")
    first = session.count
    assert sheet_of(scope_of(play(session, "crash S2"), first=first)).panels[0].places.bars


def test_only_the_stale_answer_is_red():
    places = places_after(STALE)
    red = [it.bar.answer.note.harmed_at < NEVER for it in places.bars]
    assert (red, places.diagram.scope.harm.tiles) == ([False, False, True], frozenset())


def test_a_screen_reader_hears_that_the_read_begins_after_the_write():
    text = sheet_description(sheet_after(STALE))
    assert text.index("C2 gets: ok: x=2") < text.index("C1 asks: get x")


def test_a_growing_diagram_has_no_answer_before_it_arrives():
    places = places_after(STALE)
    answer = places.bars[-1].bar.answer
    assert (
        answer not in shown_bars(places, moment_at(places.diagram.scope.end, answer.number))[-1].xs
    )


def test_a_question_that_hides_clients_hides_their_bars():
    places = places_after(STALE)
    secrecy = attrs.evolve(NO_SECRETS, hides_clients=True)
    assert not shown_bars(places, attrs.evolve(places.diagram.scope.end, secrecy=secrecy))


def test_a_question_that_hides_the_harm_has_no_red_answer():
    places = places_after(STALE)
    secrecy = attrs.evolve(NO_SECRETS, phase=Phase.ASKED)
    bars = shown_bars(places, attrs.evolve(places.diagram.scope.end, secrecy=secrecy))
    assert {event.note.harmed_at for it in bars for event in it.words} == {NEVER}


def test_the_answer_about_a_stale_read_has_the_bars_of_the_write_and_the_read():
    session = board(STALE, "3 reads=index")
    (harm,) = (it for it in session.violations if it.property is LINEARIZABILITY)
    scope = scope_for(session.moment, [harm.earlier, harm.event - 1, harm.event], (harm,))
    assert [it.bar.client for it in sheet_of(scope).panels[0].places.bars] == [-2, -1]


def test_a_read_that_asks_no_server_says_so():
    assert UNCONFIRMED in [label.text for label in labels_of(sheet_after(STALE))]


def test_each_server_that_executes_a_repeat_has_red_entries():
    tiles = places_after(f"variant-on no_sessions; {REPEAT}").diagram.scope.harm.tiles
    assert {server for server, _ in tiles} == {1, 2, 3}


def test_a_win_has_its_votes_even_if_the_cards_show_none():
    scope = scope_of(board("elect S1 with S2", "3"))
    secrecy = attrs.evolve(NO_SECRETS, details=NO_SECRETS.details - {"votes", "voted_for"})
    marks = sheet_of(scope.until(attrs.evolve(scope.end, secrecy=secrecy))).panels[0].places.marks
    assert [lane for it in marks if it.mark.kind is Kind.WIN for _, lane in it.mark.counted] == [2]


def test_a_delayed_response_runs_beside_its_sender_until_the_present():
    session = board(f"{LED}; copy S1 -> S3 but hold response", "3")
    places = sheet_of(scope_of(play(session, "request x=1 to S1; copy S1 -> S2"))).panels[0].places
    ((x, y),) = (it.path[-1] for it in places.arrows if it.arrow.fate == "flying")
    assert x > max(places.xs.values())
    assert y > places.ys[2]


@pytest.mark.parametrize("events_of_read", [0, 1])
def test_a_read_begins_after_the_ticket_that_came_before_the_diagram(events_of_read):
    session = board(STALE, "3 reads=index")
    read = max(session.branch.act_numbers(0, session.count))
    places = sheet_of(scope_of(session, first=read + events_of_read)).panels[0].places
    (ticket,) = (box for it in places.starts for note, box in it.notes if note.form == "ticket")
    (bar,) = places.bars
    assert min(bar.xs.values()) >= ticket.x + ticket.w


@pytest.mark.parametrize("width", range(500, 660, 40))
def test_the_words_of_a_request_do_not_cover_those_of_its_repeats(width):
    sheet = sheet_of(*compared(*story_scopes("no_sessions")), width=width, height=400)
    words = [[*bar.words.values()] for panel in sheet.panels for bar in panel.places.bars]
    assert words
    assert all(box.x + box.w <= after.x + 0.01 for own in words for box, after in pairwise(own))


def test_a_request_after_a_quiet_time_begins_after_the_gap():
    script = "raft 2; cluster 3 reads=index; run 1s; request x=1; run 1s; request get x; run 99ms"
    end = after_script(script.replace("; ", "\n")).moment
    scope = Indexes(PageIndex).of(end.branch).scope_of(DiagramPage(range(end.count)), end)
    diagram = draft_of(scope).diagram()
    gaps = [mark.covered for mark in diagram.marks if mark.covered]
    asked = [bar.attempts[0].number for bar in diagram.bars]
    assert gaps
    assert asked
    assert not any(number in gap for number in asked for gap in gaps)
