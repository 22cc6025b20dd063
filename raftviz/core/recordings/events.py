"""Read the events of a recording, and write them.

An event contains its kind, its time, the server or client to which it belongs, the new state of this
server or client, and the messages that it sends.
"""

from typing import assert_never

import attrs

from raftviz.core.properties.properties import BY_NAME
from raftviz.core.recordings import json_validation as valid
from raftviz.core.recordings.branch_reader import BranchBeingRead
from raftviz.core.recordings.clients_and_network import (
    decode_client,
    decode_network,
    encode_client,
    encode_network,
    unknown_client,
)
from raftviz.core.recordings.field_converters import JsonObject
from raftviz.core.recordings.flights import FlightReader, encode_ended_message, encode_sent_message
from raftviz.core.recordings.json_validation import InvalidValue, Json, get, inside, need
from raftviz.core.recordings.reasons import Reasons, reason_out
from raftviz.core.recordings.schema import NETWORK_NAME
from raftviz.core.recordings.server_builder import DecodeContext, unknown_host
from raftviz.core.recordings.server_changes import decode_host, encode_host_delta, with_known_status
from raftviz.core.scenario.action_grammar import act_from_text, act_to_text
from raftviz.core.sim.actions.types import MessageAction
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.events import (
    ActionPerformed,
    Applied,
    Delivered,
    Event,
    Lost,
    TimedOut,
    UnexplainedChange,
    Woke,
    Wrote,
)
from raftviz.core.sim.history import NETWORK, Part, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import ms
from raftviz.raft.addresses import Address
from raftviz.raft.reasons import Explanation
from raftviz.system.input_errors import ScriptError

_KINDS: dict[str, tuple[type[Event], tuple[str, ...]]] = {
    "deliver": (Delivered, ("message", "waits")),
    "lose": (Lost, ("message", "why")),
    "timeout": (TimedOut, ()),
    "write": (Wrote, ("failed",)),
    "apply": (Applied, ()),
    "wake": (Woke, ()),
    "act": (ActionPerformed, ("act", "in_vain", "message", "is_part")),
    "note": (UnexplainedChange, ("text", "violates")),
}
"""The kinds of events in a recording, with the type of the event and the fields that only this kind has."""

_ALL = ("kind", "number", "branch", "time_us", "part", "cause", "state", "sends", "reasons")
EVENTS = {kind: frozenset((*_ALL, *own)) for kind, (_, own) in _KINDS.items()}
"""The kinds of events in a recording, and the fields that an event of each kind can contain."""

_property_name = valid.one_of(*BY_NAME)

_KIND_OF = {event: kind for kind, (event, _) in _KINDS.items()}


class EventReader:
    """Reads the events of a recording and adds them to a branch."""

    def __init__(self, context: DecodeContext, flights: FlightReader, servers: int) -> None:
        self._context = context
        self._flights = flights
        self._servers = servers
        self._reasons = Reasons(context.names.naming)

    def read(self, track: BranchBeingRead, data: JsonObject, time_us: int) -> None:
        """Read an event and add it to a branch. Raises InvalidValue if the event is invalid."""
        kind = data["kind"]
        fields = EVENTS[kind]
        valid.known_keys(data, fields)
        number = get(data, "number", valid.integer, track.next_number)
        if number < track.next_number:
            wrong = f"event numbers must increase: expected at least {track.next_number}, but found {number}"
            raise InvalidValue(wrong, "number")
        if time_us < track.time_us:
            previous = f"{track.time_us / ms(1):,.3f} ms"
            raise InvalidValue(
                f"this time is earlier than the previous event's ({previous})", "time_us"
            )
        track.advance_to(time_us)
        event, part = self._event(track, data)
        if isinstance(event, ActionPerformed) and event.act.creates_server and part > 0:
            self._create_server(track, part)
        self._check_exists(track, part, "part")
        after = self._after(track, event, part, data)
        # If the recording does not say what caused the arrival of a message, it was the event that sent it.
        usual_cause = event.flight.cause if isinstance(event, Delivered | Lost) else -1
        cause = get(data, "cause", lambda it: self._cause(track, it), usual_cause)
        sends = data.get("sends", [])
        flights = self._flights.sent(track, sends, part) if sends != [] else ()
        for flight in flights:
            self._check_exists(track, max(flight.source, flight.target), "sends")
        because: tuple[Explanation, ...] = get(
            data, "reasons", lambda it: valid.each(it, self._reasons.reason), ()
        )
        track.append(number, event, cause, part, after, because, flights)

    def _create_server(self, track: BranchBeingRead, server: int) -> None:
        if server != max(track.parts) + 1:
            raise InvalidValue(
                "this action must create the first server that doesn't exist yet", "part"
            )
        track.parts[server] = unknown_host(server, self._context.blank)

    def _check_exists(self, track: BranchBeingRead, part: Address, field: str) -> None:
        if part > 0 and part not in track.parts:
            name = self._context.names.of(part)
            raise InvalidValue(f"{name} hasn't been created by a “new-server” action yet", field)

    def _cause(self, track: BranchBeingRead, value: Json) -> int:
        return -1 if value is None else track.event(valid.integer(value))

    def _event(self, track: BranchBeingRead, data: JsonObject) -> tuple[Event, Address]:
        """Read an event, and the address of the server, the client or the network to which it belongs."""
        kind, names = data["kind"], self._context.names
        if kind == "deliver":
            return self._deliver(track, data)
        if kind == "lose":
            return self._lose(track, data)
        if kind == "act":
            return self._act(data), get(data, "part", names.part, NETWORK)
        part = need(data, "part", names.address if kind in ("wake", "note") else names.server)
        match kind:
            case "write":
                return Wrote(part, get(data, "failed", valid.truth, default=False)), part
            case "note":
                text = get(data, "text", valid.sentence, "")
                return UnexplainedChange(
                    part, text, get(data, "violates", _property_name, "")
                ), part
        event: Event = TimedOut(part) if kind == "timeout" else Woke(part)
        return (Applied(part) if kind == "apply" else event), part

    def _deliver(self, track: BranchBeingRead, data: JsonObject) -> tuple[Event, Address]:
        flight = self._flights.ended(track, data)
        if get(data, "part", self._context.names.address, flight.target) != flight.target:
            receiver = self._context.names.of(flight.target)
            raise InvalidValue(
                f"the message was sent to {receiver}, not to {valid.shown(data['part'])}", "part"
            )
        waits = get(data, "waits", valid.truth, default=False)
        return Delivered(flight, waits), flight.target

    def _lose(self, track: BranchBeingRead, data: JsonObject) -> tuple[Event, Address]:
        flight = self._flights.ended(track, data)
        why = get(data, "why", valid.sentence, "loss")
        if data.get("part", NETWORK_NAME) != NETWORK_NAME:
            raise InvalidValue(f"for a lost message, “part” must be “{NETWORK_NAME}”", "part")
        return Lost(flight, why), NETWORK

    def _act(self, data: JsonObject) -> ActionPerformed:
        words = need(data, "act", valid.text)
        try:
            act = act_from_text(words, self._servers)
        except ScriptError as error:
            raise InvalidValue(f"invalid action: {error.message}", "act") from None
        if isinstance(act, MessageAction):
            message = get(data, "message", valid.mapping, {})
            valid.known_keys(message, frozenset({"id"}))
            choice = attrs.evolve(act.choice, id=get(message, "id", valid.integer, None))
            act = attrs.evolve(act, choice=choice)
        is_part = get(data, "is_part", valid.truth, default=False)
        return ActionPerformed(act, get(data, "in_vain", valid.sentence, ""), is_part=is_part)

    def _after(self, track: BranchBeingRead, event: Event, part: Address, data: JsonObject) -> Part:
        """Read the new state of the server, the client or the network to which the event belongs."""
        state = data.get("state", {})
        before = track.parts.get(part) or unknown_client(part)
        waits = isinstance(event, Delivered) and event.waits
        if isinstance(before, Host) and not (
            waits or isinstance(event, ActionPerformed | UnexplainedChange)
        ):
            before = with_known_status(
                before
            )  # only a running server has events of the other kinds
        self._context.arrived = event.flight if isinstance(event, Delivered) else None
        with inside("state"):
            return decode_part(before, state, self._context) if state else before


