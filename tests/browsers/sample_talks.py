"""A class plan and a run with chapters, for the pages of talks."""

from textwrap import indent

from raftviz.teaching.lessons.sharing.shared_run import SharedRun
from raftviz.teaching.slides.class_plan import read_plan
from tests.teaching.slides.prepared_slides import prepared

_RUN = """```{moment}
at: 0 ms
ASK
```
```{session}
raft 2
cluster 3 seed=1
timeout S1
run 1ms
bookmark "a"
run 60ms
bookmark "b"
bookmark "c"
crash S1
run 10ms
bookmark "d"
```
"""

_STOPS = """```{stops} bookmarks
a: S1 campaigns.
b: S1 leads.
c: It's still the same moment.
d: S1 is down.
```
"""

_RULES = "```{stops} bookmarks\na: 1. One.\nb: 2. Two.\nd: 3. Three.\n```\n"

_POLL = """```{predict} Will S1 crash?
- Yes `if crashed(S1)`
- No `if not crashed(S1)`
until: crashed(S1)
because: Someone pulls its plug.
```
"""

CHAPTERS = """cluster 3 seed=1
timeout S1
run 60ms
bookmark "A leader"
caption S1 leads.
run 10ms
crash S1
bookmark "A crash"
caption S1 is down.
run 10ms
"""


def talk_runs() -> list[SharedRun]:
    """Return three slides: one with four captions, one with a numbered list, and one with a poll."""
    run, asking = _RUN.replace("ASK\n", ""), _RUN.replace("ASK", "ask: b")
    bodies = {"A crash": run + _STOPS, "Rules": run + _RULES, "A poll": asking + _STOPS + _POLL}
    slides = "".join(f"- 1 min: {title}\n{indent(body, '  ')}" for title, body in bodies.items())
    plan = read_plan(f"---\ntitle: A talk\n---\n{slides}".encode())
    return [shared for slide in plan.slides for shared in prepared(slide).shared_runs(slide.title)]
