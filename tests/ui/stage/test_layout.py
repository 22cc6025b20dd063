"""Tests of the division of the stage."""

import pytest

from raftviz.ui.stage.layout import stage_layout


@pytest.mark.parametrize("scale", [1.0, 1.5])
@pytest.mark.parametrize("size", [(940, 405), (560, 330), (831, 615), (1900, 900), (375, 640)])
def test_the_ring_and_the_logs_fill_the_stage_except_for_a_gutter(size, scale) -> None:
    areas = stage_layout(size, scale)
    ring, logs = areas.ring, areas.logs
    assert (ring.x, ring.y) == (0, 0)
    assert (logs.x + logs.w, logs.y + logs.h) == size
    assert (logs.x - ring.w, logs.y - ring.h) in {(12, -size[1]), (-size[0], 12)}
    assert 0.5 * logs.w * logs.h <= ring.w * ring.h < logs.w * logs.h


@pytest.mark.parametrize(("size", "is_below"), [((375, 640), True), ((560, 330), False)])
def test_the_logs_are_below_the_ring_only_on_a_narrow_and_high_stage(size, is_below) -> None:
    assert (stage_layout(size).logs.y > 0) is is_below


def test_the_ring_is_about_450_pixels_wide_on_a_laptop() -> None:
    assert 440 <= stage_layout((1060, 530)).ring.w <= 460


def test_short_logs_leave_the_ring_more_room() -> None:
    assert stage_layout((900, 600), has_short_logs=True).ring.w > stage_layout((900, 600)).ring.w


def test_short_logs_leave_two_fifths_of_a_small_stage_to_the_ring() -> None:
    assert stage_layout((610, 570), has_short_logs=True).ring.w >= 0.4 * 610
