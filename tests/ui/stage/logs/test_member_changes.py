"""A tile names the members in its entry, and a card points at the tile that it uses."""

from functools import cache

import attrs
import pytest

from raftviz.core.explain.event_words.message_words import stage_words
from raftviz.core.explain.findings.member_changes import change_between
from raftviz.core.session.selection import PickedCommit
from raftviz.core.sim.secrecy.rules import Secrecy, Viewpoint
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.quorum import Configuration
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import CommittedLook
from raftviz.ui.stage.logs.row_pieces import body_pieces
from raftviz.ui.stage.logs.tile_marks import TileMarks
from raftviz.ui.stage.logs.words import cards_text, commit_words
from raftviz.ui.stage.ring.token_faces import token_face
from tests.core.sim.whiteboards import board
from tests.ui.stage.logs.tables import pieces, table_at

WIDE = LogsRoom(1000, 600)
COPY = "copy S1 -> S2 S3 S4"
LED = f"elect S1 with S2 S3; request x=1 to S1; {COPY} S5"
REMOVING = f"{LED}; members S1 S2 S3 S4"
LEARNING = f"{REMOVING}; {COPY}; members S1 S2 S3 S4 S5"
RETURNED = f"{LEARNING}; {COPY} S5; {COPY} S5"
COMPACTED = f"{REMOVING}; {COPY}; compact S1; members S1 S2 S3"
OVERWRITTEN = f"{REMOVING}; elect S2 with S3 S5; request x=2 to S2; copy S2 -> S1"


@cache
def after(moves):
    return board(moves).moment


def first_row(moment):
    table = table_at(moment)
    row = body_pieces(table.rows[0].body, TileMarks(), grid_for(table, WIDE).shape)
    return [piece.look.text for piece in row if getattr(piece.look, "is_configuration", False)]


def sending(moves):
    """Return the last moment at which a request brings entries to S2, and this request."""
    end = after(f"{moves}; copy S1 -> S2")
    earlier = (attrs.evolve(end, count=count) for count in reversed(range(end.count)))
    return next(
        (moment, flight)
        for moment in earlier
        for flight in moment.state.flights.values()
        if flight.target == 2 and getattr(flight.message, "entries", ())
    )


@pytest.mark.parametrize(
    ("moves", "texts"),
    [
        (RETURNED, ["S1–S4", "S1–S4 (S5)", "S1–S5"]),
        (f"{LED}; members S1 S2 S3; {COPY}", ["joint S1–S5 & S1–S3", "S1–S3"]),
        (COMPACTED, ["S1–S3"]),
    ],
)
def test_the_tiles_of_a_card_name_their_changes(moves, texts):
    assert first_row(after(moves)) == texts


def test_the_committed_log_names_changes_that_all_servers_have_compacted():
    snapshots = "; ".join(f"compact S{server}" for server in range(1, 6))
    tiles = pieces(after(f"{RETURNED}; {COPY} S5; {snapshots}"), CommittedLook, WIDE)
    assert [tile.look.text for tile in tiles[-3:]] == ["S1–S4", "S1–S4 (S5)", "S1–S5"]


def test_a_struck_tile_names_its_change():
    tiles = pieces(after(OVERWRITTEN), TileLook, WIDE)
    assert [tile.look.text for tile in tiles if tile.look.is_struck] == ["S1–S4"]


def test_a_listener_hears_a_committed_change():
    assert "removes voter S5" in commit_words(table_at(after(RETURNED)), PickedCommit(2, 1))


def test_a_listener_hears_the_change():
    text = cards_text(table_at(after(RETURNED)))
    assert text.index("adds learner S5") < text.index("adds voter S5")


@pytest.mark.parametrize(("moves", "text"), [(LEARNING, "(+S5)"), (COMPACTED, "S1–S3")])
def test_a_token_names_the_change(moves, text):
    words = stage_words(*sending(moves), has_terms=True)
    assert token_face("stack", 1, words, 12).tiles[-1].text == text


def test_a_deciding_server_compares_a_request_with_its_own_log():
    moment, flight = sending(COMPACTED)
    secrecy = Secrecy().seen_from(Viewpoint(2, flight.id))
    (change,) = table_at(attrs.evolve(moment, secrecy=secrecy)).rows[0].body.changes
    assert change.labels[:2] == ("S1–S3", "−S4")


@pytest.mark.parametrize(
    ("before", "members", "label"),
    [
        (None, Configuration((1,)), "members"),
        (Configuration((1, 2)), Configuration((1, 3)), "+S3 −S2"),
        (Configuration((1,), learners=(2,)), Configuration((1,)), "learner −S2"),
        (
            Configuration((1,), learners=(2,), permanent=(2,)),
            Configuration((1,), learners=(2,), permanent=(2,), promoted=(2,)),
            "prepare S2",
        ),
    ],
)
def test_rare_changes_have_their_own_short_labels(before, members, label):
    assert change_between(before, members, 1, STANDARD_NAMING).labels[1] == label
