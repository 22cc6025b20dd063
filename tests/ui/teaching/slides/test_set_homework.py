"""A teacher sets homework in the window."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QAbstractButton, QFileDialog, QSpinBox

from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.own_question import WrittenQuestion
from raftviz.teaching.lessons.final_test.links import link_of
from raftviz.teaching.lessons.model.final_test_numbers import Selection
from raftviz.teaching.slides.class_plan import Slide
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.teaching.slides.own_question_dialog import OwnQuestionDialog
from raftviz.ui.teaching.slides.quiz_dialog import QuizDialog, quiz_slide
from tests.ui.teaching.slides.assignment_dialog import dialog, question_of, saved, tick
from tests.ui.teaching.slides.class_window import person

__all__ = ["dialog", "person"]  # fixtures


@pytest.mark.slow
def test_ticked_items_and_a_question_are_saved_in_one_file(dialog, tmp_path: Path, qtbot) -> None:
    tick(dialog, "mine", "exercise:may_vote", "test:questions")
    points = dialog.list.itemWidget(dialog.list.topLevelItem(0), 1)
    assert isinstance(points, QSpinBox)
    points.setValue(7)
    dialog.write_question()
    asking = dialog.findChild(OwnQuestionDialog)
    asking.form.text.setText("How many?")
    asking.form.answers[0].setText("Two")
    asking.form.answers[2].setText("Three")
    asking.submit()
    assert asking.fault.isVisible()  # No answer is marked yet.
    asking.form.marks[2].click()
    asking.submit()
    found = saved(dialog, tmp_path / "week.plan.md", qtbot)
    assert [(item.id, item.points) for item in found.items] == [
        ("lesson:mine", 7), ("exercise:may_vote", 3), (link_of(Selection()), 10), ("question:how-many", 1),
    ]  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize(
    ("title", "name", "is_same"), [("B", "a", True), ("A", "b", True), ("B", "b", False)]
)
def test_only_another_title_in_another_file_is_another_assignment(
    dialog, tmp_path: Path, qtbot, title: str, name: str, *, is_same: bool
) -> None:
    path = tmp_path / "a.plan.md"
    path.write_text("---\ntitle: A\nid: x1\n---\n- 1 point: [T](test:personal)\n", "utf-8")
    dialog.load(path)
    dialog.title.setText(title)
    found = saved(dialog, tmp_path / f"{name}.plan.md", qtbot)
    assert (found.id == "x1") == is_same
    assert found.items[0].id == ("test:personal" if is_same else link_of(Selection()))


@pytest.mark.slow
def test_an_old_link_ticks_the_entry_of_its_kind(dialog, tmp_path: Path) -> None:
    path = tmp_path / "a.plan.md"
    path.write_text("---\ntitle: A\n---\n- 1 point: [T](test:practice?edition=4)\n", "utf-8")
    dialog.load(path)
    assert dialog.choices.entries["test:rounds"].checkState(0) == Qt.CheckState.Checked


@pytest.mark.slow
def test_the_sample_of_a_damaged_pool_says_so(dialog, tmp_path: Path, qtbot) -> None:
    path, link = tmp_path / "a.plan.md", link_of(Selection())
    text = f"---\ntitle: A\n---\n- 1 point: [T]({link})\n\n  ```{{pool}} {link}\n  AAAA\n  ```\n"
    path.write_text(text, "utf-8")
    dialog.load(path)
    dialog.edit()
    qtbot.waitUntil(lambda: "damaged" in dialog.findChild(QuizDialog).preview.placeholderText())


OUT = """---
title: A
---
- 1 point: **How mny?**

  ```{moment}
  scenario: leader-crashes
  ```

  ```{predict} How mny?
  - [x] Two
  - [ ] Three
  ```
