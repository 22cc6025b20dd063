"""The settings that apply to one server at a moment, and how they differ from those of all servers.

``Settings`` contains the values at the start. Later changes are part of the ``Network``, so each state and
each branch has its own values.
"""

from collections.abc import Callable, Iterator
from typing import Any

import attrs

from raftviz.core.sim.links.network import Network
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S, ms, ms_words, span_words
from raftviz.raft.addresses import name
from raftviz.raft.cluster import Options

SHORTEST_TIMER_US = ms(1)
"""The shortest election timeout or heartbeat interval that an action can set."""

LONGEST_SETTING_US = 3600 * US_PER_S
"""The longest duration that an action can set for a timer, a disk or a state machine."""

CLOCK_SPEEDS = (0.01, 10.0)
"""The lowest and the highest speed of a clock."""

BROADCASTS_PER_TIMEOUT = 2
"""The shortest election timeout must be at least this many broadcast times. Otherwise, raftviz warns."""


@attrs.frozen
class ServerSettings:
    """The settings of one server. All times are in µs, and ranges include both ends.

    ``apply_us`` is the time between committing an entry and applying it. ``clock`` is the speed of the
    server's clock: with 1.2, the clock runs 20% too fast, so the timers of the server expire earlier.
    """

    election_timeout_us: tuple[int, int]
    heartbeat_us: int
    disk_us: tuple[int, int]
    apply_us: int = 0
    clock: float = 1.0
    options: Options = attrs.field(factory=Options)
    variants: tuple[str, ...] = ()

    def real_us(self, measured_us: int) -> int:
        """Return how long a duration really takes if the server measures it with its clock."""
        return measured_us if self.clock == 1 else max(1, round(measured_us / self.clock))


def settings_of(settings: Settings, network: Network, server: int = 0) -> ServerSettings:
    """Return the current settings of a server. For the server 0, return the values for all servers."""
    initial = ServerSettings(
        settings.election_timeout_us,
        settings.heartbeat_us,
        settings.disk_us,
        options=network.current_options(settings.options, server),
        variants=network.variants_of(server),
    )
    changes = network.timing_of(server)
    return attrs.evolve(initial, **changes) if changes else initial


def with_timers(settings: Settings, own: ServerSettings) -> Settings:
    """Return the settings of a cluster in which all servers have the timers and the disk of one server."""
    return attrs.evolve(
        settings,
        election_timeout_us=own.election_timeout_us,
        heartbeat_us=own.heartbeat_us,
        disk_us=own.disk_us,
    )


def current_settings(settings: Settings, network: Network) -> Settings:
    """Return ``settings`` with the timers, options, sites and link quality that actions have set for the whole cluster."""
    usual = settings_of(settings, network)
    quality = attrs.asdict(network.quality, recurse=False)
    return attrs.evolve(
        with_timers(settings, usual), options=usual.options, sites=network.sites, **quality
    )


def client_timeout_us(settings: Settings, network: Network) -> int:
    """Return how long a client waits for a server. With sites or a load, the default grows with the distances.

    A write can take three round trips: one to the leader, one for the entries ahead of it, and its own.
    """
    chosen_us = settings.client_timeout_us
    if not (network.sites or network.load) or chosen_us != _USUAL_CLIENT_TIMEOUT_US:
        return chosen_us
    one_way_us = max(network.quality.latency_us[1], network.sites.longest_one_way_us)
    disk_us = settings_of(settings, network).disk_us[1]
    return max(chosen_us, 6 * one_way_us + 3 * disk_us + settings.batch_us)


_USUAL_CLIENT_TIMEOUT_US = Settings().client_timeout_us


# Describe settings


@attrs.frozen
class _Wording:
    """How texts describe a setting. ``clause`` contains a field for the value."""

    title: str
    clause: str
    words: Callable[[Any], str]


def speed_words(speed: float) -> str:
    """Return the speed of a clock as text, such as “120%”."""
    return f"{speed * 100:.6g}%"


_WORDINGS = {
    "election_timeout_us": _Wording("timeout", "its election timeout is {}", span_words),
    "heartbeat_us": _Wording("heartbeat", "its heartbeat interval is {}", ms_words),
    "disk_us": _Wording("disk", "its disk takes {}", span_words),
    "apply_us": _Wording("apply", "it applies committed entries after {}", ms_words),
    "clock": _Wording("clock", "its clock speed is {}", speed_words),
}

_OPTION_TITLES = {"pre_vote": "PreVote", "check_quorum": "CheckQuorum"}


def option_title(option: str) -> str:
    """Return what sentences call an option, such as “PreVote”."""
    return _OPTION_TITLES.get(option, option.replace("_", " "))


def setting_words(setting: str, new: Any) -> str:
    """Return a setting or an option with its value, such as “disk 500 ms” or “no PreVote”."""
    if wording := _WORDINGS.get(setting):
        return f"{wording.title} {wording.words(new)}"
    title = option_title(setting)
    if new is True:
        return title
    return f"{title} {new}" if new else f"no {title}"


@attrs.frozen
class SettingDifference:
    """One way in which a server differs from the values for all servers.

    ``setting`` is a field of ``ServerSettings``, or the name of an option or of a bug. ``badge`` is a short
    text, such as “disk 500 ms”. ``words`` is a clause, such as “its disk takes 500 ms instead of 1–2 ms”.
    ``is_bug`` marks the differences that a view must omit while a lesson hides a bug.
    """

    setting: str
    badge: str
    words: str
    is_bug: bool = False


