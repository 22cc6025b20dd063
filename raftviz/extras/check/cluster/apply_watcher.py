"""Watch what arrives on ``applyCh`` of all servers: each committed entry, once and in order."""

from collections import defaultdict

from raftviz.extras.check.go_lab.service import (
    EntryApplied,
    Restarted,
    ServiceEvent,
    SnapshotApplied,
    Started,
)
from raftviz.extras.check.program import command_of
from raftviz.extras.check.situations.outcome import MistakeError


class ServerMistakeError(MistakeError):
    """A mistake of one server in a cluster. Without a rule, it breaks the rule of the situation."""

    stands_alone = False

    def __init__(self, server: int, sentence: str, rule: str = "") -> None:
        super().__init__(sentence)
        self.server, self.rule = server, rule


class ApplyError(ServerMistakeError):
    """The service has received something wrong, which violates safety in any situation."""

    stands_alone = True


class DivergenceError(ApplyError):
    """Two services have received different commands. Many mistakes in the log can cause this."""

    stands_alone = False


def value_text(value: int) -> str:
    """Return the command for which a value stands."""
    command = command_of(value)
    return command.text if command else "no command"


class ApplyWatcher:
    """Follows the services. ``see`` raises ApplyError."""

    def __init__(self) -> None:
        self.last: defaultdict[int, int] = defaultdict(int)
        """The index up to which each service has the entries."""
        self.values: dict[int, int] = {}
        """The value that was applied at each index."""
        self.started: dict[int, Started] = {}
        """The latest result of ``Start`` for each value. Only one leader may get a value."""
        self._first: dict[int, int] = {}
        self._repeatable: defaultdict[int, int] = defaultdict(int)

    def has(self, server: int, value: int) -> bool:
        """Return whether a service has received a value, as an entry or in a snapshot."""
        return any(
            at <= self.last[server] and applied == value for at, applied in self.values.items()
        )

    def see(self, event: ServiceEvent) -> None:
        """Note an event."""
        match event:
            case EntryApplied():
                self._see_entry(event)
            case SnapshotApplied():
                self._see_snapshot(event)
            case Restarted():
                self.last[event.server], self._repeatable[event.server] = event.index, 0
            case Started():
                self.started[event.value] = event
                for index, value in self.values.items():
                    if value == event.value:
                        _check_result(event, index)

    def _see_entry(self, entry: EntryApplied) -> None:
        server, index, last = entry.server, entry.index, self.last[entry.server]
        if (index == 0 and not entry.value) or 0 < index <= self._repeatable[server]:
            return
        sent = f"S{server} sent entry {index} ({value_text(entry.value)}) on applyCh"
        if index > last + 1:
            raise ApplyError(
                server, f"{sent}, but the service hadn't received entry {last + 1} yet."
            )
        if index < 1:
            raise ApplyError(server, f"{sent}, but log indexes start at 1.")
        if index <= last:
            raise ApplyError(server, f"{sent}, but the service already had entry {last}.")
        known = self.values.setdefault(index, entry.value)
        first = self._first.setdefault(index, server)
        if known != entry.value:
            raise DivergenceError(
                server, f"{sent}, but S{first} had applied {value_text(known)} at that index."
            )
        self.last[server] = index
        if started := self.started.get(entry.value):
            _check_result(started, index)

    def _see_snapshot(self, snapshot: SnapshotApplied) -> None:
        server, index, last = snapshot.server, snapshot.index, self.last[snapshot.server]
        if not (index or snapshot.size or last):
            return
        sent = f"S{server} sent a snapshot with index {index} on applyCh"
        if not snapshot.values:
            content = "not what the service passed to Snapshot" if snapshot.size else "empty"
            raise ApplyError(server, f"{sent}, but the snapshot's data is {content}.")
        if len(snapshot.values) != index:
            raise ApplyError(
                server, f"{sent}, but the snapshot's data ends at entry {len(snapshot.values)}."
            )
        if index < last:
            raise ApplyError(server, f"{sent}, but the service already had entry {last}.")
        self.last[server] = index
        if (
            snapshot.was_asked
        ):  # In these years, the service ignores entries that a snapshot covers.
            self._repeatable[server] = index


def _check_result(started: Started, index: int) -> None:
    """Compare what ``Start`` has returned with the index at which its command was applied."""
    if not started.is_leader or started.index != index:
        result = f"index {started.index}" if started.is_leader else "false"
        sentence = (
            f"On S{started.server}, Start returned {result} for {value_text(started.value)}, but that command "
            f"arrived on applyCh with index {index}."
        )
        raise ApplyError(started.server, sentence, "take-command")
