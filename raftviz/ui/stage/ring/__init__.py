r"""The diagram of the cluster: servers on a ring, with their clients, links and messages.

``ui.stage.model`` decides what is shown, and introduces tallies, sides and tears. This package first places
the servers, and then plans the way of each message. ``RingScene`` keeps these results between two events.
For each frame, it returns a picture of plain values, which the painter draws. Below, S1 asks for votes,
so the picture has a candidate, and two messages on their way to S2 and S3:

>>> from raftviz import Simulation
>>> from raftviz.ui.stage.model.frame import still_frame
>>> from raftviz.ui.stage.ring.frames import cluster_picture
>>> sim = Simulation(servers=3, seed=1)
>>> sim.do("timeout S1\nrun 5ms")
>>> picture = cluster_picture(still_frame(sim._session.moment), (600, 400))
>>> picture.servers[0].words, [(token.face.words, token.trajectory.look.target) for token in picture.tokens]
('candidate, term 1', [('vote for S1?', 2), ('vote for S1?', 3)])

Layout
    The positions of the servers and clients in a given size. Its variable is called ``plan``.
Disc
    The round area of a server. A leader has a crown above its disc, and a tally stands beside it.
Token
    A drawn message, such as "vote for S1?" or "#3 Cy". It has a pointed tip, and moves from its sender to its receiver.
Dot
    A heartbeat or its successful response. It is drawn as a small circle without words, instead of a token.
Curve
    The line on which messages travel in one direction, such as from S1 to S2. Its class is ``LinkCurve``.
Course
    The plan of where a token is on its curve at each time. It lets the token wait or hurry to avoid others.
Deciding fields
    The values in a message that matter for its receiver's decision, such as a candidate's last log entry.
    In a picture that does not move, they stand in a box beside a selected or named message.
Shape
    A symbol with its size and the function that draws it. The window paints each shape only once.

Read in this order:

1. ``frames`` asks the model, ``scene`` arranges its values, and ``picture`` is the result.
2. Where things stand: ``layout``, ``signs``, ``link_curves``, then ``tear``, ``client_sides`` and ``tally_layout``.
   A cluster with sites has ``site_layout`` and ``round_trip_layout``.
3. How messages move: ``message_data``, ``trajectories``, ``token_courses``, then ``course_search``.
4. How they are drawn: ``shapes``, ``glyphs`` and ``message_glyphs``. ``painter`` paints them with Qt.
5. Input: ``display``, ``widget``, ``commands`` and ``controller``.
"""
