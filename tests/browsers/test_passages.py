"""Homework and the page of a lesson show one passage at a time, beside its own picture."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from selenium.webdriver import Keys

from raftviz.core.reference.rule_links import linked_rule
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from tests.browsers.browser import BROWSERS, PHONE
from tests.browsers.homework_tablet import Tablet
from tests.teaching.lessons.sample_lessons import lesson
from tests.ui.teaching.export.homework_pages import OWN_LESSON, write_homework
from tests.ui.teaching.export.pages import write_page

pytestmark = pytest.mark.long

HEAD = "---\ntitle: Votes\nservers: 3\n---\n"

VOTE = """
# Vote

S1 asks for votes, and each voter follows [the rule](variant:no_log_check) about their logs.

```{do}
timeout S1
```

```{decide}
message: RequestVote S1 -> S2
because: The request has arrived.
```

Later, S1 leads.

```{do}
run 100ms
```

```{predict} Does a majority run?
- [x] Yes
- [ ] No
because: All three run.
```

```{proof}
A majority has voted.
```
"""

TASK = """
# Crash

```{until} Crash S2.
crashed(S2)
```

```{solution}
run 1ms
crash S2
```

```{do}
run 20ms
```

Time has passed.
"""

REASON = "vote for S1. You hadn't voted in term 1."

END = "\n# End\n\nThat is all.\n"


@pytest.fixture(scope="module")
def folder(qapp, tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("passages")
    write_homework(folder / "homework.html", OWN_LESSON, HEAD + VOTE + END)
    write_page(
        folder / "lesson.html", *(shared_step(lesson(VOTE + END, HEAD), at) for at in (0, 1))
    )
    return folder


@pytest.fixture(scope="module", params=BROWSERS)
def phone(request: pytest.FixtureRequest, folder: Path) -> Iterator[Tablet]:
    phone = Tablet(request.param, folder)
    phone.resize(PHONE)
    yield phone
    phone.close()


def choose(page: Tablet, text: str) -> None:
    page.click(".choices button", text)
    if page.texts(".confirm"):
        page.click(".confirm")


def answer(page: Tablet, text: str) -> None:
    choose(page, text)
    page.skip_own_story()
    if page.texts("#go"):
        page.go_on(".judged")
    else:
        page.wait_until(lambda: page.texts(".judged"))


def picture(page: Tablet) -> str:
    return page.text(".unseen") or page.find(".picture canvas").get_attribute("aria-label")


@pytest.fixture(params=["homework", "lesson"])
def page(request: pytest.FixtureRequest, phone: Tablet, folder: Path) -> Tablet:
    if request.param == "lesson":
        phone.open(folder / "lesson.html")
    else:
        phone.open_unused(folder / "homework.html")
        phone.run("window.setTimeout = () => {}")
        phone.sign_in("Ada", "7")
        phone.click(".item")
    return phone


def test_a_wrong_answer_is_explained_alone_after_its_message_has_arrived(page):
    asked = picture(page)
    answer(page, "No")
    assert picture(page) != asked
    assert "The request has arrived." in page.text(".verdict .explanation")
    assert not page.text(".narration, .asked, .sentence, .rest")


def test_a_wrong_decision_plays_before_anything_of_rafts_answer(page):
    page.run("window.setTimeout = () => {}")
    choose(page, "No")
    assert not page.texts(".own-story li, .judged")
    page.click(".lead")
    assert page.texts(".own-story li")
    assert page.texts(".judged")
    assert not page.texts(".endings, .ending-diagram, .verdict")
    page.find(".compare, .lead").send_keys(Keys.ENTER)
    assert page.texts(".ending-diagram canvas")
    page.click("[name=cards-or-diagram]")
    assert len(page.texts(".endings canvas")) == 2
    assert REASON not in page.text(".own-story")


@pytest.mark.parametrize("page", ["lesson"], indirect=True)
def test_the_main_button_leads_from_the_outcome_past_the_diagrams(page):
    page.run("window.setTimeout = () => {}")
    choose(page, "No")
    page.click(".lead")
    assert page.texts(".outcome")
    assert page.texts(".own-stage .picture")
    page.press(Keys.ENTER)
    assert not page.texts(".own-stage")


@pytest.mark.parametrize("page", ["homework"], indirect=True)
def test_a_phone_shows_the_ring_and_the_cards_whole(page):
    view = page.find(".view")
    assert view.get_property("scrollWidth") == view.get_property("clientWidth")
    assert not page.texts(".cut-off")


@pytest.mark.parametrize("page", ["homework"], indirect=True)
def test_a_picture_that_is_too_wide_says_so(page):
    choose(page, "No")
    page.click(".lead")
    page.click(".compare")
    assert page.texts(".ending-diagram.cut-off")


@pytest.mark.parametrize("page", ["lesson"], indirect=True)
def test_space_gives_no_answer(page):
    page.press(Keys.SPACE, Keys.SPACE, Keys.SPACE)
    assert page.texts(".asked")


@pytest.mark.parametrize("page", ["lesson"], indirect=True)
def test_space_does_not_repeat_a_click_on_next(page):
    page.run("document.getElementById('next-slide').focus()")
    page.press(Keys.SPACE)
    assert page.find("#slide").get_property("selectedIndex") == 0


def test_a_task_is_ticked_as_soon_as_it_has_had_its_effect(phone, folder):
    phone.open(write_page(folder / "task.html", shared_step(lesson(TASK, HEAD), 0)))
    while not phone.texts(".work.done, .earlier button + button"):
        phone.press(Keys.ARROW_RIGHT)
    assert phone.text(".work") == "✓ Crash S2."
    assert "Time has passed." not in phone.text(".story")


def test_rafts_reason_follows_the_story_of_a_wrong_decision(page):
    answer(page, "No")
    assert f"In Raft, you would {REASON}" in page.text(".verdict .explanation")


@pytest.mark.parametrize(
    ("page", "opening"),
    [("homework", "You were right to"), ("lesson", "In Raft, you would")],
    indirect=["page"],
)
def test_a_right_decision_is_explained_as_what_the_student_does(page, opening):
    answer(page, "Yes")
    assert page.text(".verdict .explanation").startswith(f"{opening} {REASON}")


def test_a_careful_decision_is_not_red(page):
    answer(page, "No")
    assert not page.texts(".judged.broken")


@pytest.mark.parametrize("page", ["lesson"], indirect=True)
def test_neither_keys_nor_another_step_lead_past_the_story(page):
    choose(page, "No")
    page.press(Keys.END, Keys.PAGE_DOWN, Keys.PAGE_UP)
    assert page.texts(".own-story")
    assert not page.texts(".verdict")


def test_the_keyboard_opens_a_folded_passage_with_its_picture_and_returns(page):
    asked = picture(page), page.text(".narration")
    answer(page, "Yes")
    judged = picture(page), page.text(".story")
    page.find(".earlier button").send_keys(Keys.ENTER)
    assert (picture(page), page.text(".narration, .verdict")) == asked
    page.press(Keys.ENTER)
    assert (picture(page), page.text(".story")) == judged


def test_the_passage_follows_the_play_bar(page):
    narration = page.text(".narration")
    answer(page, "Yes")
    page.click("[name=earlier], #controls #home")
    while page.texts("[name=earlier]:enabled"):
        page.click("[name=earlier]")
    assert page.text(".narration, .verdict") == narration


def test_the_next_picture_folds_the_explanation_to_a_line_that_fits_a_phone(page):
    answer(page, "No")
    page.click("main button", "Continue")
    assert page.texts(".narration, .verdict") == ["Later, S1 leads."]
    assert page.texts(".earlier span") == ["↶", "✗"]
    assert page.run("return document.documentElement.scrollWidth") <= PHONE[0]


def test_an_earlier_text_is_whole_only_while_it_has_room(page):
    answer(page, "Yes")
    try:
        page.resize((1366, 900))
        page.wait_until(lambda: page.texts(".earlier .whole"))
        page.resize((1366, 250))
        page.wait_until(lambda: not page.texts(".earlier .whole"))
    finally:
        page.resize(PHONE)


def test_the_proof_stays_in_the_next_step(page):
    answer(page, "Yes")
    page.click("main button", "Continue")
    assert not page.texts(".proof")
    answer(page, "Yes")
    page.click("#go, #next-slide")
    assert "A majority has voted." in page.text(".proof")


def test_a_link_to_a_bug_shows_rafts_rule(page):
    page.click(".word")
    assert page.text(".meaning").endswith(f": {linked_rule('variant:no_log_check')}")


@pytest.mark.parametrize("page", ["homework"], indirect=True)
def test_a_mark_survives_a_look_at_an_earlier_passage(page):
    answer(page, "Yes")
    page.click("#go")
    page.click(".choices button", "No")
    page.click(".earlier button")
    assert "Does a majority run?" in page.text(".work")
    page.click("#go")
    assert page.text(".confirm") == "Answer: No"
