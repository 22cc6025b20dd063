"""What every feature of the window builds on.

``files`` opens and saves a run. ``session`` holds it, performs the user's actions, and signals each change.
Features reach it through the ``AppContext`` and show it with the shared ``widgets``. ``theme`` has the colors,
fonts, and icons, and ``qt`` has helpers for Qt itself. ``activities`` knows whether a lesson or a class is under
way, and ``preferences`` stores the user's settings. Start with ``session.app_context``.
"""
