"""Judges a page of Why? by the raw records of its run, without the index and the code that follows messages."""

import re

from raftviz.core.explain.causes.fates import Fate
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import HeldFlight
from raftviz.core.sim.quorum_counts import Counted
from raftviz.raft import messages as raft
from raftviz.raft import reasons as why
from raftviz.raft.server import Candidate, Leader, PreCandidate

NAMED_FAULTS = tuple(
    rf"{fault} (?:at |\()(\d[\d,]*)"
    for fault in (
        r"[Yy]our “(Cut|Drop|Hold|Delay)” actions?(?: on S\d . S\d)?",
        r"(?:S\d's|[Yy]our) (crash|pause)(?:e?s of S\d)?",
        r"[Yy]ou (crash)ed S\d",
        r"(partition)s? you created",
    )
)
"""The wordings of a fault. The groups are its kind and its time."""

WOULD_GRANT = re.compile(r"Raft would have granted the (?:duplicate )?request that (.*) refused")
TALLY = re.compile(r"(\d+) of the (\d+) (?:required copies|copies it needs|(?:pre-)?votes it need)")
ABOUT_VOTES = re.compile(r"hasn't S\d won|didn't S\d win|no leader")


class RecordOracle:
    """``faults_of`` returns what is false or too long on a page about the ``moment``."""

    def __init__(self, moment):
        self.moment = moment
        self.records = list(moment.branch.records(0, moment.count))
        self.has_bugs = any(self.network(at).breaks_rules for at in self.actions())
        self.sent = {}
        for number, record in enumerate(self.records):
            self.sent.setdefault(number, [])
            for flight in record.flights:
                self.sent.setdefault(flight.cause, []).append(flight)

    def actions(self):
        return [
            at
            for at, record in enumerate(self.records)
            if isinstance(record.event, ActionPerformed)
        ]

    def act(self, number):
        event = self.records[number].event
        return event.act if isinstance(event, ActionPerformed) and not event.note else None

    def network(self, number):
        """Return the network directly after an event."""
        return self.moment.history.network_at(self.moment.branch, number + 1)

    def faults_of(self, answer, subject_event=-1):
        """The action of ``subject_event`` may be named although it has stopped nothing."""
        lines = answer.roll_call.lines if answer.roll_call else ()
        named = {
            event for part in (*answer.sentences, *answer.steps, *lines) for event in part.events
        }
        if any(not 0 <= event < len(self.records) for event in (*named, *answer.blamed)):
            return ["it cites an event that has not happened"]
        faults = [*self.length_faults(answer), *self.text_faults(answer, subject_event)]
        if answer.roll_call:
            faults += self.roll_call_faults(answer.roll_call)
            faults += self.refusal_faults(answer)
        concerned = {line.server for line in lines if line.decides} or {*self.moment.servers}
        concerned |= answer.question.servers
        for action in filter(self.is_fault, {*answer.blamed} - {subject_event}):
            # A server's own crash also explains what it has forgotten.
            is_own_stop = self.records[action].part in answer.question.servers
            is_own_stop = is_own_stop or self.has_ended_count(action, answer.roll_call)
            if not (is_own_stop or self.has_stopped(action, named, concerned)):
                faults.append(f"event {action} has stopped no message of the page")
        return faults

    def length_faults(self, answer):
        text = " ".join(str(sentence.text) for sentence in answer.sentences)
        unquoted = re.sub("“.*?”", "", text)
        if not 1 <= len(re.findall(r"[.?!](?: |$)", unquoted)) <= 3:
            yield "it needs one to three sentences"
        if len(text.split()) > 45:
            yield f"it has {len(text.split())} words"

    def text_faults(self, answer, subject_event):
        """The sentences name only faults that are listed as blamed, and only the numbers of the tally."""
        text = " ".join(str(sentence.text) for sentence in answer.sentences)
        listed = [at for at in {*answer.blamed, subject_event} if at >= 0 and self.act(at)]
        times = [(self.act(at).word, self.records[at].time_us / 1000) for at in listed]
        for word, number in (it for fault in NAMED_FAULTS for it in re.findall(fault, text)):
            named_ms = int(number.replace(",", ""))
            if not any(
                word.lower() == done and abs(named_ms - at_ms) <= 1 for done, at_ms in times
            ):
                yield f"the {word} at {number} ms is not among the blamed actions"
        count = answer.roll_call and answer.roll_call.count
        for has, needs in TALLY.findall(text) if count else ():
            if (int(has), int(needs)) not in [(len(it.agreed), it.needed) for it in count.groups]:
                yield f"the tally is not {has} of {needs}"

    def roll_call_faults(self, roll_call):
        faults = list(self.tally_faults(roll_call)) if roll_call.count else []
        if roll_call.count and not roll_call.count.is_reached:
            faults += (*self.hidden_agreements(roll_call), *self.idle_faults(roll_call))
        for line in roll_call.lines:
            if not self.has_fate(line, roll_call):
                faults.append(f"the records do not show {line.fate.name} for S{line.server}")
            faults += self.message_faults(line, roll_call.count)
            faults += (
                f"event {action} has stopped no message of S{line.server}"
                for action in line.blamed
                if not self.has_stopped(action, line.events, {line.server})
            )
        return faults

    def message_faults(self, line, count):
        """A copy that is lost or on its way has the entry, and a barrier ahead of it is named."""
        sent = [flight for event in line.events for flight in self.sent[event]]
        is_copy = count and count.what is Counted.COPIES
        if is_copy and line.fate in (Fate.LOST, Fate.CRASHED, Fate.ON_ITS_WAY):
            messages = [flight.message for flight in sent if flight.target == line.server]
            indexes = [entry.index for it in messages for entry in raft.entries_of(it)]
            indexes += (getattr(it, "last_included_index", 0) for it in messages)
            is_refused = any(_refuses(self.records[at], line.server) for at in line.events)
            if max(indexes, default=0) < count.number and not is_refused:
                yield f"entry {count.number} was never sent to S{line.server}"
        is_present = line.fate is Fate.ON_ITS_WAY and "is still on its way" in str(line.text)
        flying = [
            it for it in self.moment.state.flights.values() if it.id in {at.id for at in sent}
        ]
        own = [it for it in flying if line.server in (it.source, it.target)]
        if is_present and own and all(it.lost_why == "cut" for it in own):
            yield f"the message of S{line.server} cannot arrive"

    # Deciding causes

    def received(self, roll_call, line, kind):
        """Return the records in which a line's server handled a request of the counting server in that term."""
        cited = [at for it in roll_call.lines for at in it.events]
        sent = (it for at in line.events for it in self.sent[at] if it.target == line.server)
        asked = next((it for it in sent if isinstance(it.message, kind)), None)
        return [
            record
            for record in self.records[: max(cited, default=-1) + 1]
            if asked and isinstance(record.event, Delivered) and not record.event.waits
            if (flight := record.event.flight).target == line.server
            if flight.source == asked.source and isinstance(flight.message, kind)
            if flight.message.term == asked.message.term
        ]

    def hidden_agreements(self, roll_call):
        """A server that has voted or stores the entry is missing because of its response, not the request."""
        count = roll_call.count
        last = max((at for line in roll_call.lines for at in line.events), default=0)
        for line in roll_call.lines:
            if line.fate is Fate.COUNTED or re.search("(its|'s) response", str(line.text)):
                continue
            if count.what is Counted.VOTES:
                asked = self.received(roll_call, line, raft.RequestVoteRequest)
                if any(record.has(why.GRANT_VOTE) for record in asked):
                    yield f"the line hides that S{line.server} voted"
            elif count.what is Counted.COPIES and line.fate is not Fate.ARRIVED:
                asked = self.received(roll_call, line, raft.AppendEntriesRequest)
                accepted = (record for record in asked if not _refuses(record, line.server))
                copies = [it for record in accepted for it in record.event.flight.message.entries]
                history, branch = self.moment.history, self.moment.branch
                hosts = (
                    history.host_at(branch, line.server, at) for at in (last + 1, self.moment.count)
                )
                stored = {(count.number, host.server.log.term_at(count.number)) for host in hosts}
                if stored <= {(entry.index, entry.term) for entry in copies}:
                    yield f"the line hides that S{line.server} stores entry {count.number}"

    def idle_faults(self, roll_call):
        """A fault doesn't decide if the majority is out of reach without it."""

        def is_too_few(without):
            groups = roll_call.count.groups
            return any(len({*it.voters} - without) < (it.needed or 0) for it in groups)

        deciding = [line for line in roll_call.lines if line.decides]
        refusers = {line.server for line in roll_call.lines if line.fate is Fate.REFUSED}
        if is_too_few({line.server for line in deciding if line.blamed}):
            refusers = set()  # In joint consensus, each can deny one of the two majorities.
        for line in (line for line in deciding if line.blamed):
            is_crash = line.fate is Fate.CRASHED
            others = {
                it.server
                for it in deciding
                if it.blamed != line.blamed and not (is_crash and it.fate is Fate.CRASHED)
            }
            if is_too_few(others) or is_too_few(refusers - {line.server}):
                yield f"the fault on the line of S{line.server} decided nothing"

    def refusal_faults(self, answer):
        """A page about missing votes says that Raft would have granted exactly the wrongly refused ones."""
        text = " ".join(str(sentence.text) for sentence in answer.sentences)
        named = {int(it) for names in WOULD_GRANT.findall(text) for it in re.findall(r"\d+", names)}
        wrong = {
            line.server
            for line in answer.roll_call.lines
            if line.decides
            if any(
                map(
                    _is_wrong_refusal,
                    self.received(answer.roll_call, line, raft.RequestVoteRequest),
                )
            )
        }
        is_about_votes = ABOUT_VOTES.search(str(answer.question))
        if named - wrong or (is_about_votes and wrong - named):
            yield f"Raft would have voted on {sorted(wrong)}, but the page names {sorted(named)}"

    # Tallies

    def tally_faults(self, roll_call):
        count = roll_call.count
        counted = {line.server for line in roll_call.lines if line.fate is Fate.COUNTED}
        if counted != {*count.agreed} & {line.server for line in roll_call.lines}:
            yield f"the lines count {counted}, but the tally {count.agreed}"
        if not count.is_changed and any(
            group.needed not in (None, len(group.voters) // 2 + 1) for group in count.groups
        ):
            yield "the tally needs no majority"
        # The tally must have existed when all events of the lines had happened. A loss changes no tally.
        events = (event for line in roll_call.lines for event in line.events)
        last = max((at for at in events if not isinstance(self.records[at].event, Lost)), default=0)
        hosts = self.moment.history.hosts_at(self.moment.branch, last + 1).values()
        tallies = [self.tally(host, count) for host in hosts]
        for record in self.records[last:]:
            tallies += (self.tally(host, count) for host in (record.before, record.after))
            tallies.append(last_tally := self.tally(record.before, count, record))
            if self.has_bugs and last_tally and count.what is Counted.VOTES:
                tallies.append(last_tally.union(getattr(record.before.server.role, "refused", ())))
        voters = {*count.voters}
        if {*count.agreed} not in [tally & voters for tally in tallies if tally is not None]:
            yield f"no server has counted {count.agreed} for {count.what.value}"

    def tally(self, host, count, record=None):
        """Return who has agreed, by the state of a host. The event of the ``record`` adds one more server."""
        role = host.server.role if isinstance(host, Host) else None
        match role, count.what:
            case (Candidate(), Counted.VOTES) | (PreCandidate(), Counted.PRE_VOTES):
                agreed = {*role.granted}
            case Leader(), Counted.VOTES:
                return {host.id} if len(count.voters) == 1 or count.is_changed else None
            case Leader(), Counted.COPIES:
                agreed = {at for at, match in role.match_index.items() if match >= count.number}
            case Leader(), Counted.READ:
                confirmed = role.tasks.confirmed
                agreed = {host.id, *(at for at in confirmed if confirmed[at] >= count.number)}
            case Leader(), Counted.CONTACTS:
                agreed = {host.id, *role.tasks.heard}
            case _:
                return None
        if record and isinstance(record.event, Delivered):
            flight = record.event.flight
            if raft.agreement_of(flight.message) or self.has_bugs or count.what is Counted.READ:
                agreed.add(flight.source)
        return agreed

    # Fates

    def has_fate(self, line, roll_call):
        records = [self.records[event] for event in line.events]
        ended = [
            record.event
            for record in records
            if isinstance(record.event, Delivered | Lost)
            and line.server in (record.event.flight.source, record.event.flight.target)
        ]
        arrived = [event.flight for event in ended if type(event) is Delivered and not event.waits]
        losses = {event.why for event in ended if type(event) is Lost}
        if line.fate is Fate.COUNTED:
            if roll_call.count and not line.events:  # The tally has checked the asker's own line.
                return True
            return any(flight.source == line.server for flight in arrived)
        return {
            Fate.ARRIVED: lambda: bool(arrived) or not line.events,
            Fate.LOST: lambda: bool(losses - {"crashed"}),
            Fate.CRASHED: lambda: "crashed" in losses or any(map(_is_crash, records)),
            Fate.REFUSED: lambda: any(_refuses(record, line.server) for record in records),
            Fate.IGNORED: lambda: any(map(_ignores, records)),
            Fate.ON_ITS_WAY: lambda: self.is_pending(line),
            Fate.BEING_SAVED: lambda: self.has_saved(line),
            Fate.NEVER_SENT: lambda: (
                not losses or any(map(_is_pause, records)) or "wasn't sent" in str(line.text)
            ),
            Fate.UNKNOWN: lambda: self.moment.history.is_recording,
        }[line.fate]()

    def is_pending(self, line):
        last = max(line.events, default=-1)
        over = {record.ended for record in self.records[: last + 1] if not _waits(record)}
        flights = (flight for event in line.events for flight in self.sent[event])
        return any(line.server in (it.source, it.target) and it.id not in over for it in flights)

    def has_saved(self, line):
        hosts = (record.after for record in self.records[max(line.events, default=0) :])
        return any(
            host.id == line.server or any(to == line.server for to, _ in write.messages)
            for host in hosts
            if isinstance(host, Host)
            for write in host.disk.writes
        )

    # Blames

    def is_fault(self, action):
        kinds = acts.Crash, acts.Pause, acts.Cut, acts.Partition, acts.Drop, acts.Hold, acts.Delay
        return isinstance(self.act(action), kinds)

    def has_ended_count(self, action, roll_call):
        """Return whether a leader crashed with an uncommitted entry, while it was connected to a majority."""
        record, count = self.records[action], roll_call and roll_call.count
        if not (count and count.what is Counted.COPIES and _is_crash(record)):
            return False
        server, is_cut = record.before.server, self.network(action).is_cut
        cut = {at for at in count.voters if is_cut(server.id, at) or is_cut(at, server.id)}
        is_connected = all(2 * len({*it.voters} - cut) > len(it.voters) for it in count.groups)
        return type(server.role) is Leader and server.commit_index < count.number and is_connected

    def has_stopped(self, action, events, concerned):
        """Return whether an action stopped a message of these events, or kept one to a server from being sent."""
        if self.act(action) is None:
            return False
        record = self.records[action]
        sent = {flight.id: flight for event in events for flight in self.sent[event]}
        if isinstance(self.act(action), acts.Hold | acts.Delay):
            return any(flight.id in sent for flight in record.flights)
        flying = (it for it in self.moment.state.flights.values() if it.id in sent)
        links = [(it.source, it.target) for it in flying if it.lost_why == "cut"]
        ahead = (self.blockers(link, len(self.records)) for link in links)
        if any(action in it for it in (*ahead, *(self.stoppers(at) for at in events))):
            return True
        if reach := self.act(action).reach:
            # A later drop records the same message again, and then it is no longer held.
            is_held = any(isinstance(it, HeldFlight) for at in events for it in self.sent[at])
            return is_held or any(map(reach.holds_write, concerned))
        if not isinstance(record.after, Host) or record.after.can_write:
            return False
        return self.has_silenced(record, action, events, concerned)

    def has_silenced(self, record, action, events, concerned):
        """Return whether a server had something to send or to read when it stopped, or its disk became full."""
        host, network = record.before, self.network(action)
        peers = {flight.source for flight in host.backlog}
        peers |= {target for write in host.disk.writes for target, _ in write.messages}
        if peers and (host.id in concerned or peers & concerned):
            return True
        for event in events:
            told, between = (
                self.records[event],
                self.records[min(event, action) + 1 : max(event, action)],
            )
            if told.part != host.id or not isinstance(told.event, Delivered):
                continue
            is_asked = isinstance(
                told.event.flight.message, raft.ClientRequest | raft.ReadIndexRequest
            )
            statuses = {it.after.status for it in between if it.part == host.id}
            if event > action and _waits(told) and statuses <= {Status.PAUSED}:
                return True
            if event < action and is_asked and Status.CRASHED not in statuses:
                return True
        is_due = network.is_whiteboard or host.timer_us <= self.moment.time_us
        links = [(host.id, server) for server in concerned - {host.id}]
        is_open = any(not (network.is_cut(*it) and self.is_ever_cut(it, action)) for it in links)
        return record.after.disk.full or (type(host.server.role) is Leader and is_due and is_open)

    def is_ever_cut(self, link, since):
        return all(self.network(at).is_cut(*link) for at in self.actions() if at >= since)

    def stoppers(self, number):
        """Return the actions that may be blamed for the loss in an event."""
        event = self.records[number].event
        if not isinstance(event, Lost):
            return set()
        flight, earlier = (
            event.flight,
            [at for at in self.actions() if at < number and self.act(at)],
        )
        if event.why == "crashed":
            crashes = [at for at in earlier if _is_crash(self.records[at])]
            return {*[at for at in crashes if self.records[at].part == flight.target][-1:]}
        if event.why == "dropped":
            if (
                isinstance(self.act(number - 1), acts.Drop)
                and self.records[number - 1].flights[0].id == flight.id
            ):
                return {number - 1}
            return {*[at for at in earlier if at <= flight.cause and self.act(at).reach][-1:]}
        if event.why != "cut":
            return set()
        return self.blockers((flight.source, flight.target), number)

    def blockers(self, link, number):
        """Return the actions that may be blamed for a link that is blocked before an event."""
        cut = partition = None
        for at in (at for at in self.actions() if at < number and self.act(at)):
            old, new = self.network(at - 1), self.network(at)
            cut = (at if cut is None else cut) if link in new.cuts else None
            if old.groups != new.groups:
                partition = at if new.groups and new.is_parted(*link) else None
        # A fault on a link that was already blocked has changed nothing.
        return {*sorted({cut, partition} - {None})[:1]}


def _is_crash(record):
    is_down = isinstance(record.after, Host) and record.after.status is Status.CRASHED
    return is_down and record.before.status is not Status.CRASHED


def _waits(record):
    return isinstance(record.event, Delivered) and record.event.waits


def _ignores(record):
    pattern = "ignor|stale|stay|late|no_longer|response_of_removed"
    return any(re.search(pattern, told.reason.id) for told in record.because)


def _refuses(record, server):
    if record.part != server or not isinstance(record.event, Delivered):
        return False
    asker = record.event.flight.source
    saved = [addressed for write in record.after.disk.writes for addressed in write.messages]
    addressed = [*((flight.target, flight.message) for flight in record.flights), *saved]
    asked_term = raft.term_of(record.event.flight.message)
    return any(
        raft.agreement_of(message) is False
        or isinstance(message, raft.NotLeader)
        or (isinstance(message, raft.InstallSnapshotResponse) and message.term > asked_term)
        for target, message in addressed
        if target == asker
    )


def _is_wrong_refusal(record):
    """Return whether a server refused a vote request that Figure 2 grants."""
    voter, request = record.before.server, record.event.flight.message
    is_free = request.term > voter.current_term or (
        request.term == voter.current_term and voter.voted_for in (0, request.candidate_id)
    )
    theirs = request.last_log_term, request.last_log_index
    is_up_to_date = theirs >= (voter.log.last_term, voter.log.last_index)
    refusals = why.REFUSE_VOTE_ALREADY_VOTED, why.REFUSE_VOTE_LOG_BEHIND, why.REFUSE_VOTE_GOOD_LOG
    return is_free and is_up_to_date and record.has(*refusals)


def _is_pause(record):
    return isinstance(record.event, ActionPerformed) and isinstance(record.event.act, acts.Pause)
