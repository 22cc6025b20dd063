"""Words that point at the picture: their outline, and their check."""

import json

import pytest
from click.testing import CliRunner
from PySide6.QtCore import QEvent, QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from raftviz.cli.lesson_check import check
from raftviz.compat import former_words
from raftviz.core.offers import listing
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.authoring.lesson_fault import PointerWarning
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.markup.pointer_marks import without_pointers
from raftviz.teaching.lessons.model.pointers import read_pointer
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.folding import PassageFolder
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.ui.lesson_check.pointer_check import check_pointers
from raftviz.ui.stage.model.cards import news
from raftviz.ui.teaching.export.page_html import text_tree
from raftviz.ui.teaching.lessons.pointers.pointed_places import pointed_places
from raftviz.ui.teaching.lessons.pointers.pointer_outline import PointingLabel
from tests.ui.teaching.lessons.handouts.handout_html import handout

pytestmark = pytest.mark.slow

HEAD = """---
title: Pointers
servers: 3
seed: 1
start: |
  timeout S1
  until leader == S1
  request x=10
  run 400ms
---
# Look
"""

CRASH = "\n```{until} Crash S2.\ncrashed(S2)\n```\n```{solution}\ncrash S2\n```\n"


def block(name, text):
    return f"\n```{{{name}}}\n{text}\n```\n"


def question(sentence="Why?", wrong="No.", because="Yes."):
    return f"\n```{{predict}} {sentence}\n- [x] A\n- [ ] B `because: {wrong}`\nbecause: {because}\n```\n"


def links(*targets):
    return "".join(f"[these words]({target})\n" for target in targets)


@pytest.fixture
def window(shared_window, monkeypatch):
    window = shared_window.open(Session.of_settings(Settings())).window
    # The check replaces the clock.
    monkeypatch.setattr(window.controller, "clock", window.controller.clock)
    window.lessons.progress.store = ProgressStore()
    return window


@pytest.fixture
def lesson(tmp_path):
    def write(body, head=HEAD):
        path = tmp_path / "pointers.md"
        path.write_text(head + body, encoding="utf-8")
        return LessonText.read(path)

    return write


@pytest.fixture
def broken(window, lesson):
    def targets(body, head=HEAD):
        faults = check_pointers(window, lesson(body, head))
        return [fault.sentence.split("“")[1].split("”")[0] for fault in faults]

    return targets


def test_drawn_things_pass(broken):
    drawn = links(
        "card:leader", "entry:S2 1-2", "entry:2", "value:S1", "value:S1 x=10", "timer:S2",
        "button:Show all tools", "text:S1 leader", "text:committed", "client:C1", "snapshot:S3",
        "text:committed by a leader", "text:committed this",
    )  # fmt: skip
    task = CRASH.replace("Crash S2.", "[Crash](button:S2 Crash) S2.")
    assert broken(block("do", "compact S3") + drawn + task) == []


def test_a_button_that_a_reopened_passage_lacks_is_only_a_warning(window, lesson):
    (fault,) = check_pointers(window, lesson(links("button:S2 Crash") + CRASH))
    assert isinstance(fault, PointerWarning)


def test_things_of_an_election_pass(broken):
    drawn = links("count:S2", "message:RequestVote S2 -> S3", "side:S1")
    election = block("do", "partition S1 | S2 S3\ntimeout S2\nrun 3ms")
    assert broken(election + drawn + CRASH) == []


def test_only_a_passenger_with_a_seat_has_a_ticket(window, lesson):
    head = HEAD.replace("x=10", "book Bob").replace("seed:", "cluster: machine=seats\nseed:")
    [fault] = check_pointers(window, lesson(links("ticket:Bob", "ticket:Alice"), head))
    assert fault.sentence.startswith("“ticket:Alice” isn't drawn")


def test_a_pointer_draws_what_the_stage_would_have_forgotten(broken):
    later = block("do", "request y=1 to S1 from C2\nrun 200ms")
    assert (
        broken(later + links("client:C1", "text:S2 voted for S1", "text:S3 applied up to #3")) == []
    )


