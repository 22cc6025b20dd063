"""The branches panel: a tree of all branches and a list of bookmarks."""
