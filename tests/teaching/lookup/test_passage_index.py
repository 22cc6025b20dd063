"""The search ranks passages in any spelling, and passages of lessons contain no solutions."""

from collections.abc import Iterator
from contextlib import closing

import pytest

from raftviz.core.reference.glossary import words_in
from raftviz.core.reference.rulebook import RULES
from raftviz.core.reference.rulebook.purposes import PURPOSES
from raftviz.teaching.lessons.catalog import find_lesson, read_file
from raftviz.teaching.lookup.index import Answer, PassageIndex
from raftviz.teaching.lookup.passages import (
    Passage,
    bug_passages,
    glossary_passages,
    lesson_passage,
    rule_passages,
)
from raftviz.teaching.lookup.wording import split_sentences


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
    assert index.search(typed)[0].passage.target == word


@pytest.mark.parametrize(
    "typed", ["", '"', "*", "qq:(^", "\0", "\u0301\u0301\u0301", "\ud800", "选举"]
)
def test_symbols_are_no_query_syntax(index: PassageIndex, typed: str) -> None:
    assert index.search(typed) == []


def test_an_answer_is_the_matching_sentence() -> None:
    wanted = "A snapshot replaces the entries that a server has applied."
    text = f"The log of a server grows with each command of a client. {wanted} Take one."
    with closing(PassageIndex()) as texts:
        texts.add([Passage("Guide", "", "", text)])
        assert [answer.sentence for answer in texts.search("snapshots")] == [wanted]


def test_a_sentence_stays_with_the_one_that_it_refers_to() -> None:
    first = "A leader of an old term can still believe that it leads. But it cannot commit."
    assert split_sentences(f"{first} Terms grow.") == [first, "Terms grow."]


def test_a_passage_gives_each_of_its_good_sentences() -> None:
    first = "A snapshot replaces the entries that a server has applied."
    second = "A follower that is far behind receives the snapshot of the leader."
    with closing(PassageIndex()) as texts:
        texts.add([Passage("Guide", "", "", f"{first} {second}")])
        assert {answer.sentence for answer in texts.search("snapshot")} == {first, second}


def test_a_short_definition_is_quoted_whole(index: PassageIndex) -> None:
    answer = index.search("heartbeat")[0]
    assert len(split_sentences(answer.passage.text)) > 1
    assert answer.sentence == answer.passage.text


def test_a_sentence_about_a_word_precedes_one_that_mentions_it() -> None:
    mention = "Clients wait, servers vote, leaders send heartbeats and followers store snapshots."
    about = "Snapshots keep logs short, disks free, restarts fast and slow followers close behind."
    with closing(PassageIndex()) as texts:
        texts.add(Passage("Guide", "", "", text) for text in (mention, about))
        assert texts.search("snapshots")[0].sentence == about


@pytest.mark.parametrize("rule", PURPOSES)
def test_each_sentence_of_a_purpose_stands_alone(rule: str) -> None:
    for sentence in split_sentences(PURPOSES[rule]):
        assert ". " not in sentence


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "rule"),
    [
        ("persist in background", "persist-first"),
        ("why can't the leader commit entries from older terms", "own-term-only"),
        ("what happens when the master dies", "hear-leader"),
        ("what if packets arrive out of order", "ignore-stale"),
        ("why is the timout randomized", "start-election"),
        ("why not pick the node with the longest log", "up-to-date"),
    ],
)
def test_a_question_in_other_words_finds_its_rule(typed: str, rule: str) -> None:
    with closing(PassageIndex()) as rules:
        rules.add(rule_passages())
        assert rules.search(typed)[0].passage.target == rule


@pytest.mark.parametrize("name", ["off-by-one", "two-leaders", "leaderless"])
def test_a_puzzle_is_found_only_by_its_title(name: str) -> None:
    lesson = read_file(find_lesson(name))
    assert lesson_passage(lesson, hides_summary=False).text == lesson.title


def test_only_the_summary_of_a_lesson_is_quoted(tmp_path) -> None:
    path = tmp_path / "own.md"
    steps = "# One\n\n- Look.\n\n# Summary\n\n- A *fact*.\n\nGo on.\n"
    path.write_text(f"---\ntitle: Own\n---\n\n{steps}", encoding="utf-8")
    assert lesson_passage(read_file(path), hides_summary=False).text == "A fact."


def test_everyday_words_do_not_become_links_to_the_glossary() -> None:
    assert words_in("It moves to a safe configuration.") == []


def test_a_bug_is_never_quoted_without_its_verdict() -> None:
    with closing(PassageIndex()) as bugs:
        bugs.add(bug_passages())
        assert {"This bug breaks" in answer.sentence for answer in bugs.search("leader")} == {True}


def test_a_rule_can_be_watched_with_a_bug_in_its_code() -> None:
    rule = next(passage for passage in rule_passages() if passage.target == "up-to-date")
    assert Answer(rule, rule.text).run.target in ("no_log_check", "vote_needs_better_log")


def test_the_bug_of_a_rule_is_not_offered_for_a_side_remark() -> None:
    rule = next(passage for passage in rule_passages() if passage.target == "up-to-date")
    assert Answer(rule, split_sentences(PURPOSES[rule.target])[-1]).run is None


def test_a_word_can_be_watched_in_the_lesson_that_teaches_it() -> None:
    words = glossary_passages([read_file(find_lesson("split-votes"))])
    runs = {passage.title: passage.example for passage in words}
    assert (runs["split vote"].target, runs["snapshot"]) == ("split-votes", None)


def test_each_purpose_belongs_to_a_rule() -> None:
    assert PURPOSES.keys() <= RULES.keys()
