"""The lines that a server ran in one event.

A replay gives the checks and their order. The record adds the messages, the disk writes and the reasons, and
each changed variable that no line has yet. Without a replay, as in many recordings, only the record speaks.
"""

from collections.abc import Iterable, Iterator, Set
from functools import cached_property

import attrs

from raftviz.core.explain.event_words.introduced_ideas import shown_phrase
from raftviz.core.explain.event_words.message_words import index_span
from raftviz.core.explain.rule_checks.decision_replay import (
    DecisionReplay,
    RuleCall,
    replay_decision,
)
from raftviz.core.explain.rule_checks.decision_steps import SKIPPED, phrases_for, steps_of
from raftviz.core.explain.trace import values
from raftviz.core.explain.trace.call_lines import CallLines
from raftviz.core.explain.trace.line import Mark, TracedMessage, TraceLine, Variable
from raftviz.core.reason_words.table import reason_title
from raftviz.core.reference.rulebook import CHAPTER_OF, RULES, FigureBox, rule_of
from raftviz.core.reference.rulebook.alternatives import SUPPOSITIONS
from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.events import ActionPerformed, Delivered, TimedOut, Wrote
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.links.network import NOTHING
from raftviz.raft import messages
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Address
from raftviz.raft.messages import Message
from raftviz.raft.reasons import Explanation
from raftviz.raft.server import Candidate, Leader, Persistent
from raftviz.raft.variants import variant_named
from raftviz.system.word_lists import listed

_RECEIVED_BY: dict[type, str] = {
    messages.AppendEntriesRequest: "append-request",
    messages.AppendEntriesResponse: "append-response",
    messages.RequestVoteRequest: "vote-request",
    messages.RequestVoteResponse: "vote-response",
}

_SENT_BY: dict[type, tuple[str, ...]] = {
    messages.RequestVoteRequest: ("request-votes",),
    messages.RequestVoteResponse: ("respond",),
    messages.AppendEntriesResponse: ("respond",),
    messages.ClientResponse: ("local-read", "lease-read", "read-index", "answer-committed"),
    messages.NotLeader: ("name-leader",),
    messages.PreVoteRequest: ("ask-pre-votes",),
    messages.PreVoteResponse: ("protect-leader", "answer-pre-votes"),
    messages.InstallSnapshotRequest: ("send-chunks",),
    messages.InstallSnapshotResponse: (
        "install", "snapshot-known", "later-snapshot", "repeat-chunk", "refuse-old-leader",
        "store-chunk",
    ),
    messages.TimeoutNowRequest: ("timeout-now",),
    messages.ReadIndexRequest: ("follower-read",),
    messages.ReadIndexResponse: ("follower-read",),
}  # fmt: skip
"""The rules that send each message. The first one that has run gets it, or else the last one."""

_SET_BY: dict[str, tuple[str, ...]] = {
    "currentTerm": ("start-election", "step-down", "current-term"),
    "votedFor": ("grant-vote", "start-election", "step-down", "check-quorum", "voted-for"),
    "role": (
        "win", "time-out", "start-election", "step-down", "follow-leader", "hear-leader",
        "ask-pre-votes", "check-quorum", "leave-cluster", "install", "store-chunk",
        "snapshot-known", "later-snapshot", "repeat-chunk", "",
    ),
    "votes": ("count-votes", "start-election", "count-votes"),
    "last entry": (
        "append-configuration", "install", "no-op", "store-entries", "replace-entries",
        "take-command", "batch", "log",
    ),
    "lastIncludedIndex": ("install", "compact", "snapshot"),
    "commitIndex": ("install", "commit", "follower-commits", "commit-index"),
    "lastApplied": ("install", "apply"),
    values.NEXT: (
        "next-index", "resend-lost", "append-configuration", "catch-up", "back-off",
        "count-copies", "next-index",
    ),
    values.MATCH: (
        "match-index", "resend-lost", "append-configuration", "count-copies", "match-index",
    ),
}  # fmt: skip
"""The rules that set each variable. The first one that has run gets its new value, or else the last one."""

