"""A lesson in the window. ``teaching.lessons`` runs it, and this package shows it.

``control`` passes the student's clicks to the running lesson and signals what changed. ``column`` then shows
the step's text with its ``cards`` and ``questions``, ``pointers`` outlines what the text points at, and
``window`` hides the parts of the app that the step doesn't use. ``menus`` has the commands.

Teachers edit a lesson in ``writing``, let a class vote in ``polls``, and print ``handouts``.
Start with ``control``.
"""
