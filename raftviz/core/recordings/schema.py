"""The name and version of the recording format, and its limits."""

from raftviz.core.sim.history import FLIGHTS_PER_EVENT

SCHEMA = "raftviz-trace"
VERSION = 1
"""The current version of the recording format. raftviz cannot open recordings with a later version."""

MAX_LINE = 16 << 20
"""The maximum size of a line in a recording, in bytes.

If a leader sends many entries to 50 followers in one event, the line for this event is very long.
"""

MAX_SIZE = 2 << 30
"""The maximum size of a recording, in bytes. A recording of a million events needs about 750 MB."""

MAX_EVENTS = 2_000_000
"""The maximum number of events in a recording. This many events need about 2 GB of memory."""

MAX_VALUES = 2_000_000
"""The maximum number of values in a line. More values would need too much memory."""

MAX_PARTS = 20_000_000
"""The maximum number of log entries and messages in a recording, counted together."""

MAX_SENT = FLIGHTS_PER_EVENT - 1
"""The maximum number of messages that an event can send."""

MAX_BRANCHES = 10_000
"""The maximum number of branches in a recording."""

MAX_SENTENCE = 10_000
"""The maximum number of characters in an explanation. Qt would need seconds to show a longer one."""

MAX_TERM = 1 << 65
"""The highest term. Programs store terms in up to 64 bits, and a simulation can count on from there."""

MAX_NUMBER = 1 << 53
"""The highest value of numbers that have no other limit.

Some JSON parsers cannot read larger numbers exactly.
"""

MAX_TIME_US = 10**14
"""The maximum duration of a recording in µs, about three years."""

NOBODY = "nobody"
NETWORK_NAME = "network"

STATUSES = ("up", "crashed", "paused")
ROLES = ("follower", "pre-candidate", "candidate", "leader")

OWN_SERVER = "x-own-server"
"""The field of the header that names the user's server. Older versions ignore fields that begin with ``x-``."""
