"""Tests that the colours of all themes are distinguishable, also with colour blindness."""

import math
from itertools import combinations, pairwise

import pytest

from raftviz.ui.base.theme.theme import THEMES, TermColor, Theme, contrast

# Matrices that simulate colour blindness in linear RGB. Protanopia and deuteranopia: Viénot,
# Brettel and Mollon (1999). Tritanopia: simplified from Brettel and others (1997).
BLINDNESS = {
    "protanopia": ((0.11238, 0.88762, 0.0), (0.11238, 0.88762, 0.0), (0.00401, -0.00401, 1.0)),
    "deuteranopia": ((0.29275, 0.70725, 0.0), (0.29275, 0.70725, 0.0), (-0.02234, 0.02234, 1.0)),
    "tritanopia": ((1.0, 0.14461, -0.14461), (0.0, 0.85924, 0.14076), (0.0, 0.85924, 0.14076)),
    "none": ((1.0, 0.0, 0.0), (0.0, 1.0, 0.0), (0.0, 0.0, 1.0)),
}

JUST_TOLD_APART = 2.3
"""The smallest visible difference between two colours, in CIE76 units (Mahy et al. 1994)."""

themes = pytest.mark.parametrize("theme", THEMES.values(), ids=lambda theme: theme.name)


def linear(color: str) -> tuple[float, float, float]:
    channels = (int(color[at : at + 2], 16) / 255 for at in (1, 3, 5))
    red, green, blue = (
        part / 12.92 if part <= 0.04045 else ((part + 0.055) / 1.055) ** 2.4 for part in channels
    )
    return red, green, blue


def seen_with(blindness: str, color: str) -> tuple[float, float, float]:
    """Return a colour in CIELAB (D65) as seen with a kind of colour blindness."""
    light = linear(color)
    rgb = [
        min(1.0, max(0.0, sum(m * c for m, c in zip(row, light, strict=True))))
        for row in BLINDNESS[blindness]
    ]
    to_xyz = (
        (0.4124 / 0.95047, 0.3576 / 0.95047, 0.1805 / 0.95047),
        (0.2126, 0.7152, 0.0722),
        (0.0193 / 1.08883, 0.1192 / 1.08883, 0.9505 / 1.08883),
    )

    def bend(part: float) -> float:
        return part ** (1 / 3) if part > 0.008856 else 7.787 * part + 16 / 116

    x, y, z = (bend(sum(m * c for m, c in zip(row, rgb, strict=True))) for row in to_xyz)
    return 116 * y - 16, 500 * (x - y), 200 * (y - z)


def distance(blindness: str, a: str, b: str) -> float:
    first, second = seen_with(blindness, a), seen_with(blindness, b)
    return math.dist(first, second)


def test_the_simulation_of_color_blindness_does_not_change_grey() -> None:
    for blindness in BLINDNESS:
        assert distance(blindness, "#808080", "#808080") == 0
        first, second = seen_with(blindness, "#808080"), seen_with("none", "#808080")
        assert first == pytest.approx(second, abs=1.0)


def test_red_and_green_of_equal_lightness_look_similar_with_deuteranopia() -> None:
    assert distance("none", "#C04040", "#707000") > 3 * distance(
        "deuteranopia", "#C04040", "#707000"
    )


def neighbors(theme: Theme) -> list[tuple[TermColor, TermColor]]:
    return list(pairwise((*theme.terms, theme.terms[0])))


@pytest.mark.parametrize("blindness", BLINDNESS)
@themes
def test_consecutive_terms_differ_with_color_blindness(theme: Theme, blindness: str) -> None:
    for color, other in neighbors(theme):
        assert distance(blindness, color.solid, other.solid) > 8 * JUST_TOLD_APART, (color, other)
        assert distance(blindness, color.fill, other.fill) > 3 * JUST_TOLD_APART, (color, other)


@themes
def test_the_first_term_is_cool_so_that_a_healthy_run_looks_like_no_warning(theme: Theme) -> None:
    red, green, blue = linear(theme.term(1).solid)
    assert red < min(green, blue)


@themes
def test_consecutive_terms_differ_in_gray(theme: Theme) -> None:
    def lightness(color: str) -> float:
        return seen_with("none", color)[0]

    for term_color, other in neighbors(theme):
        assert abs(lightness(term_color.solid) - lightness(other.solid)) > 10, (term_color, other)
        assert abs(lightness(term_color.fill) - lightness(other.fill)) > 5, (term_color, other)


