"""The frame of a snapshot stays readable at every height."""

from itertools import pairwise

import pytest
from PySide6.QtGui import QFont

from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook, SnapshotPart, snapshot_frame
from raftviz.ui.base.theme.theme import LIGHT


@pytest.mark.parametrize("width", [70, 200])
def test_the_lines_of_a_low_frame_keep_their_distance(qapp, width):
    look = SnapshotLook(3, 1, 12, (SnapshotPart("values", ("x=7",)),))
    typeface = QtTypeface(QFont().family())
    for height in range(28, 50):
        drawing = snapshot_frame(Box(0, 0, width, height), look, LIGHT, typeface)
        lines = sorted({round(part.y, 2) for part in drawing if isinstance(part, Label)})
        assert min(lower - upper for upper, lower in pairwise(lines)) > 13, height
