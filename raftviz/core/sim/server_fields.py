"""The fields of servers, clients and the network: one row for each field.

*Selection*, tooltips, comparisons, conditions, reports, plots and recordings use these tables. If a
package needs more, such as the JSON format of a recording, it stores this under the name of the field.
"""

from collections.abc import Callable, Iterable, Mapping
from operator import attrgetter
from typing import Any

import attrs

from raftviz.core.sim.history import Part
from raftviz.core.sim.links.network import Load, SettingValue
from raftviz.core.sim.links.sites import Sites
from raftviz.core.sim.server_settings import setting_words
from raftviz.core.sim.units import NEVER, in_ms, ms_words
from raftviz.raft.addresses import Address, Naming
from raftviz.raft.extensions.leader_tasks import PendingRead
from raftviz.raft.server import FollowerRead, Persistent, role_name
from raftviz.system.word_lists import listed


@attrs.frozen
class PartField:
    """A field of a server, a client or the network.

    - ``path``: the attributes that lead from a ``Host``, a ``Client`` or the ``Network`` to the value.
    - ``name``: the name of the field in the code, in recordings and in reports. Usually, it is the
      last attribute in ``path``.
    - ``label``: the name that users read. Usually, it is the same as ``name``.
    - ``text``: returns the value as users read it, with the names of the servers. It is None if the type
      of the value determines the text.
    - ``fact``: the kind of fact (see ``core/explain/causes/causality_index.py``) that says which event set the value.
    - ``unknown``: the name in ``Host.unknown`` if a recording does not contain the value.
    - ``shown``: whether *Selection* shows the value in a row of its own if it is neither 0 nor empty.
      *Selection* always shows the most important fields.
    - ``about``: what the field means, for the guide to recordings. The guide describes the fields that
      other Raft implementations record with examples, so their rows need no such text.
    """

    path: str
    label: str = ""
    text: Callable[[Any, Naming], str] | None = None
    name: str = attrs.Factory(lambda self: self.path.rpartition(".")[2], takes_self=True)
    fact: str = ""
    unknown: str = attrs.Factory(lambda self: self.name, takes_self=True)
    shown: bool = False
    about: str = ""
    read: Callable[[Any], Any] = attrs.Factory(lambda self: attrgetter(self.path), takes_self=True)

    def value_in(self, part: Part | None) -> Any:
        """Return the value, or None if the field does not exist, such as the votes of a follower."""
        try:
            return self.read(part)
        except AttributeError:
            return None

    def is_known(self, part: Part) -> bool:
        """Return whether the value is known. In a simulation, all values are known."""
        return not part.unknown or part.unknown.isdisjoint(
            (self.unknown, *(of for path, of in _CONTAINERS.items() if self.path.startswith(path)))
        )


_CONTAINERS = {"server.role.": "role", "server.log.": "log", "disk.durable.": "durable"}
"""Objects whose fields are all unknown if the object is unknown, with their names in ``Host.unknown``."""


def _server_text(server: Address, naming: Naming) -> str:
    return naming.name(server)


def _time_text(time_us: int, _: Naming) -> str:
    return f"{in_ms(time_us):,.1f} ms" if time_us < NEVER else "never"


def _votes_text(voters: frozenset[int], naming: Naming) -> str:
    return f"from {naming.names(voters)}"


def _reads_text(reads: Iterable[PendingRead | FollowerRead], _: Naming) -> str:
    return ", ".join(read.command.text for read in reads)


def _servers_text(servers: Iterable[int], naming: Naming) -> str:
    return naming.names(frozenset(servers)) if servers else "none"


def _settings_text(changes: Mapping[str, SettingValue], _: Naming) -> str:
    return ", ".join(setting_words(*change) for change in changes.items()) or "none"


def _overrides_text(overrides: Mapping[int, Mapping[str, SettingValue]], naming: Naming) -> str:
    parts = (f"{_settings_text(own, naming)} for {naming.name(n)}" for n, own in overrides.items())
    return "; ".join(parts) or "none"


def _load_text(load: Load, _: Naming) -> str:
    rate = f"{load.rate:,} per second" if load else "off"
    return f"{rate}, deadline {ms_words(load.deadline_us)}"


def _sites_text(sites: Sites, naming: Naming) -> str:
    return "; ".join(f"{site.name}: {naming.names(site.servers)}" for site in sites) or "none"


def _backup_text(backup: Persistent | None, _: Naming) -> str:
    if backup is None:
        return "none"
    return f"term {backup.current_term}, last entry {backup.log.last_index}"


def _by_name(*fields: PartField) -> dict[str, PartField]:
    return {field.name: field for field in fields}


