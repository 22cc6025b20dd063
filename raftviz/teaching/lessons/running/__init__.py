r"""Run a lesson for a student: its steps, tasks, questions and solutions.

This package has no Qt code, so the window, slides and grading all use it. The examples use this lesson:

>>> from raftviz.core.sim.actions.servers import Crash
>>> from raftviz.teaching.lessons.parsing.parser import read_lesson
>>> from raftviz.teaching.lessons.running.runner import LessonRun
>>> task = "```{until} Crash S1.\ncrashed(S1)\n```\n```{solution}\ncrash S1\n```\n"
>>> question = "```{predict} Will a leader be elected?\n- [x] Yes\n- [ ] No\ncheck: any_leader\n```"
>>> run = LessonRun(read_lesson("---\ntitle: Crashes\n---\n# A crash\n" + task + question, "crashes"))
>>> _ = run.session.dispatch(Crash(1)), run.observe()
>>> len(run.current.done_tasks), run.current.question.question
(1, 'Will a leader be elected?')

Step
    A section of the lesson, made of *blocks*: prose, actions, tasks and questions. ``run.current`` is the
    progress in the current step. A *challenge* is a lesson with rules for the student's actions.
Task
    A block that stays *open* until its condition, the *goal*, is true. Here the goal is ``crashed(S1)``.
Question
    A block that waits for an answer. The correct answer comes from simulating the future: here, it is "Yes".
    The lesson *reveals* it when playback reaches the *deciding event*, which first makes it visible.
Passage
    The blocks up to the next work for the student. Here the first passage ends with the task, and the second
    is the question. A passage *folds* into one line when its text no longer fits the picture.
Solution
    The author's statements that finish the tasks, here ``crash S1``. *Show me* plays them as a
    *demonstration*. A *walk* performs the solutions and answers the questions, for slides and exports.
Trial
    A hidden simulation of a possible future. Trials give the *forecast*: whether waiting finishes the task,
    which *way* (further actions) finishes it, or whether the student's *attempt* has reached a *dead end*.
Departure
    A difference from the run of the solutions, which the text assumes. Crashing S2, too, would be one.
Move
    An action with all its effects, as on the whiteboard. Only ``move_log`` means something else: a
    ``LessonMove`` is a stored change of the progress, such as "the task was finished after ``crash S1``".

Read in this order:

1. ``runner`` moves between the steps, and ``step_progress`` holds what the student has done in one step.
2. Inside a step: ``block_runner``, ``question_runner``, ``step_observer`` and ``solver``.
3. Questions: ``correct_answer``, ``deciding_event``, ``reveals``, and ``assumptions`` for departures.
4. Help with a task: ``trials``, ``look_ahead``, ``ways``, ``attempts`` and ``hints``.
5. As needed: ``passage_texts`` and ``folding``, ``challenge``, ``against_raft``, and ``solution_walk``.
"""
