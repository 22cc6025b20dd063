"""Nothing surprises a teacher who stands in front of a class."""

import textwrap
from pathlib import Path

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.core.properties.properties import BY_NAME
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.actions.types import Crash
from raftviz.teaching.lessons.library.catalog import classes_folder
from raftviz.teaching.slides.stop_choices import read_choices
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.shell.figure_view import FigureView
from raftviz.ui.shell.presenter.projected_bar import ProjectedBar
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.teaching.export import figure_painter
from raftviz.ui.teaching.lessons.polls.answer_rows import AnswerRow
from raftviz.ui.teaching.slides.slide_list import SlideList
from raftviz.ui.teaching.slides.talk_texts import progress_text
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.resting.spoken_check import spoken_faults
from tests.ui.teaching.slides.class_votes import decide, finish_search
from tests.ui.teaching.slides.class_window import (
    click_remote,
    next_stop,
    one_screen,
    person,
    press,
    projected,
    resize,
)
from tests.ui.teaching.slides.what_if_bar import (
    actions,
    click,
    offered,
    present,
    present_slide,
    present_ticket,
)
from tests.ui.user import Person

pytestmark = pytest.mark.long

__all__ = ["one_screen", "person"]


PLANS = sorted(
    path.name.partition(".")[0]
    for path in Path(__file__).parents[4].glob("lessons/classes/*.plan.md")
)

SLIDE_WIDTH = 1330

PIXELS_PER_LETTER = 13
"""The width of the stage that a letter of the smallest caption needs, with its share of the margins."""


class TestKeys:
    @pytest.fixture(autouse=True)
    def presenting(self, person: Person, one_screen: None) -> None:
        present(person, "figure-8", 0)
        assert person.window.isActiveWindow()

    def test_the_first_esc_says_how_to_end_and_the_second_one_ends(self, person: Person) -> None:
        person.press("Esc")
        assert "Press Esc again" in projected(person)
        person.press("Esc")
        assert not person.window.presenter.showing
        assert "Press Esc again" not in projected(person)

    def test_a_remote_that_sends_esc_and_f5_changes_nothing(self, person: Person) -> None:
        shown = person.window.context.arrangement.shown
        for key in ("Esc", "F5", "Esc", "Shift+F5", "Esc"):
            person.press(key)
            assert person.window.presenter.showing
            assert person.window.context.arrangement.shown == shown

    def test_the_prompt_is_in_front_of_a_slide_with_only_a_title(self, person: Person) -> None:
        window, label = person.window, person.window.presenter.prompt.label
        window.presenter.title_card.show_title("The end", "")
        person.press("Esc")
        QApplication.processEvents()
        assert window.childAt(label.geometry().center()) is label

    def test_a_much_later_esc_asks_again(self, person: Person) -> None:
        person.press("Esc")
        person.window.presenter.prompt.timer.timeout.emit()
        person.press("Esc")
        assert person.window.presenter.showing

    def test_a_held_esc_reaches_no_command(self, person: Person) -> None:
        kind, modifiers = QEvent.Type.ShortcutOverride, Qt.KeyboardModifier.NoModifier
        event = QKeyEvent(kind, Qt.Key.Key_Escape, modifiers, "", True)
        event.ignore()
        QApplication.sendEvent(person.window.canvas, event)
        assert event.isAccepted()

    @pytest.mark.parametrize("key", ["F1", "F2"])
    def test_no_page_replaces_a_slide(self, person: Person, key: str) -> None:
        person.press(key)
        assert person.window.stage.isVisible()


@pytest.mark.usefixtures("one_screen", "shipped")
class TestBeginning:
    def test_the_main_button_begins_with_the_first_slide(self, person: Person) -> None:
        show = present_slide(person, "Backup: A booking without a majority", 1)
        press(person, "present")
        person.window.findChild(SlideList).from_start.click()
        assert person.window.presenter.showing
        assert (
            progress_text(show) == f"Slide 1 of {show.planned_count} · {show.slide.minutes}:00 left"
        )

    def test_one_click_resumes_an_interrupted_talk(self, person: Person) -> None:
        show = present_slide(person, "Backup: A booking without a majority", 1)
        press(person, "present")
        button = person.window.findChild(SlideList).from_here
        assert "slide 26" in button.text()
        button.click()
        assert person.window.presenter.showing
        assert (show.number, show.player.stop) == (25, show.shown.stops[1])


