"""The settings that can vary from row to row, and their values as people type them."""

import re
from collections.abc import Iterator
from itertools import accumulate, combinations
from typing import Any

import attrs

from raftviz.core.scenario import typed_text
from raftviz.core.scenario.cluster_grammar import SETTINGS, read_settings
from raftviz.core.scenario.tokens import Token, TokenStream
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.sites import RoundTrip, Sites, round_trip_fault
from raftviz.core.sim.server_settings import SHORTEST_TIMER_US, client_timeout_us, current_settings
from raftviz.core.sim.settings import MAX_SERVERS, Settings
from raftviz.core.sim.units import in_ms, ms_words, span_words
from raftviz.raft.addresses import standard_name
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.text_rules import for_display
from raftviz.system.word_lists import listed
from raftviz.tools.futures.question import FuturesError

MAX_VALUES = 12

TIMEOUT, SERVERS, LEADER, PLACEMENT = "election_timeout", "servers", "leader", "servers_per_site"

_BY_KEY = {setting.key: setting for setting in SETTINGS if setting.key not in ("seed", "members")}

_OFFERED = {
    TIMEOUT: ("Election timeout", ""),
    "heartbeat": ("Heartbeat", "20, 50, 100"),
    "latency": ("Latency, one way", "1, 10–15, 50"),
    "client_timeout": ("Client timeout", "150, 300, 600"),
    "loss": ("Message loss", "0, 1, 10"),
    "pre_vote": ("PreVote", "off, on"),
    "pipeline": ("Pipelining", "1, 4, 16"),
}
"""The title and some typical values of those settings of a ``cluster`` line that the window offers."""


@attrs.frozen
class VariedSetting:
    """A setting that can vary. ``unit`` is that of a number without one, and ``suggested`` is a list as typed.

    A round trip is the one ``between`` two sites.
    """

    key: str
    title: str
    unit: str = ""
    suggested: str = ""
    between: tuple[str, ...] = ()


@attrs.frozen
class Variation:
    """The cluster with one value. One of the ``leaders`` should lead. Without any, the leader stays where it was."""

    label: str
    settings: Settings
    leaders: tuple[int, ...] = ()


def present_settings(moment: Moment) -> Settings:
    """Return the settings with the changes that actions have made for the whole cluster."""
    network = moment.network
    return attrs.evolve(
        current_settings(moment.grown_settings, network),
        sites=network.sites,
        variants=network.variants,
        load=network.load.rate,
        deadline_us=network.load.deadline_us,
    )


def varied_settings(moment: Moment) -> tuple[VariedSetting, ...]:
    """Return the settings that are worth varying in this cluster."""
    timeout, *others = (_line_setting(moment, key) for key in _OFFERED)
    if moment.network.sites:
        others = [setting for setting in others if setting.key != "latency"]
    return timeout, *_cluster_settings(moment), *others


def varied_setting(moment: Moment, key: str) -> VariedSetting:
    """Return the setting with a typed key. Any setting of a ``cluster`` line can vary. Raises FuturesError."""
    of_line = (_line_setting(moment, it) for it in _BY_KEY)
    known = {it.key: it for it in (*of_line, *_cluster_settings(moment))}
    found = typed_text.known_word(key, known)
    if found is None:
        offered = ", ".join(setting.key for setting in varied_settings(moment))
        hint = did_you_mean(key, known) or f". Choose one of: {offered}"
        raise FuturesError(f"“{for_display(key)}” isn't a setting that can vary{hint}")
    return known[found]


def _timeouts(moment: Moment) -> str:
    """Return the cluster's own election timeout, and two longer ones."""
    low_ms, high_ms = map(in_ms, present_settings(moment).election_timeout_us)
    long_ms = max(1000, 4 * low_ms)
    spans = (low_ms, high_ms), (2 * low_ms, 2 * high_ms), (long_ms, 2 * long_ms)
    return ", ".join(f"{low:g}–{high:g}" for low, high in spans)


