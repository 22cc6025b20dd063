"""Small Qt widgets that panels and dialogs share, such as buttons and labels.

Prefer them to Qt's own classes. They follow the *theme* (the colors that the user chose), fit into narrow
panels, and show texts from untrusted files safely. For example, this function prepares the text of a button:

>>> from raftviz.ui.base.widgets.plain_text import literal
>>> literal("Q&A")
'Q&&A'

Panel
    A part of the window that shows the open run, such as *History*. Its base class is ``View``.
    An *indexed* panel first collects data about all events of a branch.
Card
    The frame around a panel, with its title and tabs. It is unrelated to the card of a server on the stage.
Page
    Contents that can be higher than their panel, so that the user scrolls them. A ``PageArea`` holds a page
    of widgets, and a ``PageBrowser`` shows a page of HTML.
Task
    A generator that runs in the window's own thread. Each ``yield`` ends a *step*, and the window responds
    after each *slice* of time. ``ChunkedTask`` shows a progress dialog, and ``BackgroundTask`` does not.
Job
    A long computation in other processes, such as simulating many futures. A ``JobPanel`` starts it.
Mark
    The answer that a student has chosen in a form, but not confirmed yet. If the student marks S2 in a list,
    the button below the list reads "Answer: S2".
Tone
    The name of a text color, as in ``text_label("Hint", tone="muted")``. Errors are ``"broken"``.
Pointer
    In Markdown, a link from words of a lesson to an object on the stage. Elsewhere, it is the mouse pointer.

Read in this order:

1. ``labels``, ``buttons`` and ``layouts`` have the functions from which most forms are built.
2. Texts: ``plain_text``, then ``markdown``, ``glossary_label`` and ``safe_html``.
3. Base classes: ``panel``, ``indexed_panel``, ``dialog``, ``row_list`` and ``painted_area``.
4. Long work: ``chunked_task`` for tasks, and ``background_job`` for jobs.
"""
