"""Cards have shelves for memory and disk, and show the values at which an author points."""

import attrs
import pytest

from raftviz.core.explain.events.subject import SentenceSubject
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.secrecy.sources import of_slide
from raftviz.teaching.lessons.model.need_words import needs_of_sentence
from raftviz.teaching.lessons.parsing.detail_settings import read_details
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.key import key_symbols
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import (
    HeadLook,
    NoteLook,
    ProgressLook,
    QueueLook,
    SavingLook,
    ShelfLook,
)
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.logs.shelves import queue_tokens
from raftviz.ui.stage.logs.words import row_words
from raftviz.ui.stage.model.cards.focus import focus_of
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.whiteboards import COMMITTED, board
from tests.teaching.lessons.sample_lessons import start_lesson

UNSAVED_VOTE = "variant-on vote_not_persisted; elect S1 with S2 S3"
UNSAVED_ENTRY = f"{COMMITTED}; request x=B to S1; copy S1 -> S2 but hold write"
UNSAVED_DELETION = (
    f"{COMMITTED}; request x=B to S1; request x=C to S1; elect S2 with S3 S4; "
    "request x=D to S2; copy S2 -> S1 but hold write"
)


def rows(moves, secrecy):
    session = board(moves)
    session.spoilers.of_story = lambda: secrecy
    return logs_table(stage_state(session.moment)).rows


def table_of(session, *details):
    secrecy = Secrecy(details=USUAL_DETAILS | {"memory", *details})
    moment = attrs.evolve(session.moment, secrecy=secrecy)
    return logs_table(stage_state(moment, session.violations))


def disk(moves, server=2):
    return table_of(board(moves)).rows[server - 1].disk


def looks(moves, kind, server=2, *, on_disk=False, height=900):
    """Return the looks of one kind in the memory or on the disk of a card."""
    table = table_of(board(moves))
    grid = grid_for(table, LogsRoom(900, height))
    card, shelf = grid.card(server - 1), grid.disk_shelf.moved(0, grid.places.tops[server - 1])
    return [
        piece.look
        for piece in logs_pieces(table, grid)
        if isinstance(piece.look, kind)
        and card.contains(*piece.box.at(0.5, 0.5))
        and shelf.contains(*piece.box.at(0.5, 0.5)) == on_disk
    ]


def texts(found):
    return [look.text for look in found]


def test_a_saved_vote_is_on_disk():
    assert disk("elect S1 with S2").values == ("term 1", "voted for S1")


def test_a_vote_that_a_bug_does_not_save_is_only_in_memory():
    shelf = disk(UNSAVED_VOTE)
    assert (shelf.values, shelf.unsaved) == (("term 0", "no vote"), ("term 1", "voted for S1"))


def test_a_bug_that_does_not_save_shows_no_write():
    assert looks(UNSAVED_VOTE, SavingLook, on_disk=True) == []


def test_the_tiles_on_a_disk_are_neutral():
    assert [look.commit for look in looks(COMMITTED, TileLook, 1, on_disk=True)] == ["hidden"]


def test_an_entry_that_is_being_saved_is_an_outline_on_the_disk():
    found = looks(UNSAVED_ENTRY, TileLook | SavingLook, on_disk=True)
    assert [*map(type, found)] == [TileLook, SavingLook]


def test_an_entry_stays_on_the_disk_while_its_deletion_is_being_saved():
    assert texts(looks(UNSAVED_DELETION, TileLook, 1, on_disk=True)) == ["x=A", "x=B", "x=C"]


def test_each_entry_that_a_write_deletes_has_a_bar():
    assert len(looks(UNSAVED_DELETION, ProgressLook, 1, on_disk=True)) == 2


def test_a_saved_snapshot_replaces_the_tiles_on_the_disk():
    assert looks(f"{COMMITTED}; compact S1", TileLook, 1, on_disk=True) == []


def test_a_response_waits_for_the_write():
    assert texts(looks(UNSAVED_ENTRY, QueueLook)) == ["✓ #2 to S1"]


def slow_follower():
    """Return a session 100 ms after a write of 400 ms has begun on S3."""
    start = "whiteboard on\nelect S1 with S2 S3\nwhiteboard off\ndisk 400ms for S3"
    moves = "request x=A to S1\nuntil S3.last_log_index == 1 within 1s\nrun 100ms"
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster 3 no_op=off\n{start}\n{moves}"))
    session.go_to_end()
    return session


def test_a_write_fills_up_with_time():
    table = table_of(slow_follower())
    shares = [table.rows[2].disk.share(table.time_us + later) for later in (0, 200_000)]
    assert shares == [0.25, 0.75]


def test_equal_messages_have_a_count():
    first = disk(UNSAVED_ENTRY).queue[0]
    queue = first, first._replace(label="✗ no"), first
    assert [text for text, _ in queue_tokens(queue)] == ["✓ #2 to S1 ×2", "✗ no to S1"]


