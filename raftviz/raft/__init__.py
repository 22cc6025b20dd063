"""The Raft algorithm: a function that returns the next state of a server after an input.

This package uses no clock, random numbers, network or files. So the simulator, the property checks, the
lessons and the exhaustive search can all use it.

To learn the algorithm, read the modules in this order: ``server``, ``election``, ``follower``, ``leader``,
``algorithm``. The functions for requests have the same steps in the same order as Figure 2 of the paper. The
single conditions that they check are in ``rules``.

Each decision names one of the ``reasons``, and ``narration`` collects its values. You need neither module to
understand what a server does.

In this project, "the paper" is Ongaro and Ousterhout, *In Search of an Understandable Consensus
Algorithm* (extended version, 2014). "The dissertation" is Ongaro, *Consensus: Bridging Theory and
Practice* (2014).
"""
