"""Divides the texts of raftviz into articles, each of which can be a result of a search."""

import re
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import pairwise, takewhile

import attrs
from markdown_it import MarkdownIt

from raftviz.core.properties.properties import FIGURE_3
from raftviz.core.reference.glossary import GLOSSARY, entry_of, plain_meaning
from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.reference.questions import QUESTIONS_GUIDE, notes_in, raft_questions
from raftviz.core.reference.rulebook import CHAPTER_OF, RULES, Rule, place_in_figure
from raftviz.core.reference.variant_pages import description_parts, safety_verdict
from raftviz.files.scenario_files import read_scenario, read_text, shipped_scenarios
from raftviz.raft.variants import VARIANTS, Variant
from raftviz.resources import docs_path
from raftviz.teaching.lessons.markup.markdown import markdown, text_of, without_markup
from raftviz.teaching.lessons.model.blocks import Prose
from raftviz.teaching.lessons.model.lesson import Lesson

GROUPS = {
    "Logs": "Whiteboard",
    "What if": "What if…",
    "Question": "Questions about Raft",
    "Glossary": "Glossary",
    "Lesson": "Lessons",
    "Guide": "raftviz guides",
    "Scenario": "Scenarios",
    "Rule": "Rules",
    "Bug": "Bugs",
    "Command": "Commands",
}
"""The heading of each kind of article, in the usual order of the results."""

_IDENTIFIER = re.compile(r"`([a-z]+[A-Z]\w*)")
"""An identifier of several words. One like ``term`` is an ordinary word, which the glossary explains."""

Section = tuple[str, str]
"""A heading and its plain text."""


@attrs.frozen
class Article:
    """A text that a search can find. ``kind`` is in ``GROUPS``, and ``target`` is the name that opens it."""

    kind: str
    target: str
    title: str
    text: str
    names: tuple[str, ...] = ()
    """The names of what the article defines."""
    unshown: str = ""
    """Words that lead to the article, but that no result shows."""
    sections: tuple[Section, ...] = ()
    """The rest of the answer, after ``text``."""
    place: str = ""
    """Where a rule stands in Figure 2."""
    example: "Article | None" = attrs.field(default=None, eq=False)
    """The lesson that teaches a word. The search lists a word before it has read the lessons."""

    @property
    def run(self) -> "Article | None":
        """The article whose run the user can watch for this one, or the command that opens an answer's panel."""
        if self.kind == "Question":
            question = raft_questions()[self.title]
            if question.panel:
                return Article("Command", question.panel, panel_title(question.panel), "")
            return self if question.link else None
        return self if self.kind in ("Scenario", "Lesson", "Bug") else self.example


def question_articles() -> Iterator[Article]:
    """Yield the questions about Raft with their whole answers."""
    for title, question in raft_questions().items():
        names = title, *question.wordings.split("? ")
        run = (("In a run", question.link.claim),) if question.link else ()
        yield Article(
            "Question", QUESTIONS_GUIDE, title, question.answer, names, question.wordings, run
        )


def glossary_articles(lessons: Sequence[Lesson] = ()) -> Iterator[Article]:
    """Yield the entries of the glossary, each with the first of the lessons that teaches it."""
    teaching = {entry_of(goal): lesson for lesson in reversed(lessons) for goal in lesson.goals}
    for entry in GLOSSARY:
        names = entry.word, *entry.forms, *entry.search_words
        example = lesson_article(teaching[entry], hides_summary=True) if entry in teaching else None
        word, unshown = entry.word, " ".join(entry.search_words)
        text = plain_meaning(entry)
        yield Article("Glossary", word, word, text, names, unshown, example=example)
    for guarantee in FIGURE_3:
        if entry_of(title := guarantee.title) is None:
            yield Article("Glossary", "safety", title, guarantee.statement, (title,))