@pytest.mark.usefixtures("one_screen", "shipped")
class TestPanels:
    @pytest.mark.parametrize("keys", ["1 Return", "Down Up Tab"])
    def test_a_stray_key_opens_none(self, person: Person, keys: str) -> None:
        present_slide(person, "The leader sends heartbeats")
        for key in keys.split():
            QTest.keySequence(QApplication.focusWidget(), key)
            assert person.open_panels() == set(), key
            assert QApplication.focusWidget().isVisible(), key

    def test_a_click_after_a_key_shows_the_actions_and_no_panel(self, person: Person) -> None:
        present_slide(person, "The leader sends heartbeats")
        person.press("1")
        person.click_server(2)
        assert actions(person)
        assert not person.open_panels()

    @pytest.mark.parametrize(("key", "panel"), [("Ctrl+6", "timeline"), ("Q", "why")])
    def test_the_key_of_a_panel_keeps_its_meaning(self, person: Person, key, panel) -> None:
        present_slide(person, "The leader sends heartbeats")
        person.press(key)
        assert panel in person.open_panels()


@pytest.mark.usefixtures("one_screen", "shipped")
class TestPoll:
    def test_it_stays_unmarked_while_the_run_plays_to_its_answer(self, person: Person) -> None:
        show = present(person, "figure-8", 0, 2)
        press(person, "present-next")
        QApplication.processEvents()
        assert person.session.playback.playing
        assert show.shown.stops[3].sentence in projected(person)
        rows = [row for row in person.window.findChildren(AnswerRow) if row.isVisible()]
        assert [row.is_right for row in rows] == [False] * 3

    def test_only_the_editor_announces_it(self, person: Person) -> None:
        present(person, "figure-8", 0)
        assert "Can it still be lost?" not in projected(person)
        press(person, "present")
        QApplication.processEvents()
        assert "Can it still be lost?" in projected(person)


@pytest.mark.usefixtures("one_screen", "shipped")
class TestSpotlightOnAFigure:
    def dimmed_servers(self, person: Person) -> list[int]:
        """Return the servers whose cards have a dark background."""
        image = person.window.stage.grab().toImage()
        boxes = person.window.findChild(FigureView).server_boxes
        places = {server: map(round, box.at(0.95, 0.5)) for server, box in boxes.items()}
        return [server for server, at in places.items() if image.pixelColor(*at).lightness() < 128]

    def test_it_dims_all_cards_except_the_selected_one(self, person: Person) -> None:
        present(person, "figure-8", 0)
        person.window.controller.select(PickedServer(2))
        person.press("Ctrl+L")
        assert self.dimmed_servers(person) == [1, 3, 4, 5]

    def test_it_stays_in_front_when_the_figure_is_drawn_again(self, person: Person) -> None:
        present(person, "figure-8", 0)
        person.press("Ctrl+L")
        person.window.controller.select(PickedServer(4))
        person.window.controller.refresh()
        assert self.dimmed_servers(person) == [1, 2, 3, 5]


@pytest.mark.usefixtures("one_screen")
def test_the_caption_has_its_usual_size_after_a_talk(person: Person) -> None:
    caption = person.window.caption_widget
    before = caption.headline_font().pointSizeF()
    present(person, "figure-8", 0)
    press(person, "present")
    assert caption.headline_font().pointSizeF() == pytest.approx(before, abs=0.01)


def has_playback_to_skip(person: Person) -> bool:
    """A move can have all its events in its first instant. Then PgDown plays the next move."""
    session = person.session
    scenes = range(len(session.texts)) if isinstance(session, ContinuationSession) else ()
    is_shown = any(session.is_in_scene(scene) and session.has_shown(scene) for scene in scenes)
    return session.is_time_moving and not is_shown


def test_with_two_screens_only_the_teacher_is_asked_to_end(person: Person) -> None:
    present(person, "figure-8", 0)
    presenter = person.window.presenter
    QTest.keySequence(presenter.console, "Esc")
    assert presenter.prompt.label.isVisible()
    assert presenter.prompt.label.window() is presenter.console
    QTest.keySequence(presenter.console, "Esc")
    assert not presenter.showing


@pytest.mark.usefixtures("one_screen")
def test_a_figure_with_its_key_stays_in_its_area(person: Person, monkeypatch) -> None:
    ends = []

    def note_ends(_, corner, pieces, __):
        ends.extend(corner.x() + piece.box.x + piece.box.w for piece in pieces)

    present(person, "figure-8", 0)
    monkeypatch.setattr(figure_painter, "_paint_at", note_ends)
    view = person.window.findChild(FigureView)
    view.grab()
    assert max(ends) <= view.width()