_SEEN_ONLY = {
    "execute-once": "skips a command that it has already executed",
    "own-entry-first": "waits for an entry from its own term",
    "one-request": "sends nothing until a follower responds",
}
"""What a server does for the rules that have neither a reason nor a function of their own."""

_Sent = tuple[Address, Message, Set[str], bool]
"""The receiver of a new message, the message, its unknown fields, and whether it waits for the disk."""

_SAVED_AS = {"last entry": "log[]", "lastIncludedIndex": "the snapshot"}


def event_lines(moment: Moment) -> list[TraceLine]:
    """Return the lines of the last event before a moment. A client's lines have only its reasons."""
    record = moment.last
    if record is None or not has_run(record):
        return []
    if isinstance(record.before, Host) and isinstance(record.after, Host):
        return _EventLines(moment, record, record.before, record.after).all()
    told = {rule_of_reason(because, record): because for because in record.because}
    return [TraceLine(rule, deed=_words(because, moment)) for rule, because in told.items() if rule]


def has_run(record: Record) -> bool:
    """Return whether a server or a client has followed a rule or has changed in an event."""
    before, after, event = record.before, record.after, record.event
    if any(rule_of_reason(because, record) for because in record.because):
        return True
    if not isinstance(before, Host) or not isinstance(after, Host):
        return False
    if isinstance(event, Delivered):
        return not event.waits
    return bool(record.flights) or before.server is not after.server


def _change_words(change: str) -> str:
    condition = variant_named(change).condition
    return condition.text if condition else SUPPOSITIONS.get(change, change)


def _is_seen(rule: str, record: Record) -> bool:
    """Return whether a server has followed a rule without a reason. Other programs' rules are unknown."""
    seen_in = RULES[rule].seen_in
    return bool(record.because and seen_in and seen_in(record))


def _words(because: Explanation, moment: Moment) -> str:
    return str(shown_phrase(reason_title(because), moment))


def rule_of_reason(because: Explanation, record: Record) -> str:
    """Return the id of the line that a recorded reason stands for in an event, or ""."""
    reason, before, event = because.reason, record.before, record.event
    if reason is why.FOLLOW_LEADER:
        is_rival = isinstance(before, Host) and isinstance(before.server.role, Candidate)
        return reason.rule if is_rival and not record.has(why.STEP_DOWN) else "hear-leader"
    if reason is why.NOTHING_NEW and isinstance(event, Delivered):
        is_refusal = messages.agreement_of(event.flight.message) is False
        return "late-response" if is_refusal else reason.rule
    if reason is why.RESEND_VOTE_REQUESTS:
        return "request-votes"
    if isinstance(event, ActionPerformed) and reason.rule in ("persist-first", "retry-apply"):
        return ""  # The user has only prepared a fault.
    return reason.rule if reason.rule in RULES else ""


