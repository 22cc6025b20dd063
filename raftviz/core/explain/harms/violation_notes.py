"""What a server has done to violate a property, as a sentence and in the few words that fit beside it."""

from raftviz.core.explain.findings.receipts import receipt_in
from raftviz.core.explain.harms.harm_text import contradiction, entry_words
from raftviz.core.properties import properties
from raftviz.core.properties.check_context import log_holds
from raftviz.core.properties.properties import Violation
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.raft.sentences import NOTHING_SAID, Phrase, Text, say
from raftviz.raft.server import Server

NOTES = {
    properties.ELECTION_SAFETY: "second leader",
    properties.LEADER_APPEND_ONLY: "deleted {entry} while leading",
    properties.LOG_MATCHING: "logs differed up to {entry}",
    properties.LEADER_COMPLETENESS: "a leader was missing {entry}",
    properties.STATE_MACHINE_SAFETY: "applied a different entry",
    properties.COMMIT_QUORUM: "committed {entry} too early",
    properties.DURABLE_COMMITS: "lost {entry}",
    properties.ORDERING: "log and state disagreed at {entry}",
    properties.CORRECT_MATCH_INDEX: "copies of {entry} were miscounted",
    properties.CORRECT_SNAPSHOTS: "stored a bad snapshot",
    properties.MONOTONIC_TERM: "went back to an older term",
    properties.MONOTONIC_COMMIT_INDEX: "undid a commit",
    properties.VOTE_ONCE: "didn't keep its vote",
    properties.COMMITTED_ENTRIES_KEPT: "lost {entry}",
    properties.WRITE_BEFORE_SENDING: "sent before writing to disk",
    properties.APPLIED_IN_ORDER: "applied the wrong entries",
    properties.CORRECT_RESPONSES: "confirmed a request too early",
    properties.EXACTLY_ONCE_EXECUTION: "executed a command twice",
    properties.LINEARIZABILITY: "sent a wrong result",
    properties.NO_PANIC: "stopped with an error",
    properties.TIMELY_REPLICATION: "left a follower behind",
    properties.BOUNDED_MESSAGES: "sent a request twice",
    properties.ONE_CHANGE_AT_A_TIME: "changed membership too early",
    properties.OVERLAPPING_MAJORITIES: "allowed two majorities",
    properties.PRE_VOTE_BEFORE_ELECTION: "had too few pre-votes",
    properties.LEADER_KEEPS_A_MAJORITY: "led without a majority",
    properties.SUCCESSOR_HAS_ALL_ENTRIES: "transferred leadership too early",
    properties.CURRENT_READS: "answered a read too early",
    properties.LIVENESS: "isn't making progress",
}

_SENTENCES = {
    properties.COMMIT_QUORUM: "{server} <committed> {entry} too early.",
    properties.CORRECT_MATCH_INDEX: "The <leader> is wrong about which servers have {entry}.",
    properties.CORRECT_RESPONSES: "{server} confirmed a request that wasn't safely stored.",
    properties.CURRENT_READS: "{server} answered a read before it knew about all the <committed> entries.",
    properties.WRITE_BEFORE_SENDING: "{server} sent a message without saving its changes first.",
    properties.OVERLAPPING_MAJORITIES: "{server} changed the membership in a way that lets two separate "
    "groups each form a <majority>.",
}
"""For the other rules, the first sentence of the violation's account is plain enough."""

_ABOUT_COPIES = properties.COMMIT_QUORUM, properties.CORRECT_MATCH_INDEX

_MOST_EVENTS = 100
"""A false confirmation is searched among this number of the leader's last events."""


def violation_note(moment: Moment, violation: Violation) -> tuple[list[int], str, Phrase]:
    """Return the servers that have violated a property, and what they have done, as a note and as a sentence."""
    record, raft_property, index = (
        moment.branch[violation.event],
        violation.property,
        violation.index,
    )
    words = NOTES[raft_property].format(entry=f"#{index}" if index else "an entry")
    if raft_property is properties.LIVENESS:
        return sorted(violation.servers), words, NOTHING_SAID
    if record.part < 0 and isinstance(record.event, Delivered):
        receipt = receipt_in(moment.branch, violation.event)
        sentence = contradiction(receipt, None, moment.naming) if receipt else NOTHING_SAID
        return [record.event.flight.source], NOTES[properties.LINEARIZABILITY], sentence
    servers = [record.part] if record.part in violation.servers else sorted(violation.servers)
    template = _SENTENCES.get(raft_property, "")
    if raft_property is properties.MONOTONIC_TERM and not moment.secrecy.shows_terms:
        words, template = "forgot an election", "{server} forgot about an <election>."
    if (
        raft_property is properties.APPLIED_IN_ORDER
        and isinstance(record.after, Host)
        and record.after.server.last_applied < index
    ):
        words = f"undid #{index} after applying it"
    if raft_property is properties.CORRECT_RESPONSES and index:
        template = "{server} applied {entry} in place of a confirmed command."
    entry: Text = f"entry {index}"
    if isinstance(record.after, Host):
        actor = record.after.server
        entry = next(map(entry_words, actor.log.slice_with_compacted(index, index)), entry)
        if raft_property in _ABOUT_COPIES and (
            follower := _false_confirmer(moment, violation, actor)
        ):
            servers, words = [follower], f"acknowledged #{index} without saving"
            template = "{server} acknowledged {entry} but doesn't have it on disk."
            host, term = moment.state.hosts[follower], actor.log.term_at(index) or 0
            log = host.server.log
            if index <= log.snapshot_index and not log_holds(log, index, term):
                words = f"acknowledged #{index}, but its snapshot differs"
                template = "{server} acknowledged {entry}, but its snapshot has a different entry at that index."
            elif log_holds(host.disk.durable.log, index, term):
                words = f"acknowledged #{index} before saving"
                template = "{server} acknowledged {entry} before writing it to disk."
    return servers, words, say(template, server=moment.naming.mentions(servers), entry=entry)


def _false_confirmer(moment: Moment, violation: Violation, leader: Server) -> int:
    """Return a follower that has confirmed an entry which its disk lacks, or 0. Its leader is not to blame."""
    branch, index, count = moment.branch, violation.index, violation.event + 1
    hosts, term = moment.history.hosts_at(branch, count), leader.log.term_at(index) or 0
    for _ in range(_MOST_EVENTS):
        if (number := branch.last_change(leader.id, count)) is None:
            break
        count, event = number, branch[number].event
        if isinstance(event, Delivered) and isinstance(
            response := event.flight.message, AppendEntriesResponse
        ):
            follower = hosts[event.flight.source]
            has_confirmed = (
                response.success
                and response.term == leader.current_term
                and response.match_index >= index
            )
            is_saved = "durable" in follower.unknown or log_holds(
                follower.disk.durable.log, index, term
            )
            if has_confirmed and not is_saved:
                return follower.id
    return 0
