"""The students' copy of an assignment has no notes or comments, but work on it counts like work on the original."""

import re
from io import BytesIO
from random import Random
from textwrap import indent

import attrs
import pytest
from PIL import Image

from raftviz.benchmarks.simulated_class import simulated_work
from raftviz.core.scenario.parser import parse_scenario
from raftviz.system.packed_files import unpack_base64
from raftviz.teaching.homework.assignment import FORMER_VERSION
from raftviz.teaching.homework.hand_in import submission_with
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.student_copy import student_copy
from raftviz.teaching.homework.submission import SeenResult
from raftviz.teaching.homework.work_matching import carry_over, version_of
from raftviz.teaching.lessons.parsing.outline import FrontMatter
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.parsing.teacher_notes import (
    public_front_matter,
    without_teacher_notes,
)
from raftviz.teaching.slides.class_plan import ClassPlan, Slide, read_plan
from raftviz.teaching.slides.embedded_files import embedded_lesson, file_directives
from tests.teaching.homework import commented_work
from tests.teaching.homework.commented_work import CASE, LESSON, RUN, SECRET
from tests.teaching.homework.graded_class import assignment
from tests.teaching.homework.sample_assignments import QUESTION, answered, file_of

ORIGINAL = f"""{QUESTION}
  ```{{session}}
  raft 2
  cluster 3
  bookmark "Start"
  note The exam asks this
  at 5ms
  ```
"""
COPY = student_copy(assignment(ORIGINAL))


def lesson_slide(name, text, *files):
    file = f"```{{file}} {name}.md\n{indent(text, '| ', bool)}```\n"
    return f"- 4 points: [{name}](lesson:{name})\n" + indent("".join((file, *files)), "  ")


COMMENTED = (
    f"---\n  # {SECRET} indented\ntitle: Week #20 # {SECRET} after the title\n---\n"
    + lesson_slide("mine", LESSON)
    + f"- 2 points: Run <!-- {SECRET} in a title -->\n"
    + indent(f"```{{moment}}\nat: 30 ms # {SECRET} in a moment\n```\n", "  ")
    + indent(f"{commented_work.QUESTION}```{{session}}\n{RUN}```\n", "  ")
)
HASHES = ["2a864a21a5a6905b", "d313fddcfd52b4b5", "226ff094a6ac9333"]
PLANS = pytest.mark.parametrize(
    "text", [COMMENTED, COMMENTED.replace("---\n", "---\nform: page\n", 1)], ids=["window", "page"]
)


def points(store):
    return [item.points for item in score(assignment(ORIGINAL), file_of(COPY, store)).items]


def test_the_copy_of_a_copy_is_the_same():
    assert student_copy(assignment(COPY)) == COPY != ORIGINAL


def test_the_teachers_file_grades_work_on_the_copy():
    assert points(answered(COPY, 0)) == [2]


def test_work_on_a_copy_with_notes_counts_for_one_without():
    store = answered(ORIGINAL, 0)
    carry_over(store, assignment(COPY))
    assert points(store) == [2]


def photo(comment):
    Image.new("RGB", (8, 8)).save(file := BytesIO(), "JPEG", comment=comment)
    return file.getvalue()


DRAWING = b"<svg xmlns='http://www.w3.org/2000/svg' width='8' height='8'><!-- /home/ann --></svg>"


@pytest.mark.parametrize(
    ("name", "data"),
    [("a.jpg", photo("/home/ann")), pytest.param("a.svg", DRAWING, marks=pytest.mark.slow)],
    ids=["photo", "drawing"],
)
def test_the_copy_has_only_the_pixels_of_a_picture(name, data):
    text = f"---\ntitle: A\n---\n# One\n\n![A]({name})\n\n```{{predict}} Is it?\n- [x] Yes\n- [ ] No\n```\n"
    files = file_directives("mine", text, {name: data})
    plan = ClassPlan("A", (Slide(0, "A", lesson="mine", directives=files, points=1),))
    copy = student_copy(assignment(plan.text))
    picture = embedded_lesson(read_plan(copy.encode()).slides[0]).pictures[name]
    assert (Image.open(BytesIO(picture)).size, b"/home/ann" in picture) == ((8, 8), False)


