"""Does the page of an assignment in real browsers, with a finger and the size of a tablet."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from selenium.webdriver import Keys

from raftviz.compat.archived_lessons import archived_text
from raftviz.files.page_file import packed
from raftviz.teaching.homework.assignment import PAGE_FILE_RULE, Assignment, read_assignment
from raftviz.teaching.homework.page_form import page_variants
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.submission import read_submission
from raftviz.teaching.lessons.model.pointing import targets_of
from raftviz.teaching.slides.class_plan import read_plan_bytes
from raftviz.ui.teaching.export.stage_pictures import FINGER_PX
from tests.browsers.browser import BROWSERS
from tests.browsers.homework_tablet import SIDEWAYS, UPRIGHT, Tablet
from tests.browsers.page_server import served
from tests.browsers.sample_lessons import NUMBER
from tests.teaching.lessons import point_lessons
from tests.ui.teaching.export.homework_pages import OWN_LESSON, write_homework
from tests.ui.teaching.export.pages import block_of

MARKUP = "<i>Łucja</i></script>"

ITEMS = f"""{OWN_LESSON}- 4 points: [Election](lesson:election)
- 10 points: [Rounds](test:rounds)
- 1 point: **Majority**

  ```{{predict}} How many servers are needed?
  - [x] Three
  - [ ] {MARKUP}
  ```

