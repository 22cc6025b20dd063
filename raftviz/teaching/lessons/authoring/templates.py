"""The texts with which a teacher's lesson begins: an example, the start of a run, or a copy."""

import json
import re
from itertools import count
from pathlib import Path

from raftviz.core.scenario.cluster_grammar import cluster_lines
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.host import Host
from raftviz.core.sim.settings import Settings
from raftviz.system.atomic_write import write_atomically
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.authoring.recorded_actions import RecordedActions, RecordError
from raftviz.teaching.lessons.library.source import LessonSource, LessonText
from raftviz.teaching.lessons.parsing.editions import marked_as_copy
from raftviz.teaching.lessons.parsing.outline import FrontMatter, name_of
from raftviz.teaching.lessons.parsing.parser import decode_lesson
from raftviz.teaching.lessons.running.runner import LessonRun

_HEADER = """---
title: {title}
minutes: 5
servers: 5
cluster: no_op=off
start: leader S1 in term 2
goals: [leader]
"""

_LESSON = """part: My lessons
order: 100
---

"""

_FIRST_STEP = """# The first step

Describe what students see in a few short sentences. You can link a word to the \
[glossary](word:leader). Each heading starts a new step. The steps below show \
examples of tasks and questions. Replace the text with your own, and delete any \
steps you don't need.
"""

_EXAMPLES = """# A task

A task asks the student to change the cluster, and it's done as soon as its \
condition is true. Write a solution for each task. Students can watch it if they're \
stuck, and raftviz uses it to check your lesson.

{task}
# What will happen?

Ask your question before the event happens. raftviz finds the correct answer by \
simulating what comes next, so it works even if a student's timing differs from your \
solution's. Students see your explanation after the result.

{question}
# A question with your own answers

A question doesn't need a condition. Write two to eight answers and mark the right \
one with an x. The best wrong answers are mistakes your students really make. Each \
student sees the answers in a different order.

```{{predict}} Why does each server choose a random election timeout?
- [x] So that one server usually starts an election before the others
- [ ] So that the fastest server becomes the leader
- [ ] So that the servers send fewer heartbeats
because: If all the servers timed out together, they'd often split the vote.
```

# A task with a hint

Each step starts with the cluster from the step before. Hints stay hidden until the \
student opens them. Only teachers see the notes, for example on their own screen \
during class. A step can also add details to the picture, such as each server's \
vote.

```{{watch}}
show: voted_for, disks
```

{second_task}
```{{hint}}
Right-click the server to see what you can do with it.
```

```{{notes}}
Ask the class what a server still knows after a restart.
```

# Summary

End with a sentence or two on what students should remember. One last question shows \
whether they understood it. A lesson with eight steps and four questions takes about \
ten minutes.

```{{predict}} What does a server keep when it crashes?
- [x] Its current term, its vote and its log
- [ ] Its role and its commit index
- [ ] Nothing, because the leader sends everything again
because: A server writes its term, its vote and its log to disk before it responds.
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

Describe the goal and say which actions aren't allowed.

```{until} Make another server the leader.
any_leader and leader != S1
```

```{hint}
A follower starts an election when it stops hearing from the leader.
```

```{solution}
timeout S2
until leader == S2 within 2s
```
"""


STEP = """# {title}

Describe what students see in a few short sentences.
"""

_TASK = """```{{until}} {verb} {server}.
{negation}crashed({server})
```

```{{solution}}
{action} {server}
```
"""

_QUESTION = """```{{predict}} Will a new term start soon?
- [x] Yes
- [ ] No
check: term > {term}
until: term > {term}
within: {within} ms
because: Explain the right answer here.
```
"""

_DECISION = """```{{do}}
timeout S{candidate}
```

```{{decide}}
message: RequestVote S{candidate} -> S{voter}
```
"""

POINT = """```{point} {window: Click | else: Choose} every server that could win the next election.
servers: all
where: can_win(it)
because: Explain the right answer here.
```
"""

_LEADER_QUESTION = """```{predict} Will S1 be the next leader?
- [ ] Yes
- [x] No
check: any_leader and leader != S1
until: any_leader
because: S1 has crashed, so another server becomes leader.
```
"""

_NOT_COPIED = re.compile("(title|part|order|former_names):")
"""Without these settings, a copy has its own place in the list of lessons, and its own progress."""