def decode_part(before: Part, value: Json, context: DecodeContext) -> Part:
    """Read the new state of a server, a client or the network."""
    if isinstance(before, Host):
        return decode_host(before, value, context)
    if isinstance(before, Client):
        return decode_client(before, value, context)
    return decode_network(before, value, context)


# Write events


def encode_event(record: Record, number: int, branch: int, context: DecodeContext) -> JsonObject:
    """Convert an event to JSON data. ``number`` and ``branch`` are the numbers of the event and its branch."""
    event, part = record.event, record.part
    data: JsonObject = {
        "kind": _KIND_OF[type(event)],
        "number": number,
        "branch": branch,
        "time_us": record.time_us,
        "part": context.names.of(part) if part != NETWORK else NETWORK_NAME,
    }
    if record.cause >= 0:
        data["cause"] = record.cause
    elif isinstance(event, Delivered | Lost) and event.flight.cause >= 0:
        # If the field “cause” is missing, the reader of the file assumes that this event was caused
        # by the event that sent the message. So write explicitly that there is no cause.
        data["cause"] = None
    data |= _own_fields(event, context)
    before = unknown_host(part, context.blank) if record.creates_server else record.before
    state = encode_part(before, record.after, context)
    if state:
        data["state"] = state
    if record.flights:
        data["sends"] = [
            encode_sent_message(flight, number, record.time_us, context)
            for flight in record.flights
        ]
    if record.because:
        data["reasons"] = [reason_out(because) for because in record.because]
    return data


def _own_fields(event: Event, context: DecodeContext) -> JsonObject:
    match event:
        case Delivered(flight=flight, waits=waits):
            data: JsonObject = {"message": encode_ended_message(flight, context)}
            return {**data, "waits": True} if waits else data
        case Lost(flight=flight, why=why):
            return {"message": encode_ended_message(flight, context), "why": why}
        case Wrote(failed=True):
            return {"failed": True}
        case ActionPerformed(act=act, note=note):
            said: JsonObject = {"act": act_to_text(act)}
            if isinstance(act, MessageAction) and act.choice.id is not None:
                said["message"] = {"id": act.choice.id}
            if event.is_part:
                said["is_part"] = True
            return {**said, "in_vain": note} if note else said
        case UnexplainedChange(text=text, violates=violates):
            return {
                key: field_value
                for key, field_value in (("text", text), ("violates", violates))
                if field_value
            }
        case TimedOut() | Wrote() | Applied() | Woke():
            return {}
        case _:
            assert_never(event)


def encode_part(before: Part | None, after: Part, context: DecodeContext) -> JsonObject:
    """Convert the new state of a server, a client or the network to JSON data."""
    if isinstance(after, Host):
        assert isinstance(before, Host)  # a new server has an empty host
        return encode_host_delta(before, after, context)
    if before is after or before == after:
        return {}
    if isinstance(after, Client):
        return encode_client(after, context, before)
    return encode_network(after, context, before)
