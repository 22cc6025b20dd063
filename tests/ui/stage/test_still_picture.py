"""Within a lesson's step or a slide, the ring and the cards keep their size and place."""

from pathlib import Path

import pytest
from PySide6.QtCore import QEvent, QPoint
from PySide6.QtWidgets import QApplication

from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.ui.lesson_check.resting_pictures import WindowStudent
from tests.teaching.lessons.sample_lessons import lesson_file
from tests.teaching.slides.ready_classes import CLASSES
from tests.ui.shell.lesson_layout import view_of
from tests.ui.teaching.slides.class_window import next_stop, one_screen, person, resize
from tests.ui.teaching.slides.what_if_bar import present

__all__ = ["one_screen", "person"]

COURSE = sorted((Path(__file__).parents[3] / "lessons" / "course").glob("*.md"))

HEAD = """---
title: Still
servers: 3
cluster: no_op=off
{show}start: |
  whiteboard on
  elect S1 with S2 S3
  request x=1 to S1
  copy S1 -> S2
---

# Look

Look at the cluster.
"""

QUESTION = "\n```{predict} Does S1 lead?\n- [x] Yes\n- [ ] No\nbecause: It won.\n```\n"

VOTE = "\n```{do}\ntimeout S3\nreach S3 -> S2\n```\n\n```{decide}\nmessage: RequestVote S3 -> S2\n```\n"


def playing(statement: str) -> str:
    return f"\n```{{play}} Watch.\n{statement}\n```\n"


CAUSES = {
    "an answer reveals the state machines": ("", QUESTION),
    "a card gets a note": ("", playing("elect S3 with S2")),
    "a decision hides a server": ("", VOTE),
    "a question hides the disks": (
        "show: disks, memory\n",
        "\n```{watch}\nhide: shelves\n```\n" + playing("copy S1 -> S3") + QUESTION,
    ),
    "the bug badge appears": ("show: bugs\n", playing("variant-on commit_any_term")),
}


class Places:
    """Collects the names of the pictures that differ from the first one of their step."""

    def __init__(self, window) -> None:
        self._window, self._first, self.moved = window, {}, []

    def note(self, step, name) -> None:
        QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        stage = self._window.stage
        if stage.shows_diagram:  # The cards that come back are a new picture.
            self._first.clear()
        if not stage.isVisible() or stage.shows_diagram:
            return
        plan, grid = stage.canvas.picture.plan, stage.logs.grid
        parts = [(it.mapTo(self._window, QPoint()), it.size()) for it in (stage.canvas, stage.logs)]
        cards = [grid.card(at) for at in grid.places.visible]
        # A counterexample can have a cluster of another size.
        scene, sites = (step, len(plan.servers)), tuple(len(area.servers) for area in plan.sites)
        places = {
            scene: (parts, cards, grid.shape.small),
            # In a partition, servers can swap their places. Moving one to another site changes the ring.
            (scene, sites): (plan.radius, sorted(plan.servers.values())),
        }
        if any(self._first.setdefault(key, own) != own for key, own in places.items()):
            self.moved.append((step, name))


def moved_pictures(person, name):
    view_of(person, name)
    places = Places(person.window)
    for picture in WindowStudent(person.window).resting_pictures(
        LessonText.read(find_lesson(name))
    ):
        places.note(picture.step, picture.name)
    return places.moved


@pytest.mark.slow
@pytest.mark.parametrize("cause", CAUSES)
def test_the_picture_holds_still_when(person, tmp_path, cause):
    show, body = CAUSES[cause]
    assert not moved_pictures(person, lesson_file(tmp_path, body, HEAD.format(show=show)))


@pytest.mark.long
@pytest.mark.usefixtures("shipped", "shared_plots")
@pytest.mark.parametrize("path", COURSE, ids=lambda path: path.stem)
def test_no_step_of_the_course_moves_its_picture(person, path):
    assert not moved_pictures(person, str(path))


@pytest.mark.long
@pytest.mark.usefixtures("shipped", "one_screen")
@pytest.mark.parametrize("plan", CLASSES)
def test_no_slide_of_a_class_moves_its_picture(person, plan):
    show, places = present(person, plan, 0), Places(person.window)
    resize(person, 1280, 720)
    for number, slide in enumerate(show.slides):
        show.open(number)
        while show.is_opening:
            QApplication.processEvents()
        for stop in range(12):
            if show.slide is not slide or not show.shown:
                break
            run = show.shown.run
            places.note((slide.title, run and run.number), stop)
            next_stop(person)
    assert not places.moved
