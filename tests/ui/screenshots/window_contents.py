"""Describes what a window shows, with values that depend neither on fonts nor on wording."""

from collections import Counter
from collections.abc import Iterator

from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QWidget

from raftviz.ui.panels.compare.diagrams import BranchDiagrams
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.stage.logs.widget import LogsView
from raftviz.ui.stage.model.cards.table import LogsTable
from raftviz.ui.stage.ring.display import RingDisplay


def contents_of(window: MainWindow) -> str:
    """Return a line for each visible panel, and for each part of the visible rings, logs and comparison."""
    lines = [f"stage: visible={_is_seen(window.stage)}"]
    lines += [
        f"panel {panel}: {_place_of(widget, window)}"
        for panel, widget in sorted(window.context.panel_widgets.items())
        if _is_seen(widget)
    ]
    for ring in window.findChildren(RingDisplay):
        if _is_seen(ring):
            lines += _ring_lines(ring)
    for logs in window.findChildren(LogsView):
        if _is_seen(logs):
            lines += _log_lines(logs.table)
    for diagrams in filter(_is_seen, window.findChildren(BranchDiagrams)):
        scopes = (panel.places.diagram.scope for panel in diagrams.sheet.panels)
        lines += (f"diagram: past={it.past} fork={it.fork} end={it.end.count}" for it in scopes)
    return "".join(f"{line}\n" for line in lines)


def _is_seen(widget: QWidget) -> bool:
    window = widget.window()
    on_top = window.childAt(widget.mapTo(window, widget.rect().center()))
    return on_top is not None and widget.isAncestorOf(on_top)


def _place_of(widget: QWidget, window: MainWindow) -> str:
    """Say on which side of the stage a panel is.

    A column beside the stage divides its height independently. Whether one of its panels ends above the
    stage depends on the font, so left and right take precedence.
    """
    stage = window.stage
    box = widget.rect().translated(stage.mapFromGlobal(widget.mapToGlobal(QPoint())))
    sides = {
        "left": box.right() < 0,
        "right": box.left() >= stage.width(),
        "above": box.bottom() < 0,
        "below": box.top() >= stage.height(),
    }
    return next((side for side, is_there in sides.items() if is_there), "")


def _ring_lines(ring: RingDisplay) -> Iterator[str]:
    state, picture = ring._frame.state, ring.picture
    yield (
        f"ring: servers={len(picture.servers)} clients={len(picture.clients)} "
        f"sides={len(picture.sides)} selected={picture.marks.selected}"
    )
    for server in state.servers:
        facts = [server.role, server.status.name.lower(), f"term={server.term}"]
        if server.is_broken:
            facts.append("violates")
        yield f"  {server.name}: {' '.join(facts)}"
    for side in state.sides:
        yield f"  side {side.servers}: can_commit={side.can_commit}"
    kinds = Counter(type(flight.message).__name__ for flight in state.cluster.flights.values())
    for kind, count in sorted(kinds.items()):
        yield f"  {kind}: {count}"


def _log_lines(table: LogsTable) -> Iterator[str]:
    yield f"logs: committed={table.committed.last_index} conflicts={[*table.extent.conflicts]}"
    for row in table.rows:
        log = row.body.log
        counts = Counter(entry.term for entry in log)
        yield (
            f"  S{row.server}: snapshot={log.snapshot_index} entries_by_term={dict(counts)} "
            f"known={row.body.known}"
        )
