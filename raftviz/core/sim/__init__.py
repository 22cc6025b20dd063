"""The simulation of a cluster: network, disks, clients, faults and the history of events.

The simulation is deterministic: equal settings and actions give equal events. Simulated time is an
integer number of microseconds.

To understand the simulation, read the modules in this order: ``keyed_random``, ``network``, ``routes``,
``host``, ``client``, ``history``, ``world``, ``actions``.
"""
