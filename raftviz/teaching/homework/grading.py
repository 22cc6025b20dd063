"""Grade the files of a class in small steps, with several processes.

Only a few files are in memory at a time. Of each graded file, only the points, the first answers and the
code of exercises remain.
"""

import threading
from collections.abc import Generator, Sequence
from contextlib import closing
from functools import lru_cache, partial
from pathlib import Path, PurePosixPath

from raftviz.system.garbage_collection import collect_finished_runs
from raftviz.system.input_errors import ScriptError
from raftviz.system.platforms.installation import usable_cpus
from raftviz.system.text_rules import words_in
from raftviz.system.worker_pools import InlinePool, ProcessPool, TaskDispatcher, WorkerPoolError
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.class_results import ClassResults, GradedFile
from raftviz.teaching.homework.code_checks import checking_code
from raftviz.teaching.homework.gradebook import Cause, FileProblem, Gradebook, GradingProgress
from raftviz.teaching.homework.scoring import codes_of, score
from raftviz.teaching.homework.submission import (
    MAX_SIZE,
    SUFFIX,
    Submission,
    SubmissionError,
    is_submission,
    read_submission,
)
from raftviz.teaching.homework.submission_files import find_files, problem
from raftviz.teaching.lessons.source import LessonNotFoundError

_WAIT_S = 0.01
"""The longest time for which a step waits for the workers."""

_COUNTED_AT_ONCE = 100


class GradingError(Exception):
    """No file can be graded, because the assignment has an error or the workers do not run."""


def grade_files(
    assignment: Assignment,
    paths: Sequence[Path],
    *,
    runs_code: bool = False,
    jobs: int | None = None,
    results: ClassResults | None = None,
) -> Generator[GradingProgress | Gradebook, None, None]:
    """Grade files, folders and zip archives. Yield the progress after each short step, and last the result.

    To cancel, close the generator. The code of students runs only with ``runs_code``. ``jobs`` is the number
    of worker processes, by default one for each core. With 0, this process does the work, and a step can
    take seconds. The graded files are added to ``results``, which can then build other gradebooks.
    Raises GradingError.
    """
    jobs = usable_cpus() if jobs is None else jobs
    total, done, results = 0, 0, results or ClassResults(assignment)
    for total, _ in enumerate(find_files(paths), 1):
        if total % _COUNTED_AT_ONCE == 0:
            yield GradingProgress(0, total)
    with closing(_grading(assignment, paths, min(jobs, total))) as grading:
        for outcome in grading:
            if outcome is not None:
                results.add(outcome)
                done += 1
            yield GradingProgress(done, max(done, total))
    codes = results.codes() if runs_code else []
    total = done + len(codes)
    with closing(checking_code(codes, max(1, jobs))) as checking:
        for checked in checking:
            if checked is not None:
                results.add_check(*checked)
                done += 1
            yield GradingProgress(done, total)
    yield results.gradebook()


_Task = tuple[str, bytes] | FileProblem


def _grading(
    assignment: Assignment, paths: Sequence[Path], jobs: int
) -> Generator[GradedFile | FileProblem | None, None, None]:
    """Yield the outcome of each file. While the workers are busy, regularly yield None."""
    pool = ProcessPool(jobs) if jobs else InlinePool()
    is_finished = False
    try:
        with closing(_tasks(paths)) as tasks:
            work = partial(_grade_file, assignment.data)
            yield from TaskDispatcher(pool, work, tasks, _WAIT_S).results()
        is_finished = True
    except WorkerPoolError as error:
        raise GradingError(f"the files cannot be graded: {error}") from error
    finally:
        if not is_finished:
            pool.close(wait=False)
    # The workers need a second to end, and the window must respond during this time.
    ending = threading.Thread(target=pool.close)
    ending.start()
    while ending.is_alive():
        ending.join(_WAIT_S)
        yield None


def _tasks(paths: Sequence[Path]) -> Generator[_Task, None, None]:
    for found in find_files(paths):
        if isinstance(found, FileProblem):
            yield found
        else:
            data = found.read(MAX_SIZE)
            yield data if isinstance(data, FileProblem) else (found.name, data)


_cached_assignment = lru_cache(maxsize=1)(read_assignment)


def _grade_file(assignment_data: bytes, task: _Task) -> GradedFile | FileProblem:
    """Grade one file. This function runs in a worker."""
    if isinstance(task, FileProblem):
        return task
    collect_finished_runs()
    name, data = task
    assignment = _cached_assignment(assignment_data)
    try:
        submission = read_submission(data)
    except SubmissionError as error:
        is_homework = is_submission(data) or name.lower().endswith(SUFFIX)
        return problem(name, Cause.DAMAGED if is_homework else Cause.OTHER_FILE, str(error))
    if mismatch := _mismatch(assignment, submission, name):
        return mismatch
    try:
        result = score(assignment, submission)
    except Exception as error:  # noqa: BLE001 - one student's file must not stop the grading of the others
        _check_lessons(assignment, submission.student_id)
        words = f"the work of {_who(submission)} cannot be replayed: {error!r}"
        return problem(name, Cause.REPLAY, words)
    items = [*zip(assignment.items, result.items, strict=True)]
    if faults := [f"in “{item.title}”, {one.fault}" for item, one in items if one.fault]:
        rest = round(sum(one.points for one in result.items if not one.fault), 2)
        words = f"{'; '.join(faults)}. Points of {_who(submission)} in the other items: {rest:g}"
        return problem(name, Cause.REPLAY, words)
    notes = [
        problem(name, Cause.LEFT_OUT, _left_out_text(item.title, count), is_graded=True)
        for item in assignment.items
        if (count := submission.left_out.get(item.id))
    ]
    if _is_renamed(name, submission):
        words = f"the file was renamed. It contains the homework of {_who(submission)}"
        notes.append(problem(name, Cause.RENAMED, words, is_graded=True))
    codes = codes_of(assignment, submission)
    return GradedFile(name, submission.student_id, submission.name, result, codes, tuple(notes))


def _left_out_text(title: str, count: int) -> str:
    return (
        f"in “{title}”, the file omits wrong answers or shown solutions from the student's computer "
        f"({count}). They were reset, or were given without a name"
    )


def _check_lessons(assignment: Assignment, student_id: str) -> None:
    """Raise GradingError if a lesson has an error. Then the student's file is not the cause."""
    for item in assignment.items:
        try:
            if not item.rule:
                item.lesson_for(student_id)
        except (LessonNotFoundError, ScriptError) as error:
            raise GradingError(f"“{item.title}” in the assignment has an error: {error}") from error


def _mismatch(assignment: Assignment, submission: Submission, name: str) -> FileProblem | None:
    if submission.assignment_id != assignment.id:
        words = f"{_who(submission)} handed in another assignment: “{submission.assignment_title}”"
        return problem(name, Cause.OTHER_ASSIGNMENT, words)
    if submission.fingerprint != assignment.fingerprint:
        words = (
            f"{_who(submission)} worked on another version of this assignment. Grade the file with that "
            "version, or ask the student to open this version and hand in again"
        )
        return problem(name, Cause.OTHER_VERSION, words)
    return None


def _who(submission: Submission) -> str:
    return f"{submission.name} ({submission.student_id})"


def _is_renamed(name: str, submission: Submission) -> bool:
    """Return whether a file's name lacks the suffix or the student id. Course platforms add other parts."""
    own, student_id = (
        "".join(words_in(text)).casefold()
        for text in (PurePosixPath(name).stem, submission.student_id)
    )
    return not name.lower().endswith(SUFFIX) or student_id not in own
