"""Say how an event has changed the role, the term, the vote, the log and the commit index of its server."""

from collections.abc import Iterator, Sequence

from raftviz.core.changes.change import NEW_ROLES, ChangeKind
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.findings.effects import Effect, is_retry
from raftviz.core.explain.wordings.entry_words import distinct_entries_words
from raftviz.core.explain.wordings.statements import ChangedField, WaveStatement
from raftviz.core.session.milestones import MilestoneKind
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft import reasons as why
from raftviz.raft.log import Entry
from raftviz.raft.sentences import Phrase
from raftviz.raft.server import Follower, Leader, role_name


class ServerChanges:
    """The changes in the event ``number``. They count as saved if they are on the disk at the moment ``end``."""

    def __init__(self, number: int, end: Moment) -> None:
        self._number, self._end = number, end
        self._record = record = end.branch[number]
        assert isinstance(record.before, Host)
        assert isinstance(record.after, Host)
        self._old, self._new = record.before.server, record.after.server
        self._disk = end.history.host_at(end.branch, record.part, end.count).disk.durable
        self._source = record.event.flight.source if isinstance(record.event, Delivered) else 0
        self._changes = changes_of(record, number)
        entries = {change.kind: change.entries for change in self._changes}
        self.deleted = entries.get(ChangeKind.DELETION, ())
        self.appended = entries.get(ChangeKind.APPEND) or entries.get(ChangeKind.COPY, ())
        self.values = dict(self._changed_values())
        """All that has changed."""

    def _changed_values(self) -> Iterator[tuple[ChangedField, object]]:
        for change in self._changes:
            match change.kind:
                case kind if kind in NEW_ROLES and role_name(self._old) != role_name(self._new):
                    yield "role", role_name(self._new)
                case ChangeKind.TERM | ChangeKind.LOST_TERM:
                    yield "term", change.term
                case ChangeKind.VOTE | ChangeKind.OWN_VOTE | ChangeKind.KEPT_VOTE:
                    yield "vote", change.value
                case ChangeKind.DELETION:
                    yield "deleted", change.entries[0].index
                case ChangeKind.APPEND | ChangeKind.COPY:
                    yield "appended", change.entries[-1].index
                case ChangeKind.INSTALL | ChangeKind.SNAPSHOT:
                    yield "snapshot", change.value
                case ChangeKind.COMMIT | ChangeKind.KNOWN_COMMIT | ChangeKind.COMMIT_INDEX:
                    yield "commit", change.value

    def telling(self, *fields: ChangedField) -> dict[ChangedField, object]:
        """Return the changes of these fields."""
        return {field: self.values[field] for field in fields if field in self.values}

    def _did(self, predicate: str, *fields: ChangedField, **values: object) -> WaveStatement:
        values |= {"term": self._new.current_term} if "term" in fields else {}
        if "{other}" in predicate:
            values["other"] = self._end.naming.mention(self._source)
        return WaveStatement(self._new.id, "{who} " + predicate, values, self.telling(*fields))

    def _named(self, entries: Sequence[Entry]) -> Phrase:
        return distinct_entries_words(entries, self._new.current_term)

    def of_role(self) -> Iterator[WaveStatement]:
        """Yield that the server has become a follower, or has moved to another term."""
        record, has_new_term = self._record, "term" in self.values
        if "role" in self.values and isinstance(self._new.role, Follower):
            has_led = isinstance(self._old.role, Leader)
            did = "stepped down as the <leader>" if has_led else "gave up {its} <election>{s}"
            if record.has(why.STEP_DOWN) and self._source:
                did += "[, <because> {other} had the higher <term> {term}]"
            elif record.has(why.FOLLOW_LEADER) and self._source:
                did += ", <because> {other} leads[ <term> {term}]"
            yield self._did(did, "role", "term")
        elif "role" in self.values:
            did = "became a {role}[ in <term> {term}]"
            yield self._did(did, "role", "term", role=self.values["role"])
        elif has_new_term and "vote" not in self.values and self._end.secrecy.shows_terms:
            yield self._did("moved to <term> {term}", "term")

    def of_vote(self) -> Iterator[WaveStatement]:
        """Yield the server's new vote."""
        new, disk = self._new, self._disk
        if "vote" not in self.values:
            return
        is_saved = (disk.current_term, disk.voted_for) == (new.current_term, new.voted_for)
        saved = "saved" if is_saved else "{is} still saving"
        if new.voted_for == new.id:
            still = "" if is_saved else ", and is still saving its vote"
            yield self._did("<voted> for itself" + still, "vote")
        else:
            whom = self._end.naming.mention(new.voted_for)
            yield self._did("<voted> for {whom}[ in <term> {term}]", "vote", "term", whom=whom)
            yield self._did(saved + " {its} <vote>{s}")

    def of_deletion(self) -> Iterator[WaveStatement]:
        """Yield the entries that the server has deleted."""
        if self.deleted:
            did = "deleted {entries}"
            if self._record.has(why.REPLACE_ENTRIES, why.INSTALL):
                did += ", <because> the log of {other} was different"
            yield self._did(did, "deleted", entries=self._named(self.deleted))

    def of_new_entries(self) -> Iterator[WaveStatement]:
        """Yield the entries that the server has appended."""
        if not self.appended:
            return
        last, log, new = self.appended[-1], self._disk.log, self._new
        is_saved = last.index < log.snapshot_index or log.term_at(last.index) == last.term
        did = "saved {entries}" if is_saved else "{is} saving {entries}"
        if isinstance(new.role, Leader):
            did += " as {index:entry}" if not (self.appended[1:] or last.configuration) else ""
            effect = Effect(MilestoneKind.APPEND, self._number, 0, (new.id,), 0, self.appended)
            if is_retry(effect, self._end.branch):
                did += ", too, <because> the request was repeated"
        yield self._did(did, "appended", entries=self._named(self.appended), index=last.index)

    def of_commit(self) -> Iterator[WaveStatement]:
        """Yield the commit of which a follower has learned, or the snapshot that has told it."""
        old, new, record = self._old, self._new, self._record
        if record.has(why.INSTALL):
            did = "installed the snapshot of {other}, which has all <committed> entries up to {index:entry}"
            yield self._did(did, "snapshot", "commit", index=new.log.snapshot_index)
        elif "commit" in self.values:
            known = new.log.slice_with_compacted(old.commit_index + 1, new.commit_index)
            because = record.find(why.FOLLOWER_COMMITS)
            if not known:
                yield self._did(
                    "set {its} <commit> index to {index}", "commit", index=new.commit_index
                )
            elif because and not because.wording:
                did = "learned of the <commit> of {entries}"
                yield self._did(did, "commit", entries=self._named(known))
            else:
                did = "marked {entries} as <committed>"
                yield self._did(did, "commit", entries=self._named(known))

    def of_snapshot(self) -> Iterator[WaveStatement]:
        """Yield the snapshot that the server has taken."""
        if "snapshot" in self.values and not self._record.has(why.INSTALL):
            did = "took a snapshot up to {index:entry}"
            yield self._did(did, "snapshot", index=self._new.log.snapshot_index)