@attrs.define
class _EventLines:
    moment: Moment
    record: Record
    before: Host
    after: Host
    lines: list[TraceLine] = attrs.field(factory=list)

    def all(self) -> list[TraceLine]:
        self._add_received()
        if replay := replay_decision(self.moment):
            self._add_calls(replay)
        self._add_save()
        sent = [*self._sent()]
        self._add_reasons({self._senders(message, unknown)[-1] for _, message, unknown, _ in sent})
        self._add_changes()
        self._add_sent(sent)
        return [line for line in self.lines if line.summary(self.moment.naming) or line.change]

    def _find(self, *rules: str) -> TraceLine | None:
        """Return the latest line of the first of these rules that has run."""
        return next(
            (line for rule in rules for line in self.lines[::-1] if line.rule == rule), None
        )

    def _insert(self, line: TraceLine, *, after: TraceLine | None = None) -> TraceLine:
        """Add a line after another one, or else before the disk write that the event begins."""
        save = self._find("persist-first")
        if after:
            self.lines.insert(self.lines.index(after) + 1, line)
        elif save and not (isinstance(self.record.event, Wrote) and save is self.lines[0]):
            self.lines.insert(self.lines.index(save), line)
        else:
            self.lines.append(line)
        return line

    def _traced(
        self, message: Message, peer: Address, unknown: Set[str], **flags: bool
    ) -> TracedMessage:
        fields = tuple(values.fields(message, unknown, self.moment.naming))
        return TracedMessage(
            values.rpc_name(message), (peer,), fields, _RECEIVED_BY.get(type(message), ""), **flags
        )

    def _add_received(self) -> None:
        event = self.record.event
        if isinstance(event, Delivered) and (rule := _RECEIVED_BY.get(type(event.flight.message))):
            flight = event.flight
            received = self._traced(flight.message, flight.source, flight.unknown, is_received=True)
            self.lines.append(TraceLine(rule, messages=[received]))

    # The replay

    def _add_calls(self, replay: DecisionReplay) -> None:
        phrases = phrases_for(replay, self.moment)
        has_new_timer = self.after.timer_cause == self.moment.count - 1
        calls = CallLines(phrases, None if "timer" in self.after.unknown else has_new_timer)
        for call in replay.calls:
            own = [self._merge(line) for line in calls.of(call)]
            if change := self._changes.get(call.name):
                self._show_change(change, call, own, replay)

    @cached_property
    def _changes(self) -> dict[str, str]:
        """The server's changed rules, by the names of the functions that they replace."""
        changes = self.moment.network.variants_of(self.before.id)
        return {name: change for change in changes for name in variant_named(change).changed_rules}

    def _merge(self, line: TraceLine) -> TraceLine:
        """Add a line. If it continues or repeats the previous line, join the two."""
        last = self.lines[-1] if self.lines else None
        if last is None or last.rule != line.rule:
            self.lines.append(line)
            return line
        last.sets |= line.sets
        if line.check:
            last.check, last.mark = line.check, line.mark
        elif line.sets:
            last.mark = Mark.DONE
        return last

    def _show_change(
        self, change: str, call: RuleCall, own: list[TraceLine], replay: DecisionReplay
    ) -> None:
        """Name a changed rule on its line. If it has no line, it gets one only if it has made a difference."""
        step = next(steps_of(attrs.evolve(replay, calls=(call,)), self.moment), None)
        rule = rule_of(change)
        line = next((line for line in own if rule and line.rule == rule.id), None)
        line = line or next(iter(own), None)
        if line is None and step and (step.correct or (call.values and step.phrase.holds)):
            line = self._merge(TraceLine(rule.id if rule else ""))
            if step.phrase.holds is None:
                line.deed = step.phrase.with_effect
            else:
                line.check, line.mark = step.phrase.with_effect, Mark.of(step.phrase.holds)
        if line is None:
            return
        line.change = _change_words(change)
        if step and call.values:
            line.check = ", ".join(f"{name} = {value}" for name, value in call.values.items())
            line.mark = Mark.of(bool(step.phrase.holds))
        if step and step.correct:
            line.in_raft = "Raft wouldn't." if step.correct == SKIPPED else f"Raft: {step.correct}"

    # The record

    def _add_save(self) -> None:
        """Say what a server has begun to write, or has written."""
        old, new, event = self.before.disk, self.after.disk, self.record.event
        line = self._find("persist-first")
        if "durable" in self.after.unknown | self.before.unknown or self.after.status is CRASHED:
            return
        if isinstance(event, Wrote) and (saved := self._differences(old.durable, new.durable)):
            self.lines.insert(0, TraceLine("persist-first", deed=f"has saved {saved}"))
        goals = [disk.writes[-1].persistent if disk.writes else disk.durable for disk in (old, new)]
        if line and not (line.deed or line.check) and (saved := self._differences(*goals)):
            line.waits = bool(new.writes)
            line.deed = f"{'is saving' if new.writes else 'has saved'} {saved}"

    def _differences(self, old: Persistent, new: Persistent) -> str:
        was, now = (values.stored_variables(state, self.moment.naming) for state in (old, new))
        return listed(_SAVED_AS.get(key[0], key[0]) for key in now if was[key] != now[key])

    def _add_reasons(self, sending: Set[str]) -> None:
        """Add a line for each recorded reason that has none. The ``sending`` rules get theirs at the end."""
        is_first = True
        for because in self.record.because:
            rule = rule_of_reason(because, self.record)
            is_told = because.reason is why.ALREADY_DURABLE or self._find(rule)
            is_sent = rule in sending and CHAPTER_OF[rule].box is not FigureBox.BEYOND
            is_sent |= rule == "heartbeat" and "send-entries" in sending
            if rule and not is_told and not is_sent:
                line = TraceLine(rule, deed=_words(because, self.moment))
                if is_first and not self._find("take-command"):
                    self.lines.insert(int(bool(self._find(*_RECEIVED_BY.values()))), line)
                else:
                    self._insert(line)
            is_first = False
        for rule, deed in _SEEN_ONLY.items():
            if _is_seen(rule, self.record):
                self._insert(TraceLine(rule, deed=deed))

    def _add_changes(self) -> None:
        """Give each variable whose new value no line has yet to the line that has set it."""
        old, new = (
            values.variables(host, self.moment.naming) for host in (self.before, self.after)
        )
        unknown = {key for key in new if values.is_unknown(key, self.before)}
        for line in self.lines:
            line.sets = {
                key: value
                for key, value in line.sets.items()
                if not values.is_unknown(key, self.after)
            }
            old |= line.sets
        for key, value in new.items():
            if old.get(key) != value and key not in unknown:
                self._setter(key).sets[key] = value
        if (applying := self._find("apply")) and values.APPLIED in applying.sets:
            first, last = self.before.server.last_applied + 1, self.after.server.last_applied
            applying.check = (
                f"commitIndex {self.after.server.commit_index} > lastApplied {first - 1}"
            )
            applying.deed = f"applies {index_span(first, last)}"

    def _setter(self, key: Variable) -> TraceLine:
        name, server = key
        record = self.record
        if self.after.status is CRASHED or record.has(faults.RESTART, faults.START_EMPTY):
            lost = TraceLine("restart", deed="keeps only what's on its disk")
            if change := self._changes.get("recovered"):
                lost = TraceLine("restart", change=_change_words(change))
            return self._find("restart", "stable-storage") or self._insert(lost)
        if key == (values.MATCH, self.after.id) and self.after.server.as_leader.match_index[server]:
            return self._own_copy()
        if name == values.NEXT and not self._find("next-index") and _is_seen("pipeline", record):
            sent = TraceLine("pipeline", deed="expects its request to arrive")
            return self._find("pipeline") or self._insert(sent)
        if (
            name == "lastApplied"
            and self.after.server.last_applied < self.before.server.last_applied
        ):
            return self._find("commit", "follower-commits") or self._insert(
                TraceLine("last-applied")
            )
        *usual, last = _SET_BY[name]
        if found := self._find(*usual, last):
            return found
        untold = [because for because in record.because if not because.reason.rule]
        deed = _words(untold[0], self.moment) if untold and not last else ""
        commits = [line for line in self.lines if values.COMMIT in line.sets and last == "apply"]
        return self._insert(TraceLine(last, deed=deed), after=commits[-1] if commits else None)

    def _own_copy(self) -> TraceLine:
        """Add the line in which a leader counts its own log. A write that's under way will count it again."""
        saves = [line for line in self.lines if line.rule == "persist-first" and not line.waits]
        waits = self.record.has(why.WIN_ELECTION) and bool(self.after.disk.writes)
        line = TraceLine("own-copy", deed="counts its own log", waits=waits)
        if isinstance(self.record.event, Wrote) and not self.record.has(why.WIN_ELECTION):
            return self._insert(line, after=saves[0] if saves else None)
        is_saved = saves and not self.after.disk.writes
        return self._insert(line, after=saves[-1] if is_saved else self._find("match-index"))

    def _sent(self) -> Iterator[_Sent]:
        number = self.moment.count - 1
        for flight in self.record.flights:
            if flight.source == self.after.id and flight.cause == number:
                yield flight.target, flight.message, flight.unknown, False
        earlier = {id(item) for write in self.before.disk.writes for item in write.messages}
        for write in self.after.disk.writes:
            for item in write.messages:
                if id(item) not in earlier:
                    yield *item, NOTHING, True

    def _senders(self, message: Message, unknown: Set[str]) -> tuple[str, ...]:
        if not isinstance(message, messages.AppendEntriesRequest):
            return _SENT_BY[type(message)]
        if "entries" in unknown:
            return ("append-request",)
        if self._has_won:
            return ("heartbeat",)
        is_heartbeat = not message.entries and not self.record.has(why.BACK_OFF)
        return ("confirm-leader", "heartbeat") if is_heartbeat else ("send-entries",)

    @property
    def _has_won(self) -> bool:
        """Whether the event is a win, or ends the disk write that a win has begun."""
        record = self.record
        is_later = isinstance(record.event, Wrote) and record.cause >= 0
        return record.has(why.WIN_ELECTION) or (
            is_later and self.moment.branch[record.cause].has(why.WIN_ELECTION)
        )

    def _add_sent(self, sent: list[_Sent]) -> None:
        """Give each message to its line. A line that only sends comes last, because saving comes first."""
        sending: dict[str, TraceLine] = {}
        groups: dict[tuple[TraceLine, TracedMessage], list[Address]] = {}
        for target, message, unknown, waits in sent:
            *usual, last = self._senders(message, unknown)
            line = sending.get(last) or self._find(*usual, last)
            if line is None:
                line = sending[last] = TraceLine(last, waits=waits)
            line.waits &= waits
            traced = self._traced(message, 0, unknown, waits=waits)
            groups.setdefault((line, traced), []).append(target)
        for (line, traced), targets in groups.items():
            line.messages.append(attrs.evolve(traced, peers=tuple(dict.fromkeys(targets))))
        if "send-entries" in sending:
            sending["send-entries"].check = self._why_entries(sent)
        if self._has_won and not sent and self.moment.network.is_whiteboard:
            idle = "on the whiteboard, only your moves send messages"
            sending["heartbeat"] = TraceLine(
                "heartbeat", idle, Mark.IDLE, waits=bool(self.after.disk.writes)
            )
        elif "heartbeat" in sending and self._has_won:
            sending["heartbeat"].check = "has just won"
            if self.after.server.log.last_term == self.after.server.current_term:
                sending["heartbeat"].deed = "sends its no-op instead of an empty request"
        elif "heartbeat" in sending and isinstance(self.record.event, TimedOut):
            sending["heartbeat"].check = "the heartbeat interval has passed"
            if waiting := self._unanswered(sent):
                deed = f"doesn't resend its entries to {self.moment.naming.names(waiting)} yet"
                self.lines.append(TraceLine("one-request", deed=deed))
        self.lines += sending.values()

    def _unanswered(self, sent: Iterable[_Sent]) -> list[Address]:
        """Return the followers that get only a heartbeat, although a request with entries is in flight."""
        role = self.after.server.role
        flow = role.flow if isinstance(role, Leader) else {}
        empty = {target for target, message, _, _ in sent if not messages.carries_data(message)}
        return [other for other, window in flow.items() if other in empty and window.in_flight]

    def _why_entries(self, sent: Iterable[_Sent]) -> str:
        """Return the comparison with nextIndex, if all requests with entries start at the same index."""
        entries = (messages.entries_of(message) for _, message, _, _ in sent)
        firsts = {some[0].index for some in entries if some}
        if len(firsts) != 1 or self.moment.history.is_recording:
            return ""
        return f"last log index {self.after.server.log.last_index} ≥ nextIndex {min(firsts)}"
