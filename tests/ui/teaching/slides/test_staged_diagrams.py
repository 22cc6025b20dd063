"""Lessons and slides can show the diagram in place of the stage."""

from html import escape
from pathlib import Path
from textwrap import indent

import pytest
from PySide6.QtGui import QFont

from raftviz.core.changes.change import ChangeKind
from raftviz.core.session.selection import PickedServer
from raftviz.core.session.staged_diagram import diagram_of
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.authoring.checker import check_file
from raftviz.teaching.lessons.authoring.diagram_checks import NEVER_SHOWN
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.parser import decode_lesson
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.solution_walk import walk
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.preparation import preparing, stop_faults
from raftviz.teaching.slides.stop_pages import stop_pages
from raftviz.ui.stage.diagram.drawing.words import sheet_description
from raftviz.ui.stage.diagram.layout.growth import shown_items
from raftviz.ui.stage.diagram.layout.placement import PlacedMark
from raftviz.ui.stage.diagram.layout.sizes import SLIDE_FONT_PX
from raftviz.ui.stage.diagram.widgets.staged_layout import GrowingDiagram
from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart, composing
from raftviz.ui.teaching.slides.console_stage import ConsoleStage
from tests.ui.teaching.export.homework_pages import OWN_LESSON, write_homework
from tests.ui.teaching.export.pages import block_of, write_page
from tests.ui.teaching.slides.class_window import begin, one_screen, person, press  # noqa: F401

pytestmark = pytest.mark.usefixtures("qapp")

HEAD = """---
title: Order
servers: 3
seed: 1
cluster: no_op=off
start: |
  whiteboard on
  bookmark "before"
  elect S1 with S2
  bookmark "elected"
---

# Copies

Watch the order.
"""
WATCH = "\n```{watch}\ndiagram: before\n```\n"
PLAY = "\n```{play} S1 commits.\nrequest x=1 to S1\ncopy S1 -> S2\n```\n"
QUESTION = "\n```{predict} Is it committed?\n- [x] Yes\n- [ ] No\nbecause: Two store it.\n```\n"
TASK = "\n```{until} Crash S3.\ncrashed(S3)\n```\n\n```{solution}\ncrash S3\n```\n"
POINT = "\n```{point} Who leads?\nservers: S1, S2\nwhere: it == leader\n```\n"
LESSON = HEAD + WATCH + PLAY + QUESTION

PLAN = "---\ntitle: Class\n---\n\n"
MOMENT = """- 5 min: **Figure 8**

  ```{moment}
  scenario: figure-8-moves
  picture: figure
  diagram: start
  diagram_at: (a), (b)
  ask: (c)
  ```

  ```{stops} bookmarks
  ```
"""
LINK = "- 5 min: [Order](lesson:own)\n"


def lesson_of(text: str):
    return decode_lesson(text.encode(), "own", "")


def prepared(item: str, folder: Path):
    (folder / "own.md").write_text(LESSON, encoding="utf-8")
    return result_of(preparing(read_plan((PLAN + item).encode()).slides[0], folder, ()))


def sheets_of(slide):
    """Yield the sheet and the moment of each stop with a diagram."""
    growing, number = GrowingDiagram(1800, 600, QFont().family(), 13), 0
    while slide.has_stop(number):
        slide.restore(slide.stops[number])
        number += 1
        if sheet := growing.sheet_at(slide.session.moment):
            yield sheet, slide.session.moment


@pytest.mark.parametrize(
    ("blocks", "shown"),
    [
        (PLAY + WATCH + QUESTION, [False, True, True]),
        (QUESTION + WATCH, [False, True]),
        (WATCH + PLAY + WATCH.replace("before", "off"), [True, False]),
        (WATCH + TASK, [False, True]),
        (WATCH + POINT, [False, True]),
        (WATCH + "\n# Next\n\nText.\n", [True, False]),
    ],
    ids=["later passage", "after answer", "off", "task", "point", "next step"],
)
def test_the_passages_that_show_the_diagram(blocks, shown):
    lesson = lesson_of(HEAD + blocks)
    parts = walk(LessonRun(lesson), range(len(lesson.steps)))
    assert [diagram_of(part.start.moment) is not None for part in parts] == shown


def test_a_reopened_answer_keeps_the_diagram_that_it_had_before_a_play():
    run = LessonRun(lesson_of(HEAD + POINT + WATCH + PLAY))
    run.solve(run.current.step)
    run.open_passage(next(text for text in run.folding.texts if text.is_result))
    assert diagram_of(run.session.moment) is not None


def test_a_reopened_passage_has_its_own_picture():
    run = LessonRun(lesson_of(HEAD + PLAY + WATCH))
    run.solve(run.current.step)
    run.open_passage(run.folding.texts[0])
    assert diagram_of(run.session.moment) is None


