"""A teacher begins a new cluster in the middle of a talk."""

import pytest
from PySide6.QtTest import QTest

from raftviz.ui.panels.cluster_settings.new_cluster_dialog import NewCluster
from raftviz.ui.shell.palette.dialog import CommandPalette
from raftviz.ui.teaching.slides.what_if.another_rule import show_change
from tests.ui.teaching.slides.class_window import one_screen, person, press
from tests.ui.teaching.slides.what_if_bar import present

pytestmark = pytest.mark.slow

__all__ = ["one_screen", "person"]

SLIDE = """
- 2 min: **{title}**

  ```{{moment}}
  at: 0 ms
  ```

  ```{{session}}
  raft 1
  cluster 3 seed=2 no_op={no_op}
  whiteboard on
  elect S1 with S2 S3
  ```
"""
PLAN = (
    "---\ntitle: A class\n---\n"
    + SLIDE.format(title="An election", no_op="off")
    + "\n- 2 min: Only a text\n"
    + SLIDE.format(title="Why a no-op", no_op="on")
)


@pytest.fixture
def show(person, one_screen, tmp_path):
    (tmp_path / "talk.plan.md").write_text(PLAN, encoding="utf-8")
    return present(person, "talk", 0, folder=tmp_path)


def open_dialog(person, kind):
    (dialog,) = (found for found in person.window.findChildren(kind) if found.isVisible())
    return dialog


def begin_cluster(person):
    press(person, "new")
    open_dialog(person, NewCluster).presets[7].click()
    assert len(person.state.hosts) == 7


def has_no_op(person):
    return person.window.controller.session.history.settings.options.no_op


@pytest.mark.usefixtures("show")
def test_the_key_for_what_if_finds_a_slide(person):
    begin_cluster(person)
    press(person, "what-if")
    line = open_dialog(person, CommandPalette).line
    QTest.keyClicks(line, "no-op")
    QTest.keyClick(line, "\r")
    assert (person.window.presenter.showing, person.window.headline.text()) == (True, "Why a no-op")
    assert person.window.class_plans.show.is_visible


@pytest.mark.parametrize(("number", "no_op"), [(0, False), (1, False), (2, True)])
def test_the_cluster_has_a_no_op_only_if_the_latest_slide_has_one(person, show, number, no_op):
    show.open(number)
    begin_cluster(person)
    assert has_no_op(person) == no_op


@pytest.mark.usefixtures("show")
def test_a_second_cluster_and_a_whiteboard_follow_the_class(person):
    begin_cluster(person)
    begin_cluster(person)
    assert not has_no_op(person)
    press(person, "new-whiteboard")
    assert not has_no_op(person)


@pytest.mark.usefixtures("show")
def test_a_cluster_after_the_talk_has_a_no_op_again(person):
    begin_cluster(person)
    press(person, "present")
    begin_cluster(person)
    assert has_no_op(person)


def test_a_cluster_with_a_safe_rule_follows_the_slide(person, show):
    show_change(show.detours, "always_saves")
    assert (show.detours.current is not None, has_no_op(person)) == (True, False)


@pytest.mark.usefixtures("show")
def test_esc_returns_from_a_second_cluster_to_the_slide(person):
    begin_cluster(person)
    begin_cluster(person)
    press(person, "leave-mode")
    assert person.window.class_plans.show.is_visible
