r"""Work out what happened in a cluster from the lines in its log files.

Log files have gaps and clocks disagree, so a missing line proves nothing, and a duration has two limits.
Below, a1 steps down at second 5 and b2 wins at second 7. But the last sign that a1 was working is at second 1,
so the outage lasted between 2 and 6 seconds:

>>> import pathlib, tempfile
>>> from raftviz.extras.report.log_files import LogOpening
>>> lines = [
...     "2026-01-06 10:00:01.000000 I | raft: a1 became leader at term 2",
...     "2026-01-06 10:00:05.000000 I | raft: a1 became follower at term 2",
...     "2026-01-06 10:00:06.000000 I | raft: b2 became candidate at term 3",
...     "2026-01-06 10:00:07.000000 I | raft: b2 became leader at term 3",
... ]
>>> with tempfile.TemporaryDirectory() as folder:
...     _ = pathlib.Path(folder, "etcd.log").write_text("\n".join(lines) + "\n", encoding="utf-8")
...     _ = list((opening := LogOpening([folder])).working())
>>> (outage,) = opening.report.account.outages
>>> outage.duration, [cited.line for cited in outage.lines], outage.basis
(Interval(min_us=2000000, max_us=6000000), [2, 1, 4], 'guess')

Basis
    How sure we are. A statement is *seen* in a line, *concluded* because it holds in every correct Raft, or
    a *guess*. This outage is a guess because nothing shows that the two clocks agree.
Leadership
    The time one server led one term.
View
    A time when one server didn't know of a leader. It may only have been cut off from the others.
Outage
    A time when the whole cluster had no leader.
Contradiction
    Two lines that break one of Raft's properties. If there's any doubt, it's a suspicion, not a violation.

Start with ``evidence`` and ``periods``, then read ``leaders``, ``elections``, ``outages``, and ``proofs``.
Each of those four opens with its rules. ``extras.report.account`` runs them.
"""
