"""The window does not name the bug of a lesson before the lesson explains it."""

from pathlib import Path

import pytest
from PySide6.QtCore import QPointF
from pytestqt.qtbot import QtBot

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.raft.variants import VARIANTS
from tests.teaching.lessons.sample_lessons import BUG, WITH_BUG
from tests.ui.user import Person, open_window

pytestmark = pytest.mark.slow

STEPS = f"# One\n\nLook.\n\n# Two\n\n[The bug](variant:{BUG})\n"


def places_with_name(person: Person) -> set[str]:
    """Return the parts of the window that name the bug."""
    canvas, context = person.window.canvas, person.window.context
    rules = context.open_panel("rules")
    assert canvas.picture is not None
    badge = canvas.picture.rules
    assert badge is not None
    texts = {
        "badge": badge.words,
        "tooltip": canvas.tip_at(QPointF(badge.box.x + 1, badge.box.y + 1)),
        "screen reader": canvas.accessibleDescription(),
        "rules": " ".join(rules.changes),
    }
    names = BUG, VARIANTS[BUG].title
    return {place for place, text in texts.items() if any(name in text for name in names)}


@pytest.mark.long
def test_no_part_of_the_window_names_a_hidden_bug(qtbot: QtBot, tmp_path: Path) -> None:
    file = tmp_path / "hunt.md"
    file.write_text(WITH_BUG + STEPS, encoding="utf-8")
    with open_window(qtbot, Session.of_settings(Settings(seed=4))) as person:
        person.window.resize(1900, 1000)  # so that the badge has room for the title
        assert person.window.lessons.open(str(file))
        person.window.command_actions["lesson-tools"].trigger()
        assert places_with_name(person) == set()

        person.window.context.show_in_panel("rules", "no_sessions")
        assert person.window.panels["rules"].view.verdict is None
        person.window.update_actions()
        assert not person.window.command_actions["mend-rules"].isEnabled()

        person.window.lessons.steps.next()
        assert places_with_name(person) == {"badge", "tooltip", "screen reader", "rules"}


@pytest.mark.long
def test_a_closed_lesson_hides_no_bug(qtbot: QtBot, tmp_path: Path) -> None:
    file = tmp_path / "hunt.md"
    file.write_text(WITH_BUG + STEPS, encoding="utf-8")
    with open_window(qtbot, Session.of_settings(Settings(seed=4))) as person:
        assert person.window.lessons.open(str(file))
        person.window.lessons.close()
        assert "badge" in places_with_name(person)


def test_new_events_are_explained_completely_after_a_lesson_is_closed(
    qtbot: QtBot, tmp_path: Path
) -> None:
    file = tmp_path / "hunt.md"
    file.write_text(WITH_BUG + STEPS, encoding="utf-8")
    with open_window(qtbot, Session.of_settings(Settings(seed=4))) as person:
        assert person.window.lessons.open(str(file))
        assert person.session.history.is_bug_hunt
        person.window.lessons.close()
        assert not person.session.history.is_bug_hunt
