"""A class plan that is saved in another folder takes the files that it needs with it."""

from pathlib import Path

import attrs
import pytest
from PySide6.QtGui import QImage

from raftviz.resources import lesson_path
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.plan_check import check_lesson_or_plan
from raftviz.teaching.slides.slide_pictures import picture_files
from raftviz.ui.teaching.slides.plans import ClassPlans
from tests.teaching.lessons.sample_lessons import CRASH, HEAD
from tests.teaching.slides.sample_decks import write_deck
from tests.ui.teaching.slides.class_window import PLAN, person
from tests.ui.user import Person

pytestmark = pytest.mark.slow

__all__ = ["person"]

MORE = """- 1 min: [Included](lesson:split-votes)
- 1 min: **Mine**
  ```{moment}
  scenario: own
  ```
"""
NEEDED = {"01-mine.md", "linked.md", "art/dot.png", "own.raft"}


@pytest.fixture
def plans(person: Person, tmp_path: Path) -> ClassPlans:
    """A plan that is not in the lessons folder."""
    old = tmp_path / "old"
    (old / "art").mkdir(parents=True)
    (tmp_path / "new").mkdir()
    (tmp_path / "mine.md").unlink()
    QImage(4, 4, QImage.Format.Format_RGB32).save(str(old / "art" / "dot.png"))
    (old / "01-mine.md").write_text(f"{HEAD}{CRASH}\n![A dot](art/dot.png) [Next](lesson:linked)\n")
    for name in ("linked.md", "unused.md"):
        (old / name).write_text(HEAD + CRASH)
    (old / "own.raft").write_text("raft 1\ncluster 3\nrun 10ms\n")
    (old / "a.plan.md").write_text(PLAN.replace("#who-will-lead", "") + MORE)
    person.window.class_plans.open(str(old / "a.plan.md"))
    return person.window.class_plans


def files_in(folder: Path) -> set[str]:
    return {path.relative_to(folder).as_posix() for path in folder.rglob("*") if path.is_file()}


@pytest.mark.long
def test_the_saved_plan_has_its_files(person: Person, plans: ClassPlans, tmp_path: Path) -> None:
    plans.save_as(tmp_path / "new" / "b.plan.md")
    assert files_in(tmp_path / "new") == {*NEEDED, "b.plan.md"}
    assert check_lesson_or_plan(tmp_path / "new" / "b.plan.md", {"split-votes"}) == []
    assert "01-mine.md" in person.status


@pytest.mark.long
@pytest.mark.parametrize("answer", ["keep", "replace", "cancel"])
def test_another_lesson_with_the_same_name_is_replaced_only_on_request(
    person: Person, plans: ClassPlans, tmp_path: Path, answer: str
) -> None:
    other = tmp_path / "new" / "mine.md"
    other.write_text(HEAD + CRASH)
    plans.save_as(tmp_path / "new" / "b.plan.md")
    person.answer(answer)
    assert ("A dot" in other.read_text("utf-8")) == (answer == "replace")
    assert (tmp_path / "new" / "b.plan.md").exists() == (answer != "cancel")


@pytest.mark.not_in_wine("Wine has no symbolic links")
def test_a_link_to_a_file_outside_the_folder_is_not_copied(
    plans: ClassPlans, tmp_path: Path
) -> None:
    picture = tmp_path / "old" / "art" / "dot.png"
    picture.symlink_to(picture.rename(tmp_path / "private.png"))
    plans.save_as(tmp_path / "new" / "b.plan.md")
    assert "art/dot.png" not in files_in(tmp_path / "new")


def test_a_plan_that_moves_to_the_lessons_folder_has_its_files(
    plans: ClassPlans, tmp_path: Path
) -> None:
    plans.path.write_text("Changed by another program.")
    plans.change(plans.show.slides[::-1], 0)
    assert plans.path.parent == tmp_path
    assert files_in(tmp_path) >= NEEDED


FIGURES = "raft-overview.pdf"


@pytest.fixture
def ready_class(shipped: object, person: Person, tmp_path: Path) -> ClassPlans:
    """The second class. The lessons folder has another file with the name of its figures."""
    write_deck(tmp_path / FIGURES)
    person.window.class_plans.open(str(lesson_path("classes", "second-class.plan.md")))
    return person.window.class_plans


def figures_of(path: Path) -> set[bytes]:
    slides = read_plan(path.read_bytes()).slides
    return {file.read_bytes() for file in picture_files(slides, path.parent)}


@pytest.mark.long
@pytest.mark.parametrize("way", ["edit", "undo", "save as"])
def test_a_copy_of_a_class_has_its_own_figures(
    ready_class: ClassPlans, tmp_path: Path, way: str
) -> None:
    other = (tmp_path / FIGURES).read_bytes()
    if way == "save as":
        ready_class.save_as(tmp_path / "b.plan.md")
    else:
        ready_class.change(ready_class.show.slides[1:], 0)
    if way == "undo":
        ready_class.history.undo()
    assert ready_class.path.parent == tmp_path
    assert figures_of(ready_class.path) == figures_of(
        lesson_path("classes", "second-class.plan.md")
    )
    assert (tmp_path / FIGURES).read_bytes() == other


@pytest.mark.long
def test_the_open_slide_shows_the_copy_of_its_figure(
    ready_class: ClassPlans, tmp_path: Path, qtbot
) -> None:
    show = ready_class.show
    slides = [*show.slides]
    at = next(at for at, slide in enumerate(slides) if FIGURES in slide.picture)
    show.open(at)
    qtbot.waitUntil(lambda: show.picture is not None)
    slides[at] = attrs.evolve(slides[at], title="Mine", source="")
    ready_class.change(slides, at)
    qtbot.waitUntil(lambda: show.picture is not None)
    assert show.picture.path == tmp_path / "raft-overview-2.pdf"
