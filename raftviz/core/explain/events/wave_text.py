"""Tell a wave: first its most important change, then the main change of each other event.

The event of the first change is the subject of the step. Side effects, such as a new term, are left to the stage.
Servers share a clause if they have done the same. A reason without a wording keeps its own sentence.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from raftviz.core.changes.change import INTERRUPTIONS, NEW_ROLES, REVEALING, SAVES, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import ROUTINE_REASONS, changes_between, rank
from raftviz.core.changes.detection import HEARTBEAT_IDS, UNSEEN
from raftviz.core.explain.event_words import change_words as words
from raftviz.core.explain.event_words.change_text import ChangeText
from raftviz.core.explain.event_words.clauses import EventClause, Voice, finished, shared
from raftviz.core.explain.event_words.count_text import COMMITTED_LOSS, split_vote_words
from raftviz.core.explain.event_words.sent_requests import sent_clauses
from raftviz.core.explain.events.outcomes import Headline, headline, milestone_headline
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import Milestone, MilestoneKind, milestone_at
from raftviz.core.session.retries import REQUESTS, request_of
from raftviz.core.session.waves import Wave, only_saves
from raftviz.core.sim.events import Lost, Wrote
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.split_vote import split_votes
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.sentences import Phrase, paragraph, split_reason

_SUMMED_UP_BY = {
    why.COUNT_VOTE: (why.COUNT_VOTE, why.WIN_ELECTION, why.STEP_DOWN),
    extensions.COUNT_PRE_VOTE: (extensions.COUNT_PRE_VOTE, extensions.START_AFTER_PRE_VOTES),
    why.NOTE_REFUSAL: (why.WIN_ELECTION,),
    extensions.NOTE_PRE_REFUSAL: (extensions.START_AFTER_PRE_VOTES,),
    why.COUNT_COPY: (why.LEADER_COMMITS,),
    why.HOLD_COMMIT: (why.LEADER_COMMITS, why.STEP_DOWN),
    why.NOTHING_NEW: (why.LEADER_COMMITS, extensions.ANSWER_READS),
}
"""A count is not told if a later event of the wave has one of these reasons, which tell the sum or end it."""

_WITH_REMARK = Kind.WIN, Kind.DELETION, Kind.REDIRECT

_ALWAYS_TOLD = {
    Kind.WIN, Kind.STEP_DOWN, Kind.DELETION, Kind.COMMIT, Kind.VOTE, Kind.REFUSAL, Kind.COMMIT_INDEX,
    Kind.LOST_MESSAGE, Kind.LOST_VOTE, Kind.KEPT_VOTE,
}  # fmt: skip
"""These changes are never side effects: they are results, votes, losses, or the work of a bug."""

_TOLD_WITH = {
    Kind.TERM: {*NEW_ROLES, Kind.VOTE, Kind.KEPT_VOTE},
    Kind.KNOWN_COMMIT: {Kind.INSTALL},
    Kind.COMMIT_INDEX: {Kind.INSTALL},
}
"""A change needs no clause of its own if its event has one of these changes, whose clauses tell it."""


def wave_headline(wave: Wave) -> Headline:
    """Tell what matters in a wave. The first sentence and the section belong to its most important change."""
    voice, clauses = Voice(wave.end.naming), _main_clauses(wave)
    phrase = voice.tell(finished(paragraph(voice.tell(*clauses[:1]))), *clauses[1:])
    if not clauses:
        return Headline(phrase, "", events=wave.numbers[-1:])
    main = clauses[0]
    section = "" if wave.end.secrecy.hides_explanations else _section(main)
    because = main.changes[-1].because if main.changes else None
    return Headline(phrase, section, events=main.events, reason=because.reason if because else None)


def short_wave_text(wave: Wave) -> Phrase:
    """Tell what each server of a wave has mainly done, without remarks."""
    clauses = _main_clauses(wave)
    others = (
        it for it in clauses[1:] if _rank(it) <= Kind.CONFIRMATION and not _is_aside(it, wave)
    )
    return Voice(wave.end.naming).tell(*clauses[:1], *others)


def text_after_loss(wave: Wave) -> Phrase:
    """Tell a wave without repeating its headline, which says that a committed entry was deleted."""
    voice, clauses = Voice(wave.end.naming), []
    for clause in _main_clauses(wave):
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


def wave_clauses(wave: Wave) -> list[EventClause]:
    """Return the most important clause about a wave, and then all others."""
    clauses = shared(
        replace(clause, events=(number,))
        for number in wave.numbers
        for clause in _of_event(number, wave)
    )
    if not clauses[1:]:
        return clauses
    main = min(clauses, key=lambda clause: (_is_aside(clause, wave), _rank(clause)))
    # A remark refers to the previous sentence, so no other event may come in between.
    return sorted(
        clauses, key=lambda it: (it is not main, it.events != main.events, _is_aside(it, wave))
    )


def _is_aside(clause: EventClause, wave: Wave) -> bool:
    return wave.side_events.issuperset(clause.events)


def _main_clauses(wave: Wave) -> list[EventClause]:
    """Return ``wave_clauses`` without side effects and routine."""
    clauses, best = wave_clauses(wave), dict[int, tuple[str, ...]]()
    if not clauses[1:]:
        return clauses
    for clause in sorted(clauses, key=_rank):
        for number in clause.events:
            record = wave.end.branch[number]
            if not _is_routine(record) or _rank(clause) <= Kind.CONFIRMATION:
                # An event and its disk write count as one.
                is_write = isinstance(record.event, Wrote)
                best.setdefault(record.cause if is_write else number, clause.key)

    def matters(clause: EventClause) -> bool:
        is_remark = not (clause.who or clause.changes)
        return (
            is_remark
            or _is_aside(clause, wave)
            or clause.template in (words.UNSAVED_VOTE, words.UNSAVED_ENTRIES)
            or any(change.kind in _ALWAYS_TOLD for change in clause.changes)
            or clause.key in best.values()
        )

    return [*clauses[:1], *filter(matters, clauses[1:])]


def _is_routine(record: Record) -> bool:
    return only_saves(record) or all(it.reason.id in HEARTBEAT_IDS for it in record.because)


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
    if is_told_by_win(number, wave):
        return
    changes = [*changes_between(moment.branch, number, number + 1)]
    if hides_rules(moment):
        changes = [change for change in changes if change.kind not in REVEALING]
    event = record.event
    if (
        isinstance(event, Lost)
        and wave.numbers[1:]
        and (request := request_of(event.flight, moment.branch))
        and request.source in (event.flight.source, event.flight.target)
    ):
        wording = words.LOST_REQUEST if request is event.flight else words.LOST_RESPONSE
        yield EventClause((request.target,), wording.past, changes=(changes[0],))
    elif not _is_known(record) or any(change.kind in INTERRUPTIONS for change in changes):
        yield finished(
            paragraph(milestone_headline(moment, _last_milestone(moment)).phrase), *changes
        )
    elif only_saves(record):
        yield _saved(changes[0], moment)
    else:
        candidates = split_votes(moment.history, moment.branch, number + 1)
        milestone = _last_milestone(moment) if candidates else None
        is_tie = milestone is not None and milestone.kind is MilestoneKind.TIE
        yield from _of_server(changes, moment, wave.end, is_tie=is_tie)
        # The last free voter can complete a split vote by becoming a candidate itself.
        joins = any(change.kind is Kind.ELECTION for change in changes)
        if is_tie or (joins and record.part in candidates):
            yield finished(split_vote_words(changes[0], moment))


def _last_milestone(moment: Moment) -> Milestone | None:
    return milestone_at(moment.history, moment.branch, moment.count - 1)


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
    # A reply to a heartbeat can arrive just before the one that acknowledges the whole log.
    link = None if record.because[1:] else _counted_link(record)
    if link and any(_counted_link(wave.end.branch[other]) == link for other in later):
        return True
    return bool(record.because) and all(
        because.reason in _SUMMED_UP_BY
        and "exception" not in because.values
        and any(wave.end.branch[other].has(*_SUMMED_UP_BY[because.reason]) for other in later)
        for because in record.because
    )


def _counted_link(record: Record) -> tuple[int, object] | None:
    """Return the leader that has counted an acknowledgment in an event, and its follower."""
    because = record.find(why.COUNT_COPY)
    if because is None or "exception" in because.values:
        return None
    return record.part, because.values.get("other")


def is_told_by_win(number: int, wave: Wave) -> bool:
    """Return whether a server ignores a vote in the wave of its win, whose sentence says that it didn't wait."""
    branch = wave.end.branch
    return (
        number in wave.side_events
        and branch[number].has(why.IGNORE_LATE_VOTE)
        and any(
            branch[other].has(why.WIN_ELECTION) and branch[other].part == branch[number].part
            for other in wave.numbers
        )
    )


