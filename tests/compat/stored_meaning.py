"""What a stored file means, as JSON values: points, questions, answers, clusters and open panels.

The values omit raftviz's own sentences and drawings, which can change. If an interface changes, adapt these
functions, but never the results that are stored beside the files.
"""

import csv
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import attrs

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.raft.server import Server
from raftviz.system.generators import result_of
from raftviz.teaching.exams.exam import Exam
from raftviz.teaching.exams.puzzle_part import PuzzlePart
from raftviz.teaching.exams.question_part import ExamPart
from raftviz.teaching.homework.assignment import Assignment
from raftviz.teaching.homework.scoring import score
from raftviz.teaching.homework.submission import Submission
from raftviz.teaching.lessons.library.source import LessonText
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.outline import shipped_summaries
from raftviz.teaching.lessons.progress.carried_places import find_place
from raftviz.teaching.lessons.progress.resuming import resumed_run
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.class_question import asked_question
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.prepared_slide import PreparedSlide
from raftviz.ui.teaching.slides.vote_stories import following_answer


def _cluster(session: Session) -> str:
    """Return each server's term and the terms of its entries, such as “2:1,1 2:1 down”."""
    return " ".join(
        f"{host.server.current_term}:{','.join(str(entry.term) for entry in host.server.log)}"
        if host.is_up
        else "down"
        for host in session.moment.state.hosts.values()
    )


def _position(session: Session) -> str:
    """Return the numbers of events and of messages in flight, and the state of each server."""
    state = session.moment.state
    servers = (_server(host.server) if host.is_up else "down" for host in state.hosts.values())
    return " | ".join((f"{session.count} events, {len(state.flights)} in flight", *servers))


def _server(server: Server) -> str:
    """Return the term, vote, known leader, commit index and terms of the entries, such as “t2 v1 l1 c1 1,2”."""
    log = ",".join(str(entry.term) for entry in server.log) or "-"
    return f"t{server.current_term} v{server.voted_for} l{server.leader_id} c{server.commit_index} {log}"


def saved_run(session: Session) -> dict[str, Any]:
    """Return the shown position, the time and owner of each event, and each attempt of a client."""
    shown, branch = _position(session), session.branch
    events, attempts = [], {}
    for count in range(1, len(branch) + 1):
        session.seek_event(count)
        events.append(f"{branch.time_at(count)}:{branch[count - 1].part}")
        for client in session.moment.state.clients.values():
            if request := client.operation:
                attempts.setdefault((client.id, request.attempts, request.asked), count)
    return {
        "position": shown,
        "events": events,
        "attempts": [[count, *attempt] for attempt, count in attempts.items()],
    }


def points(assignment: Assignment, work: Submission) -> dict[str, Any]:
    """Return the points of each item, and which of its answers are correct."""
    return {
        item.item_id: [item.points, [answer.is_correct for answer in item.answers]]
        for item in score(assignment, work).items
    }


def questions(lesson: Lesson) -> list[Any]:
    """Return the id, the options and the correct answer of each question, and the cluster after its step."""
    run, found = LessonRun(lesson), []
    for number, step in enumerate(lesson.steps):
        if number:
            run.next()
        run.solve(step)
        for answer in run.current.answers.values():
            question = answer.question
            options = [option.text for option in question.options if question.kind == "choose"]
            found.append([question.id, options, answer.value, _cluster(run.session)])
    return found


def browser_keys(hand_in: dict[str, Any]) -> tuple[str, dict[str, Any]]:
    """Return the names under which a page of homework stores its answers in the browser."""
    return hand_in["head"]["assignment"], {
        item: [[asked["key"] for asked in variant["questions"]] for variant in variants]
        for item, variants in hand_in["items"].items()
    }


def scores(store: ProgressStore) -> list[str]:
    """Return the exported table without the numbers of steps, which change with the lessons."""
    table = store.as_csv(summary.ids for summary in shipped_summaries())
    columns = "student", "lesson", "right", "asked", "best_acts"
    return [",".join(row[name] for name in columns) for row in csv.DictReader(table.splitlines())]


def finished_lessons(store: ProgressStore) -> list[str]:
    """Return the names of the lessons that the current student has finished."""
    lessons = (summary.ids for summary in shipped_summaries())
    return sorted(ids.name for ids in lessons if store.progress_in(ids).steps >= {*ids.steps})


def first_answers(store: ProgressStore) -> dict[str, Any]:
    """Return the current student's answers in each lesson and test."""
    lessons = [summary.ids for summary in shipped_summaries()]
    return {
        ids.name: [[answer.question, answer.chosen, answer.is_right] for answer in answers]
        for ids in (*lessons, *store.other_lessons(lessons))
        if (answers := store.first_answers(ids, store.student))
    }


def best_solutions(store: ProgressStore) -> dict[str, Any]:
    """Return the number of actions in each challenge that the student has solved, and the end of its replay."""
    found = {}
    for ids in (summary.ids for summary in shipped_summaries()):
        if text := store.best_session(ids):
            session = Session.of_scenario(parse_scenario(text))
            session.seek_event(len(session.branch))
            found[ids.name] = [store.progress_in(ids).best, _position(session)]
    return found


