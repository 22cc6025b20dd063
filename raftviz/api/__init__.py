"""The interface for Python programs: ``raftviz.Simulation``, ``raftviz.open`` and ``raftviz.Error``.

``docs/python.md`` describes it. It uses sessions, the scenario language and the command line.
"""
