"""Puts the answers about a position into the rows, with the argument for the selected server or entry."""

from collections.abc import Iterator

import attrs
from msgspec.structs import replace

from raftviz.core.analysis.answers import Candidacy, PositionAnswers, RestartChances
from raftviz.core.analysis.election_rules import ElectionRules
from raftviz.core.analysis.position import Tile
from raftviz.raft.addresses import standard_name
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.stage.logs.layout import LogGrid
from raftviz.ui.stage.logs.marks import OUTLINE
from raftviz.ui.stage.logs.pieces import SUBJECT, CapsuleLook, Piece
from raftviz.ui.stage.logs.row_pieces import fitting
from raftviz.ui.stage.model.cards.notes import Lines, RowNote
from raftviz.ui.stage.model.cards.table import LogsTable
from raftviz.ui.stage.model.cards.vote_notes import compared_by_rule, compared_logs
from raftviz.ui.stage.model.cards.waits import NotePart, vote_count
from raftviz.ui.stage.model.state import StageState

_SIGNS = {"safe": "✓", "open": "○", "doomed": "✗", "unknown": "?"}
"""What stands for each fate on a tile that is too narrow for the word."""


def with_candidacies(
    state: StageState, table: LogsTable, answers: PositionAnswers, selected: int
) -> LogsTable:
    """Say beside each server whether it can win, or how it would answer the selected one.

    An election that is still open keeps these places for its votes. A candidate always keeps its count.
    """
    if table.election and table.election.is_going_on:
        return table
    candidacies = {candidacy.server: candidacy for candidacy in answers.candidacies}
    notes = {server: _chance(candidacy) for server, candidacy in candidacies.items()}
    notes.update(_restart_chances(answers.restarts))
    if asking := candidacies.get(selected):
        logs = {row.server: row.body.log for row in table.rows}
        last = logs[selected].last_index, logs[selected].last_term
        for voter in {*asking.voters, *asking.refusing} - {selected}:
            verdict = "✓ would vote" if voter in asking.voters else "✗ would refuse"
            reason = compared_logs(*last, logs[voter])
            if asking.by_changed_rule:
                asked = state.cluster.hosts[voter].server.with_log(logs[voter])
                reason = compared_by_rule(*last, asked, ElectionRules.at(state.moment))
            notes[voter] = verdict, *reason
    for server, host in state.cluster.hosts.items():
        for count in vote_count(state, host):
            notes[server] = count, *notes.get(server, ())
    rows = (
        replace(row, note=RowNote(notes[row.server]) if row.server in notes else None)
        for row in table.rows
    )
    return attrs.evolve(table, rows=tuple(rows))


def _restart_chances(restarts: RestartChances) -> Iterator[tuple[int, Lines]]:
    for server in restarts.alone:
        yield server, (f"can win once it {restarts.verb(server)}",)
    for server in restarts.with_others:
        yield server, ("can win if it and others run",)
    for server in restarts.never:
        yield server, (NotePart(f"cannot win even if it {restarts.verb(server)}", "cannot win"),)


def _chance(candidacy: Candidacy) -> Lines:
    def names(servers: list[int] | tuple[int, ...]) -> str:
        return (
            " ".join(map(standard_name, servers))
            if len(servers) <= 4
            else f"{len(servers)} servers"
        )

    if candidacy.can_win and candidacy.later_term:
        return (f"can win from term {candidacy.later_term}",)
    if candidacy.can_win:
        others = [voter for voter in candidacy.voters if voter != candidacy.server]
        return (f"can win with {names(others)}" if others else "can win alone",)
    if not candidacy.may_run:
        return "cannot win", "has no vote"
    if not candidacy.refusing:
        return "cannot win", "reaches too few"
    cause = "refused by" if candidacy.by_changed_rule else "behind"
    return "cannot win", f"{cause} {names(candidacy.refusing)}"


def fate_pieces(answers: PositionAnswers, grid: LogGrid, selected: Tile) -> Iterator[Piece]:
    """Yield the fate of each tile, and outlines around the tiles with which a “cannot” argues.

    If all fates are unknown for the same reason, the tiles get no labels.
    """
    size, labels = max(grid.room.least, round(0.8 * grid.shape.small)), []
    argued = answers.origin.tiles
    fates = () if answers.why_fates_are_unknown else answers.fates
    for fate in fates:
        for server, _ in answers.position.tiles_of(fate.entry):
            if (server, fate.index) == selected:
                argued = fate.lost.tiles | fate.committed.tiles
            if box := grid.cell(fate.index, server - 1):
                word = fitting((fate.word, _SIGNS[fate.word]), size, box.w + 2)
                half = min(box.w + 4, text_width(word, size) + 8) / 2
                place = Box.around(box.x + box.w / 2, box.y + box.h, half, 0.66 * size)
                if grid.room.is_slide and box.h < 3.6 * grid.shape.small:
                    # The command stays visible, and the color still shows the term.
                    place = box._replace(y=box.y + box.h / 2 - place.h, h=place.h)
                elif grid.places.lines:
                    place = place._replace(
                        y=min(place.y + 0.2 * size, box.y + grid.note.y - place.h - 0.5)
                    )
                labels.append(Piece(CapsuleLook((word,), "receipt", size), place))
    for server, index in sorted(argued):
        if box := grid.cell(index + answers.skipped, server - 1):
            yield Piece(SUBJECT, box.grown(OUTLINE, OUTLINE))
    yield from labels
