"""The list paints no half line at its upper edge."""

import pytest
from PySide6.QtCore import QRect

from raftviz.ui.panels.history.list import first_whole_line


@pytest.mark.parametrize(("edge", "top"), [(2, 2), (4, 18), (18, 18), (20, 33), (40, 40)])
def test_painting_begins_with_a_whole_line(edge, top):
    assert first_whole_line(QRect(0, 3, 100, 30), 15, edge) == top
