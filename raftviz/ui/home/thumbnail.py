"""The small diagram on the tile of a scenario.

Simulating all scenarios would delay the page, so the diagrams are generated SVG files. They name their
colors, as in ``$text`` or ``$fill3``, so that one file serves all themes.
"""

from pathlib import Path
from string import Template

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtSvg import QSvgRenderer
from PySide6.QtWidgets import QWidget

from raftviz.resources import asset_path
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.home.pictures import paint_floor, theme_around

WIDTH, HEIGHT = 256, 92

_MOST_SIDES = 5


def thumbnail_path(scenario: str) -> Path:
    """Return the file with the diagram of a scenario that comes with raftviz."""
    return asset_path("thumbnails") / f"{scenario}.svg"


def colored(svg: str, theme: Theme) -> str:
    """Replace the names of the colors by those of a theme."""
    colors = {name: getattr(theme, name) for name in ("text", "surface", "broken", "gold")}
    for term in range(len(theme.terms) + 1):
        for part in ("fill", "solid", "line"):
            colors[f"{part}{term}"] = getattr(theme.term(term), part)
    colors |= {f"side{number}": theme.side(number) for number in range(1, _MOST_SIDES + 1)}
    return Template(svg).substitute(colors)


class ScenarioThumbnail(QWidget):
    """Shows the diagram of a scenario."""

    def __init__(self, scenario: str) -> None:
        super().__init__()
        self._svg = thumbnail_path(scenario).read_text(encoding="utf-8")

    @guarded
    def paintEvent(self, event: QPaintEvent) -> None:  # noqa: ARG002
        theme = theme_around(self)
        renderer = QSvgRenderer(colored(self._svg, theme).encode())
        renderer.setAspectRatioMode(Qt.AspectRatioMode.KeepAspectRatio)
        with QPainter(self) as painter:
            paint_floor(painter, self, theme)
            renderer.render(painter, QRectF(self.rect()).adjusted(12, 12, -12, -12))
