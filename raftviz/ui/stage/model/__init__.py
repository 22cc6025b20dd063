r"""What the stage shows at a moment, without positions and without Qt. The ring and the logs both read it.

The *stage* is the picture of the cluster: a *ring* of servers with their messages, and a *card* for each log.
This package decides what the audience sees, so hide a detail here, and not in the code that draws it.
``core.session`` introduces moments and captions. In the example, S1 has just started an election:

>>> from raftviz import Simulation
>>> from raftviz.ui.stage.model.state import stage_state
>>> sim = Simulation(servers=3, seed=1)
>>> sim.do("timeout S1\nrun 5ms")
>>> state = stage_state(sim._session.moment)
>>> [server.role for server in state.servers], state.tallies[0].rows
(['candidate', 'follower', 'follower'], (TallyRow(label='votes', names=('S1',), empty=1),))

State
    All that the stage shows between two events. Its *backdrop* is the part that most events do not change,
    such as the network. Its *harm* is what a violation makes red. A *quiet* state leaves words to a lesson.
Frame
    A state with a time, so that messages and timers can move. Here, both vote requests are under way at 5 ms.
Subject
    The servers, entries and messages that the caption (*the sentence*) is about. Here it is S1.
Detail
    Something that the *author* of a lesson or a slide can show or hide, such as ``"terms"``. A detail that no
    longer matters, such as a served client, is omitted. It is *kept* if the author's text refers to it.
Tally
    The count beside a server that waits for a majority. S1 has filled one *slot*, and one is still empty.
Side
    A group of servers in a partition. After ``partition S3``, the sides are S1 with S2, and S3 alone.
    The ring is then *torn*: a gap, the *tear*, runs between the sides.
Burst
    The events since the last time without traffic. The ring replays them to plan how the messages move.
    A drawn message is a *token*, and the two vote requests belong to one burst.
Outline of a slide
    A slide halts at several *stops*. Its outline reserves a place for each server and client of any stop.

Read in this order:

1. ``state`` calculates the state, and ``frame`` adds the time.
2. The parts of a state: ``servers``, ``clients``, ``tallies``, ``sides`` and ``kept_details``.
3. What the ring needs: ``ring``, ``messages``, ``traffic`` and ``bursts``. The cards have ``cards/``.
4. As needed: ``motion``, ``tooltips`` and ``slide_contents``.
"""
