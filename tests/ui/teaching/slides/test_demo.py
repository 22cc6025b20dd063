"""A lecturer prepares a demo with the buttons below the caption, and edits its slides."""

import pytest
from shiboken6 import isValid

from raftviz.core.session.settling_goal import NO_LEADER, SETTLED
from raftviz.core.session.undo import LONGEST_NOTE
from raftviz.core.sim.actions.types import Crash
from raftviz.files.session_file import SessionFile
from raftviz.system.generators import result_of
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.teaching.slides.editor.chapter_dialog import ChapterStrip
from tests.ui.teaching.slides.class_window import one_screen, person, press

__all__ = ["one_screen", "person"]  # fixtures

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("one_screen")]


@pytest.fixture
def demo(person):
    person.home("teach")["new-demo"].click()
    return person


def click(person, name):
    person.window.preparation_bar.buttons[name].click()


def settle(person):
    """Click the button, wait, and return what the window says on arrival."""
    said, signal = [], person.window.controller.stood_still
    connection = signal.connect(said.append)
    click(person, "settle")
    person.wait(3, frames=15)
    signal.disconnect(connection)
    return said


@pytest.fixture
def strip(demo):
    press(demo, "request")
    settle(demo)
    click(demo, "edit-chapters")
    (shown,) = (it for it in demo.window.findChildren(ChapterStrip) if it.isVisible())
    yield shown
    if isValid(shown):
        shown.reject()


def test_one_click_plays_until_a_new_leader_has_settled(demo):
    press(demo, "crash-leader")
    assert (settle(demo), demo.session.playback.playing) == ([SETTLED], False)
    assert demo.leader().server.commit_index == 2


def test_a_cluster_without_a_majority_pauses_and_says_so(demo):
    for server in (1, 2, 3):
        demo.window.controller.actions.dispatch(Crash(server))
    assert (settle(demo), demo.session.playback.playing) == ([NO_LEADER], False)


def test_after_a_pause_play_has_no_goal(demo):
    press(demo, "crash-leader")
    click(demo, "settle")
    press(demo, "play", "play")
    assert demo.session.playback.goal is None


def test_an_empty_chapter_gets_no_successor(demo):
    click(demo, "new-chapter")
    assert len(demo.session.bookmarks) == 1


@pytest.mark.long
def test_the_buttons_are_hidden_during_the_talk(demo):
    press(demo, "present")
    assert demo.window.preparation_bar.isHidden()


@pytest.mark.long
def test_present_includes_a_caption_that_is_still_being_typed(demo, strip):
    strip.row.card_at(1).sentence.setPlainText("Ann wants a seat.")
    strip.buttons["present"].click()
    assert demo.window.class_plans.show.shown.stops[1].sentence == "Ann wants a seat."


@pytest.mark.long
def test_save_writes_a_caption_that_is_still_being_typed(demo, strip, tmp_path):
    filed, path = demo.window.context.get(DocumentController).filed, tmp_path / "demo.raft"
    result_of(filed.writing())
    filed.save(path)
    strip.row.card_at(1).sentence.setPlainText("Ann wants a seat.")
    strip.buttons["save"].click()
    assert "Ann wants a seat." in path.read_text(encoding="utf-8")


@pytest.mark.long
def test_only_a_generated_caption_is_replaced_by_typing(strip):
    strip.row.card_at(1).sentence.setPlainText("Ann wants a seat.")
    strip.row.typed.emit()
    assert [strip.row.card_at(at).sentence.is_proposal for at in (1, 2)] == [False, True]


@pytest.mark.long
def test_undo_puts_a_stop_back(strip):
    strip.row.select(1)
    strip.buttons["leave-out"].click()
    was_kept = strip.row.card.is_kept
    strip.buttons["undo"].click()
    assert (was_kept, strip.row.card.is_kept) == (False, True)


@pytest.mark.long
def test_closing_the_editor_without_a_change_stores_nothing(demo, strip):
    strip.reject()
    assert not demo.session.stop_marks


@pytest.mark.long
def test_a_saved_demo_opens_from_the_recent_files_with_its_buttons(demo, tmp_path):
    filed, path = SessionFile(demo.session), tmp_path / "demo.raft"
    result_of(filed.writing())
    filed.save(path)
    before = demo.session
    demo.window.preferences.add_recent(str(path))
    demo.home("teach")["recent"].click()
    assert demo.session is not before
    assert not demo.window.preparation_bar.isHidden()


@pytest.mark.long
@pytest.mark.parametrize("first", ["caption", "notes"])
def test_a_click_after_typing_reaches_the_next_caption(qtbot, strip, first):
    with qtbot.waitActive(strip):
        strip.activateWindow()
    fields = {"caption": strip.row.card_at(0).sentence, "notes": strip.note}
    fields[first].setFocus()
    qtbot.keyClicks(fields[first], "One")
    second = strip.row.card_at(1).sentence
    second.setFocus()
    assert (strip.row.current, strip.focusWidget()) == (1, second)


def test_a_long_note_and_a_title_with_quotation_marks_are_accepted(demo, strip):
    title, note = 'The "old" leader', "x" * 2_115
    strip.title.setText(title)
    strip.note.setPlainText(note)
    strip.note.finished.emit()
    assert [(mark.name, mark.note) for mark in demo.session.bookmarks] == [(title, note)]


def test_refused_texts_stay_in_their_fields_until_the_teacher_discards_them(strip):
    title, text = "x" * 61, "word " * (LONGEST_NOTE // 5 + 1)
    fields = strip.note, strip.row.card_at(1).sentence
    strip.title.insert(title)
    for field in fields:
        field.setPlainText(text)
    for name in ("leave-out", "done"):
        strip.buttons[name].click()
    strip.reject()
    assert [strip.title.text(), *(field.toPlainText() for field in fields)] == [title, text, text]
    assert strip.isVisible()
    assert "61" in strip.message.text()
    strip.findChild(ConfirmDialog).buttons[0].click()
    assert not isValid(strip) or strip.isHidden()
