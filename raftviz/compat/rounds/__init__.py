"""The rounds of stored tests (editions 1 to 5).

Editions 1 and 2 run on the clock: ``recipes.py`` has their table. The later
editions run on the whiteboard, and ``compat/archive/round-recipes.json`` has a table for each of them.
"""
