"""Find errors in a lesson: run its solutions, and check its links, pictures and questions.

A program cannot understand the explanation of an answer, but it can check some numbers in it: the answer, the
size of the cluster, terms and indexes. These numbers are compared with the simulated cluster at the time of
the answer.

For teachers, there are also warnings about long texts and long lessons. For them, this module estimates how
much time students need.
"""

import re
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from functools import partial
from itertools import filterfalse
from pathlib import Path

import attrs

from raftviz.core.reference.glossary import entry_of
from raftviz.core.reference.panel_titles import PANEL_TITLES, panel_id
from raftviz.core.reference.rulebook import RULES
from raftviz.core.session.auto_speed import frame_times
from raftviz.core.session.session import Session
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.settings import MAX_SERVERS
from raftviz.core.sim.units import US_PER_S, in_ms
from raftviz.raft.addresses import name
from raftviz.raft.variants import VARIANTS
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.system.plurals import counted
from raftviz.teaching.lessons import model
from raftviz.teaching.lessons.answers import answer_words
from raftviz.teaching.lessons.authoring.decision_checks import missing_consequence, why_not_posed
from raftviz.teaching.lessons.hidden_variants import enabled_variant
from raftviz.teaching.lessons.parsing.markdown import is_safe_link, is_web_link, words_in
from raftviz.teaching.lessons.parsing.pictures import with_pictures
from raftviz.teaching.lessons.pointing import PointQuestion
from raftviz.teaching.lessons.running.deciding_event import late_stop
from raftviz.teaching.lessons.running.explanations import (
    INDEX,
    SHARE,
    TERM,
    names_answer,
    numbers_in,
)
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.teaching.lessons.slides.class_plan import read_plan
from raftviz.teaching.lessons.slides.embedded_files import lesson_directive
from raftviz.teaching.lessons.slides.moments import reading_moment

MOST_WORDS = 90
"""The maximum number of words in a step, so that students read the whole text."""

VISIBLE_ANSWER = "the screen already shows the answer; ask what an action or an event will change"

_REFERS_TO_ORDER = re.compile(r"\b(?:above|below)\b", re.IGNORECASE)

_ONLY_KEY = re.compile(
    r"(?<!\bor )\b[Pp]ress [`“\"]?((?:(?:Ctrl|Alt|Shift)\+)*(?:Space|[A-Z\d:!<>]))(?!\w)"
)
"""A key that a task offers instead of a button. Enter and Esc only confirm or close, so they do not count."""

NEEDS_NO_BUG = (
    "the solutions also finish all tasks without the bug; add a condition that needs the bug"
)

SEEDS = 10
"""If the file of a lesson does not set a random seed, the lesson is tested with this number of seeds."""

MAX_DELAY_US = 1_000
"""If a lesson is tested several times, the simulated student acts up to this number of µs later."""


@attrs.frozen
class LessonFault:
    """An error in a lesson: the line of its file, and a message."""

    line: int
    sentence: str


def check_lesson(
    read: Callable[..., model.Lesson], lessons: set[str], runs: int = 0
) -> list[LessonFault]:
    """Return the errors in a lesson.

    ``read`` reads the lesson with a given random seed. For None, it uses the seed in the lesson's
    file. The lesson is tested ``runs`` times. If ``runs`` is 0, it is tested once, or ``SEEDS``
    times if the file contains no seed. If students must find one of several bugs, the lesson is
    tested like this with each bug. The number ``draw`` then tells ``read`` which bug to use.

    If the file contains no seed, each test uses another seed. If the file contains a seed, all
    students get the same random numbers, but they act at different times. So the simulated student
    acts a little later in each test.
    """
    about_bug = ""
    try:
        lesson = read(None)
        if not lesson.candidates:
            return _check_runs(lesson, read, lessons, runs)
        for draw, variant in enumerate(lesson.candidates):
            about_bug = f" (with the bug {variant})"
            lesson = read(None, draw=draw)
            faults = _check_runs(lesson, partial(read, draw=draw), lessons, runs)
            if faults := faults or _check_without_bug(lesson):
                return _extended(faults, about_bug)
    except ScriptError as error:
        return [LessonFault(error.line, error.message + about_bug)]
    return []