"""


@pytest.mark.slow
def test_a_corrected_question_keeps_its_identity_and_its_run(dialog, tmp_path: Path, qtbot) -> None:
    path = tmp_path / "a.plan.md"
    path.write_text(OUT, "utf-8")
    dialog.load(path)
    dialog.edit()
    asking = dialog.findChild(OwnQuestionDialog)
    asking.form.text.setText("How many?")
    asking.form.marks[1].click()
    asking.submit()
    (item,) = saved(dialog, path, qtbot).items
    assert (item.id, item.title, item.lesson_for("1").has_cluster) == (
        "question:how-mny", "How many?", True,
    )  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize(("head", "is_current"), [("", True), ("id: x1\n", False)])
def test_a_link_gets_the_current_lesson_unless_the_file_was_saved_before(
    dialog, tmp_path: Path, qtbot, head: str, *, is_current: bool
) -> None:
    path = tmp_path / "a.plan.md"
    path.write_text(f"---\ntitle: A\n{head}---\n- 1 point: [V](lesson:split-votes)\n", "utf-8")
    dialog.load(path)
    assert saved(dialog, path, qtbot).items[0].is_embedded == is_current


@pytest.mark.slow
def test_saving_over_an_assignment_asks_before_it_writes(dialog, tmp_path: Path, qtbot) -> None:
    path = tmp_path / "a.plan.md"
    path.write_text(OUT, "utf-8")
    dialog.load(path)
    tick(dialog, "mine")
    dialog.save_changes()
    qtbot.waitUntil(lambda: bool(dialog.findChild(ConfirmDialog)))
    dialog.findChild(ConfirmDialog).buttons[-1].click()
    assert (path.read_text("utf-8"), dialog.isVisible()) == (OUT, True)


@pytest.mark.slow
def test_a_test_gets_the_chosen_topics_and_shows_their_questions(dialog, qtbot) -> None:
    dialog.choices.entries["test:rounds"].setCheckState(0, Qt.CheckState.Checked)
    quiz = dialog.findChild(QuizDialog)
    for name, box in quiz.topics.items():
        box.setChecked(name == "commit")
    quiz.count.setValue(2)
    qtbot.waitUntil(lambda: quiz.preview.toHtml().count("<img") == 2, timeout=60_000)
    quiz.accept()
    assert [(slide.activity, slide.points) for slide in dialog.slides] == [
        ("test:rounds?topics=commit&questions=2", 2)
    ]


@pytest.mark.slow
def test_cancelling_a_new_test_removes_its_tick(dialog) -> None:
    entry = dialog.choices.entries["test:rounds"]
    entry.setCheckState(0, Qt.CheckState.Checked)
    dialog.findChild(QuizDialog).reject()
    assert (dialog.slides, entry.checkState(0)) == ([], Qt.CheckState.Unchecked)


@pytest.mark.slow
def test_a_failed_save_keeps_the_work(dialog, tmp_path: Path, qtbot) -> None:
    tick(dialog, "mine")
    (tmp_path / "mine.md").unlink()
    dialog.save(tmp_path / "week.plan.md")
    qtbot.waitUntil(dialog.fault.isVisible)
    assert (len(dialog.slides), (tmp_path / "week.plan.md").exists()) == (1, False)


@pytest.mark.slow
def test_closing_asks_before_it_discards_changes(dialog) -> None:
    tick(dialog, "test:questions")
    dialog.close()
    assert dialog.isVisible()
    dialog.findChild(ConfirmDialog).buttons[0].click()
    assert not dialog.isVisible()


def test_the_question_dialog_says_what_students_can_read(dialog) -> None:
    dialog.write_question()
    note = dialog.findChild(OwnQuestionDialog).note
    assert note.isVisible()
    assert "misconception exactly as you write it" in note.text()


@pytest.mark.slow
def test_a_misconception_stays_with_its_answer_when_the_question_is_edited(dialog) -> None:
    dialog.write_question()
    asking = dialog.findChild(OwnQuestionDialog)
    asking.form.text.setText("How many?")
    for field, text in zip(asking.form.answers, ("One", "Two", "Three"), strict=False):
        field.setText(text)
    asking.form.marks[1].click()
    assert [misconception.isVisible() for misconception in asking.misconceptions[:4]] == [
        True,
        False,
        True,
        False,
    ]
    asking.misconceptions[2].setText("All must agree.")
    asking.submit()
    dialog.edit()
    asking = dialog.findChildren(OwnQuestionDialog)[-1]
    asking.form.answers[0].clear()
    asking.submit()
    answers = WrittenQuestion.of(dialog.slides[0]).answers
    assert [(answer.text, answer.misconception) for answer in answers] == [
        ("Two", ""),
        ("Three", "All must agree."),
    ]


@pytest.mark.slow
def test_a_ticked_step_shows_its_question_and_no_other_step(dialog) -> None:
    tick(dialog, "mine#who-will-lead")
    lesson, (step,) = dialog.choices.contents[dialog.choices.currentItem()]
    assert step.predictions[0].question in dialog.preview.toPlainText()
    assert lesson.steps[0].title not in dialog.preview.toPlainText()


@pytest.mark.slow
def test_no_colon_follows_the_question_mark_of_a_lessons_title(dialog) -> None:
    tick(dialog, *(target for target in dialog.choices.entries if "linearizable#" in target))
    assert dialog.slides
    assert not any("?:" in slide.title for slide in dialog.slides)


@pytest.mark.slow
def test_the_error_of_a_question_is_in_sight_on_a_low_screen(dialog, qtbot) -> None:
    dialog.write_question()
    asking = dialog.findChild(OwnQuestionDialog)
    asking.setFixedHeight(14 * asking.fontMetrics().lineSpacing())
    asking.submit()
    qtbot.waitUntil(lambda: not asking.fault.visibleRegion().isEmpty())


@pytest.mark.slow
@pytest.mark.parametrize(("questions", "kind"), [(2, "test:practice"), (3, "test:rounds")])
def test_only_changed_rounds_get_the_current_questions(dialog, questions, kind) -> None:
    saved = []
    stored = Slide(2, "A", points=2, activity="test:practice?topics=elections&questions=2")
    quiz = QuizDialog(dialog, stored, saved.append)
    quiz.count.setValue(questions)
    quiz.accept()
    assert saved[0].activity == f"{kind}?topics=elections&questions={questions}"


@pytest.mark.slow
@pytest.mark.parametrize("topics", [("elections",), ("elections", "terms")])
def test_the_sample_says_if_the_rounds_are_too_few_for_the_topics(dialog, qtbot, topics):
    quiz = QuizDialog(dialog, quiz_slide(Selection(topics, 1, is_practice=True)), print)
    qtbot.waitUntil(lambda: "<img" in quiz.preview.toHtml(), timeout=60_000)
    assert ("Add more rounds" in quiz.preview.toPlainText()) == (len(topics) > 1)


@pytest.mark.slow
def test_saved_homework_appears_on_the_home_page_behind_the_dialog(person, dialog, tmp_path, qtbot):
    person.home("teach")
    tick(dialog, "mine")
    saved(dialog, path := tmp_path / "week.plan.md", qtbot)
    assert person.window.home.page.sheet.findChild(QAbstractButton, "recent").toolTip() == str(path)


REWORDED = """---
title: A
---
- 1 point: **Votes**

  ```{predict} How many votes?
  was: How many?
  - [x] Two votes
  was: Two
  - [ ] Three votes
  was: Three
  ```
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changed", "first_wordings"),
    [
        ("because", ["How many?", "Two", "Three"]),
        ("text", ["Changed", "Two", "Three"]),
        ("answer", ["How many?", "Two", "Changed"]),
    ],
)
def test_only_a_changed_text_loses_its_first_wording(
    dialog, tmp_path: Path, qtbot, changed: str, first_wordings: list[str]
) -> None:
    path = tmp_path / "a.plan.md"
    path.write_text(REWORDED, "utf-8")
    dialog.load(path)
    dialog.edit()
    asking = dialog.findChild(OwnQuestionDialog)
    form = asking.form
    {"because": form.because, "text": form.text, "answer": form.answers[1]}[changed].setText(
        "Changed"
    )
    asking.submit()
    (item,) = saved(dialog, path, qtbot).items
    (asked,) = item.lesson_for("1").steps[0].predictions
    assert item.id == "question:how-many"
    assert [
        asked.first_question,
        *(option.first_text for option in asked.options),
    ] == first_wordings


