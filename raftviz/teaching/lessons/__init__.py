"""Read, run, and check lessons and challenges, and store each student's progress.

``library`` finds a lesson's Markdown, and ``parsing`` turns it into the classes in ``model``, using ``markup``
for the marks in its prose. ``running`` takes a student through the steps, and ``progress`` stores what they did.
Not every lesson is a file: ``exercises`` and ``final_test`` generate Markdown for the same parser.

``authoring`` helps teachers write and check a lesson, and ``sharing`` chooses what its exports show.
Start with ``model.lesson``, then read ``parsing`` and ``running``.
"""
