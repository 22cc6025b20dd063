"""A student with a wrong answer watches what would happen if the answer were correct."""

import re
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Elect
from raftviz.core.sim.settings import Settings
from raftviz.raft.variants import PROGRESS, VARIANTS
from raftviz.teaching.lessons.running.step_progress import Poll
from raftviz.ui.teaching.lessons.cards.mistake_cards import BeliefCard, rule_widgets
from raftviz.ui.teaching.lessons.column.panel import LessonPanel
from raftviz.ui.teaching.lessons.pointers.harm_pointers import harm_pointers
from raftviz.ui.teaching.lessons.questions.mistake_card import MistakeCard
from raftviz.ui.teaching.student_decisions.missing_rule import MissingRule
from raftviz.ui.teaching.student_decisions.played_consequence import of_belief
from tests.teaching.lessons.sample_ideas import CURE, WINNERS
from tests.teaching.lessons.sample_lessons import HEAD, lesson_file
from tests.ui.answering import give_answer, pass_story
from tests.ui.user import Person, SharedWindow

OLD_ENTRY = """---
title: An old entry
cluster: machine=seats no_op=off
start: |
  whiteboard on
  elect S1 with S2 S3 S4 S5
  request "book Bob" to S1 from C2
  elect S5 with S1 S3 S4
  request "book Cy" to S5 from C3
  elect S1 with S3 S4 S5
  copy S1 -> S2 S3
---

# More copies

Bob and Cy are waiting.

```{idea} four-copies
- S1 makes a fourth copy and then crashes.
  copy S1 -> S4
  crash S1
- S5 wins.
  elect S5 with S2 S3
ending: Four servers have Bob's booking, but the new leader doesn't.
check: leader == S5 and copies("book Bob") == 4
```

```{predict} How many copies protect Bob's booking?
- [ ] Four `believes: four-copies`
- [x] Five
```
"""

QUESTION = """
# Who leads?

S1 leads.

```{predict} Does S2 win without the entry?
- [ ] Yes `believes: no_log_check`
- [ ] Perhaps
- [x] No
check: leader == S1
until: leader != S1
within: 10 ms
```
"""

HUNT = """
# Find the bug

```{until} Crash S1.
crashed(S1)
```

```{do}
variant-on no_log_check
```
"""


@pytest.fixture
def person(shared_window: SharedWindow) -> Person:
    return shared_window.open(Session.of_settings(Settings(seed=4)))


def choose(person: Person, path: Path, body: str, text: str) -> None:
    """Open a lesson, and answer its first question."""
    path.write_text(HEAD + body, encoding="utf-8")
    assert person.window.lessons.open(str(path))
    give_answer(person.window, text)
    person.wait(1, frames=20)


def panel(person: Person) -> LessonPanel:
    view = person.window.panels["lessons"].view
    assert isinstance(view, LessonPanel)
    return view


def cards(person: Person) -> list[BeliefCard | MistakeCard]:
    found = [*panel(person).findChildren(BeliefCard), *panel(person).findChildren(MistakeCard)]
    return [card for card in found if card.isVisible()]


@pytest.mark.slow
def test_a_wrong_answer_plays_its_run_at_once(person: Person, tmp_path: Path) -> None:
    choose(person, tmp_path / "a.md", QUESTION, "Yes")
    assert person.window.lessons.side_trips.is_away
    assert person.session.playback.playing
    assert person.window.lessons.run.current.question


@pytest.mark.slow
@pytest.mark.parametrize("text", ["No", "Perhaps"])
def test_other_answers_offer_nothing(person: Person, tmp_path: Path, text: str) -> None:
    choose(person, tmp_path / "a.md", QUESTION, text)
    assert cards(person) == []


@pytest.mark.slow
def test_a_poll_shows_how_many_students_believe_in_a_bug(person: Person, tmp_path: Path) -> None:
    path = tmp_path / "a.md"
    path.write_text(HEAD + QUESTION, encoding="utf-8")
    lessons = person.window.lessons
    assert lessons.open(str(path))
    assert lessons.run is not None
    assert lessons.run.current.question is not None
    person.press("Ctrl+Alt+V")
    order = lessons.run.current.question.order()
    lessons.steps.answer(0.0, Poll(tuple(11 if at == 0 else 9 for at in order)))
    person.wait(1, frames=20)
    (card,) = cards(person)
    assert re.findall(r"\d+", card.sentence.text())[:2] == ["11", "29"]


