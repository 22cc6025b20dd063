"""The short motions that follow an event, such as a tile that slides into its row.

Events decide when something moves: ``cues`` notes what each one has changed. ``logs.motions`` and
``ring.motions`` then compare the pictures before and after these events, and return ``actors``: plain values
that say which piece makes which gesture. ``gestures`` is the one table that says how each gesture looks.

``player`` runs the motions in real time, and ``painter`` paints them with Qt. A shared page stores the same
actors and gestures, and ``ui/teaching/export/web/motion.js`` plays them.

A motion never changes the picture. It only stands in for some of its pieces, so when it ends, the picture is
exactly the simulator's state.
"""
