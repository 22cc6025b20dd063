"""The panels around the stage. Each shows one aspect of the open run.

``selection`` shows what the user clicked, ``why`` explains it, and ``history`` lists what has happened.
``clients``, ``state_machines``, and ``plots`` show the requests, their effects, and charts over time.
``rules`` lets the user change Raft's rules, ``cluster_settings`` changes the cluster, and ``compare`` shows two
branches together.
``sites`` places the servers in data centers.

``ui.shell`` passes the session to a panel's ``show_session`` whenever the run changes. Only ``compare`` may
import another panel. For a small example, start with ``state_machines``.
"""
