r"""An open session: one run of a cluster, and the user's way through it by stepping, playing and undoing.

The simulator (``core.sim``) produces many events, most of them heartbeats. This package decides which of
them the user sees, and at what pace. It has no Qt code. The examples use this run::

    0     S1 starts an election            6  S2's vote arrives, and S1 wins
    1     S1 saves its own vote            7  S3's vote arrives, and changes nothing
    2, 3  S3 and S2 grant their votes      8  S1 saves its first entry
    4, 5  they save them, and respond

>>> from raftviz.core.scenario.parser import parse_scenario
>>> from raftviz.core.session import auto_speed, milestone_index, session, significance, waves
>>> run = session.Session.of_scenario(parse_scenario("raft 1\ncluster 3 seed=1\ntimeout S1\nrun 30ms"))

A *branch* is one timeline of numbered events. ``run.branch[6]`` is the win, with S1 before and after it.
A *moment* is a position in a branch. ``count=7`` means "after event 6", which is then *the last event*.
The *cursor* is the position that the window shows. ``moment.secrecy`` says what to hide from a student.
>>> after = [milestone_index.moment_after(run.moment, number + 1) for number in range(9)]

A *significant* event changes more than a timer, or sends a message that will. Event 6 is one, and 7 is not.
A *step* is one press of *Step forward*. Lessons take *fine steps*, which halt after each event listed below.
The whiteboard, which is the mode without timers, has its own rules. There, a *move* is one whole action.
>>> [number for number in range(9) if significance.ends_fine_step(after[number])]
[0, 1, 4, 5, 8]

A *wave* is the requests that one event has sent, or the responses to them. In free play, it is one step.
>>> waves.wave_at(after[5]).numbers
(2, 3, 4, 5)

A *milestone* is an event that a learner should hear about, with a kind and a priority. The *caption* below
the cluster *tells* (describes) it, and begins with a *headline*. *Notable* is a coarser test for slow motion.
>>> run.milestones.at(run.branch, 6).kind.name, run.milestones.at(run.branch, 4)
('WIN', None)

At *Auto* speed, playback makes an *auto-pause* after each wave with an *important* milestone: roughly, one
that is no detail and no repetition. Here it does so after the events 0, 5 and 8.
>>> limits = auto_speed.SpeedLimits(run, with_auto_pauses=True)
>>> _ = limits.around(0)
>>> [pause.count - 1 for pause in limits.auto_pauses][:3]
[0, 5, 8]

Begin with ``session``, which performs actions, and ``history_cursor``, which moves through the events.
For steps, read ``significance``, ``waves`` and ``steps``. For captions, read ``milestones``, ``narration``
and ``caption_event``. For the pace, read ``auto_pauses`` and ``auto_speed``. ``edits`` and ``undo`` change
branches and bookmarks, ``linked_cursors`` compares two branches, and ``detour`` is a teacher's *what-if*.
"""