def _response_clause(change: Change, moment: Moment) -> EventClause | None:
    """Return the clause about a response that has no effect. The senders of such responses can share it."""
    because = change.because
    if because is None or change.record.because[1:] or "exception" in because.values:
        return None
    if not (change.source and (template := words.IDLE_RESPONSES.get(because.reason))):
        return None
    values = {"other": moment.naming.mention(change.record.part)}
    return EventClause((change.source,), template, values, (change,))


def _saved(save: Change, moment: Moment) -> EventClause:
    """Return what a write has saved, if an earlier step has told the change."""
    text, then = ChangeText(save, moment), ""
    if flights := save.record.flights:
        asks = any(isinstance(flight.message, REQUESTS) for flight in flights)
        then = " and sent {its} requests" if asks else " and responded"
    return text.worded(text.wording.past + then)


def _of_server(
    changes: list[Change], moment: Moment, end: Moment, *, is_tie: bool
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
        if clause := text.clause or _response_clause(change, moment):
            yield clause
        elif len(news) == 1 and change.kind in UNSEEN:
            milestone = None if is_tie else _last_milestone(moment)
            yield finished(paragraph(milestone_headline(moment, milestone).phrase), change)
        elif change.because:
            reason = headline(replace(record, because=(change.because,)), moment.naming).phrase
            yield finished(reason, change)
            if change.kind is Kind.APPEND and not reason.entries:
                yield text.worded(words.WORDINGS[Kind.APPEND].past)
        if clause and change.kind in _WITH_REMARK:
            yield finished(text.remark)
        if unsaved := text.unsaved:
            yield unsaved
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
