"""The palette finds texts, opens them at the right place, and gives away no answers."""

import sqlite3
from unittest.mock import patch

import pytest
from PySide6.QtCore import Qt, QUrl
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton

from raftviz.core.analysis.clusters import position_at
from raftviz.core.reference.questions import SUMMARY_GUIDE, raft_questions
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lookup.articles import Article
from raftviz.ui.help.guide_reader import ANSWERS_WAIT
from raftviz.ui.help.guides_panel import GuidesView
from raftviz.ui.home.controller import HomeController
from raftviz.ui.shell.command_search import find_commands
from raftviz.ui.shell.command_table import COMMANDS
from raftviz.ui.shell.palette import contents, dialog
from raftviz.ui.shell.palette.dialog import CommandPalette
from raftviz.ui.shell.palette.ranking import NEAREST_QUESTIONS
from tests.teaching.lessons.sample_lessons import complete_steps
from tests.ui.shell.palette_rows import rows
from tests.ui.teaching.homework.later_assignment import receive
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow

LESSON = "a-leader-falls"


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings()), new_panel="rules")


def start_search(person: Person, typed: str) -> CommandPalette:
    person.window.context.actions["palette"].trigger()
    opened = person.window.findChildren(CommandPalette)[-1]
    opened.line.insert(typed)
    return opened


def search(person: Person, typed: str) -> CommandPalette:
    opened = start_search(person, "")
    opened.restore(typed, None)
    return opened


def choose(person: Person, typed: str, kind: str) -> Article:
    opened = search(person, typed)
    article = next(article for article in opened.results if article.kind == kind)
    opened.rows.setCurrentItem(rows(opened)[opened.results.index(article)])
    QTest.keyClick(opened.line, Qt.Key.Key_Return)
    return article


def finds_summary(person: Person) -> bool:
    opened = search(person, "a candidate wins with a majority of all servers, running or not")
    opened.close()
    return any(found.target == LESSON and found.text != found.title for found in opened.results)


def watch(person: Person, typed: str) -> None:
    opened = search(person, typed)
    opened.watch_button.click()


@pytest.mark.long
def test_a_long_question_about_placement_lists_sites(person: Person) -> None:
    typed = (
        "Where should the leader be? And if Dublin goes down while it has the leader, "
        "how long do writes stall with an election timeout of 500 ms?"
    )
    assert "sites" in [found.target for found in search(person, typed).results]


@pytest.mark.long
def test_an_answer_about_placement_opens_sites(person: Person) -> None:
    watch(person, "Are two data centers enough?")
    assert "sites" in person.open_panels()


@pytest.mark.parametrize("steps", [0, 1])
def test_a_hunt_is_found_only_after_the_student_has_begun_it(person: Person, steps: int) -> None:
    complete_steps(person.window.lessons.progress.store, "a-wrong-balance", steps)
    found = {article.target for article in search(person, "The wrong balance").results}
    assert ("a-wrong-balance" in found) is bool(steps)


def test_home_has_a_button_that_searches(person: Person) -> None:
    home = person.window.context.get(HomeController)
    home.show()
    home.page.findChild(QAbstractButton, "palette").click()
    assert person.window.findChild(CommandPalette).isVisible()
    assert home.is_shown


@pytest.mark.long
@pytest.mark.parametrize(
    ("kind", "typed"),
    [
        ("Glossary", "split vote"),
        ("Question", "persist in background"),
        ("Rule", "votedFor"),
        ("Bug", "no_sessions"),
        ("Scenario", "figure 8"),
        ("Lesson", "repairing inconsistent logs"),
    ],
)
def test_a_result_leaves_home(person: Person, kind: str, typed: str) -> None:
    home = person.window.context.get(HomeController)
    home.show()
    choose(person, typed, kind)
    assert not home.is_shown


@pytest.mark.long
def test_enter_waits_for_the_texts(person: Person) -> None:
    opened = start_search(person, "byzantine")
    QTest.keyClick(opened.line, Qt.Key.Key_Return)
    assert not opened.isVisible()


@pytest.mark.long
def test_a_guide_opens_at_the_section(person: Person) -> None:
    article = choose(person, "answering a complaint", "Guide")
    page = person.window.findChild(GuidesView).page
    assert page.textCursor().block().text() == article.title


@pytest.mark.long
def test_sections_with_the_same_heading_name_their_guides(person: Person) -> None:
    guides = [row.text(1) for row in rows(search(person, "limits")) if row.text(0) == "Limits"]
    assert len({*guides}) == len(guides) > 1


@pytest.mark.long
def test_watch_opens_the_lesson_about_a_word(person: Person) -> None:
    watch(person, "split vote")
    assert person.window.lessons.run.lesson.name == "split-votes"


