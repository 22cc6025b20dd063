"""A teacher chooses the stops of a slide, and their sentences."""

import attrs
import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.library.catalog import classes_folder
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.slides.class_plan import ClassPlan, Slide, read_plan
from raftviz.teaching.slides.lesson_copies import with_lessons
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.stop_choices import StopChoices, read_choices
from raftviz.teaching.slides.stop_pages import stop_pages
from tests.teaching.lessons.lesson_steps import result
from tests.teaching.slides.prepared_slides import prepared, slide_run


def figure(number: int) -> Slide:
    return read_plan((classes_folder() / f"figure-{number}.plan.md").read_bytes()).slides[0]


def test_figure_8_has_the_five_pictures_of_the_paper_with_a_vote_at_the_third() -> None:
    pages = result(stop_pages("", prepared(figure(8))))
    hosts = (page.sides[0].moment.state.hosts.values() for page in pages)
    assert [[host.server.log.last_term for host in some] for some in hosts] == [
        [2, 2, 1, 1, 1], [2, 2, 1, 1, 3], [4, 2, 2, 1, 3], [3, 3, 3, 3, 3], [4, 4, 4, 1, 3],
    ]  # fmt: skip
    assert [at for at, page in enumerate(pages) if page.choices] == [2]
    assert [at for at, page in enumerate(pages) if page.answer] == [3]


def test_the_marked_answer_about_figure_7_names_the_voters() -> None:
    answered = result(stop_pages("", prepared(figure(7))))[1]
    hosts = list(answered.sides[0].moment.state.hosts.values())[1:]
    assert all((f"S{host.id}" in answered.answer) == (host.server.voted_for == 1) for host in hosts)


def test_the_note_of_a_bookmark_is_its_sentence_except_at_a_question() -> None:
    slide = prepared(attrs.evolve(figure(8), stops=StopChoices(only_bookmarks=True).directive))
    assert [bool(stop.sentence) for stop in slide.stops] == [True, True, False, True, True]


@pytest.mark.parametrize("slide", [figure(8), Slide(1, "", lesson="split-votes#two-and-two")])
def test_stops_can_be_removed_and_rewritten(slide: Slide) -> None:
    first, second, *rest = prepared(attrs.evolve(slide, stops=None)).stops
    choices = StopChoices(
        sentences={second.name: "Mine: a text."},
        removed=frozenset({first.name}),
    )
    changed = attrs.evolve(slide, title="A", stops=choices.directive, source="")
    (read,) = read_plan(with_lessons(ClassPlan("A", (changed,)), ()).text.encode()).slides
    assert read_choices(read.stops) == choices
    stops = prepared(read).stops
    assert [stop.name for stop in stops] == [stop.name for stop in (second, *rest)]
    assert stops[0].sentence == "Mine: a text."


@pytest.mark.parametrize(
    "lines",
    [
        ("ask: nowhere", "```", "```{predict} Who?", "answer: leader"),
        ("```", "```{stops}", "no colon"),
        ("```", "```{stops} events"),
        ("at: 0 ms", "to: 0 ms", "```", "```{stops}", "start: remove"),
        ("at: 3 s", "```", "```{stops} bookmarks"),
    ],
)
def test_impossible_stops_are_refused(lines: tuple[str, ...]) -> None:
    with pytest.raises(SlideError):
        slide_run(*lines)


def test_a_slide_run_opens_and_reports_an_unknown_stop() -> None:
    (unknown,) = slide_run("to: 1 ms", "```", "```{stops}", "(z): A text.").unknown_stops
    assert "(z)" in unknown.message


@pytest.mark.slow
def test_the_task_of_a_lesson_has_a_page_only_with_the_sentence_of_the_teacher() -> None:
    slide = Slide(1, "", lesson="why-agree#the-leader-crashes")
    assert all(page.question for page in result(stop_pages("", prepared(slide))))
    own = StopChoices(sentences={"the-leader-crashes 1": "Mine."}).directive
    assert (
        result(stop_pages("", prepared(attrs.evolve(slide, stops=own))))[0].text.strip() == "Mine."
    )


def test_a_slide_keeps_its_wrong_answer_on_request() -> None:
    choices = StopChoices(waits_for_request=True)
    assert read_choices(choices.directive) == choices


def test_a_wrong_answer_cannot_both_wait_and_follow() -> None:
    with pytest.raises(ScriptError, match="can't be combined with"):
        read_choices(Directive("stops", "on-request other-ending", [], 0))
