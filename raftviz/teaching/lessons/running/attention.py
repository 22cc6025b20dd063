"""Decide when the simulator may draw attention away from the author's text."""

from raftviz.teaching.lessons.blocks import LessonAction, Prose
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.step_progress import StepProgress
from raftviz.teaching.lessons.step_needs import invites_rewinding, tools_of


def needs_caption(run: LessonRun) -> bool:
    """Return whether the picture shows something that the author's text does not describe.

    This is so while time passes, where the student has stopped it, and after a move that no text answers.
    """
    session, step = run.session, run.current
    if step.story:
        return False
    if session.playback.playing or not (session.is_at_rest or session.cursor == step.position):
        return True
    if run.look_ahead.actions(step.position, session.cursor):
        return True
    return ends_without_text(step)


def ends_without_text(step: StepProgress) -> bool:
    """Return whether a finished step ends with a task that no text follows."""
    if not (step.is_done and step.done_tasks) or step.closing_answer:
        return False
    return not any(isinstance(block, Prose) for block in step.step.blocks[max(step.done_tasks) :])


def needs_play_bar(run: LessonRun) -> bool:
    """Return whether the step has events to watch again, a clock that may run, or a task with a tool."""
    session, step = run.session, run.current
    if run.secrecy.viewpoint or step.story:
        return False
    start, present = step.student_start, run.reveals.present
    has_events = present.branch is not start.branch or present.count != start.count
    waits = session.is_on_whiteboard or step.question or step.action_to_play
    has_tools = step.current_tasks and tools_of(run.lesson, step.step)
    return has_events or not waits or bool(has_tools) or invites_rewinding(run.lesson, step.step)


def needs_return_note(run: LessonRun) -> bool:
    """Return whether to say that a detour has ended. Sliders and a new scene replace the picture anyway."""
    step = run.current
    is_new = step.tells_return and step.returned_to == step.block_index
    return is_new and not (step.story or begun_scenes(run))


def begun_scenes(run: LessonRun) -> int:
    """Return how many new scenes the current step has begun so far."""
    seen = run.current.step.blocks[: run.seen_blocks]
    return sum(isinstance(block, LessonAction) and block.begins_scene for block in seen)
