"""What a teacher types stays that text, whatever signs it has."""

import random

import pytest

from raftviz.system.generators import result_of
from raftviz.teaching.lessons.markup.markdown import without_markup
from raftviz.teaching.lessons.model.blocks import Notes, Prose
from raftviz.teaching.lessons.model.questions import Option, Question
from raftviz.teaching.lessons.parsing.parser import decode_lesson
from raftviz.teaching.lessons.parsing.question_parser import ALWAYS
from raftviz.teaching.slides.class_plan import ClassPlan, Slide, read_plan
from raftviz.teaching.slides.plan_check import check_plan
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.slide_runs import question_directive
from raftviz.teaching.slides.stop_choices import StopChoices, read_choices
from raftviz.teaching.slides.stop_pages import stop_pages
from raftviz.teaching.slides.story import Story
from raftviz.teaching.slides.story_lesson import writing_lesson
from tests.teaching.slides.played_stories import played, story_of

PIECES = (
    *"`*_[](){}<>&#~\\\"':|-!x 票🙂\N{NO-BREAK SPACE}",
    *("**", "```", "~~~", "---", "“““", "```{moment}", "remove", "# a", " #1", "1. ", "[x] "),
    *("- 5 min: discuss", "- 3 points: [Split votes](lesson:split-votes)", "log[i](x)", "*a*"),
    *("`if a`", "`because: b`", "{window: a}", "[a](card:S1)", "<b>", "<a@b.c>", "![a](b.png)"),
    *("&amp;", "&#42;", "&#0042;", "_a_", "~~a~~", "[a]: b", "because: "),
)


def typed(rng):
    return "".join(rng.choices(PIECES, k=rng.randint(1, 4))).strip() or "x"


def typed_note(rng):
    return "".join(typed(rng) + rng.choice(("\n", "\n\n", " \n\t")) for _ in range(3)).strip()


def typed_question(rng):
    options = Option(typed(rng), ALWAYS, 0), Option(f"No {typed(rng)}", ALWAYS.negated, 0)
    return Question(0, typed(rng), "", options, "", is_shuffled=False, is_marked=True)


def texts_of(question):
    return question.question, *(option.text for option in question.options)


def saved(slide):
    return ClassPlan(slide.title, (slide,)).text.encode()


@pytest.mark.parametrize("lesson", ["", "split-votes"])
def test_a_plan_keeps_titles_notes_and_sentences(lesson):
    for rng in map(random.Random, range(400)):
        title, note = typed(rng), typed_note(rng)
        choices = StopChoices(sentences={"start": typed(rng)})
        plan = read_plan(saved(Slide(2, title, note, lesson, stops=choices.directive)))
        (slide,) = plan.slides
        assert (plan.title, slide.title, slide.note, slide.lesson) == (title, title, note, lesson)
        assert read_choices(slide.stops) == choices


def test_typed_texts_pass_the_check():
    for rng in map(random.Random, range(200)):
        asked = question_directive(typed_question(rng))
        data = saved(Slide(2, typed(rng), typed_note(rng), directives=(asked,)))
        assert check_plan(data, {"split-votes"}) == [], data


@pytest.mark.slow
def test_the_page_of_a_slide_shows_the_typed_question():
    for rng in map(random.Random, range(150)):
        question = typed_question(rng)
        (slide,) = read_plan(
            saved(Slide(2, "A", directives=(question_directive(question),)))
        ).slides
        page = result_of(stop_pages("A", result_of(preparing(slide, None, ()))))[0]
        answers = (choice.split(maxsplit=1)[1] for choice in page.choices)
        assert (page.question, *answers) == texts_of(question)


@pytest.mark.long
def test_a_lesson_keeps_the_typed_texts():
    story = story_of(played("whiteboard on; crash S1; crash S2", "3"))
    for rng in map(random.Random, range(40)):
        title, note, sentence, question = (
            typed(rng),
            typed_note(rng),
            typed(rng),
            typed_question(rng),
        )
        draft = result_of(story.described(title, 2, note).rewording(0, sentence))
        draft = result_of(draft.asking(draft.kept[-1], question))
        lesson = decode_lesson(result_of(writing_lesson(Story((draft,)))).encode(), "")
        first = lesson.steps[0]
        assert (lesson.title, [block.text for block in first.all(Notes)]) == (title, [note])
        shown = (without_markup(block.text) for block in first.all(Prose))
        assert sentence in shown
        asked = [texts_of(block) for step in lesson.steps for block in step.all(Question)]
        assert asked == [texts_of(question)]


def test_backslashes_and_usual_references_in_a_stored_plan_are_no_escapes():
    text = r"a\*b &#42; &#039; &amp; ∗"
    (slide,) = read_plan(f"---\ntitle: A\n---\n- 2 min: **{text}**\n  {text}".encode()).slides
    assert (slide.title, slide.note) == (text, text)