def test_the_copy_has_no_comment_but_every_other_number_sign():
    text = COMMENTED + lesson_slide("case", CASE)
    copy = student_copy(assignment(text))
    assert SECRET not in copy
    assert sorted(map(int, re.findall(r"#(\d+)", copy))) == [*range(1, 21)]


def test_a_caption_below_a_comment_stays_apart_from_its_bookmark():
    session = read_plan(student_copy(assignment(COMMENTED)).encode()).slides[-1].directives[-1]
    assert parse_scenario(session.text) == parse_scenario(RUN)


def test_the_copy_has_the_fingerprint_and_the_editions_of_the_original():
    own, copy = assignment(COMMENTED), assignment(student_copy(assignment(COMMENTED)))
    versions = (
        [attrs.evolve(item, work_keys=()) for item in version_of(it).items] for it in (own, copy)
    )
    assert (copy.fingerprint, next(versions)) == (own.fingerprint, next(versions))
    assert copy.items[0].work_keys("") == own.items[0].work_keys("")


def test_the_copy_has_the_hashes_that_a_release_with_comments_in_its_pages_had():
    copy = assignment(student_copy(assignment(COMMENTED)))
    assert [copy.fingerprint, *(item.edition("") for item in copy.items)] == HASHES


def test_a_copy_of_the_copy_has_these_editions_too():
    copy = student_copy(assignment(COMMENTED))
    assert student_copy(assignment(copy)) == copy


def test_a_copy_whose_run_was_edited_has_another_edition():
    edited = assignment(student_copy(assignment(COMMENTED)).replace("crash S2", "crash S3"))
    assert edited.items[0].edition("") != assignment(COMMENTED).items[0].edition("")


@pytest.mark.slow
@PLANS
def test_work_with_and_without_comments_gets_the_same_points_from_both(text):
    versions = assignment(text), assignment(student_copy(assignment(text)))
    for given in versions:
        work = {item.id: simulated_work(item.lesson_for("1"), Random(0), 1) for item in given.items}
        results = {item.id: SeenResult(item.edition("1"), None) for item in given.items}
        file = attrs.evolve(submission_with(given, "Ada", "1", work), results=results)
        for grader in versions:
            assert [item.points for item in score(grader, file).items] == [4, 2]


def test_a_private_paragraph_still_delays_the_actions_after_a_question():
    lesson = LESSON.replace(
        f"<!-- {SECRET} that delays the actions below -->", "::: notes\nMine\n:::"
    )
    own, copy = (
        [type(block) for block in read_lesson(text, "mine").steps[0].blocks]
        for text in (lesson, "\n".join(without_teacher_notes(lesson.splitlines())))
    )
    assert copy == own


def test_a_former_version_loses_the_comments_that_an_earlier_release_stored():
    version = version_of(assignment(QUESTION))
    question = attrs.evolve(version.items[0].questions[0], answer=f"leader.term # {SECRET}")
    former = attrs.evolve(version, items=(attrs.evolve(version.items[0], questions=(question,)),))
    text = QUESTION.replace("---\n", f"---\n{FORMER_VERSION}{former.text}\n", 1)
    packed = re.search(f"{FORMER_VERSION}(.*)", student_copy(assignment(text)))[1]
    assert b'"leader.term"' in unpack_base64(packed, 10_000)


@pytest.mark.parametrize(
    "title", ['"A # b"', "'It''s \"C#\" \\\\'", "“A b”", ">\n  A\n  b", "[Draft] #1", "A # b"]
)
def test_a_setting_keeps_its_value(title):
    lines = f"---\ntitle: {title}\n# {SECRET}\n---".splitlines()
    own = FrontMatter(lines)
    assert FrontMatter(public_front_matter(lines, own)).title == own.title


def test_a_tab_before_a_comment_doesnt_change_the_id_that_a_title_gives():
    plan = QUESTION.replace("Week 1", "Week 1\t# new")
    assert assignment(plan).id == "week-1-new"
    assert assignment(plan.replace("---\n", "---\nid: one\n", 1)).title == "Week 1"
