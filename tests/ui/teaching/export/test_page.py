"""What a shared page contains, and how raftviz opens it again. ``tests/browsers`` plays pages."""

import base64
import hashlib
import re
from pathlib import Path

import attrs
import numpy as np
import pytest
from PySide6.QtGui import QGuiApplication, QImage
from PySide6.QtWidgets import QApplication

from raftviz.core.scenario.variant_codes import code_of
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.core.sim.units import ms
from raftviz.files import page_file
from raftviz.files.document_kind import DocumentKind, kind_of_file
from raftviz.files.scenario_files import UnreadableError
from raftviz.files.startup_document import open_session
from raftviz.raft.variants import VARIANTS
from raftviz.resources import asset_path
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.model.blocks import Notes
from raftviz.teaching.lessons.sharing import shared_run
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.stage.ring import glyphs
from raftviz.ui.teaching.export import saving
from raftviz.ui.teaching.export.dialog import ExportDialog
from raftviz.ui.teaching.export.page_html import WEB_FILES
from tests.ui.base.files.file_dialogs import choose_file
from tests.ui.teaching.export.animations import durations_ms, export
from tests.ui.teaching.export.pages import (
    block_of,
    everything_in,
    reopened,
    session_of,
    step_of,
    whole,
    write_page,
)
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.usefixtures("qapp")

CRASH = """cluster 3 seed=1
title "A crash"
timeout S1
at 60ms request early=1 to S1
at 150ms bookmark "before the crash"
crash S1
at 600ms request late=2
bookmark "afterwards"
at 700ms
branch "other" from "before the crash"
caption Another way
at 160ms
"""


@pytest.fixture
def out(tmp_path: Path) -> Path:
    return tmp_path / "run.html"


def crash():
    session = session_of(CRASH)
    session.switch_to_branch(session.history.root)
    return session


class TestContents:
    @pytest.mark.slow
    def test_a_whole_run_continues_with_all_branches_and_bookmarks(self, out):
        session = reopened(write_page(out, whole(crash())))
        assert [branch.name for branch in session.history.visible] == ["main", "other"]
        assert len(session.bookmarks) == 2
        assert session.dispatch(Crash(2)) is not None

    @pytest.mark.slow
    def test_a_part_opens_as_a_recording_that_ends_in_the_same_state(self, out):
        shared = whole(crash(), ms(100), ms(500))
        session, (stretch,) = reopened(write_page(out, shared)), shared.stretches
        session.go_to_end()
        assert session.is_recording
        assert session.checker.violations == []
        assert session.count == len(stretch)
        hosts = stretch.moment(stretch.end.count).state.hosts
        assert [h.server for h in session.moment.state.hosts.values()] == [
            h.server for h in hosts.values()
        ]

    @pytest.mark.long
    @pytest.mark.parametrize("secret", ["late=2", "afterwards", "Another way"])
    def test_a_part_contains_no_later_events_and_no_other_branches(self, out, secret):
        assert secret in everything_in(write_page(out, whole(crash())))
        assert secret not in everything_in(write_page(out, whole(crash(), 0, ms(500))))

    @pytest.mark.slow
    def test_a_step_contains_no_notes_and_no_later_steps(self, out):
        text = everything_in(write_page(out, step_of("what-is-committed", 3)))
        steps = read_file(find_lesson("what-is-committed")).steps
        assert steps[2].predictions[0].question in text
        assert steps[2].all(Notes)[0].text[:30] not in text
        assert "new=4" not in text

    @pytest.mark.slow
    @pytest.mark.parametrize("lesson", ["two-leaders", "off-by-one"])
    def test_a_step_does_not_say_which_bug_is_hidden(self, out, lesson):
        shared = step_of(lesson, 2)
        (bug,) = shared.stretches[0].history.hidden_variants
        text = everything_in(write_page(out, shared))
        assert [word for word in (bug, code_of(bug), VARIANTS[bug].title) if word in text] == []
        assert reopened(out).is_recording

    def test_a_part_does_not_say_which_hidden_bug_an_action_enables(self, out):
        session = session_of(f"cluster 3\nat 5ms variant-on {code_of('no_log_check')}\nat 9ms")
        session.history.hidden_variants = frozenset({"no_log_check"})
        text = everything_in(write_page(out, whole(session, 0, ms(9))))
        assert "no_log_check" not in text
        assert VARIANTS["no_log_check"].title not in text
        assert "hidden-" not in text

    @pytest.mark.long
    @pytest.mark.parametrize("times", [(), (ms(560), ms(640))])
    def test_a_comparison_opens_with_both_sides(self, out, times):
        session = reopened(write_page(out, whole(open_session("lost-entry"), *times)))
        names = [side.branch.name for side in shared_run.sides_of(session)]
        assert names == ["Change in one step", "Joint consensus"]

    @pytest.mark.slow
    def test_a_recording_stays_a_recording_with_its_violation(self, out):
        assert export(asset_path("traces", "two-leaders.jsonl"), out).exit_code == 0
        assert reopened(out).checker.violations
        assert block_of(out, "data")["slides"][0]["panes"][0]["violations"]

    @pytest.mark.slow
    def test_the_policy_allows_only_the_scripts_of_the_page(self, out):
        text = write_page(out, whole(crash(), 0, ms(20))).read_text(encoding="utf-8")
        script = re.search("<script>(.*)</script>", text, re.DOTALL)[1]
        check = base64.b64decode(re.search('src="data:text/javascript;base64,(.*?)"', text)[1])
        first, second = (
            base64.b64encode(hashlib.sha256(code).digest()).decode()
            for code in (script.encode(), check)
        )
        policy = re.search('Content-Security-Policy" content="(.*?)"', text)[1]
        allowed = [rule for rule in policy.split("; ") if not rule.endswith(" 'none'")]
        assert policy.startswith("default-src 'none'; ")
        assert allowed == [f"script-src 'sha256-{first}' 'sha256-{second}'"]

    @pytest.mark.slow
    def test_a_symbol_that_changes_in_the_window_changes_in_the_page(self, out, monkeypatch):
        label = QtTypeface("").around("new symbol", (0, 0), 12, "#000000")
        monkeypatch.setattr(glyphs, "server", lambda *_: [label])
        assert "new symbol" in everything_in(write_page(out, whole(crash(), 0, ms(20))))

    @pytest.mark.parametrize("name", sorted(path.name for path in WEB_FILES.glob("*.*s")))
    def test_the_script_and_the_styles_are_the_same_in_each_encoding(self, name):
        assert (WEB_FILES / name).read_bytes().isascii()

    def test_the_page_that_the_readme_names_has_the_current_script(self):
        page = asset_path("lost-entry.html")
        features = "scrolling", "motion", "passages", "picture_answers", "picture_stage"
        features += "wrong_decision", "case", "fix"
        parts = (WEB_FILES / f"{name}.js" for name in ("common", *features, "page"))
        script = "".join(part.read_text(encoding="utf-8") for part in parts)
        assert script in page.read_text(encoding="utf-8")
        assert reopened(page).compared is not None


