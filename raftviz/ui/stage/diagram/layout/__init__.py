r"""Fit a message diagram into a width, and decide where each thing stands.

``ui.stage.diagram`` explains broadcasts and combs, and ``events`` supplies the marks and arrows.
``lay_out`` divides them into columns, and places these from left to right. If they are too wide, it uses
a narrower form. Finally, it routes the arrows. Below, S1 asks for votes in event 0. S3 and S2 vote in
events 2 and 3. These events take three columns if the broadcast is open, and one if it is folded:

>>> from raftviz.core.scenario.parser import parse_scenario
>>> from raftviz.core.session.session import Session
>>> session = Session.of_scenario(parse_scenario("raft 1\ncluster 3 seed=1\ntimeout S1\nrun 100ms"))
>>> session.go_to_end()
>>> from raftviz.ui.stage.diagram.events import draft, scope
>>> from raftviz.ui.stage.diagram.layout.folding import columns_of
>>> diagram = draft.DiagramDraft(scope.DiagramScope(session.moment)).diagram()
>>> def spots(columns): return [[station.spot for station in column] for column in columns]
>>> spots(columns_of(diagram, wanted_open={0}, is_tight=False)[:3])
[[(0, 1)], [(2, 3)], [(3, 2)]]
>>> spots(columns_of(diagram, wanted_open=(), is_tight=False)[:1])
[[(0, 1), (2, 3), (3, 2)]]

Station
    A mark with the arrows that begin or end there. ``(2, 3)`` is the station of event 2 on the lane of S3.
Column
    The stations that are placed together: a single one, or all those of a folded broadcast.
Form
    How much detail a diagram keeps. From wide to narrow, its broadcasts are open, then they are folded,
    then its notes are shorter (``TIGHT``), and then it also has fewer signs (``CROWDED``).
Track
    The columns of one diagram that are already placed. Each further column moves right until it has room.
Token
    The label of an arrow, such as “vote? term 1”. On the ring, a token is the whole drawn message instead.
Sentence
    A diagram can illustrate a story that is told in numbered sentences. Each gets a part of the width.
Sheet
    The output, which is ready to be drawn. It has one diagram, or two if runs are compared.
Page
    A range of events that fills one sheet. A long run has many pages.

Read in this order:

1. ``sheet`` is the result. ``fitting`` has ``lay_out``, which tries the forms.
2. For each form, ``folding`` makes the columns, ``alignment`` orders them, and ``track`` places them.
3. ``placement`` and ``counted_lines`` route the arrows. ``frame`` and ``sizes`` measure the parts.
4. As needed: ``pages``, ``growth`` (what is visible during playback), ``hits`` (clicks) and ``roll_call``.
"""
