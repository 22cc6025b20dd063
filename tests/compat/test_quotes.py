"""A quote of an earlier release's words is read as today's words."""

import re

import pytest

from raftviz.compat import former_words
from raftviz.compat.quotes import read_quote
from raftviz.core.offers import listing
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.needs import Need, has_quote, spaced
from raftviz.teaching.lessons.model.need_words import WordPlace, needs_in, needs_of_sentence
from tests.compat.quotable_words import button_lines, label_lines, missing_rows, recorded_lines

TABLE = (
    ("{count} confirmed", "{count} said yes"),
    ("{count} said yes", "yes from {count}"),
    ("{server} has #{index}, t{term}", "term {term}: entry {index} on {server}"),
    ("no: lacks #{index}", "too short"),
    ("vote?", "vote {server}?"),
    ("Heal…", "Mend…"),
    ("Mend…", "Reconnect…"),
    ("purple haze", ""),
)


@pytest.fixture
def table(monkeypatch):
    monkeypatch.setattr(former_words, "REWORDED", TABLE)


def finds(words, drawn):
    quote = read_quote("text", words)
    return any(has_quote(drawn, wording) for wording in (*quote.wordings, *quote.guesses))


@pytest.mark.parametrize(("old", "new"), [row for row in former_words.REWORDED if row[1]])
def test_each_row_leads_to_its_new_words(old, new):
    assert finds(*(re.sub(r"{\w+}", "7", words) for words in (old, new)))


@pytest.mark.usefixtures("table")
@pytest.mark.parametrize(
    ("words", "drawn", "is_found"),
    [
        ("entry 3: 1 confirmed", "entry 3: yes from 1", True),
        ("2 confirmed", "entry 3: yes from 1", False),
        ("confirmed", "yes from 1", True),
        ("S1 has #4–6, t2", "term 2: entry 4–6 on S1", True),
        ("has #4", "term 2: entry 4 on S1", True),
        ("has #5", "term 2: entry 4 on S1", False),
        ("says no", "says too short", True),
        ("NO: LACKS #4", "too short", True),
        ("no: lacks #4", "too shortly", False),
        ("4", "too short", False),
        ("vote?", "vote S3?", True),
        ("2 confirmed", "2 confirmed", True),
    ],
)
def test_a_quote_finds_the_text_that_replaced_its_words(words, drawn, is_found):
    assert finds(words, drawn) == is_found


@pytest.mark.usefixtures("table")
@pytest.mark.parametrize(
    ("title", "titles"), [("Heal", ("Heal", "Mend…", "Reconnect…")), ("Heal S1", ("Heal S1",))]
)
def test_a_button_is_reworded_only_as_a_whole(title, titles):
    assert read_quote("button", title).wordings == titles


@pytest.mark.usefixtures("table")
@pytest.mark.parametrize(
    ("words", "is_gone"), [("purple haze", True), ("haze", True), ("hazel", False)]
)
def test_a_row_without_new_words_marks_a_removed_text(words, is_gone):
    assert read_quote("text", words).may_be_gone == is_gone


@pytest.mark.usefixtures("table")
def test_a_slide_keeps_the_detail_that_it_quotes_in_former_words():
    assert Need("quote", spaced("yes from 2")) in needs_of_sentence("[Two](text:S1 2 confirmed)")


@pytest.mark.usefixtures("table")
@pytest.mark.parametrize("title", ["Heal", "Mend", "Reconnect"])
def test_a_step_gets_a_renamed_tool_by_any_of_its_titles(title):
    assert Need("tool", "heal") in {*needs_in(f"Click *{title}*.", WordPlace.TEXT)}


def test_a_row_of_placeholders_does_not_reword_every_button_of_two_words():
    assert read_quote("button", "Purple haze").wordings == ("Purple haze",)


def test_a_word_is_not_mistaken_for_a_letter_with_a_number():
    assert read_quote("text", "stores in term 2").wordings == ("stores in term 2",)


@pytest.mark.parametrize(
    ("words", "wordings"),
    [
        ("voted S1", {"voted S1", "voted for S1", "voted for itself"}),
        ("voted for S1", {"voted for S1", "voted for itself"}),
        ("would vote for S1", {"would vote for S1"}),
    ],
)
def test_a_row_does_not_add_words_that_a_quote_already_has(words, wordings):
    assert {*read_quote("text", words).wordings} == wordings


def test_a_quote_that_matches_many_rows_has_few_wordings():
    quote = read_quote("text", " ".join(["down stored heals t1 vote?"] * 7))
    assert len(quote.wordings) + len(quote.guesses) < 1000


def missing_rows_of_buttons():
    recorded = (line for line in recorded_lines() if re.match(r"\w+ button:", line))
    return missing_rows(recorded, button_lines())


@pytest.mark.slow
def test_each_reworded_button_has_a_row():
    if advice := missing_rows_of_buttons():
        pytest.fail(advice, pytrace=False)


@pytest.mark.slow
def test_each_reworded_label_has_a_row():
    recorded = (line for line in recorded_lines() if re.match(r"\w+ text:", line))
    if advice := missing_rows(recorded, label_lines()):
        pytest.fail(advice, pytrace=False)


@pytest.mark.slow
def test_a_forgotten_row_is_named_until_it_is_added(monkeypatch):
    for new in ("Pull the plug", "Switch off"):
        id_, old, title = listing._WORDS[acts.Crash]
        monkeypatch.setitem(listing._WORDS, acts.Crash, (id_, new, title))
        assert f'("{old}", "the new words"),  # card button' in missing_rows_of_buttons()
        monkeypatch.setattr(former_words, "REWORDED", (*former_words.REWORDED, (old, new)))
        assert missing_rows_of_buttons() == ""


def test_an_older_row_with_the_same_words_does_not_hide_a_forgotten_row():
    drawn = {"card text: chose S1", "card text: voted for itself"}
    assert '("voted for S1", ' in missing_rows(["card text: voted S1"], drawn)
