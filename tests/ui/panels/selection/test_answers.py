"""Asking about given logs in the window."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from shiboken6 import isValid

from raftviz.core.session.selection import PickedEntry
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.secrecy.rules import Phase, Secrecy
from raftviz.ui.panels.selection import answers
from raftviz.ui.panels.selection.commands import HIDDEN_ANSWERS
from tests.core.sim.whiteboards import WRITTEN, board, logs
from tests.ui.stage.logs.whiteboard_clicks import click
from tests.ui.user import open_window, quiet_session

pytestmark = pytest.mark.slow


@pytest.fixture
def person(qtbot):
    with open_window(qtbot, board()) as opened:
        paste(opened, "1,2 | 1 | 1,3")
        qtbot.waitUntil(lambda: panel(opened).found is not None)
        yield opened


def panel(person):
    return person.window.panels["inspector"].view.answers


def paste(person, text):
    QGuiApplication.clipboard().setText(text)
    person.window.command_actions["paste-session"].trigger()


def notes(person):
    return [row.note and row.note.lines[0] for row in person.window.logs.table.rows]


def test_each_row_of_pasted_logs_says_whether_it_can_win(person):
    assert notes(person) == ["can win with S2", "can't win", "can win with S1 S2"]


def test_the_answers_follow_a_move(person, qtbot):
    click(person, "S2 crashes")
    qtbot.waitUntil(lambda: panel(person).found is not None)
    assert notes(person) == ["can't win", "can't win even if it restarts", "can win with S1"]


def test_a_search_that_needs_several_slices_shows_its_answers_later(person, qtbot, monkeypatch):
    """In the other tests, the window's clock stands still, so that each search ends at once."""
    monkeypatch.setattr(panel(person)._solver, "_slice_s", 0)
    paste(person, "1 | 2")
    assert panel(person).found is None
    qtbot.waitUntil(lambda: verdicts(person)[:1] == ["No"])


def test_a_text_that_suggests_more_servers_gets_no_verdict(person):
    paste(person, "S1: 1 2 (leader)\nmatchIndex: [1, 0]")
    assert (verdicts(person), notes(person)) == (["Unknown"] * 3, [None])


def test_the_text_stays_as_it_is_typed(person):
    paste(person, "1 1|1|")
    assert panel(person).editor.text.toPlainText() == "1 1|1|"


def test_the_answers_state_a_renaming(person, qtbot):
    paste(person, "Server,Term,1,2,3,Commit\nS0,3,1,2,2,1\nS1,3,1,3,,1")
    qtbot.waitUntil(lambda: panel(person).found is not None)
    assert "“S0”" in panel(person).reasons.text()


def test_the_marks_can_be_taken_off_the_rows(person):
    panel(person).marking.click()
    assert notes(person) == [None] * 3


def test_a_cannot_shows_who_refuses(person):
    panel(person).follow_link("server:2")
    assert notes(person) == ["✗ would vote no", "can't win", "✗ would vote no"]


@pytest.mark.long
@pytest.mark.parametrize(("link", "end"), [("lose:1", "13 1 13"), ("origin:0", "12 1 13")])
def test_show_me_plays_to_its_end_and_leads_back(person, link, end):
    asked = person.session.cursor
    panel(person).follow_link(link)
    person.wait(60, frames=240)
    assert (logs(person.session), person.session.playback.playing) == (end, False)
    panel(person).back.click()
    assert person.session.cursor == asked


def test_a_click_on_a_tile_takes_its_term(person):
    panel(person).editor.editing.click()
    click(person, "Type the term of S2's entry 2, or leave it blank to remove the entry")
    QTest.keyClicks(person.window.focusWidget(), "3")
    QTest.keyClick(person.window.focusWidget(), Qt.Key.Key_Return)
    assert logs(person.session) == "12 13 13"


def test_edits_by_button_are_in_the_text(person):
    panel(person).editor.editing.click()
    click(person, "Add a server", "Remove S1", "Switch S2 between leader and follower")
    assert panel(person).editor.text.toPlainText() == "S1: 1\nS2: 1 3 (leader)\nS3: -"


def test_undo_leads_back_to_the_whiteboard_before_an_edit(person, qtbot):
    before = person.session
    paste(person, "1 | 1 | 1")
    person.window.controller.edits.undo()
    qtbot.waitUntil(lambda: person.session is before)


def test_a_mistake_keeps_the_whiteboard_and_hides_its_answers(person):
    paste(person, "112 | 1")
    assert (logs(person.session), notes(person)) == ("12 1 13", [None] * 3)
    assert "column 1" in panel(person).reasons.text()


