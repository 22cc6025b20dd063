"""Write the sites of a cluster to a recording, and read them."""

from raftviz.core.recordings import field_converters as convert
from raftviz.core.recordings import json_validation as valid
from raftviz.core.recordings.json_validation import InvalidValue, Json, get, need
from raftviz.core.sim.links.sites import RoundTrip, Site, Sites
from raftviz.core.sim.settings import MAX_SERVERS


def _read_site(value: Json) -> Site:
    data = valid.mapping(value)
    valid.known_keys(data, frozenset({"name", "servers", "clients", "has_other_clients"}))
    return Site(
        need(data, "name", valid.text),
        get(data, "servers", lambda servers: valid.each(servers, _read_server), ()),
        get(data, "clients", lambda clients: valid.each(clients, _read_client), ()),
        get(data, "has_other_clients", valid.truth, default=False),
    )


def _read_server(value: Json) -> int:
    return valid.integer(value, 1, MAX_SERVERS)


def _read_client(value: Json) -> int:
    return -valid.integer(value, 1)


def _read_round_trip(value: Json) -> RoundTrip:
    data = valid.mapping(value)
    valid.known_keys(data, frozenset({"one", "other", "time_us"}))
    one, other = (need(data, end, valid.text) for end in ("one", "other"))
    return RoundTrip(one, other, need(data, "time_us", valid.duration))


def _read_sites(value: Json) -> Sites:
    data = valid.mapping(value)
    valid.known_keys(data, frozenset({"sites", "round_trips"}))
    sites = Sites(
        need(data, "sites", lambda items: valid.each(items, _read_site)),
        get(data, "round_trips", lambda items: valid.each(items, _read_round_trip), ()),
    )
    if fault := sites.fault(max((max(site.servers) for site in sites if site.servers), default=1)):
        raise InvalidValue(fault)
    return sites


def _write_sites(sites: Sites) -> Json:
    return {
        "sites": [
            {
                "name": site.name,
                "servers": [*site.servers],
                "clients": [-client for client in site.clients],
                "has_other_clients": site.has_other_clients,
            }
            for site in sites
        ],
        "round_trips": [
            {"one": trip.one, "other": trip.other, "time_us": trip.time_us}
            for trip in sites.round_trips
        ],
    }


SITES = convert.plain(_read_sites, _write_sites)
"""The converter for ``Sites``. Servers and clients are stored as their numbers, such as 1 for S1 or C1."""