def rule_articles() -> Iterator[Article]:
    """Yield the lines of Figure 2. Their names are the identifiers they introduce, and their numbered steps."""
    lines = _lines_by_identifier()
    for rule in RULES.values():
        place = place_in_figure(rule)
        names = [name for name, line in lines.items() if line is rule]
        if rule.number:
            names += place, f"step {rule.number} {CHAPTER_OF[rule.id].box.name}"
        yield Article("Rule", rule.id, rule.title, rule.body, (*names,), rule.section, place=place)


def _lines_by_identifier() -> dict[str, Rule]:
    """Return the line that defines each identifier such as ``votedFor``, or else the first one that uses it."""
    lines: dict[str, Rule] = {}
    for rule in RULES.values():
        for subject in filter(None, map(_IDENTIFIER.match, (rule.detail, *rule.fields))):
            lines.setdefault(subject[1], rule)
    for rule in RULES.values():
        for name in _IDENTIFIER.findall(f"{rule.detail} {rule.implied}"):
            lines.setdefault(name, rule)
    return lines


def bug_articles() -> Iterator[Article]:
    """Yield all bugs alike, so that the results do not tell which bug a lesson hides."""
    return map(_bug_article, VARIANTS.values())


def _bug_article(variant: Variant) -> Article:
    correct, mistake, effect = map(without_markup, description_parts(variant))
    changed, usual = (
        ("Change", "Optimization") if variant.is_figure_2 else ("Mistake", "Correct rule")
    )
    return Article(
        "Bug",
        variant.name,
        variant.title,
        safety_verdict(variant, is_short=True),
        names=(variant.name,),
        sections=((changed, mistake), ("Effect", effect), (usual, correct)),
    )


def scenario_articles() -> Iterator[Article]:
    """Yield the scenarios that come with raftviz, each with the comment at its beginning."""
    return (_scenario_article(name, str(path)) for name, path in shipped_scenarios().items())


@cache
def _scenario_article(name: str, file: str) -> Article:
    comment = takewhile(lambda line: line.startswith("#"), read_text(file).splitlines())
    text = " ".join(line.lstrip("# ") for line in comment)
    return Article("Scenario", file, read_scenario(file).title, text, (name,))


def lesson_article(lesson: Lesson, *, hides_summary: bool) -> Article:
    """Return a lesson with its summary. A puzzle or a test has only its title."""
    is_puzzle = lesson.is_challenge or lesson.hides_bug
    last, name, title = lesson.steps[-1], lesson.name, lesson.title
    is_shown = last.title == "Summary" and not (hides_summary or is_puzzle or lesson.is_test)
    tokens = markdown().parse("\n\n".join(block.text for block in last.all(Prose) if is_shown))
    # The items of the list are facts. The text around them leads through the course.
    facts = [text_of(token) for token in tokens if token.type == "inline" and token.level > 1]
    return Article("Lesson", name, title, "\n".join(facts) or title)


def guide_title(guide: str) -> str:
    """Return the first heading of a guide."""
    return guide_articles(guide)[0].title


@cache
def guide_articles(guide: str) -> tuple[Article, ...]:
    """Return the sections of a guide without their blocks of code, which can quote answers of lessons."""
    text = docs_path(f"{guide}.md").read_text("utf-8")
    sections: list[list[str]] = []
    for before, token in pairwise(MarkdownIt().enable("table").parse(text)):
        if before.type == "heading_open":
            sections.append([])
        if token.type == "inline" and sections:
            sections[-1].append(text_of(token))
        elif token.type == "td_open" and before.type == "td_close":
            sections[-1][-1] += " ·"
    introduction, *rest = (
        Article(
            "Guide", guide, heading, "\n".join(lines).replace("·\n", "· "), unshown=sections[0][0]
        )
        for heading, *lines in sections
    )
    if wordings := notes_in(text.partition("\n## ")[0]).get("also"):
        introduction = attrs.evolve(
            introduction, names=tuple(wordings.split("? ")), unshown=wordings
        )
    return introduction, *rest
