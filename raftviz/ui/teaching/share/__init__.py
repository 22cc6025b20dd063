r"""Shares a run with people who have no raftviz: as a page, an animation or a picture.

``core.session`` introduces moments, milestones and waves, and ``ui.stage.model`` the stage and its subject.
The examples use an election among three servers:

>>> from raftviz import Simulation
>>> from raftviz.core.session.stretch import Stretch
>>> from raftviz.ui.teaching.share.drawings import ValueTrack
>>> sim = Simulation(servers=3, seed=1)
>>> sim.do("timeout S1\nrun 50ms")
>>> stretch, terms_of_s2 = Stretch.of_times(sim._session, 0, 50_000), ValueTrack()
>>> for moment in stretch.moments():
...     terms_of_s2.observe(moment.count, moment.state.hosts[2].server.current_term)
>>> len(stretch), terms_of_s2
(13, [0, 0, 4, 1])

Export
    An object that writes one file. It works in small steps, so that the window keeps responding.
Page
    One HTML file that plays a run in a browser. It contains no Raft: its script, ``assets/page/page.js``,
    only paints what raftviz has listed. In the modules that write PDF files, a page is a page of that file.
Stretch
    The shared part of a branch, here 13 events. A *count* is a position: the number of earlier events.
Track
    The changes of one value in a stretch, as counts and values in turn. Above, S2 has term 0 from count 0,
    and term 1 from count 4. A class such as ``LogTracks`` *observes* each moment, and fills many tracks.
Symbol
    A numbered drawing, which a page stores once however often it is shown. Here all three logs get the same
    first entry, so they share its symbols. Most tracks contain the numbers of symbols, or of lists of them.
Picture
    One moment, painted as a whole. Homework and stories on a page consist of pictures instead of tracks.
Sheet
    A message diagram that has been laid out, and is ready to be painted.

Read in this order:

1. ``commands`` opens the ``dialog``, which has a *form* with the options of each kind. ``saving`` writes it.
2. A page: ``page``, ``drawings``, ``stage_tracks``, the other modules that end in ``_tracks``, ``page_html``.
3. The page of homework: ``homework_page``, ``homework_questions``, ``stage_pictures`` and ``story_pictures``.
4. Pictures and PDF files: ``picture``, then ``stop_painter`` for slides (see ``teaching.classes``).
5. An animation: ``model`` chooses the times of the frames, ``animation`` paints them, then ``gif_encoder``.
"""
