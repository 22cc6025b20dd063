"""Tell a wave: first its most important change, then the others in their order.

Servers share a clause if they have done the same. A reason without a wording keeps its own sentence.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from raftviz.core.changes.change import INTERRUPTIONS, NEW_ROLES, REVEALING, SAVES, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import ROUTINE_REASONS, changes_between, rank
from raftviz.core.changes.detection import UNSEEN
from raftviz.core.explain.events.outcomes import Headline, headline, milestone_headline
from raftviz.core.explain.wordings import change_words as words
from raftviz.core.explain.wordings.change_text import ChangeText
from raftviz.core.explain.wordings.clauses import Clause, Voice, finished, shared
from raftviz.core.explain.wordings.count_text import split_vote_words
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
from raftviz.raft.sentences import Phrase, paragraph

_SUMMED_UP_BY = {
    why.COUNT_VOTE: (why.COUNT_VOTE, why.WIN_ELECTION),
    extensions.COUNT_PRE_VOTE: (extensions.COUNT_PRE_VOTE, extensions.START_AFTER_PRE_VOTES),
    why.COUNT_COPY: (why.LEADER_COMMITS,),
    why.HOLD_COMMIT: (why.LEADER_COMMITS,),
    why.NOTHING_NEW: (why.LEADER_COMMITS,),
}
"""A count is not told if a later event of the wave has one of these reasons, which tell the sum."""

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
    has_section = clauses and not wave.end.secrecy.hides_explanations
    return Headline(phrase, _section(clauses[0]) if has_section else "")


def short_wave_text(wave: Wave) -> Phrase:
    """Tell what each server of a wave has mainly done, without what goes with it, such as a new term."""
    clauses = wave_clauses(wave)
    others = (clause for clause in clauses[1:] if _rank(clause) <= Kind.CONFIRMATION)
    return Voice(wave.end.naming).tell(*clauses[:1], *others)


def headline_events(wave: Wave) -> tuple[int, ...]:
    """Return the events that the first sentence about a wave tells, in order. The last one is its subject."""
    told = {change.number for clause in wave_clauses(wave)[:1] for change in clause.changes}
    return tuple(sorted(told)) or wave.numbers[-1:]


def wave_clauses(wave: Wave) -> list[Clause]:
    """Return the clauses about a wave, beginning with the most important one."""
    clauses = shared(clause for number in wave.numbers for clause in _of_event(number, wave))
    main = min(clauses, key=_rank, default=None)
    first = [main]
    if main and any(change.kind is Kind.WIN for change in main.changes):
        # The remark about the votes begins with “It”, so no other server may come in between.
        first += clauses[clauses.index(main) + 1 :][:1]
    return sorted(clauses, key=lambda clause: clause not in first)


def _rank(clause: Clause) -> int:
    return min(map(rank, clause.changes), default=Kind.DETAIL)


def _section(clause: Clause) -> str:
    for change in clause.changes[:1]:
        because = change.because or next(iter(change.record.because), None)
        if change.kind is not Kind.RESEND:
            return why.cited_sections(because.reason.section)[0] if because else ""
    return "§5.3"  # Only the requests of a leader remain.


def _of_event(number: int, wave: Wave) -> Iterator[Clause]:
    moment, record = moment_after(wave.end, number + 1), wave.end.branch[number]
    if (only_saves(record) and record.cause in wave.numbers) or _is_summed_up(number, record, wave):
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
        yield Clause((request.target,), wording.past, changes=(changes[0],))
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


def _is_summed_up(number: int, record: Record, wave: Wave) -> bool:
    later = [other for other in wave.numbers if other > number]
    return bool(record.because) and all(
        because.reason in _SUMMED_UP_BY
        and "exception" not in because.values
        and any(wave.end.branch[other].has(*_SUMMED_UP_BY[because.reason]) for other in later)
        for because in record.because
    )


def _saved(save: Change, moment: Moment) -> Iterator[Clause]:
    """Yield what a write has saved, if an earlier step has told the change."""
    text = ChangeText(save, moment)
    yield text.worded(text.wording.past)
    if flights := save.record.flights:
        asks = any(isinstance(flight.message, REQUESTS) for flight in flights)
        yield Clause(save.servers, "{me} sent {its} requests" if asks else "{me} responded")


def _of_server(
    changes: list[Change], moment: Moment, end: Moment, milestone: Milestone | None
) -> Iterator[Clause]:
    """Yield the clauses about the last event before a moment. The wave ends at ``end``."""
    record, kinds = moment.branch[moment.count - 1], {change.kind for change in changes}
    if (vote := record.find(why.GRANT_VOTE)) and vote.template == vote.reason.exception:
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
        if clause and change.kind in (Kind.WIN, Kind.DELETION, Kind.REDIRECT):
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