def test_a_crash_empties_the_memory():
    found = looks(f"{COMMITTED}; crash S2", TileLook | ShelfLook)
    assert [(look.title, look.values) for look in found] == [("memory", ("", ""))]


def test_a_crash_keeps_the_disk_and_ends_its_write():
    found = looks(f"{UNSAVED_ENTRY}; crash S2", TileLook | SavingLook, on_disk=True)
    assert texts(found) == ["x=A"]


def test_a_restart_copies_the_disk_into_memory():
    assert disk(f"{UNSAVED_VOTE}; crash S2; restart S2").in_memory == ("term 0", "no vote")


def test_a_harm_keeps_its_sentence():
    moves = f"{UNSAVED_VOTE}; crash S2; restart S2; elect S4 with S2 S5"
    assert [look.note.harm_lines for look in looks(moves, NoteLook, 4)] == [1]


def test_a_low_card_has_its_queue_on_the_disk():
    assert texts(looks(UNSAVED_ENTRY, QueueLook, on_disk=True, height=540)) == ["✓ #2 to S1"]


def test_a_card_without_room_has_only_stripes():
    found = looks(UNSAVED_VOTE, HeadLook | ShelfLook, height=400)
    assert [look.is_unsaved for look in found] == [True]


def test_a_screen_reader_gets_both_shelves_and_the_queue():
    table = table_of(board(UNSAVED_ENTRY))
    row = table.rows[1]
    assert all(it in row_words(table, row) for it in (*row.disk.words, "✓ #2 to S1"))


def test_the_commit_index_is_in_memory_only_if_the_step_shows_it():
    session = board(COMMITTED)
    assert table_of(session).rows[0].facts == ()
    assert table_of(session, "commit_index").rows[0].facts == ("commitIndex 1",)


def test_a_question_can_hide_the_shelves_and_the_stripes():
    change = read_details({"show": ("memory", 0), "hide": ("shelves", 0)}, None)
    secrecy = of_slide(USUAL_DETAILS, change)
    free, asked = (rows(UNSAVED_ENTRY, it)[1] for it in (secrecy, secrecy.with_open_question))
    assert (bool(free.disk), asked.disk) == (True, None)
    assert not secrecy.with_open_question.shows_saving


def test_a_card_writes_a_named_commit_index_unless_a_question_hides_it():
    secrecy = Secrecy(needs=needs_of_sentence("commitIndex"))
    leader = rows(COMMITTED, secrecy)[0]
    assert leader.facts == (f"commitIndex {leader.body.known}",)
    assert not rows(COMMITTED, secrecy.with_open_question)[0].facts


@pytest.mark.parametrize(
    ("words", "is_shown"), [("[this](text:remembers)", True), ("Which server remembers C1?", False)]
)
def test_a_question_keeps_the_sessions_only_for_a_pointer(words, is_shown):
    secrecy = Secrecy(details=USUAL_DETAILS | {"sessions"}, needs=needs_of_sentence(words))
    assert bool(rows(COMMITTED, secrecy.with_open_question)[0].sessions) == is_shown


def test_an_old_backup_loses_what_was_on_disk():
    moves = "backup S2; elect S1 with S2; crash S2; restore-backup S2; restart S2"
    assert disk(moves).values == ("term 0", "no vote")


def test_the_shelves_stay_while_the_way_to_their_question_plays():
    run = start_lesson(
        "# Look\n\nLook at the disks.\n\n```{watch}\nshow: disks, memory\nhide: shelves\n```\n\n"
        "```{play} Watch.\nrequest x=1 to S1\nrun 50ms\n```\n\n"
        "```{predict} Is it saved?\n- [x] Yes\n- [ ] No\n```\n"
    )
    run.reveals.replay_from(run.play_action())
    assert run.view.secrecy.shows("memory")
    run.session.go_to_end()
    assert not run.view.secrecy.shows("memory")


def test_the_key_says_that_a_question_hides_the_disks():
    change = read_details({"show": ("memory", 0), "hide": ("shelves", 0)}, None)
    secrecy = of_slide(USUAL_DETAILS, change).with_open_question
    table = logs_table(stage_state(attrs.evolve(board(UNSAVED_ENTRY).moment, secrecy=secrecy)))
    groups = key_symbols(table, of_cards=False)
    assert "disks are hidden" in [words[-1] for group in groups for _, words in group]


def test_an_entry_that_a_crash_took_is_struck_after_a_restart_at_the_same_instant():
    script = "raft 1\ncluster 3 no_op=off disk=40ms\ntimeout S1\nrun 300ms\nrequest x=1 to S1\n"
    script += "until S1.last_log_index == 1 within 1s\ncrash S1\nrestart S1"
    session = Session.of_scenario(parse_scenario(script))
    session.go_to_end()
    focus = focus_of(stage_state(session.moment), SentenceSubject(number=session.count - 1))
    assert [entry.index for entry in focus.deleted_by(1)] == [1]