class TestQuestions:
    def asked(self, words: str, at_ms: float):
        session = crash()
        session.seek(ms(at_ms))
        questions = shared_run.suggested_questions(session.moment)
        question = next(question for question in questions if words in question.question)
        return shared_run.predicted(session, session.cursor, question)

    @pytest.mark.parametrize(
        ("words", "at_ms", "answer"),
        [
            ("S1 win", 5, "Yes"),
            ("next leader", 0, "S1"),
            ("early=1 be committed", 75, "Yes"),
            ("leader after S1", 100, "Yes"),  # only because of the later crash
            ("violate", 100, "No"),
        ],
    )
    def test_the_rest_of_the_run_answers_a_question(self, words, at_ms, answer):
        prediction = self.asked(words, at_ms)
        assert prediction.question.choices(3)[prediction.correct] == answer
        assert prediction.known.count > prediction.asked.count
        assert prediction.question.because

    def test_a_question_without_an_answer_is_refused(self):
        with pytest.raises(shared_run.ShareError, match="doesn't answer"):
            self.asked("next leader", 690)

    def test_a_step_asks_before_its_outcome_and_knows_the_answer(self):
        shared = step_of("what-is-committed", 4)
        prediction = shared.passages[-1]
        assert prediction.question.options[int(prediction.correct)].text.startswith("Yes")
        assert shared.stretches[0].start.count <= prediction.asked.count < prediction.known.count


class TestBadInput:
    @pytest.mark.parametrize(
        ("runs", "words"),
        [
            ("", "is damaged"),
            ("!?", "is damaged"),
            (
                page_file.packed({"version": 1, "runs": [{"text": "raft 1\n" * 500}]})[:40],
                "is damaged",
            ),
            (page_file.packed({"version": 1, "runs": [7]}), "is damaged"),
            (page_file.packed({"version": 1, "runs": [{"text": "\ud800"}]}), "is damaged"),
            (page_file.packed({"version": 2}), "needs a newer version"),
            (page_file.packed({"version": 1, "runs": [{"text": "raft 1\ncrsh"}]}), "line 2"),
        ],
    )
    def test_a_damaged_page_is_reported(self, out, runs, words):
        out.write_text(f'<!DOCTYPE html><script id="raftviz-runs">{runs}</script>')
        with pytest.raises(UnreadableError, match=words):
            reopened(out)

    def test_another_web_page_is_reported(self, out):
        out.write_text("<html><body>Hello</body></html>")
        with pytest.raises(UnreadableError, match="doesn't contain a run"):
            open_session(str(out))

    def test_data_that_unpacks_to_a_huge_text_is_refused(self):
        with pytest.raises(ValueError, match="too large"):
            page_file.unpacked(page_file.packed("x" * 2_000), 1_000)

    @pytest.mark.slow
    @pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
    def test_a_page_opens_after_an_editor_has_saved_it_with_another_name(self, out, encoding):
        text = write_page(out, whole(crash(), 0, ms(20))).read_text(encoding="utf-8")
        other = out.with_suffix(".txt")
        other.write_text(text, encoding=encoding, newline="\r\n")
        assert kind_of_file(other) is DocumentKind.PAGE
        assert open_session(str(other)).is_recording

    @pytest.mark.parametrize(
        ("arguments", "words"),
        [
            (("new-leader", "--from", 300, "--to", 200), "nothing happens between"),
            (("why-agree", "--step", 99), "doesn't have a step 99"),
            (("why-agree", "--step", 1, "--to", 5), "--to"),
            (("new-leader", "--step", 1), "--step"),
        ],
    )
    def test_the_command_explains_wrong_arguments_and_writes_no_file(self, out, arguments, words):
        result = export(arguments[0], out, *arguments[1:])
        assert (result.exit_code, out.exists()) == (2, False)
        assert words in result.output

    def test_a_run_with_too_many_events_is_refused(self, monkeypatch):
        monkeypatch.setattr(shared_run, "MAX_SHARED_EVENTS", 20)
        with pytest.raises(shared_run.ShareError, match="shorter time range"):
            whole(crash())


