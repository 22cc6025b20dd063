"""What a card shows of its server's state machine, of its sessions, and of snapshots."""

from heapq import nsmallest
from itertools import islice

import msgspec

from raftviz.core.properties.linearizability import key_of_command
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.repeats import skipped_indexes
from raftviz.raft.server import Follower, Leader, Server
from raftviz.raft.state_machine import Replica
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display
from raftviz.ui.stage.logs.knowledge import shows_knowledge
from raftviz.ui.stage.logs.waits import NotePart
from raftviz.ui.stage.model.state import StageState

_TITLES = {"seats": "seats sold", "counter": "counter", "lock": "lock"}

_MOST_VALUES, _MOST_SESSIONS, _LONGEST_VALUE = 6, 3, 80

_SEARCHED_ENTRIES = 24
"""The newest values and sessions are searched among this number of entries."""


class ValueChip(msgspec.Struct, frozen=True, gc=False):
    """One value of a state machine, such as “x=1”, or the passenger on a seat."""

    text: str
    is_harmed: bool = False


class MachineView(msgspec.Struct, frozen=True, gc=False):
    """The end of a card. ``values`` are the newest of ``count`` values.

    ``applied`` says how far the server has applied, unless that is hidden. Each of ``sessions`` has the
    last request and result of a client, and the first one matters most.
    """

    applied: str = ""
    values: tuple[ValueChip, ...] = ()
    count: int = 0
    sessions: tuple[str, ...] = ()
    short_applied: str = ""
    main: int = -1
    """The place of the value that matters most."""


class IncomingSnapshot(msgspec.Struct, frozen=True, gc=False):
    """A snapshot of which a follower has received a ``share``. The share is 0 if no leader knows its size."""

    last_index: int
    share: float
    words: str


def is_machine_topic(state: StageState) -> bool:
    """Return whether the values matter: for the harm, for a lesson's step, or for reads that avoid the log."""
    secrecy = state.moment.secrecy
    if state.harm.values or "values" in secrecy.given & state.details:
        return True
    has_reads = state.setting.around.cluster.options.reads != "log"
    return has_reads and "values" not in secrecy.withheld and not secrecy.hides_conclusions


def machine_title(state: StageState) -> str:
    """Return the heading of the state machines, or "" if the cards do not show them.

    Values can answer any question. So before its answer they appear only if the question builds on them.
    """
    is_recorded = any("machine" not in host.unknown for host in state.cluster.hosts.values())
    if is_recorded and (_has_usual_values(state) or is_machine_topic(state)):
        return _TITLES.get(state.moment.history.settings.options.machine, "values")
    return ""


def _has_usual_values(state: StageState) -> bool:
    return "values" in state.details and not state.moment.secrecy.hides_conclusions


def shown_skips(state: StageState, host: Host) -> tuple[int, ...]:
    """Return the indexes whose tiles say “skipped”. No question builds on them, but many ask for them."""
    is_introduced = not state.details.isdisjoint(("values", "sessions"))
    if state.moment.secrecy.hides_conclusions or not is_introduced or host.status is CRASHED:
        return ()
    return skipped_indexes(state.moment, host)


def machine_view(
    state: StageState, host: Host, skipped: tuple[int, ...] = ()
) -> MachineView | None:
    """Return the end of a server's card. A crashed server has lost its state machine."""
    if host.status is CRASHED:
        return None
    moment, server, applied = state.moment, host.server, ""
    if shows_knowledge(state) and "last_applied" not in host.unknown:
        index = server.last_applied
        applied = f"applied up to #{index}" if index else "nothing applied"
    if "machine" in host.unknown:
        return MachineView("unknown")
    replica, key = server.replica, state.harm.key
    keys = _newest_keys(moment, replica, server.last_applied)
    if key:
        keys = [*[other for other in keys if other != key], key]
        if moment.history.settings.options.machine == "seats":
            keys.sort(key=lambda seat: (len(seat), seat))
    is_harmed = host.id in state.harm.values
    chips = [
        ValueChip(_value_text(moment, replica, name), is_harmed and key in ("", name))
        for name in keys
    ]
    if is_harmed and not chips:
        chips = [ValueChip("none", is_harmed=True)]
    count = len(replica.values) + len(chips) - sum(name in replica.values for name in keys)
    short = applied and f"applied #{server.last_applied}"
    sessions, main = _sessions(state, server, skipped), keys.index(key) if key else -1
    return MachineView(applied, tuple(chips), count, sessions, short, main)


