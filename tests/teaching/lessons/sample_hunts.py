"""A short bug hunt, and the bugs that the first edition explains."""

from functools import cache

from raftviz.compat.archived_lessons import archived_text
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.hidden_variants import explained_variants
from tests.course import shipped_lessons

HEAD = """---
title: Two leaders
variant: hidden vote_reset_in_term vote_not_persisted
servers: 3
seed: 3
cluster: disk=0 no_op=off election_timeout=60s..90s
start: cut S1 <-> S3
---
"""

TASK = """
# Elect two leaders

Look.

```{do}
variant-on hidden
```

```{until} Elect two leaders in one term.
violated(election_safety)
```

```{hint} if vote_not_persisted
Crash S2.
```

```{hint} if vote_reset_in_term
Wait.
```

```{solution} if vote_reset_in_term
timeout S1
until leader == S1
run 30ms
timeout S3
until leaders == 2
```

```{solution} if vote_not_persisted
timeout S1
until leader == S1
crash S2
restart S2
timeout S3
until leaders == 2
```
"""

QUESTIONS = """
# Repair it

Look.

```{predict} Which rule?
answers: rules
```

```{predict} Which code?
answers: code
```

```{compare}
```
"""

BUGS = ("vote_reset_in_term", "vote_not_persisted")


def hunt(draw: int = 0, body: str = TASK + QUESTIONS) -> Lesson:
    return read_lesson(HEAD + body, "hunt", draw=draw)


@cache
def explained_bugs() -> frozenset[str]:
    """Return the bugs that the first edition explains. It leaves each hunt an unexplained bug."""
    texts = {found.name: archived_text("first", found.name) for found in shipped_lessons()}
    return explained_variants(read_lesson(text, name) for name, text in texts.items() if text)