SERVER_FIELDS = _by_name(
    PartField("status"),
    PartField("server.current_term", fact="term"),
    PartField("server.role", read=lambda host: role_name(host.server)),
    PartField("server.voted_for", text=_server_text, fact="vote"),
    PartField("server.role.leader_id", "known leader", _server_text, name="leader", fact="follows"),
    PartField("server.role.granted", "votes", _votes_text, fact="granted", unknown="votes"),
    PartField("server.role.refused", "rejected by", fact="refused", unknown="votes"),
    PartField("server.log", fact="stored"),
    PartField("server.log.last_index", name="last_log_index"),
    PartField("server.log.last_term", name="last_log_term"),
    PartField("server.log.snapshot_index", unknown="entries"),
    PartField("server.role.match_index", fact="match"),
    PartField("server.role.next_index"),
    PartField(
        "server.role.flow",
        "unanswered AppendEntries requests",
        unknown="next_index",
        about="for each follower, the requests it hasn't answered yet, as far as the leader knows",
    ),
    PartField("server.commit_index", fact="commit"),
    PartField("server.last_applied", fact="applied"),
    PartField("server.replica", "state machine", name="machine", fact="applied"),
    PartField("server.snapshot", fact="snapshot", shown=True, about="the server's latest snapshot"),
    PartField(
        "server.waiting_clients",
        "waiting clients",
        lambda clients, naming: ", ".join(
            f"{naming.name(it.client)} at #{it.index}" for it in clients
        ),
        shown=True,
        about="the clients that a server with a bug only remembers by the index of their entry",
    ),
    PartField(
        "server.role.incoming",
        "incoming snapshot",
        about="the parts of a snapshot that a follower has received so far",
    ),
    PartField(
        "server.role.batched",
        "last entry before the batch",
        unknown="next_index",
        about="the index of the last entry the leader can send now. It collects later entries and sends them "
        "as one batch",
    ),
    PartField("server.role.tasks.heard", "responding servers"),
    PartField("server.role.tasks.beats", "heartbeats"),
    PartField("server.role.tasks.lease_until", "lease"),
    PartField("server.role.tasks.confirmed", "confirmed heartbeats"),
    PartField("server.role.tasks.rounds", "open rounds"),
    PartField("server.role.tasks.change", "membership change"),
    PartField("server.role.tasks.transfer.target", "next leader", _server_text),
    PartField(
        "server.role.reads",
        "pending reads",
        _reads_text,
        shown=True,
        about="the read requests a follower hasn't answered yet",
    ),
    PartField("server.role.tasks.reads", "pending reads", _reads_text, "leader_reads", shown=True),
    PartField(
        "server.role.tasks",
        "leader tasks",
        about="extra data a leader keeps for Raft extensions, such as CheckQuorum or membership changes",
    ),
    PartField("timer_us", "timer deadline", _time_text, "timer", fact="timer"),
    PartField("disk.durable.current_term", "term on disk", name="term_on_disk"),
    PartField("disk.durable.voted_for", "vote on disk", _server_text, "vote_on_disk"),
    PartField("disk.durable.log", "log on disk", name="log_on_disk"),
    PartField("disk.durable.snapshot", "snapshot on disk", name="snapshot_on_disk"),
    PartField("disk.durable", "data on disk", fact="durable"),
    PartField(
        "disk.writes",
        "pending writes",
        unknown="durable",
        about="the disk writes the server has started but not finished",
    ),
    PartField("disk.full", "disk full", name="disk_full", about="“true” if the disk is full"),
    PartField(
        "disk.fails",
        "next write fails",
        name="disk_fails",
        about="“true” if the server's next disk write will fail",
    ),
    PartField(
        "disk.torn",
        "incomplete record on disk",
        name="torn_record",
        about="the incomplete data left on disk when a server crashed during a write",
    ),
    PartField(
        "disk.bad_bits", "damaged bits on disk", about="the positions of damaged bits on the disk"
    ),
    PartField(
        "disk.backup",
        text=_backup_text,
        shown=True,
        about="the copy of the disk made by the “backup” action",
    ),
    PartField(
        "disk.lost_by",
        "cause of data loss",
        shown=True,
        about="“wipe” or “restore-backup”, if that action deleted data from the disk",
    ),
    PartField(
        "backlog",
        "waiting messages",
        about="the IDs of messages that arrived while the server was paused. It will process them later",
    ),
    PartField(
        "batch_us",
        "batch deadline",
        _time_text,
        about="the time in µs when the leader will send the entries it has batched",
    ),
    PartField(
        "applies",
        "commits waiting to be applied",
        about="the committed entries a slow state machine hasn't applied yet. Each commit has the “index” of "
        "its last entry, a time (“due_us”), and an event (“cause”)",
    ),
    PartField(
        "refuses",
        "refuses to start",
        about="why the server couldn't restart after a crash, such as damaged data on its disk",
    ),
)
"""The fields of a server, by name. Fields that influence other fields come first."""

CLIENT_FIELDS = _by_name(
    PartField("operation", "request", fact="asked"),
    PartField("leader", text=_server_text),
    PartField("serial", unknown="operation"),
    PartField("wake_us", "request deadline", _time_text, unknown="operation"),
    PartField("next_us", "next request time", _time_text),
    PartField("every_us", "request interval"),
    PartField("answered", "completed requests", fact="done"),
    PartField("last_result", "last response"),
    PartField("session"),
    PartField("waiting"),
    PartField("load", "notes on the load"),
)
"""The fields of a client, by name. Fields that influence other fields come first."""

NETWORK_FIELDS = _by_name(
    PartField("cuts", "cut links"),
    PartField("groups", "partition"),
    PartField("isolated", "isolated sites", lambda sites, _: listed(sorted(sites)) or "none"),
    PartField("sites", text=_sites_text),
    PartField("quality"),
    PartField("links"),
    PartField("later_links", "servers with different links to new servers", _servers_text),
    PartField("all_variants", "rules", name="variants"),
    PartField("server_variants", "servers with different bugs", _servers_text),
    PartField("options", "changed options"),
    PartField("timing", "changed timers", _settings_text),
    PartField("overrides", "per-server settings", _overrides_text),
    PartField("load", text=_load_text),
    PartField("reseed", "last “reseed” number"),
    PartField("is_overruled", "a user overruled Raft"),
    PartField("is_whiteboard", "the whiteboard is on"),
)
"""The fields of the network, by name."""
