"""The column beside the stage, with the text of a step and the buttons below it.

``teaching.lessons.running`` introduces steps, blocks, tasks and passages, and ``teaching.slides`` slides and
stops. When the lesson advances, ``LessonPanel`` lets its page create new widgets for the blocks that the
student may see. The page then sizes them for the room, which is the height left free. If it must still scroll,
the open task stays in view. Clicks go to ``ui.teaching.lessons.control``, which changes the lesson again.
In the example, a student has crashed S1 in the second step of ``lessons/course/01-why-agree.md``::

    The disk fails                                      the title of the step
    ▸  Earlier (2)                                      opens two folded lines
    A crash leaves the bookings on the disk. …          the text of the current passage
    Click S1. Then click “Wipe the disk” …              the open task
    Undo   Restart step   Hint   Show me   Back   Next  the buttons

Page
    The scrolling part of the column, here from "Earlier" to the open task. It is no web page or exported page.
Card
    A box on the page for a task, a question, a hint or a result. On the stage, a card shows a server's log.
Folded line
    An earlier text, shortened to one line. A click opens the text with the picture that it describes.
Premise
    The texts since the student last solved or answered something. They stay whole until the open work is done.
Sliders
    Controls with which the student changes the values of a prepared run. Its timeline covers the stage.
Case
    A finished run with one illegal move, which the student must find. Its *harm* is the damage at the end.
Sample
    A slide's column without controls, which is created only to be measured. With a sample for each stop,
    the slide finds a type size that fits all of them, so that nothing moves when the teacher goes on.

Read in this order:

1. ``panel`` joins the parts, ``step_page`` holds the page, and ``step_widgets`` fills it.
2. The other parts: ``folded_lines``, ``result_line``, ``step_navigation`` and ``scrolling``.
3. For slides: ``slide_column`` and ``case_slide``.
4. What a step puts over or below the stage: ``step_sliders``, ``step_operations`` and ``case_details``.
"""
