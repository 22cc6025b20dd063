"""A ``{point}`` in the window, in a poll, on a handout and on a page."""

from pathlib import Path

import pytest
from PySide6.QtCore import QEvent, QPoint, Qt
from PySide6.QtGui import QAccessible, QAccessibleActionInterface
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton

from raftviz.core.session.selection import PickedEntry, PickedServer
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.logs.marks import answer_marks, box_of, fold_of
from raftviz.ui.teaching.lessons.questions.question_card import PredictCard
from tests.teaching.lessons.point_lessons import ENTRIES, HEAD, LESSON, MESSAGES, SERVERS
from tests.teaching.lessons.sample_lessons import lesson
from tests.ui.answering import give_answer, open_form
from tests.ui.teaching.export.pages import everything_in, write_page
from tests.ui.teaching.lessons.handouts.handout_html import handout
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.slow


@pytest.fixture
def person(shared_window: SharedWindow, tmp_path: Path) -> Person:
    person = shared_window.open(Session.of_settings(Settings()))
    (path := tmp_path / "point.md").write_text(LESSON, encoding="utf-8")
    assert person.window.lessons.open(str(path))
    person.window.lessons.audience.set_polling(polling=False)
    return person


def card(person: Person) -> PredictCard:
    return person.window.panels["lessons"].view.findChildren(PredictCard)[-1]


def answers(person: Person) -> list[float]:
    step = person.window.lessons.run.current
    given = *(wrong_try.answer for wrong_try in step.wrong_tries), *step.answers.values()
    return [answer.value for answer in given]


def answer_twice(person: Person, answer: float) -> None:
    """Give a wrong answer, and again after its story. An incomplete one is still marked then."""
    give_answer(person.window, answer)
    person.window.lessons.side_trips.close()
    if (form := open_form(person.window)).value == answer:
        form.confirm.click()
    else:
        give_answer(person.window, answer)
    person.window.lessons.side_trips.close()


def press(*keys: Qt.Key) -> None:
    for key in keys:
        QTest.keyClick(QApplication.focusWidget(), key)


def test_the_last_button_says_the_selected_answer(person: Person) -> None:
    _, button = card(person).findChildren(QPushButton)
    texts = [button.text()]
    for server in (3, 2, 3):
        person.click_server(server)
        texts.append(button.text())
    assert texts == ["Answer", "Answer: S3", "Answer: S2 and S3", "Answer: S2"]


def test_without_a_mark_the_button_gives_no_answer(person: Person) -> None:
    open_form(person.window).confirm.click()
    assert answers(person) == []


def test_the_choice_none_replaces_the_marks(person: Person) -> None:
    person.click_server(2)
    give_answer(person.window, 0)
    assert answers(person) == [0]


def test_a_mark_replaces_the_choice_none(person: Person) -> None:
    form = open_form(person.window)
    form.none_button.click()
    person.click_server(2)
    assert (form.none_button.isChecked(), form.value) == (False, 2)


def test_the_keyboard_reaches_the_choice_none(person: Person) -> None:
    person.window.panels["lessons"].view.focus_step()
    press(Qt.Key.Key_Tab, Qt.Key.Key_Tab, Qt.Key.Key_Space, Qt.Key.Key_Tab, Qt.Key.Key_Return)
    assert answers(person) == [0]


def test_the_keyboard_marks_on_the_picture_and_then_confirms(person: Person) -> None:
    person.window.panels["lessons"].view.focus_step()
    press(Qt.Key.Key_Tab, Qt.Key.Key_Right, Qt.Key.Key_Space, Qt.Key.Key_Tab, Qt.Key.Key_Return)
    assert answers(person) == [2]


def test_shift_and_tab_lead_from_the_button_through_the_picture_to_the_text(person: Person) -> None:
    open_form(person.window).none_button.setFocus()
    press(Qt.Key.Key_Backtab)
    assert person.window.canvas.hasFocus()
    press(Qt.Key.Key_Backtab)
    assert person.window.panels["lessons"].view._page.contains_focus


def test_screen_readers_get_a_check_box_for_each_object(person: Person) -> None:
    view = QAccessible.queryAccessibleInterface(person.window.canvas)
    view.child(1).actionInterface().doAction(QAccessibleActionInterface.pressAction())
    states = [view.child(at).state() for at in range(5)]
    assert [(state.checkable, state.checked) for state in states] == [
        (1, at == 1) for at in range(5)
    ]


def test_the_second_try_shows_right_wrong_and_missed_objects(person: Person) -> None:
    answer_twice(person, 1 + 8)
    verdicts = map(
        person.window.controller.picture_question.verdict, map(PickedServer, range(1, 6))
    )
    assert [*verdicts] == ["right", "missed", "missed", "wrong", None]
    assert "include S4. You missed S2 and S3." in card(person).verdict.text()


def test_an_incomplete_answer_keeps_its_marks_and_asks_for_more(person: Person) -> None:
    give_answer(person.window, 1 + 2)
    person.window.lessons.side_trips.close()
    assert open_form(person.window).value == 1 + 2
    assert "right so far" in card(person).verdict.text()


