"""The endings of all stored verdicts and of lessons show their harm. A campaign plays all lessons."""

import re

import attrs
import pytest

from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import CapsuleLook
from raftviz.ui.stage.logs.rooms import lesson_room
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.teaching.student_decisions.played_consequence import of_changed_rule
from tests.course import shipped_lessons
from tests.random_runs import runs
from tests.ui.stage.diagram.oracle import check_diagram
from tests.ui.stories.shipped_endings import stories_of_lessons, stories_of_verdicts

pytestmark = pytest.mark.slow

DOUBLE_SALES = "terms-and-heartbeats, step 5, answer 0", "changing-members, step 4, answer 3"


@pytest.fixture(scope="module")
def endings():
    lessons = shipped_lessons()
    few = [it for it in lessons if it.name in ("terms-and-heartbeats", "changing-members")]
    stories = *stories_of_verdicts(), *stories_of_lessons(runs(few, lessons))
    return {name: story.endings for name, story in stories}


def seats(table):
    return [seat for row in table.rows if row.machine for seat in row.machine.values if seat.seat]


def saying(pattern, endings):
    """Return the name, the harmed table and the named passengers of each ending with these words."""
    found = [
        (name, yours.table, match.groups())
        for name, (yours, _) in endings.items()
        if (match := re.search(pattern, yours.text))
    ]
    assert found
    return found


def test_the_diagrams_of_a_verdict_truly_differ_where_the_runs_part(endings):
    for name, pair in endings.items():
        if ", step " not in name:
            yours, rafts = (DiagramDraft(side.titled_scope).diagram() for side in pair)
            assert at_focus(yours) != at_focus(rafts), name
            check_diagram(only_focus(yours))
            check_diagram(only_focus(rafts))


def only_focus(diagram):
    marks = [it for it in diagram.marks if it.number == diagram.scope.focus]
    return attrs.evolve(
        diagram, marks=marks, arrows=[it for it in diagram.arrows if it.fate != "unsent"]
    )


def at_focus(diagram):
    return [(it.notes, it.signs) for it in only_focus(diagram).marks], bool(
        diagram.scope.other.unsent
    )


def test_each_seat_has_a_passenger(endings):
    for name, pair in endings.items():
        assert all(seat.text.istitle() for side in pair for seat in seats(side.table)), name


def test_a_red_seat_has_another_passenger_elsewhere_or_is_a_second_one(endings):
    for name, (yours, _) in endings.items():
        shown = seats(yours.table)
        for red in (seat for seat in shown if seat.is_harmed):
            assert any((it.seat == red.seat) != (it.text == red.text) for it in shown), name


def test_a_lost_ticket_is_torn(endings):
    for name, table, (passenger,) in saying(r"(\w+) loses \w+ seat", endings):
        tickets = *table.receipts, *table.harm.receipts
        assert any(it.passenger == passenger and it.is_broken for it in tickets), name


def test_a_seat_that_is_sold_twice_has_two_tickets(endings):
    for name, table, pair in saying(r"(\w+) and (\w+) (?:both get|get the same) seat", endings):
        first, second = (it.result for it in table.harm.receipts if it.passenger in pair)
        assert first == second, name


def test_a_booking_that_runs_twice_has_two_red_entries(endings):
    for name, table, (passenger,) in saying(r"(\w+) gets two seats", endings):
        entries = ((row.server, entry) for row in table.rows for entry in row.body.log)
        red = {it for server, it in entries if (server, it.index) in table.harm.tiles}
        assert [it.text for it in red] == [f"book {passenger}"] * 2, name


@pytest.mark.parametrize("name", DOUBLE_SALES)
def test_two_leaders_play_on_until_both_have_sold_a_seat(endings, name):
    sold = [[it.result for it in side.table.receipts].count("seat 2") for side in endings[name]]
    assert sold == [2, 1]


@pytest.mark.long
@pytest.mark.parametrize("width", [300, 420])
def test_both_tickets_for_one_seat_have_room_for_their_names_in_a_narrow_ending(endings, width):
    table = endings[DOUBLE_SALES[1]][0].table
    grid = grid_for(table, lesson_room(LogsRoom(width, 500)))
    torn = [
        piece
        for piece in logs_pieces(table, grid)
        if isinstance(piece.look, CapsuleLook) and piece.look.kind == "harm"
    ]
    assert [piece.look.lines for piece in torn] == [
        (f"2 {receipt.passenger}",) for receipt in table.harm.receipts
    ]
    assert min(piece.box.w for piece in torn) >= 4 * grid.shape.small


@pytest.mark.slow
def test_each_ending_says_how_many_copies_its_own_rule_needs():
    endings = of_changed_rule("commit_needs_all", NO_SECRETS).endings
    assert [ending.scope.other.values[-1] for ending in endings] == ["3", "2"]
