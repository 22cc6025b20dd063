"""Convert the arguments of Python programs. The parser of the scenario language checks all values."""

import os
import warnings
from collections.abc import Iterable, Mapping, Sequence
from numbers import Integral, Real

import attrs

from raftviz.api.errors import Error, as_error
from raftviz.core.scenario.cluster_grammar import SETTINGS, read_settings, read_variant
from raftviz.core.scenario.site_grammar import read_round_trip, read_site
from raftviz.core.scenario.tokens import Token, TokenStream, tokenize
from raftviz.core.sim.links.sites import Sites
from raftviz.core.sim.settings import MAX_SERVERS, Settings
from raftviz.system.input_errors import ScriptError, check_name

SettingValue = bool | float | str | Sequence[float] | None
"""The value of a setting, such as ``True``, ``50``, ``(150, 300)`` or ``"10%"``."""

FileName = str | os.PathLike[str]


def settings_of(
    servers: int, variants: str | Iterable[str], keywords: Mapping[str, SettingValue]
) -> Settings:
    """Return the settings of a cluster. Raises Error."""
    fields = {setting.key: setting.field for setting in SETTINGS}
    settings = Settings(servers=number_of("servers", servers, 1, MAX_SERVERS))
    words = []
    with as_error(ValueError):
        for key, value in keywords.items():
            check_name(
                "setting", key, (*fields, "servers", "variants", "title", "sites", "round_trips")
            )
            words.append(
                f"{key}={setting_text(value, 'ms' if fields[key].endswith('_us') else '')}"
            )
    try:
        settings = read_settings(_line(*words), Token("cluster", 0), settings)
    except ScriptError as error:
        where = f"{words[error.column - 1]}: " if 0 < error.column <= len(words) else ""
        raise Error(where + error.message) from None
    with as_error(ScriptError):
        for name in _names(variants):
            line = _line(name)
            enabled = read_variant(line, settings.variants)
            for doubt in line.warnings:
                warnings.warn(doubt.cause, stacklevel=3)
            settings = attrs.evolve(settings, variants=enabled)
    return settings


def with_sites(settings: Settings, sites: object, round_trips: object) -> Settings:
    """Return the settings with these sites. Raises Error."""
    if not (isinstance(sites, Mapping) and isinstance(round_trips, Mapping)):
        raise Error("sites and round_trips must be dictionaries, as in sites={'Oslo': 'S1 S2'}")
    found = settings.sites
    with as_error(ScriptError):
        for site, residents in sites.items():
            words = tokenize(text_of(residents, "a site's servers, such as 'S1 S2'"), 0)
            found = read_site(_site_line(settings.servers, found, [site], words))
        for pair, time_ms in round_trips.items():
            if not (isinstance(pair, tuple) and len(pair) == 2 and found):
                raise Error(
                    f"expected two of the sites, such as ('Oslo', 'Rome'), but found {pair!r}"
                )
            words = [Token(setting_text(time_ms, "ms"), 0)]
            found = read_round_trip(_site_line(settings.servers, found, pair, words))
    if fault := found.fault(settings.servers):
        raise Error(fault)
    return attrs.evolve(settings, sites=found)


def _site_line(servers: int, sites: Sites, names: Iterable[str], rest: list[Token]) -> TokenStream:
    quoted = [Token(text_of(name, "a site's name"), 0, quoted=True) for name in names]
    line = TokenStream([*quoted, *rest], 0, 0, servers)
    line.sites = sites
    return line


def number_of(name: str, value: int, low: int, high: int) -> int:
    """Return the argument ``name`` as a whole number from ``low`` to ``high``. Raises Error."""
    try:
        return _line(setting_text(value, "")).count(low, high)
    except ScriptError as error:
        raise Error(f"{name}={value!r}: {error.message}") from None


def duration_us(time_ms: float) -> int:
    """Return a number of milliseconds in µs. Raises Error."""
    with as_error(ScriptError):
        return _line(setting_text(time_ms, "ms")).duration()


def text_of(value: object, expected: str) -> str:
    """Return an argument that must be a text. Raises Error."""
    if not isinstance(value, str):
        raise Error(f"expected {expected}, but found {value!r}")
    return str(value)  # files can't store a subclass, such as NumPy's string


def file_name(path: object) -> str:
    """Return a path as a text, with the home folder instead of ``~``. Raises Error."""
    name = os.fspath(path) if isinstance(path, os.PathLike) else path
    name = text_of(name or None, "a file name")
    return os.path.expanduser(name)  # noqa: PTH111 - Path raises an error for “~unknown”


def _names(value: object) -> list[str]:
    """Return the names in an argument that contains one name, several names or none."""
    if isinstance(value, Iterable) and not isinstance(value, str):
        return [*map(str, value)]
    return [str(value)] if value else []


def _line(*words: str) -> TokenStream:
    """Return a line with these words. The column of a word is its number, from 1."""
    return TokenStream([Token(word, at) for at, word in enumerate(words, 1)], 0, 0, MAX_SERVERS)


def setting_text(value: object, unit: str) -> str:
    """Return a value as a scenario would contain it. Numbers get the unit ``unit``."""
    if hasattr(value, "tolist"):  # a number or an array of NumPy
        value = value.tolist()
    if value is None or isinstance(value, bool):
        return "on" if value else "off"
    if isinstance(value, tuple | list) and len(value) == 2:
        return "..".join(setting_text(end, unit) for end in value)
    if isinstance(value, Integral):
        return f"{value}{unit}"
    if isinstance(value, Real):
        whole, _, part = f"{float(value):.10f}".partition(".")
        return f"{whole}.{part.rstrip('0') or 0}{unit}" if part else whole
    return str(value)
