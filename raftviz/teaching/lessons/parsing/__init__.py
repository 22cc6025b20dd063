r"""Read the text of a lesson: its settings, directives, questions and pictures.

The result is a ``Lesson`` (``lessons.model``). This package does not run it. The examples use this lesson:

>>> from raftviz.teaching.lessons.parsing.editions import edition_of
>>> from raftviz.teaching.lessons.parsing.parser import read_lesson
>>> head = "---\ntitle: Crashes\nservers: 3\n---\n"
>>> text = head + "# A crash\nS1 is running.\n```{until} Crash S1.\ncrashed(S1)\n```\n"
>>> text += "```{solution}\ncrash S1\n```\n"
>>> lesson = read_lesson(text, "crashes")

Front matter
    The settings between the two lines ``---``, such as ``servers: 3``. The code also calls them the *head*.
Step
    The section below one heading. Progress is stored under its *id*, which by default comes from the title.

    >>> lesson.steps[0].id
    'a-crash'

Directive
    A code block with a name in braces, such as ``{until}``. The *rest* of its first line is "Crash S1.".
Block
    What the parser makes of prose or of a directive. Stored progress contains the indexes of blocks.

    >>> [type(block).__name__ for block in lesson.steps[0].blocks]
    ['Prose', 'Task', 'Solution']

Mistake
    A slip of the author, such as a directive that Markdown reads as text. It fails ``raftviz lessons check``,
    but the lesson still opens, because stored homework can contain it. An *error* keeps it from opening.
Edition
    A hash of everything that affects the replay of a student's work. Other prose keeps the edition.

    >>> edition_of(text.encode()) == edition_of(text.replace("is running", "is up").encode())
    True

Drawn bug
    The one of several bugs that a student must find. A number, the *draw*, selects it.

Read in this order:

1. ``outline`` reads the front matter and the ids, ``directive`` one directive, and ``parser`` the whole file.
2. ``question_parser`` reads ``{predict}``. Other directives have similar modules, such as ``case_parser``.
3. As needed: ``editions`` and ``step_contents`` (changed lessons), ``drawn_bug``, and ``pictures``.
"""