class TestWindow:
    @pytest.fixture
    def person(self, shared_window: SharedWindow) -> Person:
        person = shared_window.open(crash())
        person.window.controller.seek(ms(155))
        return person

    def dialog(self, person: Person) -> ExportDialog:
        person.window.command_actions["share"].trigger()
        return QApplication.activeModalWidget()

    @pytest.mark.slow
    def test_share_saves_a_page_with_a_question(self, person, out):
        dialog = self.dialog(person)
        dialog.form.question.list.setCurrentText("Which server will be the next leader?")
        dialog.save.click()
        choose_file(person, out)
        (passage,) = block_of(out, "data")["slides"][0]["passages"]
        assert passage["asked"][1] == ms(155)
        assert passage["correct"] in (2, 3)

    @pytest.mark.long
    def test_share_adds_choices_at_the_current_time(self, person, out):
        dialog = self.dialog(person)
        dialog.form.faults.setChecked(True)
        dialog.save.click()
        choose_file(person, out)
        fork = block_of(out, "data")["slides"][0]["forks"][-1]
        assert fork["at"][1] == ms(155)
        assert "Crash S2" in dict(fork["choices"])

    @pytest.mark.slow
    def test_a_wrong_condition_is_explained_in_the_dialog(self, person):
        dialog = self.dialog(person)
        dialog.form.question.list.setCurrentIndex(dialog.form.question.list.count() - 1)
        dialog.form.question.text.setText("Will S2 lead?")
        dialog.form.question.condition.setText("leadr == S2")
        dialog.save.click()
        assert "leadr" in dialog.form.fault.text()
        dialog.reject()

    @pytest.mark.slow
    def test_a_dropped_part_of_a_comparison_shows_both_sides(self, person, out):
        write_page(out, whole(open_session("lost-entry"), ms(560), ms(600)))
        person.drop(out)
        beside = person.window.controller.comparing.beside
        assert [side.branch.name for side in beside.cursors] == [
            "Change in one step",
            "Joint consensus",
        ]

    @pytest.mark.slow
    def test_saving_an_opened_page_does_not_replace_the_page(self, person, out):
        person.drop(write_page(out, attrs.evolve(whole(crash()), title="Dropped")))
        assert len(person.session.bookmarks) == 2
        assert person.window.filing.filed.path is None

    def test_copy_as_picture_copies_a_sharp_image(self, person):
        person.window.command_actions["copy-picture"].trigger()
        image: QImage = QGuiApplication.clipboard().image()
        QGuiApplication.clipboard().clear()
        assert (image.width(), image.height()) == (1600, 1000)
        # In an image that was only enlarged, both halves of a logical pixel would be equal.
        pixels = np.frombuffer(image.constBits(), np.uint32).reshape(1000, 1600)
        assert (pixels[:, 0::2] != pixels[:, 1::2]).sum() > 1000

    @pytest.mark.slow
    def test_copy_as_animation_copies_a_gif_file(self, person, tmp_path, monkeypatch):
        monkeypatch.setattr(saving, "_copies_folder", lambda: tmp_path)
        person.window.command_actions["copy-animation"].trigger()
        dialog = QApplication.activeModalWidget()
        dialog.form.start.setValue(153)
        dialog.copy.click()
        data = QGuiApplication.clipboard().mimeData()
        path, copied = Path(data.urls()[0].toLocalFile()), bytes(data.data("image/gif"))
        QGuiApplication.clipboard().clear()
        assert len(durations_ms(path)) > 1
        assert copied == path.read_bytes()


@pytest.mark.slow
def test_a_page_of_the_first_lesson_omits_terms_as_the_window_does(tmp_path):
    def terms(run) -> set[str]:
        parts = block_of(write_page(tmp_path / "page.html", run), "data")["parts"]
        return {str(part[1]) for part in parts if re.fullmatch(r"term \d|t\d", str(part[1]))}

    run = step_of("why-agree", 2)
    assert all(moment.secrecy.precedes_terms for moment in run.moments(run.stretches[0]))
    assert terms(run) < terms(attrs.evolve(run, secrecy=NO_SECRETS))


def test_a_text_that_is_not_unicode_can_be_packed():
    assert page_file.unpacked(page_file.packed(["caf\udce9"])) == ["caf\udce9"]