def example_lesson(title: str, *, is_challenge: bool = False) -> str:
    """Return the text of a lesson with example steps and a standard cluster."""
    header = _HEADER.format(title=json.dumps(title, ensure_ascii=False))
    if is_challenge:
        return header + _CHALLENGE
    return f"{header}{_LESSON}{_FIRST_STEP}\n{_examples(1, _LEADER_QUESTION, is_up=True)}"


def _examples(server: int, question: str, *, is_up: bool) -> str:
    """Return the steps after the first one. Their tasks crash and restart a server."""
    first, second = _task(server, is_up=is_up), _task(server, is_up=not is_up)
    return _EXAMPLES.format(task=first, question=question, second_task=second)


def _task(server: int, *, is_up: bool) -> str:
    action, negation = ("crash", "") if is_up else ("restart", "not ")
    return _TASK.format(verb=action.title(), action=action, server=f"S{server}", negation=negation)


def _host_for_task(session: Session) -> Host:
    """Return the leader, or else a running server, or else the first server."""
    hosts = session.moment.state.hosts
    return leader_of(hosts) or max(hosts.values(), key=lambda host: host.is_up)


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
    try:
        return start_settings(history.settings, actions.lines([], to_the_end=True))
    except RecordError:
        return ""


def start_settings(settings: Settings, statements: list[str]) -> str:
    """Return the front matter lines for a cluster that has run these statements."""
    cluster, *start = *cluster_lines(settings, is_saved=False), *statements
    _, servers, *words = cluster.split()
    lines = [f"servers: {servers}", f"seed: {settings.seed}"]
    lines.append("cluster: " + " ".join(word for word in words if not word.startswith("seed=")))
    if start:
        lines += ["start: |", *(f"  {line}" for line in start)]
    return "\n".join(lines)


def task_for(session: Session) -> str:
    """Return an example of a task that a student can do in this cluster."""
    host = _host_for_task(session)
    return _task(host.id, is_up=host.is_up)


def question_for(session: Session) -> str:
    """Return an example of a question about this cluster."""
    hosts = session.moment.state.hosts.values()
    within = max(1000, 2 * session.history.settings.election_timeout_us[1] // 1000)
    return _QUESTION.format(term=max(host.server.current_term for host in hosts), within=within)


def decision_for(session: Session) -> str:
    """Return an example of a decision in this cluster: a vote."""
    hosts = session.moment.state.hosts
    leader = leader_of(hosts)
    others = sorted(hosts.values(), key=lambda host: (not host.is_up, host is leader))
    return _DECISION.format(candidate=others[0].id, voter=others[:2][-1].id)


def lesson_from(start: str, actions: str = "", title: str = "My lesson") -> str:
    """Return a lesson that begins with ``start``, or an empty text if this lesson would not run.

    ``start`` is a result of ``start_of``. The first step contains the directive ``actions``. The
    other steps are examples of tasks and questions.
    """
    if not start:
        return ""
    head = f"---\ntitle: {title}\nminutes: 5\n{start}\n---\n"
    text = "\n".join(filter(None, (head, _FIRST_STEP, actions)))
    try:
        run = LessonRun(decode_lesson(text.encode(), ""))
        run.solve(run.current.step)
    except ScriptError:
        return ""
    host = _host_for_task(run.session)
    return f"{text}\n{_examples(host.id, question_for(run.session), is_up=host.is_up)}"


def free_path(folder: Path, name: str) -> Path:
    """Return a path for a lesson in a folder. If a lesson already has this name, add a number."""
    taken = {name_of(path) for path in folder.glob("*.md")}
    names = (name if number == 1 else f"{name}-{number}" for number in count(1))
    paths = (folder / f"{free}.md" for free in names if free not in taken)
    # Windows and macOS ignore the case of a file's name.
    return next(path for path in paths if not path.exists())


def copy_lesson(source: LessonSource, folder: Path) -> Path:
    """Copy a lesson that comes with raftviz into a folder, and return the copy. Raises OSError."""
    text = LessonText.read(source)
    original = text.data.decode()
    lines = (marked_as_copy(text.name, original) if text.path else original).splitlines()
    head = FrontMatter(lines)
    kept = [line for line in lines[1 : head.end] if not _NOT_COPIED.match(line)]
    title = json.dumps(f"{head.title} (copy)", ensure_ascii=False)
    copy = free_path(folder, f"my-{text.name}")
    write_atomically(
        copy, "\n".join(["---", f"title: {title}", *kept, *lines[head.end :], ""]).encode()
    )
    return copy
