"""Finds what the rows show because it is the subject of the sentence."""

from collections.abc import Iterable, Iterator, Sequence

import msgspec

from raftviz.core.explain.events.subject import SentenceSubject
from raftviz.core.explain.findings.member_changes import MemberChanges, changes_in_log
from raftviz.core.properties.data_losses import has_deleted_data
from raftviz.core.session.milestone_index import QUIET_HEARTBEATS, moment_after
from raftviz.core.session.moves import last_move, rests
from raftviz.core.session.steps import last_step
from raftviz.core.session.waves import wave_at
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import CRASHED, Host, shown_log
from raftviz.core.sim.staging import StagedEntry
from raftviz.raft.log import Entry, Log
from raftviz.ui.stage.model.cards.consistency_checks import (
    ConsistencyCheck,
    StaleRequest,
    check_in,
    stale_request_in,
)
from raftviz.ui.stage.model.state import StageState


class Deletion(msgspec.Struct, frozen=True, gc=False):
    """A server has just deleted these entries. If it ``is_loss``, a crash or a fault of the disk took them."""

    server: int
    entries: tuple[Entry, ...]
    is_loss: bool = False
    changes: MemberChanges = ()
    """The changes of the members in the log before the deletion."""

    @property
    def verb(self) -> str:
        """What has happened to the entries."""
        return "lost" if self.is_loss else "deleted"


class LogsFocus(msgspec.Struct, frozen=True, gc=False):
    """The servers and entries that the sentence is about, and what its events did to the logs."""

    servers: tuple[int, ...] = ()
    entries: tuple[Entry, ...] = ()
    copies: tuple[tuple[int, int], ...] = ()
    """The servers and indexes of the named entries in the rows of other servers."""
    checks: tuple[ConsistencyCheck, ...] = ()
    deletions: tuple[Deletion, ...] = ()
    is_outlined: bool = True
    named_indexes: frozenset[int] | None = None
    of_verdict: frozenset[StagedEntry] = frozenset()
    """The entries that the rule of a student's decision has compared."""
    outlines_cards: bool = False
    """Whether the cards of the ``servers`` have the dark outline."""
    stale_requests: tuple[StaleRequest, ...] = ()

    def outlined_indexes(self, server: int, log: Log) -> set[int]:
        """Return the indexes that the sentence or a verdict outlines in the log of a server."""
        compared = {
            index
            for owner, index, term in self.of_verdict
            if owner == server and log.term_at(index) == term
        }
        return compared | self._named_in(server, log)

    def _named_in(self, server: int, log: Log) -> set[int]:
        indexes = {
            entry.index
            for entry in (self.entries if self.is_outlined else ())
            if server in self.servers or (server, entry.index) in self.copies
            if log.term_at(entry.index) == entry.term
        }
        indexes |= {it.index for it in self.checks if server in (it.leader, it.follower)}
        return indexes if self.named_indexes is None else indexes & self.named_indexes

    @property
    def compared(self) -> list[int]:
        """The indexes at which the events have compared the terms of two entries."""
        checked = [check.index for check in self.checks]
        checked += sorted({entry.log_index for entry in self.of_verdict})
        return checked + [found.entries[0].index for found in self.deletions if not found.is_loss]

    @property
    def news(self) -> tuple[object, ...]:
        """What the cards tell of the events."""
        return self.checks, self.stale_requests, self.deletions

    def deleted_by(self, server: int) -> tuple[Entry, ...]:
        """Return the entries that a server has just deleted."""
        return next((found.entries for found in self.deletions if found.server == server), ())


