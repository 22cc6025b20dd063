"""Tell a wave: first its most important change, then the others in their order.

The event of this change is the subject of the step. What its server did earlier follows after “Before that”.
Servers share a clause if they have done the same. A reason without a wording keeps its own sentence.
"""

from collections.abc import Iterator
from itertools import pairwise

import attrs
from msgspec.structs import replace

from raftviz.core.changes.change import INTERRUPTIONS, NEW_ROLES, REVEALING, SAVES, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import ROUTINE_REASONS, changes_between, rank
from raftviz.core.changes.detection import UNSEEN
from raftviz.core.explain.events.outcomes import Headline, headline, milestone_headline
from raftviz.core.explain.wordings import change_words as words
from raftviz.core.explain.wordings.change_text import ChangeText
from raftviz.core.explain.wordings.clauses import EventClause, Voice, finished, join_clauses, shared
from raftviz.core.explain.wordings.count_text import COMMITTED_LOSS, split_vote_words
from raftviz.core.explain.wordings.sent_requests import sent_clauses
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import Milestone, MilestoneKind, milestone_at
from raftviz.core.session.retries import REQUESTS, request_of
from raftviz.core.session.waves import Wave, only_saves
from raftviz.core.sim.events import Lost
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.split_vote import split_votes
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.sentences import Phrase, paragraph, say, split_reason

_SUMMED_UP_BY = {
    why.COUNT_VOTE: (why.COUNT_VOTE, why.WIN_ELECTION, why.STEP_DOWN),
    extensions.COUNT_PRE_VOTE: (extensions.COUNT_PRE_VOTE, extensions.START_AFTER_PRE_VOTES),
    why.COUNT_COPY: (why.LEADER_COMMITS,),
    why.HOLD_COMMIT: (why.LEADER_COMMITS, why.STEP_DOWN),
    why.NOTHING_NEW: (why.LEADER_COMMITS, extensions.ANSWER_READS),
}
"""A count is not told if a later event of the wave has one of these reasons, which tell the sum or end it."""

_WITH_REMARK = Kind.WIN, Kind.DELETION, Kind.REDIRECT

_TOLD_WITH = {
    Kind.TERM: {*NEW_ROLES, Kind.VOTE, Kind.KEPT_VOTE},
    Kind.KNOWN_COMMIT: {Kind.INSTALL},
    Kind.COMMIT_INDEX: {Kind.INSTALL},
}
"""A change needs no clause of its own if its event has one of these changes, whose clauses tell it."""


def wave_headline(wave: Wave) -> Headline:
    """Tell all that a wave has done. The first sentence and the section belong to its most important change."""
    voice, clauses = Voice(wave.end.naming), wave_clauses(wave)
    phrase = voice.tell(finished(paragraph(voice.tell(*clauses[:1]))), *clauses[1:])
    if not clauses:
        return Headline(phrase, "", events=wave.numbers[-1:])
    main = clauses[0]
    section = "" if wave.end.secrecy.hides_explanations else _section(main)
    because = main.changes[-1].because if main.changes else None
    return Headline(phrase, section, events=main.events, reason=because.reason if because else None)


def short_wave_text(wave: Wave) -> Phrase:
    """Tell what each server of a wave has mainly done, without what goes with it, such as a new term."""
    return Voice(wave.end.naming).tell(*wave_clauses(wave, Kind.CONFIRMATION))


def text_after_loss(wave: Wave) -> Phrase:
    """Tell a wave without repeating its headline, which says that a committed entry was deleted."""
    voice, clauses = Voice(wave.end.naming), []
    for clause in wave_clauses(wave):
        phrase = voice.phrase(clause)
        deletions = [change for change in clause.changes if change.kind is Kind.DELETION]
        if deletions and len(deletions[0].entries) == 1 and (reason := split_reason(phrase)[1]):
            clauses.append(finished(reason))
        elif phrase.kind != COMMITTED_LOSS:
            clauses.append(clause)
    return voice.tell(*clauses)


