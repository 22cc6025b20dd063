"""The fields of servers, entries and messages in a condition, such as ``S1.term``."""

from raftviz.core.scenario import raft_facts as facts
from raftviz.core.scenario.condition_names import Name, current_members
from raftviz.core.scenario.value_types import (
    ENTRY,
    MESSAGE,
    NUMBER,
    SERVER,
    SWITCH,
    ValueType,
    one_of,
)
from raftviz.core.sim.server_fields import SERVER_FIELDS
from raftviz.raft.messages import ServerMessage


def _field(name: str, meaning: str, kind: ValueType = NUMBER) -> Name:
    field = SERVER_FIELDS[name]
    return Name(
        lambda _, host: field.value_in(host) if field.is_known(host) else None, meaning, kind
    )


ATTRIBUTES: dict[str, Name] = {
    "term": _field("current_term", "the server's current term"),
    "current_term": _field("current_term", "the same as “term”"),
    "voted_for": _field(
        "voted_for",
        "the number of the candidate it voted for in its current term, or 0 if it hasn't voted",
    ),
    "role": _field(
        "role",
        'the server\'s role: "follower", "pre-candidate", "candidate", or "leader"',
        one_of("follower", "pre-candidate", "candidate", "leader"),
    ),
    "is_voter": Name(
        lambda scene, host: current_members(scene).has_vote(host.id),
        "whether the server is a voting member of the cluster",
        SWITCH,
    ),
    "is_learner": Name(
        lambda scene, host: host.id in current_members(scene).learners,
        "whether the server receives all entries but can't vote yet",
        SWITCH,
    ),
    "commit_index": _field(
        "commit_index", "the index of the last entry the server knows is committed"
    ),
    "last_applied": _field("last_applied", "the index of the last entry the server has applied"),
    "last_log_index": _field("last_log_index", "the index of the last entry in the server's log"),
    "last_log_term": _field("last_log_term", "the term of the last entry in the server's log"),
    "snapshot_index": _field(
        "snapshot_index",
        "the index of the last entry in the server's snapshot, or 0 if there's no snapshot",
    ),
    "id": Name(lambda _, host: host.id, "the server's number, such as 3 for S3"),
}
"""The fields of a server that a condition can use, such as ``term`` in ``leader.term``."""

ENTRY_FIELDS: dict[str, Name] = {
    "index": Name(lambda _, entry: entry.index, "the entry's index"),
    "term": Name(lambda _, entry: entry.term, "the entry's term"),
    "server": Name(
        lambda scene, entry: scene.hosts[entry.server], "the server that has this entry", SERVER
    ),
    "copies": Name(facts.copies, "how many servers store the entry"),
    "on_majority": Name(facts.is_on_majority, "whether a majority stores the entry", SWITCH),
    "is_committed": Name(
        facts.is_committed,
        "whether the entry is committed, even if its server doesn't know it",
        SWITCH,
    ),
    "can_be_lost": Name(
        facts.can_be_lost,
        "whether the entry could still disappear from every log, even if that takes several elections",
        SWITCH,
    ),
    "conflicts": Name(
        facts.conflicts,
        "whether the leader has an entry from a different term at this index",
        SWITCH,
    ),
    "is_repeated": Name(
        facts.is_repeated, "whether an earlier entry contains the same client request", SWITCH
    ),
    "on_disk": Name(
        lambda scene, entry: facts.is_in(scene, scene.hosts[entry.server].disk.durable.log, entry),
        "whether the entry is on its server's disk",
        SWITCH,
    ),
    "in_snapshot": Name(
        lambda scene, entry: (
            entry.index <= scene.hosts[entry.server].server.log.snapshot_index
            and facts.is_committed(scene, entry)
        ),
        "whether its server has replaced the entry with a snapshot since a lesson asked its “{point}” question",
        SWITCH,
    ),
    "is_deleted": Name(
        lambda scene, entry: not facts.is_in(scene, scene.hosts[entry.server].server.log, entry),
        "whether its server has deleted or lost the entry since a lesson asked its “{point}” question",
        SWITCH,
    ),
}
"""The fields of a log entry, such as ``term`` in ``entry(S2, 3).term``."""

MESSAGE_FIELDS: dict[str, Name] = {
    "term": Name(
        lambda _, sent: sent.message.term if isinstance(sent.message, ServerMessage) else None,
        "the message's term",
    ),
    "sender": Name(
        lambda scene, flight: scene.hosts.get(flight.source), "the server that sent it", SERVER
    ),
    "receiver": Name(
        lambda scene, flight: scene.hosts.get(flight.target), "the server it's going to", SERVER
    ),
    "is_stale": Name(facts.is_stale, "whether its term is lower than the receiver's", SWITCH),
    "is_rejected": Name(
        facts.is_rejected, "whether the receiver would reject it if it arrived now", SWITCH
    ),
}
"""The fields of the message ``it`` in a lesson's ``{point}``."""

FIELDS = {SERVER: ATTRIBUTES, ENTRY: ENTRY_FIELDS, MESSAGE: MESSAGE_FIELDS}
"""The fields of each type that has fields."""