def focus_of(state: StageState, subject: SentenceSubject) -> LogsFocus:
    """Return what the rows show of the subject. Checks and deletions that would reveal a secret are omitted.

    On the whiteboard, the sentence is about a whole move.
    """
    moment, records, number = state.moment, [], None
    if moment.network.is_whiteboard:
        if move := last_move(moment):
            records = [record for _, record in move.records]
            number = None if rests(moment) else last_step(moment).count - 1
    elif 0 <= subject.number < moment.count:
        records, number = _at_once(moment, subject.number), subject.number
    # In free play, a card tells a check only while its event is the present one.
    is_past = subject.named_indexes is not None and not subject.is_outlined
    is_untold = is_past or moment.secrecy.untaught & {"terms", "log_checks"} or moment.hides_bug
    step, number = ((), None) if is_untold else (_events_of_step(moment, subject, number), number)
    latest = {it.follower: it for it in filter(None, (check_in(moment.branch, at) for at in step))}
    checks = {follower: check for follower, check in latest.items() if not check.matches}
    if number is not None and (check := check_in(moment.branch, number)) and not check.is_usual:
        checks = {check.follower: check} | checks
    stale = {it.follower: it for at in step if (it := stale_request_in(moment.branch[at]))}
    hosts = state.all_hosts  # A row may no longer show what its follower has compared.
    shown = [
        it for it in checks.values() if shown_log(hosts[it.follower]).term_at(it.index) == it.found
    ]
    deletions = tuple(_deletions(moment, records)) if moment.secrecy.shows_deletions else ()
    if deletions and not moment.network.is_whiteboard:
        deletions += tuple(_same_deletions(moment, subject.number, deletions[0]))
    return LogsFocus(
        subject.actors,
        subject.entries,
        subject.copies,
        tuple(shown),
        deletions,
        subject.is_outlined,
        subject.named_indexes,
        frozenset() if moment.secrecy.hides_marks else moment.staging.compared_at(moment.count),
        outlines_cards=bool(subject.wave) and not moment.secrecy.hides_marks,
        stale_requests=tuple(stale.values()),
    )


def _events_of_step(moment: Moment, subject: SentenceSubject, number: int | None) -> Sequence[int]:
    """Return the events whose rejections the cards tell: those of the move, or of the wave of ``number``."""
    secrecy = moment.secrecy
    if moment.staging.is_lesson or secrecy.hides_marks or secrecy.hides_explanations:
        return ()
    if number is None:
        move = last_move(moment) if moment.network.is_whiteboard else None
        return [at for at, _ in move.records] if move else ()
    if moment.staging.is_slide and not (subject.wave or moment.network.is_whiteboard):
        wave = wave_at(moment_after(moment, number + 1), until=moment.count)
        return wave.numbers if wave else (number,)
    return [at for at in subject.wave if at < moment.count] or (number,)


def _at_once(moment: Moment, number: int) -> list[Record]:
    """Return an event's record. For an action, also return the earlier actions of its instant."""
    branch, told = moment.branch, moment.branch[number]
    if not isinstance(told.event, ActionPerformed):
        return [told]
    actions = sorted(branch.act_and_part_numbers(branch.count_at(told.time_us - 1), number + 1))
    return [branch[at] for at in actions]


def _same_deletions(moment: Moment, number: int, told: Deletion) -> Iterator[Deletion]:
    """Yield how other servers have deleted the same entries, at about the time of the event ``number``."""
    branch, near_us = moment.branch, QUIET_HEARTBEATS * moment.history.settings.heartbeat_us
    first, last = (branch.count_at(branch[number].time_us + by) for by in (-near_us, near_us))
    for other in _deletions(moment, branch.records(first, min(last, moment.count))):
        if other.server != told.server and other.entries[0] == told.entries[0]:
            yield other


def _deletions(moment: Moment, records: Iterable[Record]) -> Iterator[Deletion]:
    for record in records:
        before, after = record.before, record.after
        if not isinstance(before, Host) or not isinstance(after, Host):
            continue
        old, new = shown_log(before), shown_log(after)
        # Entries that become unknown were not deleted.
        if old is new or "log" in after.unknown or old.last_index <= new.snapshot_index:
            continue
        kept = max(old.last_common_index(new), new.snapshot_index)
        if "entries" in before.unknown and kept < old.snapshot_index:
            continue  # The recording does not contain the deleted entries.
        if old.snapshot_index < kept == new.snapshot_index:
            conflicts_with_snapshot = old.term_at(kept) != new.snapshot_term
            kept -= 1 if conflicts_with_snapshot else 0
        if entries := old.slice(max(kept, old.snapshot_index) + 1, old.last_index):
            is_fault = isinstance(record.event, ActionPerformed) and has_deleted_data(record)
            is_loss = is_fault or CRASHED in (before.status, after.status)
            yield Deletion(after.id, entries, is_loss, changes_in_log(moment, before))
