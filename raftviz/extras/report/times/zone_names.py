"""The names of time zones, such as “CEST”, and their offsets from UTC.

A name with several meanings, such as “PST”, counts if the logs also contain its other season, such
as “PDT”. Otherwise, its times have no zone. If their file also has other zones, they are unknown.
"""

from collections.abc import Collection

ZONE_HOURS = {
    "Z": 0, "UT": 0, "UTC": 0, "GMT": 0, "WET": 0, "WEZ": 0, "BST": 1, "WEST": 1, "WESZ": 1,
    "CET": 1, "MET": 1, "MEZ": 1, "CEST": 2, "MEST": 2, "MESZ": 2, "EET": 2, "EEST": 3, "MSK": 3, "IDT": 3,
    "WAT": 1, "CAT": 2, "SAST": 2, "EAT": 3, "PKT": 5, "WIB": 7, "HKT": 8, "SGT": 8, "JST": 9, "KST": 9,
    "AWST": 8, "ACST": 9.5, "ACDT": 10.5, "AEST": 10, "AEDT": 11, "NZST": 12, "NZDT": 13,
    "BRT": -3, "BRST": -2, "CLT": -4, "CLST": -3, "NST": -3.5, "NDT": -2.5, "ADT": -3, "EST": -5, "EDT": -4,
    "CDT": -5, "MST": -7, "MDT": -6, "PDT": -7, "AKST": -9, "AKDT": -8, "HST": -10, "HDT": -9,
}  # fmt: skip
"""The names that have only one usual meaning. For example, “CST” has three."""

_SEASONS = {
    ("PST", "PDT"): -8,
    ("CST", "CDT"): -6,
    ("AST", "ADT"): -4,
    ("IST", "IDT"): 2,
    ("IST", "GMT"): 1,
}
"""Names with several meanings, each with the name of its other season, and the hours that it then means."""


def is_zone_name(word: str) -> bool:
    """Return whether a word after a time has the form of the name of a zone."""
    return word in ZONE_HOURS or (len(word) in (3, 4) and word.endswith("T") and word != "CRIT")


def hours_by_season(own: Collection[str], others: Collection[str]) -> dict[str, int]:
    """Return the hours of the unclear names in a log whose other season is also in some log."""
    # Servers in all countries can write GMT.
    seasons = {*own, *(name for name in others if name != "GMT")}
    return {
        name: hours for (name, other), hours in _SEASONS.items() if name in own and other in seasons
    }