- 1 point: [Number](lesson:number)
- 1 point: [Crash](lesson:crash)
- 1 point: [Deposits](lesson:clients#serial-numbers)
"""

CRASH = f"""{point_lessons.HEAD}
# Crash

```{{until}} Crash S2.
crashed(S2)
```

```{{solution}}
crash S2
```

```{{predict}} Does a majority run?
- [x] Yes
- [ ] No
```
"""

_SMALLEST_BUTTON = """
const boxes = [...document.querySelectorAll('main button')].map(button => button.getBoundingClientRect());
return Math.round(Math.min(...boxes.flatMap(box => [box.width, box.height]).filter(Boolean)))
"""

_FILL_STORAGE = """
for (let size = 1 << 23; size; size >>= 1) try { localStorage.setItem(size, 'x'.repeat(size)) } catch {}
"""


@pytest.fixture(scope="module")
def page(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("homework") / "week.html"


@pytest.fixture(scope="module", autouse=True)
def assignment(qapp, page: Path) -> Assignment:
    page.with_name("number.md").write_text(NUMBER, encoding="utf-8")
    election = archived_text("fifteenth", "a-leader-falls")
    page.with_name("election.md").write_text(election, encoding="utf-8")
    page.with_name("crash.md").write_text(CRASH, encoding="utf-8")
    return write_homework(page, ITEMS)


@pytest.fixture(scope="module", params=BROWSERS)
def started(request: pytest.FixtureRequest, tmp_path_factory) -> Iterator[Tablet]:
    tablet = Tablet(request.param, tmp_path_factory.mktemp("downloads"))
    yield tablet
    tablet.close()


@pytest.fixture
def tablet(started: Tablet, page: Path) -> Tablet:
    started.resize(UPRIGHT)
    started.open_unused(page)
    started.sign_in(MARKUP, "7")
    return started


def answer_majority(tablet: Tablet, value: int) -> None:
    tablet.tap(".item", "Majority")
    tablet.answer(value)
    tablet.tap("#home")


def points(tablet: Tablet, assignment: Assignment) -> float:
    return score(assignment, read_submission(tablet.hand_in())).total


def test_a_lesson_with_ten_rounds_is_under_2_mb(page):
    assert page.stat().st_size < 2_000_000


def test_taps_on_servers_messages_and_entries_give_points(tablet, assignment):
    tablet.resize(SIDEWAYS)
    tablet.tap(".item", "Own")
    for asked in next(page_variants(assignment.items[0])).questions:
        question, correct = asked.answer.question, asked.answer.value
        assert tablet.run(_SMALLEST_BUTTON) >= FINGER_PX
        tablet.answer(
            *(key for key in targets_of(question, 5) if question.is_part_of(key, correct))
        )
        tablet.go_on()
    assert points(tablet, assignment) == 3


def test_a_sideways_tablet_shows_all_entries_of_a_question_at_once(tablet):
    tablet.resize(SIDEWAYS)
    tablet.tap(".item", "Deposits")
    view = tablet.find(".view")
    assert view.get_property("scrollWidth") == view.get_property("clientWidth")


def test_rounds_are_graded_as_the_page_has_judged_them(tablet, assignment):
    tablet.tap(".item", "Rounds")
    right = 0
    for _ in range(5):
        tablet.go_on(".question")
        tablet.tap(".target, .question .choices button")
        tablet.answer()
        tablet.go_on(".verdict")
        right += len(tablet.texts(".verdict .judged:not(.broken)"))
    tablet.tap("#home")
    assert 0 < points(tablet, assignment) == right < 5


def test_a_wrong_decision_plays_up_to_both_endings(tablet):
    tablet.run("const wait = setTimeout; window.setTimeout = run => wait(run)")
    tablet.tap(".item", "Election")
    tablet.go_on()
    tablet.tap(".question button", "Yes")
    tablet.answer()
    tablet.wait_until(lambda: tablet.texts(".own-story .judged.broken"))
    assert tablet.text(".lead") == "Continue with Raft's answer"
    tablet.click(".compare")
    assert tablet.texts(".ending-diagram canvas")
    tablet.click("[name=cards-or-diagram]")
    assert len(tablet.texts(".endings canvas")) == 2
    assert "two leaders" in tablet.text(".endings .broken")


def test_a_wrong_decision_is_stored_before_its_story_ends(tablet):
    tablet.run("window.setTimeout = () => {}")
    tablet.tap(".item", "Election")
    tablet.go_on()
    tablet.tap(".question button", "Yes")
    tablet.answer()
    assert tablet.texts(".own-story")
    tablet.reload()
    assert "Unsafe" in tablet.text(".judged")


def test_a_number_can_be_typed(tablet, assignment):
    tablet.tap(".item", "Number")
    tablet.find(".question input").send_keys("4")
    tablet.answer()
    tablet.tap("#home")
    assert points(tablet, assignment) == 1


def test_the_keyboard_stays_in_a_playback_at_its_first_picture(tablet):
    tablet.tap(".item", "Own")
    tablet.answer(1)
    tablet.find("[name=earlier]").send_keys(Keys.ENTER)
    assert tablet.texts(".stage button:enabled:focus")


def test_a_question_that_follows_a_task_gets_the_focus(tablet):
    tablet.run("const wait = setTimeout; window.setTimeout = run => wait(run)")
    tablet.tap(".item", "Crash")
    tablet.find("#go").send_keys(Keys.ENTER)
    tablet.wait_until(lambda: tablet.texts(".question"))
    assert tablet.texts(".question:focus-within")


@pytest.mark.parametrize("place", [".work", ".picture"])
def test_a_tap_on_a_task_or_its_picture_plays_the_task(tablet, place):
    tablet.tap(".item", "Crash")
    tablet.tap(place)
    assert tablet.text("#go") != "Play"


def test_the_page_says_that_one_file_counts(tablet):
    assert PAGE_FILE_RULE in tablet.text("main")


def test_a_later_file_has_another_name_so_that_the_browser_keeps_it(tablet):
    for second in (10, 11):
        # In Firefox, a test's script has its own global variables, so it must name the window.
        now = f"Date.UTC(2020, 5, 15, 12, 0, {second})"
        tablet.run(f"window.Date = class extends Date {{ constructor(t = {now}) {{ super(t) }} }}")
        tablet.hand_in()
        name = tablet.text(".status b")
        assert "-2020-06-" in name
        assert name.endswith(f"{second}.raftviz-homework")


def test_a_question_on_the_picture_lists_only_none_and_takes_the_keyboard(tablet):
    tablet.tap(".item", "Own")
    assert tablet.texts(".choices button") == ["None"]
    assert not tablet.find(".confirm").is_enabled()
    tablet.find(".target[aria-label=S2]").send_keys(Keys.SPACE)
    assert tablet.text(".confirm") == "Answer: S2"


def test_a_target_is_dashed_until_it_is_marked(tablet):
    tablet.tap(".item", "Own")
    target = tablet.find(".target[aria-label=S2]")
    before = target.value_of_css_property("border-top-style")
    target.send_keys(Keys.SPACE)
    assert (before, target.value_of_css_property("border-top-style")) == ("dashed", "solid")


def test_after_a_reload_the_first_answer_stays(tablet):
    tablet.tap(".item", "Majority")
    tablet.answer(1)
    tablet.reload()
    assert MARKUP in tablet.text(".judged.broken")
    assert not tablet.texts(".question")


def test_another_tab_cannot_replace_the_first_answer(tablet, page):
    tablet.tap(".item", "Majority")
    first_tab = tablet.driver.current_window_handle
    tablet.driver.switch_to.new_window("tab")
    tablet.open(page, paused=False)
    tablet.tap(".student")
    answer_majority(tablet, 1)
    tablet.driver.close()
    tablet.driver.switch_to.window(first_tab)
    tablet.answer(0)
    assert tablet.texts(".verdict .broken")


def test_two_students_keep_their_own_answers(tablet, assignment):
    answer_majority(tablet, 0)
    tablet.tap(".leave")
    tablet.sign_in("Bo", "8")
    answer_majority(tablet, 1)
    assert points(tablet, assignment) == 0
    tablet.tap(".leave")
    tablet.tap(".student", MARKUP)
    assert points(tablet, assignment) == 1


def test_the_id_of_another_student_is_refused(tablet):
    tablet.tap(".leave")
    tablet.sign_in("Bo", " 7")
    assert MARKUP in tablet.text("main [role=alert]")


def test_a_corrected_id_keeps_the_answers(tablet, assignment):
    answer_majority(tablet, 0)
    tablet.tap(".correct")
    tablet.sign_in(MARKUP, "77")
    tablet.tap(".correct")
    tablet.sign_in("李明", "77")
    file = read_submission(tablet.hand_in())
    assert (file.name, file.student_id, score(assignment, file).total) == ("李明", "77", 1)


@pytest.mark.parametrize(("button", "student_id"), [(".leave", "8"), (".correct", "7")])
@pytest.mark.parametrize("has_answered", [False, True])
def test_the_file_shows_answers_under_another_name(tablet, button, student_id, has_answered):
    if has_answered:
        answer_majority(tablet, 0)
    assert not read_submission(tablet.hand_in()).has_other_name
    tablet.tap(button)
    tablet.sign_in("Bo", student_id)
    tablet.reload()
    assert read_submission(tablet.hand_in()).has_other_name == has_answered


def test_the_window_opens_the_document_that_a_browser_saves(tablet, assignment, tmp_path):
    (saved := tmp_path / "saved.htm").write_text(tablet.driver.page_source, "utf-8")
    assert read_assignment(read_plan_bytes(saved)).fingerprint == assignment.fingerprint


def test_the_glossary_finds_a_word(tablet):
    tablet.tap("#open-glossary")
    tablet.find("#search").send_keys("major")
    assert tablet.texts("dt")[0] == "majority"


def test_without_storage_the_page_warns_first_and_can_still_hand_in(tablet, assignment):
    assert not tablet.texts("#warning")
    tablet.run(f"localStorage.clear(); {_FILL_STORAGE}")
    tablet.reload()
    assert tablet.texts("#warning")
    tablet.sign_in("Bo", "8")
    answer_majority(tablet, 0)
    assert points(tablet, assignment) == 1


def open_in_frame(tablet: Tablet, page: Path, sandbox: str, address: str = "") -> None:
    """Show the page as a course platform does, in a frame that permits only ``sandbox``."""
    course = page.with_name("course.html")
    frame = f'<iframe src="{address or page.name}" sandbox="{sandbox}" width="740" height="900"></iframe>'
    course.write_text(frame, encoding="utf-8")
    tablet.driver.get(course.as_uri())
    tablet.driver.switch_to.frame(0)


def test_a_preview_without_scripts_says_what_to_do(tablet, page, assignment):
    open_in_frame(tablet, page, "")
    text = tablet.find("body").text
    assert text.startswith(assignment.title)
    assert "ask your teacher for a link" in text


def test_only_a_foreign_frame_warns_that_it_may_forget_answers(tablet, page):
    assert not tablet.texts("#in-frame")
    # In an automated Firefox, all files have one origin. So a server must deliver the page.
    with served(page) as address:
        open_in_frame(tablet, page, "allow-scripts allow-same-origin", address)
        tablet.wait_until(lambda: tablet.texts("main > *"))
    assert tablet.texts("#in-frame")


def test_a_frame_that_blocks_downloads_offers_the_text_of_the_file(tablet, page):
    open_in_frame(tablet, page, "allow-scripts")
    tablet.wait_until(lambda: tablet.texts("main > *"))
    tablet.find("#name").send_keys("Bo")
    tablet.find("#student-id").send_keys("8", Keys.ENTER)
    tablet.click(".hand-in")
    assert "may block downloads" in tablet.text(".status")
    tablet.click(".copy")
    tablet.click(".correct")
    tablet.run("document.querySelector('section').prepend(document.createElement('textarea'))")
    tablet.find("textarea").send_keys(Keys.CONTROL, "v")
    assert read_submission(tablet.find("textarea").get_property("value").encode()).name == "Bo"


@pytest.mark.parametrize(("vendor", "warnings"), [("Apple Computer, Inc.", 1), ("Google Inc.", 0)])
def test_only_safari_warns_that_it_deletes_answers(tablet, vendor, warnings):
    script = f"() => Object.defineProperty(navigator, 'vendor', {{value: '{vendor}'}})"
    pinned = tablet.driver.script.pin(script)
    tablet.reload()
    tablet.driver.script.unpin(pinned)
    assert len(tablet.texts("#seven-days")) == warnings


def test_an_answer_under_the_key_of_an_earlier_release_counts(started, page, assignment, tmp_path):
    data, copy = block_of(page, "data"), tmp_path / page.name
    majority = next(item for item in assignment.items if item.title == "Majority")
    (asked,) = data["handIn"]["items"][majority.id][0]["questions"]
    data["handIn"]["formerKeys"] = {"former": asked["key"]}
    text = re.sub('(?<=id="data">)[^<]*', packed(data), page.read_text(encoding="utf-8"))
    copy.write_text(text, encoding="utf-8")
    started.open_unused(copy)
    started.sign_in("Ada", "7")
    student = {"name": "Ada", "id": "7", "answers": {"former": 0}}
    started.run("localStorage.setItem(localStorage.key(0), JSON.stringify(arguments[0]))", student)
    started.reload()
    assert points(started, assignment) == 1
