"""What the form of *Sites* contains, its presets, and how its texts become the settings of a cluster."""

from itertools import combinations, count, islice
from typing import NamedTuple

import attrs

from raftviz.core.scenario.typed_text import (
    TypedTextError,
    duration_us,
    keyword,
    range_ends,
    whole_number,
)
from raftviz.core.sim.links.network import LONGEST_DEADLINE_US, MOST_LOAD
from raftviz.core.sim.links.sites import (
    LONGEST_ROUND_TRIP_US,
    RoundTrip,
    Site,
    Sites,
    new_site_fault,
)
from raftviz.core.sim.server_settings import LONGEST_SETTING_US, SHORTEST_TIMER_US
from raftviz.core.sim.settings import MAX_SERVERS, Settings
from raftviz.core.sim.units import duration_words, in_ms

USUAL_LOAD = 20
"""The writes per second that the form suggests for a cluster's first sites."""

_SHORTEST_ROUND_TRIP_US = 10


class SiteTexts(NamedTuple):
    """The fields of one site."""

    name: str
    servers: str
    has_clients: bool


class PlacementTexts(NamedTuple):
    """The sites, and their round trips in ms: one for each pair, in the order of ``combinations``."""

    sites: tuple[SiteTexts, ...]
    round_trips: tuple[str, ...]
    inside: str = "1"


class ClusterDraft(NamedTuple):
    """All fields of the form, as they were typed."""

    placement: PlacementTexts
    timeout: str
    load: str
    deadline: str
    disk: str


def _preset(noun: str, sizes: tuple[int, ...], *round_trips_ms: int) -> PlacementTexts:
    sites = [
        SiteTexts(f"{noun} {letter}", str(size), has_clients=True)
        for letter, size in zip("ABC", sizes, strict=False)
    ]
    return PlacementTexts(tuple(sites), tuple(map(str, round_trips_ms)))


PRESETS = {
    "Three regions, 2 + 2 + 1": _preset("Region", (2, 2, 1), 30, 70, 90),
    "Three zones of one region": _preset("Zone", (1, 1, 1), 2, 2, 2),
    "Two sites, 3 + 2": _preset("Site", (3, 2), 30),
    "One site": _preset("Site", (3,)),
}
"""The placements to start from. A cluster without sites gets the first one."""


class FieldError(ValueError):
    """A field has a text that can't be used. ``field`` is the object name of its widget."""

    def __init__(self, field: str, message: str) -> None:
        super().__init__(message)
        self.field = field


def _ms_field(time_us: int) -> str:
    return f"{in_ms(time_us):.10g}"


def draft_of(settings: Settings) -> ClusterDraft:
    """Return the form's texts for a cluster."""
    sites, placement, load = settings.sites, next(iter(PRESETS.values())), settings.load
    if sites:
        rows = (
            SiteTexts(it.name, str(len(it.servers)), it.name in sites.load_sites) for it in sites
        )
        trips = (_ms_field(sites.round_trip_us(*two)) for two in combinations(sites.names, 2))
        placement = PlacementTexts(tuple(rows), tuple(trips), _ms_field(sum(settings.latency_us)))
    timeout = "–".join(map(_ms_field, settings.election_timeout_us))
    load = load if sites else load or USUAL_LOAD
    disk = "–".join(dict.fromkeys(map(_ms_field, settings.disk_us)))
    return ClusterDraft(placement, timeout, str(load), _ms_field(settings.deadline_us), disk)


def settings_from(draft: ClusterDraft, usual: Settings) -> Settings:
    """Return the ``usual`` settings with those of the form. Raises FieldError."""
    sites, latency_us = _read_sites(draft.placement, usual.sites), usual.latency_us
    inside_us = _read_time("inside", draft.placement.inside, 0, LONGEST_ROUND_TRIP_US)
    if inside_us != sum(latency_us):  # An unchanged field keeps a range of latencies.
        latency_us = inside_us // 2, inside_us // 2
    return attrs.evolve(
        usual,
        servers=sum(len(site.servers) for site in sites),
        sites=sites,
        latency_us=latency_us,
        election_timeout_us=_read_timeout(draft.timeout),
        disk_us=_read_range("disk", draft.disk, 0),
        load=_read_count("load", draft.load, MOST_LOAD),
        deadline_us=_read_time("deadline", draft.deadline, SHORTEST_TIMER_US, LONGEST_DEADLINE_US),
    )


def _read_sites(texts: PlacementTexts, before: Sites) -> Sites:
    """Number the servers from the first site to the last. A site keeps the clients that a scenario gave it."""
    sites, numbers = list[Site](), count(1)
    clients = {site.name: site.clients for site in before}
    for at, row in enumerate(texts.sites):
        name = " ".join(row.name.split())
        if fault := new_site_fault(name, [site.name for site in sites]):
            raise FieldError(f"name-{at}", f"{fault[0].upper()}{fault[1:].removesuffix('.')}.")
        servers = islice(numbers, _read_count(f"servers-{at}", row.servers, MAX_SERVERS))
        sites.append(Site(name, tuple(servers), clients.get(name, ()), row.has_clients))
    if not 0 < sum(len(site.servers) for site in sites) <= MAX_SERVERS:
        raise FieldError("servers-0", f"The sites need 1 to {MAX_SERVERS} servers in all.")
    if not any(site.has_other_clients for site in sites):
        raise FieldError("clients-0", "Choose at least one site for the clients.")
    limits = _SHORTEST_ROUND_TRIP_US, LONGEST_ROUND_TRIP_US
    trips = [
        RoundTrip(
            sites[one].name, sites[other].name, _read_time(f"trip-{one}-{other}", text, *limits)
        )
        for (one, other), text in zip(
            combinations(range(len(sites)), 2), texts.round_trips, strict=True
        )
    ]
    return Sites(tuple(sites), tuple(trips))


def _read_count(field: str, text: str, most: int) -> int:
    number = whole_number(text.strip() or "0")
    if number is None or number > most:
        raise FieldError(field, f"Enter a whole number from 0 to {most:,}.")
    return number


def _read_time(field: str, text: str, least_us: int, most_us: int) -> int:
    """Return a time in µs. Without a unit, the text is in ms."""
    try:
        time_us = duration_us(text.strip(), "ms")
    except TypedTextError as error:
        raise FieldError(field, str(error)) from error
    if time_us is None or not least_us <= time_us <= most_us:
        limits = f"{duration_words(least_us)} to {duration_words(most_us)}"
        raise FieldError(field, f"Enter a time from {limits}.")
    return time_us


def _read_timeout(text: str) -> tuple[int, int]:
    """Return a range. As in the paper, a single time T means T to 2T, since equal timeouts split votes."""
    if range_ends(keyword(text)) is None:
        low_us = _read_time("timeout", text, SHORTEST_TIMER_US, LONGEST_SETTING_US // 2)
        return low_us, 2 * low_us
    return _read_range("timeout", text, SHORTEST_TIMER_US)


def _read_range(field: str, text: str, least_us: int) -> tuple[int, int]:
    ends = range_ends(keyword(text)) or (text, text)
    low_us, high_us = (_read_time(field, end, least_us, LONGEST_SETTING_US) for end in ends)
    if low_us > high_us:
        raise FieldError(field, "Write the shorter time first, as in 150–300.")
    return low_us, high_us
