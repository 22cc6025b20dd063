"""The tasks about passengers can be done with the buttons that their steps show."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication

from tests.ui.teaching.lessons.student import at_step

pytestmark = [pytest.mark.long, pytest.mark.usefixtures("shipped")]


def choose(path):
    popup = menu = QApplication.activePopupWidget()
    for words in path:
        entry = next(entry for entry in menu.actions() if words in entry.text())
        menu = entry.menu()
    (menu.actions()[0] if menu else entry).trigger()
    popup.close()


def click(window, name):
    """Click a button of the window, or one on a card, such as “S1 Crash”."""
    logs = window.stage.logs
    for offer in reversed(logs.moves.offers.all if logs.moves.offers else ()):
        lines = getattr(offer.look, "lines", (logs.moves.words(offer),))
        if offer.look and name in " ".join((f"S{offer.server}", *lines)):
            center = QPoint(*map(round, offer.box.at(0.5, 0.5)))
            QTest.mouseClick(logs.viewport(), Qt.MouseButton.LeftButton, pos=center)
            return
    buttons = window.findChildren(QAbstractButton)
    next(button for button in buttons if button.isVisible() and button.text() == name).click()


@pytest.mark.parametrize(
    ("step", "clicks"),
    [
        ("clients#the-same-story-with-sessions", "Lose > Lose the result"),
        ("clients#sessions-expire", "S1 +, S1 Copy to all, Retry > S1, S1 Copy to all"),
        (
            "reads-with-read-index#an-answer-for-ann",
            "Retry > S3, S3 Heartbeat",
        ),
        (
            "snapshots#catch-up-without-the-entry",
            "S1 Copy to all, Take a snapshot on S1, S3 Restart, S3 Snapshot from S1",
        ),
        ("snapshots#miss-a-gate-change", "S3 copy here, Take a snapshot on S3"),
        (
            "snapshots#back-to-gate-b",
            "S3 Crash, S3 Restart, S1 Copy to all, Take a snapshot on S3, S3 Crash, S3 Restart",
        ),
        ("snapshots#a-late-snapshot", "Take a snapshot on S3, S3 Deliver, S2 Time out, S3 Ask S3"),
        ("pre-vote-and-check-quorum#stop-the-sale-for-good", "S2 Crash"),
        (
            "changing-members#add-two-servers-at-once",
            "Play, S1 Time out, S2 Ask S2, S1 +, S1 Copy to all",
        ),
    ],
)
def test_the_visible_buttons_finish_a_step(shared_window, step, clicks):
    student = at_step(shared_window, *step.split("#"))
    person = student.person
    for name, *path in (words.split(" > ") for words in clicks.split(", ")):
        person.wait(1, frames=2)
        click(person.window, name)
        if path:
            choose(path)
        while person.session.playback.playing:
            person.wait(2, frames=1)
    current = student.run.current
    assert len(current.done_tasks) == len(current.step.tasks) > 0


def test_the_cards_have_no_buttons_in_a_step_that_needs_only_a_read(shared_window):
    person = at_step(shared_window, "reads-with-read-index", "a-stale-read").person
    click(person.window, "Play")
    while person.session.playback.playing:
        person.wait(2, frames=1)
    assert person.window.stage.logs.moves.offers is None
