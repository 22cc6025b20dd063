"""Compares the drawn committed log with the commits in the records of a run.

The check reads the servers before and after each event. It uses neither ``Branch.committed`` nor the
model of the stage, so a mistake in them cannot hide itself.
"""

from collections import Counter
from functools import lru_cache
from typing import NamedTuple

from raftviz.core.sim.host import Host
from raftviz.raft.log import Entry
from raftviz.raft.server import Leader
from raftviz.ui.base.theme.entry_tile import tile_text
from raftviz.ui.stage.logs.pieces import BandLook, CommittedLook


class Commit(NamedTuple):
    """A committed entry. An entry without a command has the command "", and an unknown one has term 0."""

    index: int
    term: int
    command: str


def is_committed_tile(piece):
    return isinstance(piece.look, CommittedLook)


def drawn_commits(drawn):
    """Return the entries that the tiles of the committed log show."""
    looks = (piece.look for piece in drawn.pieces if is_committed_tile(piece))
    return [Commit(look.index, look.term, look.text if look.is_command else "") for look in looks]


def commit_faults(drawn, moment):
    """Yield the kind of each fault in the committed log, and what it concerns."""
    commits, grid = true_commits(moment), drawn.grid
    unfolded = Counter(commit for commit in commits if commit.index in grid.indexes)
    shown = Counter(drawn_commits(drawn))
    yield from (("added", commit) for commit in shown - unfolded)
    yield from (("missing", commit) for commit in unfolded - shown)
    rivals = Counter(commit.index for commit in commits)
    for piece in filter(is_committed_tile, drawn.pieces):
        if grid.index_at(piece.box.at(0.5, 0.5)[0]) != piece.look.index:
            yield "column", piece.look
        if piece.look.is_disputed != (rivals[piece.look.index] > 1):
            yield "red", piece.look
    disputed = {index for index, count in rivals.items() if count > 1}
    if disputed and disputed.isdisjoint(grid.indexes):
        yield "folded conflict", disputed
    if (last := max(rivals, default=0)) not in band_end(drawn):
        yield "end", last


def band_end(drawn):
    """Return the indexes of the column in which the band ends. A fold has several."""
    for piece in drawn.pieces:
        if isinstance(piece.look, BandLook):
            right = piece.box.x + piece.box.w
            *_, last = (it for it in drawn.grid.shape.columns if it.x + it.w / 2 < right)
            return range(last.first, last.last + 1)
    return range(1)


def has_shrunk(earlier, later):
    """Return whether the later picture has a shorter band, or lacks a tile in a column that is not folded."""
    lost = {*drawn_commits(earlier)} - {*drawn_commits(later)}
    is_shorter = band_end(later)[-1] < band_end(earlier)[0]
    return is_shorter or any(commit.index in later.grid.indexes for commit in lost)


def true_commits(moment):
    """Return the entries that a leader has committed until a moment."""
    counts = _commit_counts(moment.branch, len(moment.branch), moment.history.is_recording)
    return [
        Commit(entry.index, entry.term, tile_text(entry) if entry.command else "")
        for entry, count in counts.items()
        if count <= moment.count
    ]


@lru_cache(maxsize=1)
def _commit_counts(branch, length, is_recording):
    """Return for each entry the number of events after which it was first committed."""
    counts = {}
    for number in range(length):
        record = branch[number]
        if not isinstance(record.before, Host):
            continue
        server = record.after.server
        # A recording can lack the leader's commit, so the first server that tells of it counts.
        is_news = is_recording and all(entry.index < server.commit_index for entry in counts)
        if is_news or _commits(record.before.server, server):
            for entry in server.log.slice_with_compacted(1, server.commit_index):
                if Entry(entry.index, 0) not in counts:
                    counts.setdefault(entry, number + 1)
            # After a bug, a server can commit an entry that it has only in a snapshot, and cannot name.
            last = min(server.commit_index, server.log.snapshot_index)
            for index in {*range(1, last + 1)} - {entry.index for entry in counts}:
                counts[Entry(index, 0)] = number + 1
    return counts


def _commits(before, after):
    """A leader that commits its own removal steps down in the same event."""
    has_left = isinstance(before.role, Leader) and before.current_term == after.current_term
    return after.commit_index > before.commit_index and (isinstance(after.role, Leader) or has_left)
