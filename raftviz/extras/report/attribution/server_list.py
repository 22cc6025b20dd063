"""Give the servers of a cluster their numbers, and the names that people know best."""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from raftviz.extras.report.attribution.log_parts import LogPart
from raftviz.extras.report.attribution.name_forms import (
    allowed_name,
    form_of,
    is_server_file,
    natural_order,
)
from raftviz.extras.report.attribution.writers import Writers
from raftviz.system.input_errors import ScriptError

MAX_SERVERS = 51
"""The maximum number of servers in a recording."""


class ServerList:
    """The servers that write or are mentioned in some lines, as numbers from 1 on."""

    def __init__(self, parts: Sequence[LogPart], writers: Writers) -> None:
        """List the servers. Raises ScriptError if there are too many."""
        self._writers, self._names = writers, writers.names
        keys = {part.server for part in parts} | {
            self._names.key_of(names, time_us)
            for part in (*parts, *writers.left_out)
            for signature, time_us in part.first_us.items()
            for names in (
                signature.about,
                *signature.mentioned,
                *((name,) for name in signature.members),
            )
        }
        keys.discard("")
        if len(keys) > MAX_SERVERS:
            raise ScriptError(
                f"these logs mention {len(keys)} servers, but raftviz can only show {MAX_SERVERS}. Check that "
                "all the files come from the same cluster."
            )
        self._own = {part.server for part in parts}
        titles = self._titles(keys)
        self._keys = sorted(keys, key=lambda key: natural_order(titles[key]))
        self._numbers = {key: number for number, key in enumerate(self._keys, 1)}
        self.shown = [titles[key] for key in self._keys]
        """The names that people know best, in the order of the numbers."""

    def number(self, names: Iterable[str], time_us: int = 0) -> int:
        """Return the server with these names at this time, or 0 if there is none."""
        return self._numbers.get(self._names.key_of(names, time_us), 0)

    def may_be_same(self, server: int, other: int) -> bool:
        """Return whether two numbers can mean one server."""
        return server == other or self._writers.may_be_same(
            self._keys[server - 1], self._keys[other - 1]
        )

    def distinct(self) -> list[int]:
        """Return as many servers as possible that certainly differ from each other."""
        keys = sorted(self._keys, key=lambda key: -len(self._names.names(key)))
        orders = sorted(keys, key=lambda key: key not in self._own), keys
        longest = max(map(self._distinct, orders), key=len)
        return sorted(longest)

    def _distinct(self, keys: Iterable[str]) -> list[int]:
        found: list[int] = []
        for number in map(self._numbers.__getitem__, keys):
            if not any(self.may_be_same(number, other) for other in found):
                found.append(number)
        return found

    def _titles(self, keys: set[str]) -> dict[str, str]:
        """Return a different title for each server."""
        hinted: dict[str, list[str]] = defaultdict(list)
        for key in keys:
            for hint in {log.hint for log in self._writers.logs_of(key)}:
                hinted[hint].append(key)
        titles: dict[str, str] = {}
        for key in sorted(keys, key=self._first_line):
            choices = self._choices(key, hinted)
            title = allowed_name(choices[0])
            titles[key] = next(
                name
                for name in (
                    *map(allowed_name, choices),
                    *(f"{title[:20]} ({at + 2})" for at in range(len(keys))),
                )
                if name not in titles.values()
            )
        return titles

    def _first_line(self, key: str) -> tuple[bool, tuple[int, int], list[str]]:
        logs = self._writers.logs_of(key)
        first = min(((log.stream.file, log.parts[0].numbers[0]) for log in logs), default=(0, 0))
        return not self._names.names(key), first, sorted(self._names.names(key))

    def _choices(self, key: str, hinted: dict[str, list[str]]) -> list[str]:
        """Return the possible titles of a server, with the best one first."""
        names, logs = self._names, self._writers.logs_of(key)
        words = [name for name in names.names(key) if form_of(name) == "word"]
        words.sort(key=lambda name: (names.sort(name) != "name", name.isdecimal(), name))
        first = "address" if names.uses_addresses else "id"
        opaque = sorted(
            names.names(key) - {*words}, key=lambda name: (form_of(name) != first, name)
        )
        # The name of a single file often tells only what happened.
        hints = [
            log.hint
            for log in logs
            if len(hinted[log.hint]) == 1
            and names.named(log.hint) in ("", key)
            and (log.stream.writer.name or len(hinted) > 1 or is_server_file(log.hint))
        ]
        unnamed = []
        for log in logs:
            if len(hinted[log.hint]) <= 1:
                unnamed.append(log.hint)
            elif log.stream.writer.pid:
                unnamed.append(f"{log.hint}[{log.stream.writer.pid}]")
            else:
                unnamed.append(f"{log.hint}, part {log.stream.section + 1}")
        return [*words, *hints, *opaque, *unnamed]
