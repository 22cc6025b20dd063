"""Finds the tiles and the gaps that the harm makes red."""

import msgspec

from raftviz.ui.stage.model.cards.table import LogsTable


class TileMarks(msgspec.Struct, frozen=True, gc=False):
    """The indexes at which a row has red tiles, and red ``gaps`` at which an entry is missing.

    The other fields say which texts and colors the tiles have.
    """

    harmed: tuple[int, ...] = ()
    gaps: tuple[int, ...] = ()
    has_commands: bool = True
    has_terms: bool = True
    has_serials: bool = False
    has_roles: bool = True

    def shown_term(self, term: int) -> int:
        """Return the term that colors a tile. Without terms and leaders, different colors would mean nothing."""
        return term if self.has_terms or self.has_roles else 1


def tile_marks(table: LogsTable) -> list[TileMarks]:
    """Return the marks of each row."""
    harm = table.harm
    texts = table.has_commands, table.has_terms, table.has_serials, table.has_roles
    if not (harm.tiles or harm.gaps):
        return [TileMarks((), (), *texts)] * len(table.rows)
    return [TileMarks(*_red_places(table, row.server), *texts) for row in table.rows]


def _red_places(table: LogsTable, server: int) -> tuple[tuple[int, ...], tuple[int, ...]]:
    """Return the indexes of red tiles and of red gaps. The tile of a just deleted entry fills its gap."""
    tiles = {index for owner, index in table.harm.tiles if owner == server}
    gaps = {index for owner, index in table.harm.gaps if owner == server}
    struck = gaps & {entry.index for entry in table.focus.deleted_by(server)}
    return tuple(sorted(tiles | struck)), tuple(sorted(gaps - struck))
