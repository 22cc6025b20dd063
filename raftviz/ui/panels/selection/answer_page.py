"""The answers about a position: short verdicts, and their reasons as HTML with links to examples."""

from collections.abc import Iterator
from html import escape

from raftviz.core.analysis.answers import Candidacy, EntryFate, PositionAnswers
from raftviz.core.analysis.position_text import reading_remarks
from raftviz.core.explain.event_words import answer_text
from raftviz.core.sim.history import Moment
from raftviz.raft.sentences import Text, paragraph

QUESTIONS = ("are these logs possible?", "who can win?", "what can be lost?")


def verdicts(answers: PositionAnswers, moment: Moment) -> tuple[str, str, str]:
    """Return the short answers to the ``QUESTIONS``."""
    origin = answer_text.origin_word(answers.origin).removesuffix(".")
    if answers.has_unclear_size:
        return origin, "Unknown", "Unknown"
    groups = [*answer_text.fate_groups(answers, moment)]
    losses = [answer_text.group_name(group) for group in groups if group[0].lost.is_possible]
    if any(group[0].lost.is_possible is None for group in groups):
        losses.append("The rest are unknown" if losses else "Unknown")
    winners = [str(answer_text.winners_text(answers)).removesuffix(".")]
    winners += [
        f"S{server}, once it {answers.restarts.verb(server)}" for server in answers.restarts.alone
    ]
    return (
        origin,
        "\n".join(winners),
        "\n".join(losses) or ("Unknown" if answers.knows_only_elections else "Nothing"),
    )


def can_show_commit(fate: EntryFate, moment: Moment) -> bool:
    """Return whether an entry is not committed yet, but can be."""
    is_committed = moment.committed.event_of(fate.index, fate.entry[-1]) is not None
    return bool(fate.committed.is_possible) and not is_committed


def answer_page(answers: PositionAnswers, moment: Moment) -> str:
    """Return the page. Each link has a kind and a number, such as ``elect:3``."""
    return "".join(_paragraphs(answers, moment))


def _item(title: str, text: Text, *links: tuple[str, str]) -> str:
    anchors = " · ".join(
        f'<a href="{target}">{words.replace(" ", "&nbsp;")}</a>' for target, words in links
    )
    heading = f"<b>{escape(title)}</b><br>" if title else ""
    return (
        f'<p style="margin: {9 if title else 3}px 0 0">{heading}{escape(str(text))} {anchors}</p>'
    )


def _candidacy_links(group: list[Candidacy]) -> Iterator[tuple[str, str]]:
    for candidacy in group:
        name = f" S{candidacy.server}" if group[1:] else ""
        if candidacy.can_win:
            yield f"elect:{candidacy.server}", f"Show{name or ' me'}"
        elif candidacy.is_uncertain:
            yield f"server:{candidacy.server}", f"Who would vote for{name or ' it'}?"
        else:
            yield f"server:{candidacy.server}", f"Why not{name}?"


def _paragraphs(answers: PositionAnswers, moment: Moment) -> Iterator[str]:
    origin, position = answers.origin, answers.position
    if remarks := reading_remarks(position):
        yield _item("", remarks)
    reason = origin.reason
    if origin.is_possible is False and not answers.has_unclear_size:
        reason = paragraph(reason, "Your moves and the answers below assume these logs anyway.")
    links = [("origin:0", "Show me")] if origin.reigns else []
    yield _item(f"Are these logs possible? {answer_text.origin_word(origin)}", reason, *links)
    if not answers.has_unclear_size:
        yield from _future_paragraphs(answers, moment)


def _future_paragraphs(answers: PositionAnswers, moment: Moment) -> Iterator[str]:
    position = answers.position
    yield _item("Who can win the next election?", answer_text.winners_text(answers))
    for alike in answer_text.candidacy_groups(answers):
        yield _item("", answer_text.candidacy_text(*alike), *_candidacy_links(alike))
    for sentence in answers.restarts.sentences(are_joined=True):
        yield _item("", sentence)
    if unknown := answers.why_fates_are_unknown:
        yield _item("All entries: unknown", unknown)
    for group in () if unknown else answer_text.fate_groups(answers, moment):
        # What loses the first entry of a group, or commits the last one, does this to the whole group.
        first, last = group[0], group[-1]
        told, links = last if last.word == "safe" else first, []
        if first.lost.is_possible:
            links.append((f"lose:{answers.fates.index(first)}", "Show how it can be lost"))
        if can_show_commit(last, moment):
            links.append((f"commit:{answers.fates.index(last)}", "Show how it can be committed"))
        if told.word in ("safe", "doomed"):
            links.append((f"entry:{answers.fates.index(told)}", "Highlight the reason"))
        text = paragraph(answer_text.fate_text(*group), answer_text.commit_text(told, moment))
        yield _item(answer_text.group_title(group), text, *links)
    leaders = [
        f"S{leader} leads term {position.term_of(leader)}." for leader in sorted(position.leaders)
    ]
    yield _item(
        "Assumptions",
        paragraph(*(leaders or ["There's no leader right now."]), answers.assumptions),
    )