@pytest.mark.long
def test_the_button_says_if_it_starts_a_lesson(person: Person) -> None:
    assert search(person, "split vote").watch_button.text() == dialog.START_LESSON


@pytest.mark.long
def test_watch_plays_a_scenario_from_its_first_bookmark(person: Person) -> None:
    watch(person, "leader-crashes")
    assert person.session.time_us == person.session.bookmarks[0].time_us
    assert person.session.playback.playing


@pytest.mark.long
def test_watch_plays_the_story_of_a_bug(person: Person) -> None:
    watch(person, "no_log_check")
    assert person.session.playback.playing
    person.press("End")
    assert "no_log_check" in person.session.moment.named_variants
    assert person.session.violations


@pytest.mark.long
@pytest.mark.parametrize("logs", ["S1: 1 1 2\nS2: 1 1\nS3: 1", "[[1,1,2],[1,1],[1]]"])
def test_pasted_logs_open_on_the_whiteboard(person: Person, logs: str) -> None:
    QTest.keyClick(search(person, logs).line, Qt.Key.Key_Return)
    assert person.session.is_on_whiteboard
    assert position_at(person.session.moment)[0].logs == {1: (1, 1, 2), 2: (1, 1), 3: (1,)}


@pytest.mark.long
def test_a_question_finds_no_command_with_one_of_its_words(person: Person) -> None:
    results = search(person, "persist in background").results
    assert "persist-first" in raft_questions()[results[0].title].rules
    assert "Command" not in [found.kind for found in results]


@pytest.mark.long
def test_commands_whose_name_was_not_typed_follow_the_answers(person: Person) -> None:
    kinds = [found.kind == "Command" for found in search(person, "majority").results]
    assert kinds == sorted(kinds)
    assert not kinds[0]


@pytest.mark.long
def test_the_down_key_skips_the_headings(person: Person) -> None:
    opened = search(person, "why are election timeouts random")
    assert opened.rows.topLevelItemCount() > len(opened.results) + 1
    for row in range(1, len(opened.results)):
        QTest.keyClick(opened.line, Qt.Key.Key_Down)
        assert opened.current == opened.results[row]


@pytest.mark.long
def test_a_bug_opens_at_its_page(person: Person) -> None:
    QTest.keyClick(search(person, "no_sessions").line, Qt.Key.Key_Return)
    panel = person.window.context.open_panel("rules")
    assert (panel.changes, panel.card.article.isHidden()) == (("no_sessions",), False)


@pytest.mark.long
@pytest.mark.parametrize("typed", ["larger", "lt", "lrt", "dark", "command palette"])
def test_matching_commands_stay_first(person: Person, typed: str) -> None:
    actions = person.window.command_actions
    enabled = [command for command in COMMANDS if actions[command.id].isEnabled()]
    assert search(person, typed).results[0].target == find_commands(typed, enabled)[0].id


@pytest.mark.long
def test_homework_hides_the_summary_of_each_edition(
    shipped, person_with_own_window: Person, tmp_path
) -> None:
    person = person_with_own_window
    assert finds_summary(person)
    receive(person, tmp_path)
    assert not finds_summary(person)


@pytest.mark.long
def test_an_open_question_hides_the_summary_of_its_lesson(person: Person) -> None:
    person.window.lessons.open(LESSON)
    assert not finds_summary(person)


@pytest.mark.long
def test_only_the_glossary_is_quoted_during_a_question(person: Person) -> None:
    person.window.lessons.open(LESSON)
    opened = search(person, "split vote timeout")
    assert {found.kind for found in opened.results if found.text != found.title} == {"Glossary"}
    assert opened.watch_button.isHidden()


@pytest.mark.long
def test_logs_are_not_analyzed_during_a_question(person: Person) -> None:
    person.window.lessons.open(LESSON)
    assert "Logs" not in [found.kind for found in search(person, "S1: 1 2\nS2: 1\nS3: 1").results]


def test_commands_are_found_without_full_text_search(person: Person, monkeypatch) -> None:
    def refuse(_context) -> None:
        raise sqlite3.OperationalError

    monkeypatch.setattr(contents, "window_index", refuse)
    opened = search(person, "crash")
    assert opened.results
    assert opened.note.text() == dialog.ONLY_COMMANDS


@pytest.mark.long
def test_a_click_shows_the_whole_answer_in_the_palette(person: Person) -> None:
    opened = search(person, "no_sessions")
    opened.rows.itemClicked.emit(rows(opened)[0], 0)
    assert opened.isVisible()
    assert dict(opened.current.sections)["Effect"] in opened.about.toPlainText()


