"""Write and read how each event changed the state of a server.

If raftviz writes a recording, the line of an event always contains the most important fields of the
server, such as the role and the term. The line contains other fields only if they have changed.

A field is unknown until a line contains its value. The value ``null`` makes the field unknown
again. A new role, a new term or a crash also makes some fields unknown, unless the same line
contains their values.
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple, get_args

import attrs
from msgspec.structs import replace

from raftviz.core.recordings import field_converters as convert
from raftviz.core.recordings import json_validation as valid
from raftviz.core.recordings import storage
from raftviz.core.recordings.field_converters import Converter, JsonObject
from raftviz.core.recordings.json_validation import InvalidValue, Json, get, need
from raftviz.core.recordings.log_changes import ReadLog, decode_log_changes, encode_log_changes
from raftviz.core.recordings.schema import ROLES, STATUSES
from raftviz.core.recordings.server_builder import NO_TIMER, DecodeContext, HostBuilder
from raftviz.core.sim.actions.types import RestoreBackup, Wipe
from raftviz.core.sim.host import Disk, Host, PendingApply, Status
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.partial_state import OF_HOST, OF_ROLES, PartlyKnownHost
from raftviz.core.sim.server_fields import SERVER_FIELDS, PartField
from raftviz.raft import server as roles
from raftviz.raft.log import Log
from raftviz.system.class_fields import fields_of, with_changes

FRESH: dict[str, tuple[roles.Role, tuple[str, ...]]] = {
    "follower": (roles.Follower(), ("leader",)),
    "pre-candidate": (roles.PreCandidate(frozenset()), ("votes",)),
    "candidate": (roles.Candidate(frozenset()), ("votes",)),
    "leader": (roles.Leader({}, {}, {}), ("next_index", "match_index")),
}
"""For each role: the state of a server that has just changed to this role.

