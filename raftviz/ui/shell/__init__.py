"""The main window: its menus, commands, panels, layouts and dialogs.

This package builds the window from a table of commands and a table of panels. Suppose that the user
presses K. The window runs the command with this shortcut, which crashes a server. The session changes,
and ``view_updater`` updates the visible widgets. The search finds the same command:

>>> from raftviz.ui.shell.command_search import find_commands
>>> from raftviz.ui.shell.command_table import COMMANDS
>>> [(command.id, command.keys) for command in find_commands("crash", COMMANDS)][0]
('crash', ('K',))

This package knows all features, and no feature imports it. If one feature needs another, it emits a signal,
and ``main_window`` connects that signal.

Command
    Something that the user can ask the window to do, such as *Crash*. Each feature lists its own.
Controller
    An object that holds the state of a feature, and does the work of its commands. It is no widget.
Panel
    A view with an id, such as *Timeline* or *Glossary*. Most panels are created when they are first shown.
Place
    A part of the window whose frame shows one panel at a time. ``ui.base.session.arrangement`` chooses it.
Drawer
    The place below the *stage*, which is the picture of the cluster. For example, the timeline opens there:
    >>> from raftviz.ui.shell.panel_table import PANELS
    >>> [row.place.name for row in PANELS if row.id in ("glossary", "timeline")]
    ['HELP', 'DRAWER']

Layout
    What the window is arranged for: *Explore*, *Lesson* or *Presenter*. It is not a layout of Qt.

Read in this order:

1. ``window_parts`` creates the widgets. ``main_window`` adds the controllers, and connects their signals.
2. ``view_updater`` updates the widgets when the session changes.
3. Commands: ``command_table``, ``command_actions``, ``menu_bar`` and ``context_menu``.
4. Panels: ``panel_table``, ``layouts``, ``places`` and ``place_sizes``.
5. As needed: the folders ``presenter`` and ``palette`` (the search), and ``announcer``.
"""
