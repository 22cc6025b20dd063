"""Judge a student's work on a puzzle."""

from raftviz.core.session.moves import rests
from raftviz.core.sim.events import Acted
from raftviz.teaching.lessons.progress.student_progress import ProgressStore
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.puzzles.move_count import count_moves
from raftviz.teaching.puzzles.puzzle import Puzzle


def results_in(store: ProgressStore, topic: str) -> list[bool]:
    """Return whether the current student has solved each puzzle of a kind, from the first to the latest."""
    return [review.is_right for review in store.reviews.all() if review.topic == topic]


def used_moves(run: LessonRun) -> int:
    """Return the number of the student's moves. Moves after the end of the task do not count."""
    step = run.current
    end = step.position if step.is_done else run.reveals.present
    records = end.branch.acts(step.student_start.count, end.count)
    return count_moves(record.event.act for record in records if isinstance(record.event, Acted))


def moves_note(puzzle: Puzzle, run: LessonRun) -> str:
    """Compare the student's moves with the limit. The text is empty for a question or a shown solution."""
    step = run.current
    if not step.step.tasks or run.is_demonstrating or step.is_solved_by_lesson:
        return ""
    used, limit = used_moves(run), len(puzzle.solution)
    if step.is_done and used > limit:
        return f"You used {used} moves, but {limit} are enough: {puzzle.answer}."
    count = f"Moves used: {used} of {limit}."
    is_last_move_playing = used == limit and not rests(run.session.moment)
    if step.is_done or used < limit or is_last_move_playing:
        return count
    return f"{count} You can go on, but with more than {limit} moves, the puzzle does not count as solved. To try again, click “Restart step”."
