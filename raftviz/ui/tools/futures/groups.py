"""Calculates the groups that the page shows below its table: a section for each question, and a count for each row."""

from collections.abc import Iterator, Sequence
from enum import Enum, auto

import attrs

from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.properties.properties import PROPERTIES, RESTATED_RULES, Property
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import servers_with_lost_data
from raftviz.core.sim.proven_rules import proof_at
from raftviz.raft.sentences import say
from raftviz.system.plurals import counted
from raftviz.tools.futures.outcome import FollowedFate, Outcome
from raftviz.tools.futures.question import FollowedCommand, FollowedEntry
from raftviz.tools.futures.share import Share
from raftviz.tools.futures.summary import FutureGroup, Summary
from raftviz.tools.futures.variation import SERVERS

NO_NEW_LEADER = "None"
WON = "won"
"""The mark of the server that has really won the election."""

_TERMS = 4
"""The futures whose election takes at least this number of terms are one group."""

_FATES = {
    FollowedFate.COMMITTED: "Committed",
    FollowedFate.UNDECIDED: "Undecided",
    FollowedFate.LOST: "Lost",
}


class SectionKind(Enum):
    """What a section is about. The page shows the sections in this order."""

    CONDITION = auto()
    FATE = auto()
    VIOLATIONS = auto()
    DIFFERENCES = auto()
    OLD_LEADER = auto()
    LEADERS = auto()
    TERMS = auto()


@attrs.frozen
class TypicalRun:
    """The run that a click opens. ``side`` is the index of its summary, and ``name`` that of its branch.

    ``sought`` is the name of a violated property, or a condition that becomes true, or "".
    """

    side: int
    outcome: Outcome
    name: str
    topic: SectionKind
    sought: str = ""


@attrs.frozen
class GroupCount:
    """A group of the runs of one row. If the group is empty, it has no ``run``."""

    share: Share
    run: TypicalRun | None


@attrs.frozen
class Group:
    """A row of a section, with a count for each row of the table. No other row of the section has its title."""

    title: str
    counts: tuple[GroupCount, ...]


@attrs.frozen
class Section:
    """A question, and the groups of futures that have the same answer."""

    title: str
    groups: tuple[Group, ...]


def only_differs(checked: Property, summaries: Sequence[Summary], moment: Moment) -> bool:
    """Return whether a violation in the futures of one branch is a safe difference from Raft."""
    return (
        checked in RESTATED_RULES
        and (len(summaries) == 1 or summaries[0].question.varied not in ("", SERVERS))
        and proof_at(moment.history, moment.branch, moment.count) is not None
        and not servers_with_lost_data(moment.state.hosts.values())
    )


def hides_violations(moment: Moment) -> bool:
    """Return whether the violations in futures would reveal a bug that a lesson hides."""
    return moment.history.is_bug_hunt or bool(moment.history.hidden_variants)


def violated_properties(summaries: Sequence[Summary], moment: Moment) -> dict[Property, str]:
    """Return the violated properties that the page may show, with titles. Numbers replace hidden names."""
    titles: dict[Property, str] = {}
    for checked in () if hides_violations(moment) else PROPERTIES:
        if any(checked.name in summary.violations for summary in summaries):
            numbered = f"Guarantee {len(titles) + 1}"
            titles[checked] = checked.title if moment.names_properties else numbered
    return titles


def followed_words(followed: FollowedEntry | FollowedCommand, moment: Moment) -> str:
    """Return the name of a followed entry or command."""
    if isinstance(followed, FollowedCommand):
        return f"the command {followed.text}"
    return shown_text(
        say("{index:entry}[ from <term> {term}]", index=followed.index, term=followed.term), moment
    )


