"""Opens a lesson, performs the student's commands, and stores the progress.

``teaching.lessons.running`` runs a lesson without Qt, and introduces steps, tasks and passages. This package
connects its ``LessonRun`` to the window. Other features ask the ``LessonController``, often named ``lessons``.
In ``lessons/course/01-why-agree.md``, a student clicks *Next*, and ``lessons.steps.next()`` begins "The disk fails".
The student then crashes S1. ``SessionFollower`` passes this event to ``lessons.run``, which opens the next
task. After either change, ``lessons.active.update()`` stores the progress and updates the window, where
``ui.teaching.lessons.column`` shows the step.

Item
    A lesson or a step that gives points in homework. Only first tries count, and a shown solution earns
    nothing. So a command such as *Show me* first asks the student to agree.
Challenge
    A lesson that limits and counts the student's actions. The student's best solution is stored.
Attempt
    The student's actions for an open task. raftviz simulates ahead to say whether they can still finish it.
Decision
    A question in which the student decides for a server, for example whether it grants a vote.
Story
    A short run with sentences, which takes the stage while the lesson waits. It shows what a wrong answer
    causes, or a stored solution. It can also repeat a win with Raft's rules in place of the lesson's bug.
    A *story player* plays it, and ``lessons.side_trips.player`` is the current one.
Series
    Generated lessons that follow each other, as in *Practice*. The series replaces the row of steps.

Read in this order:

1. ``controller`` opens a lesson, and ``active_lesson`` holds it.
2. From the student to the lesson: ``step_controller`` for commands, and ``session_follower`` for events.
3. From the lesson to the window: ``view_director`` for speed and panels, and ``task_watcher`` for tasks.
4. What is stored: ``progress_recorder``, then ``unsaved_progress``. For homework: ``homework_step`` and ``stakes``.
5. Side trips: ``side_trips``, then ``against_raft_story`` and ``solution_story``. For a ``{fix}``: ``fix_controller``.
"""
