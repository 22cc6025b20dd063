"""Servers, clients and messages from recordings that do not contain all fields.

Missing fields have default values, and their names are in ``unknown``. Code that shows or checks a
field must first check ``unknown``. Simulations use ``Host``, ``Client`` and other classes without
this check, which are faster.
"""

import attrs

from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import NOTHING, Flight, Network
from raftviz.raft.log import Command

UNKNOWN_COMMAND = Command("?")
"""The command of a log entry whose command is not in the recording.

To test for this object, use ``is``, because a real command could be equal to it.
"""

OF_ROLES = ("leader", "votes", "next_index", "match_index")
"""The fields that only servers in one role have. For example, only leaders have a ``next_index``."""

OF_HOST = (
    "status",
    "role",
    "current_term",
    "voted_for",
    "log",
    "commit_index",
    "last_applied",
    *OF_ROLES,
    "machine",
    "durable",
    "timer",
)
"""The fields of a host that can be unknown.

``unknown`` can also contain three other names:

- ``entries``: the log entries up to the ``snapshot_index`` are unknown.
- ``clients``: some entries do not say which client sent the command.
- ``language``: the effect of commands on the state machine is unknown.
"""

LATER_ENTRIES = "later_entries"
"""In ``unknown``, this says that a log can continue. Only the hosts of ``viewpoint.py`` have it."""

IN_MEMORY = frozenset({"role", "commit_index", "last_applied", "machine"})
"""The fields that a server does not store on disk.

After a crash, these fields are unknown until the recording contains new values.
"""

OF_CLIENT = ("operation", "leader", "answered")
"""The fields of a client that can be unknown."""


class PartlyKnownHost(Host, frozen=True):
    """A host from a recording that does not contain all fields of the host."""

    unknown: frozenset[str] = NOTHING


class PartlyKnownClient(Client, frozen=True):
    """A client from a recording that does not contain all fields of the client."""

    unknown: frozenset[str] = NOTHING


@attrs.frozen
class PartlyKnownNetwork(Network):
    """A network from a recording that does not contain the quality of the links."""

    unknown: frozenset[str] = NOTHING


class PartlyKnownFlight(Flight, frozen=True):
    """A message from a recording that does not contain all fields of the message."""

    unknown: frozenset[str] = NOTHING
