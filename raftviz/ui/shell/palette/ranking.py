"""Puts the commands and texts that a search has found in order. Enter opens the first result."""

from collections.abc import Collection, Sequence

import attrs

from raftviz.teaching.lookup.articles import GROUPS, Article
from raftviz.teaching.lookup.index import ArticleIndex
from raftviz.teaching.lookup.wording import asks_for_action, needs_answer
from raftviz.ui.base.session.command_type import WindowCommand
from raftviz.ui.shell.command_search import is_named
from raftviz.ui.shell.palette.contents import command_article

NEAREST_QUESTIONS = "Nearest questions"

_FIRST_COMMANDS = 5
"""If the names of more commands match, the answers come before the rest of them."""

_SHORTEST_TITLE = 3
"""With fewer words, the title of a scenario, a bug or a section of a guide is probably meant as a topic."""


@attrs.frozen
class RankedResults:
    """The results by their headings, and whether none of them matches well."""

    groups: dict[str, list[Article]]
    lacks_answer: bool


def ranked_results(
    typed: str,
    matching: Sequence[WindowCommand],
    index: ArticleIndex | None,
    disabled: Collection[str],
    *,
    is_question_open: bool,
) -> RankedResults:
    """Merge the ``matching`` commands with the hits of the index. ``disabled`` has ids of commands."""
    hits = index.search(typed) if index and len(typed.strip()) > 1 else []
    titled = index.titled(typed) if index else []
    commands = [hit for hit in hits if hit.kind == "Command"]
    texts = [hit for hit in hits if hit.kind != "Command"]
    named = [command for command in matching if is_named(typed, command)]
    is_weak = index is not None and index.good_questions(typed).isdisjoint(hits)
    is_question = needs_answer(typed)
    if is_question or asks_for_action(typed) or "?" in typed:
        # Without its fillers, a question can be the name of a scenario.
        texts.sort(key=lambda text: text.kind == "Scenario")

    first = [article for article in titled if article.kind == "Lesson"]
    first += (article for article in titled if article.kind == "Guide" and article.names)
    first += map(command_article, named[:_FIRST_COMMANDS])
    if index and asks_for_action(typed) and not is_question:
        first += (hit for hit in commands if is_weak or index.has_same_verb(typed, hit.title))
    if len(typed.split()) >= _SHORTEST_TITLE:
        first += (article for article in titled if article.kind not in ("Command", "Rule"))

    last = [*map(command_article, matching)]
    last += (hit for hit in commands if hit.target not in disabled or asks_for_action(typed))
    if is_question and not (first or texts):
        last = []  # Enter would run a command that the user has only asked about.

    headings, lacks_answer = GROUPS, False
    if is_weak and not is_question_open:
        headings = GROUPS | {"Question": NEAREST_QUESTIONS}
        lacks_answer = not (first or matching)
        # A question that is only near must not take Enter away from a mistyped command.
        means_command = matching or all(text.kind == "Question" for text in texts)
        if means_command and not (first or is_question):
            first = last[:_FIRST_COMMANDS]

    has_early_commands = any(article.kind == "Command" for article in first)
    groups: dict[str, list[Article]] = {}
    for article in dict.fromkeys((*first, *texts, *last)):
        is_further = (
            has_early_commands and texts and article.kind == "Command" and article not in first
        )
        heading = "More commands" if is_further else headings[article.kind]
        groups.setdefault(heading, []).append(article)
    return RankedResults(groups, lacks_answer)
