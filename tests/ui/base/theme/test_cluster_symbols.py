"""The symbols that the ring, the cards and the diagrams share."""

from typing import get_args

import pytest

from raftviz.ui.base.theme.cluster_symbols import (
    BodyForm,
    body_ink,
    server_body,
    ticket,
    ticket_ink,
)
from raftviz.ui.base.theme.entry_tile import TileLook, tile
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.theme.primitive_painter import QtTypeface
from raftviz.ui.base.theme.primitives import Figure
from raftviz.ui.base.theme.theme import LIGHT, THEMES, contrast

themes = pytest.mark.parametrize("theme", THEMES.values(), ids=lambda theme: theme.name)


def test_each_form_of_a_server_looks_different():
    forms = get_args(BodyForm)
    assert len({server_body((0, 0), 30, form, 1, LIGHT) for form in forms}) == len(forms)


def test_a_candidate_has_another_shape_than_a_follower():
    candidate, follower = (
        server_body((0, 0), 30, it, 1, LIGHT) for it in ("candidate", "follower")
    )
    assert candidate.contour != follower.contour


@themes
def test_a_name_is_readable_on_each_body(theme):
    for form in get_args(BodyForm):
        for term in range(len(theme.terms) + 1):
            fill = server_body((0, 0), 30, form, term, theme).fill
            assert contrast(body_ink(form, term, theme), fill) >= 4.5, (form, term)


@themes
@pytest.mark.parametrize("is_broken", [False, True])
def test_a_ticket_is_readable(theme, is_broken):
    paper = ticket(Box(0, 0, 60, 20), theme, is_broken=is_broken).fill
    assert contrast(ticket_ink(theme, is_broken=is_broken), paper) >= 4.5


@themes
def test_a_client_stands_out_from_the_floor(theme):
    assert contrast(theme.figure, theme.floor) >= 3


@pytest.mark.parametrize(("commit", "locks"), [("known", 1), ("open", 0), ("hidden", 0)])
def test_only_a_tile_that_is_known_as_committed_has_a_padlock(qapp, commit, locks):
    look, typeface = TileLook(1, "Ann", commit=commit), QtTypeface(qapp.font().family())
    figures = [
        it for it in tile(Box(0, 0, 80, 46), look, LIGHT, typeface) if isinstance(it, Figure)
    ]
    assert sum(step[0] == "arc" for figure in figures for step in figure.contour) == locks
