"""The texts with which a teacher's lesson begins: an example, the start of a run, or a copy."""

import json
import re
from itertools import count
from pathlib import Path

from raftviz.lessons.outline import FrontMatter, name_of
from raftviz.lessons.parser import decode_lesson
from raftviz.lessons.recorded_actions import RecordedActions, RecordError
from raftviz.lessons.runner import LessonRun
from raftviz.lessons.source import LessonSource, LessonText
from raftviz.scenario.cluster_grammar import cluster_lines
from raftviz.scenario.errors import ScriptError
from raftviz.session.session import Session
from raftviz.session.undo import Cursor
from raftviz.sim.actions.targets import leader_of
from raftviz.system.atomic_write import write_atomically

_HEADER = """---
title: {title}
minutes: 5
servers: 5
start: leader S1 in term 2
goals: [leader]
"""

_LESSON = """part: My lessons
order: 100
---

# The first step

Describe what the student sees, in a few short sentences. You can link a term to
the [glossary](word:leader).

```{until} Crash the leader.
crashed(S1)
```

```{hint}
Click S1 and press `K`.
```

```{solution}
crash S1
```

# What will happen?

Ask the question before the event happens. raftviz simulates what follows to find
the correct answer.

```{predict} Will S1 be the next leader?
- [ ] Yes
- [x] No
check: any_leader and leader != S1
until: any_leader
because: S1 has crashed, so another server becomes leader.
```
"""

_CHALLENGE = """part: My challenges
order: 200
seed: 7
challenge: true
forbid: [crash]
acts: 6
---

# The goal

Describe the goal, and say which actions are not allowed.

```{until} Make another server the leader.
any_leader and leader != S1
```

```{hint}
A follower that receives no messages from the leader starts an election.
```

```{solution}
timeout S2
until leader == S2 within 2s
```
"""


STEP = """# {title}

Describe what the student sees, in a few short sentences.
"""

_TASK = """```{{until}} {verb} {server}.
{negation}crashed({server})
```

```{{solution}}
{action} {server}
```
"""

_QUESTION = """```{{predict}} Will a higher term begin in the next second?
- [x] Yes
- [ ] No
check: term > {term}
until: term > {term}
within: 1 s
because: Explain the right answer here.
```
"""

_NOT_COPIED = re.compile("(title|part|order|former_names):")
"""Without these settings, a copy has its own place in the list of lessons, and its own progress."""


def example_lesson(title: str, *, is_challenge: bool = False) -> str:
    """Return the text of a lesson with example steps and a standard cluster."""
    header = _HEADER.format(title=json.dumps(title, ensure_ascii=False))
    return header + (_CHALLENGE if is_challenge else _LESSON)


def start_of(session: Session) -> str:
    """Return the front matter lines with which a lesson begins at the shown time of a session.

    If a lesson cannot begin like this, return an empty text.
    """
    history = session.history
    is_simulated = history.is_repeatable and not (history.is_recording or session.is_real_cluster)
    if not is_simulated or history.hidden_variants:
        return ""
    actions = RecordedActions(session)
    actions.start = Cursor(session.branch, 0, 0)
    cluster, *start = cluster_lines(history.settings, is_saved=False)
    try:
        start += actions.lines([], to_the_end=True)
    except RecordError:
        return ""
    _, servers, *settings = cluster.split()
    lines = [f"servers: {servers}", f"seed: {history.settings.seed}"]
    lines.append("cluster: " + " ".join(s for s in settings if not s.startswith("seed=")))
    if start:
        lines += ["start: |", *(f"  {line}" for line in start)]
    return "\n".join(lines)


def task_for(session: Session) -> str:
    """Return an example of a task that a student can do in this cluster."""
    hosts = session.moment.state.hosts
    host = leader_of(hosts) or next((host for host in hosts.values() if host.is_up), None)
    if host is None:
        return _TASK.format(verb="Restart", action="restart", server="S1", negation="not ")
    return _TASK.format(verb="Crash", action="crash", server=f"S{host.id}", negation="")


def question_for(session: Session) -> str:
    """Return an example of a question about this cluster."""
    hosts = session.moment.state.hosts.values()
    return _QUESTION.format(term=max(host.server.current_term for host in hosts))


def lesson_from(start: str, actions: str = "") -> str:
    """Return a lesson that begins with ``start``, or an empty text if this lesson would not run.

    ``start`` is a result of ``start_of``. The first step contains the directive ``actions``. Without
    ``actions``, the lesson has an example of a task and of a question.
    """
    if not start:
        return ""
    text = (
        f"---\ntitle: My lesson\nminutes: 5\n{start}\n---\n\n{STEP.format(title='The first step')}"
    )
    try:
        run = LessonRun(decode_lesson(text.encode(), ""))
    except ScriptError:
        return ""
    if actions:
        return f"{text}\n{actions}"
    second = STEP.format(title="What will happen?")
    return "\n".join((text, task_for(run.session), second, question_for(run.session)))


def free_path(folder: Path, name: str) -> Path:
    """Return a path for a lesson in a folder. If a lesson already has this name, add a number."""
    taken = {name_of(path) for path in folder.glob("*.md")}
    names = (name if number == 1 else f"{name}-{number}" for number in count(1))
    return folder / f"{next(free for free in names if free not in taken)}.md"


def copy_lesson(source: LessonSource, folder: Path) -> Path:
    """Copy a lesson that comes with raftviz into a folder, and return the copy. Raises OSError."""
    text = LessonText.read(source)
    lines = text.data.decode().splitlines()
    head = FrontMatter(lines)
    kept = [line for line in lines[1 : head.end] if not _NOT_COPIED.match(line)]
    title = json.dumps(f"{head.title} (copy)", ensure_ascii=False)
    copy = free_path(folder, f"my-{text.name}")
    write_atomically(
        copy, "\n".join(["---", f"title: {title}", *kept, *lines[head.end :], ""]).encode()
    )
    return copy
