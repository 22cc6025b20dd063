r"""What the stage shows at a moment, without positions and without Qt.

The *stage* is the picture of the cluster: a ring of servers with their messages, and a card for each log.
``stage_state`` takes a moment (see ``core.session``), removes what must stay hidden, and describes the rest
as plain values. The ring and the cards both draw this state, so hide a detail here, and not in their code.
A frame adds the time, so that messages can move. Below, S1 is a candidate that needs one more vote:

>>> from raftviz import Simulation
>>> from raftviz.ui.stage.model.state import stage_state
>>> sim = Simulation(servers=3, seed=1)
>>> sim.do("timeout S1\nrun 5ms")
>>> state = stage_state(sim._session.moment)
>>> [server.role for server in state.servers], state.tallies[0].rows
(['candidate', 'follower', 'follower'], (TallyRow(label='votes', names=('S1',), empty=1),))

Subject
    The servers, entries and messages that the sentence below the stage is about. The stage outlines them.
Detail
    Something that the author of a lesson or a slide can show or hide, such as ``"terms"``. The stage omits
    a detail that no longer matters, such as a served client, unless the author's text refers to it.
Deciding server
    A lesson can ask a student to decide in the place of a server, such as whether S2 grants its vote.
    The stage then shows only what this server knows.
Tally
    The count beside a server that waits for a majority. S1 has filled one slot, and one is still empty.
Side
    A group of servers in a partition. After ``partition S3``, the sides are S1 with S2, and S3 alone.
Tear
    The gap that is drawn between the sides. A ring with such a gap is torn.
Burst
    The events since the network was last quiet, here the election. The ring replays them to plan how the
    messages move, so that the picture is the same however the user has reached the moment.

Read in this order:

1. ``state`` calculates the state, and ``frame`` adds the time.
2. The parts of a state: ``servers``, ``clients``, ``tallies``, ``sides``, ``sites``, ``load_figures``
   and ``kept_details``.
3. What the ring needs: ``ring``, ``messages``, ``traffic`` and ``bursts``. The cards have ``cards/``.
4. As needed: ``tooltips`` and ``slide_contents``.
"""
