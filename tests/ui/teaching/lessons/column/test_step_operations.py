"""Tests of a step that shows the clients' operations in place of the cluster."""

import pytest
from PySide6.QtWidgets import QApplication

from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.ui.panels.clients.panel import ClientsChart
from tests.ui.teaching.lessons.lesson_panel import panel
from tests.ui.user import open_window

pytestmark = pytest.mark.slow

LESSON = """---
title: A history
start: leader S1 in term 2
---
# The clients
Look.
```{do}
request x=1 to S1
run 1s
```
```{watch}
panels: clients
hide: cluster
```
```{predict} Why?
- [x] A
- [ ] B
```
# The servers
Look again.
"""


@pytest.fixture
def person(qtbot, tmp_path):
    (tmp_path / "history.md").write_text(LESSON, encoding="utf-8")
    with open_window(qtbot, Session.of_settings(Settings())) as user:
        user.window.lessons.load(str(tmp_path / "history.md"))
        QApplication.processEvents()
        yield user


def test_one_chart_shows_the_whole_history(person):
    (chart,) = filter(ClientsChart.isVisible, person.window.findChildren(ClientsChart))
    (bar,) = chart._seen().bars
    assert chart is panel(person).operations.view.chart
    assert 0 <= bar.x0 < bar.x1 < chart.width()


def test_the_moments_appear_with_the_answer(person):
    chart = panel(person).operations.view.chart
    assert not chart.moments
    person.window.lessons.steps.answer(0)
    assert chart.moments


def test_the_cluster_returns_only_in_the_next_step(person):
    steps, operations = person.window.lessons.steps, panel(person).operations
    steps.answer(0)
    assert operations.isVisible()
    steps.next()
    assert not operations.isVisible()