def sections_of(
    summaries: Sequence[Summary], moment: Moment, winner: int | None = None
) -> dict[SectionKind, Section]:
    """Return the sections that have something to show."""
    question = summaries[0].question
    titles = {
        SectionKind.CONDITION: f"Is “{question.condition.strip()}” true?",
        SectionKind.FATE: question.followed
        and f"Does {followed_words(question.followed, moment)} survive?",
        SectionKind.VIOLATIONS: "Which property is violated?",
        SectionKind.DIFFERENCES: "Where do these safe rules differ from Raft?",
        SectionKind.OLD_LEADER: "Does the current leader lose its role?",
        SectionKind.LEADERS: "Which server is elected next?",
        SectionKind.TERMS: "How many terms does it take?",
    }
    groups: dict[SectionKind, list[Group]] = {}
    for row in (*_asked_rows(summaries, moment), *_leader_rows(summaries, moment, winner)):
        counts = tuple(
            _count(side, group or FutureGroup(Share(0, summary.runs), None), row)
            for side, (summary, group) in enumerate(zip(summaries, row.groups, strict=True))
        )
        groups.setdefault(row.topic, []).append(Group(row.title, counts))
    return {topic: Section(titles[topic] or "", tuple(rows)) for topic, rows in groups.items()}


@attrs.frozen
class _GroupRow:
    """A group of futures in each branch. ``name`` is for the branch that shows its typical run."""

    topic: SectionKind
    title: str
    name: str
    groups: Sequence[FutureGroup | None]
    sought: str = ""


def _count(side: int, group: FutureGroup, row: _GroupRow) -> GroupCount:
    typical = group.typical
    run = TypicalRun(side, typical, row.name, row.topic, row.sought) if typical else None
    return GroupCount(group.share, run)


def _asked_rows(summaries: Sequence[Summary], moment: Moment) -> Iterator[_GroupRow]:
    question = summaries[0].question
    if text := question.condition.strip():
        if not all(summary.is_condition_true for summary in summaries):
            ever = [summary.condition_ever for summary in summaries]
            yield _GroupRow(SectionKind.CONDITION, "At some point", text, ever, text)
        at_end = [summary.condition_at_end for summary in summaries]
        yield _GroupRow(SectionKind.CONDITION, "At the end", f"{text} at the end", at_end)
    if question.followed:
        for fate, title in _FATES.items():
            name = f"{followed_words(question.followed, moment)} is {fate.value}"
            yield _GroupRow(
                SectionKind.FATE, title, name, [summary.fates[fate] for summary in summaries]
            )
    for checked, title in violated_properties(summaries, moment).items():
        found = [summary.violations.get(checked.name) for summary in summaries]
        topic, name = SectionKind.VIOLATIONS, f"{title} is violated"
        if only_differs(checked, summaries, moment):
            topic, name = SectionKind.DIFFERENCES, f"{title} differs"
        yield _GroupRow(topic, title, name, found, checked.name)


def _leader_rows(
    summaries: Sequence[Summary], moment: Moment, winner: int | None
) -> Iterator[_GroupRow]:
    losses = [summary.loses_leader for summary in summaries]
    if winner is None and all(losses):
        yield _GroupRow(SectionKind.OLD_LEADER, "Lost", "the leader loses its role", losses)
    for server in sorted({n for summary in summaries for n in (*summary.leaders, winner) if n}):
        name, has_won = moment.naming.name(server), server == winner
        title = f"{name} ({WON})" if has_won else name
        wins = [summary.leaders.get(server) for summary in summaries]
        yield _GroupRow(SectionKind.LEADERS, title, f"{name} wins", wins)
    without = [summary.leaders[None] for summary in summaries]
    if any(group.share.count for group in without):
        yield _GroupRow(SectionKind.LEADERS, NO_NEW_LEADER, "no new leader", without)
    if moment.secrecy.precedes_terms:
        return
    for terms in sorted({min(terms, _TERMS) for summary in summaries for terms in summary.terms}):
        title = counted(terms, "term") if terms < _TERMS else f"{terms}+ terms"
        groups = [_with_terms(summary, terms) for summary in summaries]
        yield _GroupRow(SectionKind.TERMS, title, f"an election that takes {title}", groups)


def _with_terms(summary: Summary, terms: int) -> FutureGroup | None:
    groups = [group for taken, group in summary.terms.items() if min(taken, _TERMS) == terms]
    if not groups:
        return None
    largest = max(groups, key=lambda group: group.share.count)
    return FutureGroup(
        Share(sum(group.share.count for group in groups), summary.runs), largest.typical
    )
