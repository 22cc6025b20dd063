r"""Class plans and their slides: read a plan, simulate each slide, and decide what the class sees.

A teacher writes a *class plan*: a Markdown list with one item for each slide. Here the only slide shows an
election. ``read_plan`` reads the text, and ``preparing`` simulates the slide and finds its stops. The window
plays from stop to stop on a projector. "What the class sees" is this picture, without notes or early answers.
Nothing here uses Qt. Slow functions end in "-ing", and yield often so that the window keeps responding.

>>> from raftviz.system.generators import result_of
>>> from raftviz.teaching.slides.class_plan import read_plan
>>> from raftviz.teaching.slides.preparation import preparing
>>> text = b"---\ntitle: Elections\n---\n- 5 min: S1 wins\n"
>>> text += b"  ```{session}\n  raft 1\n  cluster 3 seed=1\n  timeout S1\n  run 50ms\n  ```\n"
>>> plan = read_plan(text + b"  ```{moment}\n  at: 0ms\n  to: 50ms\n  ```")
>>> prepared = result_of(preparing(plan.slides[0], None, []))
>>> [stop.name for stop in prepared.stops]
['start', '28.168ms', '40.952ms', '50ms']

Directive
    A code block with a name in braces. Here ``{session}`` contains the run, and ``{moment}`` selects a part.
Slide run
    A slide's own run, which these directives make. It needs no lesson, and has at most one question.
Stop
    A position at which a slide waits for a key press. The teacher can remove it, or write its sentence.
Vote
    The hands that students raise for each answer, also called a poll. It is no vote of a server.
    Servers can *follow* some wrong answers: a simulation shows what happens if they act on that answer.
Story
    A run that a teacher has played, and now edits. It becomes a lesson, or one slide for each question.
Step
    In a story, a stop, which is stored as a bookmark of the run. In a lesson, the section below a heading.
Page
    What an export shows in place of playback: one picture with its texts. Not each stop gets a page.

Read in this order:

1. ``class_plan`` reads the file, and ``slide_runs`` reads the directives of a slide run.
2. ``preparation`` builds a ``prepared_slide``, with ``lesson_stops`` or ``slide_run_stops``.
3. ``stop_names`` and ``stop_choices`` let a teacher choose the stops. ``slide_text`` has the text of each.
4. For exports, read ``stop_pages`` and ``talk_page``. For polls, read ``class_question`` and ``class_vote``.
5. From a played story to slides or a lesson: ``story_outline``, ``story_draft``, ``story``, ``story_lesson``.
   The editor is in ``ui.teaching.slides.editor``.
6. ``chapters`` presents a run without a plan: each bookmark begins a slide. ``chapter_choices`` proposes
   its stops, and ``chapter_draft`` edits them.
"""