def differences(
    settings: Settings, network: Network, server: int, bug_title: Callable[[str], str] = str
) -> tuple[SettingDifference, ...]:
    """Return how a server differs from the values for all servers. ``bug_title`` says what to call a bug."""
    if server not in network.overrides and server not in network.server_variants:
        return ()
    usual, own = settings_of(settings, network), settings_of(settings, network, server)
    return (
        *_timing_differences(usual, own),
        *_option_differences(usual.options, own.options),
        *_variant_differences(usual.variants, own.variants, bug_title),
    )


def _timing_differences(usual: ServerSettings, own: ServerSettings) -> Iterator[SettingDifference]:
    for setting, wording in _WORDINGS.items():
        theirs, mine = getattr(usual, setting), getattr(own, setting)
        if mine != theirs:
            clause = wording.clause.format(wording.words(mine))
            words = f"{clause} instead of {wording.words(theirs)}"
            yield SettingDifference(setting, setting_words(setting, mine), words)


def _option_differences(usual: Options, own: Options) -> Iterator[SettingDifference]:
    for option in (field.name for field in attrs.fields(Options) if field.init):
        theirs, mine = getattr(usual, option), getattr(own, option)
        if mine == theirs:
            continue
        label = setting_words(option, mine)
        if option == "campaign":
            label = "starts elections" if mine else "never starts elections"
            words = "it can start elections" if mine else "it never starts an election"
        elif isinstance(mine, bool):
            verb = "uses" if mine else "doesn't use"
            words = f"it {verb} {setting_words(option, new=True)}"
        else:
            words = f"its “{option}” option is “{mine}” instead of “{theirs}”"
        yield SettingDifference(option, label, words)


def _variant_differences(
    usual: tuple[str, ...], own: tuple[str, ...], bug_title: Callable[[str], str]
) -> Iterator[SettingDifference]:
    for variant in sorted({*usual} ^ {*own}):
        from raftviz.raft.variants import only_follow_figure_2  # noqa: PLC0415 - slow to import

        noun = "Figure 2 rule" if only_follow_figure_2([variant]) else "bug"
        badge, has = (noun, "has") if variant in own else (f"without {noun}", "doesn't have")
        words = f"it {has} the “{bug_title(variant)}” {noun}"
        yield SettingDifference(variant, badge, words, is_bug=True)


# Warn of settings with which a cluster hardly keeps a leader


def timing_warning(settings: Settings, network: Network, server: int = 0) -> str:
    """Return a sentence if the timers break the timing requirement of Raft (§5.6), or an empty text.

    For the server 0, consider the values for all servers.
    """
    warnings = (
        find_warning(settings, network, server)
        for find_warning in (broadcast_warning, heartbeat_warning)
    )
    return next(filter(None, warnings), "")


def heartbeat_warning(settings: Settings, network: Network, server: int = 0) -> str:
    """Return a sentence if a follower can time out between two heartbeats, or an empty text.

    For the server 0, consider all leaders and followers. Otherwise, ``server`` is one of the two.
    """
    has_usual = len(network.overrides) < settings.servers
    servers = ([0] if has_usual else []) + sorted({*network.overrides, server} - {0})
    current = {
        other_server: settings_of(settings, network, other_server) for other_server in servers
    }
    for leader, leading in current.items():
        for follower, following in current.items():
            if (leader == follower and leader) or (server and server not in (leader, follower)):
                continue
            heartbeat_us = leading.real_us(leading.heartbeat_us)
            timeout_us = following.real_us(following.election_timeout_us[0])
            if heartbeat_us >= timeout_us and following.options.campaign and settings.servers > 1:
                return (
                    f"The heartbeat interval{_on(leader)} ({ms_words(heartbeat_us)}) is at least as long as "
                    f"the shortest election timeout{_on(follower)} ({ms_words(timeout_us)}). That means "
                    f"{name(follower) if follower else 'followers'} can time out even while "
                    f"{name(leader) if leader else 'the leader'} is healthy (§5.6)."
                )
    return ""


def broadcast_warning(settings: Settings, network: Network, server: int) -> str:
    """Return a sentence if messages and disk writes take too long for the election timeout, or ""."""
    own = settings_of(settings, network, server)
    links = [quality for link, quality in network.links.items() if server in link]
    others = (other for other in range(1, settings.servers + 1) if other != server)
    links += [network.quality_of(server, other) for other in others]
    latency_us = max(quality.latency_us[1] for quality in (network.quality, *links))
    if not server:
        latency_us = max(latency_us, network.longest_usual_latency_us)
    broadcast_us = 2 * latency_us + own.disk_us[1]
    timeout_us = own.real_us(own.election_timeout_us[0])
    if BROADCASTS_PER_TIMEOUT * broadcast_us <= timeout_us:
        return ""
    work = "A round trip plus a disk write" if own.disk_us[1] else "A round trip"
    return (
        f"{work}{_on(server)} takes up to {ms_words(broadcast_us)}. Raft needs that to "
        f"be much less than the shortest election timeout, {ms_words(timeout_us)} (broadcastTime ≪ "
        "electionTimeout, §5.6)."
    )


def _on(server: int) -> str:
    return f" on {name(server)}" if server else ""
