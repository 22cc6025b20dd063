"""A student who does the page of an assignment with a finger."""

from pathlib import Path

from selenium.webdriver.common.actions.action_builder import ActionBuilder
from selenium.webdriver.common.actions.pointer_input import PointerInput

from tests.browsers.browser import Browser

UPRIGHT, SIDEWAYS = (768, 950), (1024, 690)

_CENTER = """
const found = [...document.querySelectorAll(arguments[0])].find(e => e.textContent.includes(arguments[1]));
found.scrollIntoView({block: 'nearest', inline: 'nearest'});
window.isTapped = false;
found.addEventListener('click', () => window.isTapped = true);
const box = found.getBoundingClientRect();
return [box.x + box.width / 2, box.y + box.height / 2].map(Math.round)
"""

_GO_ON = """
const needed = ['.lead', '[name=later]:enabled', '#go'];
needed.map(selector => document.querySelector(selector)).find(Boolean).click()
"""


class Tablet(Browser):
    """A browser with the size of a tablet, which saves files in ``downloads``."""

    def __init__(self, kind: str, downloads: Path, *, dark: bool = False) -> None:
        super().__init__(kind, dark=dark, downloads=downloads)
        self._downloads = downloads
        self.resize(UPRIGHT)

    def open_unused(self, page: Path) -> None:
        """Open a page on which no student has worked."""
        self.open(page, paused=False)
        self.run("localStorage.clear()")
        self.reload()

    def reload(self) -> None:
        self.driver.refresh()
        self.wait_until(lambda: self.texts("main > *"))

    def tap(self, selector: str, text: str = "") -> None:
        actions = ActionBuilder(self.driver, PointerInput("touch", "finger"), duration=0)
        center = self.run(_CENTER, selector, text)
        actions.pointer_action.move_to_location(*center).pointer_down().pointer_up()
        actions.perform()
        self.wait_until(lambda: self.run("return window.isTapped"))

    def sign_in(self, name: str, student_id: str) -> None:
        for field, text in (("#name", name), ("#student-id", student_id)):
            self.find(field).clear()
            self.find(field).send_keys(text)
        self.tap(".primary")

    def go_on(self, selector: str = ".question, .item") -> None:
        """Go on, picture by picture, until an element appears."""
        while not self.texts(selector):
            self.run(_GO_ON)

    def answer(self, *values: float) -> None:
        """Mark these choices, and confirm the answer."""
        for value in values:
            self.tap(f"main button[value='{value:.0f}']")
        self.tap(".confirm")

    def hand_in(self) -> bytes:
        """Return the file that the browser saves."""
        self.tap(".hand-in")
        path = self._downloads / self.text(".status b")
        self.wait_until(lambda: [*self._downloads.iterdir()] == [path] and path.stat().st_size)
        saved = path.read_bytes()
        path.unlink()
        return saved
