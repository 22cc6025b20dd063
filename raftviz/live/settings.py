"""The settings of real clusters: default values, and functions that change them."""

import attrs

from raftviz.core.scenario.cluster_grammar import SETTINGS, read_settings
from raftviz.core.scenario.tokens import Token, TokenStream, tokenize
from raftviz.core.scenario.typed_text import keyword
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.raft.cluster import Options
from raftviz.raft.server import Leader, Server
from raftviz.system.input_errors import ScriptError

_ALSO_FOR_REAL_CLUSTERS = frozenset(("election_timeout", "heartbeat", "members"))
"""The settings that apply to real clusters, in addition to all options of the algorithm.

All other settings, such as the latency, describe simulated networks and disks.
"""


def live_settings(servers: int) -> Settings:
    """Return the default settings of a real cluster with this number of servers.

    The election timeout is long, because on a busy computer, a disk write can take more than 100 ms.
    """
    return Settings(
        servers=servers,
        latency_us=(50, 150),
        heartbeat_us=ms(100),
        election_timeout_us=(ms(1000), ms(2000)),
        options=Options(
            batch=512,
            pipeline=8,
            snapshot_every=10_000,
            chunk=1_000_000,
            pre_vote=True,
            check_quorum=True,
            reads="index",
            sessions=2_000,
        ),
    )


def with_delay(settings: Settings, delay_us: int) -> Settings:
    """Return settings for a network that delays each message by at least ``delay_us``.

    The heartbeat interval and the election timeout become longer, too. Otherwise, elections would fail.
    """
    if not delay_us:
        return settings
    shortest_us, longest_us = settings.election_timeout_us
    return attrs.evolve(
        settings,
        latency_us=(delay_us, delay_us * 3 // 2),
        heartbeat_us=max(settings.heartbeat_us, 2 * delay_us),
        election_timeout_us=(max(shortest_us, 6 * delay_us), max(longest_us, 12 * delay_us)),
    )


def with_options(settings: Settings, text: str) -> Settings:
    """Change settings according to a text such as ``snapshot_every=1000 pipeline=8``.

    The settings have the same names as in scenario files. Raises ValueError if the text is invalid.
    """
    try:
        words = tokenize(text, 1)
        line = TokenStream(words, 1, len(text) + 1, settings.servers)
        changed = read_settings(line, Token(text, 1), settings)
    except ScriptError as error:
        raise ValueError(error.message) from None
    for setting in SETTINGS:
        is_given = any(keyword(word.text).startswith(f"{setting.key}=") for word in words)
        if is_given and setting.key == "parallel_write":
            raise ValueError(
                "the “parallel_write” setting only applies to simulated clusters. Real leaders always send "
                "entries while writing them"
            )
        if is_given and not setting.of_options and setting.key not in _ALSO_FOR_REAL_CLUSTERS:
            raise ValueError(f"the “{setting.key}” setting only applies to simulated clusters")
    return changed


# When a server takes a snapshot. This takes long if the state is large, and it removes entries that a follower may
# still need. So a real server waits longer than a simulated one.

_MOST_INTERVALS = 5
"""The leader keeps entries for a follower during this number of regular intervals between snapshots."""


def live_snapshot_is_due(snapshot_every: int, server: Server) -> bool:
    """Return whether a server of a real cluster must take a snapshot now.

    The server has applied at least as many entries since the last snapshot as its state has items. So the
    average cost for each command does not depend on the size of the state.

    A leader also waits while a follower needs entries that the snapshot would remove. The follower may have
    crashed, so this time is limited.
    """
    replica, applied = server.replica, server.last_applied - server.log.snapshot_index
    if applied < snapshot_every:
        return False
    interval = max(snapshot_every, len(replica.values) + len(replica.sessions))
    if applied < interval:
        return False
    role = server.role
    return (
        not isinstance(role, Leader)
        or applied >= _MOST_INTERVALS * interval
        or not any(_needs_entries(server, role, follower) for follower in role.flow)
    )


def _needs_entries(server: Server, leader: Leader, follower: int) -> bool:
    """Return whether the leader must still send applied entries from its log to this follower.

    If the log no longer contains the next entry for the follower, the follower needs a new snapshot anyway.
    """
    transfer = leader.flow[follower].transfer
    sent = leader.next_index[follower] - 1 if transfer is None else transfer.last_included_index
    return server.log.snapshot_index <= sent < server.last_applied