@pytest.mark.usefixtures("one_screen", "shipped")
class TestIncludedPlans:
    @pytest.mark.parametrize(
        "slide",
        ["Why servers must agree", "A second candidate", "Backup: A booking without a majority"],
    )
    def test_a_sentence_is_there_when_its_animation_begins(self, person: Person, slide) -> None:
        show = present_slide(person, slide)
        press(person, "present-next")
        assert person.session.playback.playing
        QApplication.processEvents()
        assert show.shown.stops[1].sentence in projected(person)

    @pytest.mark.usefixtures("discards_window")
    def test_the_cards_have_no_buttons_even_in_a_what_if(self, person: Person) -> None:
        def has_buttons() -> bool:
            fix_sizes(person)
            looks = [piece.look for piece in person.window.logs.pieces()]
            return any(getattr(look, "lines", ()) in (("Crash",), ("…",)) for look in looks)

        show = present_slide(person, "Backup: A booking without a majority", -1)
        resize(person, 1366, 768)
        assert not has_buttons()
        show.detours.begin()
        assert not has_buttons()

    def test_page_down_first_stops_a_playing_what_if(self, person: Person) -> None:
        show = present_slide(person, "The leader sends heartbeats")
        show.detours.perform(Crash(1))
        click(person, "clock")
        press(person, "present-next")
        assert show.detours.current
        assert not person.session.playback.playing

    def test_page_down_first_stops_a_playback_past_the_last_stop(self, person: Person) -> None:
        show = present_slide(person, "The leader sends heartbeats", -1)
        person.window.controller.play()
        press(person, "present-next")
        assert (show.number, person.session.playback.playing) == (1, False)

    @pytest.mark.parametrize("size", [(1024, 768), (1920, 1080)])
    def test_the_buttons_grow_with_the_title(self, person: Person, size) -> None:
        present_slide(person, "Backup: A booking without a majority")
        resize(person, *size)
        click(person, "what-if")
        QApplication.processEvents()
        bar, text = person.window.findChild(ProjectedBar), person.window.headline.font()
        for button in (bar.buttons["what-if"], *offered(bar)):
            assert button.font().pointSizeF() == pytest.approx(0.8 * text.pointSizeF(), abs=0.5)

    @pytest.mark.usefixtures("discards_window")
    def test_a_ticket_leaves_the_crown_of_its_sender_visible(
        self, person: Person, tmp_path
    ) -> None:
        present_ticket(person, tmp_path)
        resize(person, 1366, 768)
        fix_sizes(person)
        picture = person.window.canvas.picture
        leader, (ticket,) = picture.server(1), picture.tokens
        assert ticket.face.words
        assert not ticket.box.contains(leader.x, leader.y + leader.face.crown_y)

    def test_the_summary_ends_with_all_its_rules(self, person: Person) -> None:
        stops = present(person, "raft-in-ten-minutes", 4, -1).shown.stops
        assert [stop.sentence in projected(person) for stop in stops] == [True] * 3

    @pytest.mark.usefixtures("discards_window")
    def test_a_what_if_tells_a_harm_without_the_name_of_its_property(self, person: Person) -> None:
        present_slide(person, "Why servers must agree", -1).detours.begin()
        assert person.window.controller.caption.headline.is_violation
        assert "violated" not in projected(person)
        assert faults(person) == []

    @pytest.mark.usefixtures("discards_window")
    def test_a_what_if_tells_a_new_harm_once(self, person: Person) -> None:
        present_slide(person, "A stale read", 2).detours.begin()
        controller = person.window.controller
        for action in "variant-on read_unconfirmed", "request get to S1 from C1":
            controller.actions.dispatch(act_from_text(action, 3))
        controller.travel(person.session.go_to_end)
        assert projected(person).count(controller.caption.headline.sentence) == 1
        assert controller.caption.headline.is_violation
        assert not person.status

    def test_no_empty_age_narrows_the_sentence_of_a_teacher(self, person: Person) -> None:
        present_slide(person, "A stale read", -1)
        assert person.window.caption_widget.age.isHidden()

    def test_a_text_that_is_too_long_loses_whole_sentences(self, person: Person) -> None:
        present_slide(person, "The leader sends heartbeats").detours.begin()
        person.window.controller.show_given_caption("S1 copies an entry to S2. " * 40)
        text = person.window.caption_widget.headline.text()
        assert 0 < text.count("S1") == text.count("S2.") < 40

    @pytest.mark.parametrize("plan", PLANS)
    @pytest.mark.usefixtures("discards_window")
    def test_each_page_down_shows_another_text_that_suits_a_hall(
        self, person: Person, plan
    ) -> None:
        person.window.class_plans.open(str(classes_folder() / f"{plan}.plan.md"))
        show, before = person.window.class_plans.show, None
        click_remote(person, "F5")
        resize(person, 1366, 768)
        faults_by_stop = {}
        for _ in range(300):
            text = projected(person), show.player.stop and show.player.stop.sentence, show.picture
            assert text != before
            if show.is_at_end and show.number + 1 < len(show.slides):
                show.next_slide()
                finish_search(show)
                continue
            if show.is_at_end:
                break
            if (
                show.player.stop
                and (place := (show.number, show.shown.stops.index(show.player.stop)))
                not in faults_by_stop
            ):
                faults_by_stop[place] = faults(person)
            before = projected(person), *text[1:]  # The size of the stage can change the caption.
            click_remote(person, "PgDown")
            finish_search(show)
            if has_playback_to_skip(person):
                click_remote(person, "PgDown")
        assert show.is_at_end
        slides = [show.cache.get(slide.content) for slide in show.slides]
        assert faults_by_stop == {
            (number, index): []
            for number, slide in enumerate(slides)
            if slide
            for index in range(len(slide.stops))
        }

    @pytest.mark.parametrize(
        ("slide", "poll"), [("Backup: A follower comes back", 0), ("Who can become the leader?", 0)]
    )
    @pytest.mark.usefixtures("discards_window")
    def test_each_move_after_a_wrong_vote_suits_a_hall(
        self, person: Person, slide: str, poll: int
    ) -> None:
        show = present_slide(person, slide, poll)
        resize(person, 1366, 768)
        decide(person, right=30, wrong=80)
        next_stop(person)
        click(person, "wrong-answer")
        finish_search(show)
        show.wrong_answer.player.show_stop(0)
        while show.wrong_answer.player.endings is None:
            assert person.window.caption_widget.isVisible()
            assert faults(person) == []
            press(person, "present-next")


