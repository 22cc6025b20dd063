"""The comparison of two branches: their diagrams, their differences, and the causes of differences.

``controller`` opens and closes the comparison, ``page`` shows it, and
``difference_summary`` computes the differences.
"""