def test_absent_things_are_errors(broken):
    absent = [
        "entry:S2 2-3", "value:S1 x=1", "value:S1 2", "timer:S1", "button:S2 Restart", "button:Heal", "count:S2",
        "text:S2 leader", "ticket:Bob", "client:Bob", "snapshot:S1", "side:S1", "message:RequestVote",
        "text:heartbeat and response",
    ]  # fmt: skip
    assert broken(links(*absent) + CRASH) == absent


@pytest.mark.long
@pytest.mark.parametrize(
    ("link", "rest"),
    [
        ("timer:S2", block("watch", "hide: timers")),
        ("card:S2", block("watch", "hide: other_servers")),
        ("value:S1", question()),
        ("entry:S1 2", block("do", "request y=1\nrun 60ms\n" * 40)),
        ("card:S1", block("sliders", "story pipelining")),
    ],
    ids=["detail", "server", "question", "fold", "sliders"],
)
def test_what_the_stage_hides_is_an_error(broken, link, rest):
    assert broken(links(link) + rest) == [link]


def test_a_link_to_a_hidden_server_is_no_error(broken):
    assert broken(links("server:S2", "card:S1") + block("watch", "hide: other_servers")) == []


@pytest.mark.long
def test_a_fact_is_tested_when_its_words_appear(window, lesson):
    body = f"[Before](fact:not crashed(S2)){CRASH}[After](fact:not crashed(S2))"
    [fault] = check_pointers(window, lesson(body))
    assert not isinstance(fault, PointerWarning)
    assert fault.line == len((HEAD + body).splitlines())
    assert fault.sentence.startswith("the fact “not crashed(S2)” is false")


@pytest.fixture
def warning(window, lesson):
    def only_finding(body):
        [fault] = check_pointers(window, lesson(body))
        assert isinstance(fault, PointerWarning)
        return fault.sentence

    return only_finding


def test_quotes_of_former_labels_of_commits_point_at_the_committed_log(window, lesson):
    quotes = links("text:committed to #2", "text:to #2", "text:committed this")
    assert check_pointers(window, lesson(quotes)) == []


def add_rewording(monkeypatch, former, successor):
    monkeypatch.setattr(former_words, "REWORDED", (*former_words.REWORDED, (former, successor)))


@pytest.mark.parametrize("servers", [3, 9])
def test_links_to_the_lines_about_the_disk_find_the_shelves(window, lesson, servers):
    quotes = "on disk", "on disk: term 1", "only in memory", "wiped from memory", "lost"
    body = block("watch", "show: memory") + links(*(f"text:S2 {quote}" for quote in quotes))
    head = HEAD.replace("servers: 3", f"servers: {servers}")
    assert check_pointers(window, lesson(body, head)) == []


def test_a_line_in_the_table_keeps_the_links_to_a_reworded_text(window, broken, monkeypatch):
    quotes = ["text:S2 stable storage"]
    body = block("watch", "show: memory") + links(*quotes)
    assert broken(body) == quotes
    add_rewording(monkeypatch, "stable storage", "disk")
    assert broken(body) == []
    former, successor = (
        pointed_places(read_pointer(f"text:S2 {words}", 3), window.stage)
        for words in ("stable storage", "disk")
    )
    assert former == successor != []


def test_one_row_keeps_the_links_to_a_reworded_button_on_a_card(broken, monkeypatch):
    id_, old, title = listing._WORDS[acts.Crash]
    body = CRASH.replace("Crash S2.", f"[Crash](button:S2 {old}) S2.")
    monkeypatch.setitem(listing._WORDS, acts.Crash, (id_, "Switch off", title))
    assert broken(body) == [f"button:S2 {old}"]
    add_rewording(monkeypatch, old, "Switch off")
    assert broken(body) == []


def test_a_row_keeps_the_links_to_a_reworded_button_of_the_window(broken, monkeypatch):
    add_rewording(monkeypatch, "Open the toolbox…", "Show all tools")
    assert broken(links("button:Open the toolbox")) == []


