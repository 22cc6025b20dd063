r"""Decide which form each broadcast of a diagram gets, and where each thing stands.

``ui.stage.diagram`` explains broadcasts and combs, and ``events`` explains spots, marks, signs and notes.
In the example, S1 asks for votes in event 0. S3 and S2 vote in events 2 and 3, and S1 wins in event 6.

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
    The mark at one spot, with the arrows that begin or end there. ``(2, 3)`` is the station of S3's vote.
Column
    The stations that are placed together. The open election above has three columns. Folded, it is one comb:
    a vertical *trunk* from S1, with a *branch* to each voter.
Form
    How much room a diagram takes. From wide to narrow, it is *open*, *folded*, *tight* (with shorter notes)
    or *crowded* (with fewer signs). If no form fits, the diagram is *cut*: it begins later.
Track
    The columns of one diagram that are already placed, from left to right. *Pitch* is the distance of lanes.
Placement
    The finished track, with the path of each arrow and the final place of each note.
Frame
    The areas that do not depend on the form: the title bar, the *ruler* above the lanes, and the lanes' ends.
Sheet
    The result of ``lay_out``. It has one *panel* for each diagram, so two if runs are compared.
    The diagram of a story has a *section* for each of the story's sentences.
Page
    A range of events that fills one sheet. A long run has many pages.

Read in this order:

1. ``sheet`` is the result. ``fitting`` has ``lay_out``, which tries the forms.
2. For each form, ``folding`` makes the columns, ``alignment`` orders them, and ``track`` places them.
3. ``placement`` and ``counted_lines`` route the arrows. ``frame`` and ``sizes`` measure the parts.
4. As needed: ``pages``, ``growth`` (what is visible during playback), ``hits`` (clicks) and ``roll_call``.
"""
