"""Read and write the ``site`` and ``round-trip`` lines of a ``.raft`` file."""

import re
from collections.abc import Iterator

import attrs

from raftviz.core.scenario.tokens import TokenStream
from raftviz.core.sim.links.sites import (
    RoundTrip,
    Site,
    Sites,
    new_site_fault,
    round_trip_fault,
    site_text,
)
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import duration_text, ms_words, span_words
from raftviz.raft.addresses import Address, standard_name
from raftviz.system.input_errors import did_you_mean

_OTHER_CLIENTS = "clients"


def read_site(line: TokenStream) -> Sites:
    """Read the rest of a ``site`` line, and return the sites with the new one."""
    sites, first = line.sites, line.site_word()
    name = " ".join(first.text.split())
    if fault := new_site_fault(name, sites.names):
        raise line.error(fault, first)
    homes = {address: site.name for site in sites for address in (*site.servers, *site.clients)}
    has_other_clients = False
    line.split_links()
    while (word := line.peek()) is not None:
        if line.accept(_OTHER_CLIENTS):
            has_other_clients = True
            continue
        address = _read_resident(line, name)
        if address in homes:
            message = f"{standard_name(address)} is already in {homes[address]}, and it can only be in one site"
            raise line.error(message, word)
        homes[address] = name
    own = sorted((address for address, home in homes.items() if home == name), key=abs)
    servers = tuple(address for address in own if address > 0)
    clients = tuple(address for address in own if address < 0)
    return attrs.evolve(sites, sites=(*sites, Site(name, servers, clients, has_other_clients)))


def _read_resident(line: TokenStream, site: str) -> Address:
    word = line.take("a server or a client")
    if re.fullmatch(r"[sc]\d+", word.keyword):
        line.at -= 1
        return int(line.any_server())
    hint = did_you_mean(word.text, [_OTHER_CLIENTS])
    if not hint and line.words[line.at - 2].text == site and word.text.isalpha():
        hint = f'. Put a name with spaces in quotation marks, as in "{site} {word.text}".'
    message = (
        f"expected a server such as “S3”, a client such as “C1”, or “clients”, but found {word}"
    )
    raise line.error(message + hint, word)


def read_round_trip(line: TokenStream) -> Sites:
    """Read the rest of a ``round-trip`` line, and return the sites with this time."""
    sites, first = line.sites, line.peek()
    if not sites:
        raise line.error("“round-trip” lines must come after the “site” lines", line.words[0])
    one, other = line.site(), line.site()
    word = line.peek()
    trip = RoundTrip(one, other, line.duration())
    if fault := round_trip_fault(trip):
        raise line.error(fault, first if one == other else word)
    if any({known.one, known.other} == {one, other} for known in sites.round_trips):
        raise line.error(f"an earlier line sets the round trip between {one} and {other}", first)
    return sites.with_round_trip(one, other, trip.time_us)


def distance_warning(settings: Settings) -> str:
    """Return a sentence if two sites are closer than the servers inside a site, or an empty text."""
    for trip in settings.sites.round_trips:
        if trip.time_us < 2 * settings.latency_us[0]:
            return (
                f"The round trip between {trip.one} and {trip.other} ({ms_words(trip.time_us)}) is shorter than "
                f"one inside a site, where “latency” is {span_words(settings.latency_us)} one way. Set a lower "
                "latency, such as “latency=1ms”."
            )
    return ""


def site_lines(sites: Sites) -> Iterator[str]:
    """Yield the lines that describe the sites."""
    for site in sites:
        words = ["site", site_text(site.name), *map(standard_name, (*site.servers, *site.clients))]
        if site.has_other_clients:
            words.append(_OTHER_CLIENTS)
        yield " ".join(words)
    for trip in sites.round_trips:
        yield f"round-trip {site_text(trip.one)} {site_text(trip.other)} {duration_text(trip.time_us)}"