def _extended(faults: Iterable[LessonFault], words: str) -> list[LessonFault]:
    """Return the errors with additional words at the end of their messages."""
    return [LessonFault(fault.line, fault.sentence + words) for fault in faults]


def _check_runs(
    lesson: model.Lesson, read: Callable[[int | None], model.Lesson], lessons: set[str], runs: int
) -> list[LessonFault]:
    links = {target: line for (kind, target), line in lesson.links.items() if kind == "link"}
    faults = [
        *_check_words(lesson),
        *_check_links(links, lessons, lesson.settings.servers),
        *_check_pictures(lesson),
    ]
    runs = runs or (1 if lesson.seeded else SEEDS)
    for run in range(runs):
        if lesson.seeded:
            delay_us = run * MAX_DELAY_US // runs
            found = _check_play(lesson, delay_us)
            when = f" (if the student acts {in_ms(delay_us):g} ms later)" if delay_us else ""
        else:
            found = _check_play(read(run + 1))
            when = f" (with seed {run + 1})"
        if found:
            faults += _extended(found, when)
            # The next runs would often have the same errors. So stop after the first run with
            # errors.
            break
    return sorted(faults, key=lambda fault: fault.line)


def words_of(step: model.LessonStep) -> int:
    """Return the number of words in the text that all students read in a step."""
    return sum(words_in(block.text) for block in step.all(model.Prose))


def _check_words(lesson: model.Lesson) -> Iterator[LessonFault]:
    for goal in lesson.goals:
        if entry_of(goal) is None:
            yield LessonFault(1, f"the goal “{goal}” is not in the glossary")
    for step in lesson.steps:
        title, words = f"the step “{step.title}”", words_of(step)
        if words > MOST_WORDS:
            message = f"{title} has {words} words; shorten it to at most {MOST_WORDS}"
            yield LessonFault(step.line, message)
        if not step.all(model.Prose):
            yield LessonFault(step.line, f"{title} has no text for the student")
        for question in step.predictions:
            for option in question.options if question.is_shuffled else ():
                if _REFERS_TO_ORDER.search(option.text):
                    sentence = (
                        f"the answer “{option.text}” refers to other answers; add “shuffle: no”, so that "
                        "their order does not change"
                    )
                    yield LessonFault(option.line, sentence)


def check_plan(data: bytes, lessons: set[str], folder: Path | None = None) -> list[LessonFault]:
    """Return the errors in a class plan that is in ``folder``. Links may lead only to the lessons in ``lessons``."""
    try:
        parts = read_plan(data).slides
    except ScriptError as error:
        return [LessonFault(error.line, error.message)]
    links = {link: part.line for part in reversed(parts) for link in part.links}
    faults = [*_check_links(links, lessons, MAX_SERVERS)]
    for part in parts:
        is_moment = part.directives and not lesson_directive(part.directives, part.lesson_name)
        try:
            for _ in reading_moment(part.directives, folder) if is_moment else ():
                pass
        except ScriptError as error:
            faults.append(LessonFault(error.line, error.message))
    return sorted(faults, key=lambda fault: fault.line)


def _check_links(
    links: Mapping[str, int], lessons: set[str], servers: int
) -> Iterator[LessonFault]:
    """Yield an error for each link whose target does not exist.

    ``links`` contains the target of each link, and the line with the link.
    """
    known: dict[str, Collection[str]] = {
        "server": [name(server) for server in range(1, servers + 1)],
        "word": (),
        "rule": RULES,
        "variant": VARIANTS,
        "lesson": lessons,
        "view": PANEL_TITLES,
    }
    for target, line in links.items():
        scheme, _, thing = target.partition(":")
        if is_web_link(target):
            continue
        if not is_safe_link(target):
            message = f"“{target}” is not a link inside raftviz; write links like word:majority or https://…"
            yield LessonFault(line, message)
            continue
        found = entry_of(thing) if scheme == "word" else scheme == "view" and panel_id(thing)
        if not found and thing not in known[scheme]:
            hint = "" if scheme == "server" else did_you_mean(thing, known[scheme])
            yield LessonFault(line, f"the target of the link “{target}” does not exist{hint}")


