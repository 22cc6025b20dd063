"""A saved plan has one copy of each lesson, below its slides."""

import attrs
import pytest
from PIL import Image

from raftviz.resources import DATA_VARIABLE
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.slides.class_plan import ClassPlan, read_plan
from raftviz.teaching.slides.embedded_files import embedded_lesson, file_directives
from raftviz.teaching.slides.lesson_copies import with_lessons

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

HEAD = "---\ntitle: A\n---\n\n"
SLIDES = """\
- 1 min: [One](lesson:split-votes#you-are-chance) My *note*.

- 2 min: [Two](lesson:split-votes)
"""


def read(text):
    return read_plan(text.encode())


def saved(slides=SLIDES, folders=()):
    return with_lessons(read(HEAD + slides), folders).text


def test_the_slides_stay_as_they_were_typed():
    assert saved().startswith(HEAD + SLIDES)


def test_slides_share_the_copy_of_their_lesson():
    assert saved().count("{file}") == 1
    assert all(slide.lesson_copy for slide in read(saved()).slides)


def test_saving_again_changes_nothing():
    assert with_lessons(read(saved()), ()).text == saved()


def test_a_copy_keeps_its_pictures(tmp_path, monkeypatch):
    (course := tmp_path / "lessons").mkdir()
    Image.new("RGB", (40, 30)).save(course / "card.png")
    (course / "01-card.md").write_text(f"{HEAD}# A card\n\n![A card](card.png)\n", encoding="utf-8")
    monkeypatch.setenv(DATA_VARIABLE, str(tmp_path))
    (slide,) = read(saved("- 1 min: [A card](lesson:card)\n")).slides
    assert embedded_lesson(slide).pictures


def test_a_slide_takes_its_copy_to_an_assignment():
    slide = read(saved()).slides[0]
    homework = attrs.evolve(slide, points=1, source="")
    plan = read(ClassPlan("B", (slide, homework)).text)
    assert [other.content for other in plan.slides] == [slide.content] * 2


def test_two_versions_of_a_lesson_stay_apart():
    first, second = read(saved()).slides
    second = attrs.evolve(second, directives=file_directives("split-votes", "Other", {}))
    plan = read(ClassPlan("B", (first, second)).text)
    assert [slide.content for slide in plan.slides] == [first.content, second.content]


def test_homework_without_a_copy_gets_none_from_another_slide():
    plan = read(saved(f"{SLIDES}\n- 1 point: [Three](lesson:split-votes)\n"))
    assert [bool(slide.lesson_copy) for slide in plan.slides] == [True, True, False]


def test_a_link_to_the_teachers_own_lesson_stays_a_link(tmp_path):
    (tmp_path / "mine.md").write_bytes(b"---\ntitle: A\n---\n# One\n\nA text.\n")
    stops = "- 1 min: [B](lesson:mine)\n  ```{stops}\n  one start: Mine.\n  ```\n"
    plan = read(saved(f"{stops}- 1 min: [C](lesson:mine)\n", [tmp_path]))
    assert [bool(slide.lesson_copy) for slide in plan.slides] == [True, False]


def test_a_slide_can_be_typed_below_the_copies():
    plan = read(f"{saved()}\n- 1 min: **Last**\n")
    assert [slide.title for slide in plan.slides] == ["One", "Two", "Last"]


def test_a_note_among_the_copies_is_refused():
    text = f"{saved()}\nMy note.\n"
    with pytest.raises(ScriptError, match="isn't part of any slide") as error:
        read(text)
    assert error.value.line == text.count("\n")
