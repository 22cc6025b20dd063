"""Tests that lessons, steps and questions keep their ids when a teacher edits the lesson."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.ids import id_from
from raftviz.teaching.lessons.parsing.outline import split_title
from tests.teaching.lessons.sample_lessons import CRASH, HEAD, PREDICTION, lesson


@pytest.mark.parametrize(
    ("text", "id_"),
    [
        ("Who will lead?", "who-will-lead"),
        ("Will S1 say that x=2 is safe?", "will-s1-say-that-x-2-is-safe"),
        ("Élection", "élection"),
        ("E\u0301lection", "élection"),
        ("हिन्दी में", "हिन्दी-में"),
        ("?!", "3f-21"),
    ],
)
def test_an_id_consists_of_the_words_of_the_title(text: str, id_: str) -> None:
    assert id_from(text) == id_


@pytest.mark.long
@given(st.text(min_size=1))
def test_the_id_of_any_title_is_valid(text: str) -> None:
    assert id_from(id_from(text)) == id_from(text) != ""


def test_braces_without_an_id_are_part_of_the_title() -> None:
    assert split_title("The set {1, 2}") == ("The set {1, 2}", None, ())


def test_a_no_break_space_also_separates_the_ids_of_a_step() -> None:
    assert split_title("A title {#new\u00a0#former}") == ("A title", "new", ("former",))


def test_moving_steps_keeps_their_ids() -> None:
    first, second = lesson(CRASH + PREDICTION).steps
    assert [step.id for step in lesson(PREDICTION + CRASH).steps] == [second.id, first.id]


def test_a_step_can_have_a_new_title_and_its_former_id() -> None:
    (step,) = lesson(CRASH.replace("# Crash it", "# Crash the leader {#crash-it}")).steps
    assert (step.title, step.id) == ("Crash the leader", "crash-it")


def test_the_ids_of_removed_steps_lead_to_the_step_that_lists_them() -> None:
    ids = lesson(PREDICTION + CRASH.replace("# Crash it", "# Crash it {#own #old #older}")).ids
    assert [*map(ids.step_index, ("own", "old", "older", "other"))] == [1, 1, 1, None]


def test_a_former_id_that_another_step_has_is_reported() -> None:
    with pytest.raises(ScriptError, match="has the ID “crash-it”"):
        lesson(CRASH + CRASH.replace("# Crash it", "# Again {#again #crash-it}"))


def test_a_question_can_have_a_new_text_and_its_former_id() -> None:
    (before,) = lesson(PREDICTION).ids.questions
    text = PREDICTION.replace("{predict}", "{predict} Say:").replace(
        "check:", f"id: {before}\ncheck:"
    )
    (question,) = lesson(text).steps[0].predictions
    assert question.question.startswith("Say:")
    assert question.id == before


def test_two_steps_with_the_same_id_are_reported() -> None:
    with pytest.raises(ScriptError) as error:
        lesson(CRASH + CRASH)
    assert error.value.line == len((HEAD + CRASH).splitlines()) + 2
    assert error.value.message == (
        "the step on line 8 already has the ID “crash-it”; give this one its own, such as {#crash-it-2}"
    )


def test_two_questions_with_the_same_id_are_reported() -> None:
    with pytest.raises(ScriptError, match=r"the question on line \d+ .*such as id: .*-2$"):
        lesson(PREDICTION + PREDICTION.replace("# ", "# Again: "))


@pytest.mark.parametrize("own", ["", "Crash It", "crash it", "crash_it", "#a"])
def test_an_invalid_id_is_reported(own: str) -> None:
    with pytest.raises(ScriptError, match=r"lowercase words .* such as \{#crash-it\}"):
        lesson(CRASH.replace("# Crash it", f"# Crash it {{#{own}}}"))


def test_a_lesson_can_list_its_former_names() -> None:
    head = HEAD.replace("seed: 7", "seed: 7\nformer_names: [first-try, second-try]")
    assert lesson(CRASH, head).ids.former_names == ("first-try", "second-try")
