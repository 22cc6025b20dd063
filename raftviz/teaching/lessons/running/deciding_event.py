"""Find the event that decides a question. Playback stops there, and the explanation appears.

A question is judged when its ``until`` is true or its time is over. By then, the cluster often shows
something else, such as the retry after a rejection. The deciding event changes only what students see: the
correct answer, and the position from which the lesson continues, do not depend on it.

If ``until`` becomes true, this event decides, or the last important event before it. If the answer
changes, the event from which it stays the same decides. If the answer says that something does not
happen, the last important event decides, such as a refused vote.
"""

from raftviz.core.session.milestones import MilestoneKind, milestone_at
from raftviz.core.session.moves import end_of_move, rests
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.decisions.decision import SAVE, OpenDecision
from raftviz.core.sim.events import ActionPerformed, Delivered, Wrote
from raftviz.core.sim.history import FLIGHTS_PER_EVENT, Branch, History, Moment
from raftviz.core.sim.host import Host
from raftviz.raft.messages import RequestVoteRequest
from raftviz.raft.reasons import BACK_OFF
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.running.step_progress import Answer

_AFTERMATH = frozenset(
    {MilestoneKind.VOTE, MilestoneKind.LOG_BEHIND, MilestoneKind.COPY, MilestoneKind.CATCH_UP}
)
"""Milestones that still happen after a result, such as the late votes of an election that is over."""


def stop_of(history: History, answer: Answer) -> int | None:
    """Return the number of events up to and including the event that shows an answer.

    This is the event that the question names in ``stop_at``, or else the deciding event, or else the last
    event before the question is judged. Return None if no event follows the question.
    """
    if answer.correct.future is None or not answer.correct.events:
        return None
    if answer.decision is not None:
        return _stop_of_decision(history, answer, answer.decision)
    return named_stop(history, answer) or deciding_event(history, answer) or answer.count


def _stop_of_decision(history: History, answer: Answer, decision: OpenDecision) -> int:
    """Return the position after the message has arrived.

    On the whiteboard, the response also arrives if it is a vote, or if the decision was about the write before it.
    """
    branch, count = answer.branch, answer.count
    needs_response = decision.name == SAVE or isinstance(
        decision.flight.message, RequestVoteRequest
    )
    if not needs_response or count > len(branch):
        return count
    if not history.network_at(branch, count).is_whiteboard:
        return count
    end = end_of_move(branch, count)
    return end if rests(Moment(history, branch, end, branch.time_at(end))) else count


def stop_position(history: History, answer: Answer) -> Cursor | None:
    """Return the position of ``stop_of`` on the answer's branch, if the student's run has reached it."""
    departure = answer.departure
    count = None if departure and departure.is_after_answer else stop_of(history, answer)
    if count is None or count > len(answer.branch):
        return None
    return Cursor(answer.branch, count, float(answer.branch.time_at(count)))


def named_stop(history: History, answer: Answer) -> int | None:
    """Return the number of events after which ``stop_at`` is true for the first time, or None."""
    condition, future = answer.question.stop_at, answer.correct.future
    if condition is None or future is None:
        return None
    scene = StateCursor(history, future, future.fork)
    counts = range(future.fork + 1, len(future) + 1)
    return next((count for count in counts if condition.holds(scene.at(count))), None)


def deciding_event(history: History, answer: Answer) -> int | None:
    """Return the number of events up to and including the deciding event, or None if no event stands out.

    If ``until`` has become true, the question is about this event, or about the milestone before it.
    Otherwise, it is about the event from which the answer no longer changes. If the answer says that
    something does not happen, the last milestone shows why, such as a refused vote.
    """
    question, future = answer.question, answer.correct.future
    if future is None:
        return None
    end, settled = len(future), future.fork
    scene = StateCursor(history, future, settled)
    question = question.asked_in(scene)
    for count in range(future.fork, end):
        if question.answer_in(scene.at(count)) != answer.correct.value:
            settled = count + 1
    is_due = question.until is not None and question.until.holds(scene.at(end))
    # On the whiteboard, the picture after a move shows all its results.
    is_move = history.network_at(future, end).is_whiteboard
    if is_move or (is_due and settled == end):
        return end if is_move else _rejection_before(future, end)
    found = _milestones(history, future, max(future.fork, settled - 1))
    effects = [count for count in found if not isinstance(future[count - 1].event, ActionPerformed)]
    if not is_due and settled in effects:
        return settled
    if effects:
        return _rejection_before(future, effects[-1])
    if is_due:
        return end
    return max(found, default=settled if settled > future.fork else None)


def late_stop(history: History, answer: Answer) -> str:
    """If playback would stop after the event that decides an answer, return a message for the author."""
    question, future = answer.question, answer.correct.future
    is_prediction = question.is_simulated and not (question.is_marked or answer.decision)
    if future is None or not answer.correct.events or not is_prediction:
        return ""
    named, deciding = named_stop(history, answer), deciding_event(history, answer)
    if question.stop_at is not None and named is None:
        return "“stop_at” never becomes true before the question is graded; name an earlier event"
    if named is None and deciding is None and not answer.correct.is_visible:
        return (
            "playback doesn't stop until “within” runs out, which is after the event that decides the answer; "
            "name that event, as in “stop_at: S2 receives Heartbeat”"
        )
    if named and deciding and named > deciding and not _stands_out(history, future, named - 1):
        later = counted(named - deciding, "event")
        return f"playback stops {later} after the event that decides the answer; delete “stop_at”"
    return ""


def _stands_out(history: History, future: Branch, number: int) -> bool:
    """Return whether an event is a milestone or changes a log, or is the disk write of such an event."""
    if isinstance(future[number].event, Wrote) and future[number].cause >= 0:
        if milestone_at(history, future, number):
            return True
        number = future[number].cause
    before, after = future[number].before, future[number].after
    if (
        isinstance(before, Host)
        and isinstance(after, Host)
        and before.server.log != after.server.log
    ):
        return True
    return milestone_at(history, future, number) is not None


def _milestones(history: History, future: Branch, first: int) -> list[int]:
    """Return the positions after the milestones from the event ``first`` on, without those after a result."""
    found, is_over = [], False
    for number in range(first, len(future)):
        milestone = milestone_at(history, future, number)
        if milestone and milestone.priority and not (is_over and milestone.kind in _AFTERMATH):
            found.append(number + 1)
            is_over = milestone.kind in (
                MilestoneKind.TIE,
                MilestoneKind.WIN,
                MilestoneKind.OVERWRITE,
                MilestoneKind.RESPONSE,
            )
    return found


def _rejection_before(future: Branch, count: int) -> int:
    """If a leader goes back in its log in this event, return the position of the rejection instead.

    The leader's next request is already on its way, so the stage would show the repair.
    """
    record = future[count - 1]
    if not record.has(BACK_OFF):
        return count
    assert isinstance(record.event, Delivered)
    return max(future.fork, record.event.flight.id // FLIGHTS_PER_EVENT) + 1