@pytest.mark.long
def test_a_question_behind_home_does_not_limit_the_search(person: Person) -> None:
    person.window.lessons.open(LESSON)
    person.window.context.get(HomeController).show()
    assert search(person, "vote").note.isHidden()


@pytest.mark.long
def test_hidden_conclusions_alone_do_not_limit_the_search(person: Person, tmp_path) -> None:
    path = tmp_path / "own.md"
    step = "# One\n\nLook.\n\n```{watch}\nhide: conclusions\n```\n"
    path.write_text(f"---\ntitle: Own\n---\n\n{step}", encoding="utf-8")
    assert person.window.lessons.open(str(path))
    assert search(person, "vote").note.isHidden()


@pytest.mark.long
def test_a_long_text_is_searched_when_its_results_are_needed(person: Person) -> None:
    opened = search(person, "")
    opened.line.insert("unconditional_truncate")
    assert opened.current.kind == "Command"
    QTest.keyClick(opened.line, Qt.Key.Key_Return)
    assert person.window.context.open_panel("rules").changes == ("unconditional_truncate",)


@pytest.mark.long
def test_the_hidden_list_of_bugs_gets_no_keys(person: Person) -> None:
    opened = search(person, "no_sessions")
    opened.activateWindow()
    assert QTest.qWaitForWindowActive(opened)
    QTest.keyClick(opened.line, Qt.Key.Key_Return)
    assert not person.window.focusWidget().isHidden()


@pytest.mark.long
def test_everyday_questions_find_their_answers_early(person: Person) -> None:
    wanted = {
        "why an entry on a majority can be lost": "Can an entry on a majority still be lost?",
        "the leader dies before it answers": "What if a client gets no response?",
        "Which well-known products rely on Raft?": "Where is Raft used?",
        "Describe the scenario in Figure 8": "Can an entry on a majority still be lost?",
        "how to delay a message": "delay",
        "how do I save my run": "save",
        "restart a node": "restart",
    }
    opened = search(person, "")
    for typed, target in wanted.items():
        opened._fill(typed)
        assert any(target in (found.target, found.title) for found in opened.results[:3]), typed


@pytest.mark.long
def test_a_wanted_action_says_why_it_cannot_run(person: Person) -> None:
    opened = search(person, "how do I drop a message")
    hint = next(command.hint for command in COMMANDS if command.id == "drop")
    assert hint in opened.about.toPlainText()


@pytest.mark.long
def test_a_question_shows_its_whole_answer(person: Person) -> None:
    opened = search(person, "indexes start at 1")
    assert raft_questions()[opened.current.title].answer in opened.about.toPlainText()


@pytest.mark.long
def test_without_a_good_match_the_chapters_are_offered(person: Person) -> None:
    opened = search(person, "leader certificates kubernetes")
    assert opened.about.toPlainText().startswith(dialog.NO_GOOD_MATCH)
    link = opened.about.document().find("Clients and reads").charFormat().anchorHref()
    opened.about.anchorClicked.emit(QUrl(link))
    assert (
        person.window.findChild(GuidesView).page.textCursor().block().text() == "Clients and reads"
    )


@pytest.mark.long
def test_only_weak_matches_are_listed_as_the_nearest_questions(person: Person) -> None:
    opened = search(person, "Are learners genuinely worthwhile?")
    assert "learner" in opened._find(opened.line.text())[NEAREST_QUESTIONS][0].text
    assert NEAREST_QUESTIONS not in opened._find("why are timeouts random")


@pytest.mark.long
def test_enter_prefers_a_command_to_the_nearest_questions(person: Person) -> None:
    opened = search(person, "larger txt")
    assert opened.rows.findItems(NEAREST_QUESTIONS, Qt.MatchFlag.MatchExactly)
    assert opened.current.title == "Larger text"


@pytest.mark.long
def test_a_watched_answer_returns_to_the_search_on_the_home_page(person: Person) -> None:
    home, title = person.window.context.get(HomeController), "When is votedFor reset?"
    home.show()
    watch(person, title)
    assert not home.is_shown
    person.window.context.modes.leave()
    assert home.is_shown
    assert person.window.findChildren(CommandPalette)[-1].current.title == title


@pytest.mark.long
def test_a_rule_links_to_its_questions(person: Person) -> None:
    title, panel = "When is votedFor reset?", person.window.context.open_panel("rules")
    panel.look_at("voted-for")
    link = panel.card.article.document().find(title).charFormat().anchorHref()
    panel.card.article.anchorClicked.emit(QUrl(link))
    assert person.window.findChild(GuidesView).page.textCursor().block().text() == title


