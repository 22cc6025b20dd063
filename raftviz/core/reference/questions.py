"""Reads the guide *Questions about Raft*, which is also the data of the search.

*Raft in ten pictures* has the same form, with a rule in place of each question.

A question has a heading and a paragraph with its answer. The Markdown comment ``[also]`` has other wordings
for the search, and ``[rules]`` has the ids of the rules that link to the question. ``[panel]`` has the id of
a panel in which readers can try their own case. A comment can't contain parentheses.

A link *Watch it* names one of three kinds of files, and its title says what to show:

- For a scenario, the title is a condition. The run leads to the first moment at which it holds.
  With the title ``A, until B``, it plays on from the condition A to the condition B.
- For ``what-if.md``, the title is a changed rule with a stored verdict, whose story is played.
  For the summary, ``assets/summary-moves.toml`` can replace the moves of this story.
- For a study, the title has a value for each slider of *Try a setting*. A talk plays the run of these values.

If you add a link, state what its moment shows in ``tests/ui/shell/test_answer_runs.py``.
"""

import re
from collections.abc import Mapping
from functools import cache

import attrs

from raftviz.resources import asset_path, docs_path

QUESTIONS_GUIDE = "questions"
SUMMARY_GUIDE = "ten-pictures"

WATCH_LINK = re.compile(r"\[Watch it\]\((\S+) '(.+)'\): (.+)")

PANEL_NOTE = re.compile(r"(?m)^\[panel\]: # \((.*)\)$")


@attrs.frozen
class WatchLink:
    """A run that shows an answer. ``place`` is a condition, the values of sliders, or a changed rule."""

    file: str
    place: str
    claim: str
    outcome: str = ""
    """The condition until which a scenario plays on. The last sentence of the claim tells it."""
    moves: tuple[str, ...] = ()
    """The statements that replace the stored story of a changed rule."""

    @property
    def captions(self) -> tuple[str, ...]:
        """The part of the claim for each condition."""
        before, _, last = self.claim.rpartition(". ")
        return (f"{before}.", last) if self.outcome else (self.claim,)


@attrs.frozen
class RaftQuestion:
    """A question with its answer as plain text, and the ids of the ``rules`` that it explains."""

    chapter: str
    title: str
    answer: str
    wordings: str
    rules: tuple[str, ...]
    link: WatchLink | None
    panel: str = ""


def _watch_link(link: re.Match[str], moves: Mapping[str, list[str]]) -> WatchLink:
    """Read a link. With the title ``A, until B``, a scenario plays on from the condition A to B."""
    file, title, claim = link.groups()
    place, _, outcome = title.partition(", until ")
    return WatchLink(file, place, claim, outcome, tuple(moves.get(place, ())))


def notes_in(text: str) -> dict[str, str]:
    """Return the Markdown comments of a text by their names, such as ``also``."""
    return dict(re.findall(r"(?m)^\[(\w+)\]: # \((.*)\)$", text))


@cache
def raft_questions(guide: str = QUESTIONS_GUIDE) -> Mapping[str, RaftQuestion]:
    """Return the questions by their titles, in the order of the guide."""
    text = docs_path(f"{guide}.md").read_text("utf-8")
    questions, moves = {}, {}
    if guide == SUMMARY_GUIDE:
        import tomllib  # noqa: PLC0415 - slow to import

        moves = tomllib.loads(asset_path("summary-moves.toml").read_text("utf-8"))
    for part in text.split("\n## ")[1:]:
        chapter, *sections = map(str.strip, part.split("\n### "))
        for section in sections:
            title, answer, *_ = section.split("\n\n")
            notes = notes_in(section)
            link = WATCH_LINK.search(section)
            questions[title] = RaftQuestion(
                chapter,
                title,
                " ".join(answer.replace("*", "").split()),
                notes.get("also", ""),
                tuple(notes.get("rules", "").split()),
                _watch_link(link, moves) if link else None,
                notes.get("panel", ""),
            )
    return questions
