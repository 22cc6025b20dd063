"""Compares the painted state machines, skipped entries and snapshots with a simulator without bugs."""

import re
from itertools import takewhile

from raftviz.core.sim.host import CRASHED
from raftviz.ui.stage.logs.pieces import BlockLook, MachineLook


def machine_faults(painted, grid, moment):
    """Yield the kind of each fault, its server, and the painted texts."""
    committed = moment.committed
    entries = map(committed.first_entry_at, range(1, committed.last_index + 1))
    commands = {entry.index: entry.command for entry in entries if entry and entry.command}
    effects = _without_repeats(commands)
    for host in moment.state.hosts.values():
        card = [(piece, texts) for server, piece, texts in painted if server == host.id]
        faults = (
            *_state_faults(card, host, grid, effects, moment.naming),
            *_skip_faults(card, host, commands.keys() - effects.keys()),
            *_snapshot_faults(card, host, effects),
            *_progress_faults(card, host, moment),
        )
        yield from ((kind, host.id, texts) for kind, texts in faults)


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


def _state_faults(card, host, grid, effects, naming):
    machines = [texts for piece, texts in card if isinstance(piece.look, MachineLook)]
    if len(machines) != (grid.machine is not None and host.status is not CRASHED):
        yield "machine", machines
    index, replica = host.server.last_applied, host.server.replica
    wordings = f"applied up to #{index}" if index else "nothing applied", f"applied #{index}"
    for texts in machines:
        applied = [text for text in texts if "applied" in text]
        upper = [*takewhile(lambda text: not re.search(":|'s", text), texts)]
        sessions = " ".join(texts[len(upper) :])
        has_room = grid.places.lines and not sessions
        if any(text not in wordings for text in applied) or (has_room and not applied):
            yield "applied", texts
        for client, (serial, result) in replica.sessions.items():
            said = re.escape(f": {result or 'none'}")
            true = rf"{naming.name(client)}('s request {serial}({said})?|{said})( |$)"
            sessions = re.sub(true, "", sessions)
        if sessions:
            yield "session", texts
        chips = [text for text in upper if text not in applied]
        older = int(chips.pop(0)) if chips and chips[0].startswith("+") else 0
        values = _values(replica, index, effects)
        if older + len(chips) != len(values) or not all(map(_says, chips, values[older:])):
            yield "values", texts


def _skip_faults(card, host, repeats):
    applied = 0 if host.status is CRASHED else host.server.last_applied
    tags = [piece.box for piece, texts in card if "skipped" in texts]
    for piece, texts in card:
        if piece.entry:
            index, x = piece.entry.index, piece.box.at(0.5, 0)[0]
            has_tag = any(tag.x < x < tag.x + tag.w for tag in tags)
            if has_tag != (index in repeats and index <= applied):
                yield "skipped", texts


def _snapshot_faults(card, host, effects):
    snapshot = (host.disk.durable if host.status is CRASHED else host.server).snapshot
    blocks = [(piece, texts) for piece, texts in card if isinstance(piece.look, BlockLook)]
    if len(blocks) != (snapshot is not None):
        yield "snapshot", blocks
        return
    for piece, texts in blocks:
        index, term = snapshot.last_included_index, snapshot.last_included_term
        if not texts or {*re.findall(r"[#t]\d+", texts[0])} - {f"#{index}", f"t{term}"}:
            yield "snapshot", texts
        values = _values(snapshot.replica, index, effects)
        true = [" · ".join([f"+{at}", *values[at:]]) for at in range(1, len(values))]
        true += " · ".join(values), f"{len(values)} value{'s' * (len(values) != 1)}"
        has_room = piece.box.h >= 2.4 * piece.look.size and piece.box.w >= 6 * piece.look.size
        if (texts[1:] or has_room) and "".join(texts[1:]) not in true:
            yield "snapshot values", texts


def _progress_faults(card, host, moment):
    """A note can take the place of the progress. Its percentage refers to the snapshot that a leader sends."""
    words = " ".join(text for _, texts in card for text in texts)
    for percent, index in re.findall(r"(?:(\d+) %|a part) of (?:snapshot )?#(\d+)", words):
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