The names are those of the fields whose values are unknown until the recording contains them.
"""

_ROLE_NAMES = {type(role): name for name, (role, _) in FRESH.items()}


class FieldFormat(NamedTuple):
    """How a recording stores a field of a server.

    - ``attribute``: the attribute of ``HostBuilder`` that contains the value. If only some roles have
      the field, ``roles`` contains their names, and the role has the attribute.
    - ``read`` and ``write`` convert the value. They receive the value, its previous value and the
      ``HostBuilder``.
    - ``unknown``: the name in ``Host.unknown`` if the value is ``null``. If it is empty, the value
      cannot be ``null``. The attribute then gets the value ``placeholder``.
    """

    attribute: str
    read: Callable[[Any, Any, HostBuilder], Any]
    write: Callable[[Any, Any, HostBuilder], Json] = lambda value, _, __: value
    unknown: str = ""
    placeholder: object = 0
    roles: tuple[str, ...] = ()


# Read and write single fields

_status_text, _role_text = valid.one_of(*STATUSES), valid.one_of(*ROLES)


def _read_status(value: Json, old: Status | None, draft: HostBuilder) -> Status:
    status = Status(_status_text(value))
    if status is Status.CRASHED and old is not Status.CRASHED:
        draft.crash()
    return status


def _read_role(value: Json, old: roles.Role | None, draft: HostBuilder) -> roles.Role:
    """Read the role. If it has changed, the fields of the new role, such as the votes, are unknown at first."""
    fresh, unknown = FRESH[_role_text(value)]
    if type(fresh) is type(old):
        return old
    draft.unknown.difference_update(OF_ROLES)
    draft.unknown.update(unknown)
    return fresh


def _read_log(value: Json, old: ReadLog | None, draft: HostBuilder) -> ReadLog:
    if value == "durable":
        return ReadLog(draft.durable.log, hidden=False)
    entries = draft.context.entries
    entries.lacks_clients = False
    read = decode_log_changes(old, value, entries)
    if entries.lacks_clients:
        draft.unknown.add("clients")
    return read


def _write_log(new: ReadLog, old: ReadLog | None, draft: HostBuilder) -> Json:
    durable = draft.before.disk.durable.log
    if old is not None and new.log is durable and old.log is not durable and not new.hidden:
        return "durable"  # the new log in memory is equal to the log on the server's disk
    return encode_log_changes(old, new, draft.context.names)


def _read_timer(value: Json, _: object, draft: HostBuilder) -> tuple[int, int, int]:
    if value == "none":
        return NO_TIMER
    data, clock = valid.mapping(value), draft.context.clock
    valid.known_keys(data, frozenset({"from_us", "until_us", "cause"}))
    until, since = (need(data, "until_us", clock.alarm), need(data, "from_us", clock.instant))
    return until, since, get(data, "cause", lambda it: valid.integer(it, -1), -1)


def _write_timer(timer: tuple[int, int, int], _: object, __: HostBuilder) -> Json:
    until, since, cause = timer
    if timer == NO_TIMER:
        return "none"
    return {"from_us": since, "until_us": convert.when(until), "cause": cause}


def _read_backlog(value: Json, old: tuple[Flight, ...], draft: HostBuilder) -> tuple[Flight, ...]:
    arrived = draft.context.arrived
    waiting = {flight.id: flight for flight in (*old, *([arrived] if arrived else []))}

    def find(item: Json) -> Flight:
        if type(item) is not int or item not in waiting:
            raise InvalidValue(
                f"“backlog” contains message {valid.shown(item)}, which didn't arrive while the server was paused"
            )
        return waiting[item]

    return valid.each(value, find)


_TRANSFER = convert.object_of(roles.SnapshotTransfer, {"text": ""})


def _read_transfer(
    value: Json, old: roles.SnapshotTransfer | None, context: DecodeContext
) -> roles.SnapshotTransfer:
    transfer: roles.SnapshotTransfer = _TRANSFER.read(value, old, context)
    return transfer if transfer.text or old is None else attrs.evolve(transfer, text=old.text)


def _write_transfer(
    transfer: roles.SnapshotTransfer | None,
    old: roles.SnapshotTransfer | None,
    context: DecodeContext,
) -> Json:
    """Return the progress of a leader that sends a snapshot to a follower, as JSON data.

    The text of the snapshot can be long, so only the first line about this snapshot contains it.
    """
    if transfer is None:
        return {}
    known = old is not None and old.text == transfer.text
    written = attrs.evolve(transfer, text="") if known else transfer
    return _TRANSFER.write(written, old, context)


_WINDOW = convert.object_of(
    roles.ReplicationWindow, transfer=Converter(_read_transfer, _write_transfer)
)


def _read_window(value: Json, old: roles.ReplicationWindow | None, context: DecodeContext) -> Any:
    # Recordings of old versions contain the field “offset”, which is no longer used.
    data = {key: item for key, item in valid.mapping(value).items() if key != "offset"}
    return _WINDOW.read(data, old, context)


# The table of all fields

_CONVERTERS = {
    "current_term": convert.TERM,
    "voted_for": convert.SERVER_OR_NOBODY,
    "leader": convert.SERVER_OR_NOBODY,
    "flow": convert.by_server(Converter(_read_window, _WINDOW.write)),
    "waiting_clients": convert.several(
        convert.object_of(roles.WaitingClient, client=convert.ADDRESS)
    ),
    "batch_us": convert.TIME_OR_NEVER,
    "applies": convert.several(
        convert.object_of(
            PendingApply,
            {"index": 0, "due_us": 0, "cause": 0},
            due_us=convert.TIME_OR_NEVER,
            cause=convert.plain(lambda value: valid.integer(value, -1)),
        )
    ),
    "lost_by": convert.plain(valid.one_of(Wipe.word, RestoreBackup.word)),
    "refuses": convert.plain(valid.sentence),
}
"""The converters of fields whose type does not determine the format."""

_OWNERS: dict[str, tuple[Any, ...]] = {
    "": (Host,),
    "disk": (Disk,),
    "server": (roles.Server,),
    "server.role": get_args(roles.Role),
}


def _format_of(field: PartField) -> FieldFormat:
    """Return the format of a field that has its own attribute. Its type determines the format."""
    path, _, attribute = field.path.rpartition(".")
    owners = [kind for kind in _OWNERS[path] if hasattr(kind, attribute)]
    kind: Any = fields_of(owners[0])[attribute].type
    read, write = _CONVERTERS.get(field.name) or convert.converter_of(kind)
    roles = tuple(name for name, (role, _) in FRESH.items() if type(role) in owners)
    is_null = field.name in OF_HOST or field.name == "granted"
    return FieldFormat(
        attribute,
        lambda value, old, draft: read(value, old, draft.context),
        lambda value, old, draft: write(value, old, draft.context),
        field.unknown if is_null else "",
        getattr(FRESH[roles[0]][0], attribute) if roles else 0,
        roles,
    )


_SEPARATE = ("server.log.", "server.role.tasks.", "disk.durable.")
"""The fields in these objects have no format of their own, because the whole object has one."""

_FIRST = {
    "status": FieldFormat(
        "status", _read_status, lambda status, _, __: status.value, "status", Status.UP
    ),
    "role": FieldFormat(
        "role", _read_role, lambda role, _, __: _ROLE_NAMES[type(role)], "role", roles.Follower()
    ),
}
_LAST = {
    "log": FieldFormat("read_log", _read_log, _write_log, "log", ReadLog(Log(), hidden=False)),
    "machine": FieldFormat("machine", storage.read_machine, storage.write_machine, "machine"),
    "sessions": FieldFormat("sessions", storage.read_sessions, storage.write_sessions),
    "machine_fails": FieldFormat("machine_fails", lambda value, _, __: valid.truth(value)),
    "snapshot": FieldFormat("snapshot", storage.read_snapshot, storage.write_snapshot),
    "durable": FieldFormat(
        "durable", storage.read_durable, storage.write_durable, "durable", roles.Persistent()
    ),
    "backup": FieldFormat("backup", storage.read_backup, storage.write_backup),
    "writes": FieldFormat("writes", storage.read_writes, storage.write_writes),
    "image": FieldFormat("image", storage.read_image),
    "timer": FieldFormat("timer", _read_timer, _write_timer, "timer", NO_TIMER),
    "backlog": FieldFormat(
        "backlog", _read_backlog, lambda flights, _, __: [flight.id for flight in flights]
    ),
    "anew": FieldFormat("anew", lambda value, _, __: valid.truth(value)),
}

FORMATS: dict[str, FieldFormat] = {
    **_FIRST,
    **{
        name: _format_of(field)
        for name, field in SERVER_FIELDS.items()
        if name not in _FIRST | _LAST and not field.path.startswith(_SEPARATE)
    },
    **_LAST,
}
"""The formats of all fields of a server, by the name of the field.

