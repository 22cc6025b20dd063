"""Presents a slide, and operates the buttons with which a teacher tries an action."""

from pathlib import Path

from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton, QWidget

from raftviz.core.session.selection import PickedServer
from raftviz.teaching.lessons.library.catalog import classes_folder
from raftviz.ui.teaching.slides.slide_show import SlideShow
from raftviz.ui.teaching.slides.what_if.bar import WhatIfBar
from tests.teaching.slides.ready_classes import place_of
from tests.ui.teaching.slides.class_window import click_remote, press
from tests.ui.user import Person


def present(
    person: Person, plan: str, slide: int, stop: int = 0, folder: Path | None = None
) -> SlideShow:
    """Begin a talk at a stop. On one screen, the other slides are prepared only when they open."""
    plans = person.window.class_plans
    plans.open(str((folder or classes_folder()) / f"{plan}.plan.md"))
    plans.show.open(slide, stop)
    press(person, "present")
    if person.window.presenter.console is None:
        # The test's clock stands still, so the next event would draw the previews of all slides.
        plans.show.cache.stop()
    QApplication.processEvents()
    return plans.show


def present_slide(person: Person, title: str, stop: int = 0) -> SlideShow:
    """Begin a talk at a slide of the ready classes. The test needs the fixture ``shipped``."""
    return present(person, *place_of(title), stop)


def present_ticket(person: Person, folder: Path) -> SlideShow:
    """Begin a talk at a stop at which a ticket is on its way. The test needs the fixture ``shipped``."""
    slide = (
        "- 1 min: Welcome\n- 2 min: [A commit](lesson:replicating-a-command#how-many-are-enough)\n"
    )
    slide += "  ```{stops} installed\n  how-many-are-enough answer: S1 commits.\n  ```\n"
    (folder / "ticket.plan.md").write_text(f"---\ntitle: A\n---\n\n{slide}", encoding="utf-8")
    return present(person, "ticket", 1, -1, folder)


def offered(widget: QWidget) -> list[QPushButton]:
    """Return the buttons with which the teacher chooses an action."""
    rows = (bar.choices for bar in widget.window().findChildren(WhatIfBar) if bar.isVisible())
    return [button for row in rows if row for button in row.buttons]


def choose(widget: QWidget, *titles: str) -> None:
    """Type the digit of each of these choices."""
    for title in titles:
        digits = {button.text()[1:].strip(): button.text()[0] for button in offered(widget)}
        QTest.keyClick(widget.window().focusWidget() or widget, digits[title])


def click(person: Person, button: str) -> None:
    person.window.findChild(WhatIfBar).buttons[button].click()


def bar_of(person: Person) -> WhatIfBar:
    """Return the bar on the teacher's screen."""
    return (person.window.presenter.console or person.window).findChildren(WhatIfBar)[-1]


def actions(person: Person) -> dict[str, str]:
    """Return the digit of each action in the bar, by its label."""
    return {
        button.label: button.digit.strip() for button in bar_of(person).digits if button.isVisible()
    }


def take(person: Person, server: int, *labels: str) -> None:
    """Point at a server, or for 0 at the cluster, and type the digit of each of these actions."""
    if person.window.class_plans.show.detours.is_voting():
        press(person, "what-if")
    bar_of(person).point_at(PickedServer(server) if server else None)
    for label in labels:
        click_remote(person, actions(person)[label])
