"""The panel *Story*, which lists what has happened so far."""