def headline_events(wave: Wave) -> tuple[int, ...]:
    """Return the events that the first sentence about a wave tells, in order. The last one is its subject."""
    return wave_headline(wave).events


def wave_clauses(wave: Wave, least: Kind = Kind.DETAIL) -> list[EventClause]:
    """Return the most important clause about a wave, and then the others that matter at ``least`` this much."""
    clauses = [
        attrs.evolve(clause, events=(number,))
        for number in wave.numbers
        for clause in _of_event(number, wave)
    ]
    if not clauses[1:]:
        return clauses
    main = min(shared(clauses), key=_rank)
    key = main.key
    others = [clause for clause in clauses if _rank(clause) <= least and clause.key != key]
    earlier = _in_order([clause for clause in others if _precedes(clause, main, wave)])
    later = _in_order([clause for clause in others if not _precedes(clause, main, wave)])
    if earlier:
        done = join_clauses([Voice(wave.end.naming).phrase(clause) for clause in earlier])
        later.insert(0, finished(say("Before that, {done}.", done=done)))
    if any(change.kind in _WITH_REMARK for change in main.changes):
        # A remark refers to the previous sentence, so nothing may come in between.
        later.sort(key=lambda clause: clause.events != main.events)
    return [main, *later]


def _precedes(clause: EventClause, main: EventClause, wave: Wave) -> bool:
    """Return whether a server of the main clause did this first. Within an event, the reasons have the order."""
    number, first = clause.events[0], main.events[0]
    record = wave.end.branch[number]
    if not clause.who or isinstance(record.event, Lost):
        return False
    if number < first:
        return record.part == wave.end.branch[first].part
    return any(
        record.because.index(change.because) < record.because.index(later.because)
        for change in clause.changes
        for later in main.changes
        if later.number == number and change.because and later.because
    )


def _in_order(clauses: list[EventClause]) -> list[EventClause]:
    """Let servers share their clauses, in an order that is true for each server."""
    pairs = {(one.key, then.key) for one, then in pairwise(clauses) if one.events == then.events}
    waiting, ordered = {clause.key: clause for clause in shared(clauses)}, []
    while waiting:
        blocked = {then for first, then in pairs if first in waiting and first != then}
        ordered.append(waiting.pop(min(waiting, key=lambda key: key in blocked)))
    return ordered


def _rank(clause: EventClause) -> int:
    return min(map(rank, clause.changes), default=Kind.DETAIL)


def _section(clause: EventClause) -> str:
    for change in clause.changes[:1]:
        because = change.because or next(iter(change.record.because), None)
        if change.kind is not Kind.RESEND:
            return why.cited_sections(because.reason.section)[0] if because else ""
    return "§5.3"  # Only the requests of a leader remain.


def _of_event(number: int, wave: Wave) -> Iterator[EventClause]:
    moment, record = moment_after(wave.end, number + 1), wave.end.branch[number]
    if (only_saves(record) and record.cause in wave.numbers) or is_summed_up(number, wave):
        return
    changes = [*changes_between(moment.branch, number, number + 1)]
    if hides_rules(moment):
        changes = [change for change in changes if change.kind not in REVEALING]
    event, milestone = record.event, milestone_at(moment.history, moment.branch, number)
    if (
        isinstance(event, Lost)
        and wave.numbers[1:]
        and (request := request_of(event.flight, moment.branch))
        and request.source in (event.flight.source, event.flight.target)
    ):
        wording = words.LOST_REQUEST if request is event.flight else words.LOST_RESPONSE
        yield EventClause((request.target,), wording.past, changes=(changes[0],))
    elif not _is_known(record) or any(change.kind in INTERRUPTIONS for change in changes):
        yield finished(paragraph(milestone_headline(moment, milestone).phrase), *changes)
    elif only_saves(record):
        yield from _saved(changes[0], moment)
    else:
        is_tie = milestone and milestone.kind is MilestoneKind.TIE
        yield from _of_server(changes, moment, wave.end, None if is_tie else milestone)
        # The last free voter can complete a split vote by becoming a candidate itself.
        joins = any(change.kind is Kind.ELECTION for change in changes)
        if is_tie or (
            joins and record.part in split_votes(moment.history, moment.branch, number + 1)
        ):
            yield finished(split_vote_words(changes[0], moment))


