"""Compares the painted state machines, skipped entries and snapshots with a simulator without bugs."""

import re

from raftviz.core.sim.host import CRASHED
from raftviz.raft.server import Leader
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook
from raftviz.ui.stage.logs.pieces import (
    FactsLook,
    FlagLook,
    ListPointerLook,
    MachineLook,
    NoteLook,
    SessionsLook,
)
from tests.ui.stage.client_check import active_clients


def machine_faults(painted, grid, moment):
    """Yield the kind of each fault, its server, and the painted texts."""
    committed = moment.committed
    entries = map(committed.first_entry_at, range(1, committed.last_index + 1))
    commands = {entry.index: entry.command for entry in entries if entry and entry.command}
    effects = _without_repeats(commands)
    repeats = {index: commands[index].client for index in commands.keys() - effects.keys()}
    seats = _painted_seats(painted)
    for host in moment.state.hosts.values():
        card = [(piece, texts) for server, piece, texts in painted if server == host.id]
        faults = (
            *_state_faults(card, host, grid, effects, seats),
            *_fact_faults(card, host, grid, repeats, moment),
            *_skip_faults(card, host, repeats),
            *_snapshot_faults(card, host, effects, moment.naming),
            *_progress_faults(card, host, moment),
        )
        yield from ((kind, host.id, texts) for kind, texts in faults)


def _painted_seats(painted):
    """Return the numbers of the seats that any card shows."""
    machines = [texts for _, piece, texts in painted if isinstance(piece.look, MachineLook)]
    found = [re.match(r"seat (\d+)|(\d+): ", text) for texts in machines for text in texts]
    return {int(match[1] or match[2]) for match in found if match}


def _without_repeats(commands):
    effects, serials = {}, {}
    for index, command in commands.items():
        if not command.client or command.serial > serials.get(command.client, 0):
            effects[index], serials[command.client] = command.text, command.serial
    return effects


def _values(replica, applied, effects):
    """Return the texts of all values, in the order in which they were written."""
    written = {text.partition("=")[0]: at for at, text in effects.items() if at <= applied}
    values = sorted(replica.values.items(), key=lambda item: (written.get(item[0], 0), item[0]))
    return [value if key.startswith("seat") else f"{key}={value}" for key, value in values]


def _says(text, true):
    return true.startswith(text[:-1]) if text.endswith("…") else text == true


def _state_faults(card, host, grid, effects, seats):
    machines = [texts for piece, texts in card if isinstance(piece.look, MachineLook)]
    if len(machines) != (grid.machine is not None and host.status is not CRASHED):
        yield "machine", machines
    index, replica = host.server.last_applied, host.server.replica
    values = _values(replica, index, effects)
    for texts in machines:
        shown = [text for text in texts if text != "…"]
        if "seat 1" in replica.values:
            is_high = any(text.startswith("seat ") for text in shown)
            true = [
                text
                for seat, name in enumerate(values, 1)
                for text in ((f"seat {seat}", name) if is_high else (f"{seat}: {name}",))
            ]
        else:
            true = values
        older = len(true) - len(shown)
        has_column = len(values) >= min(seats, default=1)
        if values and not has_column:
            if texts != [f"{len(values)} sold"]:
                yield "values", texts
        elif (
            bool(shown) != has_column
            or ("…" in texts) != bool(older)
            or not all(map(_says, shown, true[older:]))
        ):
            yield "values", texts


def _fact_faults(card, host, grid, repeats, moment):
    """Other facts, a note and a read can take the place of what a card says about its state machine."""
    lines = [texts for piece, texts in card if isinstance(piece.look, FactsLook | NoteLook)]
    words, server = " ".join(text for texts in lines for text in texts), host.server
    index = 0 if host.status is CRASHED else server.last_applied
    recent = active_clients(moment, with_seated=True)
    is_new = index > server.log.snapshot_index and repeats.get(index) in recent
    if is_new and not (moment.staging.is_lesson or moment.staging.is_slide):
        client = moment.state.clients[repeats[index]]
        asked = client.operation.asked if client.operation else client.leader
        is_new = asked == host.id and isinstance(server.role, Leader)
    tables = [(piece.look, texts) for piece, texts in card if isinstance(piece.look, SessionsLook)]
    skips = {row.repeat for look, _ in tables for row in look.rows}
    has_room = grid.places.lines > 1 and "members:" not in words
    has_room &= not any(isinstance(piece.look, FlagLook | ListPointerLook) for piece, _ in card)
    if skips - ({index} if is_new else set()) or (is_new and has_room and not skips):
        yield "skipped", words
    if {*re.findall(r"applied (?:up to )?#(\d+)", words)} - {str(index)}:
        yield "applied", words
    for look, texts in tables:
        sessions = server.replica.sessions.items()
        stored = {moment.naming.name(client): session for client, session in sessions}
        name, serial, result = texts[3 * look.has_headings :][:3]
        number, true_result = stored.get(name, (0, "?"))
        if (serial.removeprefix("request "), result) != (str(number), true_result or "none"):
            yield "session", texts


