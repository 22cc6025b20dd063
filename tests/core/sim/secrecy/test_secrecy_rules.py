"""Tests the phases and rules of what may be shown."""

import pytest

from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.secrecy.rules import NO_SECRETS, OPEN_QUESTION, Phase, Secrecy, Viewpoint
from raftviz.core.sim.secrecy.sources import of_story
from tests.core.sim.secrecy.rule_table import COLUMNS, WITHOUT_TERMS, in_each_phase, rule_table
from tests.golden.regenerate import golden_path


def test_the_rules_match_the_golden_table() -> None:
    """After a deliberate change, run ``python -m tests.golden.regenerate`` and read the diff."""
    assert rule_table() == golden_path("secrecy").read_text("utf-8")


@pytest.mark.parametrize("start", in_each_phase(NO_SECRETS))
def test_exactly_the_last_phase_has_a_viewpoint(start: Secrecy) -> None:
    seen = start.with_viewpoint(Viewpoint(2, 0))

    for secrecy in (*in_each_phase(start), start.with_results, start.in_detour, seen):
        assert (secrecy.phase is Phase.DECIDING) == (secrecy.viewpoint is not None)


def test_a_detour_from_a_decision_keeps_the_question_open() -> None:
    assert NO_SECRETS.seen_from(Viewpoint(1, 0)).in_detour == OPEN_QUESTION


def test_a_slide_that_hides_terms_still_names_properties() -> None:
    assert WITHOUT_TERMS.property_name("Log Matching") == "Log Matching"


def test_a_story_hides_what_the_author_hides_but_has_no_question() -> None:
    home = COLUMNS["terms not taught"]

    assert of_story(home.seen_from(Viewpoint(1, 0)), USUAL_DETAILS - {"terms"}) == home
