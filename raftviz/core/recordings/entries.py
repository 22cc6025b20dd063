"""Write log entries to a recording, and read them. The same applies to their commands and members.

An entry is a list: index, term, command, client, serial number and session.

- If the command is ``null``, the entry is a no-op.
- If the entry changes the members of the cluster, it contains the new members instead of a command.
- If the list ends after the term, the command is unknown.
- If the session is missing, the client did not have to register.
"""

from collections.abc import Iterable, Mapping

from raftviz.core.recordings import json_validation as valid
from raftviz.core.recordings.address_map import Names
from raftviz.core.recordings.json_validation import InvalidValue, Json, get, read_at
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.raft.log import Command, Entry
from raftviz.raft.quorum import Configuration

KnownEntries = Mapping[tuple[int, int], Entry]
"""Log entries with their commands, by the index and the term of the entry.

Some lines of a recording contain only the index and the term of an entry. The reader then finds the
command here.
"""


def encode_entry(entry: Entry, names: Names) -> list[Json]:
    """Convert a log entry to a list for JSON."""
    command = entry.command
    if entry.configuration is not None:
        return [entry.index, entry.term, encode_configuration(entry.configuration, names)]
    if command is UNKNOWN_COMMAND:
        return [entry.index, entry.term]
    if command is None:
        return [entry.index, entry.term, None]
    if not command.client and not command.serial:
        return [entry.index, entry.term, command.text]
    return [entry.index, entry.term, *encode_command(command, names)]


def encode_command(command: Command, names: Names) -> list[Json]:
    """Convert a command to a list for JSON: its text, client, serial number and session.

    If the client has no session, the list is shorter.
    """
    session = [command.session] if command.session else []
    return [command.text, names.of(command.client), command.serial, *session]


def decode_command(value: Json, names: Names) -> Command:
    """Read a command from a list in JSON data."""
    fields = valid.items(value)
    if len(fields) not in (3, 4):
        raise InvalidValue("expected a list of the form [command, client, serial number]")
    return _decode_command(fields, 0, names)


def _decode_command(fields: list[Json], first: int, names: Names) -> Command:
    words = read_at(fields, first, valid.text)
    client = read_at(fields, first + 1, names.client_or_nobody)
    numbers = [read_at(fields, at, valid.integer) for at in range(first + 2, len(fields))]
    return Command(words, client, *numbers)


def encode_entries(entries: Iterable[Entry], names: Names) -> list[Json]:
    """Convert log entries to lists for JSON."""
    return [encode_entry(entry, names) for entry in entries]


class Entries:
    """Reads log entries from JSON data. To save memory, equal entries share one object."""

    def __init__(self, names: Names, known: KnownEntries, *, is_complete: bool = True) -> None:
        self.lacks_clients = False
        """Whether the recording contains an entry without the client that sent the command."""
        self._is_complete = is_complete
        self.names = names
        self._prescanned = known
        self._known: dict[tuple[int, int], Entry] = {}

    def entries(self, value: Json) -> tuple[Entry, ...]:
        """Read a list of log entries. Raises InvalidValue if their indexes are not consecutive."""
        found: list[Entry] = []
        for at in range(len(valid.items(value))):
            entry = read_at(value, at, self._entry)
            if found and entry.index != found[-1].index + 1:
                raise InvalidValue(
                    f"expected entry {found[-1].index + 1}, but found entry {entry.index}", at, 0
                )
            found.append(entry)
        return tuple(found)

    def _entry(self, value: Json) -> Entry:
        fields = valid.items(value)
        if len(fields) not in (2, 3, 5, 6):
            raise InvalidValue(
                "expected a list of the form [index, term, command] or [index, term, command, "
                "client, serial number]"
            )
        index = read_at(fields, 0, lambda it: valid.integer(it, 1))
        term = read_at(fields, 1, valid.term)
        known = self._known.get((index, term))
        entry = self._read(fields, index, term)
        # A client can also send the command “?”, which is the text of UNKNOWN_COMMAND. So compare
        # the commands with “is” instead of “==”.
        alike = known is not None and (known.command is UNKNOWN_COMMAND) == (
            entry.command is UNKNOWN_COMMAND
        )
        if known is not None and alike and known == entry:
            return known
        self._known[index, term] = entry
        return entry

    def _read(self, fields: list[Json], index: int, term: int) -> Entry:
        if len(fields) == 2:
            self.lacks_clients = not self._is_complete
            return self._prescanned.get((index, term)) or Entry(index, term, UNKNOWN_COMMAND)
        if len(fields) == 3 and isinstance(fields[2], dict):
            configuration = read_at(fields, 2, lambda it: decode_configuration(it, self.names))
            return Entry(index, term, None, configuration)
        return Entry(index, term, self._command(fields))

    def _command(self, fields: list[Json]) -> Command | None:
        if fields[2] is None:
            return None
        if len(fields) == 3:
            self.lacks_clients = not self._is_complete
            return Command(read_at(fields, 2, valid.text))
        return _decode_command(fields, 2, self.names)


# Write and read the members of a cluster, such as {"voters": ["S1", "S2"], "learners": ["S3"]}

MEMBERS = ("voters", "outgoing", "learners", "leaving", "permanent", "promoted")
"""The keys in the JSON data of a cluster's members. If a group is empty, its key is left out."""


def encode_configuration(configuration: Configuration, names: Names) -> dict[str, Json]:
    """Convert the members of a cluster to JSON data."""
    data = {part: [names.of(server) for server in getattr(configuration, part)] for part in MEMBERS}
    return {part: servers for part, servers in data.items() if servers}


def decode_configuration(value: Json, names: Names) -> Configuration:
    """Read the members of a cluster from JSON data."""
    data = valid.mapping(value)
    valid.known_keys(data, frozenset(MEMBERS))
    parts = (get(data, part, lambda it: valid.each(it, names.server), ()) for part in MEMBERS)
    voters, *others = (tuple(sorted({*part})) for part in parts)
    if not voters:
        raise InvalidValue("“voters” must contain at least one server")
    return Configuration(voters, *others)