The fields are read in this order, because some of them need the new values of earlier fields.
"""

_END_OF_LOG = ("last_log_index", "last_log_term")
KEYS = frozenset({*FORMATS, *_END_OF_LOG})
"""All keys that the state of a server can have in a recording."""

_ALWAYS = ("status", "role", "current_term", "voted_for", "commit_index", "last_applied")
"""The fields that every line about a server contains, if their values are known."""


def decode_host(before: Host, value: Json, context: DecodeContext) -> Host:
    """Return the state of a server after an event.

    ``before`` is the state before the event. ``value`` contains the changes, as JSON data.
    """
    data = valid.mapping(value)
    draft = HostBuilder(before, context)
    valid.known_keys(data, KEYS)
    for key in filter(data.__contains__, FORMATS):
        try:
            _read_field(FORMATS[key], data[key], draft)
        except InvalidValue as wrong:
            wrong.place_inside(key)
            raise
    if draft.current_term != before.server.current_term and "voted_for" not in data:
        # The recording does not say for whom the server voted in the new term.
        draft.unknown.add("voted_for")
        draft.voted_for = 0
    _check_end_of_log(draft, data)
    _check_status(draft, data)
    return draft.finished()


def _read_field(form: FieldFormat, value: Json, draft: HostBuilder) -> None:
    if form.roles and ("role" in draft.unknown or _ROLE_NAMES[type(draft.role)] not in form.roles):
        raise InvalidValue(f"only a {' or a '.join(form.roles)} can have this field")
    if value is None and form.unknown:
        new = form.placeholder
        if form.unknown == "role":
            draft.unknown.difference_update(OF_ROLES)
        draft.unknown.add(form.unknown)
    else:
        new = form.read(value, _value(form, draft), draft)
        draft.unknown.discard(form.unknown)
    if form.roles:
        role: Any = draft.role
        draft.role = with_changes(role, **{form.attribute: new})
    else:
        setattr(draft, form.attribute, new)


def with_known_status(host: Host) -> Host:
    """If the server's status is unknown, mark the server as running, because an event proves this."""
    if "status" not in host.unknown:
        return host
    assert isinstance(host, PartlyKnownHost)  # only a PartlyKnownHost has unknown fields
    return replace(host, unknown=host.unknown - {"status"})


