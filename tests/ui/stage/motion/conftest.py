"""Deletes the stages that a test of the motions has created."""

import pytest

from raftviz.ui.stage.widget import Stage


@pytest.fixture(autouse=True)
def _delete_stages(qapp, qtbot):
    before = qapp.topLevelWidgets()
    yield
    for widget in qapp.topLevelWidgets():
        if isinstance(widget, Stage) and widget not in before:
            widget.deleteLater()