@pytest.mark.parametrize(
    ("lines", "named"),
    [
        ("diagram: befor", "“befor”"),
        ("diagram: before\nlanes: S1, S4", "“S4”"),
        ("diagram: before\nfollow: S3 1", "“S3 1”"),
        ("diagram: before\nfollow: Bob", "“follow”"),
        ("lanes: S1", "“lanes”"),
        ("diagram: before\nmessages: lines", "“messages”"),
        (
            'diagram: elected\n```\n```{do}\nbranch "b" from "before"\nelect S1 with S3 S2',
            "“elected”",
        ),
        ("diagram: before\n```\n```{watch}\ndiagram: off", NEVER_SHOWN),
    ],
)
def test_the_checker_names_what_is_wrong(tmp_path, lines, named):
    path = tmp_path / "own.md"
    path.write_text(LESSON.replace("diagram: before", lines), encoding="utf-8")
    (fault,) = check_file(path, set())
    assert named in fault.sentence


@pytest.mark.parametrize(("lines", "named"), [("(z)", "“(z)”"), ("(b)\n  follow: S4 2", "“S4 2”")])
def test_the_checker_names_what_a_slide_lacks(tmp_path, lines, named):
    slide = read_plan((PLAN + MOMENT.replace("(b)", lines)).encode()).slides[0]
    (fault,) = stop_faults(slide, tmp_path)
    assert named in fault.sentence


def test_a_diagram_in_an_existing_watch_keeps_the_edition():
    texts = (
        LESSON.replace("diagram: before", f"pause: yes{more}")
        for more in ("", "\ndiagram: start\nlanes: S1")
    )
    assert len({edition_of(text.encode()) for text in texts}) == 1


@pytest.mark.parametrize("item", [MOMENT, LINK], ids=["moment", "lesson"])
def test_a_slide_grows_on_one_sheet(tmp_path, item):
    (sheet, first), *later = sheets_of(prepared(item, tmp_path))
    assert all(other is sheet for other, _ in later)
    assert len(shown_items(sheet.panels[0].places, first)) < len(
        shown_items(sheet.panels[0].places, later[-1][1])
    )


def test_a_slide_follows_an_entry_on_chosen_lanes(tmp_path):
    item = MOMENT.replace("(b)", "(b)\n  lanes: s1, S2\n  follow: S1 2")
    places = next(sheets_of(prepared(item, tmp_path)))[0].panels[0].places
    assert ([*places.ys], places.diagram.scope.filter.entry.text) == ([1, 2], "x=B")


def test_a_vote_hides_the_commit_until_the_answer(tmp_path):
    shows_commit = [
        any(
            isinstance(item, PlacedMark) and item.mark.kind is ChangeKind.COMMIT
            for item in shown_items(sheet.panels[0].places, now)
        )
        for sheet, now in sheets_of(prepared(LINK, tmp_path))
    ]
    assert shows_commit[-2:] == [False, True]


def followed_diagram(blocks: str = ""):
    """Return the diagram of an entry that S2 stores only in term 2."""
    moves = (
        "\n```{do}\nrequest x=1 to S1\ncrash S1\nrestart S1\nelect S1 with S2\ncopy S1 -> S2\n```\n"
    )
    watch = WATCH.replace("before", "elected\nfollow: S1 1")
    now = LessonRun(lesson_of(HEAD + moves + watch + blocks)).session.moment
    return GrowingDiagram(1800, 500, QFont().family(), 13).sheet_at(now).panels[0].places.diagram


def test_a_followed_entry_has_arrows_only_for_votes_and_copies():
    requests = [arrow for arrow in followed_diagram().arrows if not arrow.is_response]
    assert [arrow.label for arrow in requests] == ["vote? term 2", "copy x=1"]


@pytest.mark.parametrize("is_asked", [False, True])
def test_a_followed_copy_names_its_term_except_during_a_question(is_asked):
    marks = followed_diagram(QUESTION if is_asked else "").marks
    assert ("stores in term 2" in notes_on(2, marks)) is not is_asked


def notes_on(lane: int, marks) -> list[str]:
    return [note.text for mark in marks if mark.lane == lane for note in mark.notes]


def marks_after(moves: str, settings: str = ""):
    blocks = f"\n```{{do}}\n{moves}\n```\n" + WATCH.replace("before", f"elected\n{settings}")
    session = LessonRun(lesson_of(HEAD + blocks)).session
    growing = GrowingDiagram(3000, 500, QFont().family(), 13)
    return growing.sheet_at(session.moment).panels[0].places.diagram.marks


WRITE = "request x=1 to S1 from C1\n"
REPEATED = WRITE + "copy S1 -> S2 but lose result\nwake C1 to S1\ncopy S1 -> S2"
OLD_ENTRY = WRITE + "crash S1\nrestart S1\nelect S1 with S2\ncopy S1 -> S2\n"


@pytest.mark.parametrize(
    ("moves", "lane", "note"),
    [
        (REPEATED, 1, "result lost"),
        (WRITE + "elect S2 with S3\nwake C1 to S2", 2, "asks again"),
        (OLD_ENTRY + "request x=2 to S1", 1, "2 copies, but earlier term"),
    ],
    ids=["lost result", "other leader", "old entry"],
)
def test_what_decides_has_one_note_of_its_own(moves, lane, note):
    assert notes_on(lane, marks_after(moves)).count(note) == 1


