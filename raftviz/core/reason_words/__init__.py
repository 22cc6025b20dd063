"""The words for the reasons that the simulator records.

Each reason has one ``ReasonWords``, called its row, in the module of its topic. The module ``table`` looks them up.
"""
