"""Lessons and class plans can have the signs of Chinese, Japanese and German keyboards."""

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.item_versions import QuestionVersion
from raftviz.teaching.lessons.authoring.lesson_warnings import find_warnings
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.directive import Directive
from raftviz.teaching.lessons.parsing.outline import FrontMatter
from raftviz.teaching.lessons.progress.evidence_replay import _value_of
from raftviz.teaching.slides.class_plan import Slide, read_plan
from raftviz.teaching.slides.stop_choices import read_choices
from tests.teaching.lessons.sample_lessons import lesson, watching

STEP = "# A\n\nText.\n\n"


def slides(text: str) -> tuple[Slide, ...]:
    return read_plan(f"---\ntitle: A\n---\n{text}".encode()).slides


def asking(answer: str) -> str:
    return f"```{{predict}} How many?\n- [x] Three\n- [ ] {answer}\n```\n"


def question(answer: str) -> Question:
    return lesson(STEP + asking(answer)).steps[0].predictions[0]


@pytest.mark.parametrize("start", ["- 3 min：", "- 3 Min.: ", "- ３min:", "* 3 mins： "])
def test_the_minutes_of_a_slide_have_several_spellings(start):
    read = slides(f"{start}讨论\n" * 2)
    assert [(slide.minutes, slide.title) for slide in read] == [(3, "讨论")] * 2


def test_points_can_follow_a_wide_comma():
    assert slides("- 3 min，2 points：讨论")[0].points == 2


def test_an_indented_line_with_a_wide_colon_stays_a_note():
    (slide,) = slides("- 5 min: A\n  - 3 min：讨论")
    assert (slide.note, slide.mistakes) == ("- 3 min：讨论", ())


def test_a_note_of_a_stored_assignment_becomes_no_item():
    assert len(slides("- 5 points: A\n3 points：讨论")) == 1


@pytest.mark.parametrize(
    ("name", "colon", "sentence"),
    [("(a)", "：", "看：日志"), ("(a)", "：", "看[S1](server:S1)"), ("一：崩溃", ": ", "看")],
)
def test_a_stop_has_either_colon(name, colon, sentence):
    stops = Directive("stops", "", [name + colon + sentence], 1)
    assert read_choices(stops).sentences == {name: sentence}


@pytest.mark.parametrize("start", [" `because：", "`because： ", "`because:"])
def test_the_explanation_of_an_answer_needs_no_spaces(start):
    option = question(f"五{start}太多。`").options[1]
    assert (option.text, option.because) == ("五", "太多。")


def test_a_lesson_with_an_unknown_belief_after_a_wide_colon_opens():
    links = lesson(STEP + asking("五 `believes：多数`")).links
    assert [kind for kind, _ in links] == ["mistake"]


def test_a_stored_answer_that_contains_its_explanation_is_found():
    stored = "Five. `because：太多。`"
    assert _value_of(question(stored), stored) == 1


def test_a_stored_version_of_an_answer_means_the_current_one():
    stored = "五 `because：太多。`"
    assert QuestionVersion("a", 0, "?", ()).means(stored, question(stored).options[1].text)


@pytest.mark.parametrize("items", ["[elect，copy]", "【elect、copy】"])
def test_a_list_in_the_front_matter_has_wide_commas(items):
    assert FrontMatter(["---", f"moves: {items}", "---"]).several("moves", "") == ("elect", "copy")


def test_a_former_name_keeps_its_wide_comma():
    assert FrontMatter(["---", "former_names: [选举，上]", "---"]).former_names == ("选举，上",)


@pytest.mark.parametrize("setting", ["panels: timeline,rules", "hide: votes,timers"])
def test_a_list_in_a_directive_has_wide_commas(setting):
    wide, usual = (lesson(watching(setting.replace(",", comma))) for comma in "、,")
    assert wide.steps[0].blocks == usual.steps[0].blocks


@pytest.mark.parametrize(
    ("setting", "name"),
    [
        ("´because: No.´", "acute accent"),
        ("`because: No.´", "acute accent"),
        ("´if leader == S1´", "acute accent"),
        ("｀because：不｀", "fullwidth grave accent"),
        ("'believes: x'", "apostrophe"),
    ],
)
def test_a_warning_names_the_sign_that_replaces_a_backtick(setting, name):
    (warning,) = find_warnings(lesson(STEP + asking(f"Five {setting}")))
    assert name in warning.sentence


def test_a_slide_warns_about_an_accent():
    lines = "- 1 min: A", *asking("Five ´because: No.´").splitlines()
    (warning,) = slides("\n  ".join(lines))[0].warnings
    assert "acute accent" in warning.message


@pytest.mark.parametrize("answer", ["S1´s log", "Only “if it can”", "No `because: It is “old”`"])
def test_other_accents_and_quotes_cause_no_warning(answer):
    assert not find_warnings(lesson(STEP + asking(answer)))


def test_an_error_names_a_unit_in_another_language():
    with pytest.raises(ScriptError, match="“分”"):
        slides("- ５分：まとめ")


@pytest.mark.parametrize(
    ("answer", "hashed"), [("五 `because：多`", "五 `because：多`"), ("五 `because: 多`", "五")]
)
def test_the_text_under_which_a_browser_stores_an_answer_stays(answer, hashed):
    option = question(answer).options[1]
    assert option.text + option.hashed_suffix == hashed
