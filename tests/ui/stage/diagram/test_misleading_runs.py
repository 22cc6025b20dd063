"""Runs whose diagrams mislead if one message, sign or color is missing."""

from pathlib import Path

import pytest

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.sim.units import NEVER
from raftviz.files.scenario_files import read_text
from raftviz.ui.stage.diagram.events.messages import DUPLICATE
from raftviz.ui.stage.diagram.events.model import NETWORK
from tests.ui.stage.diagram import oracle
from tests.ui.stage.diagram.picture import picture_of
from tests.ui.stage.diagram.reader import DiagramReader
from tests.ui.stage.diagram.sheets import after_script, scope_of, sheet_of


def sheet_named(name, width=1900):
    path = Path(__file__).parent / "runs" / f"{name}.raft"
    sheet = sheet_of(
        scope_of(after_script(read_text(str(path) if path.exists() else name))), width=width
    )
    assert sheet.is_whole
    return sheet


def signs_of(name):
    return [sign for mark in picture_of(sheet_named(name)).marks for sign in mark.signs]


@pytest.mark.parametrize(
    ("name", "result"),
    [
        ("figure-8-moves", "deletion"),
        ("entry-from-nowhere", "commit"),
        ("read-without-round", "read"),
        ("follower-read-unanswered", "read"),
        ("election-after-refused-prevote", "election after pre-votes"),
        ("commit-before-ack", "ticket"),
        ("old-leader-diagram", "step down"),
        ("crossing-partitions", "ticket"),
        pytest.param("no-events", "win", marks=pytest.mark.slow),
    ],
)
def test_a_result_stands_after_its_evidence(name, result):
    sheet = sheet_named(name)
    oracle.check_sheet(sheet)
    assert DiagramReader(picture_of(sheet)).checked[result]


def test_a_removed_leader_commits_before_it_steps_down():
    assert [sign.kind for sign in signs_of("steps-down-then-commits")][-2:] == [
        Kind.COMMIT,
        Kind.STEP_DOWN,
    ]


def test_a_partition_heals_after_the_ticket_of_the_new_leader():
    marks = sheet_named("old-leader-diagram").panels[0].places.marks
    begin, end = (it.box.x for it in marks if it.mark.lane == NETWORK)
    ticket = next(it for it in marks for note, _ in it.notes if note.form == "ticket")
    assert begin < ticket.box.x < end


def test_a_cut_is_named_and_nothing_covers_its_crosses():
    places = sheet_named("lost-looks-delivered", 700).panels[0].places
    assert "S2 → S3" in places.marks[0].mark.words
    assert [it.arrow.lanes for it in places.arrows if it.arrow.fate == "lost"] == [(2, 3)] * 2
    oracle.check_covering(places)


def test_a_duplicate_that_the_network_has_made_says_so():
    lines = picture_of(sheet_named("duplicates-unmarked")).lines
    assert any(DUPLICATE in line.token for line in lines if line.has_head and line.term == 1)


def test_the_legal_commit_of_a_repeated_request_is_not_red():
    assert {it.harmed_at for it in signs_of("legal-commit-in-red") if it.kind is Kind.COMMIT} == {
        NEVER
    }


def test_each_entry_of_one_request_has_the_color_of_its_own_term():
    marks = picture_of(sheet_named("tile-wrong-term-color")).marks
    assert [
        it.term for mark in marks if mark.lane == 2 for it in mark.signs if it.form == "tile"
    ] == [1, 2]
