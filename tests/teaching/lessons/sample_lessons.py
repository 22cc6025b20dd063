"""Short lessons for tests."""

import sqlite3
from contextlib import closing
from pathlib import Path

from raftviz.teaching.lessons.model.ids import LessonIds
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.teaching.write_raft.solved import update_solved

HEAD = """---
title: A test
servers: 3
seed: 7
start: leader S1 in term 2
---
"""


def lesson(body: str, head: str = HEAD) -> Lesson:
    """Return a lesson with these steps."""
    return read_lesson(head + body, "test")


def start_lesson(body: str, head: str = HEAD) -> LessonRun:
    """Open a lesson with these steps."""
    return LessonRun(lesson(body, head))


def lesson_file(folder: Path, body: str, head: str = HEAD) -> str:
    """Write a lesson with these steps, and return the path by which a window opens it."""
    path = folder / "test.md"
    path.write_text(head + body, encoding="utf-8")
    return str(path)


def watching(settings: str) -> str:
    """Return a step that has only a sentence and a ``{watch}`` with these settings."""
    return f"\n# Look\n\nLook at the cluster.\n\n```{{watch}}\n{settings}\n```\n"


def shipped_ids(name: str) -> LessonIds:
    """Return the ids of an included lesson, without its questions."""
    return next(glance.ids for glance in shipped_summaries() if glance.name == name)


def solve_exercises(store: ProgressStore, *rules: str) -> None:
    """Store that the student has solved these exercises of *Write Raft*, by default all of them."""
    update_solved(store, lambda _rule: "code", dict.fromkeys(rules or EXERCISES, True))


def complete_steps(progress: ProgressStore, name: str, count: int = 1) -> None:
    """Store that the first steps of an included lesson are done."""
    for step in shipped_ids(name).steps[:count]:
        progress.step_done(name, step)


def make_version_4(path: Path) -> None:
    """Remove from a file with progress what later versions have added."""
    with closing(sqlite3.connect(path)) as base, base:
        for table in ("student_id", "attempt", "code", "reset", "place", "review"):
            base.execute(f"DROP TABLE {table}")
        base.execute("PRAGMA user_version = 4")


CRASH = """
# Crash it

S1 is the leader in term 2.

```{until} Crash the leader.
crashed(S1)
```

```{hint}
Press K.
```

```{hint}
Click S1, then press K.
```

```{solution}
crash S1
```
"""

PREDICTION = """
# Who will lead?

The cluster has no leader now.

```{predict} Will S1 lead again?
- [ ] Yes
- [x] No
check: leader == S2 or leader == S3
until: any_leader
because: It is down.
```

```{until} Wait until a server becomes the leader.
any_leader
```

```{solution}
until any_leader
```
"""

FIVE = HEAD.replace("servers: 3", "servers: 5")

ANY_FOLLOWER = """
# One is missing

S1 is the leader.

```{until} Crash a follower.
did(crash) >= 1
```

```{predict} Will y=2 be committed?
- [x] Yes
- [ ] No `believes: commit_any_term`
check: committed("y=2")
until: committed("y=2")
within: 300 ms
because: S1 and the other followers are a majority.
```

```{do}
request y=2 to S1
```

```{solution}
crash S5
```
"""


REPAIR_HEAD = """---
title: Repair
servers: 3
seed: 1
cluster: no_op=off heartbeat=400ms election_timeout=3s..5s
start: |
  timeout S1
  until leader == S1 within 1s
  request x=1 to S1
  run 100ms
  partition S1 | S2 S3
  request x=2 to S1
  run 100ms
  timeout S2
  run 100ms
  request y=3 to S2
  run 100ms
  timeout S3
  run 100ms
  heal
  request y=4 to S3
---
"""

REPAIR = """
# Repair
S1 has an entry that no other server has.

```{decide}
message: AppendEntries S3 -> S1
because: The check protects the log.
```

```{decide}
message: AppendEntries S3 -> S1
```

```{decide}
message: AppendEntries S3 -> S1
decision: delete
```

The logs match again.
"""
"""S1 rejects a request, accepts the next one, and deletes its entry 2."""


BUG, OTHER = "vote_not_persisted", "no_sessions"
WITH_BUG = HEAD.replace("start: leader S1 in term 2", f"start: |\n  variant {BUG}\n  timeout S1")


def challenge_text(moves: str = "[elect, request, copy]") -> str:
    return f"""---
title: Halves
servers: 4
seed: 1
cluster: no_op=off machine=seats
start: |
  variant half_of_votes_wins
  whiteboard on
challenge: true
moves: {moves}
---
# Halves

> **The wrong rule:** Half of the votes are enough. [Raft's rule](rule:win)

```{{until}} Elect two leaders in one term.
violated(election_safety)
```

```{{solution}}
elect S1
reach S1 -> S2
elect S3 with S4
```
"""
