"""The comparison of two branches, as two diagrams or as two stages.

``controller`` opens and closes the comparison, and ``page`` shows it.
"""
