"""The rules for log compaction (§7) and for clients (§8)."""

from raftviz.core.reference.rulebook.rule import Chapter, FigureBox, Rule, changes
from raftviz.core.sim.clients import client
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft import rules
from raftviz.raft.apply import compact
from raftviz.raft.client_commands import accept_command
from raftviz.raft.replication_requests import chunk_of, next_transfer
from raftviz.raft.server import Snapshot
from raftviz.raft.snapshots import (
    handle_install_snapshot,
    handle_install_snapshot_response,
    install_snapshot,
    received_parts,
)
from raftviz.raft.state_machine import Replica


def _repeats(record: Record) -> bool:
    """Return whether a server applies an entry with a command that it has already executed."""
    before, after = record.before, record.after
    if not isinstance(before, Host) or not isinstance(after, Host) or not after.is_up:
        return False
    was, now = before.server, after.server
    if was.last_applied >= now.last_applied:
        return False
    done = {key: serial for key, (serial, _) in was.replica.sessions.items()}
    for entry in now.log.slice_with_compacted(was.last_applied + 1, now.last_applied):
        command = entry.command
        if command is not None and command.client:
            if command.serial <= done.get(command.session_key, 0):
                return True
            done[command.session_key] = command.serial
    return False


COMPACTION = Chapter(
    FigureBox.BEYOND,
    "Snapshots and InstallSnapshot",
    (
        Rule(
            "compact",
            "Put only applied entries in a snapshot",
            "Each server may take a snapshot of its state machine and then delete the log entries it has "
            "applied. It must keep all the others.",
            (compact, rules.compaction_index),
            lesson="snapshots",
        ),
        Rule(
            "snapshot",
            "Remember where a snapshot ends",
            "A snapshot is a copy of the state machine. It replaces the log up to `lastIncludedIndex`, and keeps "
            "that entry's term (`lastIncludedTerm`) for the next AppendEntries check.",
            (Snapshot, rules.prev_log_term),
            seen_in=changes(lambda was, now: was.snapshot is not now.snapshot),
            section="§7",
            lesson="snapshots",
        ),
        Rule(
            "send-chunks",
            "Send a snapshot if the entries are gone",
            "If a follower needs entries the leader has already replaced with a snapshot, the leader sends "
            "the snapshot instead.",
            (chunk_of, handle_install_snapshot_response),
            implied="A large snapshot travels in parts. After each response, the leader sends the next part.",
            lesson="snapshots",
        ),
        Rule(
            "repeat-chunk",
            "Resend a lost part",
            "If one part of the snapshot is lost, the leader resends it.",
            (next_transfer, handle_install_snapshot_response),
            section="§5.5, §7",
            implied="It does this with the next round of heartbeats.",
        ),
        Rule(
            "store-chunk",
            "Collect the parts of a snapshot",
            "The follower stores the parts of the snapshot in order and waits for the last one.",
            (received_parts, handle_install_snapshot),
            section="Figure 13",
        ),
        Rule(
            "later-snapshot",
            "Ignore an older snapshot",
            "If a follower is already receiving a newer snapshot, it "
            "ignores parts of an older one.",
            (received_parts, handle_install_snapshot),
        ),
        Rule(
            "install",
            "Keep or discard the entries after a snapshot",
            "Once all of a newer snapshot has arrived, it replaces the follower's state "
            "machine and its log up to `lastIncludedIndex`. The follower only keeps later entries if its own "
            "entry at that index has the same term as in the snapshot.",
            (install_snapshot, rules.retains_suffix, rules.installed_state),
            section="Figure 13",
            lesson="snapshots",
        ),
        Rule(
            "snapshot-known",
            "Skip a snapshot you don't need",
            "If a follower has already committed every entry a snapshot replaces, it doesn't need the "
            "snapshot. It just acknowledges that it has those entries. In the paper, it also deletes them "
            "from its log.",
            (handle_install_snapshot, rules.needs_snapshot),
            lesson="snapshots",
        ),
    ),
    lambda options, servers: (
        options.snapshot_every > 0 or any(server.snapshot for server in servers)
    ),
)

CLIENTS = Chapter(
    FigureBox.BEYOND,
    "Clients",
    (
        Rule(
            "ask-leader",
            "Clients talk to the leader",
            "A client sends its requests to the leader. If it doesn't know who the leader is, it tries any server.",
            (client.send_request, client.send_next_request),
        ),
        Rule(
            "name-leader",
            "Redirect clients to the leader",
            "A server that isn't the leader rejects commands. If it knows who the leader is, it tells the client.",
            (accept_command,),
            lesson="clients",
            implied="Remember `leaderId` from each AppendEntries, and forget it when the term changes.",
        ),
        Rule(
            "follow-hint",
            "Clients follow a redirect",
            "When a request is rejected, the client retries with the leader named in the response.",
            (client.receive_response, client.follow_hint),
            implied="If no leader is named, or it has already tried that one, it waits and tries the next server.",
        ),
        Rule(
            "ask-again",
            "Clients retry",
            "If a client doesn't get a response in time, it retries the command with the same serial number.",
            (client.time_out,),
            implied="raftviz's clients try each server in turn.",
            lesson="clients",
        ),
        Rule(
            "execute-once",
            "Execute each request only once",
            "If a command is in the log twice, the servers only execute it once. To detect duplicates, each "
            "server stores every client's latest serial number and result, and only executes a command with a "
            "higher number.",
            (rules.execute, Replica.execute),
            seen_in=_repeats,
            section="§8, dissertation §6.3",
            lesson="clients",
            implied="For the same number, return the stored result. This assumes each client waits for a result before it "
            "sends its next request.",
        ),
        Rule(
            "be-answered",
            "Clients take the first response",
            "A request is complete once the client has its result.",
            (client.receive_response,),
            implied="Ignore any later responses.",
        ),
    ),
)

CHAPTERS = (CLIENTS, COMPACTION)
