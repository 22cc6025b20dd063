"""The warning about words that a later lesson of the course introduces."""

from functools import partial

import attrs
import pytest

from raftviz.teaching.lessons.authoring import early_words
from raftviz.teaching.lessons.authoring.lesson_warnings import find_warnings
from raftviz.teaching.lessons.library.catalog import shipped_folder
from raftviz.teaching.lessons.parsing.outline import lesson_numbers, shipped_summaries
from raftviz.teaching.lessons.parsing.parser import read_lesson

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]

QUESTION = "Text.\n```{{predict}} Is it so?\n- [x] Yes\n- [ ] {}\nbecause: {}\n```"
DECISION = """Text.
```{do}
whiteboard on
elect S1 with S2
request x=1 to S1
copy S1 -> S2
copy S1 -> S3
```
```{decide}
message: AppendEntries S1 -> S3
decision: accept
```"""


def warnings(body, *, at=0, folder=None, hide="log_checks"):
    """Return the warnings for a step that replaces the lesson with this index in the course."""
    text = f"---\ntitle: Early\nservers: 3\nhide: {hide}\n---\n# Step\n{body}"
    lesson = read_lesson(text, [*lesson_numbers()][at], str(folder or shipped_folder()))
    return " ".join(warning.sentence for warning in find_warnings(lesson))


@pytest.mark.parametrize(
    "body",
    [
        "S1 has two snapshots.",
        "Text.\n```{hint}\nTake a snapshot.\n```",
        QUESTION.format("A snapshot", "It is so."),
        QUESTION.format("No", "It has a snapshot."),
    ],
)
def test_a_word_of_a_later_lesson_is_reported(body):
    assert "“snapshot”" in warnings(body)


def test_a_word_in_the_story_of_a_wrong_answer_is_reported():
    assert "“committed”" in warnings(DECISION)


def test_pictures_that_compare_logs_too_early_are_reported():
    assert "log_checks" in warnings("Text.", hide="indexes")


@pytest.mark.parametrize("place", ["{}", QUESTION.format("No", "{}")])
def test_a_link_introduces_a_word(place):
    assert not warnings(place.replace("{}", "It has a [read index](word:read index)."))


def test_the_target_of_a_pointer_is_no_word():
    assert not warnings("Look at [this block](snapshot:S1).")


def test_a_word_of_an_earlier_lesson_is_known():
    assert not warnings("S1 has a snapshot.", at=-1)


def test_a_word_of_an_optional_lesson_stays_unknown(monkeypatch):
    summaries = [
        attrs.evolve(found, optional_after="clients") if found.name == "snapshots" else found
        for found in shipped_summaries()
    ]
    monkeypatch.setattr(early_words, "main_path", partial(early_words.main_path, summaries))
    assert "“snapshot”" in warnings("S1 has a snapshot.", at=-1)


def test_an_optional_lesson_knows_the_words_of_the_lesson_that_offers_it():
    assert not warnings("The entry is committed.", at=4)


def test_a_teachers_copy_of_a_lesson_may_use_all_words(tmp_path):
    assert not warnings("S1 has a snapshot.", folder=tmp_path, hide="indexes")
