r"""Store what students have done, and the evidence from which homework is graded.

One SQLite file contains the progress of all students of a computer. Without a path, it stays in memory.

>>> from raftviz.core.sim.actions.servers import Crash
>>> from raftviz.teaching.lessons.parsing import editions, parser
>>> from raftviz.teaching.lessons.progress import student_progress, work_recorder
>>> from raftviz.teaching.lessons.running.runner import LessonRun
>>> text = "---\ntitle: Crashes\n---\n# A crash\n```{until} Crash S1.\ncrashed(S1)\n```\n"
>>> run = LessonRun(parser.read_lesson(text + "```{solution}\ncrash S1\n```", "crashes"))
>>> _ = run.session.dispatch(Crash(1)), run.observe()
>>> store = student_progress.ProgressStore()
>>> work_recorder.record_work(store, run)

Work key
    The name of a lesson, then ``@`` and its *edition*, which is a hash of the text that affects a replay.
    Work is stored under this key, because it has a meaning only for the text on which the student did it.
Move
    One change of the progress, such as an answer or a finished task, with the *way* to it: the student's
    actions and their times. It is not a move on the whiteboard.
Evidence
    The moves that lead to a student's first answers and finished tasks. One path of moves from the start of
    the lesson is an *attempt*. Grading trusts no stored result, but *replays* the attempts.

    >>> (attempt,) = store.evidence.attempts(editions.work_keys(run.lesson))
    >>> [(move.kind, move.actions[0].text) for move in attempt.moves]
    [('observe', 'crash S1')]

First try
    The only result that counts for a question or a task. Repeating the step and its crash changes nothing.
Forfeit
    A first try that earns nothing, because the student saw the solution first, for example with *Show me*.
Place
    Where a student has left a lesson, as moves. *Resuming* replays them to continue there.
    If the lesson has changed, the place is *carried* over to the changed text where possible.
Review
    An answer in *Practice*, or a wrong answer in a lesson, whose topic then returns in *Practice*.

Read in this order:

1. ``student_progress`` is the store, ``progress_tables`` its tables, and ``database_file`` its file.
2. ``work_recorder`` decides what counts, ``evidence_store`` keeps it, and ``evidence_replay`` checks it.
3. ``place``, ``resuming`` and ``carried_places`` continue a lesson. ``course`` and ``class_report`` sum up.
"""