def _check_pictures(lesson: model.Lesson) -> Iterator[LessonFault]:
    try:
        pictures = with_pictures(lesson).pictures
    except ScriptError as error:
        yield LessonFault(error.line, error.message)
        return
    for (kind, target), line in lesson.links.items():
        if kind == "picture" and target not in pictures:
            sentence = f"“{target}” is not a PNG, SVG or JPEG file in the lesson's folder"
            yield LessonFault(line, sentence)
        if kind == "mistake":
            yield LessonFault(line, target)


def _check_play(lesson: model.Lesson, delay_us: int = 0) -> list[LessonFault]:
    try:
        run = LessonRun(lesson)
    except ScriptError as error:
        return [LessonFault(error.line, error.message)]
    if run.start_failures:
        failure = run.start_failures[0]
        return [LessonFault(failure.line, failure.sentence)]
    if lesson.rules is not None and (fault := _met_by_waiting(lesson)):
        return [fault]
    found: list[LessonFault] = []
    for number, step in enumerate(lesson.steps):
        try:
            faults = list(_check_step(run, number, step, delay_us))
        except ScriptError as error:
            faults = [LessonFault(error.line or step.line, error.message)]
        found += [*_check_answers(run), *faults]
        if faults:
            # After an error, the next steps would begin in a wrong state and cause more errors.
            return found
        if number + 1 < len(lesson.steps) and not run.next():
            return [*found, LessonFault(step.line, f"the step “{step.title}” cannot be finished")]
    return found


def _check_without_bug(lesson: model.Lesson) -> list[LessonFault]:
    """Return an error if the solutions also work without the bug that students must find.

    Students could then finish the task, but would not see any effect of the bug.
    """
    run = LessonRun(attrs.evolve(lesson, steps=tuple(map(_without_bug, lesson.steps))))
    for step in run.lesson.steps:
        run.solve(step)
        if not run.current.is_done:
            return []
        run.next()
    return [LessonFault(lesson.steps[0].line, NEEDS_NO_BUG)]


def _without_bug(step: model.LessonStep) -> model.LessonStep:
    """Return a copy of a step without the actions that enable bugs."""
    blocks = tuple(
        attrs.evolve(block, statements=tuple(filterfalse(enabled_variant, block.statements)))
        if isinstance(block, model.LessonAction)
        else block
        for block in step.blocks
    )
    return attrs.evolve(step, blocks=blocks)


WAITING_US = 20 * US_PER_S
"""How long the checker simulates to find out whether a goal or a task needs only time."""


def _wait(run: LessonRun) -> None:
    until = run.session.time_us + WAITING_US
    while run.session.time_us < until and not run.session.advance_to(until):
        pass
    run.observe()


def _met_by_waiting(lesson: model.Lesson) -> LessonFault | None:
    """Return an error if the goal of a challenge is reached without any action."""
    run = LessonRun(lesson)
    _wait(run)
    if not run.current.is_done:
        return None
    message = "the goal is reached without any action of the student"
    return LessonFault(lesson.steps[0].line, message)


def _check_step(
    run: LessonRun, number: int, step: model.LessonStep, delay_us: int
) -> Iterator[LessonFault]:
    session, title = run.session, f"the step “{step.title}”"
    scene = StateCursor(session.history, session.branch, session.count, session.count)
    for task in step.tasks:
        if task.condition.holds(scene):
            message = f"the task “{task.sentence}” is already finished when the step begins"
            yield LessonFault(task.line, message)
    if run.current.is_done and (step.tasks or step.predictions):
        yield LessonFault(step.line, f"{title} ends without any action of the student")
        return
    for _ in run.solving(step, delay_us):
        for failure in run.blocks.failures:
            yield LessonFault(failure.line, f"the solution failed: {failure.sentence}")
            return
    rules, left = run.lesson.rules, run.current
    if rules is not None and (hindrance := run.observer.count_actions().obstacle(rules)):
        yield LessonFault(step.line, f"the solution breaks the rules of the challenge: {hindrance}")
    elif left.question is not None:
        message = f"{title} cannot be finished: the last question is not answered"
        yield LessonFault(left.question.line, message)
    elif not left.is_done:
        tasks = {at: task for at, task in left.current_tasks.items() if at not in left.done_tasks}
        line = tasks[min(tasks)].line if tasks else step.line
        yield LessonFault(line, f"{title} cannot be finished: {_missing_solution(run, tasks)}")
    elif number != run.number:
        message = f"the solution of {title} also finishes the next step; shorten it"
        yield LessonFault(step.line, message)


