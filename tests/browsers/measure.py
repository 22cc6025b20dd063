"""Measures the size of shared pages, the time to export them, and their speed in Chromium.

The processor is slowed six times, as on a phone. The time of a frame includes script, layout and paint.
"""

import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import click
import numpy as np

from tests.browsers.browser import LAPTOP, Browser

FIVE = "raft 1\ncluster 5 seed=4\nrequests every 100ms\nat 5s crash leader\nat {}s\n"
NINE = (
    "raft 1\ncluster 9 seed=4 latency=120..130ms heartbeat=10ms election_timeout=600..1200ms\n"
    "timeout S1\nrequests every 100ms\nat 4s\n"
)

_COUNT_FRAMES = """
const request = requestAnimationFrame, channel = new MessageChannel();
let began;
window.costs = [];
channel.port1.onmessage = () => costs.push(performance.now() - began);
requestAnimationFrame = (run) => request((time) => { began = performance.now(); run(time); channel.port2.postMessage(0); });
"""
"""Measures each frame. A message that a frame sends arrives after the browser has laid out and painted the frame."""


def processor_s(*arguments: str | Path) -> float:
    """Run raftviz, and return the seconds of processor time that it needed."""
    before = sum(os.times()[2:4])
    subprocess.run([sys.executable, "-m", "raftviz", *arguments], check=True, capture_output=True)
    return sum(os.times()[2:4]) - before


def export(folder: Path, scenario: str, *options: str) -> tuple[Path, float]:
    """Return a page, and the processor time of the export as a multiple of that of ``raftviz run``."""
    source, page = folder / "run.raft", folder / "run.html"
    source.write_text(scenario)
    return page, processor_s("export", source, page, *options) / processor_s("run", source)


def played(page: Path, from_us: int) -> str:
    """Play a page for ten seconds, and describe its speed."""
    browser = Browser("chromium")
    try:
        browser.resize(LAPTOP)
        browser.open(page)
        driver = browser.driver
        driver.execute_cdp_cmd("Emulation.setCPUThrottlingRate", {"rate": 6})
        first = "const r = requestAnimationFrame; requestAnimationFrame = f => r(t => { f(t); window.first ??= performance.now() })"
        driver.execute_cdp_cmd("Page.addScriptToEvaluateOnNewDocument", {"source": first})
        browser.open(page, paused=False)
        browser.wait_until(lambda: browser.run("return window.first"))
        start_ms = browser.run("return window.first")
        browser.go_to(from_us)
        symbols = len(browser.texts(".unseen li"))
        browser.click("#play")
        browser.run(_COUNT_FRAMES)
        time.sleep(10)
        costs = browser.run("return window.costs")
    finally:
        browser.close()
    median, slow = np.percentile(costs, (50, 95))
    frame = f"{median:.1f} ms for each frame, {slow:.1f} ms at the 95th percentile"
    return f"plays after {start_ms:.0f} ms; {symbols} symbols; {frame}"


def main() -> None:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        for seconds in (60, 10):
            for options in (("--from", "1"), ()):
                page, ratio = export(folder, FIVE.format(seconds), *options)
                kind = "as a part" if options else "as a whole"
                click.echo(
                    f"{seconds} s {kind}: {page.stat().st_size / 1000:,.0f} kB, {ratio:.1f} times `run`"
                )
        click.echo(f"5 servers: {played(page, 4_700_000)}")
        click.echo(f"9 servers: {played(export(folder, NINE)[0], 2_000_000)}")


if __name__ == "__main__":
    main()
