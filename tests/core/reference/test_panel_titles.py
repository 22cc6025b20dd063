"""Tests of the titles of panels, and of how lessons refer to panels."""

import pytest

from raftviz.core.reference.panel_titles import PANEL_TITLES, panel_id


@pytest.mark.parametrize(
    ("name", "panel"),
    [
        ("state-machines", "state-machines"),
        ("State machine", "state-machines"),
        ("Lesson", "lessons"),
        ("Next", "next-events"),
        ("Find", "counterexample-search"),
        ("timeline", "timeline"),
        ("Timeline", "timeline"),
    ],
)
def test_a_panel_is_found_by_its_id_and_by_its_current_and_former_titles(
    name: str, panel: str
) -> None:
    assert panel_id(name) == panel


def test_an_unknown_title_belongs_to_no_panel() -> None:
    assert panel_id("state machine 2") is None


def test_no_two_panels_have_the_same_name() -> None:
    names = [{panel, *map(str.casefold, titles)} for panel, titles in PANEL_TITLES.items()]
    assert sum(map(len, names)) == len(set.union(*names))
