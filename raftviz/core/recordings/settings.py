"""Write and read the settings of the cluster in the header of a recording, and its options.

A recording also contains the options that a user changes later.
"""

from collections.abc import Iterable
from typing import Any

import attrs

from raftviz.core.recordings import field_converters as convert
from raftviz.core.recordings.json_validation import (
    InvalidValue,
    Json,
    get,
    integer,
    known_keys,
    mapping,
    one_of,
    truth,
)
from raftviz.core.recordings.sites import SITES
from raftviz.core.sim.actions.types import CHANGEABLE
from raftviz.core.sim.links.network import LONGEST_DEADLINE_US, MOST_LOAD
from raftviz.core.sim.server_settings import CLOCK_SPEEDS
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.time_display import DAY_US, TimeDisplay
from raftviz.core.sim.units import US_PER_MS
from raftviz.raft.cluster import READS, Options
from raftviz.raft.state_machine import MACHINES

_NO_CONTEXT: Any = None
"""Settings and options contain no servers and no times, so their converters need no context."""

_OPTIONS = convert.table_of(
    Options, machine=convert.plain(one_of(*MACHINES)), reads=convert.plain(one_of(*READS))
)
_CHANGEABLE = {name: _OPTIONS[name] for name in CHANGEABLE}
_RARE = (
    "pre_vote",
    "check_quorum",
    "reads",
    "clock_drift",
    "sessions",
    "campaign",
    "parallel_write",
)
"""Options that a recording contains only if they differ from the default value."""


def _encode_options(options: Options) -> dict[str, Json]:
    data, usual = convert.write_fields(_OPTIONS, options, None, _NO_CONTEXT), Options()
    return {
        name: value
        for name, value in data.items()
        if name not in _RARE or value != getattr(usual, name)
    }


def _decode_options(value: Json) -> Options:
    return Options(**convert.read_fields(_OPTIONS, mapping(value), None, _NO_CONTEXT))


def decode_changed_options(value: Json) -> dict[str, bool | int | str]:
    """Read the options that a user has changed since the start of the recording."""
    return convert.read_fields(_CHANGEABLE, mapping(value), None, _NO_CONTEXT)


def _speed(value: Json) -> float:
    low, high = CLOCK_SPEEDS
    if isinstance(value, bool) or not isinstance(value, int | float) or not low <= value <= high:
        raise InvalidValue(f"expected a clock speed from {low:g} to {high:g}")
    return value


_TIMING = {
    "election_timeout_us": convert.SPAN,
    "heartbeat_us": convert.DURATION,
    "disk_us": convert.SPAN,
    "apply_us": convert.DURATION,
    "clock": convert.plain(_speed),
}


def _changes(table: convert.Table) -> convert.Converter:
    """Return a converter for a dictionary that contains some of the settings in ``table``."""
    return convert.plain(
        lambda value: convert.read_fields(table, mapping(value), None, _NO_CONTEXT),
        lambda value: {
            name: table[name].write(it, None, _NO_CONTEXT) for name, it in value.items()
        },
    )


CHANGED_TIMING = _changes(_TIMING)
"""The converter for the timers, disks and clocks that a user has changed for all servers."""

OWN_SETTINGS = _changes(_TIMING | _CHANGEABLE)
"""The converter for the options and settings in which one server differs from all servers."""

LOAD_RATE = convert.plain(lambda value: integer(value, 0, MOST_LOAD))
DEADLINE = convert.plain(lambda value: integer(value, 1, LONGEST_DEADLINE_US))
_OF_LOAD = {"load": LOAD_RATE, "deadline_us": DEADLINE}
"""Settings that a recording contains only if the run starts with a load."""

_SETTINGS = convert.table_of(
    Settings,
    load=None,
    deadline_us=None,
    servers=None,
    members=None,
    start=None,
    sites=None,
    retries_in_turn=None,
    rechecks=None,
    remembers_leader=None,
    inherits_links=None,
    limits_protection=None,
    ignores_removed=None,
    answers_only_asked=None,
    interrupts_writes=None,
    seed=convert.plain(lambda value: integer(value, 0, 1 << 63)),
    options=convert.plain(_decode_options, _encode_options),
    **{
        field.name: convert.DURATION if field.type is int else convert.SPAN
        for field in attrs.fields(Settings)
        if field.name.endswith("_us") and field.name not in _OF_LOAD
    },
)

SETTINGS = frozenset(_SETTINGS)
"""The settings whose values are unknown if a recording does not contain them.

``members`` is not one of these settings. If a recording does not contain ``members``, all servers
vote.
"""


def encode_log_times(times: TimeDisplay) -> dict[str, Json]:
    """Return the field ``logs`` of a header."""
    if not times.is_known:
        return {"times_known": False}
    rough: dict[str, Json] = {} if times.is_exact else {"precision_us": times.precision_us}
    if times.day_us is None:
        return {"start_us": times.start_us, **rough}
    return {"time_of_day_us": times.day_us, **rough}


def decode_log_times(value: Json) -> TimeDisplay:
    """Read the field ``logs`` of a header."""
    data = mapping(value)
    known_keys(data, frozenset({"time_of_day_us", "times_known", "start_us", "precision_us"}))
    day_us = get(data, "time_of_day_us", lambda it: integer(it, 0, DAY_US - 1), None)
    is_known = get(data, "times_known", truth, default=True)
    precision_us = get(data, "precision_us", lambda it: integer(it, 1, DAY_US), US_PER_MS)
    return TimeDisplay(day_us, is_known, get(data, "start_us", integer, 0), precision_us)


def encode_settings(settings: Settings, untold: Iterable[str] = ()) -> dict[str, Json]:
    """Return the settings as JSON data. Leave out the settings in ``untold``, which are unknown."""
    data = convert.write_fields(_SETTINGS, settings, None, _NO_CONTEXT)
    if settings.load:
        data |= convert.write_fields(_OF_LOAD, settings, None, _NO_CONTEXT)
    if settings.members:
        data["members"] = settings.members
    if settings.sites:
        data["sites"] = SITES.write(settings.sites, None, _NO_CONTEXT)
    return {field: value for field, value in data.items() if field not in set(untold)}


def decode_settings(value: Json, servers: int) -> tuple[Settings, frozenset[str]]:
    """Read the settings. Return the settings, and the names of the settings that are missing."""
    table = {
        **_SETTINGS,
        **_OF_LOAD,
        "members": convert.plain(lambda it: integer(it, 0, servers)),
        "sites": SITES,
    }
    data = convert.read_fields(table, mapping(value), None, _NO_CONTEXT)
    settings = Settings(servers=servers, **data)
    if fault := settings.sites.fault(servers):
        raise InvalidValue(fault, "sites")
    return settings, SETTINGS - data.keys()
