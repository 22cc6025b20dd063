"""The settings that can vary from row to row, and their values as people type them."""

import re
from collections.abc import Iterator
from typing import Any

import attrs

from raftviz.core.scenario import typed_text
from raftviz.core.scenario.cluster_grammar import SETTINGS, read_settings
from raftviz.core.scenario.tokens import Token, TokenStream
from raftviz.core.sim.history import Moment
from raftviz.core.sim.server_settings import SHORTEST_TIMER_US, current_settings
from raftviz.core.sim.settings import MAX_SERVERS, Settings
from raftviz.core.sim.units import ms_words, span_words
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.text_rules import for_display
from raftviz.tools.futures.question import FuturesError

MAX_VALUES = 12

TIMEOUT, SERVERS, LEADER = "election_timeout", "servers", "leader"

_BY_KEY = {setting.key: setting for setting in SETTINGS if setting.key not in ("seed", "members")}

_OFFERED = {
    TIMEOUT: ("Election timeout", "150–300, 300–600, 1000–2000"),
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
    """A setting that can vary. ``unit`` is that of a number without one, and ``suggested`` is a list as typed."""

    key: str
    title: str
    unit: str = ""
    suggested: str = ""


@attrs.frozen
class Variation:
    """The cluster with one value. ``leader`` is the server that should lead, or 0 if it stays where it was."""

    label: str
    settings: Settings
    leader: int = 0


def present_settings(moment: Moment) -> Settings:
    """Return the settings with the changes that actions have made for the whole cluster."""
    return current_settings(moment.grown_settings, moment.network)


def varied_settings(moment: Moment) -> tuple[VariedSetting, ...]:
    """Return the settings that are worth varying in this cluster."""
    timeout, *others = map(_line_setting, _OFFERED)
    return timeout, *_cluster_settings(moment), *others


def varied_setting(moment: Moment, key: str) -> VariedSetting:
    """Return the setting with a typed key. Any setting of a ``cluster`` line can vary. Raises FuturesError."""
    known = {it.key: it for it in (*map(_line_setting, _BY_KEY), *_cluster_settings(moment))}
    found = typed_text.known_word(key, known)
    if found is None:
        offered = ", ".join(setting.key for setting in varied_settings(moment))
        hint = did_you_mean(key, known) or f". Choose one of: {offered}"
        raise FuturesError(f"“{for_display(key)}” isn't a setting that can vary{hint}")
    return known[found]


def _line_setting(key: str) -> VariedSetting:
    setting = _BY_KEY[key]
    title, suggested = _OFFERED.get(key, (key, ""))
    if setting.field.endswith("_us"):
        return VariedSetting(key, title, "ms", suggested)
    return VariedSetting(key, title, "%" if setting.example.endswith("%") else "", suggested)


def _cluster_settings(moment: Moment) -> Iterator[VariedSetting]:
    yield VariedSetting(SERVERS, "Number of servers", suggested="3, 5, 7")
    names = ", ".join(map(moment.naming.name, moment.servers[:3]))
    yield VariedSetting(LEADER, "Where the leader is", suggested=names)


def variations(moment: Moment, key: str, typed: str) -> tuple[Variation, ...]:
    """Return the cluster of a moment with each value in a text such as “150-300, 1s”. Raises FuturesError."""
    setting, values = varied_setting(moment, key), _items(typed)
    if not 1 <= len(values) <= MAX_VALUES:
        example = f", such as “{setting.suggested}”" if setting.suggested else ""
        raise FuturesError(f"give 1 to {MAX_VALUES} values, separated by commas{example}")
    try:
        found = [_variation(moment, setting, value) for value in values]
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


def _variation(moment: Moment, setting: VariedSetting, value: str) -> Variation:
    settings = present_settings(moment)
    if setting.key == SERVERS:
        servers = _line(value, settings).count(1, MAX_SERVERS, "a number of servers")
        return Variation(str(servers), attrs.evolve(settings, servers=servers, members=0))
    if setting.key == LEADER:
        leader = _line(value, settings).server()
        if not isinstance(leader, int):
            raise FuturesError(f"expected a server, such as S1, but found “{for_display(value)}”")
        return Variation(moment.naming.name(leader), settings, leader)
    word = _with_unit(value, setting.unit)
    changed = read_settings(_line(f"{setting.key}={word}", settings), Token("", 1), settings)
    if setting.key == TIMEOUT:
        changed = _with_timeout(settings, changed, is_range=bool(typed_text.range_ends(word)))
    row = _BY_KEY[setting.key]
    new = getattr(changed.options if row.of_options else changed, row.field)
    return Variation(_time_words(new) if setting.unit == "ms" else row.write(new), changed)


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
