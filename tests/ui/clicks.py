"""Measure the processor time from a click until the window has painted its result.

Usage: python -m tests.ui.clicks [--repeats N] [--limit RATIO] [--only JOURNEY,...] [--profile FOLDER] [--json FILE]

Each journey runs in a new process with new settings, in a window of 1366x768 without a screen. It begins on
the home page and pauses between clicks, so that the work of an idle window happens as it does for a user.
A reference task runs before and after each click. The last line counts the interactions whose median
takes more than RATIO reference tasks. The journey "course" (Next in all 19 lessons) runs only with --only.
"""

# ruff: noqa: B023, T201 - each lambda runs at once, and this script prints its results

import argparse
import cProfile
import json
import os
import re
import statistics
import subprocess
import sys
import tempfile
import time
from itertools import pairwise
from pathlib import Path

LIMIT = 17
"""In reference tasks. The guide performance.md says how many milliseconds this is."""

SCREEN = {"screens": [{"name": "laptop", "x": 0, "y": 0, "width": 1366, "height": 768,
                       "logicalDpi": 96, "logicalBaseDpi": 96, "dpr": 1}]}  # fmt: skip


def reference_s():
    """Return the processor time of a fixed mixture of Python code and painted text."""
    from PySide6.QtGui import QImage, QPainter

    def once():
        began = time.thread_time()
        sorted({str(n * 7919 % 10007): (n, [n]) for n in range(6000)}.items())
        image = QImage(600, 400, QImage.Format.Format_RGB32)
        image.fill(0xFFFFFF)
        with QPainter(image) as p:
            for n in range(150):
                p.drawText(n % 5 * 110, 12 + n // 5 * 13, f"follower {n}")
        return time.thread_time() - began

    return statistics.median(once() for _ in range(3))


class User:
    def __init__(self, folder, profile):
        from raftviz.cli.entry_point import relax_gc

        relax_gc()
        from PySide6.QtCore import QSettings

        from raftviz.ui import startup

        self.profile, self.rows, self.freeze = profile, [], 0.0
        startup.data_folder = lambda: folder
        startup.saved_settings = lambda: QSettings(str(folder / "ini"), QSettings.Format.IniFormat)
        startup.MainWindow.restore_place = lambda window: window.resize(1366, 745)
        self.app = startup.application(screen=False)
        self.window = window = startup.show_home_page()
        visible = time.process_time()
        startup.start_home_cluster(window)
        self.app.processEvents()
        cluster = window.findChild(startup.HomePage).cluster
        cluster.crash.click()
        self.app.processEvents()
        assert cluster.restart.isVisible()
        reacts = time.process_time()
        startup.build_behind_home_page(window)
        startup._show(window)
        self.app.processEvents()
        self.start = {"visible": visible, "reacts": reacts, "all tools": time.process_time()}
        from raftviz.ui.shell.panel_preparation import _MODULES, PanelPreparation

        PanelPreparation(window.controller, lambda: window.home.is_playing)
        self.wait(2)
        while f"raftviz.{_MODULES[-1]}" not in sys.modules:  # A busy computer needs longer.
            self.wait(0.5)

    def wait(self, seconds):
        from PySide6.QtCore import QEventLoop, QTimer

        loop, pulse, times = QEventLoop(), QTimer(interval=4), [time.thread_time()]
        pulse.timeout.connect(lambda: times.append(time.thread_time()))
        pulse.start()
        QTimer.singleShot(round(seconds * 1000), loop.quit)
        loop.exec()
        pulse.stop()
        times.append(time.thread_time())
        self.freeze = max(self.freeze, *(b - a for a, b in pairwise(times)))

    def measure(self, name, act, until=lambda: True, pause=0.5):
        before, profile = (
            reference_s(),
            cProfile.Profile(time.perf_counter) if self.profile else None,
        )
        modules, began, deadline = len(sys.modules), time.process_time(), time.monotonic() + 60
        if profile:
            profile.enable()
        act()
        while not until():
            assert time.monotonic() < deadline, f"{name} has no result"
            self.wait(0.001)
        for _ in range(4):  # Layouts and painting, but no timers: these do background work.
            self.app.sendPostedEvents()
        took = time.process_time() - began
        if profile:
            profile.disable()
            profile.dump_stats(Path(self.profile, re.sub(r"\W+", "_", name) + ".prof"))
        self.rows.append((name, took, (before + reference_s()) / 2, len(sys.modules) - modules))
        if self.profile:
            self.window.grab().save(str(Path(self.profile, re.sub(r"\W+", "_", name) + ".png")))
        self.wait(pause)

    def command(self, id_):
        action = self.window.command_actions[id_]
        assert action.isEnabled(), id_
        action.trigger()

    def click(self, id_):
        from PySide6.QtWidgets import QAbstractButton

        self.window.home.page.sheet.findChild(QAbstractButton, id_).click()

    def home(self, sheet=""):
        self.window.home.show_at(sheet)
        self.wait(0.5)


TIMES = ("1st", "2nd")


def step_through(user, name, pause):
    lessons = user.window.lessons
    while lessons.run.number < len(lessons.run.lesson.steps) - 1:
        number = lessons.run.number
        lessons.steps._try(lambda run: run.solve(run.current.step))
        user.wait(pause)
        user.measure(f"Next, {name}, step {number + 2}", lessons.steps.next, pause=pause)
        if lessons.run.number == number:
            user.rows.pop()
            lessons.steps.begin_at(number + 1)


def lesson(user):
    reference, lessons = reference_s(), user.window.lessons
    user.rows += [("start until the home page reacts", user.start["reacts"], reference, 0)]
    for nth in TIMES:
        user.measure(
            f"Start lesson 1, {nth}", lambda: user.click("main"), lambda: user.window.lessons.run
        )
        if nth == "1st":
            user.window.lessons.close()
            user.home()
    step_through(user, "lesson 1", 0.2)
    user.measure(
        "finish lesson 1", lambda: lessons.steps._try(lambda run: run.solve(run.current.step))
    )


def course(user):
    from raftviz.teaching.lessons.library.catalog import lessons_in, shipped_folder

    for number, path in enumerate(list(lessons_in(shipped_folder()))[:19], 1):
        user.measure(
            f"open lesson {number}", lambda: user.window.lessons.open(path.stem[3:]), pause=0.05
        )
        step_through(user, f"lesson {number}", 0.03)


def mistake(user):
    lessons = user.window.lessons
    trips = lessons.side_trips
    for nth, name, word in (
        ("1st", "terms-and-heartbeats", "follow-the-old-leader"),
        ("2nd", "terms-and-heartbeats", "follow-the-new-leader"),
        ("lesson 9", "who-may-lead", ""),
    ):
        from raftviz.teaching.lessons.model.questions import DecisionQuestion

        lessons.open(name)
        steps = lessons.run.lesson.steps
        lessons.steps.begin_at(next(
            at for at, step in enumerate(steps) for block in step.blocks
            if isinstance(block, DecisionQuestion) and word in repr(block)
        ))  # fmt: skip
        while lessons.run.current.question is None or lessons.steps.reading_text:
            assert lessons.steps.read_on()
        user.wait(1.5)
        decision = lessons.run.current.question.decision
        wrong, *others = (answer for answer in decision.answers if not decision.is_right(answer))
        user.measure(
            f"wrong answer until its story, {nth}",
            lambda: lessons.steps.answer(float(wrong)),
            lambda: trips.player and trips.player.story,
        )
        while not trips.player.story.endings:  # The endings follow a wrong second try.
            while trips.decided:
                lessons.steps.read_on()
            lessons.steps.answer(float(others[0]))
            trips.player.finish_search()
            user.wait(0.3)
        while not trips.player.is_finished:
            user.measure(f"both endings, {nth}", trips.player.go_on, pause=0.2)
            if not trips.player.is_finished:
                user.rows.pop()


def pages(user):
    for name, id_ in (("course page", "learn"), ("Explore", "explore")):
        for nth in TIMES:
            user.measure(f"{name}, {nth}", lambda: user.click(id_))
            user.home()


def search(user):
    from PySide6.QtTest import QTest

    def open_search():
        user.click("palette")
        user.app.activeModalWidget().grab()  # The first painting would wait for the event loop.

    for nth in TIMES:
        user.measure(f"open the search, {nth}", open_search, pause=0)
        dialog = user.app.activeModalWidget()
        user.measure(
            f"search until it answers questions, {nth}", lambda: None, lambda: dialog._index
        )
        user.measure(
            f"first key in the search, {nth}", lambda: QTest.keyClick(dialog.line, "w"), pause=0.1
        )
        for key in "hy a majority":
            user.measure("key", lambda: QTest.keyClick(dialog.line, key), pause=0.1)
        keys, user.rows[-13:] = user.rows[-13:], []
        user.rows.append(
            (f"slowest later key in the search, {nth}", *max(keys, key=lambda row: row[1])[1:])
        )
        dialog.reject()
        user.wait(0.5)


def from_home(name, id_):
    def journey(user):
        for nth in TIMES:
            user.measure(f"{name}, {nth}", lambda: user.click(id_), pause=1)
            user.home()

    return journey


def slides(user):
    for nth in TIMES:
        user.home("classes")
        user.measure(f"ready class, {nth}", lambda: user.click("class-of-45-minutes"), pause=1)
        user.measure(f"present, {nth}", lambda: user.command("present"), pause=1)
        for number in range(2, 8):
            user.measure(f"slide {number}, {nth}", lambda: user.command("next-part"), pause=0.4)
        user.command("present")
        user.window.class_plans.close()


def demo(user):
    from raftviz.core.session.edits import add_bookmark
    from raftviz.core.session.session import Session
    from raftviz.core.sim.actions.types import Crash, Request, Restart, SetOption
    from raftviz.core.sim.settings import Settings
    from raftviz.core.sim.units import ms

    controller, session = user.window.controller, Session.of_settings(Settings())
    controller.open(session)
    for number, action in enumerate((Request("x=1", 1), Crash(2), Request("y=2", 1), Restart(2))):
        session.advance_to(session.time_us + ms(500))
        controller.actions.dispatch(action)
        add_bookmark(session, f"Chapter {number + 1}")
    user.wait(1)
    for nth in TIMES:
        user.measure(f"Present, with bookmarks, {nth}", lambda: user.command("present"), pause=1)
        user.command("present")
        user.wait(0.5)
    for nth, is_on in zip(TIMES, (True, False), strict=True):
        controller.seek(ms(100))
        controller.actions.dispatch(SetOption("pre_vote", is_on))
        user.wait(0.5)
        offer = user.window.repeat_offer
        assert offer.button.text() == "Keep later actions and bookmarks"
        user.measure(f"Keep later actions and bookmarks, {nth}", offer.button.click, offer.isHidden)


def comparison(user):
    from raftviz.core.session.session import Session
    from raftviz.core.sim.actions.types import Crash
    from raftviz.core.sim.settings import Settings
    from raftviz.core.sim.units import ms

    controller = user.window.controller
    session = Session.of_settings(Settings(requests_us=ms(75)))
    session.advance_to(ms(8_000))
    controller.open(session)
    controller.seek(ms(1_000))
    controller.actions.dispatch(Crash(2))
    controller.travel(lambda: session.advance_to(ms(8_000)))
    user.wait(2)
    user.measure("compare two busy branches", lambda: user.command("compare"), pause=2)
    for name, at_ms in (("a step back", 7_950), ("far back", 2_000), ("far ahead", 6_000)):
        user.measure(f"slider in a comparison, {name}", lambda: controller.seek(ms(at_ms)))
    user.command("diagram")
    user.wait(2)
    user.measure("slider in a comparison, with Diagram", lambda: controller.seek(ms(7_000)))


def panels(user):
    user.measure("Open in full view", user.window.home.page.cluster.tools.click, pause=1.5)
    for name, id_, other in (
        ("Timeline", "timeline", "clients"), ("Plots", "plots", "clients"),
        ("Figure 2", "rules", "story"), ("Help (Guides)", "guides", "story"),
    ):  # fmt: skip
        for nth in TIMES:
            user.measure(f"{name}, {nth}", lambda: user.command(id_))
            user.command(other)
            user.wait(0.3)


JOURNEYS = {
    "lesson": lesson, "mistake": mistake, "pages": pages, "search": search,
    "setting": from_home("Try a setting", "try-a-setting"), "rule": from_home("Change a rule", "variants"),
    "comparison": comparison,
    "slides": slides, "demo": demo, "panels": panels, "course": course,
}  # fmt: skip


def run_journey(name, profile):
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "screen.json").write_text(json.dumps(SCREEN))
        environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen:configfile=screen.json"}
        words = [sys.executable, "-P", str(Path(__file__).resolve()), "--child", name]
        words += ["--profile", str(Path(profile).resolve())] if profile else []
        done = subprocess.run(
            words, cwd=folder, env=environment, stdout=subprocess.PIPE, check=True
        )
    return json.loads(done.stdout.splitlines()[-1])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--repeats", type=int, default=3)
    parser.add_argument("--limit", type=float, default=LIMIT)
    parser.add_argument("--only", default=",".join(name for name in JOURNEYS if name != "course"))
    parser.add_argument("--profile")
    parser.add_argument("--json")
    parser.add_argument("--child", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.child:
        user = User(Path.cwd(), options.profile)
        JOURNEYS[options.child](user)
        if options.child in ("lesson", "slides"):
            reference = statistics.median(row[2] for row in user.rows)
            user.rows.append(
                (f"longest freeze between clicks, {options.child}", user.freeze, reference, 0)
            )
        print(json.dumps(user.rows), flush=True)
        os._exit(0)
    rows = {}
    for _ in range(options.repeats):
        for journey in options.only.split(","):
            for name, *figures in run_journey(journey, options.profile):
                rows.setdefault(name, []).append(figures)
    if options.json:
        Path(options.json).write_text(json.dumps(rows))
    slow, median = 0, statistics.median
    for name, runs in rows.items():
        ratio = median(took / reference for took, reference, _ in runs)
        slow += ratio > options.limit
        mark = "  SLOW" if ratio > options.limit else ""
        print(
            f"{name:44} {median(r[0] for r in runs) * 1000:5.0f} ms {ratio:6.1f}x {runs[0][2]:4} imports{mark}"
        )
    reference = median(run[1] for runs in rows.values() for run in runs) * 1000
    print(
        f"{slow} of {len(rows)} interactions take more than {options.limit:g} reference tasks ({reference:.1f} ms each)"
    )


if __name__ == "__main__":
    main()