def _missing_solution(run: LessonRun, tasks: Mapping[int, model.Task]) -> str:
    """Return what the solution of the current step lacks for the open ``tasks``. This moves the run."""
    step = run.current
    _wait(run)
    waits = [
        f"“until {task.condition.text}”" for at, task in tasks.items() if at in step.done_tasks
    ]
    if not step.step.all(model.Solution):
        lines = f"the line {waits[0]}" if waits else "the actions, such as “crash S1”"
        return f"the step has no solution; add a “{{solution}}” with {lines}"
    if waits:
        return (
            f"the solution ends too early; add the line {waits[0]} at its end, so that time passes"
        )
    return "the solution does not finish all tasks, even after some time; add the missing actions"


def _without_until(question: model.Question) -> str:
    """If a question is judged at a time instead of an event, return a sentence that says what to add."""
    if question.until is not None or not question.is_simulated:
        return ""
    return (
        f". The question is judged after {in_ms(question.within_us):g} ms. To judge it at an event, "
        "add a line such as “until: any_leader”"
    )


def _check_answers(run: LessonRun) -> Iterator[LessonFault]:
    """Find questions without a correct answer, or whose answer is visible in advance, and wrong explanations."""
    for answer in run.current.answers.values():
        question, value = answer.question, answer.correct.value
        if isinstance(question, PointQuestion):
            asked = StateCursor(run.session.history, answer.branch, answer.asked_at.count)
            for missing in [target for target in question.targets if not target.picked(asked)][:1]:
                message = f"“{missing.text()}” does not exist when the question is asked"
                yield LessonFault(question.line, message)
        if isinstance(question, model.DecisionQuestion):
            if value is None:
                yield LessonFault(question.line, why_not_posed(run.session, question, answer))
                return  # The next decisions depend on this one.
            question = attrs.evolve(question, because=question.own_because)
        elif value is None:
            message = (
                "the question needs exactly one correct answer; check the conditions of its answers"
            )
            yield LessonFault(question.line, message + _without_until(question))
        elif question.belief(value):
            option = question.options[int(value)]
            message = f"the answer “{option.text}” is correct; delete “believes: {option.belief}”"
            yield LessonFault(option.line, message)
        if answer.correct.is_visible:
            yield LessonFault(question.line, VISIBLE_ANSWER + _without_until(question))
        end = min(answer.count, len(answer.branch))
        scene = StateCursor(run.session.history, answer.branch, end)
        for message in wrong_numbers(question, answer, scene):
            yield LessonFault(question.line, message)