def _line_setting(moment: Moment, key: str) -> VariedSetting:
    setting = _BY_KEY[key]
    title, suggested = _OFFERED.get(key, (key, ""))
    if key == TIMEOUT:
        suggested = _timeouts(moment)
    if setting.field.endswith("_us"):
        return VariedSetting(key, title, "ms", suggested)
    return VariedSetting(key, title, "%" if setting.example.endswith("%") else "", suggested)


def _cluster_settings(moment: Moment) -> Iterator[VariedSetting]:
    sites = moment.network.sites
    if not sites:
        yield VariedSetting(SERVERS, "Number of servers", suggested="3, 5, 7")
        names = ", ".join(map(moment.naming.name, moment.servers[:3]))
        yield VariedSetting(LEADER, "Where the leader is", suggested=names)
        return
    title = f"Servers per site ({' + '.join(sites.names)})"
    yield VariedSetting(PLACEMENT, title, suggested=", ".join(_placements(sites)))
    names = ", ".join(site.name for site in sites if site.servers)
    yield VariedSetting(LEADER, "Where the leader is", suggested=names)
    for one, other in combinations(sites.names, 2):
        now_ms = in_ms(sites.round_trip_us(one, other))
        suggested = ", ".join(f"{time_ms:g}" for time_ms in (now_ms / 2, now_ms, 2 * now_ms))
        key, title = f"round-trip {one} {other}", f"Round trip {one}–{other}"
        yield VariedSetting(key, title, "ms", suggested, (one, other))


def _placements(sites: Sites) -> list[str]:
    """Return the present placement, and the most even ones of three, five and seven servers."""
    count = len(sites.names)
    even = ([len(range(at, total, count)) for at in range(count)] for total in (3, 5, 7))
    sizes = [len(site.servers) for site in sites], *(it for it in even if all(it))
    return list(dict.fromkeys("+".join(map(str, it)) for it in sizes))


def variations(moment: Moment, usual: Settings, key: str, typed: str) -> tuple[Variation, ...]:
    """Return the ``usual`` settings with each value in a text such as “150-300, 1s”. Raises FuturesError."""
    setting, values = varied_setting(moment, key), _items(typed)
    if not 1 <= len(values) <= MAX_VALUES:
        example = f", such as “{setting.suggested}”" if setting.suggested else ""
        raise FuturesError(f"give 1 to {MAX_VALUES} values, separated by commas{example}")
    try:
        found = [_variation(usual, setting, value) for value in values]
    except ScriptError as error:
        raise FuturesError(error.message.removesuffix(".")) from error
    except typed_text.TypedTextError as error:
        raise FuturesError(str(error).removesuffix(".")) from error
    return tuple({variation.label: variation for variation in found}.values())


def _items(typed: str) -> list[str]:
    """Split a list. If spaces follow its commas, a comma between digits belongs to a number, as in 1,000."""
    comma = f"[{typed_text.COMMAS};]"
    is_spaced = re.search(rf"{comma}\s", typed)
    items = re.split(
        rf"(?<!\d),|,(?!\d)|(?!,){comma}" if is_spaced else rf"{comma}(?!0\d\d)", typed
    )
    return [item.strip() for item in items if item.strip()]


def _variation(settings: Settings, setting: VariedSetting, value: str) -> Variation:
    if setting.key == SERVERS:
        servers = _line(value, settings).count(1, MAX_SERVERS, "a number of servers")
        return Variation(str(servers), attrs.evolve(settings, servers=servers, members=0))
    if setting.key == LEADER:
        return _with_leader(settings, value)
    if setting.key == PLACEMENT:
        return _with_placement(settings, value)
    word = _with_unit(value, setting.unit)
    if setting.between:
        one, other = setting.between
        time_us = _line(word, settings).duration()
        if fault := round_trip_fault(RoundTrip(one, other, time_us)):
            raise FuturesError(fault)
        sites = settings.sites.with_round_trip(one, other, time_us)
        return Variation(ms_words(time_us), attrs.evolve(settings, sites=sites))
    changed = read_settings(_line(f"{setting.key}={word}", settings), Token("", 1), settings)
    if setting.key == TIMEOUT:
        changed = _with_timeout(settings, changed, is_range=bool(typed_text.range_ends(word)))
    waited_us = client_timeout_us(changed, changed.network)
    if setting.key == "client_timeout" and waited_us != changed.client_timeout_us:
        return Variation(
            f"{ms_words(waited_us)} (default)", changed
        )  # It grows with the distances.
    row = _BY_KEY[setting.key]
    new = getattr(changed.options if row.of_options else changed, row.field)
    return Variation(_time_words(new) if setting.unit == "ms" else row.write(new), changed)


