"""Each check of the walk notices a fault of its kind."""

import attrs
import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.teaching.lessons.column.step_page import StepPage
from raftviz.ui.teaching.lessons.column.step_rules import StepRules
from tests.course import shipped_lessons
from tests.ui.shell.lesson_layout import LONG, file_with, view_of
from tests.ui.teaching.lessons.walk import walk_checks as checks
from tests.ui.teaching.lessons.walk.lesson_walk import LessonWalk, WalkCheck

pytestmark = pytest.mark.slow

BODY = "\n# First\n\nLook.\n" + LONG


@pytest.fixture
def failed_checks(shared_window, tmp_path):
    """Return a function that walks a lesson, and spoils the window when the second step has opened."""
    person = shared_window.open(Session.of_settings(Settings()), new_panel="lessons")

    def walk(body=BODY, spoil=lambda _window: None):
        class Spoiler(WalkCheck):
            def at_opening(self):
                if self.window.lessons.run.number == 1:
                    spoil(self.window)
                return ()

        view_of(person, path := file_with(tmp_path, body))
        faults = LessonWalk(person.window, LessonText.read(path)).faults((Spoiler, *checks.CHECKS))
        return {getattr(checks, name) for name, _, _ in faults}

    return walk


def panel_of(window):
    return window.panels["lessons"].view


@pytest.mark.long
def test_a_wrong_rule_without_a_badge_is_noticed(failed_checks):
    body = "\n# First\n\nLook.\n\n```{do}\nvariant-on commit_any_term\n```\n"
    assert failed_checks(body) == {checks.WrongRuleIsAnnounced}


@pytest.mark.long
def test_the_unspoiled_lesson_passes(failed_checks):
    assert failed_checks() == set()


@pytest.mark.long
@pytest.mark.parametrize(
    ("check", "spoil"),
    [
        (
            checks.StepOpensAtItsTop,
            lambda window: panel_of(window)._page.verticalScrollBar().setValue(9),
        ),
        (checks.TaskIsInView, lambda window: panel_of(window)._page.pinned.move(0, 9000)),
        (checks.StageKeepsItsSize, lambda window: window.stage.resize(window.stage.size() * 1.1)),
        (checks.MainButtonStays, lambda window: panel_of(window).buttons.on.move(0, 9)),
    ],
)
def test_a_moved_widget_is_noticed(failed_checks, check, spoil):
    assert check in failed_checks(spoil=spoil)


def test_symbols_on_top_of_each_other_are_noticed(failed_checks, monkeypatch):
    def spoil(window):
        pieces = window.stage.logs.pieces
        monkeypatch.setattr(window.stage.logs, "pieces", lambda: pieces() * 2)

    assert failed_checks(spoil=spoil) == {checks.StageShowsItsCaption}


@pytest.mark.long
def test_a_caption_is_noticed(failed_checks):
    assert checks.OnlyTheColumnSpeaks in failed_checks(
        spoil=lambda window: window.below_stage.show()
    )


@pytest.mark.long
def test_lines_of_figure_2_over_a_step_without_them_are_noticed(failed_checks, monkeypatch):
    body = "\n# Summary\n\nLook.\n\n```{rules}\nvote-once\n```\n" + LONG
    assert failed_checks(body) == set()
    monkeypatch.setattr(StepRules, "hide", lambda _: None)
    assert checks.OnlyTheColumnSpeaks in failed_checks(body)


@pytest.mark.long
@pytest.mark.usefixtures("shipped")
def test_the_first_lesson_fails_if_nothing_folds(shared_window, monkeypatch):
    def unfolded(run):
        folding = run.passages.folding()
        return attrs.evolve(folding, unfolded=folding.texts)

    monkeypatch.setattr(LessonRun, "folding", property(unfolded))
    person, first = shared_window.open(Session.of_settings(Settings())), shipped_lessons()[0]
    view_of(person, first.name)
    walk = LessonWalk(person.window, LessonText.read(first.path))
    assert any(walk.faults([checks.WordsPointAtWhatIsDrawn]))


@pytest.mark.long
def test_a_whole_text_with_a_stale_link_is_noticed(failed_checks, monkeypatch):
    monkeypatch.setattr(StepPage, "_holds", lambda *_: True)
    body = "\n# Crash\n\n[S1 runs](fact:not crashed(S1)).\n\n"
    play = "```{play} S1 crashes.\ncrash S1\n```\n"
    task = "```{until} Crash S2.\ncrashed(S2)\n```\n```{solution}\ncrash S2\n```\n"
    assert failed_checks(body + play + task) == {checks.WholeTextsHold}


def test_a_step_that_is_not_stored_is_noticed(failed_checks, monkeypatch):
    def spoil(window):
        monkeypatch.setattr(window.lessons.progress, "save", lambda *_: None)

    assert failed_checks(spoil=spoil) == {checks.AllStepsAreStored}


@pytest.mark.long
@pytest.mark.parametrize(
    "words",
    [
        "[This](entry:9)",
        "```{hint}\n[This](entry:9)\n```",
        "```{predict} Why?\n- [x] A\n- [ ] B `because: [This](entry:9)`\n```",
    ],
    ids=["text", "hint", "wrong answer"],
)
def test_words_that_point_at_nothing_are_noticed(failed_checks, words):
    assert failed_checks(f"{BODY}\n{words}\n") == {checks.WordsPointAtWhatIsDrawn}
