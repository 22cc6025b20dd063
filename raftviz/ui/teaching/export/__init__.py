r"""Export a run as a page, an animation, or a picture, for people who don't have raftviz.

An export writes its file in small steps, so that the window keeps responding. It paints pictures and
animations with the window's code. A browser cannot run this code, so for a page, the export goes through
the events in advance, and stores what changes after each one. The example observes the term of S2 during
an election. This term is 0 after 0 events, and 1 after 4 events:

>>> from raftviz import Simulation
>>> from raftviz.core.session.stretch import Stretch
>>> from raftviz.ui.teaching.export.drawings import ValueTrack
>>> sim = Simulation(servers=3, seed=1)
>>> sim.do("timeout S1\nrun 50ms")
>>> stretch, terms_of_s2 = Stretch.of_times(sim._session, 0, 50_000), ValueTrack()
>>> for moment in stretch.moments():
...     terms_of_s2.observe(moment.count, moment.state.hosts[2].server.current_term)
>>> len(stretch), terms_of_s2
(13, [0, 0, 4, 1])

Page
    One HTML file that plays a run in a browser. It contains no Raft: its script, ``ui/teaching/export/web/page.js``,
    only paints what raftviz has listed. In the modules for pictures and PDF files, it is a painted page.
Stretch
    The part of a branch that is shared, here 13 events.
Track
    The changes of one value in a stretch. A class such as ``LogTracks`` fills many tracks like the one above.
Symbol
    A numbered drawing, such as a log entry, which a page stores only once. Most tracks contain such numbers.
Picture
    One moment, painted as a whole. The page of an assignment consists of pictures instead of tracks.
Sentence
    The caption below the cluster. A resting caption is the one shown where playback stops by itself.
Story
    A prepared run that shows what goes wrong if the servers follow a student's wrong answer instead of Raft.

Read in this order:

1. ``commands`` opens the ``dialog``, which has a *form* with the options of each kind. ``saving`` writes it.
2. A page: ``page``, ``passage_data``, ``drawings``, ``stage_tracks``, the other ``_tracks``, ``page_html``.
3. The page of homework: ``homework_page``, ``homework_questions``, ``stage_pictures`` and ``story_pictures``.
4. Pictures and PDF files: ``picture``, then ``stop_painter`` for slides (see ``teaching.slides``).
5. An animation: ``model`` chooses the times of the frames, ``animation`` paints them, then ``gif_encoder``.
"""