def test_the_reason_for_a_refusal_is_not_read_as_that_for_stepping_down():
    marks = marks_after(WRITE + "elect S2 with S1")
    (mark,) = (mark for mark in marks if mark.kind is ChangeKind.STEP_DOWN)
    assert mark.words == "steps down"
    assert "no: my log is newer" in [sign.shown_text for sign in mark.signs]


def test_a_copy_names_a_sender_without_a_lane():
    assert notes_on(2, marks_after(WRITE + "copy S1 -> S2", "lanes: S2, S3")) == ["from S1"]


def test_a_commit_names_its_entry_unless_the_diagram_follows_it():
    marks = marks_after(OLD_ENTRY + "request x=2 to S1\ncopy S1 -> S2", "follow: S1 1")
    assert "commits x=2: S1, S2 (along with x=1)" in notes_on(1, marks)


@pytest.mark.parametrize("detail", ["disks", "memory"])
def test_what_a_question_hides_about_disks_returns_with_its_answer(detail):
    watch = WATCH.replace("before", f"before\nhide: {detail}, conclusions")
    parts = walk(LessonRun(lesson_of(HEAD + watch + QUESTION)), range(1))
    assert [part.start.moment.secrecy.shows(detail) for part in parts] == [False, True]


def test_two_held_responses_to_one_server_both_fit():
    held = "\n```{do}\ncopy S1 -> S2 S3 but hold response\n```\n"
    now = LessonRun(lesson_of(HEAD + held + WATCH.replace("before", "start"))).session.moment
    places = GrowingDiagram(900, 500, QFont().family(), 13).sheet_at(now).panels[0].places
    assert sum(placed.arrow.fate == "flying" for placed in places.arrows) == 2


def test_a_decision_shows_the_stage():
    decision = "\n```{do}\nelect S3\n```\n" + QUESTION.replace("because:", "you: S1\nbecause:")
    assert diagram_of(LessonRun(lesson_of(HEAD + WATCH + decision)).session.moment) is None


def test_pdf_slides_have_the_diagram_at_the_named_stops(tmp_path):
    pages = result_of(stop_pages("", prepared(MOMENT, tmp_path)))
    assert [page.has_diagram for page in pages] == [True, True, False, False, False]


def test_a_page_shows_a_diagram_below_a_question_only_after_the_answer(tmp_path):
    path = write_page(tmp_path / "page.html", shared_step(lesson_of(HEAD + QUESTION + WATCH), 0))
    tracks = block_of(path, "data")["slides"][0]["panes"][0]["sheets"]["tracks"]
    assert [any(track[1::2]) for track in tracks] == [False, True]


@pytest.mark.slow
def test_handouts_and_homework_pages_describe_the_diagram(tmp_path):
    text = HEAD + WATCH + QUESTION
    lesson, path = lesson_of(text), tmp_path / "homework.html"
    now = LessonRun(lesson).session.moment
    words = sheet_description(GrowingDiagram(900, 500, QFont().family(), 13).sheet_at(now), now)
    sections = result_of(composing("", [HandoutPart("", (lesson, range(1)))], answers=False))
    write_homework(path, OWN_LESSON, text)
    assert any(escape(words) in section.html for section in sections)
    assert any(words in symbol for symbol in block_of(path, "data")["symbols"])


@pytest.mark.slow
@pytest.mark.usefixtures("one_screen")
def test_both_screens_show_the_stage_again_for_a_what_if(person, tmp_path, qtbot):  # noqa: F811
    (tmp_path / "class.plan.md").write_text(
        PLAN + MOMENT + indent(QUESTION, "  "), encoding="utf-8"
    )
    show, window = begin(person), person.window
    press(person, "present")
    qtbot.addWidget(console := ConsoleStage(window.context, window.theme))
    stages = window.stage, console.stage
    assert all(stage.diagram.isVisibleTo(stage) for stage in stages)
    assert window.stage.diagram.font_px >= SLIDE_FONT_PX
    show.pointer.point_at(PickedServer(2))
    assert all(stage.diagram.isHidden() for stage in stages)
    show.pointer.choose(0)
    assert show.detours.current
    assert diagram_of(person.session.moment) is None


@pytest.mark.parametrize(
    ("form", "branches", "responses"), [("arrows", [False] * 2, [2, 3]), ("combs", [True] * 2, [2])]
)
def test_an_author_chooses_combs_although_arrows_fit(form, branches, responses):
    """A comb keeps only the response that the commit has counted."""
    blocks = f"\n```{{do}}\n{WRITE}copy S1 -> S2 S3\n```\n"
    blocks += WATCH.replace("before", f"elected\nmessages: {form}")
    moment = LessonRun(lesson_of(HEAD + blocks)).session.moment
    (panel,) = GrowingDiagram(3000, 500, QFont().family(), 13).sheet_at(moment).panels
    arrows = panel.places.arrows
    assert [it.is_branch for it in arrows if not it.arrow.is_response] == branches
    assert [(it.arrow.flight.source, it.is_branch) for it in arrows if it.arrow.is_response] == [
        (server, False) for server in responses
    ]