def _check_status(draft: HostBuilder, data: Mapping[str, Json]) -> None:
    """If the role of a server is known, make sure that its status is also known.

    Only a running server has a role. So if a line contains the role but not the status, the server
    is running.
    """
    is_stated = data.get("status") is not None
    if data.get("role") is not None and not is_stated:
        if "status" in draft.unknown or draft.status is Status.CRASHED:
            draft.status = Status.UP
            draft.unknown.discard("status")
    elif "status" in draft.unknown:
        _read_field(FORMATS["role"], None, draft)


def _check_end_of_log(draft: HostBuilder, data: Mapping[str, Json]) -> None:
    """If the log does not end with the entry that the line of the recording names, correct the log.

    If the same line also contains the log itself, raise InvalidValue instead.
    """
    if "last_log_index" not in data:
        if "last_log_term" in data:
            raise InvalidValue("the “last_log_index” field is missing")
        return
    index = need(data, "last_log_index", valid.integer)
    term = need(data, "last_log_term", valid.term) if index else 0
    log = draft.log
    if "log" not in draft.unknown and (log.last_index, log.last_term) == (index, term):
        return
    if "log" in data and data["log"] is not None:
        end = f"entry {log.last_index} from term {log.last_term}"
        raise InvalidValue(
            f"“last_log_index” and “last_log_term” don't match the log on this line, which ends with {end}",
            "last_log_index",
        )
    if "log" not in draft.unknown and index < log.last_index and log.term_at(index) == term:
        draft.log = log.truncate_from(index + 1)
        return
    draft.unknown.discard("log")
    draft.read_log = ReadLog(Log((), index, term), hidden=index > 0)


def encode_host_delta(before: Host, after: Host, context: DecodeContext) -> JsonObject:
    """Return the changes from the state ``before`` to the state ``after`` as JSON data."""
    data: JsonObject = {}
    old, new = HostBuilder(before, context), HostBuilder(after, context)
    new.before = before
    new.anew = after.server is not before.server and after.server == before.server
    if after.status is Status.CRASHED and before.status is not Status.CRASHED:
        old.crash()
    role = roles.role_name(after.server)
    if "role" not in new.unknown:
        old.role = _read_role(role, _value(FORMATS["role"], old), old)
    for name, form in _formats_to_compare(before, after):
        if form.unknown in new.unknown:
            if form.unknown not in old.unknown:
                data[name] = None
        elif not form.roles or (role in form.roles and "role" not in new.unknown):
            was, value = _value(form, old), _value(form, new)
            if (
                name in _ALWAYS
                or form.unknown in old.unknown
                or (was is not value and was != value)
            ):
                data[name] = form.write(value, was, new)
    if "log" not in new.unknown:
        data["last_log_index"], data["last_log_term"] = new.log.last_index, new.log.last_term
    return data


def _formats_to_compare(before: Host, after: Host) -> Iterable[tuple[str, FieldFormat]]:
    """Return the fields that a line can need. Half of the events change neither the memory nor the disk."""
    is_same = after.server is before.server and after.disk is before.disk
    return _OF_HOSTS if is_same and not (before.unknown or after.unknown) else FORMATS.items()


_OF_HOSTS = [
    (name, form)
    for name, form in FORMATS.items()
    if name in (*_ALWAYS, "timer") or form.attribute in fields_of(Host)
]


def _value(form: FieldFormat, draft: HostBuilder) -> Any:
    """Return the value of a field, or None if the value is unknown."""
    if form.unknown in draft.unknown:
        return None
    return getattr(draft.role if form.roles else draft, form.attribute)
