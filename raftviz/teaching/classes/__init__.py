r"""Class plans and their slides: read a plan, simulate each slide, and decide what the class sees.

This package has no Qt code. The examples use a plan with one slide, which shows an election:

>>> from raftviz.system.generators import result_of
>>> from raftviz.teaching.classes.class_plan import read_plan
>>> from raftviz.teaching.classes.slides import preparing
>>> text = b"---\ntitle: Elections\n---\n- 5 min: S1 wins\n"
>>> text += b"  ```{session}\n  raft 1\n  cluster 3 seed=1\n  timeout S1\n  run 50ms\n  ```\n"
>>> plan = read_plan(text + b"  ```{moment}\n  at: 0ms\n  to: 50ms\n  ```")
>>> prepared = result_of(preparing(plan.slides[0], None, []))

Slide
    One item of a *class plan*, which is a Markdown list. A slide shows a title, a picture, a lesson, sliders
    or a moment. ``Slide`` is its text in the plan. *Preparing* it gives a ``PreparedSlide``, which has a run.
    Like ``preparing``, slow functions end in "-ing", and yield often so that the window keeps responding.
Moment
    On a slide, a stored run with the position at which the slide begins, and at most one question.
Stop
    A position at which a slide waits for the teacher's next key press. Plans refer to a stop by its name,
    to remove it or to give it the teacher's own *sentence*.

    >>> [stop.name for stop in prepared.stops]
    ['start', '28.168ms', '40.952ms', '50ms']

Poll
    The numbers of students who raise their hands for each answer. It is also called the *vote* of the class.
Page
    What an export shows in place of playback: one picture with its texts. Not each stop gets a page.
Story
    A run that a teacher has played, and now edits before it becomes slides or a lesson. Its *steps* are the
    stops of these slides. A story has one *part* for each question, and each part is a *draft* of one slide.
Embedded file
    A copy of a lesson or a picture inside a slide, so that the plan needs no other file.

Read in this order:

1. ``class_plan`` reads the file, and ``moments`` reads the directives of a moment.
2. ``slides`` prepares a slide, with ``lesson_stops`` or ``moment_stops``. ``prepared_slide`` is the result.
3. ``stop_names`` and ``stop_choices`` let a teacher choose the stops. ``slide_text`` has the text of each.
4. For exports, read ``stop_pages``. For polls, read ``class_question`` and ``class_vote``.
5. From a played story to slides or a lesson: ``story_outline``, ``story_draft``, ``story``, ``story_lesson``.
   The editor is in ``ui.teaching.classes.strip``.
"""