def _skip_faults(card, host, repeats):
    applied = 0 if host.status is CRASHED else host.server.last_applied
    for piece, texts in card:
        if piece.entry:
            index = piece.entry.index
            if bool(re.search("↺|duplicate", "".join(texts))) != (
                index in repeats and index <= applied
            ):
                yield "skipped", texts


def _snapshot_faults(card, host, effects, naming):
    snapshot = (host.disk.durable if host.status is CRASHED else host.server).snapshot
    blocks = [(piece, texts) for piece, texts in card if isinstance(piece.look, SnapshotLook)]
    if len(blocks) != (snapshot is not None):
        yield "snapshot", blocks
        return
    for piece, texts in blocks:
        index, term = snapshot.last_included_index, snapshot.last_included_term
        at, tag = next(((at, text) for at, text in enumerate(texts) if "#" in text), (0, ""))
        if tag.removeprefix("up to ") not in (f"#{index}", f"#{index}, t{term}"):
            yield "snapshot", texts
        true = _snapshot_parts(snapshot, effects, naming)
        shown = dict(zip(texts[at + 1 :: 2], texts[at + 2 :: 2], strict=False))
        high, wide = piece.box.h / piece.look.size, piece.box.w / piece.look.size
        has_room = (high >= 2.4 and wide >= 9.5) or (high >= 3.5 and wide >= 6)
        if has_room and snapshot.replica.values and not shown:
            yield "snapshot values", texts
        for name, text in shown.items():
            items = true[name]
            endings = [" · ".join(["…", *items[at:]]) for at in range(1, len(items) + 1)]
            if _without_ranges(text) not in (" · ".join(items), *endings):
                yield "snapshot values", texts


def _without_ranges(text):
    """Return a text in which “S1–S3” has become “S1 S2 S3”."""

    def names(ends):
        return " ".join(f"S{server}" for server in range(int(ends[1]), int(ends[2]) + 1))

    return re.sub(r"S(\d)–S(\d)", names, text)


def _snapshot_parts(snapshot, effects, naming):
    """Return the items of each part of a snapshot."""
    values = _values(snapshot.replica, snapshot.last_included_index, effects)
    keys = sorted(snapshot.replica.sessions, key=abs)
    sessions = [naming.name(key) if key < 0 else f"#{key}" for key in keys]
    parts = {"seats": values, "values": values, "sessions": sessions}
    if members := snapshot.configuration:
        old, new = (" ".join(map(naming.name, it)) for it in (members.outgoing, members.voters))
        learners = sorted({*members.members} - {*members.outgoing, *members.voters})
        brackets = f" ({' '.join(map(naming.name, learners))})" * bool(learners)
        parts["members"] = [(f"{old} & {new}" if old else new) + brackets]
    return parts


def _progress_faults(card, host, moment):
    """A note can take the place of the progress. Its percentage refers to the snapshot that a leader sends."""
    words = " ".join(text for _, texts in card for text in texts)
    for percent, index in re.findall(r"(?:(\d+)%|part) of snapshot #(\d+)", words):
        part = getattr(host.server.role, "incoming", None)
        if part is None or part.last_included_index != int(index):
            yield "progress", words
        elif percent:
            flows = (
                getattr(other.server.role, "flow", {}) for other in moment.state.hosts.values()
            )
            sent = filter(None, (flow[host.id].transfer for flow in flows if host.id in flow))
            if all(abs(100 * len(part.text) / len(it.text) - int(percent)) > 1 for it in sent):
                yield "progress", words
