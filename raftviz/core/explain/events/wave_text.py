"""Tell a wave, event by event, from the recorded reasons.

Most reasons of a wave have a clause that servers share. Any other reason keeps its own sentence, and so
does each reason that says what a bug did. Then follow the changes that these sentences do not tell.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.context import changes_between
from raftviz.core.explain.events.milestone_text import milestone_words
from raftviz.core.explain.events.outcomes import MINOR_REASONS, headline, milestone_headline
from raftviz.core.explain.wordings.effect_text import is_unusual
from raftviz.core.explain.wordings.entry_words import distinct_entries_words
from raftviz.core.explain.wordings.exchanges import sent_statements, shared_statement
from raftviz.core.explain.wordings.server_changes import ServerChanges
from raftviz.core.explain.wordings.statements import ChangedField, WaveStatement, finished_statement
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import (
    Milestone,
    MilestoneKind,
    Weight,
    milestone_at,
)
from raftviz.core.session.retries import REQUESTS
from raftviz.core.session.waves import Wave, only_saves
from raftviz.core.sim.actions.types import RestoreBackup, Wipe
from raftviz.core.sim.events import Acted, Lost
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import CRASHED, Host
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.reasons import Explanation, Reason
from raftviz.raft.sentences import NOTHING_SAID, Phrase

_OF_CHANGES: dict[Reason, tuple[ChangedField, ...]] = {
    why.STEP_DOWN: ("term",),
    why.GRANT_VOTE: ("vote",),
    why.LEADER_APPENDS: ("appended",),
    why.STORE_ENTRIES: ("appended",),
    why.REPLACE_ENTRIES: ("deleted",),
    why.FOLLOWER_COMMITS: ("commit",),
    why.INSTALL: ("snapshot",),
    why.COMPACT: ("snapshot",),
}
"""The reasons that only name a change of these fields. Usually, the clause of the change stands for them."""

_TOLD_BY_SENTENCE: dict[Reason, tuple[ChangedField, ...]] = {
    **_OF_CHANGES,
    why.START_ELECTION: ("role", "term"),
    extensions.START_AFTER_PRE_VOTES: ("role", "term"),
    extensions.TAKE_OVER: ("role", "term"),
    extensions.ASK_PRE_VOTES: ("role",),
    why.WIN_ELECTION: ("role", "term"),
    why.STAY_LEADER: ("term",),
    why.STEP_DOWN_IN_TERM: ("role",),
    extensions.LOSE_QUORUM: ("role",),
    extensions.LEAVE_CLUSTER: ("role",),
    extensions.APPEND_CONFIGURATION: ("appended",),
    why.GATHER: ("appended",),
    why.DELETE_ENTRIES: ("deleted",),
    why.INSTALL_AND_DELETE: ("snapshot",),
    why.LEADER_COMMITS: ("commit",),
}
"""The changes that the first sentence of a reason tells."""

_SUMMED_UP_BY = {
    why.COUNT_VOTE: (why.COUNT_VOTE, why.WIN_ELECTION),
    extensions.COUNT_PRE_VOTE: (extensions.COUNT_PRE_VOTE, extensions.START_AFTER_PRE_VOTES),
    why.COUNT_COPY: (why.LEADER_COMMITS,),
    why.HOLD_COMMIT: (why.LEADER_COMMITS,),
    why.NOTHING_NEW: (why.LEADER_COMMITS,),
}
"""A count is not told if a later event of the wave has one of these reasons, which tell the sum."""

_SIDE_REASONS = {*MINOR_REASONS, why.FOLLOW_LEADER, why.HEAR_HEARTBEAT, why.SEND_HEARTBEAT}
"""These reasons are told only if their event has no other news."""


def wave_statements(wave: Wave) -> list[WaveStatement]:
    """Return all that the events of a wave have done.

    If several servers share an outcome, one of them can have changed its role or term for it. This comes first.
    """
    statements = [*_in_order_of_events(wave)]
    parts = (wave.end.branch[number].part for number in wave.numbers)
    if any(map(_only_follows, statements)) and len(set(parts)) > 1:
        statements.sort(key=lambda statement: not _only_follows(statement))
    return statements


def wave_section(wave: Wave) -> str:
    """If a server meets a new leader in the main event, return the section about what it does with its log."""
    record = wave.main_moment.last
    if record is None or not record.has(why.FOLLOW_LEADER):
        return ""
    reasons = (because.reason for because in record.because)
    others = (reason for reason in reasons if reason not in (*_SIDE_REASONS, why.STEP_DOWN))
    return next((why.cited_sections(reason.section)[0] for reason in others), "")


def _only_follows(statement: WaveStatement) -> bool:
    fields, role = statement.changes.keys(), statement.changes.get("role", "follower")
    return bool(fields) and fields <= {"role", "term"} and role == "follower"


def _in_order_of_events(wave: Wave) -> Iterator[WaveStatement]:
    for number in wave.numbers:
        moment = moment_after(wave.end, number + 1)
        record = moment.branch[number]
        before, after, event = record.before, record.after, record.event
        milestone = milestone_at(moment.history, moment.branch, number)
        if isinstance(event, Lost) and wave.numbers[1:] and event.flight.target > 0:
            yield _loss(event)
        elif only_saves(record) and record.cause in wave.numbers:
            continue
        elif not (isinstance(before, Host) and isinstance(after, Host) and _is_known(record)):
            yield finished_statement(record.part, milestone_headline(moment, milestone).phrase)
        elif _is_reset(record, before, after):
            text = milestone_headline(moment, milestone).phrase
            yield finished_statement(record.part, text, {"reset": True})
        elif only_saves(record):
            yield from _saved(record, before, after)
        elif not _is_summed_up(number, record, wave):
            yield from _of_server(moment, wave.end, milestone)
        if milestone and _is_known(record) and (conclusion := _conclusion(milestone, moment)):
            yield finished_statement(record.part, conclusion)


def _conclusion(milestone: Milestone, moment: Moment) -> Phrase:
    """Say that the vote is split, or whether deleted entries were committed."""
    if milestone.kind is MilestoneKind.TIE:
        return milestone_words(milestone, moment).sentence
    is_deletion = milestone.kind is MilestoneKind.OVERWRITE
    return milestone_words(milestone, moment).reason if is_deletion else NOTHING_SAID


def _is_known(record: Record) -> bool:
    """Return whether an event has reasons and all the state that a wave tells. A recording can lack them."""
    needed = (
        "status",
        "role",
        "current_term",
        "voted_for",
        "log",
        "entries",
        "commit_index",
        "durable",
    )
    hosts = (host for host in (record.before, record.after) if isinstance(host, Host))
    return bool(record.because) and all(host.unknown.isdisjoint(needed) for host in hosts)


def _is_reset(record: Record, before: Host, after: Host) -> bool:
    event = record.event
    loses_data = isinstance(event, Acted) and isinstance(event.act, Wipe | RestoreBackup)
    return loses_data or (before.status is CRASHED) != (after.status is CRASHED)


def _is_summed_up(number: int, record: Record, wave: Wave) -> bool:
    later = [other for other in wave.numbers if other > number]
    return all(
        because.reason in _SUMMED_UP_BY
        and "exception" not in because.values
        and any(wave.end.branch[other].has(*_SUMMED_UP_BY[because.reason]) for other in later)
        for because in record.because
    )


def _loss(event: Lost) -> WaveStatement:
    flight = event.flight
    if isinstance(flight.message, REQUESTS):
        return WaveStatement(flight.target, "The request{s} to {who} {was} lost")
    return WaveStatement(flight.source, "The response{s} of {who} {was} lost")


def _saved(record: Record, before: Host, after: Host) -> Iterator[WaveStatement]:
    """Yield what a write has saved, if an earlier step has told the change."""
    old, new = before.disk.durable, after.disk.durable
    first = max(old.log.last_common_index(new.log), new.log.snapshot_index) + 1
    entries = new.log.slice(first, new.log.last_index)
    if entries:
        what = "{entries}"
    elif new.log.snapshot_index > old.log.snapshot_index:
        what = "the snapshot"
    elif (old.current_term, old.voted_for) == (new.current_term, new.voted_for):
        what = "{its} log{s}"
    else:
        what = "{its} <vote>{s}" if new.voted_for else "the new <term>"
    named = distinct_entries_words(entries, new.current_term)
    yield WaveStatement(after.id, "{who} saved " + what, {"entries": named})
    if record.flights:
        asks = any(isinstance(flight.message, REQUESTS) for flight in record.flights)
        yield WaveStatement(after.id, "{who} sent {its} requests" if asks else "{who} responded")


def _of_server(moment: Moment, end: Moment, milestone: Milestone | None) -> list[WaveStatement]:
    """Return the statements about the last event before a moment, with each cause before its effect."""
    record = moment.branch[moment.count - 1]
    changes = ServerChanges(moment.count - 1, end)
    sends = record.has(why.SEND_HEARTBEAT, why.COUNT_COPY, why.NOTHING_NEW, why.BACK_OFF)
    sent = [*sent_statements(moment)] if sends and not changes.values else []
    reasons = [because for because in record.because if _says_more(because, changes)]
    if not (reasons or changes.values or (sent and record.has(why.SEND_HEARTBEAT))):
        reasons = [record.because[0]]
    own = [_of_reason(because, moment, changes, milestone) for because in reasons]
    told = {field for statement in own for field in statement.changes}

    def untold(*statements: WaveStatement) -> list[WaveStatement]:
        return [found for found in statements if not found.changes or found.changes.keys() - told]

    log = untold(*changes.of_deletion(), *changes.of_new_entries())
    # Only a server that is alone can commit the entry that it has just appended.
    is_alone = "commit" in told and changes.values["commit"] == changes.values.get("appended")
    commits = [statement for statement in own if is_alone and "commit" in statement.changes]
    return [
        *untold(*changes.of_role()),
        *(statement for statement in own if statement not in commits),
        *untold(*changes.of_vote()),
        *log,
        *commits,
        *untold(*changes.of_commit(), *changes.of_snapshot()),
        *sent,
    ]


def _says_more(because: Explanation, changes: ServerChanges) -> bool:
    """Return whether a reason tells something that the changes of its server do not."""
    if fields := _OF_CHANGES.get(because.reason):
        return because.template == because.reason.exception or not changes.telling(*fields)
    return because.reason not in _SIDE_REASONS


def _of_reason(
    because: Explanation, moment: Moment, changes: ServerChanges, milestone: Milestone | None
) -> WaveStatement:
    record = moment.branch[moment.count - 1]
    if shared := shared_statement(because, moment):
        return shared
    if because.reason is why.LEADER_COMMITS and (commit := _commit(moment)):
        text = commit
    elif because.template == why.WIN_ELECTION.sentence:
        text = because.say("{me} won[ <term> {term}] with the <votes> of {granted}, a majority.")
    elif changes.values or sum(_says_more(other, changes) for other in record.because) > 1:
        text = headline(replace(record, because=(because,)), moment.naming).phrase
    else:
        is_tie = milestone and milestone.kind is MilestoneKind.TIE
        text = milestone_headline(moment, None if is_tie else milestone).phrase
    told = changes.telling(*_TOLD_BY_SENTENCE.get(because.reason, ()))
    return finished_statement(record.part, text, told)


def _commit(moment: Moment) -> Phrase:
    """Say what a leader has counted and committed. Return nothing if the reason itself says more."""
    number, branch = moment.count - 1, moment.branch
    record = branch[number]
    changes = changes_between(branch, number, number + 1)
    entries = next((change.entries for change in changes if change.kind is ChangeKind.COMMIT), ())
    if not entries or is_unusual(record, moment):
        return NOTHING_SAID
    commit = Milestone(number, MilestoneKind.COMMIT, Weight.RESULT, entries=entries)
    return milestone_words(commit, moment).counted_commit
