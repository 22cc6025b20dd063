"""In version 1 of a scenario, a ``note`` line is either a caption or a private note."""

import pytest

import raftviz
from raftviz.compat.scenario_notes import PRIVATE_NOTES
from raftviz.core.scenario.parser import parse_scenario
from raftviz.files.session_file import SessionLoader, as_saved
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.slider_parser import read_sliders
from raftviz.teaching.lessons.parsing.teacher_notes import public_directive
from raftviz.teaching.slides.slide_runs import moment_directive, reading_slide_run

LOOK = 'look "main" at 0ms\nend'
TYPED = 'raft 1\ncluster 3\nrun 1ms\nbookmark "A write"\nnote Hello'


@pytest.mark.parametrize(
    ("line", "ending", "is_caption"),
    [
        ('bookmark "A write"', "", False),
        ('branch "main"', "", False),
        ("bookmark caption", "", True),
        ('bookmark "story step 12"', "", True),
        ("bookmark caption", LOOK, True),
        ('bookmark "story step 12"', LOOK, True),
        ('bookmark "A write"', LOOK, False),
        ('bookmark "story step 1 again"', LOOK, False),
        ('branch "main"', LOOK, False),
    ],
)
def test_a_note_is_a_caption_if_it_was_written_as_one(line, ending, is_caption):
    (placed,) = parse_scenario(f"raft 1\ncluster 3\n{line}\nnote Hello\n{ending}").statements
    expected = ("Hello", "") if is_caption else ("", "Hello")
    assert (placed.statement.caption, placed.statement.note) == expected


@pytest.mark.parametrize("place", ["embedded", "linked", "students' copy"])
def test_a_slide_keeps_the_captions_of_a_typed_scenario(place, tmp_path):
    (tmp_path / "typed.raft").write_text(TYPED, encoding="utf-8")
    embedded = [Directive("session", "", TYPED.splitlines(), 0)]
    directives = {
        "embedded": embedded,
        "linked": [moment_directive({"scenario": "typed"})],
        "students' copy": [*map(public_directive, embedded)],
    }
    (mark,) = result_of(reading_slide_run(directives[place], tmp_path)).session.bookmarks
    assert mark.caption == "Hello"


def test_a_lessons_sliders_keep_their_captions():
    study = read_sliders(Directive("sliders", "", [*TYPED.splitlines(), "slider pipeline 1..2"], 1))
    assert study.scenario.statements[-1].statement.caption == "Hello"


@pytest.mark.parametrize(
    ("text", "notice"),
    [
        (TYPED, PRIVATE_NOTES),
        (TYPED.replace("note", "caption"), ""),
        (TYPED.replace('"A write"', "caption"), ""),
        (TYPED.replace("raft 1", "raft 2"), ""),
        (f"{TYPED}\n{LOOK}", ""),
    ],
)
def test_only_notes_that_used_to_be_shown_get_a_notice(text, notice):
    assert parse_scenario(text).export_notice == notice


def test_python_warns_when_it_exports_such_a_run_but_not_when_it_saves_it(tmp_path):
    (tmp_path / "typed.raft").write_text(TYPED, encoding="utf-8")
    simulation = raftviz.open(tmp_path / "typed.raft")
    simulation.save(tmp_path / "own.raft")
    with pytest.warns(UserWarning, match=PRIVATE_NOTES):
        simulation.save(tmp_path / "out.jsonl")


def test_saving_an_old_run_again_loses_nothing():
    saved = as_saved('raft 2\ncluster 3\nbookmark "story step 1"\ncaption A\nbookmark "B"\nnote C')
    loader = SessionLoader(saved.replace("raft 2", "raft 1").replace("caption", "note"))
    result_of(loader.working())
    assert (loader.is_lossless, loader.writer.text) == (True, saved)
