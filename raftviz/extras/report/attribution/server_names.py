"""Find out which names in logs mean the same server.

A server has at most one name of each sort: an id, an address, and a name that people know. Two names mean the
same server if a line contains both, or if a process calls itself by both. Only an address can pass to another
server. Such an address means the server that had it at the time of the line.
"""

import re
from bisect import bisect_right
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from operator import itemgetter

from raftviz.extras.report.attribution.log_parts import LineStream, LogPart
from raftviz.extras.report.attribution.name_forms import form_of

UNNAMED = "\0"
"""The first character of a key for a server whose lines do not name it."""


class ServerNames:
    """The groups of names that mean the same server. One name of each group is its key."""

    def __init__(self, parts: Sequence[LogPart], shared: Collection[str] = ()) -> None:
        """Join the names in some lines. Several servers use the ``shared`` names, so these mean none."""
        signatures = {signature for part in parts for signature in part.first_us}
        own = {pair for signature in signatures for pair in signature.own}
        self._ids = {name for key, name in own if key in ("server", "id")}
        self._words = {name for key, name in own if key in ("name", "address")}
        self._words |= {
            name for signature in signatures for name in signature.about if len(signature.about) > 1
        }
        self._words |= {
            name
            for signature in signatures
            for names in signature.mentioned
            if names[1:]
            for name in names
        }
        self.uses_addresses = any(key == "address" for key, _ in own) and not any(
            key == "server" for key, _ in own
        )
        """Whether the servers call themselves by their addresses."""
        # 0 stands for no server, unless the servers are counted from 0.
        has_zero = any(
            "0" in (*signature.members, *signature.about) for signature in signatures
        ) or any(name == "0" or re.fullmatch(r"[A-Za-z]0", name) for _, name in own)
        has_zero |= any(part.log.pattern.counts_from_zero for part in parts)
        self._nobody = {*shared, *(() if has_zero else ("0",))}
        self._parents: dict[str, str] = {}
        self._groups: dict[str, set[str]] = {}
        self._holders: dict[str, list[tuple[int, str]]] = {}
        """For each address that several servers had, since when each of them had it."""
        alone = self._of_one_process(parts)
        self._join_all([link for part in parts for link in self._links(part, alone)])
        self._join_numbers()
        self._join_hosts()

    def key(self, name: str, time_us: int = 0) -> str:
        """Return the key of the server that has this name at this time, or "" if it means no server."""
        if name in self._nobody:
            return ""
        if holders := self._holders.get(name):
            _, name = holders[max(0, bisect_right(holders, time_us, key=itemgetter(0)) - 1)]
        if name not in self._parents:
            self._parents[name], self._groups[name] = name, {name}
        return self._parents[name]

    def key_of(self, names: Iterable[str], time_us: int) -> str:
        """Return the key of a server with several names. An address counts last."""
        ordered = sorted(names, key=lambda name: name in self._holders)
        return next(filter(None, (self.key(name, time_us) for name in ordered)), "")

    def is_reused(self, name: str) -> bool:
        """Return whether a name is an address that has passed from one server to another."""
        return name in self._holders

    def named(self, name: str) -> str:
        """Return the key of the server with this name or host, or "" if there is none."""
        if name in self._parents:
            return self.key(name)
        found = {
            key
            for other_name, key in self._parents.items()
            if other_name.startswith((f"{name}.", f"{name}:"))
        }
        return found.pop() if len(found) == 1 else ""

    def names(self, key: str) -> set[str]:
        """Return all names of a server."""
        return {name for name in self._groups[self.key(key)] if not name.startswith(UNNAMED)}

    def sort(self, name: str) -> str:
        """Return whether a name is an “address”, an “id”, or a “name” that people have chosen."""
        if (form := form_of(name)) != "word":
            return form
        return "name" if name in self._words and name not in self._ids else "id"

    def differences(self, name: str, other: str) -> set[str]:
        """Return the sorts of names in which two servers differ."""
        if self.key(name) == self.key(other):
            return set()
        return self._sorts(name) & self._sorts(other)

    def join(self, name: str, other: str) -> None:
        """Note that two names mean the same server."""
        name, other = sorted(
            (self.key(name), self.key(other)), key=lambda key: len(self._groups[key])
        )
        if name != other:
            moved = self._groups.pop(name)
            self._groups[other] |= moved
            self._parents |= dict.fromkeys(moved, other)

    def _sorts(self, key: str) -> set[str]:
        return set(map(self.sort, self.names(key)))

    def _own_names(self, part: LogPart) -> list[str]:
        return [name for name in part.own_names if name not in self._nobody]

    def _of_one_process(self, parts: Sequence[LogPart]) -> set[LogPart]:
        """Return the parts whose own names all mean one server.

        In a merged file, a part can have the name of a server that starts and the id of one that runs.
        """
        mixed: set[LineStream] = set()
        starting: dict[LogPart, set[str]] = {}
        for part in parts:
            own = self._own_names(part)
            if len(set(map(self.sort, own))) < len(own):
                mixed.add(part.stream)
            starts = (signature for signature in part.first_us if signature.event == "start")
            starting[part] = {self.sort(name) for signature in starts for _, name in signature.own}
        start_with_ids = {part.stream for part in parts if "id" in starting[part]}
        return {
            part
            for part, sorts in starting.items()
            if part.stream not in mixed
            and not part.has_broken_start
            and ("id" in sorts or not sorts or part.stream not in start_with_ids)
        }

    def _links(self, part: LogPart, alone: set[LogPart]) -> Iterable[tuple[int, Sequence[str]]]:
        """Yield groups of names that mean one server, each with the time of a line that says so."""
        for signature, time_us in part.first_us.items():
            for names in (
                [name for _, name in signature.own],
                signature.about,
                *signature.mentioned,
            ):
                yield time_us, names
            yield from ((time_us, (name,)) for name in signature.members)
        if part in alone:
            yield part.start_us, self._own_names(part)

    def _join_all(self, links: Iterable[tuple[int, Sequence[str]]]) -> None:
        uses: dict[str, list[tuple[int, str]]] = defaultdict(list)
        for time_us, told in links:
            names = [name for name in told if self.key(name)]
            lasting = [name for name in names if form_of(name) != "address"] or names[:1]
            for name in names:
                if name in lasting or form_of(lasting[0]) == "address":
                    self.join(name, lasting[0])
                else:
                    uses[name].append((time_us, lasting[0]))
        for address, users in uses.items():
            self._settle(address, sorted(users))

    def _settle(self, address: str, users: list[tuple[int, str]]) -> None:
        """Join an address with the servers that had it, if they can be one server."""
        since = {self.key(name): time_us for time_us, name in reversed(users)}
        pairs = [(name, other) for name in since for other in since if name < other]
        differences = {sort for pair in pairs for sort in self.differences(*pair)}
        # After it has lost its data, a server of Nomad or Consul has a new id.
        if not differences or (differences == {"id"} and self.uses_addresses):
            for key in since:
                self.join(address, key)
            return
        for other_name, other in sorted(
            pairs, key=lambda pair: abs(since[pair[0]] - since[pair[1]])
        ):
            if not self.differences(other_name, other):
                self.join(other_name, other)
        self._holders[address] = users

    def _join_hosts(self) -> None:
        """Join “beta” with “beta:8201” if this is the only address on a host with this name."""
        addresses: dict[str, list[str]] = defaultdict(list)
        for name in self._parents:
            if form_of(name) == "address":
                addresses[name.rpartition(":")[0].partition(".")[0]].append(name)
        for host, (address, *others) in addresses.items():
            is_name = host in self._parents and not host.isdecimal()
            if is_name and not (
                others or self.is_reused(address) or self.differences(host, address)
            ):
                self.join(host, address)

    def _join_numbers(self) -> None:
        """Join “1” with “S1” if the servers write their names in this way."""
        numbered = [
            found for name in self._ids if (found := re.fullmatch(r"([A-Za-z]+)(\d+)", name))
        ]
        if len(numbered) == len(self._ids) and len({found[1] for found in numbered}) == 1:
            for name in [name for name in self._parents if name.isdecimal()]:
                self.join(name, f"{numbered[0][1]}{name}")
