"""On a phone, what has just changed comes into view, and buttons stay under the finger."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from selenium.webdriver import ActionChains

from raftviz.teaching.lessons.sharing.shared_run import shared_step
from tests.browsers.browser import BROWSERS
from tests.browsers.homework_tablet import Tablet
from tests.browsers.real_time import pass_real_time, play_to_stop, stop_real_time
from tests.browsers.sample_talks import talk_runs
from tests.teaching.lessons import point_lessons
from tests.teaching.lessons.sample_lessons import lesson
from tests.ui.teaching.export.homework_pages import OWN_LESSON, write_homework
from tests.ui.teaching.export.pages import write_page

pytestmark = pytest.mark.long

SCREEN = 390, 720

HEAD = "---\ntitle: Elections\nseed: 1\n---\n"
LONG_TEXT = "This text takes up a few lines on a phone, as most texts of lessons do.\n\n" * 9
STEP = f"""
# An election

{LONG_TEXT}
```{{predict}} Will S1 win?
- Yes `if leader == S1`
- No `if leader != S1`
until: any_leader
because: It asked first.
```

```{{do}}
timeout S1
```
"""

_IS_IN_VIEW = """
const node = document.querySelector(arguments[0]), box = node.getBoundingClientRect();
const isOnTop = (y) => node.contains(document.elementFromPoint(box.x + box.width / 2, y));
return isOnTop(box.top + 2) && isOnTop(box.bottom - 2)
"""


@pytest.fixture(scope="module")
def folder(qapp, tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("phone")
    write_homework(folder / "homework.html", OWN_LESSON, HEAD + STEP)
    write_page(folder / "lesson.html", shared_step(lesson(STEP, HEAD), 0))
    write_page(folder / "talk.html", talk_runs()[-1])
    return folder


@pytest.fixture(scope="module", params=BROWSERS)
def phone(request: pytest.FixtureRequest, folder: Path) -> Iterator[Tablet]:
    phone = Tablet(request.param, folder)
    phone.resize(SCREEN)
    yield phone
    phone.close()


def open_homework(phone: Tablet, path: Path) -> None:
    phone.open_unused(path)
    phone.run("window.setTimeout = () => {}")  # Pictures wait for “Later”.
    phone.sign_in("Ada", "7")
    phone.tap(".item")


@pytest.fixture(params=["lesson", "talk", "homework"])
def page(request: pytest.FixtureRequest, phone: Tablet, folder: Path) -> Tablet:
    """A page that has just reached its question."""
    path = folder / f"{request.param}.html"
    phone.driver.get("about:blank")
    if request.param == "homework":
        open_homework(phone, path)
    else:
        phone.open(path, paused=False)
        while not phone.texts(".asked"):
            phone.run("scrollTo(0, document.body.scrollHeight)")
            play_to_stop(phone)
    stop_real_time(phone)
    pass_real_time(phone, 0)
    return phone


def is_in_view(page: Tablet, selector: str) -> bool:
    """Return whether an element is on the screen from top to bottom, and no bar covers it."""
    pass_real_time(page, 0)
    return page.run(_IS_IN_VIEW, selector)


def answer(page: Tablet) -> None:
    page.tap(".choices button", "Yes")
    if page.texts(".confirm"):
        page.tap(".confirm")
    pass_real_time(page, 0)


def watch_to_verdict(page: Tablet) -> None:
    if page.texts("#go"):
        page.go_on(".verdict")
    else:
        play_to_stop(page, presses_play=False)
        while not page.texts(".verdict"):
            play_to_stop(page)


def test_the_question_comes_into_view(page):
    assert is_in_view(page, ".asked")
    assert is_in_view(page, ".choices")


@pytest.mark.parametrize("page", ["lesson", "homework"], indirect=True)
def test_the_cluster_comes_into_view_while_it_plays(page):
    answer(page)
    pass_real_time(page, 100)
    assert is_in_view(page, ".cluster, .picture")


def test_the_verdict_comes_into_view(page):
    answer(page)
    watch_to_verdict(page)
    assert is_in_view(page, ".verdict")


def test_a_caption_comes_into_view_with_its_cluster(phone, tmp_path):
    phone.open(write_page(tmp_path / "page.html", talk_runs()[0]), paused=False)
    phone.run("scrollTo(0, document.body.scrollHeight)")
    play_to_stop(phone)
    assert is_in_view(phone, ".captioned .said")
    assert is_in_view(phone, ".stage > canvas")


@pytest.mark.parametrize("page", ["lesson"], indirect=True)
def test_a_reader_who_has_scrolled_is_left_alone(page):
    answer(page)
    page.run("dispatchEvent(new WheelEvent('wheel')); scrollTo(0, document.body.scrollHeight)")
    play_to_stop(page, presses_play=False)
    assert not is_in_view(page, ".verdict")


@pytest.mark.parametrize("page", ["homework"], indirect=True)
def test_the_buttons_of_a_playback_keep_their_places(page):
    script = "return [...document.querySelectorAll('[name=play], [name=later]')].map(e => e.getBoundingClientRect().toJSON())"
    answer(page)
    places = page.run(script)
    watch_to_verdict(page)
    pass_real_time(page, 0)
    assert page.text("[name=play]") == "Replay"
    assert page.run(script) == places


def test_logs_with_entries_to_tap_are_not_cut_off(phone, folder):
    write_homework(folder / "entries.html", OWN_LESSON, point_lessons.HEAD + point_lessons.ENTRIES)
    open_homework(phone, folder / "entries.html")
    assert phone.texts(".target.tile")
    assert not phone.texts(".cut-off")


def click_on(page: Tablet, canvas: str, description: str) -> None:
    """Click the place at which the page's tooltip begins with these words."""
    script = """
    const canvas = document.querySelector(arguments[0]);
    canvas.scrollIntoView({block: 'center'});
    const box = canvas.getBoundingClientRect(), found = [];
    for (let clientY = box.top; clientY < box.bottom; clientY += 6) for (let clientX = box.left; clientX < box.right; clientX += 6) {
      canvas.dispatchEvent(new PointerEvent('pointermove', {clientX, clientY}));
      if (document.getElementById('tip').textContent.startsWith(arguments[1])) found.push([clientX, clientY]);
    }
    return [0, 1].map((axis) => Math.round(found.reduce((sum, point) => sum + point[axis], 0) / found.length))
    """
    pass_real_time(page, 0)
    actions = ActionChains(page.driver, duration=0)
    actions.w3c_actions.pointer_action.move_to_location(
        *page.run(script, canvas, description)
    ).click()
    actions.perform()


@pytest.mark.parametrize(
    ("step", "canvas", "description", "choice"),
    [
        (point_lessons.SERVERS, ".stage > canvas", "S2", "S2"),
        (point_lessons.ENTRIES, ".logs canvas", "S2, entry 4", "S2 entry 4"),
    ],
    ids=["server", "entry"],
)
def test_a_click_in_a_lessons_picture_marks_its_choice(
    phone, tmp_path, step, canvas, description, choice
):
    shared = shared_step(lesson(step, point_lessons.HEAD), 0)
    phone.open(write_page(tmp_path / "page.html", shared), paused=False)
    click_on(phone, canvas, description)
    assert phone.texts(".chosen") == [choice]
