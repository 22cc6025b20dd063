"""On a slide, the class sees the fields of the message that the teacher or the plan selects."""

from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, QRect
from PySide6.QtWidgets import QApplication

from raftviz.core.session.selection import PickedMessage
from raftviz.ui.teaching.slides.slide_show import SlideShow
from raftviz.ui.teaching.slides.what_if.message_fields import MessageFields
from tests.ui.teaching.slides.class_window import next_stop, one_screen, person
from tests.ui.teaching.slides.what_if_bar import actions, bar_of, present
from tests.ui.user import Person

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("one_screen")]

__all__ = ["one_screen", "person"]

PLAN = """---
title: A
---

- 3 min: An election

  ```{{stops}} bookmarks
  requests: S1 asks.
  quiet: S1 leads.
  entry: S1 replicates.
  ```

  ```{{moment}}
  at: 0 ms
  {settings}
  ```

  {question}

  ```{{session}}
  raft 1
  cluster 3 seed=1 no_op=off latency=10ms disk=0ms
  timeout S1
  run 5ms
  bookmark "requests"
  until leader == S1
  until messages == 0
  bookmark "quiet"
  request "x=<b>" to S1 from C1
  until has(S1, "x=<b>")
  run 5ms
  bookmark "entry"
  ```
"""
BOTH = "select: RequestVote S1 -> S2, AppendEntries S1 -> S3"
VOTE = {
    "RequestVote": "S1 → S2",
    "term": "1",
    "candidateId": "S1",
    "lastLogIndex": "0",
    "lastLogTerm": "0",
}


def begin(person: Person, folder: Path, *settings: str, question: str = "") -> SlideShow:
    text = PLAN.format(settings="\n  ".join(settings), question=question.replace("\n", "\n  "))
    (folder / "fields.plan.md").write_text(text, encoding="utf-8")
    return present(person, "fields", 0, 0, folder)


def table(person: Person) -> MessageFields:
    for _ in range(3):
        QApplication.processEvents()
    return person.window.findChildren(MessageFields)[-1]


def fields(person: Person) -> dict[str, str]:
    return dict(table(person).cells) if table(person).isVisible() else {}


def point_at_request(person: Person) -> None:
    bar_of(person).point_at(PickedMessage(min(person.state.flights)))


def test_a_click_shows_the_fields_and_the_actions(person: Person, tmp_path: Path) -> None:
    begin(person, tmp_path)
    point_at_request(person)
    assert (fields(person), "Drop" in actions(person)) == (VOTE, True)


@pytest.mark.parametrize("setting", ["", BOTH])
def test_the_fields_neither_cover_nor_move_the_picture(
    person: Person, tmp_path: Path, setting: str
) -> None:
    begin(person, tmp_path, setting)

    def picture() -> QRect:
        table(person)
        return QRect(person.window.stage.mapTo(person.window, QPoint()), person.window.stage.size())

    before = picture()
    point_at_request(person)
    assert picture() == before
    assert not table(person).geometry().intersects(before)


def test_each_stop_shows_the_named_message_that_is_in_flight(
    person: Person, tmp_path: Path
) -> None:
    begin(person, tmp_path, BOTH)
    seen = [fields(person)]
    for _ in range(2):
        next_stop(person)
        seen.append(fields(person))
    entries = {"AppendEntries": "S1 → S3", "term": "1", "leaderId": "S1", "prevLogIndex": "0"}
    entries |= {"prevLogTerm": "0", "entries": "#1 t1 x=<b>", "leaderCommit": "0"}
    assert seen == [VOTE, {}, entries]


def test_a_command_is_not_read_as_html(person: Person, tmp_path: Path) -> None:
    begin(person, tmp_path, BOTH).open(0, -1)
    assert "x=&lt;b&gt;" in table(person).text()


def test_hidden_details_stay_hidden(person: Person, tmp_path: Path) -> None:
    begin(person, tmp_path, BOTH, "hide: terms, commits, log_checks").open(0, -1)
    assert [*fields(person)] == ["AppendEntries", "leaderId", "entries"]


def test_a_decision_shows_no_other_message(person: Person, tmp_path: Path) -> None:
    question = "```{decide}\nmessage: RequestVote S1 -> S3\n```"
    show = begin(person, tmp_path, BOTH, question=question)
    while not show.detours.is_voting():
        next_stop(person)
    assert not fields(person)


def test_a_misspelled_message_is_reported(person: Person, tmp_path: Path) -> None:
    show = begin(person, tmp_path, "select: RequestVot S1 -> S2")
    assert "RequestVote" in str(show.cache.faults[show.slide.content])


def test_the_bar_has_its_final_height_at_the_first_stop(person: Person, tmp_path: Path) -> None:
    begin(person, tmp_path, BOTH)
    table(person)
    before = bar_of(person).height()
    next_stop(person)
    table(person)
    assert bar_of(person).height() == before
