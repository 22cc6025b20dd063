r"""Homework: assignments, the files that students hand in, and their grades.

Grading needs no server: the teacher's computer replays each student's work. In the examples, Ada answers the
only question of an assignment:

>>> from raftviz.teaching.homework import assignment, hand_in, scoring
>>> from raftviz.teaching.lessons.progress import student_progress, work_recorder
>>> from raftviz.teaching.lessons.running.runner import LessonRun
>>> text = b"---\ntitle: Week 1\n---\n- 4 points: Majority\n"
>>> text += b"  ```{predict} Are 3 of 5 a majority?\n  - [x] Yes\n  - [ ] No\n  ```"
>>> week = assignment.read_assignment(text)
>>> store, run = student_progress.ProgressStore(), LessonRun(week.items[0].lesson_for("1815"))
>>> _ = run.questions.answer(0)
>>> work_recorder.record_work(store, run)

Assignment
    A class plan in which slides have points. It is *packed*: it contains its lessons and its tests.
Item
    A slide with points, here "Majority". Its questions and tasks are its *parts*, which count equally.
Submission
    The file that a student hands in. It contains *evidence* (``lessons.progress``), from which a replay
    computes the *score*.

    >>> (score,) = scoring.score(week, hand_in.submission_of(store, week, "Ada", "1815")).items
    >>> score.correct_parts, score.parts, score.points
    (1, 1, 4.0)

Version
    The items as they were before or after a teacher's *correction*. A hash, the *fingerprint*, identifies it.
Pool
    The tests that an assignment stores for a *personal test*. The student's id selects one of them.
Roster
    The list of a course's students, for example from Moodle or Canvas. It helps to find the owner of a file.
Gradebook
    A row of points for each student, and a column for each item. A ``PointChange`` overrides one cell.
Problem
    Something that the teacher should check, such as a damaged file, a late file or identical work.

Read in this order:

1. Setting homework: ``assignment`` and ``packing``. Doing it: ``opening``, ``hand_in`` and ``submission``.
2. Grading: ``scoring`` for one file, ``grading`` for all, then ``class_results`` and ``gradebook``.
3. As needed: ``corrections``, ``item_versions`` and ``work_matching`` (versions), ``roster`` and
   ``file_owners`` (whose file it is), ``grade_table`` (CSV), and ``page_form`` (homework in a browser).
"""