def reviews(store: ProgressStore) -> list[Any]:
    """Return the current student's rounds of practice, and the mistakes that return there."""
    return [
        [review.topic, review.lesson, review.is_right, review.time_s]
        for review in store.reviews.all()
    ]


def resumed_work(store: ProgressStore, text: LessonText) -> dict[str, Any] | None:
    """Return what the current student finds in a half-done lesson, or None if the progress is lost."""
    place = find_place(store, text)
    run = place and resumed_run(text.parse_with_pictures(), place)
    if run is None:
        return None
    step = run.current
    answers = (answer for begun in run.steps.values() for answer in begun.answers.values())
    return {
        "step": step.step.id,
        "moves": [
            [change.kind, *(action.text for action in change.actions)]
            for change in step.log.changes[len(step.first_changes) :]
        ],
        "tasks": sorted(step.done_task_ids),
        "question": step.question and step.question.id,
        "hints": step.hints,
        "answers": {answer.question.id: [answer.value, answer.is_right] for answer in answers},
        "position": _position(run.session),
    }


def resumed_with_own_bug(store: ProgressStore, text: LessonText) -> dict[str, Any] | None:
    """Return ``resumed_work``. A hunt hides the bug that the student has drawn."""
    place = find_place(store, text)
    return place and resumed_work(store, attrs.evolve(text, draw=place.draw))


def _with_all_stops(slide: Slide, folder: Path) -> PreparedSlide:
    prepared = result_of(preparing(slide, folder, ()))
    while prepared.has_stop(len(prepared.stops)):
        pass
    return prepared


def slide_stops(slide: Slide, folder: Path) -> list[Any]:
    """Return the position at each stop, the teacher's sentence, and the correct answer to an open question."""
    prepared = _with_all_stops(slide, folder)
    found = []
    for stop in prepared.stops:
        prepared.restore(stop)
        is_own = stop.sentence in prepared.choices.sentences.values()
        found.append([_position(prepared.session), stop.sentence if is_own else ""])
        if stop.state and stop.state.is_asking:
            found[-1].append(prepared.correct_answer(prepared.run.current.question))
    return [*found, *(error.message for error in prepared.unknown_stops)]


def slide_polls(slide: Slide, folder: Path) -> list[Any]:
    """Return the kind, the author's options and the correct answer of the question at each stop that asks one."""
    prepared, found = _with_all_stops(slide, folder), []
    for stop in prepared.stops:
        prepared.restore(stop)
        if stop.state and stop.state.is_asking:
            question = prepared.run.current.question
            options = [option.text for option in question.options if question.kind == "choose"]
            found.append([question.kind, options, prepared.correct_answer(question)])
    return found


def wrong_answer_stops(slide: Slide, folder: Path) -> dict[str, Any]:
    """Return each wrong decision that a slide plays, the positions at its stops, and whether it does harm."""
    prepared, found = _with_all_stops(slide, folder), {}
    for stop in prepared.stops if prepared.choices.shows_other_answer else ():
        prepared.restore(stop)
        asked = asked_question(prepared)
        if asked and asked.decision and not asked.is_open and asked.question.id not in found:
            run, positions = result_of(following_answer(asked, asked.worst_answer)).run, []
            for cursor in run.stops:
                run.restore_cursor(cursor)
                positions.append(_position(run))
            found[asked.question.id] = [asked.worst_answer, positions, bool(run.violations)]
    return found


def slide_contents(slide: Slide, folder: Path) -> dict[str, Any]:
    """Return a slide's steps and questions, and the clusters at the stops that the teacher has chosen."""
    prepared = _with_all_stops(slide, folder)
    asked, told = [], []
    for stop in prepared.stops:
        prepared.restore(stop)
        if stop.sentence:
            told.append([stop.sentence, _cluster(prepared.session)])
        if stop.state.is_asking:
            question = prepared.run.current.question
            asked.append([question.id, prepared.correct_answer(question)])
    shown = {stop.name for stop in prepared.stops}
    return {
        "title": slide.title,
        "steps": [prepared.run.lesson.steps[number].id for number in prepared.steps],
        "questions": asked,
        "sentences": told,
        "removed": sorted(prepared.choices.removed - shown),
        "unknown": [error.message for error in prepared.unknown_stops],
    }


def exam_parts(exam: Exam) -> Iterator[Any]:
    """Yield the given values and the answer of each part, by questions and then by groups."""
    for question in exam.questions:
        for group in question.parts:
            yield from map(_exam_part, group)


def _exam_part(part: ExamPart | PuzzlePart) -> list[Any]:
    if isinstance(part, PuzzlePart):
        return [[*part.logs], part.answer]
    given = part.given
    server = [given.server, given.role, dict(given.state), given.log]
    others = [given.servers, given.votes, dict(given.progress)]
    message = [given.message, given.sender, dict(given.fields), given.entries]
    return [given.decision, server, others, message, part.answer]
