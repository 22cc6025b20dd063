"""Makes a trackpad change values as slowly as a mouse wheel does."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QWheelEvent

NOTCH = 120
"""How far a mouse wheel turns between two notches, in Qt's unit. A trackpad sends parts of a notch."""


def is_momentum(event: QWheelEvent) -> bool:
    """Return whether the system continues a gesture after the fingers have left the trackpad."""
    return event.phase() == Qt.ScrollPhase.ScrollMomentum


class WheelSteps:
    """Adds up wheel events to whole steps. Momentum does not count."""

    def __init__(self) -> None:
        self._angle = 0

    def add(self, event: QWheelEvent) -> int:
        """Return how many steps the event completes. Steps down are negative."""
        if event.phase() == Qt.ScrollPhase.ScrollBegin:
            self._angle = 0
        if not is_momentum(event):
            self._angle += event.angleDelta().y()
        steps = int(self._angle / NOTCH)
        self._angle -= steps * NOTCH
        return steps
