r"""Arranges and draws the logs of all servers in a grid, with one row per server and one column per index.

``ui.stage.model.cards`` supplies the *table*, and introduces cards, heads, facts, notes and shelves.
This package decides only where they stand and how they look. In the example, S1 has just been elected:

>>> from raftviz import Simulation
>>> from raftviz.ui.stage.logs import grid, layout, scene
>>> from raftviz.ui.stage.model.cards.table import logs_table
>>> from raftviz.ui.stage.model.state import stage_state
>>> sim = Simulation(servers=3, seed=1)
>>> sim.do("timeout S1\nrun 100ms")
>>> table = logs_table(stage_state(sim._session.moment))
>>> pieces = scene.logs_pieces(table, layout.grid_for(table, grid.LogsRoom(600, 300)))
>>> [(type(piece.look).__name__, piece.entry.index) for piece in pieces if piece.entry]
[('TileLook', 1), ('TileLook', 1), ('TileLook', 1)]

Room
    The available space. A ``LogsRoom`` has its size, here 600 by 300 pixels, and the options for using it.
Grid
    The positions of the rows and columns that fit into a room. Drawing and mouse input both look them up.
Tile
    One drawn entry. Here each card has a tile for S1's first entry. The *committed log* is an extra row above
    the cards. Above it stand the *receipts*, which are the responses that clients have received.
Fold
    One narrow column with dots, which replaces several indexes if the logs are too long for the room.
Look and piece
    A look says how something is drawn, but not where. A piece is a look in a box. The three tiles are three
    pieces, and the *scene* lists all pieces of the picture. A *glyph* function draws one kind of look.
Mark
    An emphasis on a tile or a card: a line around the subject, the selection or an answer, or red for a harm.
Key
    The line below the cards that explains the symbols, like the legend of a map.
Outline of a slide
    The rows, columns and lines that any stop of a slide needs, so that all its stops share one grid.

Read in this order:

1. ``pieces`` and ``grid`` have the types.
2. ``layout`` calculates the grid, with ``columns`` and ``folding``.
3. ``scene`` collects the pieces from ``row_pieces``, ``headings``, ``marks`` and ``key``.
4. ``glyphs`` draws each look, with the other ``*_glyphs``. ``painter`` paints the result with Qt.
5. ``widget`` shows the picture and handles input. ``words`` describes it to screen readers.
"""
