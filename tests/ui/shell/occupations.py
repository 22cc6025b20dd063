"""How a user begins each activity, works on it, and what the window then shows."""

from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel, QTextEdit, QWidget

from raftviz.core.session.selection import PickedServer
from raftviz.files.scenario_files import shipped_scenarios
from raftviz.teaching.lessons.library.catalog import classes_folder
from raftviz.teaching.lessons.parsing.outline import CASES
from raftviz.teaching.lookup.articles import Article
from raftviz.ui.base.activities import Activity
from raftviz.ui.shell.hidden_answers import is_question_open, why_verdict_waits
from raftviz.ui.shell.palette.contents import open_article
from tests.ui.user import Person

Step = Callable[[Person], object]


class Use(NamedTuple):
    """One use of an activity. It begins with a tile of the home page, or without this page."""

    activity: Activity
    from_home: Step
    directly: Step
    work: Step = lambda _: None


def tile(sheet, name):
    return lambda person: person.home(sheet)[name].click()


def result(kind, target):
    return lambda person: open_article(person.window.context, Article(kind, target, "", ""))


def command(name):
    return lambda person: person.window.command_actions[name].trigger()


def in_turn(*steps):
    return lambda person: [step(person) for step in steps]


def lesson(activity, sheet, name, work):
    return Use(activity, tile(sheet, name), result("Lesson", name), work)


def scenario(name, work):
    def open_file(person):
        person.window.opener.open_path(str(shipped_scenarios()[name]))

    return Use(Activity.RUN, tile("explore", name), open_file, work)


def page(sheet, name, found, work=lambda _: None):
    """Within another activity, the search opens a page as its part. So search on the home page."""
    return Use(Activity.PAGE, tile(sheet, name), in_turn(Person.home, found), work)


def crash(person):
    person.elect()
    person.window.controller.select(PickedServer(2))
    command("crash")(person)


def compare(person):
    person.elect()
    in_turn(command("open-branch"), crash, command("compare"))(person)
    assert person.window.compare.showing


def take_over(person):
    person.window.controller.select(PickedServer(2))
    command("take-over")(person)
    for _ in range(100):
        if person.session.spoilers.viewpoint:
            return
        command("step-notable")(person)
        QApplication.processEvents()
    raise AssertionError("The server has asked nothing.")


def open_class(person):
    person.window.opener.open_path(str(classes_folder() / "class-of-45-minutes.plan.md"))


def await_round(person):
    practice = person.window.home.practice
    while practice._is_waiting:
        QApplication.processEvents()


def open_logs(person):
    path = Path.cwd() / "a1.log"
    path.write_text("raft2024/05/01 10:00:01 INFO: a1 became leader at term 2\n", encoding="utf-8")
    person.window.opener.open_path(str(path))


def change_rule(person):
    person.window.context.show_in_panel("rules", "no_log_check")


def second_step(person):
    person.window.lessons.steps.go(1)


_TEST = result("Lesson", "final-test-1")

USES = {
    "cluster": scenario("new-leader", crash),
    "comparison": scenario("partition", compare),
    "taken-over server": Use(
        Activity.RUN,
        tile("explore", "servers-3"),
        lambda person: person.window.home._start_cluster(3),
        take_over,
    ),
    "given logs": Use(
        Activity.RUN, tile("explore", "analyze"), in_turn(Person.home, command("analyze"))
    ),
    "lesson": lesson(Activity.LESSON, "learn", "why-agree", second_step),
    "lesson with all tools": lesson(
        Activity.LESSON, "learn", "a-leader-falls", command("lesson-tools")
    ),
    "case": lesson(Activity.LESSON, CASES, "who-lost-bobs-seat", lambda _: None),
    "challenge": lesson(Activity.CHALLENGE, "learn", "leaderless", command("step")),
    "test": Use(Activity.TEST, in_turn(Person.home, _TEST), _TEST),
    "practice": Use(
        Activity.PRACTICE,
        in_turn(tile("practice", "main"), await_round),
        in_turn(lambda person: person.window.home.practice.start(), await_round),
    ),
    "class": Use(
        Activity.CLASS, tile("classes", "class-of-45-minutes"), open_class, command("next-part")
    ),
    "exercise": Use(Activity.EXERCISE, tile("", "write-raft"), result("Command", "write-raft")),
    "log files": Use(Activity.LOGS, in_turn(Person.home, open_logs), open_logs),
    "summary": page("learn", "ten-pictures", result("Guide", "ten-pictures")),
    "rules": page("", "variants", result("Command", "variants"), change_rule),
    "sliders": page("", "try-a-setting", result("Command", "try-a-setting")),
}


def _text_of(widget):
    if isinstance(widget, QTextEdit):
        return widget.toPlainText()
    return widget.text() if isinstance(widget, QLabel | QAbstractButton) else ""


def appearance(person):
    """Return the visible widgets with their texts, the enabled commands, the run and the secrets."""
    window, context = person.window, person.window.context
    window.controller.pause()
    window.controller.show_status("")
    window.mode_hint.hide()
    for _ in range(3):
        QApplication.processEvents()
        QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    widgets = (widget for widget in window.findChildren(QWidget) if widget.isVisible())
    mode = context.modes.innermost
    return {
        *((type(widget).__name__, _text_of(widget)) for widget in widgets),
        *(("command", name) for name, action in context.actions.items() if action.isEnabled()),
        ("title", window.windowTitle(), window.isWindowModified()),
        ("run", person.session.count, person.session.spoilers.secrecy),
        ("Esc", mode and mode.leaving),
        ("secrets", is_question_open(context), why_verdict_waits(context, ())),
    }
