"""``raftviz report``: read another Raft implementation's log files and say what happened in its cluster.

Given the four lines of etcd's log in the introduction to ``conclusions``, the report includes this::

    Around 10:00:05.000, the cluster had no leader for at least 2 s and at most 6 s, assuming the clocks
    agree. The leader, a1, had become a follower. …  [etcd.log:1,2,4]

Pattern
    A TOML file that says what one program's lines mean. The built-in ones are in ``assets/log-patterns``.
Observation
    The facts a pattern finds in one line. "a1 became leader at term 2" gives a role and a term.
Sight
    An observation once we know which server it's about.
Account
    Everything we can conclude about one cluster, such as its elections, leaders, and outages.

Start with ``log_files``, which runs the steps in order. ``reading`` matches the lines against ``patterns``,
``attribution`` finds each line's server and cluster, and ``times`` lines up the clocks. ``account`` then draws
the ``conclusions``, and ``log_report`` tells them in ``sentences``. ``log_recording`` turns the account into a
run for the stage, and ``window`` shows the report with it.
"""
