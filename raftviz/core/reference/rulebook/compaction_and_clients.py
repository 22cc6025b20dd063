"""The rules for log compaction (§7) and for clients (§8)."""

from raftviz.core.reference.rulebook.rule import Chapter, Rule
from raftviz.core.sim.clients import client
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft import rules
from raftviz.raft.apply import apply_committed, compact
from raftviz.raft.client_commands import accept_command
from raftviz.raft.messages import ClientResponse
from raftviz.raft.state_machine import Replica


def _answers(record: Record) -> bool:
    return any(isinstance(flight.message, ClientResponse) for flight in record.flights)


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
    "Log compaction",
    (
        Rule(
            "compact",
            "Each server may take a snapshot of its state machine and then delete the log entries it has "
            "applied. It must keep all the others.",
            (compact, rules.compaction_index),
        ),
    ),
)

CLIENTS = Chapter(
    "Clients",
    (
        Rule(
            "ask-leader",
            "A client sends its requests to the leader. If it doesn't know who the leader is, it tries any server.",
            (client.send_request, client.send_next_request),
        ),
        Rule(
            "name-leader",
            "A server that isn't the leader rejects commands. If it knows who the leader is, it tells the client.",
            (accept_command,),
        ),
        Rule(
            "follow-hint",
            "When a request is rejected, the client retries with the leader named in the response. If no "
            "leader is named, or the client has already tried that one, it waits and then tries the next "
            "server.",
            (client.receive_response, client.follow_hint),
        ),
        Rule(
            "ask-again",
            "If a client doesn't get a response in time, it retries the command with the same serial number. "
            "It tries each server in turn.",
            (client.time_out,),
        ),
        Rule(
            "execute-once",
            "If a command is in the log twice, the servers only execute it once. To detect duplicates, each "
            "server stores every client's latest serial number and result.",
            (rules.execute, Replica.execute),
            seen_in=_repeats,
            section="§8, dissertation §6.3",
        ),
        Rule(
            "answer-committed",
            "The leader doesn't respond to a client until the command is committed and executed.",
            (rules.may_answer, apply_committed),
            seen_in=_answers,
            section="§8",
        ),
        Rule(
            "be-answered",
            "The client accepts the first response to a request and ignores any later ones.",
            (client.receive_response,),
        ),
    ),
)

CHAPTERS = (COMPACTION, CLIENTS)
