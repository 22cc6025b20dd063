"""The search ranks articles in any spelling, and articles of lessons contain no solutions."""

import re
from collections.abc import Iterator
from contextlib import closing

import pytest

from raftviz.core.reference.glossary import words_in
from raftviz.core.reference.questions import raft_questions
from raftviz.core.reference.rulebook import RULES, place_in_figure
from raftviz.teaching.lessons.library.catalog import find_lesson, read_file
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lookup.articles import (
    Article,
    bug_articles,
    glossary_articles,
    lesson_article,
    question_articles,
    rule_articles,
)
from raftviz.teaching.lookup.index import ArticleIndex
from tests.course import SAMPLES


@pytest.fixture(scope="module")
def index() -> Iterator[ArticleIndex]:
    with closing(ArticleIndex()) as glossary:
        glossary.add(glossary_articles())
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
        ("purpose and meaning of nextIndex", "nextIndex"),
        ("commitIndex是什么", "commit index"),
        ("Raftのcommitindexとは", "commit index"),
        ("heartbeat란", "heartbeat"),
        ("wozu dient nextIndex", "nextIndex"),
        ("joint concensus", "joint consensus"),
        ("byzan", "Byzantine failure"),
        ("linearizab", "linearizable"),
        ("a node that lies", "Byzantine failure"),
    ],
)
def test_the_definition_comes_first(index: ArticleIndex, typed: str, word: str) -> None:
    assert index.search(typed)[0].target == word


@pytest.mark.parametrize(
    "typed", ["", '"', "*", "qq:(^", "\0", "\u0301\u0301\u0301", "\ud800", "选举"]
)
def test_symbols_are_no_query_syntax(index: ArticleIndex, typed: str) -> None:
    assert index.search(typed) == []


def test_each_answer_has_two_to_five_sentences_and_a_source() -> None:
    for title, question in raft_questions().items():
        text, source = question.answer.rsplit("(", 1)
        assert 2 <= len(re.findall(r"\. ", text)) <= 5, title
        assert source.startswith(("paper", "dissertation")), title


def test_a_guide_never_precedes_a_question() -> None:
    with closing(ArticleIndex()) as texts:
        texts.add(
            [Article("Guide", "", "Timers", "Timers"), Article("Question", "", "", "One timer")]
        )
        assert [found.kind for found in texts.search("timers")] == ["Question", "Guide"]


def test_one_common_word_is_no_good_match() -> None:
    with closing(ArticleIndex()) as texts:
        words = "leader", "certificates", "kubernetes"
        texts.add(Article(kind, "", word, word) for word in words for kind in ("Guide", "Question"))
        assert {found.kind for found in texts.search(" ".join(words))} == {"Question"}
        assert not texts.good_questions(" ".join(words))


@pytest.mark.parametrize("typed", ["leader", "split vote", "a node that lies"])
def test_unknown_words_hide_no_match(index: ArticleIndex, typed: str) -> None:
    assert index.search(f"zebras genuinely {typed} worthwhile 是什么") == index.search(typed)


@pytest.mark.parametrize(
    "forms",
    ["add adds added adding", "die dies died dying", "lie lies lied lying", "tie ties tied tying"],
)
def test_each_form_of_a_short_verb_finds_all_others(forms: str) -> None:
    with closing(ArticleIndex()) as texts:
        texts.add(Article("Question", "", form, form) for form in forms.split())
        assert {len(texts.search(form)) for form in forms.split()} == {4}


@pytest.mark.long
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
    with closing(ArticleIndex()) as rules:
        rules.add(question_articles())
        assert rule in raft_questions()[rules.search(typed)[0].title].rules


@pytest.mark.parametrize("name", ["off-by-one", "two-leaders", "leaderless"])
def test_a_puzzle_is_found_only_by_its_title(name: str) -> None:
    lesson = read_file(find_lesson(name))
    assert lesson_article(lesson, hides_summary=False).text == lesson.title


def test_the_summary_of_a_case_is_not_quoted() -> None:
    text = next(SAMPLES.glob("cases/*.md")).read_text(encoding="utf-8")
    own = text.replace("needs: who-may-lead\n", "") + "\n# Summary\n\n- The culprit.\n"
    lesson = read_lesson(own, "own")
    assert lesson_article(lesson, hides_summary=False).text == lesson.title


def test_only_the_summary_of_a_lesson_is_quoted(tmp_path) -> None:
    path = tmp_path / "own.md"
    steps = "# One\n\n- Look.\n\n# Summary\n\n- A *fact*.\n\nGo on.\n"
    path.write_text(f"---\ntitle: Own\n---\n\n{steps}", encoding="utf-8")
    assert lesson_article(read_file(path), hides_summary=False).text == "A fact."


