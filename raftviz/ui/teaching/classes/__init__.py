"""Class plans in the window: a teacher collects slides, and shows them on a projector with two keys.

``teaching.classes`` introduces plans, slides, stops and polls. This package has their widgets and
controllers, and the dialog that sets homework. The examples use ``lessons/class-of-45-minutes.plan.md``.

Show
    The teacher's way through the open plan, with the current slide, its stop and the clock. The forward key
    plays to the next stop. The first slide has the stops "three copies", "first sale" and "second sale",
    and the show reports "Slide 1 of 14". A *talk* is a show in presenter mode.
Console
    The teacher's screen while the main window is on the projector. It shows what the class must not see:
    the slide's *note*, here "The class needs no knowledge of Raft. …", and the right answer to a question.
Text slide
    A slide without a run. It has only a text or a picture, and perhaps a question. A *deck* is a teacher's
    PDF file, of which each page becomes such a slide.
Outline
    What the stage needs at all stops of a slide together. The stage is laid out once for the outline, so the
    cards keep their places from "three copies" to "second sale", although the logs grow.
Story of a wrong answer
    A short run in which the servers follow a wrong answer. It plays between two stops, at the *slot*, while
    the slide waits. Its *endings* compare the result with that of Raft.
Detour
    A copy of the shown position, in which the teacher tries what the class asks, such as a crash of S2. The
    slide keeps its own run. The window calls this *What if…*.
Assignment
    A plan whose slides are the *items* of homework, each with points. An item is a lesson, a step, an
    exercise, the teacher's own question, or a *quiz*: a test or practice rounds on chosen topics.

Read in this order:

1. ``plans`` opens, changes and saves a plan, and ``slide_history`` undoes the changes.
2. ``slide_cache`` prepares the slides, and ``slide_show`` moves between their stops.
3. The widgets: ``slide_list``, ``slide_forms`` and ``console``. The folder ``strip`` edits a played story.
4. Leaving the slide: ``wrong_answer`` and ``vote_stories``, then the folder ``what_if``.
5. Homework: ``assignment_dialog``, ``homework_choices``, ``quiz_dialog`` and ``page_choice``.
"""
