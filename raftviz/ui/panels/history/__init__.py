"""The panel *History*: what has happened, with forks and bookmarks."""