@pytest.mark.long
def test_the_guide_hides_its_answers_during_a_question(person: Person) -> None:
    choose(person, "split vote", "Question")
    person.window.lessons.open(LESSON)
    assert person.window.context.open_panel("guides").page.toPlainText().strip() == ANSWERS_WAIT


@pytest.mark.long
def test_the_summary_is_hidden_during_a_question(person: Person) -> None:
    assert choose(person, "cheat sheet", "Guide").target == SUMMARY_GUIDE
    person.window.lessons.open(LESSON)
    for panel in ("ten-pictures", "guides"):
        view = person.window.context.open_panel(panel)
        view.show_section(SUMMARY_GUIDE, "")
        assert view.page.toPlainText().strip() == ANSWERS_WAIT


@pytest.mark.long
def test_a_question_is_answered_before_any_lesson_is_read(person: Person) -> None:
    title = "When is votedFor reset?"
    with patch.object(LessonText, "read", wraps=LessonText.read) as read:
        assert start_search(person, title).current.title == title
    assert read.call_count == 0


@pytest.mark.long
def test_the_second_search_writes_nothing_to_the_index(person: Person) -> None:
    first = search(person, "vote")
    database = first._index._database
    changes = database.total_changes
    first.close()
    assert search(person, "vote")._index._database is database
    assert database.total_changes == changes


@pytest.mark.long
@pytest.mark.parametrize("is_complete", [False, True])
def test_an_earlier_search_reveals_nothing_during_a_question(
    person: Person, is_complete: bool
) -> None:
    search(person, "").close()
    person.window.lessons.open(LESSON)
    opened = (search if is_complete else start_search)(person, "split vote timeout")
    assert {found.kind for found in opened.results if found.text != found.title} == {"Glossary"}


@pytest.mark.long
def test_another_language_gets_a_hint(person: Person) -> None:
    assert search(person, "选举").about.toPlainText().startswith(dialog.ONLY_ENGLISH)


@pytest.mark.long
def test_a_rule_is_listed_with_its_place(person: Person) -> None:
    row = rows(search(person, "AppendEntries step 3"))[0]
    assert row.text(1) == "AppendEntries, step 3"


@pytest.mark.long
def test_the_name_of_the_play_bars_button_compares_outcomes(person: Person) -> None:
    person.press("N")
    QTest.keyClick(search(person, person.window.play_bar.outcomes.text()).line, Qt.Key.Key_Return)
    assert person.window.compare.showing


@pytest.mark.long
def test_a_button_with_its_own_name_finds_its_command(person: Person) -> None:
    name = person.window.toolbar.button("clock").text()
    assert search(person, name).current.target == "whiteboard"


@pytest.mark.long
def test_the_whole_name_of_a_disabled_button_says_why_it_cannot_run(person: Person) -> None:
    command = next(command for command in COMMANDS if command.id == "next-difference")
    assert command.hint in search(person, command.short).about.toPlainText()


@pytest.mark.long
class TestLateResults:
    TITLE = "repairing inconsistent logs"

    def test_they_move_no_row(self, person: Person) -> None:
        opened = start_search(person, self.TITLE)
        opened.rows.setFixedHeight(60)
        early = rows(opened)
        places = [*map(opened.rows.visualItemRect, early)]
        opened.finish_index()
        assert 0 < len(early) < len(rows(opened))
        assert [opened.rows.visualItemRect(row).y() for row in early] == [at.y() for at in places]

    def test_none_is_missing(self, person: Person) -> None:
        opened = start_search(person, self.TITLE)
        opened.finish_index()
        assert {*opened.results} >= {*search(person, self.TITLE).results}

    def test_enter_opens_the_best_one(self, person: Person) -> None:
        QTest.keyClick(start_search(person, self.TITLE).line, Qt.Key.Key_Return)
        assert person.window.lessons.run.lesson.title.lower() == self.TITLE

    def test_they_keep_the_choice_of_the_user(self, person: Person) -> None:
        opened = start_search(person, self.TITLE)
        QTest.keyClick(opened.line, Qt.Key.Key_Down)
        opened.finish_index()
        assert opened.current == opened.results[1]

    def test_a_listed_word_gets_its_lesson(self, person: Person) -> None:
        opened = start_search(person, "split vote")
        opened.finish_index()
        assert opened.watch_button.text() == dialog.START_LESSON


@pytest.mark.parametrize(
    ("typed", "command"),
    [
        ("compare outcomes", "compare-outcomes"),
        ("outcomes", "futures"),
        ("election timeouts", "election-timeouts"),
    ],
)
def test_the_names_around_outcomes_find_their_own_commands(typed: str, command: str) -> None:
    assert find_commands(typed, COMMANDS)[0].id == command
