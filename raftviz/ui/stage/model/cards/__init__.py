r"""What the cards show, as plain values without positions. ``ui.stage.logs`` arranges and draws them.

``logs_table`` takes the state from ``ui.stage.model``, and returns a table with a row for each server.
Other modules each supply one part of a row, and leave out what a lesson hides. Below, S1 has just started
an election. So the head of its row has its role and its vote, and its note says what it waits for:

>>> from raftviz import Simulation
>>> from raftviz.ui.stage.model.cards.table import logs_table
>>> from raftviz.ui.stage.model.state import stage_state
>>> sim = Simulation(servers=3, seed=1)
>>> sim.do("timeout S1\nrun 5ms")
>>> row = logs_table(stage_state(sim._session.moment)).rows[0]
>>> row.head.role, row.head.vote, row.note.lines
('candidate', 'voted for S1', ('has its own vote · needs 1 more',))

Card
    The box with one server's role, term, vote, log and state machine. A row has the values of one card.
Tile
    One drawn log entry. S1 has none yet.
Facts
    The first line below the log. It has what stays true for a while, such as the members of the cluster.
Note
    The second line, about the present. It tells the server's part in a harm, or else what the server has
    just done, or else what it waits for. In a message diagram, a note is a text beside a lane instead.
Wordings
    Several versions of one text, the longest first, such as "waits for S3 to catch up" and "waits for S3".
    The model does not know the width of a card, so the drawing code takes the first version that fits.
Harm
    What a violated property has damaged, such as a committed entry that is lost. The cards show it in red.
Move
    One action with all its effects on the whiteboard, the mode without timers. Copying an entry is a move.
Offer
    Something that the user can click on a card, such as the button for a move.

Read in this order:

1. ``table`` joins the parts.
2. The parts of each card: ``heads``, ``facts``, ``notes`` (with ``news`` and ``waits``),
   ``state_machines`` and ``focus``.
3. The parts for one topic: ``storage``, ``read_flags``, ``sessions``, ``snapshots`` and ``used_lists``.
4. What the user can click: ``offers``, then ``moves`` and ``edits``.
"""
