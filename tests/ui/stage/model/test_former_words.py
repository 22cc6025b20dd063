"""The former wordings of a drawn text."""

import re

import pytest

from raftviz.core.sim.needs import spaced
from raftviz.ui.stage.model import former_words
from raftviz.ui.stage.model.former_words import REWORDED, wordings_of

TABLE = (
    ("{count} confirmed", "{count} said yes"),
    ("{count} said yes", "yes from {count}"),
    ("{server} has #{index}, t{term}", "term {term}: entry {index} on {server}"),
    ("no: lacks #{index}", "too short"),
)


@pytest.mark.parametrize(("former", "successor"), REWORDED)
def test_each_line_leads_back_to_its_former_words(former, successor):
    quote, drawn = (re.sub(r"{\w+}", "7", words) for words in (former, successor))
    assert quote in wordings_of(drawn, quote)


@pytest.mark.parametrize(
    ("drawn", "quote", "former"),
    [
        ("entry 3: yes from 1", "2 confirmed", "entry 3: 1 confirmed"),
        ("term 2: entry 4–6 on S1", "", "S1 has #4–6, t2"),
        ("too short", "no: lacks #4", "no: lacks #4"),
        ("too short", spaced("no: lacks #4"), "no: lacks #4"),
        ("too short", "4", "no: lacks #…"),
        ("too shortly", "no: lacks #4", "too shortly"),
    ],
    ids=["twice", "placeholders", "lost value", "spaced", "only a number", "whole words"],
)
def test_the_oldest_wording_of_a_text(monkeypatch, drawn, quote, former):
    monkeypatch.setattr(former_words, "REWORDED", TABLE)
    assert wordings_of(drawn, quote)[-1] == former
