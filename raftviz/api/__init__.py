"""The interface for Python programs: ``raftviz.Simulation``, ``raftviz.open`` and ``raftviz.Error``.

``assets/guides/python.md`` describes it. It uses sessions, the scenario language and the command line.
"""
