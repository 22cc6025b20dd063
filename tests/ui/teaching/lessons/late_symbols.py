"""Finds the symbols that the stage first draws later than their events, while a lesson or a slide plays.

A symbol belongs to the event from which the stage would draw it with the secrecy of the resting picture.
What is older than the playback has no such event: a question has covered it, and the answer uncovers it.
"""

from collections import Counter
from collections.abc import Iterator
from typing import Self

import attrs
from PySide6.QtCore import QObject

from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import ms
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.lesson_check.resting_pictures import WindowStudent
from raftviz.ui.stage.model.cards.table import LogRow, logs_table
from raftviz.ui.stage.model.state import quieted, stage_state


def symbols_at(moment: Moment, session: Session) -> set[str]:
    """Return the names of the symbols that the cards and the ring have at a moment."""
    violations = session.checker.violations_at(moment.branch, moment.count)
    state = quieted(stage_state(moment, violations))
    table = logs_table(state)
    symbols = {f"S{row.server}: {symbol}" for row in table.rows for symbol in _symbols_of(row)}
    symbols.update(f"committed #{index + 1}" for index in range(table.committed.last_index))
    symbols.update(f"receipt {receipt.result}" for receipt in table.receipts)
    symbols.update(f"client {client.name}" for client in state.clients if not client.is_idle)
    symbols.update(f"S{tally.server}: tally {tally.entry_index}" for tally in state.tallies)
    return symbols | {f"S{server}: harm" for server in state.harm.servers}


def _symbols_of(row: LogRow) -> Iterator[str]:
    yield from (f"skipped #{index}" for index in row.body.skipped)
    yield from (f"solid #{index + 1}" for index in range(row.body.known or 0))
    yield from (f"snapshot part {part}" for part in row.body.parts)
    yield from (f"pointer {name} {index}" for name, index in row.pointers)
    if row.head.vote:
        yield f"vote {row.head.vote}"
    if row.machine:
        yield from (f"value {value.words}" for value in row.machine.values)
    if row.sessions:
        yield from (f"session {session.words}" for session in row.sessions.rows)
    if read := row.read:
        yield f"flag of {read.client}"
        yield from (f"flag {it.state} {it.wordings[0]}" for it in read.conditions)
    if row.disk:
        yield "disk"


class SymbolWatch:
    """Remembers the moments that the window shows on its way to a resting picture."""

    def __init__(self, controller: SessionController) -> None:
        self._controller = controller
        self._frames: list[Moment] = []
        self._connections = [
            signal.connect(self._note_frame)
            for signal in (
                controller.playback_changed,
                controller.state_changed,
                controller.time_advanced,
            )
        ]

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for connection in self._connections:
            QObject.disconnect(connection)

    def _note_frame(self) -> None:
        if self._controller.session.playback.playing:
            self._frames.append(self._controller.session.moment)

    def late_symbols(self) -> Counter[str]:
        """Return for how many events the playback since the last call has left out each present symbol."""
        session, played, self._frames = self._controller.session, self._frames, []
        rest = session.moment
        frames = [
            frame
            for frame in played
            if frame.history is rest.history
            and frame.branch.shared_with(rest.branch) >= frame.count
        ]
        if not frames:
            return Counter()
        delays, present = Counter[str](), symbols_at(rest, session)
        for count in reversed(range(frames[0].count, rest.count)):
            moment = attrs.evolve(rest, count=count, time_us=rest.branch.time_at(count))
            present &= symbols_at(moment, session)
            shown = next(frame for frame in reversed(frames) if frame.count <= count)
            moment = attrs.evolve(moment, secrecy=shown.secrecy, staging=shown.staging)
            delays.update(present - symbols_at(moment, session))
        return Counter({symbol: delays[symbol] for symbol in delays.keys() - present})


class AttentiveStudent(WindowStudent):
    """Sees a frame after each event, even if playback knows where it stops."""

    def _frame_us(self) -> float:
        session = self._controller.session
        return min(max(session.next_us - session.time_us, ms(1)), super()._frame_us())