def test_a_drawn_word_ignores_the_former_labels_that_contained_it(window, broken, monkeypatch):
    assert broken(links("text:leader")) == []
    before = pointed_places(read_pointer("text:leader", 3), window.stage)
    add_rewording(monkeypatch, "obeys the leader", "follower")
    assert pointed_places(read_pointer("text:leader", 3), window.stage) == before != []


def test_a_quote_of_a_removed_text_is_only_a_warning(warning, monkeypatch):
    add_rewording(monkeypatch, "purple haze", "")
    assert "may have reworded" in warning(links("text:S1 purple haze"))


def test_a_quote_of_former_words_keeps_their_note_on_the_card(broken, monkeypatch):
    script = "partition S1\nrequest y=1 to S1\nrun 20ms\ntimeout S2\nrun 100ms\nheal\nuntil S1.last_log_term == 2"
    body = block("do", script) + links("text:S1 deleted y=1")
    assert broken(body) == []
    monkeypatch.setattr(news, "entries_words", lambda entries: f"entry {entries[0].index}")
    assert broken(body) == ["text:S1 deleted y=1"]
    add_rewording(monkeypatch, "deleted {key}={value}", "deleted entry {index}")
    assert broken(body + "\n") == []  # Parsed lessons are cached by their bytes.


def test_a_folded_fact_may_become_false(broken):
    assert broken(links("fact:up(S2)") + CRASH) == []


def test_an_open_task_may_outlast_its_pointer(broken):
    assert broken("Text." + CRASH.replace("Crash S2.", "Crash S2, not [S3](timer:S3).")) == []


@pytest.mark.long
def test_a_fact_that_a_stray_move_breaks_is_a_warning(warning):
    assert "stray crash" in warning("Text." + CRASH + links("fact:up(S3)"))


def test_a_passage_that_reopens_beside_another_moment_is_a_warning(warning, monkeypatch):
    open_passage = LessonRun.open_passage

    def open_in_the_present(run, text):
        present = run.session.cursor
        open_passage(run, text)
        run.session.restore_cursor(present)

    monkeypatch.setattr(LessonRun, "open_passage", open_in_the_present)
    monkeypatch.setattr(PassageFolder, "follow", lambda _: None)
    assert "reopened" in warning(links("fact:up(S2)") + CRASH)


@pytest.mark.long
def test_a_question_that_fits_only_before_its_task_is_an_error(window, lesson):
    [fault] = check_pointers(window, lesson("Text." + CRASH + question("Why [this](timer:S2)?")))
    assert not isinstance(fault, PointerWarning)
    assert "timer:S2" in fault.sentence


@pytest.mark.long
def test_a_warning_does_not_fail_the_command(qapp, lesson):
    path = lesson("Text." + CRASH + links("fact:up(S3)")).path
    result = CliRunner().invoke(check, ["--json", str(path)])
    assert result.exit_code == 0
    assert "up(S3)" in str(json.loads(result.stdout)[0]["warnings"])


@pytest.mark.long
def test_tasks_questions_explanations_and_hints_are_checked(broken):
    targets = [f"entry:{index}" for index in range(5, 10)]
    task, hint, *asked = (links(target).strip() for target in targets)
    body = CRASH.replace("Crash S2.", task) + block("hint", hint) + question(*asked)
    assert broken("Text." + body) == targets


@pytest.mark.long
def test_the_question_of_a_decision_is_checked(broken):
    decision = "```{decide} Does [this](entry:9) count?\nmessage: RequestVote S2 -> S3\n```"
    assert broken("Text." + block("do", "timeout S2") + decision) == ["entry:9"]


@pytest.fixture
def label(window, lesson):
    window.lessons.active.start(lesson(links("entry:S2 2", "entry:2") + "\n# End\nText."), 0)
    for _ in range(3):
        QApplication.processEvents()
    return next(label for label in window.findChildren(PointingLabel) if label.isVisible())


def test_hovering_outlines_the_tile(window, label):
    label.linkHovered.emit("entry:S2 2")
    logs, [place] = window.stage.logs, window.lessons.outline.places
    corner = logs.viewport().mapTo(window, QPoint())
    assert place.box == pytest.approx(logs.grid.cell(2, 1).moved(corner.x(), corner.y()))


