"""The name of a stop says what the stop shows, so a teacher's sentence stays with its picture."""

import pytest

from raftviz.teaching.homework.assignment_check import check_with_homework
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.slides.class_plan import ClassPlan, Slide, read_plan
from raftviz.teaching.slides.embedded_files import file_directives
from raftviz.teaching.slides.stop_choices import StopChoices
from tests.teaching.slides.prepared_slides import prepared

MOVES = ("elect S1 with S2", "request x=1 to S1", "crash S3", "restart S3", "crash S3", "crash S2")


def slide_with(moves, name=""):
    head = "---\ntitle: A\nservers: 3\nseed: 1\ncluster: no_op=off\nstart: whiteboard on\n---\n# Step\n"
    text = head + "".join(f"```{{play}} A move.\n{move}\n```\n" for move in moves)
    stops = StopChoices(sentences={name: "Mine."}).directive if name else None
    return Slide(1, "A", lesson="own", directives=file_directives("own", text, {}), stops=stops)


def stops_with_a_sentence(slide):
    return [(stop.name, stop.numbered_name) for stop in prepared(slide).stops if stop.sentence]


def test_stops_are_named_after_their_events():
    assert [stop.name.removeprefix("step ") for stop in prepared(slide_with(MOVES)).stops] == [
        "start", "S1 wins term 1", "S1 appends entry 1", "S3 stops", "S3 starts", "S3 stops (2)", "done",
    ]  # fmt: skip


def test_a_sentence_follows_a_shifted_stop():
    name = "step S1 appends entry 1"
    assert stops_with_a_sentence(slide_with(MOVES, name)) == [(name, "step 3")]
    shifted = slide_with(("crash S2", "restart S2", *MOVES), name)
    assert stops_with_a_sentence(shifted) == [(name, "step 5")]


def test_a_number_stands_for_the_stop_at_this_position():
    assert stops_with_a_sentence(slide_with(MOVES, "step 4")) == [("step S3 stops", "step 4")]


def test_a_slide_names_the_stop_that_its_lesson_lacks():
    (unknown,) = prepared(slide_with(MOVES, "step S2 wins term 1")).unknown_stops
    assert "S2 wins term 1" in unknown.message


def test_a_sentence_replaces_only_the_text_of_its_stop_on_a_page():
    (run,) = prepared(slide_with(MOVES[:3], "step S1 appends entry 1")).shared_runs("A")
    assert run.texts == ["A move.", "Mine.", "A move."]


def test_the_check_of_a_plan_finds_the_line_of_a_missing_stop(tmp_path):
    text = ClassPlan("A", (slide_with(MOVES, "step question"),)).text
    path = tmp_path / "a.plan.md"
    path.write_text(text, encoding="utf-8")
    fault = check_with_homework(path, set(), runs=1)[0]
    assert "step question" in text.splitlines()[fault.line - 1]


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize(
    ("lesson", "step", "number", "subject"),
    [
        ("why-agree", "one-server", 6, "done"),
        ("why-agree", "the-disk-fails", 2, "S1 stops"),
        ("a-leader-falls", "a-candidate", 3, "S3 campaigns in term 2"),
        ("replicating-a-command", "one-too-many", 5, "question"),
        ("partitions", "create-two-leaders-yourself", 7, "done"),
        ("partitions", "the-cut-heals", 2, "answer"),
    ],
)
def test_the_numbered_stops_of_saved_plans_have_not_shifted(lesson, step, number, subject):
    stops = Directive("stops", "edition 5", [f"{step} {number}: Mine."], 0)
    saved = ClassPlan("A", (Slide(1, "A", lesson=f"{lesson}#{step}", stops=stops),))
    (slide,) = read_plan(saved.text.encode()).slides
    assert stops_with_a_sentence(slide) == [(f"{step} {subject}", f"{step} {number}")]
