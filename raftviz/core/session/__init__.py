"""An open session: a history with branches, bookmarks, playback and undo.

``session`` performs actions and moves the cursor, which is the position in time that the window
shows. ``edits`` changes the branches and the bookmarks. ``undo`` contains the class for edits that can be
undone.
"""
