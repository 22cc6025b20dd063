r"""Decide what a message diagram shows of a run. The result has no sizes: ``layout`` adds them.

``ui.stage.diagram`` has a picture, and explains lanes and broadcasts. The caller chooses the events, and
``DiagramDraft`` reads them once. It turns what a server did into a mark, and a message into an arrow.
It skips the heartbeats that change nothing. Below, S1 times out in event 0, S2 votes in event 3, and S1
wins in event 6. So an arrow leads from event 0 on lane 1 to event 3 on lane 2, and the win gets a mark:

>>> from raftviz.core.scenario.parser import parse_scenario
>>> from raftviz.core.session.session import Session
>>> session = Session.of_scenario(parse_scenario("raft 1\ncluster 3 seed=1\ntimeout S1\nrun 100ms"))
>>> session.go_to_end()
>>> from raftviz.ui.stage.diagram.events import draft, scope
>>> diagram = draft.DiagramDraft(scope.DiagramScope(session.moment)).diagram()
>>> win, request = diagram.marks[3], diagram.arrows[0]
>>> win.spot, [sign.form for sign in win.signs], [note.text for note in win.notes]
((6, 1), ['symbol', 'tile'], ['wins term 1: S1, S2'])
>>> request.label, request.start, request.goal
('vote? term 1', (0, 1), (3, 2))

Scope
    The input: which events to draw, and what to hide from a student. Here it is the whole run.
Mark
    All that is drawn for one event on one lane, such as the win. Its ``spot`` is this pair of numbers.
Sign
    A part of a mark that stands on the lane, such as the symbol of the win, or a voter's “yes”.
Tile
    A sign for a log entry. The win has one, because the new leader appends an entry.
Note
    A text of a mark that stands beside the lane, such as “wins term 1: S1, S2”. It is also called a label.
Result
    A change that follows from counting responses, such as this win. For a client, it is a response instead.
Answer
    Either a server's “yes” or “no”, or the explanation in the panel *Why?*, which cites earlier events.
Gap
    A band across all lanes that stands for omitted events, such as those between two cited events.

Read in this order:

1. ``model`` has the types, and ``scope`` the input. ``draft`` joins all other files.
2. ``marks`` makes a mark from ``tiles``, ``labels`` and ``counts``. ``messages`` makes the arrows.
3. ``lane_starts`` and ``lanes`` give each lane its state. ``rivals`` and ``elections`` untangle elections.
4. For *Why?*, read ``answer_draft``. For two runs, read ``comparison`` and ``twins``.
"""