def _with_leader(settings: Settings, value: str) -> Variation:
    sites = settings.sites
    if site := sites.find(value):
        if not sites.servers_in(site):
            raise FuturesError(f"{site} has no servers, so the leader can't be there")
        return Variation(site, settings, sites.servers_in(site))
    servers = {standard_name(server): server for server in settings.configuration.voters}
    if server := typed_text.known_word(value, servers):
        return Variation(server, settings, (servers[server],))
    choices = ", ".join(sites.names or servers)
    raise FuturesError(f"the leader can't be “{for_display(value)}”. Choose from: {choices}")


def _with_placement(settings: Settings, value: str) -> Variation:
    """Put these numbers of servers in the sites, in order. The sites that are left out get none."""
    old, parts = settings.sites, typed_text.keyword(value).split("+")
    sizes = [size for size in map(typed_text.whole_number, parts) if size is not None]
    if not len(sizes) == len(parts) <= len(old.names):
        raise FuturesError(
            f"“{for_display(value)}” isn't a placement in {listed(old.names)}. "
            f"Write one number for each site, such as {_placements(old)[0]}"
        )
    if not 1 <= sum(sizes) <= MAX_SERVERS:
        raise FuturesError(f"a cluster must have 1 to {MAX_SERVERS} servers, not {sum(sizes):,}")
    sizes += [0] * (len(old.names) - len(sizes))
    # The clients stay where they are, or the rows would measure different clients.
    placed = (
        attrs.evolve(
            site,
            servers=tuple(range(last - size + 1, last + 1)),
            has_other_clients=site.name in old.load_sites,
        )
        for site, size, last in zip(old, sizes, accumulate(sizes), strict=True)
    )
    sites = attrs.evolve(old, sites=tuple(placed))
    label = "+".join(map(str, sizes))
    return Variation(label, attrs.evolve(settings, servers=sum(sizes), members=0, sites=sites))


def _line(word: str, settings: Settings) -> TokenStream:
    return TokenStream([Token(word, 1)], 1, len(word) + 1, settings.servers)


def _with_unit(value: str, unit: str) -> str:
    word = typed_text.keyword(value)
    if word[-1:].isdecimal():
        word += unit
    # Nobody means a decimal comma in “1,000 ms”, and the labels of rows are written like that.
    return re.sub(r"\b([1-9]\d?),(\d{3})(?!\d)", r"\1\2", word) if word.endswith("ms") else word


def _with_timeout(old: Settings, new: Settings, *, is_range: bool) -> Settings:
    """Let a single timeout T mean T to 2T, and keep at least three heartbeats in the shortest timeout."""
    low_us, high_us = new.election_timeout_us
    return attrs.evolve(
        new,
        election_timeout_us=(low_us, high_us if is_range else 2 * low_us),
        heartbeat_us=_heartbeat_for(old, low_us),
    )


def _heartbeat_for(old: Settings, timeout_us: int) -> int:
    if timeout_us >= old.election_timeout_us[0]:
        return old.heartbeat_us
    return min(old.heartbeat_us, max(SHORTEST_TIMER_US, timeout_us // 3000 * 1000))


def _time_words(time_us: Any) -> str:
    return span_words(time_us) if isinstance(time_us, tuple) else ms_words(time_us)
