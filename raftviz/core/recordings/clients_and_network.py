"""Write the states of clients and of the network to a recording, and read them.

If one field of a client changes, the recording contains all fields of the client again. The same is
true for the network. Fields that only few clusters need are left out while they have their default
value.
"""

from typing import Any

from msgspec.structs import replace

from raftviz.core.recordings import field_converters as convert
from raftviz.core.recordings import json_validation as valid
from raftviz.core.recordings.field_converters import Converter, JsonObject, Table
from raftviz.core.recordings.json_validation import InvalidValue, Json, get, need
from raftviz.core.recordings.server_builder import DecodeContext
from raftviz.core.recordings.settings import (
    CHANGED_TIMING,
    DEADLINE,
    LOAD_RATE,
    OWN_SETTINGS,
    decode_changed_options,
)
from raftviz.core.recordings.sites import SITES
from raftviz.core.sim.clients.client import Client, LoadNotes, Operation
from raftviz.core.sim.links.network import NOTHING, Link, LinkQuality, Load, Network
from raftviz.core.sim.partial_state import OF_CLIENT, PartlyKnownClient, PartlyKnownNetwork
from raftviz.core.sim.settings import Settings
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command

_RARE = (
    "session",
    "waiting",
    "load",
    "reseed",
    "options",
    "timing",
    "overrides",
    "server_variants",
    "is_overruled",
    "is_whiteboard",
    "later_links",
    "sites",
    "isolated",
)
"""Fields that are left out while they are 0 or empty."""


def _write(table: Table, state: Any, before: Any, context: DecodeContext) -> JsonObject:
    return {
        name: value
        for name, value in convert.write_fields(table, state, None, context).items()
        if name not in _RARE or getattr(state, name) or getattr(before, name, None)
    }


# Read and write clients

OPERATION = frozenset(
    {"command", "serial", "session", "invoked_us", "asked", "attempts", "turn", "followed", "waits"}
)


def _write_operation(operation: Operation, _: object, context: DecodeContext) -> JsonObject:
    command = operation.command
    followed: list[Json] = [context.names.of(server) for server in operation.followed]
    return {
        "command": command.text,
        "serial": command.serial,
        **({"session": command.session} if command.session else {}),
        "invoked_us": operation.invoked_us,
        "asked": context.names.of(operation.asked),
        "attempts": operation.attempts,
        **({"turn": context.names.of(operation.turn)} if operation.turn else {}),
        **({"followed": followed} if followed else {}),
        **({"waits": True} if operation.waits else {}),
    }


def _read_operation(value: Json, _: object, context: DecodeContext) -> Operation:
    data = valid.mapping(value)
    valid.known_keys(data, OPERATION)
    return Operation(
        Command(
            need(data, "command", valid.text),
            serial=get(data, "serial", valid.integer, 0),
            session=get(data, "session", valid.integer, 0),
        ),
        get(data, "invoked_us", context.clock.instant, 0),
        need(data, "asked", context.names.server),
        get(data, "attempts", valid.integer, 1),
        get(data, "turn", context.names.server, 0),
        get(data, "followed", lambda servers: valid.each(servers, context.names.server), ()),
        get(data, "waits", valid.truth, default=False),
    )


CLIENT = convert.table_of(
    Client,
    id=None,
    operation=convert.optional(Converter(_read_operation, _write_operation)),
    leader=convert.SERVER_OR_NOBODY,
    wake_us=convert.TIME_OR_NEVER,
    every_us=convert.DURATION,
    next_us=convert.TIME_OR_NEVER,
    load=convert.optional(convert.object_of(LoadNotes, leader=convert.SERVER_OR_NOBODY)),
)


def encode_client(client: Client, context: DecodeContext, before: object = None) -> JsonObject:
    """Convert the state of a client to JSON data. Unknown fields have the value None.

    ``before`` is the previous state of the client. Fields with default values are left out if they have
    not changed.
    """
    return {**_write(CLIENT, client, before, context), **dict.fromkeys(client.unknown)}