@pytest.mark.parametrize("blindness", BLINDNESS)
@themes
def test_all_terms_differ_with_color_blindness(theme: Theme, blindness: str) -> None:
    for color, other in combinations(theme.terms, 2):
        assert distance(blindness, color.solid, other.solid) > 3 * JUST_TOLD_APART, (color, other)


@themes
def test_a_leader_differs_from_its_followers_in_gray(theme: Theme) -> None:
    for color in theme.terms:
        assert contrast(color.solid, color.fill) > 2, color


@themes
def test_no_term_looks_like_the_accent_of_a_selection(theme: Theme) -> None:
    for color in theme.terms:
        assert distance("none", theme.accent, color.solid) > 14 * JUST_TOLD_APART, color


@pytest.mark.parametrize("name", [name for name, theme in THEMES.items() if theme.dark])
def test_no_leader_or_line_is_brown_or_olive_in_a_dark_theme(name: str) -> None:
    """Brown and olive are dark colors with much yellow. The fills of orange and yellow terms are such colors.

    White text needs a lightness below 50. There, only a vivid orange does not look brown.
    """
    for color in THEMES[name].terms:
        for shade in (color.solid, color.line, color.on_fill):
            lightness, red, yellow = seen_with("none", shade)
            is_vivid_orange = shade == color.solid and lightness > 49 and red > 35 and yellow > 55
            assert lightness > 55 or yellow < 8 or is_vivid_orange, shade


@themes
def test_no_term_is_red_green_blue_or_gray(theme: Theme) -> None:
    for color in theme.terms:
        for meaning in (theme.broken, theme.good, theme.accent):
            assert distance("none", meaning, color.solid) > 10 * JUST_TOLD_APART, (meaning, color)
        assert math.hypot(*seen_with("none", color.fill)[1:]) > 5 * JUST_TOLD_APART, color


@pytest.mark.parametrize("blindness", BLINDNESS)
@themes
def test_terms_differ_from_red_and_blue_with_color_blindness(theme: Theme, blindness: str) -> None:
    for color in theme.terms:
        for meaning in (theme.broken, theme.accent):
            assert distance(blindness, meaning, color.solid) > 3 * JUST_TOLD_APART, (meaning, color)


@themes
def test_text_has_a_contrast_of_at_least_4_5_to_1(theme: Theme) -> None:
    grounds = (theme.window, theme.surface, theme.raised)
    for ground in grounds:
        assert contrast(theme.text, ground) >= 7
        assert contrast(theme.muted, ground) >= 4.5
        assert contrast(theme.broken, ground) >= 4.5
    for ink, ground in (
        (theme.accent, theme.surface),
        (theme.accent, theme.accent_soft),
        (theme.on_accent, theme.accent),
        (theme.text, theme.accent_soft),
        (theme.text, theme.broken_soft),
        (theme.good, theme.surface),
    ):
        assert contrast(ink, ground) >= 4.5, (ink, ground)


@themes
def test_text_on_term_colors_has_enough_contrast(theme: Theme) -> None:
    for color in theme.terms:
        assert contrast(color.on_fill, color.fill) >= 4.5
        assert contrast(color.on_solid, color.solid) >= 4.5
        assert contrast(color.line, theme.surface) >= 4.5


@themes
def test_each_solid_color_carries_white_text(theme: Theme) -> None:
    assert {color.on_solid for color in theme.terms} == {"#FFFFFF"}


@themes
def test_symbols_have_a_contrast_of_at_least_3_to_1(theme: Theme) -> None:
    assert contrast(theme.timer, theme.surface) >= 3


@pytest.mark.parametrize("name", ["contrast", "projector"])
def test_high_contrast_themes_have_more_contrast_than_the_standard_themes(name: str) -> None:
    strong, plain = THEMES[name], THEMES["dark" if THEMES[name].dark else "light"]
    assert contrast(strong.muted, strong.surface) > contrast(plain.muted, plain.surface)
    assert contrast(strong.edge, strong.surface) > contrast(plain.edge, plain.surface)
    assert strong.stroke > plain.stroke


@themes
def test_indigo_and_violet_differ_at_a_glance(theme: Theme) -> None:
    indigo, violet = theme.term(3), theme.term(6)
    assert distance("none", indigo.solid, violet.solid) > 15 * JUST_TOLD_APART
    assert distance("none", indigo.fill, violet.fill) > 8 * JUST_TOLD_APART
