"""A teacher's sentences stay with the pictures for which they were written."""

import shutil

import pytest

from raftviz.compat.archived_lessons import archived_text
from raftviz.resources import DATA_VARIABLE
from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.packing import packed
from raftviz.teaching.lessons.library.catalog import classes_folder, find_lesson, shipped_folder
from raftviz.teaching.lessons.parsing.editions import marked_as_copy
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.lesson_copies import with_lessons
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.stop_choices import read_choices
from tests.teaching.lessons.sample_lessons import shipped_ids

pytestmark = pytest.mark.usefixtures("shipped")

NAME = "replicating-a-command"


def plan(edition="", start="1 min", others="", stop="5", step="an-entry"):
    stops = f"  ```{{stops}} {edition}\n  {step} {stop}: Mine.\n  ```\n"
    return read_plan(f"---\ntitle: A\n---\n- {start}: [B](lesson:{NAME})\n{stops}{others}".encode())


def shown_text(slide):
    return result_of(preparing(slide, None, ())).text.data.decode()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("edition", "archive"),
    [("", "second"), ("edition 3", "third"), ("edition 4", "fourth"), ("edition 5", "fifth")],
)
class TestStopsShowTheirEdition:
    @pytest.mark.parametrize("is_packed", [False, True])
    def test_in_a_class(self, edition, archive, is_packed):
        (slide,) = (packed(plan(edition), None, ()) if is_packed else plan(edition)).slides
        assert shown_text(slide) == archived_text(archive, NAME)

    def test_with_points(self, edition, archive):
        (slide,) = packed(plan(edition, "1 point"), None, ()).slides
        assert shown_text(slide) == archived_text(archive, NAME)


@pytest.mark.slow
def test_each_item_keeps_its_edition_when_an_assignment_is_saved_again():
    saved = packed(plan("", "1 point", f"- 1 point: [C](lesson:{NAME}#an-entry)\n"), None, ())
    assert saved.slides[0].directives != saved.slides[1].directives
    assert packed(saved, None, (), saved.slides).text == saved.text


def test_stops_do_not_change_a_lesson_that_students_already_have():
    assigned = plan("", "1 point")
    assert packed(assigned, None, (), assigned.slides).text == assigned.text


def test_an_unknown_edition_is_an_error():
    with pytest.raises(ScriptError, match="“bookmarks”, “installed”, “other-answer”"):
        read_choices(plan("edition 9").slides[0].stops)


@pytest.mark.slow
class TestAfterTheLessonHasChanged:
    @pytest.fixture
    def change(self, tmp_path, monkeypatch):
        """Return a function that adds a step to a copy of the lesson, and returns its text."""
        shutil.copytree(shipped_folder(), tmp_path / "lessons")
        monkeypatch.setenv(DATA_VARIABLE, str(tmp_path))
        path = find_lesson(NAME)

        def add_step():
            text = f"{path.read_text(encoding='utf-8')}\n# A later step\n\nA text.\n"
            path.write_bytes(text.encode())
            return text

        return add_step

    @pytest.mark.parametrize("heading", ["", "edition 5", "bookmarks edition 5"])
    def test_an_old_plan_keeps_its_lesson(self, change, heading):
        change()
        (slide,) = plan(heading, stop="start").slides
        assert shown_text(slide) == archived_text("fifth", NAME)

    def test_installed_stops_follow_the_lesson(self, change):
        changed = change()
        (slide,) = plan("installed", stop="start", step=shipped_ids(NAME).steps[0]).slides
        assert shown_text(slide) == changed

    def test_installed_stops_keep_a_step_that_was_replaced(self):
        (slide,) = plan("installed", stop="start").slides
        assert shown_text(slide) == archived_text("fifteenth", NAME)

    def test_current_stops_keep_the_last_archive(self, change):
        change()
        assert shown_text(plan("current", stop="start").slides[0]) == archived_text(
            "fourteenth", NAME
        )

    def test_current_stops_that_no_archive_has_show_the_installed_lesson(self, change):
        changed = change()
        text = plan("current", stop="start").text.replace("an-entry", "a-later-step")
        assert shown_text(read_plan(text.encode()).slides[0]) == changed

    def test_a_saved_plan_keeps_a_lesson_that_no_archive_has(self, change):
        seen = change()
        saved = with_lessons(plan("installed", stop="start", step="a-later-step"), ()).text
        assert change() != seen
        assert shown_text(read_plan(saved.encode()).slides[0]) == marked_as_copy(NAME, seen)