def test_why_not_shows_two_majorities(person):
    panel(person).follow_link("server:2")
    argument = person.window.controller.caption.subject.argument
    assert [group.servers for group in argument.groups] == [{1, 3}, {1, 2}]


def verdicts(person):
    return [value.text() for _, value in panel(person).verdicts.rows if value.isVisible()]


def test_the_verdicts_stand_above_their_reasons(person):
    assert verdicts(person) == ["Yes", "S1 and S3", "Entry 2 from term 2\nEntry 2 from term 3"]
    assert panel(person).verdicts.y() < panel(person).reasons.y()


def test_a_crashed_server_can_win_once_it_restarts(person, qtbot):
    click(person, "S3 crashes")
    qtbot.waitUntil(lambda: panel(person).found is not None)
    assert verdicts(person)[1] == "S1\nS3, once it restarts"


def test_the_entries_of_impossible_logs_are_called_unknown_once(person, qtbot):
    paste(person, "1,3 | 2,3 | 1")
    qtbot.waitUntil(lambda: panel(person).found is not None)
    assert panel(person).reasons.text().count("unknown") == 1


def test_a_whiteboard_shows_its_position_without_marks_in_the_rows(shared_window):
    person = shared_window.open(board(WRITTEN))
    assert panel(person).editor.text.toPlainText().startswith("S1: 1")
    assert len(verdicts(person)) == 3
    assert "can win" not in str(notes(person))


@pytest.mark.long
@pytest.mark.parametrize(
    ("index", "holders", "word"), [(1, "S1, S2 and S3", "no"), (2, "S1", "yes")]
)
def test_an_entry_says_who_has_it_and_whether_it_can_be_lost(person, index, holders, word):
    person.window.controller.select(PickedEntry(1, index, index))
    assert (person.value_of("stored on").text(), verdicts(person)) == (holders, [word])
    assert panel(person).loss.isVisible() == (word == "yes")


@pytest.mark.long
def test_show_me_loses_the_selected_entry_and_offers_the_way_back(person):
    person.window.controller.select(PickedEntry(1, 2, 2))
    panel(person).loss.click()
    person.wait(60, frames=240)
    assert logs(person.session) == "13 1 13"
    panel(person).back.click()
    assert logs(person.session) == "12 1 13"


def test_show_me_adds_no_branch_to_the_run(person):
    home = person.session
    panel(person).follow_link("lose:1")
    assert home.branch_names() == {"main"}


def test_show_me_tells_each_move(person):
    panel(person).follow_link("elect:3")
    assert person.window.controller.given_caption_text == "These moves show how S3 can win."
    panel(person).player.show(at_end=True)
    assert person.window.controller.given_caption_text.startswith("S3 wins")


def test_an_example_can_become_a_branch_of_the_run(person):
    home = person.session
    panel(person).follow_link("lose:1")
    panel(person).player.show(at_end=True)
    panel(person).keep.click()
    assert (home.branch.name, logs(home)) == ("lose entry 2 from term 2", "13 1 13")


@pytest.mark.long
@pytest.mark.parametrize("link", ["commit:1", "origin:0"])
def test_the_user_can_continue_an_example_with_other_moves(person, link):
    panel(person).follow_link(link)
    panel(person).keep.click()
    click(person, "S2 crashes")
    assert not person.session.moment.state.hosts[2].is_up


@pytest.mark.long
@pytest.mark.parametrize("is_continued", [False, True])
def test_esc_leads_from_the_origin_back_to_the_position(person, is_continued):
    home = person.session
    panel(person).follow_link("origin:0")
    if is_continued:
        panel(person).keep.click()
    person.press("Esc")
    assert person.session is home


def test_an_example_leads_back_to_the_answers_with_the_clock(shared_window, qtbot):
    person = shared_window.open(quiet_session())
    person.inspector.ask.click()
    qtbot.waitUntil(lambda: panel(person).found is not None)
    panel(person).follow_link("elect:2")
    panel(person).player.show(at_end=True)
    panel(person).back.click()
    qtbot.waitUntil(lambda: verdicts(person)[:1] == ["Yes"])


@pytest.mark.long
def test_the_way_back_does_not_lead_to_a_deleted_branch(person):
    person.session.open_branch("asked")
    panel(person).follow_link("lose:1")
    person.window.controller.edits.undo()
    panel(person).back.click()
    assert not person.session.branch.hidden


def test_in_a_lesson_the_answers_wait_until_the_student_asks(person):
    panel(person).marking.setChecked(False)
    person.session.spoilers.of_story = Secrecy
    person.window.controller.refresh()
    assert not panel(person).isVisible()
    person.window.command_actions["analyze"].trigger()
    assert panel(person).isVisible()


