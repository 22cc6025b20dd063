"""The glossary: its entries, their references, and how words are found in texts."""

import re

import pytest

from raftviz.core.properties.properties import PROPERTIES
from raftviz.core.reference.glossary import GLOSSARY, GlossaryEntry, entry_of, linked, search

entries = pytest.mark.parametrize("entry", GLOSSARY, ids=lambda entry: entry.word)


def references(entry: GlossaryEntry) -> list[GlossaryEntry | None]:
    """Return the entries that a meaning refers to; None for a word without an entry."""
    return [entry_of(word) for word in re.findall(r"\[([^\]]+)\]", entry.meaning)]


@entries
def test_each_glossary_entry_refers_to_other_entries(entry: GlossaryEntry) -> None:
    assert None not in references(entry)
    assert entry not in references(entry)


@entries
def test_each_glossary_entry_names_its_section(entry: GlossaryEntry) -> None:
    assert re.fullmatch(
        r"(§\d[\d.]*(, )?)+( of the dissertation)?|Figure \d|raftviz", entry.section
    )


def test_no_word_form_belongs_to_two_entries() -> None:
    forms = [form.lower() for entry in GLOSSARY for form in (entry.word, *entry.forms)]
    assert len(forms) == len(set(forms))


def test_glossary_entries_are_in_alphabetical_order() -> None:
    words = [entry.word.lower() for entry in GLOSSARY]
    assert words == sorted(words)


def test_important_entries_are_linked_from_other_entries() -> None:
    reached = {other.word for entry in GLOSSARY for other in references(entry) if other}
    for needed in ("term", "vote", "log", "majority", "committed", "leader", "snapshot"):
        assert needed in reached


def show(word: str, entry: GlossaryEntry) -> str:
    return f"<{entry.word}:{word}>"


def test_the_longest_matching_term_is_linked_and_each_term_only_once() -> None:
    text = "Its election timeout ran out; an election begins, the election of term 3."
    assert linked(text, show) == (
        "Its <election timeout:election timeout> ran out; an <election:election> begins, the "
        "election of <term:term> 3."
    )


def test_a_word_inside_another_word_is_not_linked() -> None:
    assert (
        linked("a catalogue of logistics, terminal", show) == "a catalogue of logistics, terminal"
    )


def test_text_between_links_is_formatted() -> None:
    assert linked("<b> vote", show, lambda text: text.replace("<", "&lt;")) == "&lt;b> <vote:vote>"


def test_search_results_list_matching_terms_before_matching_explanations() -> None:
    found = search("vote")
    assert [entry.word for entry in found[:4]] == ["PreVote", "RequestVote", "split vote", "vote"]
    assert "candidate" in [entry.word for entry in found]
    assert search("no such thing") == []


def test_the_statement_of_each_property_contains_a_glossary_term() -> None:
    for raft_property in PROPERTIES:
        assert "<" in linked(raft_property.statement, show), raft_property.statement