@pytest.mark.slow
def test_a_second_rewording_can_be_saved_as_a_rewording(dialog, tmp_path: Path, qtbot) -> None:
    path = tmp_path / "a.plan.md"
    path.write_text(REWORDED, "utf-8")
    dialog.load(path)
    dialog.edit()
    asking = dialog.findChild(OwnQuestionDialog)
    asking.form.answers[0].setText("A majority")
    asking.submit()
    dialog.save(path)
    (button,) = (
        each for each in question_of(dialog, qtbot).buttons if each.objectName() == "reword"
    )
    button.click()
    qtbot.waitUntil(lambda: "A majority" in path.read_text("utf-8"))
    (version,) = read_assignment(path.read_bytes()).former_versions
    assert version.items[0].questions[0].means("Two", "A majority")


ONE_TEST = "---\n# Ask Dana first.\ntitle: A\nid: x1\n---\n- 1 point: [T](test:personal)\n"


@pytest.mark.slow
def test_saving_keeps_the_comments_in_the_front_matter(dialog, tmp_path: Path, qtbot) -> None:
    (path := tmp_path / "a.plan.md").write_text(ONE_TEST, "utf-8")
    dialog.load(path)
    assert b"# Ask Dana first.\n" in saved(dialog, path, qtbot).data


@pytest.mark.slow
def test_the_first_answer_keeps_what_another_window_has_saved(
    dialog, tmp_path: Path, qtbot
) -> None:
    (path := tmp_path / "a.plan.md").write_text(ONE_TEST, "utf-8")
    dialog.load(path)
    path.write_text(ONE_TEST.replace("1 point", "7 points"), "utf-8")
    dialog.save_changes()
    question_of(dialog, qtbot).buttons[0].click()
    asking = dialog.findChild(QFileDialog)
    assert Path(asking.selectedFiles()[0]) == tmp_path / "a-2.plan.md"
    asking.reject()
