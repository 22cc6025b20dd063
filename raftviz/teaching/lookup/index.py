"""Ranks articles by BM25, with SQLite's full-text search (FTS5) in memory.

Each kind of article has its own table, so a guide never competes with a question. Texts and queries get
a further token for each group of synonyms, so a synonym matches once, and the same word matches twice.
An article scores for its whole text, and for the best of its titles, such as the wordings of a question.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from difflib import get_close_matches
from functools import cache

from raftviz.system.sqlite_connection import connect
from raftviz.teaching.lookup.articles import GROUPS, Article
from raftviz.teaching.lookup.wording import SYNONYMS, split_words, title_key, without_fillers

_MOST_QUESTIONS, _MOST_OTHERS, _SHORTEST_PREFIX = 5, 3, 3

_ENOUGH_WORDS = 3
"""A good match has most of the typed words. For a question, this number is always enough."""


class ArticleIndex:
    """The searchable words of articles. Raises sqlite3.OperationalError if SQLite lacks FTS5."""

    def __init__(self) -> None:
        self._rows: list[tuple[Article, bool]] = []
        """The article of each row, and whether the row has its whole text instead of a title."""
        self._named: defaultdict[str, list[Article]] = defaultdict(list)
        self._titled: defaultdict[str, list[Article]] = defaultdict(list)
        self._spellings: dict[str, str] = {}
        """The words of names that users can type in one piece, such as “commitindex”."""
        self._tokens = cache(self._with_synonyms)
        self._database = database = connect(":memory:", timeout_s=0)
        for table in ("synonyms", *GROUPS):
            database.execute(f'CREATE VIRTUAL TABLE "{table}" USING fts5(text, tokenize=porter)')
        database.executemany("INSERT INTO synonyms VALUES (?)", zip(SYNONYMS.split(";")))

    def close(self) -> None:
        """Free the memory of the database."""
        self._database.close()

    def add(self, articles: Iterable[Article]) -> None:
        """Make articles searchable."""
        for article in articles:
            self._titled[title_key(article.title)].append(article)
            for words in map(split_words, article.names):
                self._named["".join(words)].append(article)
                if article.kind == "Guide":
                    self._titled[title_key(" ".join(words))].append(article)
                if article.kind == "Glossary":
                    self._spellings.setdefault("".join(words), " ".join(words))
            texts = article.title, article.unshown, article.text, *dict(article.sections).values()
            self._add_row(article, " ".join(texts), is_whole=True)
            for title in dict.fromkeys((article.title, *article.names)):
                self._add_row(article, title, is_whole=False)

    def _add_row(self, article: Article, text: str, *, is_whole: bool) -> None:
        tokens = (
            token for word in without_fillers(split_words(text)) for token in self._tokens(word)
        )
        insert = f'INSERT INTO "{article.kind}"(rowid, text) VALUES (?, ?)'
        self._database.execute(insert, (len(self._rows), " ".join(tokens)))
        self._rows.append((article, is_whole))

    def search(self, typed: str) -> list[Article]:
        """Return the articles with this name, the nearest questions and the other good matches, by kind.

        Unknown words count only against commands, so that Enter runs no command that was not meant.
        """
        if not any(map(str.isalnum, typed)):
            return []
        words = self._words(typed)
        queries = self._queries(words)
        known = {word: query for word, query in queries.items() if self._knows(query)}
        names = map("".join, (words, without_fillers(words), known))
        found = [*next(filter(None, map(self._named.get, names)), ())]
        for kind in GROUPS if known else ():
            found += self._best(kind, (queries if kind == "Command" else known).values())
        return list(dict.fromkeys(found))

    def with_all_words(self, kind: str, typed: str) -> set[Article]:
        """Return the articles of a kind that have each typed word, in any form or as a synonym."""
        words = without_fillers(split_words(typed))
        query = " AND ".join(f"({self._any_synonym(word)})" for word in words)
        return {self._rows[row][0] for row in self._ranked(kind, query)} if words else set()

    def titled(self, typed: str) -> list[Article]:
        """Return the articles whose whole title was typed. The names of a guide count as its titles."""
        return self._titled.get(title_key(typed), [])

    def has_same_verb(self, typed: str, title: str) -> bool:
        """Return whether a request and a title begin with the same word or with synonyms, apart from fillers."""
        return not self._first_tokens(typed).isdisjoint(self._first_tokens(title))

    def _first_tokens(self, text: str) -> set[str]:
        words = without_fillers(split_words(text))
        return {*self._tokens(words[0])} if words else set()

    def good_questions(self, typed: str) -> set[Article]:
        """Return the questions that have enough of all typed words. Other questions are only near."""
        return self._good("Question", self._queries(self._words(typed)).values())

    def _words(self, typed: str) -> list[str]:
        return " ".join(self._spellings.get(word, word) for word in split_words(typed)).split()

    def _queries(self, words: list[str]) -> dict[str, str]:
        wanted = dict.fromkeys(without_fillers(words))
        return {word: self._query(word, is_last=word == words[-1]) for word in wanted}

    def _knows(self, query: str) -> bool:
        return any(self._ranked(kind, query) for kind in GROUPS)

    def _good(self, kind: str, queries: Collection[str]) -> set[Article]:
        needed = len(queries) // 2 + 1
        if kind == "Question":
            needed = min(needed, _ENOUGH_WORDS)
        counts = Counter(row for query in queries for row in self._ranked(kind, query))
        return {self._rows[row][0] for row, count in counts.items() if count >= needed}

    def _best(self, kind: str, queries: Collection[str]) -> list[Article]:
        scores: defaultdict[Article, dict[bool, float]] = defaultdict(dict)
        for row, score in self._ranked(kind, " OR ".join(queries)).items():
            article, is_whole = self._rows[row]
            scores[article].setdefault(is_whole, score)
        best = sorted(scores, key=lambda article: -sum(scores[article].values()))
        if kind == "Question":
            return best[:_MOST_QUESTIONS]
        good = self._good(kind, queries)
        return [article for article in best if article in good][:_MOST_OTHERS]

    def _query(self, word: str, *, is_last: bool) -> str:
        """Return the query for a word. An unknown word can be mistyped, and the last one incomplete."""
        query = self._any_synonym(word)
        if len(word) < _SHORTEST_PREFIX or self._knows(query):
            return query
        vocabulary = re.findall(r"\w+", " ".join((SYNONYMS, *self._spellings.values())))
        others = get_close_matches(word, vocabulary, 1, 0.85)
        if is_last:
            query += "*"
            # The index has only stems, and “electi” is longer than the stem of “election”.
            names = (parts.split()[0] for parts in self._spellings.values())
            others += sorted({name for name in names if name.startswith(word)})
        return " OR ".join((query, *(f'"{other}"' for other in others)))

    def _any_synonym(self, word: str) -> str:
        return " OR ".join(f'"{token}"' for token in self._tokens(word))

    def _with_synonyms(self, word: str) -> tuple[str, ...]:
        """Return a word and a token for each of its groups. A word without synonyms is its own group."""
        groups = [f"0{group}group" for group in self._ranked("synonyms", f'"{word}"')]
        return word, *(groups or [f"0word{word}"])

    def _ranked(self, table: str, query: str) -> dict[int, float]:
        """Return the BM25 scores of the matching rows, best first."""
        select = f'SELECT rowid, -rank FROM "{table}"(?) ORDER BY rank'
        return dict(self._database.execute(select, (query,)))