def decode_client(before: Client, value: Json, context: DecodeContext) -> Client:
    """Read the new state of a client from JSON data. Missing fields have the same value as in ``before``."""
    data = valid.mapping(value)
    valid.known_keys(data, CLIENT)
    missing = {name for name, item in data.items() if item is None}
    unknown = before.unknown - data.keys() | missing & set(OF_CLIENT)
    known = {name: item for name, item in data.items() if name not in missing}
    values = {name: getattr(before, name) for name in CLIENT}
    values |= convert.read_fields(CLIENT, known, before, context)
    operation = values["operation"]
    if operation is not None:
        command = replace(operation.command, client=before.id)
        values["operation"] = replace(operation, command=command)
    if unknown:
        return PartlyKnownClient(before.id, **values, unknown=unknown)
    return Client(before.id, **values)


# Read and write the network

_QUALITY = convert.changes_of(LinkQuality, latency_us=convert.SPAN)
_OWN_QUALITY = Converter(
    lambda value, _, context: _QUALITY.read(value, LinkQuality((0, 0)), context), _QUALITY.write
)


def _read_link(value: Json, _: object, context: DecodeContext) -> Link:
    ends = valid.text(value).split(" -> ")
    if len(ends) != 2:
        raise InvalidValue(f"expected a link, such as “S1 -> S2”, but found {valid.shown(value)}")
    return context.names.address(ends[0]), context.names.address(ends[1])


def _write_link(link: Link, _: object, context: DecodeContext) -> str:
    return " -> ".join(context.names.of(end) for end in link)


def _for_single_servers(converter: Converter) -> Converter:
    """Return a converter for values of single servers. JSON data contains all of them, not only changes."""
    read, write = convert.by_server(converter)
    return Converter(lambda value, _, context: read(value, None, context), write)


NETWORK = convert.table_of(
    Network,
    quality=_QUALITY,
    links=Converter(
        lambda value, _, context: valid.pairs(
            value,
            lambda link: _read_link(link, None, context),
            lambda own: _OWN_QUALITY.read(own, None, context),
        ),
        lambda value, _, context: {
            _write_link(link, None, context): _QUALITY.write(own, None, context)
            for link, own in value.items()
        },
    ),
    later_links=_for_single_servers(_OWN_QUALITY),
    cuts=convert.several(Converter(_read_link, _write_link), frozenset),
    options=convert.plain(decode_changed_options, dict),
    sites=SITES,
    isolated=convert.several(convert.plain(valid.text), frozenset),
    timing=CHANGED_TIMING,
    load=convert.changes_of(Load, rate=LOAD_RATE, deadline_us=DEADLINE),
    overrides=_for_single_servers(OWN_SETTINGS),
    server_variants=_for_single_servers(convert.converter_of(tuple[str, ...])),
)


def encode_network(network: Network, context: DecodeContext, before: object = None) -> JsonObject:
    """Convert the state of the network to JSON data, without unknown fields.

    ``before`` is the previous state of the network. Fields with default values are left out if they
    have not changed.
    """
    data = _write(NETWORK, network, before, context)
    return {name: value for name, value in data.items() if name not in network.unknown}


def decode_network(before: Network, value: Json, context: DecodeContext) -> Network:
    """Read the new state of the network from JSON data. Missing fields are the same as in ``before``."""
    values = {name: getattr(before, name) for name in NETWORK}
    data = convert.read_fields(NETWORK, valid.mapping(value), before, context)
    values |= data
    sites = values["sites"]
    if strangers := sorted(values["isolated"].difference(sites.names)):
        raise InvalidValue(sites.unknown_text(strangers[0]), "isolated")
    if any(server > len(context.names.servers) for site in sites for server in site.servers):
        raise InvalidValue("a site has a server that the recording doesn't list", "sites")
    unknown = before.unknown - data.keys()
    return PartlyKnownNetwork(**values, unknown=unknown) if unknown else Network(**values)


# Create the states before the first event of a recording


def unknown_client(address: Address) -> Client:
    """Return a client whose state is unknown, because the recording has not described it yet."""
    return PartlyKnownClient(address, unknown=frozenset(OF_CLIENT))


def unknown_network(settings: Settings, untold: frozenset[str]) -> Network:
    """Return the state of the network before the first event.

    ``untold`` contains the names of the settings that the recording leaves out.
    """
    unknown = frozenset({"quality"}) if "latency_us" in untold else NOTHING
    if unknown:
        return PartlyKnownNetwork(settings.quality, sites=settings.sites, unknown=unknown)
    return Network(settings.quality, sites=settings.sites)
