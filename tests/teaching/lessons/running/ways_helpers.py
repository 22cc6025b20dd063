"""Helpers and samples that `test_ways.py` shares with other tests."""

BOARD = """---
title: A test
servers: 5
cluster: no_op=off
start: |
  whiteboard on
  elect S1 with S2 S3 S4 S5
  request x=1 to S1
---
"""

LOSE = """
# Lose it

Only S1 has x=1.

```{until} Elect a leader without x=1.
any_leader and not has(leader, "x=1")
```

S2 leads now.

```{hint}
S2 has an empty log.
```

```{solution}
elect S2 with S3 S4
```

# Afterwards

S2 is the leader.

```{until} Crash the leader.
crashed(S2)
```

```{solution}
crash S2
```
"""
