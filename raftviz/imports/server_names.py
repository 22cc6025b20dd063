"""Find out which names in logs mean the same server.

A server has several names. For example, the first lines of an etcd log contain the name that people
know, and all other lines contain its id. People see the name that they know best.
"""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence

from raftviz.imports.log_facts import IDENTITY, SERVERS
from raftviz.imports.log_file import LogFile
from raftviz.imports.observations import Observation
from raftviz.recordings.address_map import is_reserved
from raftviz.recordings.schema import NOBODY
from raftviz.scenario.errors import ScriptError
from raftviz.system.text_rules import LONGEST_NAME, without_control_characters

MAX_SERVERS = 51
"""The maximum number of servers in a recording."""

_NOBODY = ("", "-", "0", "none", "nil", "<nil>", "null", NOBODY)

_OPAQUE = re.compile(r"[0-9a-f]{8,}(-[0-9a-f]+)*|.*:\d+", re.IGNORECASE)
"""Ids and network addresses. People know the server by another name, if it has one."""


class ServerNames:
    """The servers of a cluster, as numbers from 1 on, for all their names in the logs."""

    def __init__(self, files: Sequence[LogFile]) -> None:
        self._parents: dict[str, str] = {}
        self._ranks: dict[str, int] = {}
        self._known: dict[str, int] = {}
        labels = [file.source.stem or "server" for file in files]
        self.writers = {
            writer
            for file, label in zip(files, labels, strict=True)
            for writer in self._add_file(file, label)
        }
        """The keys of the programs that wrote lines about themselves. Other logs are about all servers."""
        self.shown = self._number()
        """The names that people know best, in the order of the numbers."""

    def of(self, name: str) -> int:
        """Return the number of the server with this name. If there is no such server, return 0."""
        number = self._known.get(name)
        if number is None:
            plain = name if "\0" in name else _plain(name.split(maxsplit=1)[0])
            number = self._known[name] = self._numbers.get(self._find(plain), 0)
        return number

    def about(self, one: Observation, file: LogFile) -> int:
        """Return the server that a line is about."""
        for key in IDENTITY:
            if name := one.facts.get(key):
                return self.of(name)
        return self.of(writer_key(file, one.writer.name))

    def _find(self, name: str) -> str:
        parents = self._parents
        while (parent := parents.setdefault(name, name)) != name:
            parents[name] = parents[parent]
            name = parent
        return name

    def _join(self, one: str, other: str) -> None:
        self._parents[self._find(one)] = self._find(other)

    def _add(self, name: str, rank: int) -> str:
        """Note a name. The lower its rank, the better people know it."""
        self._find(name)
        self._ranks[name] = min(rank, self._ranks.get(name, rank))
        return name

    def _add_file(self, file: LogFile, file_label: str) -> list[str]:
        """Collect the names in a file. Return the programs that wrote lines about themselves."""
        about: dict[str, set[str]] = {}
        for one in file.observations.names:
            writer, facts = writer_key(file, one.writer.name), one.facts
            known = self._add_names(facts)
            states = about.setdefault(writer, set())
            if "server" not in facts:
                for name in known:
                    self._join(name, writer)
            elif one.has_state:
                states.add(known[0])
        found = []
        for writer, servers in about.items():
            label = writer.rsplit("\0", 1)[1]
            if not label and len({self._find(name) for name in servers}) > 1:
                continue  # this is the log of a test or of a cluster, and not of one server
            self._join(self._add(label or file_label, 2 if label else 3), writer)
            for name in servers:
                self._join(name, writer)
            found.append(writer)
        return found

    def _add_names(self, facts: Mapping[str, str]) -> list[str]:
        """Collect the names in a line. Return the names of the server that the line is about."""
        known = [
            self._add(_plain(facts[key]), 0 if key == "name" else 1)
            for key in IDENTITY
            if key in facts
        ]
        for name in known[1:]:
            self._join(name, known[0])
        for key in SERVERS:
            if key in facts and facts[key].lower() not in _NOBODY:
                # Some lines contain several names of a server, such as its id and its address.
                first, *others = (self._add(_plain(name), 1) for name in facts[key].split())
                for name in others:
                    self._join(name, first)
        for name in members_in(facts.get("members", "")):
            self._add(name, 1)
        return known

    def _number(self) -> list[str]:
        groups = defaultdict(list)
        for name in self._parents:
            if "\0" not in name:
                groups[self._find(name)].append(name)
        titles = {
            key: _allowed(
                min(
                    names, key=lambda name: (bool(_OPAQUE.fullmatch(name)), self._ranks[name], name)
                )
            )
            for key, names in groups.items()
        }
        if len(titles) > MAX_SERVERS:
            raise ScriptError(
                f"these logs mention {len(titles)} servers, but raftviz shows at most {MAX_SERVERS}. "
                "Check that all files are logs of one cluster."
            )
        ordered = sorted(titles, key=lambda key: _natural(titles[key]))
        self._numbers = {key: number for number, key in enumerate(ordered, 1)}
        return [titles[key] for key in ordered]


def writer_key(file: LogFile, writer: str) -> str:
    """Return a unique name for the program that wrote a log, or its lines with the prefix ``writer``."""
    return f"{file.source.name}\0{writer}"


def members_in(text: str) -> list[str]:
    """Return the servers in a list of members, such as ``"n1","n2"`` or ``1:{},2:{}``."""
    return [_plain(name) for name in re.findall(r"[\w.-]+(?::\d+)?", text)]


def _plain(name: str) -> str:
    """Return a name as other lines write it."""
    name = name.strip("'\"").removeprefix("http://").removeprefix("https://").rstrip("/")
    # etcd writes ids as hexadecimal numbers, except in the list of the members.
    return f"{int(name):x}" if len(name) > 15 and name.isdecimal() else name


def _allowed(name: str) -> str:
    """Return a name that a server in a recording can have."""
    name = without_control_characters(f"server {name}" if is_reserved(name) else name)
    return name if len(name) <= LONGEST_NAME else f"{name[: LONGEST_NAME - 1]}…"


def _natural(name: str) -> list[tuple[int, str]]:
    """Return a key that sorts “n10” after “n9”."""
    return [
        (int(part), "") if part.isdecimal() else (-1, part) for part in re.split(r"(\d+)", name)
    ]
