"""Say what has come of a student's attempt at a task, and how to go on."""

import attrs

from raftviz.core.explain.captions.hidden_ideas import shown_chronicle, shown_text
from raftviz.core.explain.history.chronicle import Chronicle
from raftviz.core.explain.moves.titles import played_title
from raftviz.core.session.session import Session
from raftviz.teaching.lessons.running.look_ahead import NO_WAY, DeadEnd, TaskForecast
from raftviz.teaching.lessons.running.runner import LessonRun

ACT_NOW = "The clock is paused so you can act before anything else happens."
YOUR_TURN = "The clock is paused until your next action."
GO_ON = "You haven't finished the task yet."
NEXT_MOVE = "Make your next move."
PLAY_OR_ACT = "The clock is paused. Press Play or take another action."

_MOST_LINES = 2
"""The number of lines of *History* that tell the result of an attempt."""


@attrs.frozen
class AttemptFeedback:
    """What an attempt has caused, and how to go on. ``retry`` is the way back from a dead end."""

    advice: str
    retry: DeadEnd | None = None
    happened: str = ""
    is_by_author: bool = False

    @property
    def sentence(self) -> str:
        """All words of the feedback."""
        return f"{self.happened} {self.advice}".strip()


def feedback_of(run: LessonRun, forecast: TaskForecast | None) -> AttemptFeedback | None:
    """Return the feedback on the student's attempt, or None if the text of the task is enough.

    The search for a solution can take seconds, so a move gets feedback while ``forecast`` is still
    None.
    """
    forecast = forecast or TaskForecast()
    session, step, dead_end = run.session, run.current, forecast.dead_end
    if (
        not step.current_tasks
        or step.open_measurements
        or (forecast.needs_time and not forecast.loss)
    ):
        return None
    at = run.reveals.present
    actions = run.look_ahead.actions(step.position, at)
    if not (actions or dead_end):
        return None
    retry = way_back(forecast)
    if result := run.look_ahead.shown_result(step, at):
        has_no_way = retry and session.is_on_whiteboard and not retry.is_proven
        advice = f"{result.sentence} {NO_WAY}" if has_no_way else result.sentence
        return AttemptFeedback(advice, retry, is_by_author=True)
    happened = history_since(session, max(actions, default=step.position.count))
    if actions and not happened and session.is_on_whiteboard:
        title = played_title(session.history, at.branch, max(actions), at.count)
        happened = f"{shown_text(title, session.moment)}."
    rules = run.lesson.rules
    is_lost = forecast.loss or (rules and run.observer.count_actions().obstacle(rules))
    if is_lost or dead_end:
        # After a loss, the result of the task says why.
        advice = dead_end.sentence if dead_end and not is_lost else ""
    elif run.lesson.is_challenge:
        advice = NEXT_MOVE if session.is_on_whiteboard else PLAY_OR_ACT
    elif not (actions and run.look_ahead.follows_solution(step, at)):
        advice = ACT_NOW if forecast.is_urgent else GO_ON
        if session.is_on_whiteboard and not session.history.own_rules:
            # A way is known, or the search for one is still running.
            advice = NEXT_MOVE
    else:
        waits = AttemptFeedback(ACT_NOW if forecast.is_urgent else YOUR_TURN)
        return None if session.is_on_whiteboard else waits
    return AttemptFeedback(advice, retry, happened)


def way_back(forecast: TaskForecast) -> DeadEnd | None:
    """Return where *Try again* leads. A move that merely has not won yet needs no new attempt."""
    return None if forecast.way else forecast.dead_end


def history_since(session: Session, first: int) -> str:
    """Return the main lines of *History* from the event ``first`` on: its results, or else its last lines."""
    moment = session.moment
    chronicle = shown_chronicle(Chronicle(session.milestones, session.branch).lines(moment), moment)
    lines = [
        line
        for line in chronicle
        if line.number >= first and not (line.is_heading or line.stands_for_earlier)
    ]
    chosen = [*sorted(lines[:-1], key=lambda line: line.is_result), *lines[-1:]][-_MOST_LINES:]
    return " ".join(dict.fromkeys(shown_text(line.phrase, moment) for line in chosen))
