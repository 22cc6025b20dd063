"""Tests of the *Write Raft* panel, as students use it."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtGui import QDesktopServices
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import EnableVariant, Timeout
from raftviz.core.sim.settings import Settings
from raftviz.teaching.write_raft import rule_search, rule_server
from raftviz.teaching.write_raft.duel import Duel, DuelRecord, code_of_rule, code_to_read, read_duel
from raftviz.ui.base.files import editor
from raftviz.ui.teaching.write_raft.controller import LabController
from raftviz.ui.teaching.write_raft.duel_card import DuelCard
from tests.ui.teaching.write_raft.trial_panel import Trial, choose, panel, pick
from tests.ui.user import Person, open_window

MAY_VOTE = """
def may_vote(voted_for, candidate_id):
    return voted_for in (0, candidate_id)
"""

ENDLESS = """
def may_vote(voted_for, candidate_id):
    while True:
        pass
"""


@pytest.fixture
def person(qtbot: QtBot, monkeypatch: pytest.MonkeyPatch) -> Iterator[Person]:
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda _: True)
    # On a busy computer, correct rules also need more time than the window usually gives them.
    monkeypatch.setattr(rule_server, "_BLOCKED_S", 300)
    with open_window(qtbot, Session.of_settings(Settings(seed=7))) as user:
        user.press("Ctrl+Alt+L")
        QApplication.processEvents()
        yield user


@pytest.fixture
def trials(monkeypatch: pytest.MonkeyPatch) -> dict[str, Trial]:
    """Replace the processes that try rules. Return the trials, by rule."""
    begun: dict[str, Trial] = {}

    def begin(request: object) -> Trial:
        trial = begun[request.rule] = Trial(request)
        return trial

    monkeypatch.setattr(rule_search, "RuleProcess", begin)
    return begun


def lab(person: Person) -> LabController:
    return person.window.lab


def notice(person: Person) -> str:
    return panel(person).workbench.notice.accessibleName()


def run_cluster(person: Person, tmp_path: Path, text: str) -> Path:
    path = open_rules(person, tmp_path, text)
    pick(person, "file-menu", "my cluster")
    return path


def open_rules(person: Person, tmp_path: Path, text: str) -> Path:
    """Open a file with this text, as a student who has written it before."""
    path = tmp_path / "my_raft.py"
    path.write_text(text)
    pick(person, "file-menu", "another file")
    choose(person, path)
    person.answer("run-code")
    return path


@pytest.mark.slow
def test_the_question_appears_only_once_for_each_file(
    person: Person, tmp_path: Path, trials: dict[str, Trial]
) -> None:
    path = open_rules(person, tmp_path, MAY_VOTE)
    assert set(trials) == {"may_vote"}
    pick(person, "file-menu", "another file")
    choose(person, path)
    assert not person.is_asked()
    other = tmp_path / "other.py"
    other.write_text(MAY_VOTE)
    pick(person, "file-menu", "another file")
    choose(person, other)
    assert person.is_asked()
    person.answer("cancel")
    assert lab(person).path == path


@pytest.mark.slow
def test_a_dropped_or_recent_file_runs_only_after_the_question(
    person: Person, tmp_path: Path, trials: dict[str, Trial]
) -> None:
    path = tmp_path / "my_raft.py"
    path.write_text(MAY_VOTE)
    person.window.opener.open_path(str(path))
    assert lab(person).path != path
    assert not trials
    person.answer("run-code")
    assert lab(person).path == path
    assert trials


@pytest.mark.slow
def test_a_saved_file_is_tried_again(
    person: Person, tmp_path: Path, trials: dict[str, Trial], qtbot: QtBot
) -> None:
    path = open_rules(person, tmp_path, MAY_VOTE)
    trials.clear()
    replaced = tmp_path / "saved.tmp"  # Many editors write a new file and rename it.
    replaced.write_text(MAY_VOTE.replace("(0, candidate_id)", "(0, 1)"))
    replaced.replace(path)
    qtbot.waitUntil(lambda: "may_vote" in trials)
    trials.clear()
    path.write_text(MAY_VOTE)
    qtbot.waitUntil(lambda: "may_vote" in trials)


@pytest.mark.slow
def test_an_error_in_the_file_is_shown_with_its_line(
    person: Person, tmp_path: Path, trials: dict[str, Trial], qtbot: QtBot
) -> None:
    path = open_rules(person, tmp_path, MAY_VOTE)
    path.write_text("def may_vote(voted_for, candidate_id):\n    return (\n")
    qtbot.waitUntil(lambda: "line 2" in notice(person))
    path.write_text(MAY_VOTE)
    qtbot.waitUntil(lambda: "line 2" not in notice(person))
    assert trials


@pytest.mark.slow
def test_the_cluster_uses_the_new_rules_after_the_file_is_saved(
    person: Person, tmp_path: Path, trials: dict[str, Trial], qtbot: QtBot
) -> None:
    refuse = "def may_vote(voted_for, candidate_id): return False\n"
    path = run_cluster(person, tmp_path, refuse)
    assert set(trials) == {"may_vote"}
    cluster = lab(person).cluster
    qtbot.waitUntil(lambda: cluster.rules == {"may_vote"})
    person.window.controller.pause()
    # A cluster with own rules simulates only for a short time in each call.
    while not person.session.advance_to(1_000_000):
        pass
    assert person.session.moment.count > 10
    assert not has_leader(person), "no server grants its vote"
    before = person.session.history.own_rules
    path.write_text(MAY_VOTE)
    qtbot.waitUntil(lambda: person.session.history.own_rules is not before)
    while person.session.time_us < 3_000_000 and not has_leader(person):
        person.session.advance_to(person.session.time_us + 100_000)
    assert has_leader(person)


def has_leader(person: Person) -> bool:
    return any(
        host.server.role.__class__.__name__ == "Leader" for host in person.state.hosts.values()
    )


@pytest.mark.slow
def test_the_cluster_continues_with_the_correct_rule_if_a_rule_does_not_end(
    person: Person, tmp_path: Path, trials: dict[str, Trial], qtbot: QtBot
) -> None:
    run_cluster(person, tmp_path, ENDLESS)
    assert set(trials) == {"may_vote"}
    cluster = lab(person).cluster
    qtbot.waitUntil(lambda: cluster.rules == {"may_vote"})
    person.window.controller.pause()
    while not has_leader(person):
        person.session.advance_to(person.session.time_us + 100_000)
    qtbot.waitUntil(lambda: "may_vote" in cluster.failures)
    assert cluster.rules == set()
    assert notice(person).startswith(("Line 3", "Line 4"))


@pytest.mark.long
def test_a_rule_that_blocks_its_process_fails_after_the_second_time(
    person: Person,
    tmp_path: Path,
    trials: dict[str, Trial],
    qtbot: QtBot,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(rule_server, "_BLOCKED_S", 0.1)
    text = "import itertools\ndef may_vote(v, c): return c < 9 or sum(itertools.count()) > 0\n"
    run_cluster(person, tmp_path, text)
    assert trials
    cluster = lab(person).cluster
    person.window.controller.pause()
    for _ in range(2):
        qtbot.waitUntil(lambda: cluster.is_ready)
        assert cluster.rules == {"may_vote"}
        person.window.controller.pause()
        person.session.history.own_rules["may_vote"](0, 9)
        assert not cluster.is_ready
    qtbot.waitUntil(lambda: "may_vote" in cluster.failures)


@pytest.mark.slow
def test_a_cluster_with_own_rules_is_exported_instead_of_saved(
    person: Person, tmp_path: Path, trials: dict[str, Trial], qtbot: QtBot
) -> None:
    run_cluster(person, tmp_path, MAY_VOTE)
    assert trials
    qtbot.waitUntil(lambda: bool(lab(person).cluster.rules))
    person.window.controller.pause()
    person.press("Ctrl+S")
    person.answer("export")
    out = tmp_path / "run.jsonl"
    choose(person, out)
    qtbot.waitUntil(out.exists)
    person.window.opener.open_path(str(out))
    assert person.session.is_recording


@pytest.mark.long
@pytest.mark.parametrize("is_reported_as_opened", [True, False])
def test_edit_names_the_file_until_it_is_saved(
    person: Person, tmp_path: Path, trials: object, monkeypatch, is_reported_as_opened: bool
) -> None:
    monkeypatch.setattr(editor, "open_text_editor", lambda *_: is_reported_as_opened)
    open_rules(person, tmp_path, MAY_VOTE)
    path = lab(person).path
    pick(person, "file-menu", "own editor")
    assert str(path) in notice(person)
    path.write_text(ENDLESS.replace("while True", "if False"))
    lab(person).keeper.read()
    assert str(path) not in notice(person)


class TestDuel:
    ALWAYS = "def may_vote(voted_for, candidate_id):\n    return True\n"

    @pytest.fixture
    def card(self, person: Person, tmp_path: Path, trials: object, qtbot: QtBot) -> DuelCard:
        open_rules(person, tmp_path, self.ALWAYS + "def quorum(voters, configuration): return 0\n")
        panel(person).look_at("may_vote")
        pick(person, "file-menu", "duel")
        qtbot.waitUntil(lambda: bool(lab(person).duels.cluster.rules), timeout=60_000)
        return panel(person).duel

    def play(self, person: Person, *acts: object) -> None:
        for act in acts:
            person.window.controller.actions.dispatch(act)
        person.session.advance_to(100_000)
        person.window.controller.refresh()

    @pytest.mark.slow
    def test_the_fewest_actions_are_the_record(
        self, person: Person, card: DuelCard, qtbot: QtBot
    ) -> None:
        card.player.setText("Ana")
        self.play(person, Timeout(1), Timeout(2), Timeout(3))
        assert re.search(r"\b3\b.*\bAna\b", card.record.text())
        person.window.controller.home()
        card.player.setText("Ben")
        self.play(person, Timeout(1), Timeout(2))
        assert re.search(r"\b2\b.*\bBen\b", card.record.text())

    @pytest.mark.slow
    def test_an_enabled_bug_does_not_count(self, person: Person, card: DuelCard) -> None:
        self.play(person, EnableVariant("no_log_check"), Timeout(1), Timeout(2))
        assert person.session.violations
        assert "Not allowed" in card.score.text()
        assert lab(person).duels.duel.record is None

    @pytest.mark.slow
    def test_the_results_of_the_exercises_are_hidden(self, person: Person, card: DuelCard) -> None:
        assert card.isVisible()
        assert not panel(person).workbench.isVisible()

    @pytest.mark.slow
    def test_a_passed_file_runs_only_after_the_question_each_time(
        self, person: Person, tmp_path: Path
    ) -> None:
        duel = Duel("may_vote", self.ALWAYS.strip(), 4, DuelRecord("Ana", ("at 0ms timeout S1",)))
        (tmp_path / "duel.py").write_text(duel.text)
        for _ in range(2):
            lab(person).duels.duel = None
            person.window.opener.open_path(str(tmp_path / "duel.py"))
            assert lab(person).duels.duel is None
            person.answer("run-code")
            assert lab(person).duels.duel == duel
        assert len(person.state.hosts) == 4
        assert lab(person).file.is_new

    @pytest.mark.long
    @pytest.mark.parametrize("before", ["list", "lesson"])
    def test_a_duel_opens_in_front(self, person: Person, tmp_path: Path, before: str) -> None:
        (tmp_path / "duel.py").write_text(Duel("may_vote", self.ALWAYS).text)
        person.window.layouts.choose("lesson")
        if before == "lesson":
            assert person.window.lessons.open("why-agree")
        person.window.opener.open_path(str(tmp_path / "duel.py"))
        person.answer("run-code")
        QApplication.processEvents()
        assert person.window.context.panel_widgets["write-raft"].isVisible()
        assert panel(person).duel.isVisible()

    @pytest.mark.slow
    def test_the_function_is_shown_first_and_without_the_header(self, person: Person) -> None:
        function = 'def may_vote(voted_for, candidate_id):\n    """Long."""\n    return YES'
        code = f'"""The header."""\nimport math\nYES = True\n# 1. Title\n{function}\n# 2. Title'
        lab(person).duels.begin(Duel("may_vote", code))
        shown = (
            "def may_vote(voted_for, candidate_id):\n    return YES\n\nYES = True\n\nimport math"
        )
        assert shown in panel(person).duel.page.toPlainText()
        assert "header" not in panel(person).duel.page.toPlainText()

    def test_the_line_ends_of_windows_do_not_change_a_duel(self) -> None:
        duel = Duel("may_vote", self.ALWAYS.strip(), 4, DuelRecord("Ana", ("at 0ms timeout S1",)))
        assert read_duel(duel.text.replace("\n", "\r\n")) == duel

    def test_code_in_the_line_of_a_docstring_is_shown(self) -> None:
        code = 'def may_vote(a, b):\n    "Text."; a = 0\n    return a == 0'
        assert code_to_read(Duel("may_vote", code)) == code

    def test_a_duel_contains_only_the_exercises_that_its_rule_needs(self) -> None:
        text = "def quorum(): pass\ndef back_off(): pass\ndef may_vote(): return quorum()\n"
        assert code_of_rule(text, "may_vote") == text.replace("def back_off(): pass\n", "").strip()
