r"""What the cards show, as plain values without positions. ``ui.stage.logs`` arranges and draws them.

``ui.stage.model`` introduces the state and the subject. In the example, S1 has just started an election:

>>> from raftviz import Simulation
>>> from raftviz.ui.stage.model.cards.table import logs_table
>>> from raftviz.ui.stage.model.state import stage_state
>>> sim = Simulation(servers=3, seed=1)
>>> sim.do("timeout S1\nrun 5ms")
>>> row = logs_table(stage_state(sim._session.moment)).rows[0]
>>> row.head.role, row.head.vote, row.note.lines
('candidate', 'voted S1', ('has its own vote · needs 1 more',))

Card
    The box with the log and the state machine of one server. Its values are one *row* of the *table*.
    If a student answers in the place of a server, the table has only what this *deciding server* knows.
Head and body
    The head of a row has the name, role, term and vote. The body is the log, with a *tile* for each entry.
Facts
    The first line below the log. It has what stays true for a while, such as the members of the cluster.
Note
    The second line, about the present. It tells the server's part in a violation, or else its *news* (it has
    just voted, or checked or deleted entries), or else what it waits for. Here S1 waits for a vote.
Wordings
    Several versions of one text, the longest first, such as "waits for S3 to catch up" and "waits for S3".
    The model does not know the width of a card, so the drawing code takes the first version that fits.
Focus
    The servers and entries that the caption is about, and the entries that its events have deleted.
Shelf
    If a card shows memory and disk separately, each is a shelf with its own term, vote and log.
Offer
    Something that the user can click on a card: a button, a *move* (an action of the whiteboard with all
    its effects), or an edit of a *position* (the terms and logs from which the moves begin).

Read in this order:

1. ``table`` joins the parts.
2. The parts of each card: ``heads``, ``notes`` (with ``news`` and ``waits``), ``state_machines``, ``focus``.
3. The parts for one topic: ``storage``, ``read_flags``, ``sessions``, ``snapshots`` and ``used_lists``.
4. What the user can click: ``offers``, then ``moves`` and ``edits``.
"""
