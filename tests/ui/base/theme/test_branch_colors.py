"""Tests that branch colours are readable and differ from each other and from term colours."""

from itertools import combinations
from math import dist

import pytest

from raftviz.ui.base.theme.theme import BRANCH_COLORS, THEMES, Theme, branch_color, contrast

Color = tuple[float, float, float]
Matrix = tuple[Color, Color, Color]

# Matrices that simulate colour blindness in linear sRGB (Machado, Oliveira, Fernandes 2009).
SIGHTS: dict[str, Matrix] = {
    "usual": ((1, 0, 0), (0, 1, 0), (0, 0, 1)),
    "protanopia": (
        (0.152286, 1.052583, -0.204868),
        (0.114503, 0.786281, 0.099216),
        (-0.003882, -0.048116, 1.051998),
    ),
    "deuteranopia": (
        (0.367322, 0.860646, -0.227968),
        (0.280085, 0.672501, 0.047413),
        (-0.011820, 0.042940, 0.968881),
    ),
    "tritanopia": (
        (1.255528, -0.076749, -0.178779),
        (-0.078411, 0.930809, 0.147602),
        (0.004733, 0.691367, 0.303900),
    ),
}


def linear(color: str) -> Color:
    parts = [int(color[at : at + 2], 16) / 255 for at in (1, 3, 5)]
    red, green, blue = (p / 12.92 if p <= 0.04045 else ((p + 0.055) / 1.055) ** 2.4 for p in parts)
    return red, green, blue


def times(matrix: Matrix, color: Color) -> Color:
    a, b, c = (sum(m * x for m, x in zip(row, color, strict=True)) for row in matrix)
    return a, b, c


def oklab(rgb: Color) -> Color:
    """Convert a colour to Björn Ottosson's OKLab, in which distances match perceived differences."""
    cones = times(
        (
            (0.4122214708, 0.5363325363, 0.0514459929),
            (0.2119034982, 0.6806995451, 0.1073969566),
            (0.0883024619, 0.2817188376, 0.6299787005),
        ),
        rgb,
    )
    red, green, blue = (max(cone, 0.0) ** (1 / 3) for cone in cones)
    return times(
        (
            (0.2104542553, 0.7936177850, -0.0040720468),
            (1.9779984951, -2.4285922050, 0.4505937099),
            (0.0259040371, 0.7827717662, -0.8086757660),
        ),
        (red, green, blue),
    )


def apart(left: str, other: str) -> float:
    """Return the smallest difference between two colours for all kinds of colour blindness."""
    distances = []
    for sight in SIGHTS.values():
        a, b = oklab(times(sight, linear(left))), oklab(times(sight, linear(other)))
        distances.append(dist(a, b))
    return min(distances)


THEMES_ALL = pytest.mark.parametrize("theme", THEMES.values(), ids=lambda theme: theme.name)
PLACES = range(len(BRANCH_COLORS))


@THEMES_ALL
def test_branch_colors_differ_from_term_colors(theme: Theme) -> None:
    terms = [shade for color in theme.terms for shade in (color.solid, color.line)]

    assert min(apart(theme.branch(place), term) for place in PLACES for term in terms) > 0.065


@THEMES_ALL
def test_branch_colors_differ_from_the_violation_color_and_the_accent_color(
    theme: Theme,
) -> None:
    assert min(apart(theme.branch(place), theme.broken) for place in PLACES) > 0.06
    assert min(apart(theme.branch(place), theme.accent) for place in PLACES) > 0.04


@THEMES_ALL
def test_branch_colors_differ_with_color_blindness(theme: Theme) -> None:
    pairs = combinations([theme.branch(place) for place in PLACES], 2)

    assert min(apart(left, other) for left, other in pairs) > 0.045


@THEMES_ALL
def test_branch_colors_have_enough_contrast_with_the_background(theme: Theme) -> None:
    assert min(contrast(theme.branch(place), theme.surface) for place in PLACES) >= 4.5


def test_each_branch_color_has_a_unique_name_and_shape() -> None:
    assert len({color.name for color in BRANCH_COLORS}) == len(BRANCH_COLORS)
    assert len({color.shape for color in BRANCH_COLORS}) == len(BRANCH_COLORS)


def test_branch_colors_repeat_after_the_last_color() -> None:
    assert branch_color(len(BRANCH_COLORS)) is BRANCH_COLORS[0]