def fix_sizes(person: Person) -> None:
    """Give the stage its usual size at 1366×768 pixels, which the texts around it would vary.

    The size stays fixed, so the test needs the fixture ``discards_window``.
    """
    QApplication.processEvents()
    window, stage = person.window, person.window.stage
    text = window.lessons.audience.slide_text
    font = stage.logs.font()
    font.setPixelSize(13)
    stage.logs.setFont(font)
    width = 880 if text.has_column else SLIDE_WIDTH
    stage.setFixedSize(width, 515 if window.caption_widget.isVisible() else 625)
    QApplication.processEvents()


def faults(person: Person) -> list[str]:
    """Return the texts that are cut, name a property or speak a hidden detail, and a caption of more than three lines."""
    fix_sizes(person)
    window, stage, typeface = person.window, person.window.stage, FixedTypeface()
    drawings = [shape.draw(LIGHT, typeface) for shape, _, _ in shapes.whole(stage.canvas.picture)]
    if stage.logs.x() < stage.width():
        pieces = logs_pieces(stage.logs.table, stage.logs.grid)
        drawings += [draw_look(piece.look, piece.box, LIGHT, typeface) for piece in pieces]
    texts = [part.text for drawing in drawings for part in drawing if isinstance(part, Label)]
    # The screen reader gets the caption before it is fitted to the font.
    whole = window.caption_widget.accessibleDescription() * window.caption_widget.isVisible()
    # An ellipsis alone is no shortened text. It stands for the older values of a state machine.
    found = [text for text in (*texts, whole) if "…" in text and text != "…"]
    words = " ".join((*texts, whole, projected(person)))
    # An author may teach the name of a property. Generated text must do without it.
    show = window.class_plans.show
    for sentence in read_choices(show.slide.stops).sentences.values():
        words = words.replace(sentence, "") if sentence else words
    found += [kind.title for kind in BY_NAME.values() if kind.title in words]
    found += spoken_faults(stage)
    # The teacher's text must fit. A generated text can lose each sentence but its first.
    needed = whole if window.controller.given_caption_text else whole.partition(". ")[0]
    lines = textwrap.wrap(needed, SLIDE_WIDTH // PIXELS_PER_LETTER)
    return found + ["more than three lines"] * (len(lines) > 3)
