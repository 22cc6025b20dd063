"""The search ranks passages in any spelling, and passages of lessons contain no solutions."""

from collections.abc import Iterator
from contextlib import closing

import pytest

from raftviz.core.reference.glossary import words_in
from raftviz.core.reference.rulebook import RULES
from raftviz.core.reference.rulebook.purposes import PURPOSES
from raftviz.core.reference.variant_pages import safety_verdict
from raftviz.raft.variants import VARIANTS
from raftviz.teaching.lessons.catalog import find_lesson, read_file
from raftviz.teaching.lookup.index import PassageIndex, excerpt
from raftviz.teaching.lookup.passages import (
    Passage,
    bug_passages,
    glossary_passages,
    lesson_passages,
    rule_passages,
)


@pytest.fixture(scope="module")
def index() -> Iterator[PassageIndex]:
    with closing(PassageIndex()) as glossary:
        glossary.add(glossary_passages())
        yield glossary


@pytest.mark.parametrize(
    ("typed", "word"),
    [
        ("commitIndex", "commit index"),
        ("commitindex", "commit index"),
        ("COMMIT_INDEX", "commit index"),
        ("What is nextIndex[]?", "nextIndex"),
        ("votedFor", "vote"),
        ("request vote", "RequestVote"),
        ("prevLogTerm", "consistency check"),
        ("split-brain", "split brain"),
        ("byzan", "Byzantine failure"),
        ("linearizab", "linearizable"),
        ("a node that lies", "Byzantine failure"),
    ],
)
def test_the_definition_comes_first(index: PassageIndex, typed: str, word: str) -> None:
    assert index.search(typed)[0].target == word


@pytest.mark.parametrize(
    "typed", ["", '"', "*", "qq:(^", "\0", "\u0301\u0301\u0301", "\ud800", "选举"]
)
def test_symbols_are_no_query_syntax(index: PassageIndex, typed: str) -> None:
    assert index.search(typed) == []


def test_an_excerpt_begins_with_the_matching_sentence() -> None:
    passage = Passage("Guide", "", "", "Logs grow. A snapshot helps. Take one.")
    assert excerpt(passage, "snapshots") == "A snapshot helps. Take one."


@pytest.mark.parametrize("name", ["off-by-one", "two-leaders", "leaderless"])
def test_a_puzzle_is_found_only_as_a_whole(name: str) -> None:
    passages = lesson_passages(read_file(find_lesson(name)), hides_steps=False)
    assert [passage.place for passage in passages] == [""]


def test_a_step_is_quoted_only_up_to_its_first_task(tmp_path) -> None:
    path = tmp_path / "own.md"
    step = "# One\n\n*Before.*\n\n```{until} Wait.\nleaders == 1\n```\n\nAfter.\n"
    path.write_text(f"---\ntitle: Own\n---\n\n{step}", encoding="utf-8")
    _, passage = lesson_passages(read_file(path), hides_steps=False)
    assert passage.text == "Before.\nWait."


def test_everyday_words_do_not_become_links_to_the_glossary() -> None:
    assert words_in("It moves to a safe configuration.") == []


def test_the_excerpt_of_a_bug_is_its_verdict() -> None:
    for passage in bug_passages():
        assert excerpt(passage, "leader") == safety_verdict(VARIANTS[passage.target])


def test_a_rule_names_its_weaker_and_stricter_versions() -> None:
    rule = next(passage for passage in rule_passages() if passage.target == "up-to-date")
    for name in ("no_log_check", "vote_needs_better_log"):
        assert any(VARIANTS[name].title in heading for heading, _ in rule.related)


def test_each_purpose_belongs_to_a_rule() -> None:
    assert PURPOSES.keys() <= RULES.keys()


def test_the_label_of_a_decision_is_not_quoted() -> None:
    passages = lesson_passages(read_file(find_lesson("terms-and-heartbeats")), hides_steps=False)
    assert not any("(accept)" in passage.text for passage in passages)


def test_a_question_about_raft_prefers_a_rule_to_a_guide() -> None:
    text = "The leader sends heartbeats."
    with closing(PassageIndex()) as texts:
        texts.add([Passage("Guide", "", "", text), Passage("Rule", "", "", text)])
        assert texts.search("Why does a leader send heartbeats?")[0].kind == "Rule"