def test_the_only_mark_can_be_changed_until_it_is_confirmed(person: Person) -> None:
    person.window.lessons.steps.go(1)
    asked, form = person.window.controller.picture_question, open_form(person.window)
    assert not form.confirm.isEnabled()
    for picked in sorted(asked.candidates, key=lambda picked: picked.flight_id):
        asked.choose(picked)
    assert (person.window.controller.picture_question.marked, answers(person)) == ({picked}, [])
    form.confirm.click()
    assert person.window.lessons.run.current.answers.popitem()[1].is_right


def test_a_mark_stays_when_the_page_is_redrawn(person: Person) -> None:
    person.click_server(2)
    person.window.panels["lessons"].view.set_theme(LIGHT)
    assert open_form(person.window).confirm.text() == "Answer: S2"


def delete_old_widgets() -> None:
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    QApplication.processEvents()


def test_the_verdicts_stay_when_the_page_is_redrawn(person: Person) -> None:
    answer_twice(person, 1)
    person.window.panels["lessons"].view.set_theme(LIGHT)
    delete_old_widgets()
    assert person.window.controller.picture_question.verdict(PickedServer(1)) == "right"


def test_the_question_of_a_class_leaves_the_stage_with_its_form(person: Person) -> None:
    open_form(person.window).hide_button_until_selected()
    person.window.lessons.active.close()
    delete_old_widgets()
    assert person.window.controller.picture_question is None


def load(person: Person, path: Path, text: str) -> None:
    (path / "other.md").write_text(text, encoding="utf-8")
    assert person.window.lessons.open(str(path / "other.md"))
    delete_old_widgets()


def test_the_verdicts_stay_beside_a_question_that_has_a_list(person: Person, tmp_path) -> None:
    load(
        person,
        tmp_path,
        HEAD + SERVERS + "\n```{predict} Is that fair?\n- [x] Yes\n- [ ] No\n```\n",
    )
    give_answer(person.window, 1 + 2 + 4)
    assert person.window.lessons.run.current.question
    assert person.window.controller.picture_question.verdict(PickedServer(1)) == "right"


@pytest.mark.long
@pytest.mark.parametrize(
    ("step", "clicks", "answer"),
    [
        (ENTRIES.replace("where:", "you: S2\nwhere:"), [1, 4, 8, 1], 12),
        (ENTRIES.replace("where:", "you: S2\nwhere:"), [1, 0], 0),
        (MESSAGES.replace("where:", "you: S4\nwhere:"), [0, 2], 2),
        (SERVERS + "\n```{watch}\nhide: other_servers\n```\n", [2, 4], 6),
    ],
    ids=["entries", "none", "messages", "servers"],
)
def test_objects_that_the_stage_hides_are_a_list(person, tmp_path, step, clicks, answer) -> None:
    load(person, tmp_path, HEAD + step)
    form = open_form(person.window)
    for value in clicks:
        form.buttons.get(value, form.none_button).click()
    form.confirm.click()
    assert answers(person) == [answer]


def long_log(entries: str) -> str:
    head = HEAD.replace("S2 term=3 log=1,1,2,2", f"S2 term=3 log={','.join('1' * 60)}")
    return head + ENTRIES.replace("S2 1-4, S4 1-2", entries)


def test_the_entries_of_a_question_are_folded_last(person: Person, tmp_path: Path) -> None:
    load(person, tmp_path, long_log("S2 20-22"))
    assert {20, 21, 22} <= {*person.window.stage.logs.grid.indexes}


def test_clicks_on_marked_folds_reach_each_entry(person: Person, tmp_path: Path) -> None:
    load(person, tmp_path, long_log("S2 11-40"))
    logs, last = person.window.stage.logs, PickedEntry(2, 40, 1)
    assert answer_marks(logs.table, logs.grid, {last: "candidate"})
    for _ in range(30):
        box = box_of(last, logs.table, logs.grid) or fold_of(last, logs.table, logs.grid)
        center = QPoint(round(box.x + box.w / 2), round(box.y + box.h / 2))
        QTest.mouseClick(logs.viewport(), Qt.MouseButton.LeftButton, pos=center)
        if marked := person.window.controller.picture_question.marked:
            break
    assert marked == {last}


def test_a_mark_does_not_survive_the_step(person: Person) -> None:
    person.click_server(2)
    person.window.lessons.steps.reset()
    assert not person.window.controller.picture_question.marked


def test_a_poll_marks_each_right_object(person: Person) -> None:
    person.window.lessons.audience.set_polling(polling=True)
    assert len(card(person).poll.hands) == 6
    person.window.lessons.steps.answer(1, Poll((9, 2, 8, 1, 0, 0)))
    assert [row.is_right for row in card(person).result.rows] == [True] * 3 + [False] * 3


@pytest.mark.usefixtures("qapp")
def test_only_the_handout_with_answers_names_the_right_set() -> None:
    of, answer = lesson(ENTRIES, HEAD), "entries 3 and 4 of S2"
    assert handout(of).count("☐") == 7
    assert answer not in handout(of)
    assert answer in handout(of, answers=True)


@pytest.mark.usefixtures("qapp")
def test_a_page_has_the_right_set(tmp_path: Path) -> None:
    text = everything_in(write_page(tmp_path / "a.html", shared_step(lesson(SERVERS, HEAD), 0)))
    assert '"isSeveral": true' in text
    assert '"correct": 7' in text