def snapshot_values(state: StageState, host: Host) -> str:
    """Return the newest values in a server's snapshot, such as “x=1 · y=2”, unless they are unknown or hidden."""
    snapshot = (host.disk.durable if host.status is CRASHED else host.server).snapshot
    if snapshot is None or not host.unknown.isdisjoint(("snapshot", "entries")):
        return ""
    if "snapshots" not in state.details and not _has_usual_values(state):
        return ""
    moment, replica = state.moment, snapshot.replica
    keys = _newest_keys(moment, replica, snapshot.last_included_index)
    older = len(replica.values) - len(keys)
    texts = [_value_text(moment, replica, key) for key in keys]
    lists = [
        " · ".join([f"+{older + at}", *texts[at:]] if older + at else texts)
        for at in range(len(texts))
    ]
    return NotePart(lists[0], *lists[1:], counted(len(replica.values), "value")) if lists else ""


def incoming_snapshot(state: StageState, host: Host) -> IncomingSnapshot | None:
    """Return the progress of the snapshot that a follower is receiving, or None."""
    role = host.server.role
    if type(role) is not Follower or role.incoming is None or not role.incoming.text:
        return None
    index, size = role.incoming.last_included_index, len(role.incoming.text)
    for other in state.cluster.hosts.values():
        sender = other.server.role
        window = sender.flow.get(host.id) if type(sender) is Leader else None
        if window and window.transfer and window.transfer.last_included_index == index:
            share = size / len(window.transfer.text)
            return IncomingSnapshot(index, share, _part_words(f"{int(100 * share)} %", index))
    return IncomingSnapshot(index, 0, _part_words("a part", index))


def _part_words(part: str, index: int) -> NotePart:
    return NotePart(f"has {part} of snapshot #{index}", f"{part} of #{index}")


def _newest_keys(moment: Moment, replica: Replica, applied: int) -> list[str]:
    """Return the names of the values that changed last, the newest at the end.

    The order comes from the committed entries, because a snapshot forgets it. So equal states look equal.
    """
    machine, values = moment.history.settings.options.machine, replica.values
    wanted, committed = min(len(values), _MOST_VALUES), moment.committed
    found: dict[str, None] = {}
    if machine == "seats":
        seats = [f"seat {len(values) - older}" for older in range(wanted)]
        found = dict.fromkeys([seat for seat in seats if seat in values])
    elif len(values) > 1:
        for index in range(applied, max(0, applied - _SEARCHED_ENTRIES), -1):
            entry = committed.first_entry_at(index)
            text = entry.command.text if entry and entry.command else ""
            if (key := key_of_command(machine, text)) in values and not replica.is_read(text):
                found[key] = None
                if len(found) == wanted:
                    break
    if len(found) == wanted:
        return [*reversed(found)]
    others = nsmallest(wanted - len(found), (key for key in values if key not in found))
    return [*others, *reversed(found)]


def _value_text(moment: Moment, replica: Replica, key: str) -> str:
    """Return a value as its chip says it. Only a map needs the key."""
    if key not in replica.values:
        return for_display(f"no {key}"[:_LONGEST_VALUE])
    text = replica.values[key]
    if moment.history.settings.options.machine not in _TITLES:
        text = f"{key}={text}"
    return for_display(text[:_LONGEST_VALUE] + "…" * (len(text) > _LONGEST_VALUE))


def _sessions(state: StageState, server: Server, skipped: tuple[int, ...]) -> tuple[str, ...]:
    """Return the sessions that recognized the skipped entries, and others if sessions are the topic."""
    moment, log, sessions = state.moment, server.log, server.replica.sessions
    entries = [entry for index in skipped[::-1] for entry in log.slice(index, index)]
    is_topic = "sessions" in state.details and not moment.secrecy.hides_conclusions
    if is_topic:
        entries += log.slice(server.last_applied - _SEARCHED_ENTRIES, server.last_applied)[::-1]
    clients = {
        entry.command.session_key: entry.command.client for entry in entries if entry.command
    }
    if is_topic:
        for key in sorted(islice(sessions, _SEARCHED_ENTRIES), key=abs):
            clients.setdefault(key, min(key, 0))
    texts: list[str] = []
    for key, client in clients.items():
        if key in sessions and len(texts) < _MOST_SESSIONS:
            serial, result = sessions[key]
            name = moment.naming.name(client) if client else f"session {key}"
            request, result = f"{name}'s request {serial}", result[:_LONGEST_VALUE] or "none"
            forms = f"{request}: {result}", f"{name}: {result}", request, name
            texts.append(NotePart(*map(for_display, forms)))
    return tuple(texts)