def _is_known(record: Record) -> bool:
    """Return whether the event of a server has reasons and all the state that a wave tells."""
    needed = "status", "role", "current_term", "voted_for", "log", "entries", "commit_index"
    return bool(record.because) and all(
        isinstance(host, Host) and host.unknown.isdisjoint((*needed, "durable"))
        for host in (record.before, record.after)
    )


def is_summed_up(number: int, wave: Wave) -> bool:
    """Return whether an event only counts, and a later event of its wave makes this count outdated."""
    record = wave.end.branch[number]
    later = [other for other in wave.numbers if other > number]
    return bool(record.because) and all(
        because.reason in _SUMMED_UP_BY
        and "exception" not in because.values
        and any(wave.end.branch[other].has(*_SUMMED_UP_BY[because.reason]) for other in later)
        for because in record.because
    )


def _saved(save: Change, moment: Moment) -> Iterator[EventClause]:
    """Yield what a write has saved, if an earlier step has told the change."""
    text = ChangeText(save, moment)
    yield text.worded(text.wording.past)
    if flights := save.record.flights:
        asks = any(isinstance(flight.message, REQUESTS) for flight in flights)
        yield EventClause(save.servers, "{me} sent {its} requests" if asks else "{me} responded")


def _of_server(
    changes: list[Change], moment: Moment, end: Moment, milestone: Milestone | None
) -> Iterator[EventClause]:
    """Yield the clauses about the last event before a moment. The wave ends at ``end``."""
    record, kinds = moment.branch[moment.count - 1], {change.kind for change in changes}
    if (vote := record.find(why.GRANT_VOTE)) and vote.form == "exception":
        kinds.discard(Kind.VOTE)  # The sentence about a forbidden vote names no term.
    news = [change for change in changes if _needs_clause(change, kinds, moment)]
    sends = record.has(why.SEND_HEARTBEAT, why.COUNT_COPY, why.NOTHING_NEW, why.BACK_OFF)
    sent = [*sent_clauses(moment)] if sends and kinds <= {*UNSEEN, Kind.DETAIL} else []
    if not (news or (sent and record.has(why.SEND_HEARTBEAT))):
        kind = Kind.CONFIRMATION if record.because[0].reason is why.COUNT_COPY else Kind.DECISION
        news = [Change(kind, moment.count - 1, record, (record.part,), record.because[0])]
    for change in news:
        text = ChangeText(change, end)
        if clause := text.clause:
            yield clause
        elif len(news) == 1 and change.kind in UNSEEN:
            yield finished(paragraph(milestone_headline(moment, milestone).phrase), change)
        elif change.because:
            reason = headline(replace(record, because=(change.because,)), moment.naming).phrase
            yield finished(reason, change)
            if change.kind is Kind.APPEND and not reason.entries:
                yield text.worded(words.WORDINGS[Kind.APPEND].past)
        if clause and change.kind in _WITH_REMARK:
            yield finished(text.remark)
        if saving := text.saving:
            yield saving
    yield from sent


def _needs_clause(change: Change, kinds: set[Kind], moment: Moment) -> bool:
    if change.kind in (*SAVES, Kind.DETAIL) or (
        change.kind is Kind.TERM and not moment.secrecy.shows_terms
    ):
        return False
    is_routine = (
        change.kind in UNSEEN and change.because and change.because.reason in ROUTINE_REASONS
    )
    return not is_routine and kinds.isdisjoint(_TOLD_WITH.get(change.kind, ()))