@pytest.mark.parametrize("start", ["1 min", "1 point"])
def test_a_saved_assignment_names_no_edition(start):
    (slide,) = packed(plan("bookmarks edition 3", start), None, ()).slides
    assert slide.stops.rest == "bookmarks"


def test_saving_a_plan_does_not_change_the_lesson_of_its_homework():
    homework = plan("edition 3", "1 point")
    assert with_lessons(homework, ()).text == homework.text


@pytest.mark.parametrize("name", ["missing", "../lessons/01-why-agree.md"])
def test_a_slide_whose_lesson_cannot_be_found_is_saved_as_it_is(name):
    broken = read_plan(plan().text.replace(NAME, name).encode())
    assert with_lessons(broken, ()).text == broken.text


def test_the_included_plans_show_todays_lessons():
    for path in classes_folder().glob("*.plan.md"):
        for slide in read_plan(path.read_bytes()).slides:
            assert not any(slide.lesson_versions), slide.title


@pytest.mark.slow
class TestCurrentStopsOfARewrittenLesson:
    REMOVED, ADDED = "sending-the-request-again retry", "sending-the-request-again S1 stops"
    TYPO = "sending-the-request-again strat"

    @staticmethod
    def plan(*names, link="clients#sending-the-request-again", start="1 min"):
        lines = "".join(f"  {name}: Mine.\n" for name in names)
        slide = f"- {start}: [B](lesson:{link})\n  ```{{stops}} current\n{lines}  ```\n"
        return read_plan(f"---\ntitle: A\n---\n{slide}".encode())

    @pytest.mark.parametrize("names", [[REMOVED], [REMOVED, TYPO], ["sending-the-request-again 7"]])
    def test_a_removed_stop_selects_the_archive(self, names):
        assert shown_text(self.plan(*names).slides[0]) == archived_text("sixth", "clients")

    @pytest.mark.parametrize("names", [[ADDED], [TYPO], [ADDED, REMOVED], ["no-such-step start"]])
    def test_other_stops_keep_the_last_archive(self, names):
        assert shown_text(self.plan(*names).slides[0]) == archived_text("fourteenth", "clients")

    def test_a_link_to_a_newer_step_keeps_the_last_archive(self):
        (slide,) = self.plan(self.REMOVED, link="clients#find-the-cure").slides
        assert shown_text(slide) == archived_text("fourteenth", "clients")

    @pytest.mark.parametrize("start", ["1 min", "1 point"])
    def test_saving_copies_the_archived_lesson(self, start):
        (slide,) = packed(self.plan(self.REMOVED, start=start), None, ()).slides
        assert shown_text(slide) == archived_text("sixth", "clients")

    @pytest.mark.slow
    def test_the_archived_lesson_has_its_picture(self):
        (slide,) = self.plan("typo start", link="why-raft-is-safe").slides
        assert result_of(preparing(slide, None, ())).run.lesson.pictures

    def test_a_teachers_lesson_of_the_same_name_stays(self, tmp_path):
        own = tmp_path / "reads.md"
        own.write_bytes(b"---\ntitle: A\n---\n# Mine\n\nA text.\n")
        (slide,) = self.plan("a-stale-read 1", link="reads").slides
        assert result_of(preparing(slide, tmp_path, ())).text.path == own
