r"""What happened in a part of a run, as marks and arrows without sizes. This is the first stage of a diagram.

``ui.stage.diagram`` has a picture, and explains lanes, broadcasts, combs and results.
In the example, S1 times out in event 0, S2 votes in event 3, and S1 wins with this vote in event 6.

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
    Which events to draw, and for which audience. Its *focus* is the event that matters most, if any.
    The scope of a *Why?* answer has the events that the answer *cites*. A *gap* stands for omitted events.
Draft
    It reads the records of a scope once. It then makes a ``Diagram``, which can also begin at a later event.
Spot
    An event and a lane. ``(6, 1)`` is event 6 on the lane of S1. An *arrow* is a message between two spots.
Mark
    All that is drawn at one spot. A mark is a *result* if it follows from counted responses, as the win does.
    A *shortfall* is a mark which says that too few responses have come.
Sign
    A part of a mark that stands on the lane: a symbol, a “yes” or “no”, or a *tile*, which is a log entry.
Note
    A text beside the lane, such as “wins term 1: S1, S2”. The text on an arrow is its *token*.
Harm
    What a violation has damaged. It is red. A *ticket* is a client's confirmed booking, *torn* if it is void.
Twins
    Two marks or arrows that are equal in two compared branches, which share the events up to the *fork*.

Read in this order:

1. ``model`` has the types, and ``scope`` the input. ``draft`` joins all other files.
2. ``marks`` makes a mark from ``tiles``, ``labels`` and ``counts``. ``messages`` makes the arrows.
3. ``starts`` and ``lanes`` give each lane its state. ``rivals`` and ``elections`` untangle elections.
4. For *Why?*, read ``answer_draft``. For two runs, read ``comparison`` and ``twins``.
"""
