"""Tasks and questions for running lessons, and the path of a lesson on the whiteboard."""

from pathlib import Path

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


WHO = "\n```{predict} S2 crashes. Who leads?\nanswer: leader\nwithin: 100 ms\n```\n"


IN_TIME = """
# In time

```{do}
request x=1 to S1
```

```{until} Crash S1 before x=1 is committed.
crashed(S1) and not committed("x=1")
```

S2 still runs.

```{solution}
crash S1
```
"""


PATH = Path(__file__).parents[3] / "data" / "whiteboard-lesson.md"