def test_asking_during_a_question_says_why_no_answer_appears(person):
    person.session.spoilers.of_story = lambda: Secrecy(phase=Phase.PENDING)
    person.window.command_actions["analyze"].trigger()
    assert person.status == HIDDEN_ANSWERS


def test_a_question_hides_whether_an_entry_can_be_lost(person):
    person.session.spoilers.of_story = lambda: Secrecy(phase=Phase.PENDING)
    person.window.controller.select(PickedEntry(1, 2, 2))
    assert person.value_of("stored on").isVisible()
    assert not panel(person).isVisible()


def test_the_solver_does_not_run_during_playback(shared_window, monkeypatch):
    person, asked = shared_window.open(quiet_session()), []
    solve = answers.possible_answers_at
    monkeypatch.setattr(
        answers, "possible_answers_at", lambda moment: asked.append(moment) or solve(moment)
    )
    person.window.controller.play()
    person.window.controller.select(PickedEntry(1, 1, 1))
    person.wait(1, frames=20)
    assert (verdicts(person), asked) == (["no"], [])
    person.window.controller.pause()
    person.window.controller.refresh()
    assert len(asked) == 1


def test_the_cluster_gives_its_answers_with_the_clock_on_request(shared_window, qtbot):
    person = shared_window.open(quiet_session())
    person.inspector.ask.click()
    qtbot.waitUntil(lambda: panel(person).found is not None)
    assert verdicts(person)[::2] == ["Yes", "Nothing"]


def test_the_cluster_returns_with_the_clock(person):
    person.window.command_actions["whiteboard"].trigger()
    assert not panel(person).isVisible()
    assert person.value_of("leader").isVisible()


def test_an_entry_of_impossible_logs_says_so(person):
    paste(person, "1 | 2")
    person.window.controller.select(PickedEntry(2, 1, 2))
    assert panel(person).reasons.text().startswith("These logs aren't possible, but")


def test_a_verdict_with_several_lines_is_not_cut_off(person, qtbot):
    person.window.controller.select(PickedEntry(1, 1, 1))
    paste(person, "1 | 1 | 1")
    qtbot.waitUntil(lambda: verdicts(person)[2:] == ["Nothing"])
    QGuiApplication.processEvents()
    paste(person, "1 1 2 | 1 3 | 1")
    _, value = panel(person).verdicts.rows[2]
    qtbot.waitUntil(lambda: value.height() >= 3 * value.fontMetrics().height())


def test_other_logs_are_answered_with_the_changed_rule(person, qtbot):
    person.window.controller.actions.dispatch(
        acts.EnableVariant("up_to_date: lastLogIndex >= myLastIndex")
    )
    paste(person, "1,1,1 | 1,2 | 3")
    person.answer("discard")
    qtbot.waitUntil(lambda: panel(person).found is not None)
    assert [note.split(" with ")[0] for note in notes(person)] == [
        "can win",
        "can win",
        "can't win",
    ]


def test_another_run_begins_without_marks(person):
    person.window.controller.open(board(WRITTEN))
    assert not panel(person).marking.isChecked()


def test_servers_with_the_same_votes_share_a_sentence_and_keep_their_links(person):
    paste(person, "1 (leader) | 1 | 1")
    page = panel(person).reasons.text()
    assert (page.count("3 votes"), page.count('"elect:')) == (1, 3)


def test_no_mark_covers_a_deleted_entry(person):
    moves = "elect S1 with S2 S3; request x=1 to S1; elect S2 with S3 S4; request x=2 to S2"
    person.window.controller.open(board(f"{moves}; copy S2 -> S1 S3"))
    person.window.command_actions["answers"].trigger()
    pieces = person.window.logs.pieces()
    (struck,) = (piece.box for piece in pieces if getattr(piece.look, "is_struck", False))
    marks = [piece.box for piece in pieces if getattr(piece.look, "lines", ()) == ("safe",)]
    assert marks
    assert not any(map(struck.touches, marks))


def test_a_text_with_a_mistake_outlasts_a_move(person):
    editor = panel(person).editor
    editor.text.setPlainText("S1: 1 2 two")
    editor.read()
    click(person, "S2 crashes")
    assert editor.text.toPlainText() == "S1: 1 2 two"


def test_a_refused_term_stays_on_its_tile_until_the_position_changes(person):
    panel(person).editor.editing.click()
    click(person, "Type the term of S2's entry 2, or leave it blank to remove the entry")
    field = person.window.focusWidget()
    QTest.keyClicks(field, "3x")
    field.clearFocus()
    person.window.grab()
    assert (field.isVisible(), field.text()) == (True, "3x")
    click(person, "Add a server")
    person.window.grab()
    assert not isValid(field) or field.isHidden()
