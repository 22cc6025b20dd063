r"""The diagram of the cluster: servers on a ring, with their clients, links and messages.

``ui.stage.model`` decides what is shown, and introduces frames, subjects, tallies, sides and tears.
This package decides where these things stand and how they look. In the example, S1 asks for votes:

>>> from raftviz import Simulation
>>> from raftviz.ui.stage.model.frame import still_frame
>>> from raftviz.ui.stage.ring.frames import cluster_picture
>>> sim = Simulation(servers=3, seed=1)
>>> sim.do("timeout S1\nrun 5ms")
>>> picture = cluster_picture(still_frame(sim._session.moment), (600, 400))
>>> picture.servers[0].words, [(token.face.words, token.trajectory.look.target) for token in picture.tokens]
('candidate, term 1', [('vote S1?', 2), ('vote S1?', 3)])

Layout
    The positions of the servers (*discs*) and clients in a given size. Its variable is called ``plan``.
Scene and picture
    A scene has all that stays the same between two events. For each frame, it returns a picture: plain values
    for all symbols at one time. A *still* picture does not move, so people have time to read more in it.
Sign and face
    A sign is a symbol at its position, such as the candidate S1. Its face is its appearance alone.
Token
    A drawn message, such as "vote S1?". Its *nose* is a tip that points to the receiver. A heartbeat is only
    a *dot*. A token's ``look`` combines its face with its lane.
Lane
    The curve on which tokens travel in one direction of a link, such as from S1 to S2. The *stretch* is the
    part of a lane on which a token covers no server.
Trajectory
    The position of a token on its lane as a function of the time. If the token must wait or hurry to avoid
    another one, its trajectory has a planned *course*. Opposite tokens *swerve* to pass each other.
Shape
    A symbol with its size and the *glyph* function that draws it. The window paints each shape only once.
Ground
    All that lies below the servers and tokens: the tinted *floor*, the sides, the links and the lanes.

Read in this order:

1. ``frames`` asks the model, ``scene`` arranges its values, and ``picture`` is the result.
2. Where things stand: ``layout``, ``signs``, ``lanes``, then ``tear`` and ``tally_layout``.
3. How messages move: ``message_data``, ``trajectories``, ``token_courses``, then ``course_search``.
4. How they are drawn: ``shapes``, ``glyphs`` and ``message_glyphs``. ``painter`` paints them with Qt.
5. Input: ``display``, ``widget``, ``commands`` and ``controller``.
"""