@pytest.mark.slow
def test_a_bug_that_the_student_must_find_is_not_named(person: Person, tmp_path: Path) -> None:
    choose(person, tmp_path / "a.md", QUESTION + HUNT, "Yes")
    assert cards(person) == []


@pytest.mark.slow
def test_the_lesson_continues_after_the_run(person: Person, tmp_path: Path, qtbot: QtBot) -> None:
    choose(person, tmp_path / "a.md", QUESTION, "Yes")
    lessons, lesson_session = person.window.lessons, person.window.controller.own_session
    run = lessons.run
    qtbot.waitUntil(lambda: person.window.lessons.side_trips.is_away)
    assert person.session is not lesson_session
    person.press("Escape")
    qtbot.waitUntil(lambda: lessons.run is run)
    assert person.session is lesson_session
    give_answer(person.window, "No")
    person.wait(1, frames=20)
    assert run.current.is_done
    panel(person).findChild(QPushButton, "replay-mistake").click()
    lessons.side_trips.continue_story()
    assert cards(person)[0].findChild(MissingRule).isVisible()


@pytest.mark.slow
def test_an_answer_without_a_story_gets_no_second_try(person: Person, tmp_path: Path) -> None:
    choose(person, tmp_path / "a.md", QUESTION, "Perhaps")
    assert person.window.lessons.run.current.is_done


@pytest.mark.slow
def test_what_the_author_says_about_a_try_waits_for_the_right_answer(
    person: Person, tmp_path: Path
) -> None:
    body = QUESTION.replace("no_log_check`", "no_log_check` `because: Voters say no.`")
    choose(person, tmp_path / "a.md", body, "Yes")
    pass_story(person.window.lessons)
    person.wait(0.1)
    assert "Voters say no." not in " ".join(panel(person).spoken_texts())
    give_answer(person.window, "No")
    person.wait(1, frames=20)
    assert "Voters say no." in " ".join(panel(person).spoken_texts())


@pytest.mark.slow
def test_the_run_plays_until_the_property_is_violated(
    person: Person, tmp_path: Path, qtbot: QtBot
) -> None:
    choose(person, tmp_path / "a.md", QUESTION, "Yes")
    qtbot.waitUntil(lambda: person.window.lessons.side_trips.is_away)
    assert person.session.playback.playing
    while person.session.playback.playing:
        person.wait(0.25, frames=1)
    assert person.session.violations
    assert cards(person)[0].view.outcome.text() == "Ann loses her seat."
    assert cards(person)[0].findChild(MissingRule) is None


@pytest.mark.slow
def test_the_lesson_stays_closed_if_the_student_opens_something_else(
    person: Person, tmp_path: Path, qtbot: QtBot
) -> None:
    choose(person, tmp_path / "a.md", QUESTION, "Yes")
    qtbot.waitUntil(lambda: person.window.lessons.side_trips.is_away)
    other = Session.of_settings(Settings(seed=5))
    person.window.controller.open(other)
    qtbot.wait(50)
    assert person.session is other
    assert person.window.lessons.run is None


@pytest.mark.slow
@pytest.mark.parametrize("name", [name for name in VARIANTS if VARIANTS[name].violates != PROGRESS])
def test_each_bug_that_an_answer_can_imply_has_a_run_with_its_harm(name: str) -> None:
    played = of_belief(Session.of_settings(Settings()), name)
    run = played.run
    assert run.scene < 0
    run.playback.playing = True
    for _ in range(400):
        run.tick(0.1)
    assert run.is_over
    assert re.fullmatch(r"[A-Z].*\.", played.endings[0].text)
    assert run.violations or VARIANTS[name].violates == "liveness"
    assert not played.endings[1].table.harm


