"""Name the stops of a lesson after what they show, such as ``a-candidate S3 wins term 2``.

A name stays with its picture if a step gains or loses other stops. Class plans contain these names, so their
words must never change.
"""

from collections import Counter
from collections.abc import Iterable, Iterator

import attrs

from raftviz.core.session.milestones import Milestone, MilestoneKind, milestone_at
from raftviz.core.sim.history import History, Record
from raftviz.core.sim.host import Host
from raftviz.raft.addresses import name as server_name
from raftviz.teaching.lessons.model.lesson import LessonStep
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides.prepared_slide import Stop
from raftviz.teaching.slides.stop_choices import stop_name

_EVENTS = {
    MilestoneKind.ACTION: "action",
    MilestoneKind.CAMPAIGN: "{server} campaigns in term {term}",
    MilestoneKind.VOTE: "vote at {server}",
    MilestoneKind.LOG_BEHIND: "{server} refuses its vote",
    MilestoneKind.TIE: "split vote in term {term}",
    MilestoneKind.WIN: "{server} wins term {term}",
    MilestoneKind.STEP_DOWN: "{server} steps down",
    MilestoneKind.REQUEST: "request",
    MilestoneKind.RETRY: "retry",
    MilestoneKind.APPEND: "{server} appends entry {index}",
    MilestoneKind.FIRST_COPY: "{server} stores entry {index}",
    MilestoneKind.COPY: "{server} stores entry {index}",
    MilestoneKind.MAJORITY: "{server} stores entry {index}",
    MilestoneKind.CATCH_UP: "{server} stores entry {index}",
    MilestoneKind.COMMIT: "{server} commits entry {index}",
    MilestoneKind.RESPONSE: "response",
    MilestoneKind.REPAIR: "repair at {server}",
    MilestoneKind.OVERWRITE: "{server} deletes entry {index}",
}
_OTHER_EVENT = "event"
PAUSE = "pause"


def named_stops(run: LessonRun, groups: Iterable[list[Stop]]) -> Iterator[list[Stop]]:
    """Name the stops of a lesson, and find the main stops. A repeated name ends with “(2)”, “(3)” and so on."""
    positions, uses = Counter[str](), Counter[str]()
    previous, before = None, None
    for group in groups:
        for at, stop in enumerate(group):
            assert stop.state is not None
            progress = stop.state.current
            step = progress.step.id
            positions[step] += 1
            if positions[step] == 1:
                previous = None
            whole_step = run.lesson.steps[stop.state.number]
            subject = stop.name or _subject(run.session.history, whole_step, previous, stop)
            name = stop_name(f"{step} {subject}")
            uses[name] += 1
            now = (
                step,
                progress.block_index,
                stop.state.is_asking,
                stop.state.revealed,
                progress.slide_stop,
            )
            group[at] = attrs.evolve(
                stop,
                name=name if uses[name] == 1 else f"{name} ({uses[name]})",
                numbered_name=f"{step} {positions[step]}",
                is_main=now != before and progress.hidden_answer is None,
            )
            previous, before = stop, now
        yield group


def _subject(history: History, step: LessonStep, previous: Stop | None, stop: Stop) -> str:
    """Return what is new at a stop. ``previous`` is the stop before it in the same step."""
    assert stop.state is not None
    progress = stop.state.current
    earlier = previous.state if previous else None
    is_new_place = earlier is None or earlier.place != stop.state.place
    if progress.question is not None and is_new_place:
        return _about("question", step, progress.question)
    if previous is None or earlier is None:
        return "start"
    if stop.state.revealed > earlier.revealed:
        return _about("answer", step, progress.answers[max(progress.answers)].question)
    if progress.is_done and not earlier.current.is_done:
        return "done"
    branch = stop.cursor.branch
    first = min(previous.cursor.count, previous.cursor.branch.shared_with(branch))
    milestones = (milestone_at(history, branch, at) for at in range(first, stop.cursor.count))
    latest = max(
        filter(None, milestones),
        key=lambda milestone: (milestone.is_stop, milestone.number),
        default=None,
    )
    return PAUSE if latest is None else _event_name(latest, branch[latest.number])


def _about(word: str, step: LessonStep, question: Question) -> str:
    return word if len(step.predictions) == 1 else f"{word} {question.id}"


def _event_name(milestone: Milestone, record: Record) -> str:
    before, host = record.before, record.after
    server, term = "", 0
    if isinstance(before, Host) and isinstance(host, Host):
        server, term = server_name(host.id), host.server.current_term
        if before.is_up != host.is_up:
            return f"{server} {'starts' if host.is_up else 'stops'}"
    index = milestone.entries[-1].index if milestone.entries else 0
    return _EVENTS.get(milestone.kind, _OTHER_EVENT).format(server=server, term=term, index=index)
