"""Writes the pages of assignments, with sample tasks for them."""

from pathlib import Path

from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.packing import packed
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.ui.teaching.export.homework_page import HomeworkPageExport
from tests.course import shipped_course
from tests.teaching.homework.graded_class import with_pools
from tests.teaching.lessons import point_lessons

OWN_LESSON = "- 3 points: [Own](lesson:own)\n"

TWO_TASKS = """
# Crashes

```{until} Crash S2.
crashed(S2)
```

S2 is down.

```{until} Crash S3.
crashed(S3)
```

S3 is down.

```{solution}
run 1ms
crash S2
run 1ms
crash S3
```
"""

WRITES = """
# Writes

Look at the [bars](view:clients).

```{do}
request x=41 to S1 from C1
run 100ms
request x=42 to S1 from C1
```

```{predict} Does C1 get a second response?
- Yes `if answered == 2`
- No `if answered < 2`
until: answered == 2
```
"""


def write_homework(path: Path, items: str, lesson: str = point_lessons.LESSON) -> Assignment:
    """Write the page of an assignment, whose items can link to ``lesson:own``."""
    path.with_name("own.md").write_text(lesson, encoding="utf-8")
    plan = read_plan(f"---\ntitle: Week 3\nid: 5f0c2a91d3b7\nform: page\n---\n\n{items}".encode())
    with shipped_course():
        assignment = read_assignment(with_pools(packed(plan, path.parent, [])).text.encode())
    for _ in HomeworkPageExport(assignment, path).working():
        pass
    return assignment
