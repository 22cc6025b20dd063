"""The words for the reasons that the simulator records: one ``row`` for each reason, in a module for each topic.

Other code reads the rows through ``table``.
"""
