"""Opens a lesson, performs the student's commands, and stores the progress.

``teaching.lessons.running`` runs a lesson without Qt, and introduces steps, tasks, passages and forecasts.
This package connects its ``LessonRun`` to playback, and ``ui.teaching.lessons.column`` shows the step.
Other features ask the ``LessonController``, often named ``lessons``, which owns the objects of this package.
The examples use ``lessons/01-why-agree.md``.

Active lesson
    The open lesson, whose session the window shows. ``lessons.run`` is its ``LessonRun``. After each event,
    the run *observes* the session. In "The disk fails", it thus notices that S1 has crashed, and opens the
    next task. ``lessons.active.update()`` then brings the window and the stored progress up to date.
Command
    What the student asks of the lesson, as opposed to an action on the cluster. *Next* calls
    ``lessons.steps.next()``, which leads from "One server" to "The disk fails".
Mark
    An answer that the student has chosen, but not yet confirmed.
Side trip
    A *story*, which is a short run with sentences, takes the stage while the lesson waits. The story can show
    what a wrong answer causes, such as "Only a side with S1 may sell". It can also show a stored solution,
    or winning moves *against Raft*: repeated with Raft's rules. The *review* is the player of this story.
Belief
    The bug or the idea with which a wrong answer would be right. The answer above has ``only-with-s1``.
Audience
    Who follows the lesson: one student, or a class that reads a projector and answers in a poll.
Series
    Generated lessons that follow each other, as in *Practice*. The series replaces the row of steps.
Loss
    What a command would cost, such as the points of homework for *Show me*. The student must agree first.

Read in this order:

1. ``controller`` opens a lesson, and ``active_lesson`` holds it.
2. From the student to the lesson: ``step_controller`` for commands, and ``session_follower`` for events.
3. From the lesson to the window: ``view_director`` for speed and panels, and ``task_watcher`` for tasks.
4. What is stored: ``progress_recorder``, then ``unsaved_progress`` and ``homework_step``.
5. Side trips: ``side_trips``, then ``against_raft_story`` and ``solution_story``.
"""