def test_the_outline_ends_when_the_mouse_leaves(window, label):
    label.linkHovered.emit("entry:S2 2")
    QApplication.sendEvent(label, QEvent(QEvent.Type.Leave))
    assert not window.lessons.outline.places


def test_the_outline_ends_with_its_step(window, label):
    label.linkHovered.emit("entry:S2 2")
    window.lessons.steps.next()
    assert not window.lessons.outline.places


def test_tab_outlines_each_target_in_turn(window, label):
    label.setFocus(Qt.FocusReason.TabFocusReason)
    counts = []
    for _ in range(3):
        QTest.keyClick(label, Qt.Key.Key_Tab)
        counts.append(len(window.lessons.outline.places))
    assert counts == [1, 3, 0]


def test_a_handout_has_only_the_words(qapp, lesson):
    link = "[these words](fact:S1.term > 0)"
    body = links("entry:S2 2") + CRASH.replace("Crash S2.", link) + question(link, link, link)
    linked = handout(lesson(body).parse(), answers=True)
    assert linked == handout(lesson(without_pointers(body)).parse(), answers=True)


def test_a_page_has_only_the_words():
    tree = text_tree("[the request](message:RequestVote S1 -> S2)", {})
    assert tree == text_tree("[the request](server:S1)", {})


def test_the_command_fails_if_a_thing_is_not_drawn(qapp, lesson):
    result = CliRunner().invoke(check, [str(lesson(links("entry:9")).path)])
    assert result.exit_code == 1
    assert "“entry:9” isn't drawn" in result.output


REWORDED = (
    "text:3 of 5 servers",
    "text:S1 its voters",
    "count:S1 votes from S1",
    "value:S1 +3",
    "text:S1 S1 S2",
    "text:S1 catch up",
)


@pytest.mark.long
@pytest.mark.parametrize("wrong", [(), ("text:S2 leader", "value:S1 x=1")])
def test_only_a_quote_of_a_reworded_text_is_a_warning(qapp, lesson, wrong):
    result = CliRunner().invoke(check, ["--json", str(lesson(links(*REWORDED, *wrong)).path)])
    [found] = json.loads(result.stdout)
    assert (result.exit_code, len(found["faults"])) == (bool(wrong), len(wrong))
    assert all(link in str(found["warnings"]) for link in REWORDED)


def test_a_value_without_room_is_only_a_warning(window, lesson):
    values = [f"{key}=123456" for key in "abcdef"]
    writes = block("do", "\n".join(f"request {value}\nrun 100ms" for value in values))
    writes += block("watch", "show: values")
    faults = check_pointers(window, lesson(writes + links(*(f"value:S1 {it}" for it in values))))
    assert {*map(type, faults)} == {PointerWarning}


def test_a_pointer_at_what_a_state_machine_lacks_is_only_a_warning(window, lesson):
    head = HEAD.replace("  request x=10\n", "").replace(
        "seed:", "cluster: machine=seats reads=local\nseed:"
    )
    stale = "partition S3\nrequest book Bob to S1\nrun 90ms\nrequest get to S3\nrun 50ms"
    body = block("do", stale) + links("value:S3 none", "value:S3 free", "value:S3 seat 1")
    assert {*map(type, check_pointers(window, lesson(body, head)))} == {PointerWarning}


@pytest.mark.long
@pytest.mark.parametrize(("start", "server"), [("", ""), ("  elect S1\n", "S3 ")])
def test_lose_or_hold_points_at_the_arrows_and_their_key(broken, start, server):
    head = f"---\ntitle: Arrows\nservers: 3\nchallenge: true\nstart: |\n  whiteboard on\n{start}---\n# Look\n"
    body = CRASH.replace("Crash S2.", f"Crash S2. [Arrow](button:{server}Lose or hold)")
    assert not broken(body, head)


def test_a_challenge_without_mishaps_has_no_arrows(broken):
    head = "---\ntitle: Plain\nchallenge: true\nmoves: [elect, crash]\nstart: |\n  whiteboard on\n  elect S1\n---\n# Look\n"
    assert broken(links("button:Lose or hold") + CRASH, head)