def wrong_numbers(question: model.Question, answer: Answer, scene: StateCursor) -> Iterator[str]:
    """Yield a message for each number in the explanation that is wrong.

    ``scene`` is the state of the cluster at the time of the answer.
    """
    if question.about_bug or question.is_marked:  # The explanation can be about any cluster.
        return
    text, hosts = question.because, scene.hosts.values()
    value = answer.correct.value
    if value is not None and not names_answer(question, value):
        words = answer_words(question, value)
        yield f"the explanation contains numbers, but not the correct answer “{words}”"
    running, servers = sum(host.is_up for host in hosts), len(hosts)
    for total in numbers_in(SHARE, text) - {running, servers // 2 + 1, servers}:
        yield f"the explanation says “of {total}”, but the cluster has {counted(servers, 'server')}"
    highest = max(host.server.current_term for host in hosts)
    for term in numbers_in(TERM, text):
        if term > highest:
            yield f"the explanation mentions term {term}, but the highest term is {highest}"
    last = max(host.server.log.last_index for host in hosts)
    for index in numbers_in(INDEX, text):
        if index > last:
            yield f"the explanation mentions index {index}, but the longest log ends at {last}"


# Warnings about lessons that are hard to follow

_RECOMMENDED_WORDS = 60
_STEPS = (6, 12)
_QUESTIONS = 3
_MINUTES = (5, 15)


def find_warnings(lesson: model.Lesson) -> list[LessonFault]:
    """Return the warnings for a lesson, sorted by line. The lesson must have no errors."""
    found = [*_step_warnings(lesson), *_reveal_warnings(lesson)]
    if not lesson.is_challenge:
        found += _size_warnings(lesson)
    return sorted(found, key=lambda fault: fault.line)


def _reveal_warnings(lesson: model.Lesson) -> Iterator[LessonFault]:
    run = LessonRun(lesson)
    for step in lesson.steps:
        run.solve(step)
        for answer in run.current.answers.values():
            late = late_stop(run.session.history, answer)
            if message := late or missing_consequence(run.session, answer):
                yield LessonFault(answer.question.line, message)
        run.next()


def _size_warnings(lesson: model.Lesson) -> Iterator[LessonFault]:
    steps, (fewest, most) = len(lesson.steps), _STEPS
    if not fewest <= steps <= most:
        yield LessonFault(
            1, f"the lesson has {counted(steps, 'step')}; write {fewest} to {most} steps"
        )
    questions = sum(len(step.predictions) for step in lesson.steps)
    if questions < _QUESTIONS:
        yield LessonFault(
            1, f"the lesson has {counted(questions, 'question')}; ask at least {_QUESTIONS}"
        )
    minutes, (shortest, longest) = round(estimated_minutes(lesson)), _MINUTES
    if not shortest <= minutes <= longest:
        message = (
            f"students need about {minutes} min for the lesson; plan {shortest} to {longest} min"
        )
        yield LessonFault(1, message)


def _step_warnings(lesson: model.Lesson) -> Iterator[LessonFault]:
    for step in lesson.steps:
        words = words_of(step)
        if words > _RECOMMENDED_WORDS:
            message = (
                f"the step “{step.title}” has {words} words; shorten it to {_RECOMMENDED_WORDS}"
            )
            yield LessonFault(step.line, message)
        for task in step.tasks:
            if key := _ONLY_KEY.search(task.sentence):
                message = (
                    f"the task names only the key {key[1]}; name the button or the gesture, "
                    "as in: Click S3, then “Crash” (K)"
                )
                yield LessonFault(task.line, message)


_WORDS_PER_S = 2.5
"""The reading speed, in words per second.

The value is low, because many students do not read in their first language.
"""
_TASK_S = 30
"""The time in seconds that students need for a task: to find an action in the window and perform it."""
_QUESTION_S = 30
"""The time in seconds in which students think about a question."""

_FRAME_S = 0.25


def estimated_minutes(lesson: model.Lesson) -> float:
    """Estimate how many minutes students need for a lesson, including tasks, questions and playback.

    Raises ScriptError if a solution of the lesson cannot be run.
    """
    run = LessonRun(lesson)
    parts = []
    for step in lesson.steps:
        parts.append((step, list(_played(run, step))))
        run.next()
    return (
        sum(_text_s(step) + _playback_s(run.session, step, played) for step, played in parts) / 60
    )


def _text_s(step: model.LessonStep) -> float:
    words = words_of(step)
    for question in step.predictions:
        texts = (question.question, question.because, *(option.text for option in question.options))
        words += sum(len(text.split()) for text in texts)
    return words / _WORDS_PER_S + _TASK_S * len(step.tasks) + _QUESTION_S * len(step.predictions)


def _played(run: LessonRun, step: model.LessonStep) -> Iterator[tuple[Cursor, float]]:
    """Run the solution of a step.

    For each part of the simulation that students watch, yield the start position and the end time.
    """
    before = run.session.cursor
    for _ in run.solving(step):
        now = run.session.cursor
        if now.branch is before.branch and now.time_us > before.time_us:
            yield before, now.time_us
        before = now


def _playback_s(
    session: Session, step: model.LessonStep, played: list[tuple[Cursor, float]]
) -> float:
    speeds = [block.speed for block in step.all(model.ViewDirective) if block.speed]
    if speeds:
        simulated_us = sum(end_us - start.time_us for start, end_us in played)
        return simulated_us / US_PER_S / float(speeds[-1])
    frames = 0
    for start, end_us in played:
        session.restore_cursor(start)
        frames += sum(1 for _ in frame_times(session, start.time_us, end_us, _FRAME_S)) - 1
    return frames * _FRAME_S