def test_everyday_words_do_not_become_links_to_the_glossary() -> None:
    assert words_in("It moves to a safe configuration.") == []


def test_a_bug_is_never_quoted_without_its_verdict() -> None:
    with closing(ArticleIndex()) as bugs:
        bugs.add(bug_articles())
        assert {"This bug breaks" in answer.text for answer in bugs.search("leader")} == {True}


def test_a_word_can_be_watched_in_the_lesson_that_teaches_it() -> None:
    words = glossary_articles([read_file(find_lesson("split-votes"))])
    runs = {article.title: article.example for article in words}
    assert (runs["split vote"].target, runs["snapshot"]) == ("split-votes", None)


def test_questions_name_only_rules_that_exist() -> None:
    assert {
        rule for question in raft_questions().values() for rule in question.rules
    } <= RULES.keys()


def test_a_replaced_text_is_no_longer_found() -> None:
    with closing(ArticleIndex()) as texts:
        texts.add([Article("Lesson", "a", "Title", "apple")])
        texts.add([edited := Article("Lesson", "a", "Title", "pear")])
        assert (texts.search("apple"), texts.search("pear")) == ([], [edited])


def test_abandoned_steps_leave_the_articles_hidden() -> None:
    articles = [Article("Lesson", "a", "apple", "", ("apple",))]
    with closing(ArticleIndex()) as texts:
        texts.add(articles)
        texts.hide_all()
        next(texts.adding(articles))
        assert texts.search("apple") == texts.titled("apple") == []


@pytest.mark.parametrize(
    ("typed", "title"),
    [
        ("why does the leader keep changing", "Why does the leader keep changing?"),
        ("leader changes all the time", "Why does the leader keep changing?"),
        ("why not resend lost vote requests", "Does a candidate resend lost vote requests?"),
        ("are lost vote requests sent again", "Does a candidate resend lost vote requests?"),
    ],
)
def test_a_question_about_what_a_run_shows_finds_its_answer(typed: str, title: str) -> None:
    with closing(ArticleIndex()) as questions:
        questions.add(question_articles())
        assert questions.search(typed)[0].title == title


@pytest.mark.slow
def test_questions_about_sites_find_their_answers() -> None:
    titles = {
        "can we lose an availability zone": "How many zones do I need so that one zone can fail?",
        "only 2 datacentres": "Are two data centers enough?",
        "tiebreaker": "What is a tie-breaker site?",
        "slow commits in a multi-region cluster": "What does distance cost a write?",
        "timeouts across data centers": "Which timeouts do I need across regions?",
        "failed vs unknown writes": "Did my write fail, or is its result unknown?",
    }
    with closing(ArticleIndex()) as questions:
        questions.add(question_articles())
        assert {typed: questions.search(typed)[0].title for typed in titles} == titles


@pytest.mark.parametrize("typed", ["data center", "datacenter", "data centre", "availability zone"])
def test_other_names_of_a_site_find_its_definition(index: ArticleIndex, typed: str) -> None:
    assert index.search(typed)[0].target == "site"


@pytest.mark.parametrize(
    ("typed", "other", "same"),
    [
        ("fig. 2", "Figure 8 in term 2", "Figure 2"),
        ("figure1", "Figure 13", "Fig. 1"),
        ("step 2", "step 3 of term 2", "step 2"),
        ("§5.4", "§4.5", "§5.4"),
        ("150", "1500", "150"),
    ],
)
def test_a_number_matches_no_other_number(typed: str, other: str, same: str) -> None:
    with closing(ArticleIndex()) as texts:
        texts.add([Article("Question", "", "", other)])
        assert texts.search(typed) == []
        texts.add([wanted := Article("Question", "", "", same)])
        assert texts.search(typed) == [wanted]


def test_a_label_is_found_without_its_number() -> None:
    with closing(ArticleIndex()) as texts:
        texts.add(Article("Question", "", "", text) for text in ("Figure 8", "a figure"))
        assert len(texts.search("figure")) == 2


def test_a_rule_has_the_title_and_the_place_of_its_line() -> None:
    lines = [(rule.title, place_in_figure(rule)) for rule in RULES.values()]
    assert [(article.title, article.place) for article in rule_articles()] == lines


@pytest.mark.slow
def test_each_identifier_finds_a_line_that_has_it() -> None:
    names = {name for rule in RULES.values() for name in re.findall(r"`(\w+)", rule.detail)}
    with closing(ArticleIndex()) as rules:
        rules.add(rule_articles())
        for name in (name for name in names if name[0].islower() and not name.islower()):
            assert name in rules.search(name)[0].text
