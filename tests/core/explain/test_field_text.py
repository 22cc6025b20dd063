"""Tests of the short texts for the values of fields."""

import attrs
import pytest

from raftviz.core.explain.event_words.field_text import value_words
from raftviz.core.sim.links.network import LinkQuality
from raftviz.core.sim.units import ms
from raftviz.raft.addresses import STANDARD_NAMING

QUALITY = LinkQuality((ms(5), ms(80)))


@pytest.mark.parametrize(
    "other",
    [
        attrs.evolve(QUALITY, loss=0.3),
        attrs.evolve(QUALITY, duplicate=0.3),
        attrs.evolve(QUALITY, reorder=0.3),
    ],
)
def test_different_link_qualities_have_different_texts(other: LinkQuality) -> None:
    assert str(value_words("quality", QUALITY, STANDARD_NAMING)) != str(
        value_words("quality", other, STANDARD_NAMING)
    )
