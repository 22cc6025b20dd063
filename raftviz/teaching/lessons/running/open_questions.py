"""What must stay secret while the questions of a step are open."""

import attrs

from raftviz.core.session.staged_diagram import StagedDiagram
from raftviz.core.sim.decisions.compared_entries import compared_entries
from raftviz.core.sim.details import DetailChange, Details
from raftviz.core.sim.history import History
from raftviz.core.sim.needs import Need, Needs, spaced, subjects
from raftviz.core.sim.secrecy.rules import Phase, Secrecy
from raftviz.core.sim.secrecy.sources import of_step
from raftviz.core.sim.staging import ALL_PERMITTED, Permissions, Staging, VerdictMarks
from raftviz.teaching.lessons.model.blocks import ViewDirective
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.pointing import (
    MessageTarget,
    ServerTarget,
    targets_of,
    without_answers,
)
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.model.step_needs import solution_bookings
from raftviz.teaching.lessons.running.deciding_event import stop_of
from raftviz.teaching.lessons.running.step_progress import Answer, StepProgress

_KNOWN_IN_CASES: Details = frozenset({"commits", "values"})


def open_questions(progress: StepProgress) -> dict[int, Question]:
    """Return the questions whose answers are not shown yet, by their place in the step."""
    return {
        at: block
        for at, block in enumerate(progress.step.blocks)
        if isinstance(block, Question) and not progress.is_revealed(at)
    }


def _own_server(progress: StepProgress) -> int:
    """Return the server for which the student has given the last answer, or 0."""
    if not progress.answers:
        return 0
    answer = progress.answers[max(progress.answers)]
    return answer.decision.server.id if answer.decision else answer.question.own_server


def continued_question(progress: StepProgress) -> Question | None:
    """Return the next question, if its ``you`` is the server for which the student has just answered."""
    server = _own_server(progress)
    waiting = (
        question for at, question in open_questions(progress).items() if at not in progress.answers
    )
    question = next(waiting, None) if server and not progress.current_tasks else None
    return question if question and question.own_server == server else None


def staging_of(
    history: History,
    progress: StepProgress,
    permissions: Permissions = ALL_PERMITTED,
    diagram: StagedDiagram | None = None,
) -> Staging:
    """Return the student's part in a step."""
    return Staging(
        _own_server(progress),
        progress.decided_count,
        is_lesson=True,
        permissions=permissions,
        labels=progress.step.labels,
        bookings=solution_bookings(progress.step),
        diagram=diagram,
        withholds_rule=progress.step.precedes_fix,
        verdicts=tuple(
            VerdictMarks(
                stop_of(history, answer) or answer.count, compared_entries(answer.decision)
            )
            for answer in progress.answers.values()
            if answer.decision and "log_checks" not in answer.decision.untaught
        ),
    )


def _hides_conclusions(progress: StepProgress) -> bool:
    """Return whether a step hides conclusions. They return at a later directive that shows majorities."""
    is_hidden = False
    for at, block in enumerate(progress.step.blocks):
        if isinstance(block, ViewDirective):
            returns = at <= progress.block_index and "majorities" in block.details.shown
            is_hidden = block.hides_conclusions or (is_hidden and not returns)
    return is_hidden


def secrecy_of(
    progress: StepProgress,
    servers: int,
    level: Details,
    given: Details = frozenset(),
    *,
    shows_past: bool = False,
    is_playing: bool = False,
) -> Secrecy:
    """Return what must not be shown. A question is open until the lesson shows its correct answer.

    This includes the time in which the student still works on the tasks before the question.
    ``given`` are the details that a slide keeps for its question. With ``shows_past``, the student
    has seen the picture before the question, so its details stay visible. With ``is_playing``, the
    run still plays toward the question, so details that are hidden only for the question stay
    visible.
    """
    questions = open_questions(progress)
    # A step can also hide what would answer a later question, or what students have not learned yet.
    change, directives = progress.step.details, [*progress.step.all(ViewDirective)]
    if is_playing:
        change = attrs.evolve(change, spoiling=frozenset())
    hides_conclusions = _hides_conclusions(progress)
    hidden = frozenset(detail for directive in directives for detail in directive.details.hidden)
    returning = hidden & {"commits", "values", "disks", "memory"}
    if returning and hides_conclusions and progress.answers and not questions:
        # The step has hidden these details for its questions, so the picture now shows the answer.
        change, hides_conclusions = change.then(DetailChange(returning)), False
    hides_clients = bool(questions) and hides_conclusions and "commits" in change.hidden
    asked = questions.get(progress.block_index)
    # To find a bug, students experiment and move freely in time.
    is_reached = asked is not None and not asked.about_bug
    phase = Phase.PENDING if questions or hides_conclusions else Phase.FREE
    # A decision is asked only when the review of the previous one has ended, so the run decides about it.
    if is_reached and not (
        shows_past or progress.block_index in progress.answers or progress.open_decision
    ):
        phase = Phase.ASKED
    is_case = isinstance(asked, CaseQuestion)
    if (
        is_case
    ):  # Each position of a case is a part of the question, and shows what its servers know.
        phase, given = Phase.ASKED, given | (_KNOWN_IN_CASES - change.hidden)
    needs = progress.step.block_needs
    choices = (_servers_of(question, needs[at], servers) for at, question in questions.items())
    secrecy = of_step(
        level,
        change,
        phase,
        given=given.union(*(directive.details.shown for directive in directives)),
        needs=progress.step.needs,
        unmarked_servers=frozenset[int]().union(*choices),
        withheld_by_step=hidden,
        hides_clients=hides_clients,
        hides_responses=hides_clients and not _needs_messages(progress, servers),
        hides_cards=bool(questions) and any(directive.hides_cards for directive in directives),
    )
    if questions:
        secrecy = without_answers(secrecy, questions.values())
    if is_case:
        secrecy = secrecy.of_case(progress.position.count)
    if is_reached:
        return secrecy.known_until(progress.position.count, int(progress.position.time_us))
    return secrecy


def secrecy_after(answer: Answer, progress: StepProgress, servers: int, level: Details) -> Secrecy:
    """Return what the story of an answer must not show. It is the same if the question stays open."""
    if progress.question is answer.question or progress.hidden_answer is answer:
        progress = progress.with_revealed(answer)
    return secrecy_of(progress, servers, level, shows_past=True)


def _needs_messages(progress: StepProgress, servers: int) -> bool:
    """Return whether a step points at a message, or the student may have to click one."""
    step = progress.step
    targets = (
        target for asked in step.all(Question) for target in targets_of(asked, servers).values()
    )
    return (
        bool(step.tasks)
        or any(isinstance(target, MessageTarget) for target in targets)
        or Need("messages") in step.needs
    )


def _servers_of(question: Question, needs: Needs, servers: int) -> set[int]:
    """Return the servers between which a question lets students choose, unless its own text names them."""
    if targets := targets_of(question, servers).values():
        offered = {target.server for target in targets if isinstance(target, ServerTarget)}
    else:
        offered = {*map(int, subjects(needs, "offered_server"))}
    return {server for server in offered if Need("name", spaced(f"S{server}")) not in needs}
