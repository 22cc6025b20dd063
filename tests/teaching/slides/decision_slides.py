"""Slides that ask what a server decides about a message."""

from raftviz.teaching.slides.class_plan import Slide, read_plan

RUN = """```{session}
raft 1
cluster 3 no_op=off
whiteboard on
elect S1 with S2 S3
request x=1 to S1
copy S1 -> S2
crash S1
elect S3 with S2
```
"""

INTRODUCTION = "```{stops}\nstart: Three servers begin.\n```\n"


def deciding(message: str, run: str = RUN) -> str:
    return f"**Mine**\n{run}```{{decide}}\nmessage: {message}\n```\n"


def slide_of(message: str, run: str = RUN) -> Slide:
    return read_plan(f"---\ntitle: A\n---\n- 1 min: {deciding(message, run)}".encode()).slides[0]
