"""Controls Chromium or Firefox, which show a shared page from a file."""

import os
import shutil
from pathlib import Path

import pytest
from selenium import webdriver
from selenium.webdriver.common.action_chains import ActionChains
from selenium.webdriver.common.by import By
from selenium.webdriver.remote.webelement import WebElement
from selenium.webdriver.support.wait import WebDriverWait

BROWSERS = ("chromium", pytest.param("firefox", marks=pytest.mark.long))
PHONE, LAPTOP = (375, 667), (1366, 680)
"""The size of the page on the screen, without the bars of the browser."""

_CHROMIUM_OPTIONS = (
    "--headless",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
)

_HAS_STARTED = """
const rules = [...document.adoptedStyleSheets].flatMap(sheet => [...sheet.cssRules]);
return rules.some(rule => rule.selectorText === '.muted')
"""


def _program(*names: str) -> str:
    """Return the path of a program. Without a path, Selenium would try to download the program."""
    found = next(filter(None, map(shutil.which, names)), None)
    assert found, f"These tests need the program {names[0]}. “.ci/run browsers” installs it."
    return found


def _start(kind: str, *, dark: bool, downloads: Path | None) -> webdriver.Remote:
    if kind == "chromium":
        chromium = webdriver.ChromeOptions()
        chromium.binary_location = _program("chromium", "chromium-browser", "google-chrome")
        is_root = hasattr(os, "geteuid") and os.geteuid() == 0
        for option in (
            *_CHROMIUM_OPTIONS,
            *["--no-sandbox"] * is_root,
            *["--force-dark-mode"] * dark,
        ):
            chromium.add_argument(option)
        if downloads:
            chromium.add_experimental_option(
                "prefs", {"download.default_directory": str(downloads)}
            )
        chromium.enable_bidi = True
        return webdriver.Chrome(chromium, webdriver.ChromeService(_program("chromedriver")))
    firefox = webdriver.FirefoxOptions()
    firefox.binary_location = _program("firefox-esr", "firefox")
    firefox.add_argument("-headless")
    firefox.set_preference("network.dns.disabled", True)
    firefox.set_preference("layout.css.prefers-color-scheme.content-override", 0 if dark else 1)
    if downloads:
        firefox.set_preference("browser.download.folderList", 2)
        firefox.set_preference("browser.download.dir", str(downloads))
    # A page with unstored answers asks before it closes. This question would block the next test.
    firefox.set_preference("dom.disable_beforeunload", True)
    firefox.enable_bidi = True
    return webdriver.Firefox(firefox, webdriver.FirefoxService(_program("geckodriver")))


class Browser:
    """A browser with one page. Tests use it as a reader would, with the mouse and the keyboard."""

    def __init__(self, kind: str, *, dark: bool = False, downloads: Path | None = None) -> None:
        self.kind = kind
        self.driver = _start(kind, dark=dark, downloads=downloads)
        self.resize(LAPTOP)

    def resize(self, size: tuple[int, int], ratio: float = 1) -> None:
        self.driver.browsing_context.set_viewport(
            context=self.driver.current_window_handle,
            viewport={"width": size[0], "height": size[1]},
            device_pixel_ratio=ratio,
        )

    def open(self, path: Path | str, *, paused: bool = True) -> None:
        """Open a page from a file or an address. If ``paused`` is True, go to its start."""
        self.driver.get(path if isinstance(path, str) else path.as_uri())
        # A page that a browser has saved already contains a time, but not the styles.
        self.wait_until(lambda: self.run(_HAS_STARTED))
        if paused:
            self.press(webdriver.Keys.HOME)

    def wait_until(self, condition) -> None:
        # The time limit only ends a test that hangs.
        WebDriverWait(self.driver, 120, 0.02).until(lambda _: condition())

    def run(self, script: str, *arguments):
        return self.driver.execute_script(script, *arguments)

    def find(self, selector: str) -> WebElement:
        return self.driver.find_element(By.CSS_SELECTOR, selector)

    def texts(self, selector: str) -> list[str]:
        """Return the texts of the elements that are not hidden."""
        script = "return [...document.querySelectorAll(arguments[0])].filter(e => !e.closest('[hidden]')).map(e => e.textContent)"
        return self.run(script, selector)

    def text(self, selector: str) -> str:
        return " ".join(self.texts(selector))

    def click(self, selector: str, text: str = "") -> None:
        found = self.driver.find_elements(By.CSS_SELECTOR, selector)
        element = next(element for element in found if text in element.get_property("textContent"))
        self.run("arguments[0].scrollIntoView({block: 'center'})", element)
        element.click()

    def press(self, *keys: str) -> None:
        ActionChains(self.driver, duration=0).send_keys(*keys).perform()

    def go_to(self, time_us: int) -> None:
        """Move the slider to a time, in µs from the start of the page."""
        script = "const s = document.getElementById('position'); s.value = arguments[0]; s.dispatchEvent(new Event('input'))"
        self.run(script, time_us)

    def skip_own_story(self) -> None:
        """If a wrong decision plays, go on to Raft's answer."""
        while self.texts(".own-story"):
            self.run("document.querySelector('.lead').click()")

    def rest(self) -> None:
        """Wait until the motions of a paused page have come to rest."""
        self.wait_until(lambda: not self.texts("[aria-busy=true]"))

    @property
    def time_ms(self) -> float:
        return float(self.text("#time").removesuffix(" ms").replace(",", ""))

    def close(self) -> None:
        self.driver.quit()
