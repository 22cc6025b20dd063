"""Controls the real time of a page, in which its motions run."""

from tests.browsers.browser import Browser

AFTER_ALL_MOTIONS_MS = 2_000

_PASS = """
const [passed, done] = arguments;
window.realTime += passed;
requestAnimationFrame(() => requestAnimationFrame(() => done()));
"""


def stop_real_time(browser: Browser) -> None:
    """From now on, real time passes in the open page only in ``pass_real_time``."""
    browser.run(
        "window.realTime = Math.ceil(performance.now()); performance.now = () => window.realTime"
    )


def pass_real_time(browser: Browser, passed_ms: float) -> None:
    """Let real time pass, and wait for the frame that the page may have asked for."""
    browser.driver.execute_async_script(_PASS, passed_ms)


def play_to_stop(browser: Browser, *, presses_play: bool = True) -> None:
    """Let a shared page play until it stops by itself. Each frame lasts a quarter of a second."""
    if presses_play:
        browser.find("#play").click()
    stop_real_time(browser)
    while browser.text("#play") == "Pause":
        pass_real_time(browser, 250)