@pytest.mark.long
class TestWrongIdeas:
    def test_the_answer_is_stored_while_its_story_plays(self, person, tmp_path) -> None:
        choose(person, tmp_path / "a.md", CURE, "All servers")
        lessons = person.window.lessons
        assert lessons.side_trips.is_away
        assert [*lessons.progress.answers(lessons.run).values()] == [False]

    @pytest.mark.parametrize("cause", ["", "cause: One server is down.\n"])
    def test_skipping_tells_the_outcome_and_its_cause(self, person, tmp_path, cause) -> None:
        choose(person, tmp_path / "a.md", CURE.replace("ending:", f"{cause}ending:"), "All servers")
        view = cards(person)[0].view
        view.main.click()
        last = person.session.texts[-1]
        assert view.outcome.text() == "The client waits."
        assert view.cause.text() == ("One server is down." if cause else last)

    def test_a_second_try_follows_the_story(self, person, tmp_path) -> None:
        choose(person, tmp_path / "a.md", CURE, "All servers")
        for _ in range(2):
            cards(person)[0].view.main.click()
        person.wait(0.1)
        give_answer(person.window, "A majority")
        assert person.window.lessons.run.current.is_done

    def test_a_passenger_who_already_waited_is_not_outlined(self, person, tmp_path) -> None:
        lessons = person.window.lessons
        assert lessons.open(lesson_file(tmp_path, OLD_ENTRY, head=""))
        give_answer(person.window, "Four")
        lessons.side_trips.continue_story()
        assert next(filter(None, harm_pointers(person.session))) == ["server:S5"]

    def test_an_idea_that_does_not_fail_is_not_played(self, person, tmp_path) -> None:
        body = CURE.replace("variant-on commit_needs_all", "")
        choose(person, tmp_path / "a.md", body, "All servers")
        assert not person.window.lessons.side_trips.is_away

    def test_a_misjudged_election_plays_beside_the_lesson(self, person, tmp_path) -> None:
        lessons = person.window.lessons
        assert lessons.open(lesson_file(tmp_path, WINNERS))
        lessons.steps.answer(0.0)
        lessons.side_trips.continue_story()
        sessions = person.session, lessons.run.session
        assert [each.moment.state.hosts[2].server.leader_id for each in sessions] == [2, 1]


OUTDATED_LOG = """---
title: Logs
servers: 3
cluster: no_op=off
start: |
  whiteboard on
  variant-on no_log_check
  elect S1 with S2 S3
  request x=1 to S1
  copy S1 -> S2
---

# The bug

The servers have [a bug](variant:no_log_check).

# Break it

```{until} Let S3 lead.
leader == S3
```
"""


@pytest.mark.long
@pytest.mark.parametrize("is_named", [True, False])
def test_a_task_that_breaks_raft_names_the_rule_unless_the_bug_is_hidden(
    person: Person, tmp_path: Path, is_named: bool
) -> None:
    text = OUTDATED_LOG if is_named else OUTDATED_LOG.replace("(variant:no_log_check)", "")
    (tmp_path / "a.md").write_text(text, encoding="utf-8")
    assert person.window.lessons.open(str(tmp_path / "a.md"))
    person.window.lessons.steps.next()
    assert panel(person).findChild(MissingRule) is None
    person.window.controller.actions.dispatch(Elect(3, (2,)))
    person.wait(10, frames=100)
    assert person.window.lessons.run.current.is_done
    assert (panel(person).findChild(MissingRule) is not None) == is_named


@pytest.mark.slow
@pytest.mark.usefixtures("shipped")
@pytest.mark.parametrize(
    ("step", "is_named"), [("sell-bob-s-seat-twice", False), ("how-far-can-you-commit", True)]
)
def test_no_rule_is_named_before_a_fix_asks_for_it(
    person: Person, step: str, is_named: bool
) -> None:
    lessons = person.window.lessons
    assert lessons.open("replicating-a-command")
    lessons.steps.go(lessons.run.lesson.ids.step_index(step))
    assert bool(rule_widgets("commits: copies >= 1", lessons.run, lessons)) == is_named
