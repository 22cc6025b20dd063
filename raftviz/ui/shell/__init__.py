"""The main window: its menus, commands, panels, layouts and dialogs.

This package knows all features, and no feature imports it. If one feature needs another, it emits a signal,
and ``main_window`` connects that signal. ``ui.stage.model`` introduces the *stage*, the cluster's picture.

Command
    Something that the user can ask the window to do. Each feature lists its own. The command's menu entry,
    a ``QAction``, is created from that description, and so are its shortcuts and its row in the search.

    >>> from raftviz.ui.shell.command_search import find_commands
    >>> from raftviz.ui.shell.command_table import COMMANDS
    >>> [(command.id, command.keys) for command in find_commands("crash", COMMANDS)][0]
    ('crash', ('K',))

Offer
    An action that is possible now for a *thing*: a server, message, client, entry or link. *Crash* is one.
Panel
    A view with an id, such as *Timeline* or *Glossary*. Most panels are created when they are first shown.
Place
    A part of the window that shows one panel at a time, in a frame called its *card*. Each panel has a
    fixed place. The *side column* is at the right, the *drawer* is below the stage, and a *page* is a wide
    place such as *Help*. ``Arrangement`` (``ui.base.session.arrangement``) decides which panels are visible.

    >>> from raftviz.ui.shell.panel_table import PANELS
    >>> [row.place.name for row in PANELS if row.id in ("glossary", "timeline")]
    ['HELP', 'DRAWER']

Layout
    What the window is arranged for: *Explore*, *Lesson* or *Presenter*. The *lesson view* shows only what the
    current step uses, until the student asks for *all tools*.
Figure
    A slide's picture in the style of the Raft paper, with a row for each log. It covers the stage.

Read in this order:

1. ``window_parts`` creates the widgets. ``main_window`` adds the controllers, and connects their signals.
2. ``view_updater`` updates the widgets when the session changes.
3. Commands: ``command_table``, ``command_actions``, ``menu_bar`` and ``context_menu``.
4. Panels: ``panel_table``, ``layouts``, ``places`` and ``place_sizes``.
5. As needed: the folders ``lesson_view``, ``presenter`` and ``palette`` (the search), and ``announcer``.
"""
