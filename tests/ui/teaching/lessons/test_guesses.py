"""Questions whose answer students cannot know yet."""

import pytest

from raftviz.core.explain.rule_checks.decision_text import answer_line
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.ui.teaching.lessons.questions.question_card import ONLY_A_GUESS, PredictCard
from tests.ui.teaching.lessons.lesson_panel import words
from tests.ui.user import open_window

LESSON = """---
title: A guess
---

# Guess

The program has a bug.

```{predict} Which server has it?
- [x] The first
- [ ] The second
guess: yes
```

# End

That is all.
"""


@pytest.fixture
def person(qtbot):
    with open_window(qtbot, Session.of_settings(Settings())) as person:
        yield person


@pytest.fixture
def lessons(person, tmp_path):
    """The controller of the lessons after a wrong guess."""
    file = tmp_path / "guess.md"
    file.write_text(LESSON, encoding="utf-8")
    assert person.window.lessons.open(str(file))
    person.window.lessons.steps.answer(1.0)
    return person.window.lessons


def test_marking_a_question_as_a_guess_keeps_the_edition():
    assert edition_of(LESSON.encode()) == edition_of(LESSON.replace("guess: yes\n", "").encode())


@pytest.mark.slow
def test_a_wrong_guess_is_not_stored_as_a_mistake(lessons):
    store = lessons.progress.store
    assert not store.answers(lessons.run.lesson.ids)
    assert not store.reviews.all()


@pytest.mark.slow
@pytest.mark.usefixtures("lessons")
def test_a_wrong_guess_does_not_look_like_a_mistake(person):
    (card,) = person.window.findChildren(PredictCard)
    assert ONLY_A_GUESS in card.verdict.text()
    assert answer_line("The second") in words(card)
    assert answer_line("The second", is_right=False) not in words(card)
